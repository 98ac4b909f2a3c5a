//! Counts the acknowledged writes that no longer exist.
//!
//! A write exists while some node stores it, or a version whose client knew it. Only writes that no
//! acknowledged write descends from are counted, so a lost cart counts once and not for each write
//! in its past.

use crate::api::check::WriteFate;
use crate::base::blob::Key;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::{Record, Version};
use crate::incidents::losses::{Evidence, Loss, Losses};
use crate::sim::oracle::Oracle;
use crate::sim::oracle::owed::{KEYS_MAX, VERSIONS_MAX};
use crate::sim::world::World;

#[derive(Clone, Debug)]
struct Watched {
    write: Version,
    /// Whether it was lost with disks or write buffers. A restored backup can undo that.
    is_destroyed: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LostWrites {
    /// The writes that are destroyed, or that a concurrent write is about to replace.
    watched: Map<Key, Vec<Watched>>,
    pub destroyed: u64,
    pub losses: Losses<Version>,
}

/// Returns whether `new` is `old`, or its client knew `old`. If that is forgotten, the versioning
/// decides, but it cannot undo a loss.
fn continues(oracle: &Oracle, key: &Key, new: &Version, old: &Version, is_lost: bool) -> bool {
    let by_versioning = || !is_lost && oracle.owed().supersedes(new, old);
    new.dot == old.dot || oracle.descends(key, new.dot, old.dot).unwrap_or_else(by_versioning)
}

impl LostWrites {
    pub fn is_destroyed(&self, key: &Key, write: &Version) -> bool {
        self.of_key(key).iter().any(|it| it.is_destroyed && it.write == *write)
    }

    fn of_key(&self, key: &Key) -> &[Watched] {
        self.watched.get(key).map_or(&[], Vec::as_slice)
    }

    /// Starts to watch a write, unless an acknowledged write descends from it.
    pub fn watch(&mut self, oracle: &Oracle, key: &Key, write: &Version) {
        let newest = oracle.owed().of_key(key).iter().map(|it| &it.version);
        let watched = self.of_key(key).iter().map(|it| &it.write);
        let mut others = watched.chain(newest.filter(|it| *it != write));
        let has_room = self.watched.len() < KEYS_MAX && self.of_key(key).len() < VERSIONS_MAX;
        if has_room && !others.any(|other| continues(oracle, key, other, write, false)) {
            let new = Watched { write: write.clone(), is_destroyed: false };
            self.watched.or_insert_with(key.clone(), Vec::new).push(new);
        }
    }

    /// Call it before the oracle records the acknowledgement.
    pub fn on_acknowledged(&mut self, oracle: &Oracle, key: &Key, new: &Version) {
        // A write is not lost after all if this client had read it in time.
        let was_read = |old: &Version, is_lost| continues(oracle, key, new, old, is_lost);
        if let Some(watched) = self.watched.get_mut(key) {
            let read = watched.extract_if(.., |it| was_read(&it.write, it.is_destroyed));
            self.destroyed -= read.filter(|it| it.is_destroyed).count() as u64;
        }
        self.losses.forget_discarded(key, |old| was_read(old, true));
        for old in oracle.owed().of_key(key).iter().map(|it| &it.version) {
            if oracle.owed().supersedes(old, new) {
                self.watch(oracle, key, new);
            } else if oracle.owed().supersedes(new, old) && !was_read(old, false) {
                self.watch(oracle, key, old);
            }
        }
    }

    /// Looks for the watched writes of a key on all nodes.
    pub fn refresh(&mut self, world: &World, key: &Key, at: Instant) {
        let Some(mut watched) = self.watched.remove(key) else { return };
        let (oracle, disks) = (&world.seen.oracle, world.machines.iter().map(|it| &it.disk));
        let copies: Vec<&Record> =
            disks.flat_map(|disk| disk.copies_of(key).chain(disk.pending_of(key))).collect();
        // A key without due writes was deleted, and its tombstone garbage-collected.
        let is_deleted = oracle.owed().of_key(key).is_empty();
        watched.retain_mut(|Watched { write, is_destroyed }| {
            let mut versions = copies.iter().flat_map(|record| record.versions());
            let is_stored = versions.clone().any(|it| it.dot == write.dot);
            let was_read = versions.any(|it| continues(oracle, key, it, write, *is_destroyed));
            let is_replaced =
                !*is_destroyed && (is_deleted || copies.iter().any(|it| it.survives(write)));
            let fate = match (is_stored, was_read || is_replaced) {
                (true, _) => WriteFate::Stored,
                (false, true) => WriteFate::Superseded,
                (false, false) => WriteFate::Missing,
            };
            let evidence =
                Evidence { fate, may_have_been_read: was_read, may_have_been_deleted: false };
            let loss = evidence.loss();
            if loss == Some(Loss::Discarded) {
                self.losses.add(Loss::Discarded, key, write, at);
                return false;
            }
            let is_gone = loss.is_some();
            self.destroyed = self.destroyed + u64::from(is_gone) - u64::from(*is_destroyed);
            *is_destroyed = is_gone;
            true
        });
        if !watched.is_empty() {
            self.watched.insert(key.clone(), watched);
        }
    }

    /// Forgets the losses that a restored backup has undone.
    pub fn forget_found(&mut self, world: &World) {
        self.losses.forget_destroyed(|key, write| {
            let mut copies = world.machines.iter().flat_map(|machine| machine.disk.copies_of(key));
            copies.any(|record| record.versions().contains(write))
        });
    }
}
