//! Runs with load shedding. Some are shops, with rushes and with nodes that join during them.

use serde_json::{Value, json};

use super::{FAULTS_UNTIL_MS, classes, is, overload, stream};

/// A rush takes long to run, so one in so many seeds draws one.
const EVERY: u64 = 25;

/// Gives load shedding to half of the runs that have a service time, and turns some into a rush.
pub(super) fn add_load_shedding(seed: u64, scenario: &mut Value) {
    if seed % EVERY == EVERY / 2 {
        *scenario = rush(seed);
    } else if scenario["config"]["service_ms"].is_number() && is(&mut stream(seed, "shedding"), 2) {
        scenario["config"]["load_shedding"] = true.into();
    }
}

/// Adds shoppers to an overloaded ring and its faults.
fn rush(seed: u64) -> Value {
    let rng = &mut stream(seed, "rush");
    let mut scenario = overload::scenario(seed, &classes(seed));
    let config = &mut scenario["config"];
    config["load_shedding"] = true.into();
    config["replica_timeout_ms"] = (200 + rng.below(300)).into();
    config["request_timeout_ms"] = 2_000.into();
    let zones = 1 + rng.index(3);
    let zone = |node: usize| format!("z{}", node % zones);
    for (index, node) in config["nodes"].as_array_mut().into_iter().flatten().enumerate() {
        node["zone"] = zone(index).into();
    }
    let traffic = |at_ms: u64, rate: u64| json!({ "at_ms": at_ms, "traffic": { "requests_per_second": rate } });
    let shop = json!({ "carts": 20 + rng.below(100), "requests_per_second": rng.below(20), "away": 0.1,
        "prefill": is(&mut stream(seed, "prefill"), 2) });
    let mut added = vec![json!({ "at_ms": 0, "shop": shop }), traffic(FAULTS_UNTIL_MS, 0)];
    for index in 0..1 + rng.index(3) {
        let at_ms = rng.below(FAULTS_UNTIL_MS - 3_000);
        let join = json!({ "name": format!("extra{index}"), "zone": zone(index), "via": "n0" });
        added.push(traffic(at_ms, rng.below(560)));
        added.push(json!({ "at_ms": at_ms + rng.below(3_000), "join": join }));
    }
    if let Some(script) = scenario["script"].as_array_mut() {
        script.retain(|entry| entry.get("workload").is_none());
        script.extend(added);
    }
    scenario
}
