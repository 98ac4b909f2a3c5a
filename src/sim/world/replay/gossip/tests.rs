use std::collections::BTreeMap;

use serde_json::json;

use super::GossipRecorder;
use crate::api::gossip::{GossipEntry, GossipEvent, GossipEventKind as Kind, Heartbeat, Means};
use crate::api::news::LearnedBy;
use crate::base::id::NodeId;
use crate::observer::gossip::Subject;
use crate::protocol::message::Message;
use crate::sim::log::What;
use crate::sim::schedule::Envelope;
use crate::sim::world::World;
use crate::sim::world::health::tests::{at, shop_with};
use crate::sim::world::replay::{Recorder, Replay};

const END_MS: u64 = 30_000;

fn lossy_shop(seed: usize) -> World {
    let script = [
        json!({ "at_ms": 0, "chance": format!("seed {seed}") }),
        json!({ "at_ms": 0, "network": { "loss": 0.1 } }),
        json!({ "at_ms": 2_000, "cut": { "from": ["A", "B", "C"], "to": ["E", "F"], "one_way": true } }),
        json!({ "at_ms": 3_000, "pause": { "node": "G" } }),
        json!({ "at_ms": 6_000, "resume": { "node": "G" } }),
        json!({ "at_ms": 7_000, "crash": { "node": "E" } }),
        json!({ "at_ms": 8_000, "crash": { "node": "H" } }),
        json!({ "at_ms": 9_000, "restart": { "node": "H" } }),
        json!({ "at_ms": 14_000, "restart": { "node": "E" } }),
        json!({ "at_ms": 17_000, "join": { "name": "M", "zone": "West", "via": "D" } }),
        json!({ "at_ms": 23_000, "leave": { "node": "M" } }),
    ];
    let profile = ["paper", "production"][seed % 2];
    shop_with(json!({ "profile": profile, "service_ms": 0 }), &script)
}

/// Runs a world that nobody watches, and returns the messages that its network has delivered.
fn deliveries(world: &mut World) -> Vec<Envelope> {
    let (mut sent, mut delivered) = (BTreeMap::new(), Vec::new());
    loop {
        for envelope in world.in_flight() {
            sent.entry(envelope.id).or_insert_with(|| envelope.clone());
        }
        let first = world.log().next_id();
        if world.run_to(at(END_MS), 1) {
            return delivered;
        }
        for event in world.log().newest().take_while(|event| event.id >= first) {
            if let What::Delivered(_) = event.what {
                delivered.extend(event.cause.and_then(|id| sent.remove(&id)));
            }
        }
    }
}

fn heartbeat_in(message: &Message, node: NodeId) -> Option<Heartbeat> {
    let beat = match message {
        Message::Digest { beats, .. }
        | Message::News { newer: beats, .. }
        | Message::Rest { newer: beats } => beats.iter().find(|beat| beat.node == node),
        Message::Probed { beat, .. } => Some(*beat).filter(|beat| beat.node == node),
        _ => None,
    };
    beat.map(|beat| Heartbeat { incarnation: beat.incarnation, number: beat.version })
}

fn carries(message: &Message, event: &GossipEvent) -> bool {
    let about = NodeId(event.about);
    match (event.kind, message) {
        (Kind::Heartbeat, _) => {
            let caller = match message {
                Message::Probed { .. } => None,
                Message::News { .. } => Some(event.node),
                _ => event.from,
            };
            heartbeat_in(message, about) == Some(event.heartbeat)
                && event.call.map(|call| call.caller) == caller
                && (event.by == Some(LearnedBy::Probe)) == caller.is_none()
        }
        (kind, Message::View { view, .. } | Message::NotHome { view, .. }) => {
            view.member(about).is_some() && view.has_joined(about) == (kind == Kind::Join)
        }
        _ => false,
    }
}

#[test]
fn every_teller_has_sent_a_delivered_message_that_carried_the_news() {
    for seed in 0..4 {
        let mut unwatched = lossy_shop(seed);
        let delivered = deliveries(&mut unwatched);
        for about in [4, 12].map(NodeId) {
            let world = lossy_shop(seed);
            let subject = Subject { node: about.0, failed_ms: 0.0, key: None };
            let recorder = Recorder::Gossip(GossipRecorder::new(&world, subject));
            let mut replay = Replay::new(world, at(0), recorder);
            assert!(replay.advance(at(END_MS), u64::MAX));
            assert_eq!(replay.world.digest(), unwatched.digest());
            let Recorder::Gossip(recorder) = replay.recorder() else { unreachable!() };
            let entries = recorder.take().entries.into_iter();
            let event_of = |entry| if let GossipEntry::Event(it) = entry { Some(it) } else { None };
            let events: Vec<GossipEvent> = entries.filter_map(event_of).collect();

            let told = events.iter().filter(|it| it.from.is_some() && it.kind != Kind::Trust);
            assert!(told.clone().count() > 40);
            for event in told {
                // G handles its messages when it resumes.
                let is_resumed = (event.node, event.at_ms) == (6, 6_000.0);
                let is_cause = |it: &Envelope| {
                    (Some(it.from.0), it.to.0) == (event.from, event.node)
                        && (it.arrives.as_ms_f64() == event.at_ms || is_resumed)
                        && carries(&it.message, event)
                };
                assert!(delivered.iter().any(is_cause), "seed {seed}: {event:?}");
            }

            // Only a node that starts greets, and only in the production profile.
            let greeted = events.iter().filter(|it| it.means == Some(Means::Greeting));
            let greeters: Vec<u32> = greeted.map(|it| it.call.unwrap().caller).collect();
            assert_eq!(greeters.contains(&about.0), seed % 2 == 1, "seed {seed}");
            assert!(greeters.iter().all(|it| seed % 2 == 1 && [4, 7, 12].contains(it)));
        }
    }
}
