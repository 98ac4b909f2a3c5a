//! Captions name the client, and credit only the nodes that formed the quorum.

use dynamo_playground::protocol::config::QuorumRule;
use dynamo_playground::sim::log::What;
use dynamo_playground::sim::op::{OpKind, Outcome};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::words::tell;
use dynamo_playground::sim::world::World;
use serde_json::{Value, json};

fn run(quorum: &str, script: &Value) -> World {
    let config = json!({ "nodes": 5, "quorum": quorum, "disk_latency_ms": [0, 0],
        "network": { "latency_ms": [5, 5] } });
    let scenario = json!({ "version": 1, "seed": "mallard-42", "config": config, "script": script,
        "until_ms": 60_000 });
    let mut world =
        World::from_scenario(&Scenario::from_json(&scenario.to_string()).expect("valid"));
    world.run_to(world.setup().until, u64::MAX);
    world
}

/// Returns the captions of all requests and results, in order.
fn captions(world: &World) -> Vec<String> {
    let events = world.log().since(0);
    let requests =
        events.filter(|it| matches!(it.what, What::Asked { .. } | What::Answered { .. }));
    requests.map(|event| tell(world, event).text).collect()
}

fn put(at_ms: u32, via: &str) -> Value {
    json!({ "at_ms": at_ms,
        "put": { "client": "Ann", "key_for": ["A", "B", "C"], "value": "milk", "via": via } })
}

fn crash(at_ms: u32, node: &str) -> Value {
    json!({ "at_ms": at_ms, "crash": { "node": node } })
}

fn has_fallback(world: &World) -> bool {
    world.ops()[0].acknowledged.iter().any(|one| one.replica.stands_in_for.is_some())
}

const BY_REPLICAS: &str = "Ann's write succeeded: 2 replicas acknowledged it (W = 2).";

#[test]
fn a_fallback_node_that_is_asked_after_the_quorum_formed_is_not_credited() {
    let restart = json!({ "at_ms": 150, "restart": { "node": "B" } });
    let world = run("sloppy", &json!([put(100, "D"), crash(106, "B"), restart]));
    assert!(has_fallback(&world));
    assert_eq!(captions(&world)[1], BY_REPLICAS);
}

#[test]
fn a_fallback_node_is_credited_if_the_quorum_needed_it() {
    let world = run("sloppy", &json!([crash(10, "B"), crash(10, "C"), put(100, "A")]));
    let first = world.ops()[0].acknowledged[1].replica;
    let name = |node| world.setup().name(node);
    let (node, replica) = (name(first.node), name(first.stands_in_for.expect("B and C are down")));
    assert_eq!(world.ops()[0].acknowledged.len(), 3, "a second fallback node came too late");
    assert_eq!(
        captions(&world)[1],
        format!(
            "Ann's write succeeded: fallback node {node} acknowledged it in place of {replica} \
             (W = 2)."
        )
    );
}

#[test]
fn a_strict_quorum_never_credits_a_fallback_node() {
    let slow = json!({ "at_ms": 29_000, "slow": { "node": "B", "factor": 3 } });
    let world = run("strict", &json!([crash(10, "C"), slow, put(30_000, "A")]));
    assert!(has_fallback(&world));
    assert_eq!(captions(&world)[1], BY_REPLICAS);
}

#[test]
fn every_acknowledged_write_of_a_hostile_run_has_a_quorum_of_exactly_w() {
    let mut writes = 0;
    for seed in 0..20 {
        let scenario = super::drawn(seed);
        let json: Value = serde_json::from_str(&scenario.to_json()).unwrap();
        let rule = match json["config"]["quorum"].as_str() {
            Some("strict") => QuorumRule::Strict,
            Some("primaries") => QuorumRule::Primaries,
            _ => QuorumRule::Sloppy,
        };
        let mut world = World::from_scenario(&scenario);
        world.run_to_end();
        for op in world.ops().iter().filter(|op| op.kind != OpKind::Get) {
            if op.outcome == Outcome::Ok {
                let quorum = op.quorum(rule);
                assert_eq!(quorum.len(), op.need as usize, "seed {seed}: {op:?}");
                writes += 1;
            }
        }
    }
    assert!(writes > 50, "{writes}");
}

#[test]
fn the_client_is_the_subject_and_does_not_change_the_digest() {
    let script = |client: Option<&str>| {
        json!([
            { "at_ms": 100,
                "put": { "as": "ann-1", "key": "k", "value": "tea", "via": "A", "w": 1 } },
            { "at_ms": 200, "get": { "as": "bob", "client": client, "key": "k", "via": "B" } },
            { "at_ms": 300, "delete": { "as": "annex", "key": "k", "context": "bob", "via": "C" } },
        ])
    };
    let named = run("sloppy", &script(Some("Zoë")));
    assert_eq!(
        captions(&named),
        [
            "Ann writes \"tea\" to k via A, without a context.",
            "Ann's write succeeded: 1 replica acknowledged it (W = 1).",
            "Zoë reads k via B.",
            "Zoë's read returned \"tea\".",
            "A client deletes k via C, with the context of an earlier read (bob).",
            "The delete of k succeeded: 2 replicas acknowledged it (W = 2).",
        ]
    );
    let unnamed = run("sloppy", &script(None));
    assert_eq!(captions(&unnamed)[2], "Bob reads k via B.");
    assert_eq!(named.digest(), unnamed.digest());
}
