//! What a host reports about its ring and its requests.

use super::*;
use crate::api::gossip::GossipEventKind;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::gossip_log::Detail;
use crate::protocol::message::{Op, Put};

#[test]
fn the_quorum_of_a_request_is_the_first_w_nodes_that_acknowledged_it() {
    let mut ring = Ring::founded(4, 1);
    let key = Key::new(b"cart");
    let nodes = ring.host(0).view().ring().clone();
    let replicas = nodes.homes(nodes.partition_of(key.position()));
    let index = |node| (0..4).find(|&at| id(at) == node).unwrap();
    let fallback = (0..4).map(id).find(|node| !replicas.contains(node)).unwrap();
    let put = |ring: &mut Ring| {
        let (content, context) = (Content::default().into(), Clock::default());
        let put = Put { key: key.clone(), content, context, reader: None, w: None };
        let now = ring.clock();
        ring.host(index(replicas[0])).request(now, Op::Put(Rc::new(put)))
    };
    ring.hosts[index(replicas[1])] = None;
    ring.blocked = vec![(replicas[0], replicas[2])];
    let first = put(&mut ring);
    ring.run(50);
    ring.blocked.clear();
    let second = put(&mut ring);
    ring.run(900);
    let coordinator = ring.host(index(replicas[0]));
    assert_eq!(coordinator.quorum_of(first), [replicas[0], fallback]);
    assert_eq!(coordinator.quorum_of(second), [replicas[0], replicas[2]]);
}

#[test]
fn heartbeats_are_recorded_only_while_they_are_watched_and_only_the_latest() {
    let mut ring = Ring::founded(2, 1);
    let numbers = |ring: &mut Ring| -> Vec<u32> {
        let now = ring.clock().monotonic;
        let events =
            ring.host(0).follow_gossip(now, &[id(1).0], 0, Detail::Events).events.into_iter();
        let heartbeats = events.filter(|event| event.kind == GossipEventKind::Heartbeat);
        heartbeats.map(|event| event.heartbeat.number).collect()
    };
    ring.run(10_000);
    assert_eq!(numbers(&mut ring).len(), 1);
    for _ in 0..25 {
        ring.run(4_000);
        numbers(&mut ring);
    }
    let latest = ring.host(0).view().known_age(id(1)) as u32;
    assert_eq!(numbers(&mut ring), Vec::from_iter(latest - 63..=latest));
    ring.run(7_000);
    assert_eq!(numbers(&mut ring).len(), 1);
}

#[test]
fn the_tables_of_gossip_are_reported_on_request_and_have_only_the_latest_exchanges() {
    let mut ring = Ring::founded(3, 1);
    let report = |ring: &mut Ring, detail| {
        let now = ring.clock().monotonic;
        ring.host(0).follow_gossip(now, &[], 0, detail)
    };
    assert!(report(&mut ring, Detail::Tables).exchanges.iter().any(|it| it.is_greeting));
    ring.run(5_000);
    ring.hosts[2] = None;
    ring.run(20_000);
    let plain = report(&mut ring, Detail::Events);
    assert!(plain.heartbeats.is_empty() && plain.exchanges.is_empty());

    let full = report(&mut ring, Detail::Tables);
    let row = |at| *full.heartbeats.iter().find(|it| it.node == id(at).0).unwrap();
    assert_eq!(full.heartbeats.len(), 2);
    assert!(!row(1).is_suspected && row(1).age_ms < 10_000.0);
    assert!(row(2).is_suspected && row(2).age_ms > 15_000.0);
    assert!(row(1).heartbeat.number > row(2).heartbeat.number + 10);
    let seconds: Vec<u32> = full.exchanges.iter().map(|it| (it.age_ms / 1e3) as u32).collect();
    assert_eq!(seconds, Vec::from_iter((0..16).rev()));
    assert!(full.exchanges.iter().all(|it| !it.is_greeting && it.to != id(0).0));
}

#[test]
fn a_sample_has_only_recent_rounds_that_were_answered_and_no_table() {
    let mut ring = Ring::founded(3, 1);
    let peers_over = |ring: &mut Ring, seconds| {
        let mut peers = std::collections::BTreeSet::new();
        for _ in 0..seconds {
            let now = ring.clock().monotonic;
            let report = ring.host(0).follow_gossip(now, &[], 0, Detail::Exchanges);
            assert!(report.heartbeats.is_empty() && report.exchanges.len() <= 2);
            assert!(report.exchanges.iter().all(|it| !it.is_greeting && it.age_ms < 2_000.0));
            peers.extend(report.exchanges.iter().map(|it| it.to));
            ring.run(1_000);
        }
        Vec::from_iter(peers)
    };
    let mut both = vec![id(1).0, id(2).0];
    both.sort();
    assert_eq!(peers_over(&mut ring, 20), both);
    ring.hosts[2] = None;
    ring.run(2_000);
    assert_eq!(peers_over(&mut ring, 20), [id(1).0]);
    ring.hosts[1] = None;
    ring.run(2_000);
    assert!(peers_over(&mut ring, 20).is_empty());
}
