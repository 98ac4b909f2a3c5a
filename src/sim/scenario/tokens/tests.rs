//! Rings with given numbers, from the scenario's text to the replicas of a key.

use serde_json::{Value, json};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

use crate::base::time::Instant;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

/// A ring from -8 to 7: n1 at -6, n2 at -5 and 7, n3 at 0.
fn scenario(script: Value) -> Value {
    let nodes = json!([
        { "name": "n1", "tokens": [-6] },
        { "name": "n2", "tokens": [7, -5] },
        { "name": "n3", "tokens": [0] }
    ]);
    let config = json!({ "hash_space": [-8, 7], "nodes": nodes, "n": 2 });
    json!({ "version": 1, "config": config, "script": script, "until_ms": 60_000 })
}

/// Runs the scenario, and returns the replicas of the key of the request called `op`.
fn replicas(json: &Value) -> String {
    let scenario = Scenario::from_json(&json.to_string()).unwrap();
    let mut world = World::from_scenario(&scenario);
    world.run_to(Instant::from_ms_f64(60_000.0), u64::MAX);
    let (key, ring) = (&scenario.ops.get("op").unwrap().key, world.ring());
    scenario.names.of(ring.homes(ring.partition_of(key.position())))
}

fn put_at(position: i64) -> Value {
    json!({ "at_ms": 1, "put": { "as": "op", "key_at": position, "value": "v" } })
}

#[test]
fn a_key_belongs_to_the_first_token_at_or_after_it() {
    for position in -8..=7 {
        let expected = match position {
            -8..=-6 => "n1, n2",
            -5 => "n2, n3",
            -4..=0 => "n3, n2",
            _ => "n2, n1",
        };
        assert_eq!(replicas(&scenario(json!([put_at(position)]))), expected, "at {position}");
    }
}

#[test]
fn neighbouring_positions_differ_in_the_largest_hash_space() {
    let nodes = [0, 1, 2, 4_094].map(|at| json!({ "name": format!("t{at}"), "tokens": [at] }));
    for (position, owner) in [(0, "t0"), (1, "t1"), (3, "t4094"), (4_094, "t4094"), (4_095, "t0")] {
        let mut json = scenario(json!([put_at(position)]));
        json["config"] = json!({ "hash_space": [0, 4_095], "nodes": nodes, "n": 1 });
        assert_eq!(replicas(&json), owner);
    }
}

#[test]
fn a_new_node_takes_its_given_tokens_or_the_middle_of_the_widest_range() {
    let after = |join: Value, position| {
        replicas(&scenario(json!([put_at(position), { "at_ms": 100, "join": join }])))
    };
    assert_eq!(after(json!({ "name": "n4", "tokens": [-2] }), -2), "n4, n3");
    assert_eq!(after(json!({ "name": "n4", "tokens": [-2] }), -1), "n3, n2");
    assert_eq!(after(json!({ "name": "n4" }), 3), "n4, n2");
    assert_eq!(after(json!({ "name": "n4" }), 4), "n2, n1");
}

#[test]
fn given_tokens_allow_only_the_weight_and_strategy_that_they_imply() {
    for (partitioning, weight, is_valid) in [
        (json!({ "strategy": 1 }), 1, true),
        (json!({ "strategy": 1 }), 2, false),
        (json!({ "strategy": 3 }), 1, false),
        (json!({ "strategy": 1, "tokens_per_node": 2 }), 1, false),
    ] {
        let mut json = scenario(json!([]));
        json["config"]["partitioning"] = partitioning;
        json["config"]["nodes"][0]["weight"] = json!(weight);
        assert_eq!(Scenario::from_json(&json.to_string()).is_ok(), is_valid, "{json}");
    }
}

#[test]
fn contradictory_numbers_are_rejected_with_their_path() {
    let join = |join: Value| json!([{ "at_ms": 1, "join": join }]);
    let cases = [
        ("/config/hash_space", json!(null), "config.nodes[0].tokens: found a position, but no"),
        ("/config/hash_space", json!([7, -8]), "config.hash_space: found [7, -8]"),
        ("/config/hash_space", json!([0, 4_096]), "config.hash_space: found 4097 positions"),
        ("/config/nodes", json!(3), "config.nodes: found no list"),
        ("/config/nodes/1/tokens", json!(null), "config.nodes[1].tokens: found nothing"),
        ("/config/nodes/1/tokens", json!([]), "config.nodes[1].tokens: found a list of 0"),
        ("/config/nodes/1/tokens", json!([1, 8]), "config.nodes[1].tokens[1]: found 8"),
        ("/config/nodes/1/tokens", json!([1.5]), "config.nodes[1].tokens[0]: found 1.5"),
        ("/config/nodes/2/tokens", json!([7]), "config.nodes[2].tokens[0]: found 7, where n2"),
        ("/script", json!([put_at(-9)]), "script[0].put.key_at: found -9"),
        ("/script", join(json!({ "name": "x", "tokens": [0] })), "script[0].join.tokens[0]"),
        ("/script", join(json!({ "name": "x", "weight": 2 })), "script[0].join.weight"),
        ("/script", join(json!({ "name": "n1", "tokens": [1] })), "script[0].join.tokens"),
    ];
    for (path, value, start) in cases {
        let mut json = scenario(json!([]));
        *json.pointer_mut(path).unwrap() = value;
        let error = Scenario::from_json(&json.to_string()).unwrap_err().to_string();
        assert!(error.starts_with(start), "{error}");
    }
}

#[test]
fn labels_are_checked_and_kept_and_change_nothing() {
    let labelled = |labels: Value| {
        let mut json = scenario(json!([put_at(-5)]));
        json["position_labels"] = labels;
        json
    };
    let json = labelled(json!({ "-8": "1/8" }));
    assert_eq!(replicas(&json), "n2, n3");
    let written = Scenario::from_json(&json.to_string()).unwrap().to_json();
    assert_eq!(serde_json::from_str::<Value>(&written).unwrap(), json);

    let mut unnumbered = labelled(json!({}));
    unnumbered["config"] = json!({});
    for (json, cause) in [
        (labelled(json!({ "-9": "0" })), "a position from -8 to 7"),
        (labelled(json!({ "0": "" })), "position_labels.0"),
        (labelled(json!(["0"])), "a text for each position"),
        (unnumbered, "no config.hash_space"),
    ] {
        let refusal = Scenario::from_json(&json.to_string()).unwrap_err().to_string();
        assert!(refusal.contains(cause), "{refusal}");
    }
}
