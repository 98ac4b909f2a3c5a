use serde_json::json;

use crate::api::news::{LearnedBy, Learning, NewsKind};
use crate::base::id::NodeId;
use crate::describe::kind::MessageKind;
use crate::protocol::message::Notice;
use crate::sim::log::{Hop, LogEvent, What};
use crate::sim::world::World;
use crate::sim::world::health::tests::{at, shop_with};

fn of_kind(world: &World, about: u32, kind: NewsKind) -> Vec<Learning> {
    world.learnings(NodeId(about)).iter().filter(|it| it.kind == kind).copied().collect()
}

/// Returns the messages that led to a learning by the log's causes, the latest first.
fn messages_behind<'w>(world: &'w World, learning: &Learning) -> Vec<&'w Hop> {
    let is_it = |event: &&LogEvent| match event.what {
        What::Noticed { node, notice: Notice::MemberJoined { .. } | Notice::Trusts { .. } } => {
            node.0 == learning.node && event.at.as_ms_f64() == learning.at_ms
        }
        _ => false,
    };
    let log = world.log();
    let chain = std::iter::successors(log.newest().find(is_it), |event| log.get(event.cause?));
    let chain = chain.take_while(|event| !matches!(event.what, What::Woke { .. }));
    chain
        .filter_map(|it| if let What::Delivered(hop) = &it.what { Some(hop) } else { None })
        .collect()
}

#[test]
fn a_node_has_a_teller_exactly_if_the_log_traces_its_news_to_a_gossip_digest() {
    let mut seen = Vec::new();
    for seed in 0..8 {
        let script = [
            json!({ "at_ms": 0, "chance": format!("seed {seed}") }),
            json!({ "at_ms": 3_000, "crash": { "node": "E" } }),
            json!({ "at_ms": 12_000, "restart": { "node": "E" } }),
            json!({ "at_ms": 15_000, "join": { "name": "M", "zone": "West", "via": "D" } }),
        ];
        let profile = ["paper", "production"][seed % 2];
        let mut world = shop_with(json!({ "profile": profile }), &script);
        world.run_to(at(21_000), u64::MAX);
        let joins = of_kind(&world, 12, NewsKind::Join);
        assert_eq!(joins.len(), 13);
        for learning in joins.into_iter().chain(of_kind(&world, 4, NewsKind::Recovery)) {
            let hops = messages_behind(&world, &learning);
            let expected = match hops.iter().map(|hop| hop.kind).find(|&it| it != MessageKind::View)
            {
                _ if hops.is_empty() => (LearnedBy::Command, None),
                Some(MessageKind::GossipDigest | MessageKind::GossipNews) => {
                    (LearnedBy::Gossip, Some(hops[0].from.0))
                }
                // In production, a new node sends a digest and a probe together.
                Some(MessageKind::Probe) if profile == "production" => continue,
                _ if hops[0].kind == MessageKind::ProbeAnswer => (LearnedBy::Probe, None),
                _ => (LearnedBy::Traffic, None),
            };
            assert_eq!(
                (learning.by, learning.from),
                expected,
                "seed {seed}: {learning:?} {hops:?}"
            );
            seen.push(learning.by);
        }
    }
    use LearnedBy::*;
    assert!([Command, Gossip, Probe, Traffic].iter().all(|by| seen.contains(by)));
}

#[test]
fn requests_reveal_a_failure_and_without_them_only_heartbeats_do() {
    let evidence = |detection: &str, rate: u64| {
        let script = [
            json!({ "at_ms": 3_000, "traffic": { "requests_per_second": rate } }),
            json!({ "at_ms": 4_000, "crash": { "node": "E" } }),
        ];
        let settings = json!({ "failure_detection": detection, "anti_entropy": false });
        let mut world = shop_with(settings, &script);
        world.run_to(at(30_000), u64::MAX);
        of_kind(&world, 4, NewsKind::Failure).iter().map(|it| (it.by, it.from)).collect::<Vec<_>>()
    };
    assert_eq!(evidence("local", 60), [(LearnedBy::Timeout, None); 11]);
    assert_eq!(evidence("gossip", 0), [(LearnedBy::OldHeartbeat, None); 11]);
    assert_eq!(evidence("local", 0), []);
}

#[test]
fn news_counts_as_a_greeting_exactly_if_its_digest_was_sent_outside_a_round_of_gossip() {
    let mut seen = Vec::new();
    for seed in 0..8 {
        let script = [
            json!({ "at_ms": 0, "chance": format!("seed {seed}") }),
            json!({ "at_ms": 3_000, "crash": { "node": "E" } }),
            json!({ "at_ms": 12_000, "restart": { "node": "E" } }),
            json!({ "at_ms": 15_000, "join": { "name": "M", "zone": "West", "via": "D" } }),
        ];
        let profile = ["paper", "production"][seed % 2];
        let mut world = shop_with(json!({ "profile": profile }), &script);
        world.run_to(at(21_000), u64::MAX);
        let joins = of_kind(&world, 12, NewsKind::Join);
        for learning in joins.into_iter().chain(of_kind(&world, 4, NewsKind::Recovery)) {
            let is_it = |event: &LogEvent| match event.what {
                What::Noticed { node, notice: Notice::MemberJoined { node: about } }
                | What::Noticed { node, notice: Notice::Trusts { node: about, .. } } => {
                    (node.0, about.0, event.at.as_ms_f64())
                        == (learning.node, learning.about, learning.at_ms)
                }
                _ => false,
            };
            let log = world.log();
            let mut chain =
                std::iter::successors(log.newest().find(|it| is_it(it)), |it| log.get(it.cause?));
            let digest = chain.find_map(|event| match &event.what {
                What::Sent(hop) if hop.kind == MessageKind::GossipDigest => Some((event.at, hop)),
                _ => None,
            });
            let is_recent_call = |event: &&LogEvent| match (&event.what, digest) {
                (What::Sent(hop), Some((_, call))) if hop.kind == MessageKind::GossipDigest => {
                    [(hop.from, hop.to), (hop.to, hop.from)].contains(&(call.from, call.to))
                        && (0.0..200.0).contains(&(learning.at_ms - event.at.as_ms_f64()))
                }
                _ => false,
            };
            // Of two exchanges that overlap, the later one counts. A greeting's probe can be answered first.
            let is_of_probe = learning.from.is_some() && digest.is_none();
            if is_of_probe || log.newest().filter(is_recent_call).count() > 1 {
                continue;
            }
            let was_greeting = digest.filter(|_| learning.from.is_some()).map(|(at, hop)| {
                !log.newest().any(|event| match event.what {
                    What::Noticed { node, notice: Notice::GossipRound { with } } => {
                        (event.at, node, with) == (at, hop.from, hop.to)
                    }
                    _ => false,
                })
            });
            assert_eq!(
                learning.is_greeting,
                was_greeting == Some(true),
                "seed {seed}: {learning:?}"
            );
            seen.push(was_greeting);
        }
    }
    assert!(seen.contains(&Some(true)) && seen.contains(&Some(false)));
}
