//! Random histories of joins and removals. Loads are counted from the ring's own preference lists.

use std::rc::Rc;

use super::{Planner, Told};
use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::WallTime;
use crate::data::partitioning::Partitioning;
use crate::data::view::{Member, View, WEIGHT_ONE, merged};
use crate::protocol::message::Newcomer;

const TOLD: Told = Told { at: WallTime(1), by: NodeId(0) };

/// Returns a ring whose founders own one contiguous range each.
fn founded(count: usize, partitions: usize, n: usize) -> View {
    let members = (0..count as u32).map(|id| Member::ordinary(NodeId(id))).collect();
    let owners: Vec<_> =
        (0..partitions).map(|p| Some(NodeId((p * count / partitions) as u32))).collect();
    View::founded(Partitioning::Equal { partitions: partitions as u32 }, members, &owners, n)
}

fn newcomer(id: u32) -> Newcomer {
    let (zone, name, address) = ("".into(), "".into(), "".into());
    Newcomer { node: NodeId(id), weight: WEIGHT_ONE, zone, name, address }
}

fn joined(view: &View, id: u32) -> View {
    Planner::BY_REPLICAS.with_join(view, &newcomer(id), false, TOLD).unwrap()
}

/// Returns the mean load divided by the maximum load.
fn efficiency(view: &View) -> f64 {
    let ring = view.ring();
    let load = |node| ring.partitions().filter(|&p| ring.targets(p).contains(&node)).count();
    let loads: Vec<usize> = view.joined().map(|member| load(member.node)).collect();
    assert!(!loads.contains(&0) && !view.has_orphans());
    loads.iter().sum::<usize>() as f64 / (loads.len() * loads.iter().max().unwrap()) as f64
}

/// Returns the replicas that must be copied, and those that would be if all loads were equal.
fn copies(before: &View, after: &View) -> (usize, usize) {
    let (old, new) = (before.ring(), after.ring());
    let added = |p| new.targets(p).iter().filter(|node| !old.targets(p).contains(node)).count();
    let members = before.joined().count().max(after.joined().count());
    (new.partitions().map(added).sum(), new.partition_count() * after.n() / members)
}

#[test]
fn every_history_of_joins_and_removals_is_balanced_and_copies_little() {
    let (mut copied, mut least) = (0, 0);
    for seed in 0..18 {
        let mut rng = Rng::from_u64(seed);
        let n = [3, 3, 3, 1, 2, 5][seed as usize % 6];
        let mut view = founded([1, 3, 6, 3 + rng.index(22)][rng.index(4)], 128, n);
        let mut goal = 24;
        for id in 100..160 {
            let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
            if members.len() == goal {
                goal = 3 + rng.index(22);
            }
            let after = match members.len() < goal.max(4) {
                true => joined(&view, id),
                false => {
                    let leaver = members[rng.index(members.len())];
                    Planner::BY_REPLICAS.with_leave(&view, leaver, TOLD).unwrap()
                }
            };
            assert!(efficiency(&after) >= 0.75, "seed {seed}, step {id}: {}", efficiency(&after));
            let (actual, even) = copies(&view, &after);
            (copied, least, view) = (copied + actual, least + even, after);
        }
    }
    assert!(copied * 10 <= least * 11, "{copied} copies, where even loads need {least}");
}

#[test]
fn a_seventh_node_takes_its_share_and_the_founders_exchange_almost_nothing() {
    for partitions in [64, 128, 1_000, 4_096] {
        let before = founded(6, partitions, 3);
        let after = joined(&before, 6);
        let ring = after.ring();
        let own = ring.partitions().filter(|&p| ring.targets(p).contains(&NodeId(6))).count();
        assert!(copies(&before, &after).0 <= own + own / 50, "{partitions}");
        assert!(efficiency(&after) >= 0.8, "{partitions}");
    }
}

#[test]
fn rings_of_earlier_releases_and_merged_views_become_balanced() {
    for seed in 0..40 {
        let mut rng = Rng::from_u64(seed);
        let mut view = founded(4 + rng.index(9), 128, 3);
        for id in 100..101 + rng.index(10) as u32 {
            view = match seed % 2 {
                0 => Planner::BY_TOKENS.with_join(&view, &newcomer(id), false, TOLD).unwrap(),
                _ => {
                    let [one, other] = [id, id + 100].map(|id| Rc::new(joined(&view, id)));
                    (*merged(&one, &other)).clone()
                }
            };
        }
        let after = match Planner::BY_REPLICAS.needs_repair(&view) {
            true => Planner::BY_REPLICAS.repaired(&view, NodeId(0)).unwrap(),
            false => view,
        };
        assert!(efficiency(&after) >= 0.8, "seed {seed}: {}", efficiency(&after));
        assert!(!Planner::BY_REPLICAS.needs_repair(&after), "seed {seed}");
    }
}

#[test]
fn founders_keep_their_contiguous_ranges() {
    for (count, n) in (1..=24).flat_map(|count| [(count, 1), (count, 3)]) {
        assert!(!Planner::BY_REPLICAS.needs_repair(&founded(count, 128, n)), "{count}");
    }
}

#[test]
fn rings_of_unusual_shapes_are_balanced_after_one_plan() {
    for seed in 0..400 {
        let mut rng = Rng::from_u64(seed);
        let (n, partitions) = (1 + rng.index(8), [16, 24, 64, 300][rng.index(4)]);
        let count = (n + 1 + rng.index(30)).min(partitions);
        let members = (0..count as u32).map(|id| Member::ordinary(NodeId(id))).collect();
        let owners: Vec<_> =
            (0..partitions).map(|_| Some(NodeId(rng.index(count) as u32))).collect();
        let partitioning = Partitioning::Equal { partitions: partitions as u32 };
        let view = View::founded(partitioning, members, &owners, n);
        let after = Planner::BY_REPLICAS.repaired(&view, NodeId(0)).unwrap();
        let mean = (partitions * n) as f64 / count as f64;
        assert!(efficiency(&after) >= (mean / mean.ceil()).min(0.8) - 1e-9, "seed {seed}");
    }
}
