//! Counts the keys that move when a node joins, under `hash mod n` and under consistent hashing
//! (§4.2). Both use the same MD5 positions; the ring after the join comes from a real join.

use crate::api;
use crate::base::blob::Position;
use crate::base::id::NodeId;
use crate::data::ring::Ring;
use crate::settings::json::object;
use crate::sim::plan::planned_view;
use crate::sim::timeline::Timeline;
use crate::sim::world::World;

/// With fewer stored keys than this, chance would dominate the result.
const KEYS_MIN: usize = 20;
const SAMPLE_KEYS: usize = 1_000;

/// Returns `None` if no node can join now.
pub fn placement(timeline: &Timeline) -> Option<api::PlacementComparison> {
    let world = timeline.world();
    let members: Vec<NodeId> = world.truth().joined().map(|member| member.node).collect();
    let via = members.iter().find(|&&node| world.view(node).is_some())?;
    let join = vec![("name", "newcomer".into()), ("via", world.setup().name(*via).into())];
    let command = serde_json::to_string(&object(vec![("join", object(join))])).ok()?;
    let after = planned_view(&timeline.after_change(&command).ok()?);
    let newcomer = after.joined().map(|member| member.node).find(|node| !members.contains(node))?;

    let mut positions = stored_positions(world, &members);
    let is_sample = positions.len() < KEYS_MIN;
    if is_sample {
        let sample = |number| Position::of(format!("cart:{number}").as_bytes());
        positions = (0..SAMPLE_KEYS).map(sample).collect();
    }
    let modulo = |position: &Position| {
        let owner = |n: usize| members.get((position.0 % n as u128) as usize).copied();
        Some((owner(members.len())?, owner(members.len() + 1).unwrap_or(newcomer)))
    };
    let consistent = |position: &Position| {
        let owner = |ring: &Ring| ring.owner(ring.partition_of(*position));
        Some((owner(world.ring())?, owner(after.ring())?))
    };
    Some(api::PlacementComparison {
        keys: positions.len(),
        is_sample,
        modulo: tally(&members, newcomer, positions.iter().filter_map(modulo).collect()),
        consistent: tally(&members, newcomer, positions.iter().filter_map(consistent).collect()),
    })
}

fn stored_positions(world: &World, members: &[NodeId]) -> Vec<Position> {
    let replicas = members.iter().flat_map(|&node| world.replicas(node));
    let mut positions: Vec<Position> = replicas.map(|(key, _)| key.position()).collect();
    positions.sort_unstable();
    positions.dedup();
    positions
}

/// `owners` has each key's owner before and after the join. `members` is sorted.
fn tally(members: &[NodeId], new: NodeId, owners: Vec<(NodeId, NodeId)>) -> Vec<api::NodeMoves> {
    let empty = |node: &NodeId| api::NodeMoves { node: node.0, keys: 0, to_new: 0, to_old: 0 };
    let mut rows: Vec<api::NodeMoves> = members.iter().map(empty).collect();
    for (before, after) in owners {
        let Ok(index) = members.binary_search(&before) else { continue };
        rows[index].keys += 1;
        rows[index].to_new += usize::from(after == new);
        rows[index].to_old += usize::from(after != new && after != before);
    }
    rows
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::time::{Instant, Span};
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn measured(partitioning: Value, script: Vec<Value>) -> Option<api::PlacementComparison> {
        let config = json!({ "nodes": 4, "partitioning": partitioning });
        let text = json!({ "version": 1, "config": config, "script": script, "until_ms": 9000 });
        let mut timeline =
            Timeline::new(Scenario::from_json(&text.to_string()).expect("it is valid"));
        timeline.advance(Instant::ZERO + Span::from_ms(1000), u64::MAX);
        placement(&timeline)
    }

    /// All keys, those that move to the new node, and those that move between old nodes.
    fn sums(rows: &[api::NodeMoves]) -> (usize, usize, usize) {
        let sum = |of: fn(&api::NodeMoves) -> usize| rows.iter().map(of).sum();
        (sum(|row| row.keys), sum(|row| row.to_new), sum(|row| row.to_old))
    }

    #[test]
    fn a_fifth_node_moves_four_fifths_under_modulo_and_one_fifth_on_the_ring() {
        for partitioning in [
            json!({ "strategy": 1, "tokens_per_node": 64 }),
            json!({ "strategy": 3, "partitions": 60 }),
        ] {
            let found = measured(partitioning, Vec::new()).expect("a node can join");
            assert!(found.is_sample);
            let (keys, to_new, to_old) = sums(&found.modulo);
            assert!(keys == 1000 && (750..850).contains(&(to_new + to_old)), "{found:?}");
            let (keys, to_new, to_old) = sums(&found.consistent);
            assert!((keys, to_old) == (1000, 0) && (140..260).contains(&to_new), "{found:?}");
        }
    }

    #[test]
    fn stored_keys_count_once_and_a_scripted_join_does_not_disturb() {
        let put = |i| json!({ "at_ms": 10, "put": { "key": format!("k{i}"), "value": "v" } });
        let mut script: Vec<Value> = (0..30).map(put).collect();
        script.push(json!({ "at_ms": 5000, "join": { "name": "G", "via": "A" } }));
        let found = measured(json!({ "strategy": 1 }), script).expect("a node can join");
        assert_eq!((found.keys, found.is_sample, found.consistent.len()), (30, false, 4));
        assert_eq!(sums(&found.consistent).0, 30);
    }

    #[test]
    fn nothing_is_measured_while_every_node_is_down() {
        let crash = |node| json!({ "at_ms": 10, "crash": { "node": node } });
        let script = ["A", "B", "C", "D"].map(crash).into();
        assert!(measured(json!({ "strategy": 3 }), script).is_none());
    }
}
