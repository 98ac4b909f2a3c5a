use serde_json::{Value, json};

use crate::api::health::HealthStatus;
use crate::api::traces::ChangeReason;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::sim::machine::MachineState;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;
use crate::sim::world::health::tests::at;

const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const MECHANISMS: [&str; 3] = ["hinted_handoff", "read_repair", "anti_entropy"];

/// All mechanisms are off. C misses a write of cart:ann, for which D keeps a hint, and restarts.
fn stale_c(profile: &str, later: Value, to_ms: u64) -> World {
    let off = json!({ "hinted_handoff": false, "read_repair": false, "anti_entropy": false });
    let mut script = vec![
        json!({ "at_ms": 0, "switch": off }),
        json!({ "at_ms": 1, "fill": { "from": 1, "to": 120 } }),
        json!({ "at_ms": 2_000, "crash": { "node": "C" } }),
        json!({ "at_ms": 3_000, "put": { "key": "cart:ann", "value": "milk", "via": "A" } }),
        json!({ "at_ms": 5_000, "heal": {} }),
        json!({ "at_ms": 20_000, "get": { "key": "cart:ann", "via": "A" } }),
    ];
    script.extend(later.as_array().unwrap().iter().cloned());
    let board = include_str!("../../../../www/content/whiteboard.json");
    let mut scenario: Value = serde_json::from_str(board).unwrap();
    scenario["script"] = script.into();
    scenario["config"]["profile"] = profile.into();
    let mut world = World::from_scenario(&Scenario::from_json(&scenario.to_string()).unwrap());
    world.monitor_health();
    world.run_to(at(to_ms), u64::MAX);
    world
}

fn has_cart(world: &World, node: NodeId) -> bool {
    world.replica(node, &Key::new(b"cart:ann")).is_some()
}

fn changes(world: &World) -> Vec<(NodeId, Option<u32>, ChangeReason, bool)> {
    let all = world.copy_changes(&["cart:ann".into()]).into_iter();
    all.map(|it| (NodeId(it.node), it.hint_for, it.reason, it.is_removed)).collect()
}

#[test]
fn nothing_repairs_a_replica_until_one_mechanism_is_on_which_then_acts_at_once() {
    let reasons = [ChangeReason::Handoff, ChangeReason::ReadRepair, ChangeReason::AntiEntropy];
    for profile in ["paper", "production"] {
        for (mechanism, reason) in MECHANISMS.into_iter().zip(reasons) {
            let later = json!([
                { "at_ms": 60_000, "switch": { mechanism: true } },
                { "at_ms": 60_001, "get": { "key": "cart:ann", "via": "A" } },
            ]);
            let mut world = stale_c(profile, later, 59_999);
            let health = world.health().health;
            assert!(!has_cart(&world, C) && changes(&world).is_empty());
            assert_eq!(
                (health.status, health.outstanding.need_handoff),
                (HealthStatus::Degraded, 1)
            );
            world.run_to(at(60_900), u64::MAX);
            assert_eq!(changes(&world).first(), Some(&(C, None, reason, false)), "{profile}");
        }
    }
}

#[test]
fn anti_entropy_says_how_many_keys_of_the_range_it_has_sent() {
    let world =
        stale_c("paper", json!([{ "at_ms": 30_000, "switch": { "anti_entropy": true } }]), 33_000);
    let partition_of = |key: &Key| world.ring().partition_of(key.position());
    let is_in_range = |key: &Key| partition_of(key) == partition_of(&Key::new(b"cart:ann"));
    let keys = world.replicas(C).into_iter().filter(|(key, _)| is_in_range(key)).count();
    let range = world.copy_changes(&["cart:ann".into()])[0].range.unwrap();
    assert_eq!((range.sent, range.keys as usize), (1, keys));
}

#[test]
fn a_lost_hint_is_recorded_and_refills_and_transfers_go_on() {
    for profile in ["paper", "production"] {
        let later = json!([
            { "at_ms": 30_000, "crash": { "node": "D", "disk": "lose" } },
            { "at_ms": 31_000, "restart": { "node": "D" } },
            { "at_ms": 80_000, "join": { "name": "G", "via": "A" } },
        ]);
        let mut world = stale_c(profile, later, 29_999);
        let stored = world.replicas(D).len();
        world.run_to(at(79_999), u64::MAX);
        assert_eq!(changes(&world), [(D, Some(C.0), ChangeReason::LostDisk, true)]);
        assert_eq!(world.replicas(D).len(), stored, "{profile}");
        assert!(!has_cart(&world, C));
        world.run_to(at(99_000), u64::MAX);
        assert!(world.replicas(NodeId(6)).len() > 30 && !world.ring().is_moving(), "{profile}");
    }
}

#[test]
fn a_leaving_node_waits_for_its_hints() {
    for profile in ["paper", "production"] {
        let later = json!([
            { "at_ms": 30_000, "leave": { "node": "D" } },
            { "at_ms": 70_000, "switch": { "hinted_handoff": true } },
        ]);
        let mut world = stale_c(profile, later, 69_999);
        assert_eq!((world.machine_state(D), world.hints(D).len()), (MachineState::Up, 1));
        world.run_to(at(99_000), u64::MAX);
        assert!(world.machine_state(D) == MachineState::Left && has_cart(&world, C), "{profile}");
    }
}
