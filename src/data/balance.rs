//! Assigns tokens so that every member stores about as many replicas (§6.2, strategy 3).
//!
//! Equal numbers of tokens do not give equal load. A token makes its owner a replica of all
//! partitions back to the Nth different owner, so one token among long ranges carries many.
//!
//! The plan is a local search. It gives a token to another member if that lowers the sum of the
//! squared loads by more than a price for each replica that must be copied. The price starts high,
//! so the changes that achieve most for their transfers come first.
//!
//! Zones of unequal sizes force unequal loads, so each member is measured against its zone's
//! share. Every plan ends in a ring that counts as balanced, and so tokens stop moving.

mod layout;

use self::layout::Layout;
use crate::base::id::{NodeId, PartitionId};
use crate::base::rng::Rng;
use crate::data::plan::Move;
use crate::data::view::View;
use crate::data::zones::zones_of;

/// Bounds the search at one price.
const SWEEPS_MAX: usize = 32;

/// Returns whether [`plan`] applies. With N members or fewer, each stores every partition.
/// Weights, which only simulated rings have, make the load uneven on purpose.
pub(crate) fn applies(view: &View) -> bool {
    let mut pairs = view.joined().zip(view.joined().skip(1));
    (view.n() + 1..=view.entries().tokens.len()).contains(&view.joined().count())
        && view.ring().is_known()
        && pairs.all(|(one, next)| one.weight == next.weight)
}

/// Returns whether the members are in different zones.
pub(crate) fn spans_zones(view: &View) -> bool {
    view.joined().zip(view.joined().skip(1)).any(|(one, next)| one.zone != next.zone)
}

/// Returns whether the load will be balanced once all transfers have ended.
pub(crate) fn is_balanced(view: &View) -> bool {
    if !applies(view) {
        return true;
    }
    let layout = Layout::of(view);
    layout.is_balanced() || spans_zones(view) && layout.is_as_balanced_as(&reference(view))
}

/// Returns the moves after which all tokens belong to members, and the load is balanced. Nodes
/// with the same view compute the same moves.
pub(crate) fn plan(view: &View) -> Vec<Move> {
    let mut layout = Layout::of(view);
    search(&mut layout, &mut Rng::from_u64(view.digest()));
    let members: Vec<NodeId> = view.joined().map(|member| member.node).collect();
    let partitions = view.ring().partition_count();
    let owners: Vec<usize> = if layout.is_balanced() {
        layout.owners()
    } else if spans_zones(view) {
        let reference = reference(view);
        if layout.is_as_balanced_as(&reference) { layout.owners() } else { reference.owners() }
    } else {
        // Equal contiguous ranges are always balanced, but may move most of the data.
        (0..partitions).map(|partition| partition * members.len() / partitions).collect()
    };
    let moves =
        (0..).zip(owners).map(|(p, to)| Move { partition: PartitionId(p), to: members[to] });
    moves.filter(|one| view.ring().owner(one.partition) != Some(one.to)).collect()
}

/// Returns the founding view with its tokens placed as planned. Otherwise its members would begin
/// by moving them.
pub(crate) fn refounded(view: &View) -> View {
    let mut owners = view.dealt();
    for Move { partition, to } in plan(view) {
        owners[partition.index()] = Some(to);
    }
    let entries = view.entries();
    View::founded(entries.partitioning, entries.members.clone(), &owners, view.n())
}

fn search(layout: &mut Layout, rng: &mut Rng) {
    let mean = layout.mean_load().max(1);
    let mut price = 2 * mean;
    loop {
        (0..SWEEPS_MAX).any(|_| !layout.sweep(price, rng));
        if price == 0 || price <= mean / 4 && layout.is_balanced() {
            break;
        }
        price = price * 2 / 3;
    }
}

/// Returns a layout that depends only on the members and their zones, not on the present tokens.
/// With few partitions, no layout may give every zone its share. One that is as even as this one
/// then counts as balanced, so a plan can always end.
///
/// Each member gets one range, and the members of a zone are spaced evenly around the ring.
fn reference(view: &View) -> Layout {
    let (zones, partitions) = (zones_of(view), view.ring().partition_count());
    let mut ends: Vec<(usize, NodeId)> = Vec::new();
    for (offset, zone) in zones.iter().enumerate() {
        let steps = (zone.members.len() * zones.len()) as u64;
        for (nth, &node) in zone.members.iter().enumerate() {
            let step = (nth * zones.len() + offset + 1) as u64;
            ends.push(((step * partitions as u64 / steps) as usize, node));
        }
    }
    ends.sort_unstable();
    let mut owners = Vec::with_capacity(partitions);
    for (later, &(end, node)) in (0..ends.len()).rev().zip(&ends) {
        owners.resize(end.clamp(owners.len() + 1, partitions - later), Some(node));
    }
    let mut layout = Layout::with_owners(view, &owners);
    search(&mut layout, &mut Rng::from_u64(0));
    layout
}
