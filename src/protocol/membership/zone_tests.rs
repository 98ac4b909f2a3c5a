//! The planner in rings with zones. Loads are counted from the ring's own preference lists.

use super::{Planner, Told};
use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::WallTime;
use crate::data::partitioning::Partitioning;
use crate::data::view::{View, WEIGHT_ONE};
use crate::data::zones::zones_of;
use crate::protocol::message::Newcomer;

const PLANNER: Planner = Planner::ACROSS_ZONES;
const TOLD: Told = Told { at: WallTime(1), by: NodeId(0) };

fn joined(view: &View, zone: usize, rng: &mut Rng) -> (View, NodeId) {
    let (node, zone) = (NodeId(rng.next_u32()), zone.to_string().into());
    let newcomer = Newcomer { node, weight: WEIGHT_ONE, zone, name: "".into(), address: "".into() };
    (PLANNER.with_join(view, &newcomer, !view.ring().is_known(), TOLD).unwrap(), node)
}

fn load(view: &View, node: NodeId) -> usize {
    view.ring().partitions().filter(|&p| view.ring().targets(p).contains(&node)).count()
}

/// Returns the mean load of the members in the chosen zones, divided by their maximum load.
fn efficiency(view: &View, is_chosen: impl Fn(&str) -> bool) -> f64 {
    let members = view.joined().filter(|member| is_chosen(&member.zone));
    let loads: Vec<usize> = members.map(|member| load(view, member.node)).collect();
    loads.iter().sum::<usize>() as f64 / (loads.len() * loads.iter().max().unwrap()) as f64
}

/// `cargo test --lib three_equal_zones -- --nocapture` prints the figures of the manual.
#[test]
fn three_equal_zones_are_balanced_in_any_order_of_joins() {
    let (mut efficiencies, mut copied, mut least) = (Vec::new(), 0, 0.0);
    for (size, seed) in (2..=16).flat_map(|size| (0..4).map(move |seed| (size, seed))) {
        let mut rng = Rng::from_u64(100 * size as u64 + seed);
        let mut order: Vec<usize> = (0..3 * size).map(|nth| nth % 3).collect();
        match seed {
            0 => {}
            1 => order.sort_unstable(),
            _ => rng.shuffle(&mut order),
        }
        let mut view = View::blank(Partitioning::Equal { partitions: 128 }, 3);
        for zone in order {
            let (after, newcomer) = joined(&view, zone, &mut rng);
            let (old, new) = (view.ring(), after.ring());
            let added = |p| new.targets(p).iter().filter(|it| !old.targets(p).contains(it)).count();
            copied += new.partitions().map(added).sum::<usize>();
            // An even ring must copy the newcomer's share, and nothing else.
            let own = zones_of(&after).into_iter().find(|it| it.members.contains(&newcomer));
            least += own.map_or(0.0, |it| it.share.replicas as f64 / it.share.nodes as f64);
            view = after;
        }
        efficiencies.push(efficiency(&view, |_| true));
    }
    let worst = efficiencies.iter().copied().fold(1.0, f64::min);
    let mean = efficiencies.iter().sum::<f64>() / efficiencies.len() as f64;
    let excess = copied as f64 / least;
    println!("mean load / largest: {worst:.3} at worst, {mean:.3} on average; copies: {excess:.3}");
    assert!(worst >= 0.8 && mean >= 0.85 && excess <= 1.1);
}

#[test]
fn one_plan_settles_a_ring_with_zones_of_any_sizes() {
    let mut worst = 1.0f64;
    for seed in 0..60 {
        let mut rng = Rng::from_u64(seed);
        let (n, zones) = (1 + rng.index(5), 2 + rng.index(4));
        let partitions = [8, 16, 32, 128, 128, 1_000][rng.index(6)];
        let mut view = View::blank(Partitioning::Equal { partitions }, n);
        for step in 0..24 {
            let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
            view = if members.len() > 1 && rng.index(4) == 0 {
                PLANNER.with_leave(&view, members[rng.index(members.len())], TOLD).unwrap()
            } else {
                // The first zones become the largest.
                joined(&view, rng.index(zones).min(rng.index(zones)), &mut rng).0
            };
            assert!(!PLANNER.needs_repair(&view), "seed {seed}, step {step}");
            for member in view.joined().filter(|_| partitions >= 128) {
                worst = worst.min(efficiency(&view, |zone| *zone == *member.zone));
            }
        }
    }
    assert!(worst >= 0.75, "{worst}");
}
