//! Random moves of one partition. Zones are counted by the members' names for them.

use std::collections::BTreeSet;

use super::*;
use crate::base::rng::Rng;
use crate::data::partitioning::Partitioning;
use crate::data::view::{Member, Status, Token};

const P: PartitionId = PartitionId(0);
const NODES: u32 = 10;

/// Returns a view whose tokens have just been dealt anew, to some of the nodes. The others have left.
fn moving(rng: &mut Rng) -> View {
    let (n, zones) = (2 + rng.index(4), 2 + rng.index(5));
    let mut nodes: Vec<NodeId> = (0..NODES).map(NodeId).collect();
    let member =
        |&node| Member { zone: rng.index(zones).to_string().into(), ..Member::ordinary(node) };
    let members = nodes.iter().map(member).collect();
    let [before, after]: [Vec<_>; 2] = [(); 2].map(|()| {
        rng.shuffle(&mut nodes);
        let owners = &nodes[..2 + rng.index(nodes.len() - 1)];
        owners.iter().cycle().take(nodes.len()).map(|&node| Some(node)).collect()
    });
    let partitioning = Partitioning::Equal { partitions: NODES };
    let mut entries = View::founded(partitioning, members, &before, n).entries().clone();
    entries.tokens = after.iter().flatten().map(|&owner| Token { version: 2, owner }).collect();
    for member in entries.members.iter_mut().filter(|it| !after.contains(&Some(it.node))) {
        member.status = Status::Left;
    }
    View::of(entries).unwrap()
}

fn spread(view: &View, nodes: &[NodeId]) -> usize {
    nodes.iter().map(|&node| &view.member(node).unwrap().zone).collect::<BTreeSet<_>>().len()
}

fn passed<'d>(view: &View, duties: impl IntoIterator<Item = &'d Duty>) -> View {
    let mut entries = view.entries().clone();
    for duty in duties {
        let Then::Pass { from, to } = duty.then else { panic!("{duty:?}") };
        assert!(entries.pass_home(P, from, to));
    }
    View::of(entries).unwrap()
}

#[test]
fn a_partition_keeps_its_zones_whichever_passes_the_givers_have_heard_of() {
    for seed in 0..20_000 {
        let mut rng = Rng::from_u64(seed);
        let first = moving(&mut rng);
        let ring = first.ring();
        let bound = spread(&first, ring.homes(P)).min(spread(&first, ring.targets(P)));
        let (mut givers, mut all) = (ring.homes(P).to_vec(), first.entries().clone());
        let mut views: Vec<View> = Vec::new();
        rng.shuffle(&mut givers);
        for giver in givers {
            let mut known = first.entries().clone();
            views.iter().filter(|_| rng.index(2) == 0).for_each(|it| known.merge(it.entries()));
            let known = View::of(known).unwrap();
            let duties = duties_across_zones(&known, P, giver, &|_| false, &|_| false);
            let after = passed(&known, duties.iter().filter(|_| rng.index(4) > 0));
            all.merge(after.entries());
            views.push(after);
            let truth = View::of(all.clone()).unwrap();
            assert!(spread(&first, truth.ring().homes(P)) >= bound, "seed {seed}");
        }
    }
}

#[test]
fn a_move_with_dead_replicas_finishes_and_keeps_the_zones_of_the_others() {
    for seed in 0..3_000 {
        let mut rng = Rng::from_u64(seed);
        let mut view = moving(&mut rng);
        let mut dead = view.ring().homes(P)[1..].to_vec();
        dead.retain(|&node| !view.has_joined(node) && rng.index(3) > 0);
        let is_dead = |node| dead.contains(&node);
        let intact = |view: &View| -> Vec<NodeId> {
            view.ring().homes(P).iter().copied().filter(|&node| !is_dead(node)).collect()
        };
        let bound = spread(&view, &intact(&view)).min(spread(&view, view.ring().targets(P)));
        while view.ring().homes(P) != view.ring().targets(P) {
            let of = |giver| duties_across_zones(&view, P, giver, &is_dead, &is_dead);
            let duties: Vec<Duty> = intact(&view).into_iter().flat_map(of).collect();
            assert!(!duties.is_empty(), "seed {seed}: every replica waits");
            view = passed(&view, [&duties[rng.index(duties.len())]]);
            assert!(spread(&view, &intact(&view)) >= bound, "seed {seed}");
        }
    }
}
