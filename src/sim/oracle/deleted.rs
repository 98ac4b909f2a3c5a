//! What was deleted, and whose tombstone was forgotten, does not rise again.

use crate::base::blob::Key;
use crate::data::version::{Clock, Record, Version, Versioning};
use crate::sim::disk::Disk;
use crate::sim::oracle::owed::{Acknowledged, Owed};
use crate::sim::oracle::past::Past;
use crate::sim::oracle::{Broken, Check, CheckClass, CheckedAt, Rule};

pub const RULE: Rule = Rule {
    name: "what-was-deleted-stays-deleted",
    class: CheckClass::Always,
    paper: "§4.4",
    says: "no disk holds a value that a garbage-collected tombstone superseded",
    promised: "until a disk is rolled back; with `last-write-wins`, until a wall clock is skewed. \
        Not for a value that remained on a node that had left, or on the last node to collect \
        the tombstone",
};

/// A disk that was rolled back has what all agreed to forget; and where the greatest stamp wins, a
/// clock that is behind writes what seems to be older than what was deleted.
fn is_promised(past: &Past) -> bool {
    let is_by_stamp = past.versioning == Versioning::LastWriteWins;
    !(past.is_rolled_back || is_by_stamp && past.is_clock_moved)
}

/// Whether one of these copies has a value that a tombstone of this clock covers.
pub fn has_older<'r>(
    past: &Past,
    mut copies: impl Iterator<Item = &'r Record>,
    clock: &Clock,
) -> bool {
    let is_older = |version: &Version| {
        !version.content.is_tombstone && past.versioning.has_seen(clock, version)
    };
    copies.any(|held| held.versions().iter().any(is_older))
}

fn is_back(past: &Past, key: &Key, forgotten: &[Acknowledged], disk: &Disk) -> bool {
    forgotten.iter().any(|old| has_older(past, disk.copies_of(key), &old.version.clock))
}

#[derive(Clone, Debug, Default)]
pub struct Deleted {
    broken: Option<Broken>,
}

impl Deleted {
    /// Looks at one disk for values that were deleted, and whose tombstones are forgotten.
    pub fn look(&mut self, moment: CheckedAt, past: &Past, owed: &Owed, disk: &Disk) {
        if self.broken.is_some() || !is_promised(past) {
            return;
        }
        for (key, forgotten) in owed.all_reaped() {
            if is_back(past, key, forgotten, disk) {
                let what = format!(
                    "{key:?} reappeared after it was deleted and its tombstone was \
                     garbage-collected"
                );
                self.broken = Some(moment.broken(what));
                return;
            }
        }
    }

    /// Returns whether [`Self::look`] would find the first violation at this key.
    pub(super) fn is_newly_broken(&self, past: &Past, owed: &Owed, key: &Key, disk: &Disk) -> bool {
        self.broken.is_none() && is_promised(past) && is_back(past, key, owed.reaped_of(key), disk)
    }

    pub fn check(&self, past: &Past, owed: &Owed) -> Check {
        RULE.check(owed.first_reaped, &self.broken).unless(is_promised(past), None)
    }
}
