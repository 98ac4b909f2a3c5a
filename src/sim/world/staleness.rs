//! Judges a read by what the writers of its versions had seen, whatever the versioning claims.
//!
//! Last write wins takes a later timestamp for having seen a write. By that rule, it would have
//! far fewer stale reads during a partition than the same ring with vector clocks.

use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Record, Version};
use crate::sim::world::World;

pub(super) enum Staleness<'w> {
    /// No node stores an acknowledged write that the read lacks.
    None,
    /// A stored version that is such a write, or else descends from one.
    Lacks(&'w Version),
    /// The oracle has forgotten too much of the key's history.
    Unknown,
}

/// Judges a read of a key that began at `began`, and has just returned `found`.
pub(super) fn of_read<'w>(
    world: &'w World,
    key: &'w Key,
    found: Option<&Record>,
    began: Instant,
) -> Staleness<'w> {
    let versions = found.map_or(&[][..], |record| record.versions());
    let Some(unseen) = world.seen.oracle.unseen(key, versions, began) else {
        return Staleness::Unknown;
    };
    if unseen.is_empty() {
        return Staleness::None;
    }
    let disks = world.machines.iter().map(|machine| &machine.disk);
    let records = disks.flat_map(|disk| disk.copies_of(key).chain(disk.pending_of(key)));
    let mut descendant = None;
    for version in records.flat_map(|record| record.versions()) {
        if unseen.contains(version.dot) {
            return Staleness::Lacks(version);
        }
        if unseen.precedes(version.dot) {
            descendant = Some(version);
        }
    }
    descendant.map_or(Staleness::None, Staleness::Lacks)
}
