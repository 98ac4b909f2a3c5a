//! Runs in which clients ask more of a ring than its nodes can process.

use serde_json::{Value, json};

use crate::sim::swarm::draw::{Draw, FAULTS_UNTIL_MS, is, one_of, stream};

/// These runs take long, so only the last of every so many seeds draws one.
const EVERY: u64 = 50;
/// Admission control remembers late responses for a minute, and a full queue takes as long.
const UNTIL_MS: u64 = 240_000;
/// About how many inputs the nodes process for one request.
const INPUTS_PER_REQUEST: usize = 6;

pub(super) fn is_drawn(seed: u64) -> bool {
    seed % EVERY == EVERY - 1
}

/// Returns a scenario with two or three times the load that its ring can serve, and these faults.
pub(super) fn scenario(seed: u64, classes: &[&str]) -> Value {
    let rng = &mut stream(seed, "overload");
    let (count, service_ms) = (6 + rng.index(5), 5 + rng.index(16));
    let capacity = count * 1_000 / service_ms / INPUTS_PER_REQUEST;
    let names: Vec<String> = (0..count).map(|at| format!("n{at}")).collect();
    let network = json!({ "latency_ms": [1, 10], "loss": 0.0, "duplicate": 0.0 });
    let config = json!({
        "nodes": names.iter().map(|name| json!({ "name": name })).collect::<Vec<_>>(),
        "service_ms": service_ms, "queue_max": one_of(rng, &[100, 1_000, 10_000]),
        "admission_control": !is(rng, 4), "anti_entropy_interval_ms": 3_000,
        "versioning": "dotted", "network": network,
    });
    let load = json!({ "clients": 20, "keys": 200, "read_fraction": 0.2, "for_ms": 3_000,
        "ops_per_second": capacity * (2 + rng.index(2)) });
    let mut script = Draw { seed, names, network }.faults(classes);
    script.push(json!({ "at_ms": rng.below(FAULTS_UNTIL_MS - 3_000), "workload": load }));
    script.push(json!({ "at_ms": FAULTS_UNTIL_MS, "heal": {} }));
    json!({
        "version": 1, "title": format!("Swarm seed {seed}"), "seed": seed,
        "config": config, "script": script, "until_ms": UNTIL_MS,
    })
}
