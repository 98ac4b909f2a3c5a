//! Lets a dotted record remember what its versions' clocks no longer show (D23, D11).
//!
//! A client's context is pruned, so a new version may lack the oldest entries of its parent's
//! clock. And of concurrent tombstones, a node that never collects them keeps only one. In both
//! cases the record keeps a *history*: every event that it has seen. A version whose dot is in a
//! record's history, but which is not in the record, has been superseded.
//!
//! Versions never change, so two copies of one are always equal. Histories merge by union, so the
//! result does not depend on the order of merges, up to [`History::ENTRIES_MAX`].

use std::cmp::Reverse;
use std::rc::Rc;

use super::{
    Causality, Clock, Content, Dot, ENTRY_BYTES, Record, Siblings, Version, Versioning, Versions,
};
use crate::base::digest::{Digest, Digestible};
use crate::data::limits;

/// The events that a record has seen, including those of its own versions.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct History {
    pub clock: Clock,
    pub hash: u64,
}

// The largest record must fit into a frame with its history, its key and the message around it.
const _: () = assert!(
    Siblings::BYTES_MAX + History::ENTRIES_MAX * ENTRY_BYTES + 2 * limits::KEY_BYTES_MAX
        < limits::FRAME_BYTES_MAX
);

impl History {
    /// Each start of a node that writes the key adds an entry. Beyond this, the oldest are dropped.
    pub const ENTRIES_MAX: usize = limits::HISTORY_ENTRIES_MAX;

    pub fn new(clock: Clock) -> Rc<History> {
        let mut digest = Digest::default();
        clock.digest(&mut digest);
        Rc::new(History { clock, hash: digest.value() })
    }
}

impl Siblings {
    /// Returns whether a merge with `other` must consider histories, or may create one.
    #[inline]
    pub(super) fn needs_history(&self, other: &Siblings) -> bool {
        let may_be_pruned = |record: &Siblings| {
            record.history.is_some() || record.summary.entries > Clock::RETIRED_ACTORS_MAX
        };
        (may_be_pruned(self) || may_be_pruned(other))
            && self.versioning == Versioning::Dotted
            && other.versioning == Versioning::Dotted
    }

    /// Returns the merge of two dotted records.
    #[cold]
    pub(super) fn merged_with_history(&self, other: &Siblings) -> Siblings {
        let mut seen = self.clock();
        seen.merge(&other.clock());
        keep_newest(&mut seen);
        let mut both = Siblings::of(self.versioning, self.versions.clone());
        both.merge_versions(other);
        both.versions.retain(|version| {
            // Pruning breaks transitivity, so a version that has been dropped still counts.
            let is_ancestor = self.descends_from(version) || other.descends_from(version);
            // An event that has just left the history does not, or merging would never settle.
            let is_in_history = self.has_superseded(version) || other.has_superseded(version);
            !(is_ancestor || is_in_history && seen.contains(version.dot))
        });
        // Two replicas may each have kept the tombstone that the other has dropped.
        if both.versions.is_empty() {
            let tombstone = Content::tombstone().into();
            both.versions.push(Version::made_by(Dot::default(), Clock::default(), tombstone));
        }
        Siblings::with_history(both.versions, seen)
    }

    /// Returns the record without all tombstones but the newest, if it is dotted and has several.
    /// The history keeps what the others have superseded.
    pub(crate) fn with_one_tombstone(&self) -> Option<Record> {
        if self.versioning != Versioning::Dotted || self.summary.tombstones < 2 {
            return None;
        }
        let tombstones = self.versions.iter().filter(|version| version.content.is_tombstone);
        let newest = tombstones.max_by_key(|version| version.rank());
        let is_kept =
            |version: &&Version| !version.content.is_tombstone || Some(*version) == newest;
        let mut seen = self.clock();
        keep_newest(&mut seen);
        let kept = self.versions.iter().filter(is_kept).cloned().collect();
        Some(Siblings::with_history(kept, seen).into())
    }

    /// Returns whether the history shows that the version was superseded.
    pub(super) fn has_superseded(&self, version: &Version) -> bool {
        let has_seen = |history| Versioning::Dotted.has_seen(history, version);
        self.history().is_some_and(has_seen)
            && self.versions.iter().all(|own| own.dot != version.dot)
    }

    /// Returns whether one of the versions descends from another record's version.
    fn descends_from(&self, version: &Version) -> bool {
        let descends = |own| Versioning::Dotted.compare(own, version) == Causality::After;
        self.versions.iter().any(descends) && !self.versions.contains(version)
    }

    /// Stores the history only if the versions' clocks lack some of it, so equal states are equal.
    fn with_history(versions: Versions, seen: Clock) -> Siblings {
        let mut record = Siblings::of(Versioning::Dotted, versions);
        if !record.clock().covers(&seen) {
            record.history = Some(History::new(seen));
            record.sum_up();
        }
        record
    }
}

/// Drops the oldest entries of a history that is too long.
fn keep_newest(seen: &mut Clock) {
    if seen.0.len() > History::ENTRIES_MAX {
        seen.0.sort_by_key(|entry| Reverse(entry.stamp));
        seen.0.truncate(History::ENTRIES_MAX);
        seen.0.sort();
    }
}

#[cfg(test)]
mod tests;
