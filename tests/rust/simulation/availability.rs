//! Availability during faults, on small rings whose every fault concerns the requested key.

use std::collections::BTreeMap;

use dynamo_playground::base::rng::Rng;
use dynamo_playground::sim::op::{OpKind, Outcome};
use dynamo_playground::sim::swarm::play;
use dynamo_playground::{Instant, Scenario, World};
use serde_json::{Value, json};

use super::{runs, spread};

const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];

fn pick<T: Copy>(rng: &mut Rng, from: &[T]) -> T {
    from[rng.index(from.len())]
}

fn parse(seed: u64, config: &Value, script: &[Value], until_ms: u64) -> Scenario {
    let text = json!({ "version": 1, "seed": seed, "config": config, "script": script,
        "until_ms": until_ms });
    Scenario::from_json(&text.to_string()).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// Draws a ring of `nodes` with any quorum, with or without blocking read repair and write buffers.
fn settings(rng: &mut Rng, nodes: usize) -> Value {
    let n = 1 + rng.index(nodes.min(5));
    json!({
        "nodes": nodes, "n": n, "r": 1 + rng.index(n), "w": 1 + rng.index(n),
        "quorum": pick(rng, &["sloppy", "strict", "primaries"]),
        "read_repair": if rng.index(3) > 0 { json!("blocking") } else { json!(true) },
        "failure_detection": pick(rng, &["gossip", "local"]),
        "forward_puts": rng.index(2) == 0,
        "write_buffer": pick(rng, &[0, 100]),
        "versioning": "last-write-wins",
        "disk_latency_ms": [0, pick(rng, &[0, 10])],
    })
}

fn requests(rng: &mut Rng, nodes: &[&str], times: impl Iterator<Item = u64>) -> Vec<Value> {
    let request = |at_ms: u64| {
        let (key, via) = (pick(rng, &["j", "k"]), pick(rng, nodes));
        match rng.index(2) {
            0 => json!({ "at_ms": at_ms, "get": { "key": key, "via": via } }),
            _ => json!({ "at_ms": at_ms, "put": { "key": key, "via": via, "value": "v" } }),
        }
    };
    times.map(request).collect()
}

/// Requests, while nodes crash, restart, are cut off and join.
fn faulty_ring(seed: u64) -> Scenario {
    let rng = &mut Rng::from_u64(seed);
    let nodes = &NAMES[..2 + rng.index(5)];
    let config = settings(rng, nodes.len());
    let mut script = requests(rng, nodes, (100..12_000).step_by(170));
    for at_ms in (1_000..12_000).step_by(1_500) {
        let index = rng.index(nodes.len());
        let (node, other) = (nodes[index], nodes[(index + 1) % nodes.len()]);
        let (verb, fields) = match rng.index(7) {
            0..3 => ("crash", json!({ "node": node })),
            3 => ("restart", json!({ "node": node })),
            4 => ("cut", json!({ "from": [node], "to": [other] })),
            5 => ("join", json!({ "name": format!("new-{at_ms}") })),
            _ => ("heal", json!({})),
        };
        script.push(json!({ "at_ms": at_ms, verb: fields }));
    }
    parse(seed, &config, &script, 14_000)
}

/// A ring that has shrunk below its quorum grows again, and some of the new nodes crash (D31).
fn growing_ring(seed: u64) -> Scenario {
    let rng = &mut Rng::from_u64(seed);
    let config = json!({ "nodes": 3, "n": 3, "r": 2, "w": 2, "versioning": "dotted",
        "safe_recovery": true, "forward_puts": false,
        "quorum": pick(rng, &["sloppy", "strict"]) });
    let mut script = requests(rng, &["A"], (9_000..12_000).step_by(30));
    for (at_ms, node) in [(100, "B"), (200, "C")] {
        script.push(json!({ "at_ms": at_ms, "leave": { "node": node } }));
    }
    for name in ["X", "Y"] {
        script.push(json!({ "at_ms": 9_000, "join": { "name": name, "via": "A" } }));
        if rng.index(2) == 0 {
            script.push(json!({ "at_ms": 9_000 + rng.below(300), "crash": { "node": name } }));
        }
    }
    parse(seed, &config, &script, 14_000)
}

/// Returns how many requests were judged, and fails if one had the wrong outcome.
fn judged(scenarios: fn(u64) -> Scenario, seeds: u64) -> u64 {
    let counts = spread(0..seeds, |seed| {
        let world = play(&scenarios(seed), u64::MAX, false);
        assert_eq!(world.conduct().availability.verdict(), Ok(()), "seed {seed}");
        world.conduct().requests_judged()
    });
    counts.into_iter().sum()
}

#[test]
fn the_swarm_judges_at_least_ten_requests_per_run() {
    let judged: u64 = runs().iter().map(|run| run.requests_judged).sum();
    assert!(judged > 10 * runs().len() as u64, "{judged} requests were judged");
}

#[test]
fn requests_succeed_whenever_enough_nodes_are_reachable() {
    let judged = judged(faulty_ring, 600);
    assert!(judged > 20_000, "{judged} requests were judged");
}

#[test]
fn pending_replicas_that_are_up_complete_a_quorum() {
    let judged = judged(growing_ring, 100);
    assert!(judged > 3_000, "{judged} requests were judged");
}

#[test]
fn a_blocking_read_that_cannot_reach_enough_replicas_is_refused_at_once() {
    let config = json!({ "nodes": 3, "r": 1, "w": 3, "quorum": "strict",
        "read_repair": "blocking" });
    let script = [
        json!({ "at_ms": 100, "put": { "key": "k", "value": "v", "via": "A" } }),
        json!({ "at_ms": 200, "crash": { "node": "C" } }),
        json!({ "at_ms": 30_000, "get": { "as": "read", "key": "k", "via": "A" } }),
    ];
    let world = play(&parse(1, &config, &script, 32_000), u64::MAX, false);
    let read = world.op("read").expect("the read was sent");
    assert!(matches!(read.outcome, Outcome::Refused(_)), "{:?}", read.outcome);
    assert_eq!(read.finished, Some(read.started));
}

/// D32: when a blocking read returns, each primary replica that it read has the result on disk.
#[test]
fn the_result_of_a_blocking_read_is_durable_despite_write_buffers() {
    let checked = spread(0..150, |seed| {
        let rng = &mut Rng::from_u64(seed);
        let mut config = settings(rng, 5);
        config["read_repair"] = "blocking".into();
        (config["write_buffer"], config["write_buffer_flush_ms"]) = (100.into(), 2_000.into());
        config["network"] = json!({ "loss": 0.2 });
        let script = requests(rng, &NAMES[..5], (100..6_000).step_by(130));
        let mut world = World::from_scenario(&parse(seed, &config, &script, 8_000));
        let mut finished = BTreeMap::new();
        while !world.run_to(Instant::from_ms_f64(8_000.0), 1) {
            for read in world.ops().iter().filter(|op| op.kind == OpKind::Get) {
                let Some(version) = read.versions.first() else { continue };
                finished.entry(read.name.clone()).or_insert_with(|| {
                    let quorum = read.quorum(world.setup().config.quorum);
                    for replica in quorum.iter().filter(|it| it.stands_in_for.is_none()) {
                        let mut copies = world.machine(replica.node).disk.copies_of(&read.key);
                        assert!(copies.any(|held| held.survives(version)), "{seed}: {read:?}");
                    }
                });
            }
        }
        finished.len()
    });
    assert!(checked.iter().sum::<usize>() > 1_000);
}
