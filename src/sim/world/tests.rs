//! What the simulator itself does for the nodes of each profile.

use serde_json::{Value, json};

use crate::api::health::HealthStatus;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::protocol::config::Limits;
use crate::protocol::config::Profile;
use crate::protocol::message::Control;
use crate::sim::machine::MachineState;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

const PROFILES: [&str; 2] = ["paper", "production"];

fn world(mut config: Value, script: Value, ms: f64) -> World {
    if config.get("profile").is_none() {
        config["profile"] = "production".into();
    }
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
    for profile in PROFILES {
        let config = json!({ "profile": profile, "safe_recovery": true });
        assert!(world(config, script.clone(), 200.0).view(NodeId(0)).unwrap().is_refilling());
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
    for profile in PROFILES {
        let config = json!({ "profile": profile, "versioning": "dotted", "nodes": 2, "n": 1 });
        let mut world = world(config, script.clone(), 500.0);
        let limits = Limits { siblings_max: 1, ..world.setup.config.limits };
        world.control(NodeId(1), Control::Limits(limits.into()));
        world.run_to_end();
        let ring = world.ring();
        let kept = ring.partitions().filter(|&it| ring.is_home(it, NodeId(0))).count();
        assert_eq!(kept, usize::from(profile == "production"), "a last one waits for the key");
        assert_eq!(world.replicas(NodeId(0)).len(), 1, "the sender keeps the refused key");
    }
}

#[test]
fn a_leaving_node_strands_no_partition_that_it_has_accepted() {
    // The network partition begins at every moment of A's transfers to B.
    let finishes = |profile: &str, cut_ms: u32| {
        let script = json!([
            { "at_ms": 100, "leave": { "node": "A" } },
            { "at_ms": cut_ms, "cut": { "from": ["A"], "to": ["B", "C"], "one_way": true } },
            { "at_ms": 1_000, "leave": { "node": "B" } },
            { "at_ms": 20_000, "heal": {} },
        ]);
        let world = world(json!({ "profile": profile, "nodes": 3, "n": 1 }), script, 60e3);
        !world.ring().is_moving() && world.machine_state(NodeId(1)) == MachineState::Left
    };
    for profile in PROFILES {
        assert!((100..400).step_by(3).all(|cut_ms| finishes(profile, cut_ms)), "{profile}");
    }
}

/// Returns nine nodes, three in each of three zones.
fn zoned_nodes() -> Value {
    let node = |(name, at): (char, usize)| json!({ "name": name, "zone": format!("z{}", at % 3) });
    ('A'..='I').zip(0..).map(node).collect()
}

#[test]
fn a_stalled_join_keeps_every_partition_in_all_zones() {
    for (profile, paused) in PROFILES.into_iter().flat_map(|it| [(it, "J"), (it, "K")]) {
        let script = json!([
            { "at_ms": 100, "join": { "name": "J", "zone": "z0", "via": "A" } },
            { "at_ms": 100, "join": { "name": "K", "zone": "z1", "via": "A" } },
            { "at_ms": 100, "pause": { "node": paused } },
        ]);
        let world = world(json!({ "profile": profile, "nodes": zoned_nodes() }), script, 20e3);
        let ring = world.ring();
        assert!(ring.is_moving());
        for partition in ring.partitions() {
            let zones = ring.homes(partition).iter().map(|&node| ring.zone_of(node));
            let zones: std::collections::BTreeSet<_> = zones.collect();
            assert_eq!(zones.len(), 3, "{profile}, {paused} is paused: {partition:?}");
        }
    }
}

#[test]
fn in_the_papers_profile_a_zoned_partition_without_replicas_starts_again_empty() {
    let script = json!([
        { "at_ms": 100, "crash": { "node": "B" } }, { "at_ms": 200, "leave": { "node": "B" } },
    ]);
    let config = json!({ "profile": "paper", "nodes": zoned_nodes(), "n": 1 });
    assert!(!world(config, script, 40e3).ring().is_moving());
}

#[test]
fn a_read_only_disk_refuses_deletes_also_after_a_restart() {
    let deleted = |read_only: bool| {
        let script = json!([
            { "at_ms": 100, "put": { "key": "k", "value": "v", "via": "A" } },
            { "at_ms": 200, "disk": { "node": "A", "is": "full", "read_only": read_only } },
            { "at_ms": 300, "crash": { "node": "A" } }, { "at_ms": 400, "restart": { "node": "A" } },
            { "at_ms": 500, "get": { "as": "g", "key": "k", "via": "A" } },
            { "at_ms": 600, "delete": { "key": "k", "context": "g", "via": "A" } },
        ]);
        let world = world(json!({ "nodes": 1, "n": 1 }), script, 900.0);
        world.machines[0].node.as_ref().unwrap().view().store().deleted()
    };
    assert_eq!([false, true].map(deleted), [1, 0]);
}

#[test]
fn nodes_that_know_of_a_full_disk_send_it_fewer_records() {
    let sent = |reported: bool| {
        let mut script = vec![
            json!({ "at_ms": 0, "disk": { "node": "A", "is": "full", "reported": reported } }),
        ];
        let put = |nth| json!({ "at_ms": 100, "put": { "key": format!("k{nth}"), "value": "v", "via": "B" } });
        script.extend((0..20).map(put));
        let config =
            json!({ "profile": "production", "nodes": 2, "n": 2, "anti_entropy_interval_ms": 100 });
        world(config, script.into(), 20e3).counters().messages_delivered
    };
    assert!(sent(true) < sent(false), "{} and {}", sent(true), sent(false));
}

#[test]
fn a_greeting_ends_a_suspicion_at_once() {
    let is_suspected = |greet: bool| {
        let script = json!([
            { "at_ms": 100, "cut": { "from": ["A"], "to": ["B"] } },
            { "at_ms": 20_000, "reconnect": { "greet": greet } },
        ]);
        let world =
            world(json!({ "nodes": 2, "n": 1, "gossip_interval_ms": 5_000 }), script, 20_050.0);
        world.machines[0].node.as_ref().unwrap().view().is_suspected(NodeId(1))
    };
    assert_eq!([false, true].map(is_suspected), [true, false]);
}
