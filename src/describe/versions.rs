//! Converts versions and partitions to [`api`] types.

use super::notice::Names;
use crate::api::{self, Entries, id_text};
use crate::base::blob::Position;
use crate::data::partitioning::Ends;
use crate::data::ring::Ring;
use crate::data::version::{Clock, Content, Version, Versioning};

pub fn versions(names: &dyn Names, versions: &[Version]) -> Vec<api::Version> {
    versions.iter().map(|one| version(names, one)).collect()
}

pub fn version(names: &dyn Names, version: &Version) -> api::Version {
    let Content { value, metadata, is_tombstone } = &*version.content;
    api::Version {
        value: (!is_tombstone).then(|| value[..].into()),
        deleted: is_tombstone.then_some(true),
        clock: clock(names, &version.clock),
        metadata: (!metadata.is_empty()).then(|| Entries(metadata.clone())),
        timestamp_ms: timestamp_ms(names.config().versioning, version),
        id: id_text(version.id()),
    }
}

/// Returns a version's timestamp, if the versioning decides by it.
pub(crate) fn timestamp_ms(versioning: Versioning, version: &Version) -> Option<f64> {
    let is_decisive = versioning == Versioning::LastWriteWins;
    is_decisive.then(|| version.clock.stamp_of(version.dot).0 as f64 / 1e6)
}

pub fn clock(names: &dyn Names, clock: &Clock) -> Entries<u64> {
    Entries(clock.counters().map(|(actor, counter)| (names.actor_name(actor), counter)).collect())
}

/// Returns the name by which every real node knows an actor, such as `B~5f0c93e1`.
pub(crate) fn full_actor_name(node: &str, epoch: u32) -> String {
    format!("{node}~{epoch:08x}")
}

/// Returns where each partition ends, as a fraction of the circle, unless all are the same size.
pub fn ends(ring: &Ring) -> Option<Vec<f64>> {
    let Ends::At(ends) = ring.ends() else { return None };
    Some(ends.iter().map(|&end| Position(u128::from(end) << 64).turn()).collect())
}
