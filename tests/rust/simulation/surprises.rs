//! Runs that look like faults of the node and are none. A guide explains each; here its reason is
//! put to the test.

use dynamo_playground::base::time::Instant;
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::world::World;
use serde_json::{Value, json};

/// Whether `expected` holds a while after the script.
fn holds(seed: &str, config: &Value, script: &[Value], expected: &Value) -> bool {
    let script = [script, &[json!({ "at_ms": 31_000, "expect": expected })]].concat();
    let scenario = json!({
        "version": 1, "seed": seed, "config": config, "script": script, "until_ms": 31_000,
    });
    let scenario = Scenario::from_json(&scenario.to_string()).expect("the scenario is good");
    let mut world = World::from_scenario(&scenario);
    world.run_to(Instant(31_000_000_000), u64::MAX);
    world.expects()[0].ok
}

/// `www/content/scenarios/durable-replica.json`
#[test]
fn only_a_get_that_waits_for_all_is_sure_to_meet_the_durable_replica() {
    let config = json!({
        "nodes": 3, "write_buffer": 1000, "durable_replica": true, "disk_latency_ms": [20, 20],
        "network": { "latency_ms": [1, 2] },
    });
    let crash = |node| json!({ "at_ms": 3200, "crash": { "node": node, "disk": "keep" } });
    let finds = |r: u32| {
        let script = [
            json!({ "at_ms": 3000, "put": { "key": "cart:ann", "value": "milk", "via": "A" } }),
            crash("A"),
            crash("B"),
            crash("C"),
            json!({ "at_ms": 5000, "heal": {} }),
            json!({ "at_ms": 9000, "get": { "as": "g", "key": "cart:ann", "via": "A", "r": r } }),
        ];
        holds("s0", &config, &script, &json!({ "value": { "op": "g", "equals": "milk" } }))
    };
    assert_eq!([finds(2), finds(3)], [false, true]);
}

/// `www/content/scenarios/slow-node.json`
#[test]
fn a_quorum_hides_a_slow_replica_but_no_slow_node_that_a_put_is_passed_on_to() {
    let load = json!({
        "clients": 10, "keys": 20, "read_fraction": 0.5, "ops_per_second": 50, "for_ms": 10_000,
        "via": "A",
    });
    let script = [
        json!({ "at_ms": 500, "slow": { "node": "C", "factor": 30 } }),
        json!({ "at_ms": 1000, "workload": load }),
    ];
    let quick = json!({ "latency": { "of": "writes", "is": "p99", "at_most_ms": 30 } });
    let is_quick = |forward_puts: bool| {
        let config = json!({
            "nodes": 4, "forward_puts": forward_puts, "disk_latency_ms": [1, 2],
            "network": { "latency_ms": [2, 4] },
        });
        holds("mallard-42", &config, &script, &quick)
    };
    assert_eq!([is_quick(true), is_quick(false)], [false, true]);
}

/// `www/content/lessons/05-an-old-cart.json`
#[test]
fn a_put_without_an_answer_may_be_read_later_also_with_a_strict_quorum() {
    let put = json!({ "as": "p", "key": "cart:ann", "value": "eggs", "via": "C" });
    let script = [
        json!({ "at_ms": 2000, "cut": { "from": ["C", "D", "F"], "to": ["A", "B", "E"] } }),
        json!({ "at_ms": 3000, "put": put }),
        json!({ "at_ms": 8000, "heal": {} }),
        json!({ "at_ms": 30_000, "get": { "as": "g", "key": "cart:ann", "via": "A" } }),
    ];
    let expected = json!({ "all": [
        { "outcome": { "op": "p", "is": "timeout" } },
        { "value": { "op": "g", "equals": "eggs" } },
    ] });
    assert!(holds("mallard-42", &json!({ "nodes": 6, "quorum": "strict" }), &script, &expected));
}
