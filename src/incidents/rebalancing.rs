//! Counts the replicas that joins and removals give to other nodes (§4.9).

use crate::api::capacity::{Rebalancing, ReplicaMoves};
use crate::base::blob::Position;
use crate::base::id::NodeId;
use crate::data::view::View;

/// Compares the replicas of the keys at these positions in two views. Returns `None` if either has
/// no ring.
pub fn between(
    before: &View,
    now: &View,
    positions: &mut dyn Iterator<Item = Position>,
) -> Option<Rebalancing> {
    let (old_ring, ring) = (before.ring(), now.ring());
    if !old_ring.is_known() || !ring.is_known() {
        return None;
    }
    let mut counts = Rebalancing::default();
    let mut routes = Vec::<((Option<NodeId>, NodeId), u32)>::new();
    for position in positions {
        let partition = ring.partition_of(position);
        let (old, new) = (old_ring.homes(old_ring.partition_of(position)), ring.targets(partition));
        let mut replaced = old.iter().copied().filter(|node| !new.contains(node));
        for &node in new {
            let has_arrived = ring.is_home(partition, node);
            counts.replicas += 1;
            counts.waiting += u32::from(!has_arrived);
            if old.contains(&node) {
                continue;
            }
            counts.moved += u32::from(has_arrived);
            let ends = (replaced.next(), node);
            match routes.iter_mut().find(|(other, _)| *other == ends) {
                Some((_, moved)) => *moved += u32::from(has_arrived),
                None => routes.push((ends, has_arrived.into())),
            }
        }
    }
    let name = |node| now.member(node).map(|member| member.name.to_string());
    let describe = |((from, to), moved): ((Option<NodeId>, NodeId), u32)| {
        Some(ReplicaMoves { from: from.and_then(name), to: name(to)?, moved })
    };
    counts.routes = routes.into_iter().filter_map(describe).collect();
    Some(counts)
}
