//! What the simulator itself does for nodes of the production profile.

use serde_json::{Value, json};

use crate::api::health::HealthStatus;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::protocol::config::Profile;
use crate::protocol::profile::{Rule, SWITCHED_OFF};
use crate::sim::machine::MachineState;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

fn world(mut config: Value, script: Value, ms: f64) -> World {
    config["profile"] = "production".into();
    let json = json!({ "version": 1, "config": config, "script": script, "until_ms": 60_000 });
    let mut world = World::from_scenario(&Scenario::from_json(&json.to_string()).unwrap());
    world.run_to(Instant::from_ms_f64(ms), u64::MAX);
    world
}

#[test]
fn the_profile_brings_defaults_that_a_scenario_can_override() {
    let config = |given| world(given, json!([]), 0.0).setup.config.clone();
    assert_eq!(*config(json!({})), Profile::Production.config());
    assert!(config(json!({ "forward_puts": true })).forward_puts);
}

#[test]
fn a_member_refills_from_the_moment_that_it_starts_on_an_empty_disk() {
    let script = json!([
        { "at_ms": 100, "crash": { "node": "A", "disk": "lose" } },
        { "at_ms": 200, "restart": { "node": "A" } },
    ]);
    for rule in [Some(Rule::RefillEmptyDisk), None] {
        SWITCHED_OFF.set(rule);
        let world = world(json!({}), script.clone(), 200.0);
        assert_eq!(world.view(NodeId(0)).unwrap().is_refilling(), rule.is_none());
    }
}

#[test]
fn a_ring_starts_at_rest_and_keeps_its_weights() {
    let node = |name, weight| json!({ "name": name, "weight": weight });
    let weighted = json!([node("A", 9), node("B", 1), node("C", 1), node("D", 1), node("E", 1)]);
    let weighted = world(json!({ "nodes": weighted }), json!([]), 3_000.0);
    assert!(weighted.ring().tokens_of(NodeId(0)) > 40);
    for nodes in 4..24 {
        let partitioning = json!({ "strategy": 3, "partitions": 32 });
        let world = world(json!({ "nodes": nodes, "partitioning": partitioning }), json!([]), 3e3);
        assert_eq!(world.truth(), &world.first_view, "{nodes} nodes");
    }
}

#[test]
fn a_removal_that_waits_for_a_dead_node_degrades_the_ring() {
    let script = json!([
        { "at_ms": 100, "crash": { "node": "B" } }, { "at_ms": 200, "leave": { "node": "B" } },
        { "at_ms": 30_000, "restart": { "node": "B" } },
    ]);
    let status = |ms| world(json!({ "n": 1 }), script.clone(), ms).health().health.status;
    assert_eq!([29e3, 60e3].map(status), [HealthStatus::Degraded, HealthStatus::Healthy]);
}

#[test]
fn a_transfer_goes_around_a_key_that_its_receiver_refuses() {
    let put = json!({ "at_ms": 100, "put": { "key_for": ["A"], "value": "v", "via": "A" } });
    let script = json!([put, put, { "at_ms": 1_000, "leave": { "node": "A" } }]);
    let mut world = world(json!({ "nodes": 2, "n": 1 }), script, 500.0);
    world.machines[1].node.as_mut().unwrap().set_limits(1, 9, 9);
    world.run_to_end();
    assert!(!world.ring().is_moving());
    assert_eq!(world.replicas(NodeId(0)).len(), 1, "the sender keeps the refused key");
}

#[test]
fn a_leaving_node_strands_no_partition_that_it_has_accepted() {
    // The network partition begins at every moment of A's transfers to B.
    let finishes = |cut_ms: u32| {
        let script = json!([
            { "at_ms": 100, "leave": { "node": "A" } },
            { "at_ms": cut_ms, "cut": { "from": ["A"], "to": ["B", "C"], "one_way": true } },
            { "at_ms": 1_000, "leave": { "node": "B" } },
            { "at_ms": 20_000, "heal": {} },
        ]);
        let world = world(json!({ "nodes": 3, "n": 1 }), script, 60e3);
        !world.ring().is_moving() && world.machine_state(NodeId(1)) == MachineState::Left
    };
    for rule in [Some(Rule::AwaitAcceptedPartitions), None] {
        SWITCHED_OFF.set(rule);
        assert_eq!((100..400).step_by(3).all(finishes), rule.is_none(), "without {rule:?}");
    }
}
