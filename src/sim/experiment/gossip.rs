//! How many rounds of gossip pass until everybody knows (§4.8.1).

use std::fmt::Write as _;

use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::{Instant, Span};
use crate::settings::json::{Json, object};
use crate::sim::experiment::Table;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

const ROUND: Span = Span::from_ms(1_000);

/// How much is played of a size.
#[derive(Clone, Copy, Debug)]
pub struct Size {
    pub nodes: u32,
    /// Rings, each from another seed.
    pub runs: u32,
    /// Heartbeats that are watched in each.
    pub news: u32,
}

/// In a larger ring one differs less from another, and takes longer.
pub const SIZES: [Size; 7] = [
    Size { nodes: 10, runs: 20, news: 2_000 },
    Size { nodes: 30, runs: 20, news: 2_000 },
    Size { nodes: 100, runs: 20, news: 2_000 },
    Size { nodes: 300, runs: 10, news: 1_500 },
    Size { nodes: 1_000, runs: 10, news: 200 },
    Size { nodes: 3_000, runs: 4, news: 100 },
    Size { nodes: 10_000, runs: 1, news: 100 },
];
/// In all its runs the model has so many nodes.
const MODELS: u32 = 2_000_000;

/// A heartbeat whose way is watched.
struct News {
    by: NodeId,
    /// When its node raised it, and told the first.
    from: Instant,
    age: u64,
    /// Those that had not heard of it when somebody last looked.
    missing: Vec<NodeId>,
}

/// For at least so many heartbeats, each of another node or another time: the rounds until every
/// node of the ring has it. A round is a second, in which each node gossips once; it begins with
/// the node whose news it is. Messages take no time.
pub fn rounds(nodes: u32, count: u32, seed: u32) -> Vec<u32> {
    let text = format!(
        r#"{{ "version": 1, "seed": {seed}, "until_ms": 0, "script": [],
            "config": {{ "nodes": {nodes}, "n": 1, "anti_entropy": false, "hinted_handoff": false,
                "gossip_interval_ms": {ROUND}, "disk_latency_ms": [0, 0],
                "network": {{ "latency_ms": [0, 0] }} }} }}"#
    );
    let mut world =
        World::unwatched(Scenario::from_json(&text).expect("the scenario is good").setup());
    let mut rounds = Vec::new();
    while rounds.len() < count as usize {
        // From a full round on, so that all have begun.
        world.run_to(world.now() + ROUND, u64::MAX);
        let left = count as usize - rounds.len();
        let mut news = begun(&mut world, left);
        for round in 1.. {
            news.retain_mut(|one| {
                let end = one.from + Span(u64::from(round) * ROUND.0);
                world.run_to(Instant(end.0 - 1), u64::MAX);
                let known =
                    |node: NodeId| world.view(node).map_or(0, |view| view.known_age(one.by));
                one.missing.retain(|&node| known(node) < one.age);
                if one.missing.is_empty() {
                    rounds.push(round);
                }
                !one.missing.is_empty()
            });
            if news.is_empty() {
                break;
            }
        }
    }
    rounds
}

/// The next heartbeats of so many nodes, in the order in which they are raised.
fn begun(world: &mut World, count: usize) -> Vec<News> {
    let next = |node| Some((world.view(node)?.gossips_at()?, node));
    let mut next: Vec<(Instant, NodeId)> = world.nodes().filter_map(next).collect();
    next.truncate(count);
    next.sort_unstable();
    let begin = |(from, by)| {
        world.run_to(from, u64::MAX);
        let age = world.view(by).map_or(0, |view| view.known_age(by));
        News { by, from, age, missing: world.nodes().collect() }
    };
    next.into_iter().map(begin).collect()
}

/// Of as many runs of the model as say enough.
pub fn model_mean(nodes: u32) -> f64 {
    model(nodes, (MODELS / nodes).min(50_000))
}

/// The same by a model without messages: in each round everybody calls one random other, one after
/// another, and both know what either knew.
fn model(nodes: u32, count: u32) -> f64 {
    let mut rng = Rng::stream("gossip", "model");
    let mut rounds = 0;
    for _ in 0..count {
        let mut knows = vec![false; nodes as usize];
        knows[0] = true;
        while knows.contains(&false) {
            rounds += 1;
            for caller in 0..knows.len() {
                let other = rng.index(knows.len() - 1);
                let other = other + usize::from(other >= caller);
                let either = knows[caller] | knows[other];
                (knows[caller], knows[other]) = (either, either);
            }
        }
    }
    f64::from(rounds) / f64::from(count)
}

/// What each size of ring came to, beside the model and the theory.
struct Row {
    nodes: u32,
    count: usize,
    mean: f64,
    /// 99th percentile.
    rare: u32,
    model: f64,
    theory: f64,
}

impl Row {
    fn new(nodes: u32, mut rounds: Vec<u32>) -> Row {
        rounds.sort_unstable();
        let sum: u32 = rounds.iter().sum();
        Row {
            nodes,
            count: rounds.len(),
            mean: f64::from(sum) / rounds.len() as f64,
            rare: rounds[(rounds.len() * 99).div_ceil(100) - 1],
            model: model_mean(nodes),
            theory: libm::log(f64::from(nodes)) / libm::log(3.0),
        }
    }

    fn to_json(&self) -> Json {
        object(vec![
            ("nodes", self.nodes.into()),
            ("heartbeats", self.count.into()),
            ("mean", self.mean.into()),
            ("p99", self.rare.into()),
            ("model", self.model.into()),
            ("log3_n", self.theory.into()),
        ])
    }
}

/// Of each size the rounds that each heartbeat took.
pub fn table(measured: &[(u32, Vec<u32>)]) -> Table {
    let rows = measured.iter().map(|(nodes, rounds)| Row::new(*nodes, rounds.clone()));
    let rows: Vec<Row> = rows.collect();
    let json = object(vec![
        ("experiment", "gossip".into()),
        ("paper", "§4.8.1".into()),
        ("rows", rows.iter().map(Row::to_json).collect()),
    ]);
    let mut text = String::from(
        "Gossip rounds until a heartbeat has reached every node, counted from its \
         first\ntransmission. In each round, every node contacts one peer and the two \
         exchange\nwhat they know.\n\n\x20 nodes  heartbeats   mean   99th   model      %   log3 \
         n\n",
    );
    for Row { nodes, count, mean, rare, model, theory } in &rows {
        let more = 100.0 * (mean / model - 1.0);
        let _ = writeln!(
            text,
            "{nodes:>7} {count:>11} {mean:>6.2} {rare:>6} {model:>7.2} {more:>+6.1} {theory:>8.2}"
        );
    }
    text += "\nThe model is a simplified push-pull process: nodes take turns in a fixed order, \
         and\nthere are no messages. In theory, synchronous rounds grow as log3 n + O(log log \
         n).\n";
    Table { json, text }
}
