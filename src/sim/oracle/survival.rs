//! What was acknowledged is on some disk.

use crate::base::blob::Key;
use crate::data::version::Versioning;
use crate::sim::disk::Disk;
use crate::sim::oracle::owed::{Acknowledged, Owed};
use crate::sim::oracle::past::Past;
use crate::sim::oracle::{Broken, Check, CheckClass, CheckedAt, Rule};

pub const RULE: Rule = Rule {
    name: "acknowledged-writes-survive",
    class: CheckClass::Always,
    paper: "§2.3",
    says: "every acknowledged version, or a version that supersedes it, is on some disk",
    promised: "except with `last-write-wins`; see [Exceptions](#exceptions)",
};

/// Whether anything is promised. The greatest stamp promises nothing to the other writes; a
/// record's clock that was cut no longer covers what it once did; and a node whose disk was rolled
/// back may write anew under the counter of what it has forgotten.
pub fn is_promised(past: &Past) -> bool {
    match past.versioning {
        _ if past.may_reuse_counters() => false,
        Versioning::VectorClock | Versioning::Dotted => true,
        Versioning::RecordClock => !past.is_cut,
        Versioning::LastWriteWins => false,
    }
}

#[derive(Clone, Debug, Default)]
pub struct Survival {
    broken: Option<Broken>,
    /// How many acknowledged writes the last look found lost where the rule promises nothing.
    excused: u64,
}

fn is_stored<'d>(
    past: &Past,
    key: &Key,
    write: &Acknowledged,
    disks: impl Iterator<Item = &'d Disk>,
) -> bool {
    // With a write buffer a put that changes nothing is answered at once, on the strength of one
    // that is still to be durable.
    let pending = |disk: &'d Disk| past.has_buffer.then(|| disk.pending_of(key));
    disks
        .flat_map(|disk| disk.copies_of(key).chain(pending(disk).into_iter().flatten()))
        .any(|held| held.survives(&write.version))
}

/// Returns whether as many disks were lost since a write as it had copies.
fn is_excused(past: &Past, write: &Acknowledged) -> bool {
    // A ring of fewer than W nodes keeps fewer copies.
    let copies = write.copies.min(past.homes_min.unwrap_or(usize::MAX));
    past.disks_lost_since(write.asked_at) >= copies
}

impl Survival {
    /// Returns whether the rule is promised, and has held so far.
    pub(super) fn is_checked(&self, past: &Past) -> bool {
        self.broken.is_none() && is_promised(past)
    }

    /// Returns whether [`Self::look`] would find the first violation at this key.
    pub(super) fn is_newly_broken<'d>(
        &self,
        past: &Past,
        owed: &Owed,
        key: &Key,
        disks: impl Iterator<Item = &'d Disk> + Clone,
    ) -> bool {
        let is_lost =
            |write| !is_stored(past, key, write, disks.clone()) && !is_excused(past, write);
        self.is_checked(past) && owed.of_key(key).iter().any(is_lost)
    }

    /// Looks for acknowledged writes that no disk holds, nor anything that covers them.
    pub fn look<'d>(
        &mut self,
        moment: CheckedAt,
        past: &Past,
        owed: &Owed,
        disks: impl Iterator<Item = &'d Disk> + Clone,
    ) {
        if !self.is_checked(past) {
            return;
        }
        self.excused = 0;
        for (key, versions) in owed.all() {
            for version in versions {
                if is_stored(past, key, version, disks.clone()) {
                    continue;
                }
                if !is_excused(past, version) {
                    let at_ms = version.at;
                    let what = format!(
                        "the write to {key:?} that was acknowledged at {at_ms} ms is not on \
                             any disk"
                    );
                    self.broken = Some(moment.broken(what));
                    return;
                }
                self.excused += 1;
            }
        }
    }

    pub fn check(&self, past: &Past, owed: &Owed) -> Check {
        let count = (self.excused > 0).then_some(self.excused);
        let check = Check { count, ..RULE.check(owed.first_acknowledged, &self.broken) };
        check.unless(is_promised(past), None)
    }
}
