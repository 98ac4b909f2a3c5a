//! The predicate `linearizable`, and blocking read repair (D32).

use dynamo_playground::{Outcome, World};
use serde_json::{Value, json};

use super::world::{assert_kept, played};

fn run(config: Value, script: Value) -> World {
    let mut base = json!({ "nodes": 3, "quorum": "strict", "disk_latency_ms": [0, 0],
        "anti_entropy": false, "network": { "latency_ms": [5, 5] } });
    for (name, value) in config.as_object().unwrap() {
        base[name] = value.clone();
    }
    played(&json!({ "version": 1, "config": base, "script": script, "until_ms": 60_000 }))
}

fn message(at_ms: u64, from: &str, to: &str, kind: &str, act: &str) -> Value {
    json!({ "at_ms": at_ms, "message": { "from": from, "to": to, "kind": kind, "do": act } })
}

/// A write that only A has, Bob's read through A at 110 ms, and further entries.
fn partial_write(more: &[Value]) -> Value {
    let start = [
        json!({ "at_ms": 100, "put": { "key": "k", "value": "new", "via": "A" } }),
        message(101, "A", "B", "put", "drop"),
        message(101, "A", "C", "put", "drop"),
        json!({ "at_ms": 110, "get": { "as": "bob", "key": "k", "via": "A" } }),
    ];
    start.iter().chain(more).cloned().collect()
}

fn expect(at_ms: u64, key: &str, is: bool) -> Value {
    json!({ "at_ms": at_ms, "expect": { "linearizable": { "key": key, "is": is } } })
}

fn latency_ms(world: &World, name: &str) -> f64 {
    let op = world.op(name).unwrap();
    (op.finished.unwrap() - op.started).as_ms_f64()
}

#[test]
fn a_strict_quorum_lets_a_read_go_back_unless_read_repair_blocks() {
    for (read_repair, is) in [(json!(true), false), (json!("blocking"), true)] {
        let script = partial_write(&[
            message(121, "A", "B", "read-repair", "hold"),
            message(121, "A", "C", "read-repair", "hold"),
            json!({ "at_ms": 130, "get": { "as": "ann", "key": "k", "via": "B" } }),
            message(131, "B", "A", "get", "hold"),
            json!({ "at_ms": 150, "heal": {} }),
            expect(135, "k", true),
            expect(300, "k", is),
        ]);
        assert_kept(&run(json!({ "read_repair": read_repair }), script), &read_repair.to_string());
    }
}

#[test]
fn blocking_costs_one_round_trip_and_only_when_a_replica_is_stale() {
    let again = json!({ "at_ms": 200, "get": { "as": "ann", "key": "k", "via": "A" } });
    for (read_repair, expected) in [(json!(true), [10.0, 10.0]), (json!("blocking"), [20.0, 10.0])]
    {
        let script = partial_write(std::slice::from_ref(&again));
        let world = run(json!({ "read_repair": read_repair }), script);
        assert_eq!(["bob", "ann"].map(|name| latency_ms(&world, name)), expected);
        assert_eq!(world.counters().read_repairs, 2, "each stale replica is repaired once");
    }
}

#[test]
fn a_read_times_out_if_its_repair_is_lost_or_not_stored() {
    let lost = ["B", "C"].map(|node| message(121, "A", node, "read-repair", "drop"));
    let full =
        ["B", "C"].map(|node| json!({ "at_ms": 102, "disk": { "node": node, "is": "full" } }));
    for faults in [lost, full] {
        let world = run(json!({ "read_repair": "blocking" }), partial_write(&faults));
        let why = "1 of 2 required responses arrived in time";
        assert_eq!(world.op("bob").unwrap().outcome, Outcome::Timeout(why.into()));
    }
}

#[test]
fn with_r_1_and_w_3_a_read_waits_until_all_replicas_hold_its_result() {
    let ann = json!({ "at_ms": 131, "get": { "key": "k", "via": "C" } });
    let script = partial_write(&[ann, expect(300, "k", true)]);
    let world = run(json!({ "read_repair": "blocking", "r": 1, "w": 3 }), script);
    assert_kept(&world, "R = 1");
    assert_eq!(latency_ms(&world, "bob"), 20.0);
}

#[test]
fn blocking_does_not_order_concurrent_writers() {
    let script = json!([
        { "at_ms": 100, "put": { "key": "k", "value": "a", "via": "A" } },
        { "at_ms": 100, "put": { "key": "k", "value": "b", "via": "B" } },
        { "at_ms": 200, "get": { "key": "k" } }, expect(300, "k", false),
    ]);
    let world = run(json!({ "read_repair": "blocking" }), script);
    assert_kept(&world, "two writers");
    assert!(world.expects()[0].why.contains("as siblings"), "{:?}", world.expects());
}

#[test]
fn a_refused_write_that_is_sent_again_may_take_effect() {
    let script = json!([
        { "at_ms": 50, "crash": { "node": "A" } },
        { "at_ms": 100, "put": { "key": "k", "value": "v", "via": "A", "again_ms": 300 } },
        { "at_ms": 200, "restart": { "node": "A" } },
        { "at_ms": 1_000, "get": { "as": "read", "key": "k" } },
        { "at_ms": 1_500, "expect": { "value": { "op": "read", "equals": "v" } } },
        expect(1_500, "k", true),
    ]);
    assert_kept(&run(json!({}), script), "a resent write");
}

#[test]
fn all_requests_of_a_workload_are_checked_not_only_the_newest() {
    let load = |at_ms, clients, for_ms, reads| {
        json!({ "at_ms": at_ms, "workload": { "clients": clients, "keys": 1, "for_ms": for_ms,
            "read_fraction": reads } })
    };
    let blind = json!({ "at_ms": 500, "put": { "key": "key-0", "value": "blind", "via": "B" } });
    for (more, is) in [(None, true), (Some(blind), false)] {
        let mut script = vec![load(0, 1, 600, 0.5), load(0, 4, 8_000, 1.0)];
        script.extend([expect(400, "key-0", true), expect(9_000, "key-0", is)]);
        script.extend(more);
        let config = json!({ "read_repair": "blocking", "versioning": "dotted",
            "network": { "latency_ms": [1, 10] } });
        let world = run(config, script.into());
        assert_kept(&world, "a workload");
        let requests = world.load().reads.count() + world.load().writes.count();
        let why = &world.expects()[1].why;
        assert!(requests > 3_000 && is == why.contains(&format!("({requests} requests)")), "{why}");
    }
}

#[test]
fn an_undecided_history_fails_the_expectation_and_its_negation() {
    let load = json!({ "at_ms": 0, "workload": { "clients": 200, "keys": 1, "for_ms": 20,
        "read_fraction": 1 } });
    let not = json!({ "at_ms": 100, "expect": { "not": { "linearizable": { "key": "key-0" } } } });
    let script = json!([load, expect(100, "key-0", true), expect(100, "key-0", false), not]);
    let world = run(json!({}), script);
    let why = "the linearizability of key-0 is undecided: more than 128 of its requests overlap";
    let answers: Vec<_> = world.expects().iter().map(|it| (it.ok, it.why.as_str())).collect();
    assert_eq!(answers, [(false, why); 3]);
}
