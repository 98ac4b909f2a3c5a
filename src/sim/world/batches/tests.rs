use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::data::partitioning::Ends;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;
use crate::sim::world::health::tests::at;

fn run(config: Value, script: Value, to_ms: u64) -> World {
    let text = json!({ "version": 1, "config": config, "script": script, "until_ms": 100_000 });
    let mut world = World::from_scenario(&Scenario::from_json(&text.to_string()).unwrap());
    world.monitor_health();
    world.run_to(at(to_ms), u64::MAX);
    world
}

/// Returns the first `n` distinct members clockwise from a key's MD5 hash.
fn replicas(world: &World, key: &str) -> Vec<NodeId> {
    let hash = (u128::from_be_bytes(md5::compute(key).0) >> 64) as u64;
    let Ends::At(positions) = world.ring().ends() else { panic!("the tokens are not random") };
    let owners = world.ring().partitions().map(|partition| world.ring().owner(partition));
    let mut tokens: Vec<_> = positions.iter().zip(owners).collect();
    tokens.sort_by_key(|(position, _)| position.wrapping_sub(hash));
    let mut nodes = Vec::new();
    for node in tokens.into_iter().filter_map(|(_, owner)| owner) {
        if !nodes.contains(&node) && nodes.len() < world.setup().config.n {
            nodes.push(node);
        }
    }
    nodes
}

fn draw_config(rng: &mut Rng) -> Value {
    let n = 1 + rng.index(4);
    let partitioning = json!({ "strategy": 1, "tokens_per_node": 1 << rng.index(7) });
    json!({
        "nodes": n + 1 + rng.index(6), "n": n, "r": 1 + rng.index(n), "w": 1 + rng.index(n),
        "partitioning": partitioning, "read_repair": rng.index(2) == 0,
    })
}

#[test]
fn a_fill_stores_each_key_once_on_its_replicas_and_each_replica_answers_each_read() {
    for seed in 0..30 {
        let rng = &mut Rng::from_u64(seed);
        let (from, keys, requests) = (rng.index(50), 1 + rng.index(90), 1 + rng.index(200));
        let to = from + keys - 1;
        let mut reads = json!({ "from": from, "to": to, "requests": requests, "for_ms": 1_000 });
        let is_hot = rng.index(2) == 0;
        if is_hot {
            reads["hot"] = "apple".into();
        }
        let script = json!([
            { "at_ms": 10, "fill": { "from": from, "to": to } },
            { "at_ms": 1_000, "reads": reads },
            { "at_ms": 1_500, "get": { "key": "pear" } },
        ]);
        let world = run(draw_config(rng), script, 4_000);
        let names: Vec<String> = (from..=to).map(|number| format!("cart:{number}")).collect();
        for node in world.nodes() {
            let stored = world.replicas(node).into_iter();
            let stored = stored.map(|(key, record)| (key.bytes(), record.versions().len()));
            let due = names.iter().filter(|key| replicas(&world, key).contains(&node));
            let due = BTreeMap::from_iter(due.map(|key| (key.as_bytes(), 1)));
            assert_eq!(BTreeMap::from_iter(stored), due, "seed {seed}");
        }
        let hot = if is_hot { requests.div_ceil(2) } else { 0 };
        let read = names.iter().map(String::as_str).cycle().take(requests - hot);
        let mut answered = vec![0; world.node_count()];
        for key in read.chain(std::iter::repeat_n("apple", hot)) {
            replicas(&world, key).iter().for_each(|node| answered[node.index()] += 1);
        }
        let batches = world.batches();
        assert_eq!(batches.answered, answered, "seed {seed}");
        assert_eq!(batches.fills[0].succeeded as usize, keys);
        assert_eq!(batches.reads.unwrap().succeeded as usize, requests);
        assert_eq!(world.counters().puts_acknowledged as usize, keys);
    }
}

#[test]
fn later_reads_end_the_earlier_and_failures_are_counted() {
    let reads = json!({ "from": 1, "to": 5, "requests": 100, "for_ms": 1_000 });
    let script = json!([
        { "at_ms": 0, "reads": reads },
        { "at_ms": 205, "reads": reads },
        { "at_ms": 2_000, "crash": { "node": "B" } },
        { "at_ms": 2_001, "fill": { "from": 1, "to": 7 } },
    ]);
    let world = run(json!({ "nodes": 2, "n": 2, "w": 2 }), script, 9_000);
    let batches = world.batches();
    assert_eq!((world.counters().gets_answered, batches.answered), (121, vec![100, 100]));
    assert_eq!((batches.fills[0].succeeded, batches.fills[0].failed), (0, 7));
}

#[test]
fn a_rebalancing_counts_the_replicas_that_each_node_takes_from_each_other() {
    for seed in 0..20 {
        let config = draw_config(&mut Rng::from_u64(seed));
        let change = match seed % 2 {
            0 => json!({ "at_ms": 2_000, "join": { "name": "Z", "via": "A" } }),
            _ => json!({ "at_ms": 2_000, "leave": { "node": "B" } }),
        };
        let script = json!([{ "at_ms": 0, "fill": { "from": 1, "to": 60 } }, change]);
        let mut world = run(config, script, 1_999);
        let keys: Vec<String> = (1..=60).map(|number| format!("cart:{number}")).collect();
        let before: Vec<_> = keys.iter().map(|key| replicas(&world, key)).collect();
        world.run_to(at(60_000), u64::MAX);
        let mut expected = BTreeMap::new();
        for (key, before) in keys.iter().zip(before) {
            let after = replicas(&world, key);
            let only_in = |one: &[NodeId], other: &[NodeId]| {
                let node = one.iter().find(|node| !other.contains(node));
                node.map(|&node| world.setup().name(node).to_owned())
            };
            if let Some(to) = only_in(&after, &before) {
                *expected.entry((only_in(&before, &after), to)).or_insert(0) += 1;
            }
        }
        let found = world.health().rebalancing().unwrap();
        assert_eq!((found.moved, found.waiting), (expected.values().sum(), 0), "seed {seed}");
        let routes = found.routes.into_iter().map(|it| ((it.from, it.to), it.moved));
        assert_eq!(BTreeMap::from_iter(routes), expected, "seed {seed}");
    }
}

#[test]
fn a_wrong_range_of_keys_says_where_it_is_wrong() {
    for (entry, path) in [
        (json!({ "at_ms": 0, "fill": { "from": 5, "to": 4 } }), "script[0].fill.to"),
        (json!({ "at_ms": 0, "fill": { "from": 1, "to": 10_001 } }), "script[0].fill.to"),
        (json!({ "at_ms": 0, "reads": { "from": 1, "to": 2, "for_ms": 5 } }), "script[0].reads"),
    ] {
        let text = json!({ "version": 1, "script": [entry], "until_ms": 10 }).to_string();
        let error = Scenario::from_json(&text).unwrap_err();
        assert!(error.path.starts_with(path), "{error}");
    }
}
