//! §6.4, client-driven or server-driven coordination: a client that knows the ring asks a node that
//! may coordinate, and saves the hop through any other.

use dynamo_playground::base::id::NodeId;
use dynamo_playground::sim::experiment::coordination;
use dynamo_playground::sim::op::Outcome;
use dynamo_playground::sim::world::World;
use serde_json::{Value, json};

use super::world::{assert_kept, assert_well, played};

const OF_ABC: [&str; 3] = ["A", "B", "C"];

/// Each message takes exactly 2 ms, and no other traffic disturbs the counting.
fn scenario(coordination: &str, script: &[Value]) -> Value {
    json!({ "version": 1, "seed": 64, "until_ms": 40_000, "script": script, "config": {
        "coordination": coordination, "anti_entropy": false, "disk_latency_ms": [0.1, 0.1],
        "network": { "latency_ms": [2, 2] } } })
}

fn put(at_ms: u64, name: &str) -> Value {
    json!({ "at_ms": at_ms, "put": { "as": name, "key_for": OF_ABC, "value": name } })
}

fn get(at_ms: u64, name: &str) -> Value {
    json!({ "at_ms": at_ms, "get": { "as": name, "key_for": OF_ABC } })
}

fn name_of(world: &World, node: Option<NodeId>) -> &str {
    world.setup().name(node.expect("somebody was asked"))
}

fn asked<'w>(world: &'w World, op: &str) -> &'w str {
    name_of(world, world.op(op).expect("the script has it").via)
}

fn coordinator<'w>(world: &'w World, op: &str) -> &'w str {
    let op = world.op(op).expect("the script has it");
    assert_eq!(op.outcome, Outcome::Ok, "{}", op.name);
    name_of(world, op.coordinator)
}

fn latency_ms(world: &World, op: &str) -> f64 {
    let op = world.op(op).expect("the script has it");
    (op.finished.expect("it is answered") - op.started).as_ms_f64()
}

fn mean(values: impl Iterator<Item = f64>) -> f64 {
    let values: Vec<f64> = values.collect();
    values.iter().sum::<f64>() / values.len() as f64
}

/// The home that a client asks to write the key, while all are up.
fn home_asked_first() -> String {
    asked(&played(&scenario("client", &[put(1_000, "p")])), "p").to_owned()
}

#[test]
fn client_driven_coordination_saves_the_hop_through_any_other_node() {
    let names = |kind: char| (0..20).map(move |number| format!("{kind}{number}"));
    let mut script: Vec<Value> = Vec::new();
    script.extend(names('p').zip(0..).map(|(name, n)| put(1_000 + 40 * n, &name)));
    script.extend(names('g').zip(0..).map(|(name, n)| get(2_000 + 40 * n, &name)));
    let [server, client] = ["server", "client"].map(|mode| played(&scenario(mode, &script)));
    for name in names('p').chain(names('g')) {
        assert_eq!(coordinator(&client, &name), asked(&client, &name), "nothing is passed on");
        assert!(OF_ABC.contains(&asked(&client, &name)));
    }
    assert_eq!(client.counters().forwards, 0);
    assert!(server.counters().forwards > 0, "half of the nodes are no home of the key");
    let mean_of = |world: &World, kind| mean(names(kind).map(|name| latency_ms(world, &name)));
    // To the others and back is 4 ms; a put that is passed on takes twice that.
    assert!(mean_of(&client, 'p') < 4.5 && mean_of(&server, 'p') > 5.0);
    assert!(mean_of(&client, 'g') <= mean_of(&server, 'g'));
    // Who has a copy itself asks one node less for a get. Gossip and probes are alike in both.
    let sent = |world: &World| world.counters().messages_sent;
    assert!(sent(&client) < sent(&server), "{} < {}", sent(&client), sent(&server));
    assert_well(&client, "client-driven");
    assert_well(&server, "server-driven");
}

#[test]
fn a_client_polls_a_random_node_for_its_view_every_ten_seconds() {
    let polls = |settings: Value| {
        let mut scenario = scenario("client", &[]);
        scenario["config"]["client_poll_ms"] = settings;
        let world = played(&scenario);
        assert_eq!(world.counters().view_refreshes, 0, "nothing is stale");
        world.counters().view_polls
    };
    // At once, then at its own phase within ten seconds, then every ten.
    assert_eq!(polls(10_000.into()), 5, "in forty seconds");
    assert!((40..=42).contains(&polls(1_000.into())));
    let default = played(&scenario("client", &[]));
    assert_eq!(default.counters().view_polls, 5);
    assert_eq!(played(&scenario("server", &[])).counters().view_polls, 0);
}

#[test]
fn a_client_that_cannot_reach_a_node_asks_the_next_and_refreshes_its_view_at_once() {
    let home = home_asked_first();
    let crash = json!({ "at_ms": 1_500, "crash": { "node": home } });
    let script = [put(1_000, "before"), crash, put(1_600, "after"), put(1_700, "later")];
    let world = played(&scenario("client", &script));
    assert_eq!(coordinator(&world, "before"), home);
    for op in ["after", "later"] {
        assert_ne!(coordinator(&world, op), home, "{op} is served all the same");
    }
    assert_eq!(world.counters().view_refreshes, 1, "it noticed once");
    assert_kept(&world, "a home is down");
}

