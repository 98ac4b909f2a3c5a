//! A timeline's checkpoints stay near their budget, whatever fills the memory.

use dynamo_playground::base::time::{Instant, Span};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::timeline::Timeline;
use serde_json::{Value, json};

use crate::HELD;

const BUDGET_MIB: i64 = 80;

/// Returns the MiB that a timeline holds after a run, without those of its present world.
fn checkpoint_mib(nodes: u32, mut entry: Value, seconds: u64) -> i64 {
    entry["at_ms"] = 0.into();
    let config = json!({ "nodes": nodes, "versioning": "dotted" });
    let text = json!({ "version": 1, "config": config, "script": [entry], "until_ms": 36_000_000 });
    let mut timeline = Timeline::new(Scenario::from_json(&text.to_string()).expect("it is valid"));
    for second in 1..=seconds {
        timeline.advance(Instant::ZERO + Span::from_ms(second * 1_000), u64::MAX);
    }
    let (_present, held) = (timeline.world().clone(), HELD.get());
    drop(timeline);
    (held - HELD.get()) >> 20
}

fn workload(clients: u32, keys: u32, value_bytes: u32) -> Value {
    json!({ "workload": {
        "clients": clients, "keys": keys, "value_bytes": value_bytes,
        "ops_per_second": 200, "for_ms": 3_600_000
    } })
}

#[test]
fn checkpoints_use_a_good_part_of_their_budget_and_do_not_exceed_it() {
    let runs = [
        ("a shop", 12, json!({ "shop": { "carts": 120, "requests_per_second": 200 } }), 200),
        ("large values", 6, workload(1, 200, 16_000), 60),
        ("many keys", 6, workload(10, 20_000, 16), 100),
        ("many clients", 6, workload(500, 50, 16), 100),
        ("many nodes", 200, workload(1, 10, 16), 100),
    ];
    let held =
        runs.map(|(name, nodes, entry, seconds)| (name, checkpoint_mib(nodes, entry, seconds)));
    let is_near = |(_, mib): &(&str, i64)| (BUDGET_MIB / 3..=BUDGET_MIB).contains(mib);
    assert!(held.iter().all(is_near), "{held:?}");
}
