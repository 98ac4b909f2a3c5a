//! Decides which node sends a partition to which, when its replicas change (§4.9).

use super::{Duty, Then};
use crate::base::id::{NodeId, PartitionId};
use crate::data::ring::Ring;

/// What this node has to do for the partition, so that its homes become those that the tokens say.
/// Each home that goes is followed by one that comes, in order; what is left over on either side
/// is a place to be filled, or given up. `is_lost` says who has left and is believed down: a home
/// that stays then gives in its stead, or, when all homes are lost, the first that comes takes the
/// places as they are, with nothing in them.
pub fn duties(
    ring: &Ring,
    partition: PartitionId,
    own: NodeId,
    is_down: &dyn Fn(NodeId) -> bool,
    is_lost: &dyn Fn(NodeId) -> bool,
) -> Vec<Duty> {
    let (homes, targets) = (ring.homes(partition), ring.targets(partition));
    let mut staying = homes.iter().copied().filter(|node| targets.contains(node));
    let is_first_staying = staying.find(|&node| node == own || !is_down(node)) == Some(own);
    let is_heir = homes.iter().all(|&home| is_lost(home)) && targets.first() == Some(&own);
    let replaces = |leaver| (is_first_staying || is_heir) && is_lost(leaver);
    pair_places(ring, partition, own, is_heir || is_first_up(homes, own, is_down), &replaces)
}

/// Like [`duties`], but only a replica passes places on, so no partition starts again empty. Every
/// replica that stays sends in place of a lost one, because the others may be refilling.
pub(crate) fn duties_with_records(
    ring: &Ring,
    partition: PartitionId,
    own: NodeId,
    is_down: &dyn Fn(NodeId) -> bool,
    is_lost: &dyn Fn(NodeId) -> bool,
) -> Vec<Duty> {
    let homes = ring.homes(partition);
    let stays = homes.contains(&own) && ring.targets(partition).contains(&own);
    let replaces = |leaver| stays && is_lost(leaver);
    pair_places(ring, partition, own, is_first_up(homes, own, is_down), &replaces)
}

pub(super) fn is_first_up(homes: &[NodeId], own: NodeId, is_down: &dyn Fn(NodeId) -> bool) -> bool {
    homes.iter().find(|&&node| node == own || !is_down(node)) == Some(&own)
}

/// Returns the duties of `own` for its own place, for those of the nodes that it `replaces`, and,
/// if it `fills` them, for the empty places.
fn pair_places(
    ring: &Ring,
    partition: PartitionId,
    own: NodeId,
    fills: bool,
    replaces: &dyn Fn(NodeId) -> bool,
) -> Vec<Duty> {
    let (homes, targets) = (ring.homes(partition), ring.targets(partition));
    let mut duties = Vec::new();
    if homes == targets || targets.is_empty() {
        return duties;
    }
    let mut add = |receivers: &[NodeId], from, to| {
        let receivers = receivers.iter().copied().filter(|&node| node != own).collect();
        duties.push(Duty { partition, receivers, then: Then::Pass { from, to } });
    };
    let goes = |node: &&NodeId| !targets.contains(node);
    let comes = |node: &&NodeId| !homes.contains(node);
    let mut coming = targets.iter().filter(comes);
    for &leaver in homes.iter().filter(goes) {
        let next = coming.next();
        if leaver == own || replaces(leaver) {
            let receivers = next.map_or(targets, std::slice::from_ref);
            add(receivers, Some(leaver), next.copied());
        }
    }
    for newcomer in coming.filter(|_| fills) {
        add(std::slice::from_ref(newcomer), None, Some(*newcomer));
    }
    duties
}