#[test]
fn with_no_home_up_a_client_asks_the_next_node_clockwise() {
    let crash = |node: &str| json!({ "at_ms": 1_500, "crash": { "node": node } });
    let mut script: Vec<Value> = OF_ABC.iter().map(|node| crash(node)).collect();
    script.push(put(14_000, "p"));
    let world = played(&scenario("client", &script));
    assert!(!OF_ABC.contains(&coordinator(&world, "p")));
    assert_kept(&world, "all homes are down");
}

#[test]
fn a_client_learns_of_a_silent_node_by_its_own_time_out() {
    let home = home_asked_first();
    let pause = json!({ "at_ms": 1_500, "pause": { "node": home } });
    let script = [put(1_000, "before"), pause, put(1_600, "silent"), put(3_000, "next")];
    let world = played(&scenario("client", &script));
    let silent = world.op("silent").expect("the script has it");
    assert!(matches!(silent.outcome, Outcome::Timeout(_)), "{:?}", silent.outcome);
    assert_eq!(asked(&world, "silent"), home);
    assert_ne!(coordinator(&world, "next"), home);
    assert_eq!(world.counters().view_refreshes, 1, "it noticed once");
}

/// A node joins late, so whoever's view is older takes another node for a home.
fn after_a_join(poll_ms: u64) -> World {
    let join = json!({ "at_ms": 2_000, "join": { "name": "G", "via": "A" } });
    // Some of these keys are homed by the newcomer, whichever they are.
    let gets = (0..200).map(|number| {
        let name = format!("g{number}");
        let at_ms = 15_000 + 20 * number;
        json!({ "at_ms": at_ms, "get": { "as": name, "key": format!("key-{}", number % 50) } })
    });
    let script: Vec<Value> = [join].into_iter().chain(gets).collect();
    let mut scenario = scenario("client", &script);
    scenario["config"]["client_poll_ms"] = poll_ms.into();
    played(&scenario)
}

#[test]
fn a_stale_view_is_noticed_by_the_first_misdirected_request_and_refreshed_at_once() {
    // So rarely that no poll falls between the join and the end.
    let world = after_a_join(3_600_000);
    assert_eq!(world.counters().view_polls, 1, "the first alone");
    assert_eq!(world.counters().view_refreshes, 1, "the rest is asked where it should be");
    let newcomer = |name: String| asked(&world, &name) == "G";
    assert!((0..200).any(|number| newcomer(format!("g{number}"))), "a join moves clients over");
    assert_well(&world, "after a join");
}

#[test]
fn a_poll_that_was_due_moves_clients_over_before_any_request_is_misdirected() {
    let world = after_a_join(1_000);
    assert_eq!(world.counters().view_refreshes, 0);
    assert!((0..200).any(|number| asked(&world, &format!("g{number}")) == "G"));
}

#[test]
fn who_has_left_the_ring_sends_the_client_elsewhere() {
    let leave = json!({ "at_ms": 2_000, "leave": { "node": "A" } });
    let puts = (0..60).map(|number| {
        let name = format!("p{number}");
        let key = format!("key-{number}");
        json!({ "at_ms": 10_000 + number, "put": { "as": name, "key": key, "value": "v" } })
    });
    let script: Vec<Value> = [leave].into_iter().chain(puts).collect();
    let mut scenario = scenario("client", &script);
    scenario["config"]["client_poll_ms"] = 3_600_000.into();
    let world = played(&scenario);
    for number in 0..60 {
        let name = format!("p{number}");
        assert_ne!(coordinator(&world, &name), "A");
    }
    assert_eq!(world.counters().view_refreshes, 1, "the first that had A for a home");
    assert_kept(&world, "A has left");
}

#[test]
fn a_node_that_the_script_names_is_asked_whoever_chooses() {
    let mut through_f = put(1_000, "p");
    through_f["put"]["via"] = "F".into();
    let world = played(&scenario("client", &[through_f]));
    assert_eq!(asked(&world, "p"), "F");
    assert_ne!(coordinator(&world, "p"), "F");
    assert_eq!(world.counters().view_refreshes, 0, "the client chose nothing");
}

#[test]
fn the_write_goes_to_the_node_that_answered_the_preceding_read_fastest() {
    let script = [
        json!({ "at_ms": 1_000, "put": { "as": "p", "key": "k", "value": "v" } }),
        json!({ "at_ms": 2_000, "get": { "as": "g", "key": "k" } }),
        json!({ "at_ms": 3_000, "put": {
            "as": "follows", "key": "k", "value": "w", "context": "g" } }),
    ];
    for seed in 0..8 {
        let mut scenario = scenario("client", &script);
        scenario["seed"] = seed.into();
        let world = played(&scenario);
        assert_eq!(coordinator(&world, "follows"), coordinator(&world, "g"), "seed {seed}");
    }
}

/// Table 2: the paper's ratios are 2.3 and 2.3 for the 99.9th percentiles of reads and writes, 2.5
/// and 2.1 for their means; here a read's coordinator saves less (D22).
#[test]
fn client_driven_coordination_is_faster_in_all_four_columns_of_table_2() {
    let [server, client] = coordination::rows();
    assert!(client.read.mean < server.read.mean, "{client:?} {server:?}");
    assert!(client.write.mean < server.write.mean, "{client:?} {server:?}");
    assert!(client.read.p999 < server.read.p999, "{client:?} {server:?}");
    assert!(client.write.p999 < server.write.p999, "{client:?} {server:?}");
}
