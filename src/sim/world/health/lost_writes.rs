//! Counts the acknowledged writes that no longer exist.
//!
//! A write exists while some node stores it, or a version whose client knew it. Only writes that no
//! acknowledged write descends from are counted, so a lost cart counts once and not for each write
//! in its past.

use std::collections::VecDeque;
use std::rc::Rc;

use super::key::Assessor;
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Record, Version};
use crate::sim::followed::Followed;
use crate::sim::oracle::Oracle;
use crate::sim::oracle::owed::{KEYS_MAX, VERSIONS_MAX};
use crate::sim::world::World;

/// The most discarded writes that are listed, and the most bytes of their values.
const LISTED_MAX: usize = 200;
const LISTED_BYTES_MAX: usize = 1 << 20;
/// The most discarded writes of a key that are remembered, in case a client has read them in time.
const DISCARDED_PER_KEY_MAX: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Exists,
    /// The versioning has replaced it with a write whose client did not know it.
    Discarded,
    /// It was lost with disks or write buffers.
    Destroyed,
}

#[derive(Clone, Debug)]
pub(super) struct LostWrites {
    /// The writes that are lost, or that a concurrent write may replace. Oldest first.
    watched: Followed<Vec<(Version, Fate)>>,
    pub totals: Totals,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Totals {
    pub destroyed: u64,
    pub discarded: u64,
    /// The newest discarded writes, oldest first, each with the time at which it was discarded.
    pub listed: Rc<VecDeque<(Key, Version, Instant)>>,
}

impl Default for LostWrites {
    fn default() -> LostWrites {
        LostWrites { watched: Followed::new(KEYS_MAX), totals: Totals::default() }
    }
}

impl LostWrites {
    pub fn contains(&self, key: &Key, write: &Version) -> bool {
        self.of_key(key).iter().any(|(other, fate)| other == write && *fate != Fate::Exists)
    }

    fn of_key(&self, key: &Key) -> &[(Version, Fate)] {
        self.watched.get(key).map_or(&[], Vec::as_slice)
    }

    /// Starts to watch a write, unless an acknowledged write descends from it.
    pub fn watch(&mut self, oracle: &Oracle, key: &Key, write: &Version) {
        let newest = oracle.owed().of_key(key).iter().map(|it| &it.version);
        let watched = self.of_key(key).iter().map(|(it, _)| it);
        let mut others = watched.chain(newest.filter(|it| *it != write));
        if !others.any(|other| continues(oracle, key, other, write, Fate::Exists))
            && self.of_key(key).len() < VERSIONS_MAX
        {
            self.watched.follow(key).push((write.clone(), Fate::Exists));
        }
    }

    /// Call it before the oracle records the acknowledgement.
    pub fn on_acknowledged(&mut self, oracle: &Oracle, key: &Key, new: &Version) {
        if let Some(watched) = self.watched.get_mut(key) {
            let is_read =
                |(old, fate): &mut (Version, Fate)| continues(oracle, key, new, old, *fate);
            for (old, fate) in watched.extract_if(.., is_read) {
                self.totals.remove(key, &old, fate);
            }
        }
        for old in oracle.owed().of_key(key).iter().map(|it| &it.version) {
            if oracle.owed().supersedes(old, new) {
                self.watch(oracle, key, new);
            } else if oracle.owed().supersedes(new, old)
                && !continues(oracle, key, new, old, Fate::Exists)
            {
                self.watch(oracle, key, old);
            }
        }
    }

    /// Looks for the watched writes of a key.
    pub fn refresh(&mut self, world: &World, assessor: &Assessor<'_>, key: &Key, at: Instant) {
        let Some(watched) = self.watched.get_mut(key).filter(|it| !it.is_empty()) else { return };
        let oracle = &world.seen.oracle;
        let copies: Vec<&Record> = assessor.copies(key).collect();
        // A key without due writes was deleted, and its tombstone garbage-collected.
        let is_deleted = oracle.owed().of_key(key).is_empty();
        for (write, fate) in watched.iter_mut() {
            let mut versions = copies.iter().flat_map(|record| record.versions());
            if versions.any(|version| continues(oracle, key, version, write, *fate)) {
                self.totals.remove(key, write, std::mem::replace(fate, Fate::Exists));
            } else if *fate == Fate::Exists {
                let is_replaced = is_deleted || copies.iter().any(|it| it.survives(write));
                *fate = if is_replaced { Fate::Discarded } else { Fate::Destroyed };
                self.totals.add(key, write, *fate, at);
            }
        }
        let is_discarded = |(_, fate): &(Version, Fate)| *fate == Fate::Discarded;
        let discarded = watched.iter().filter(|it| is_discarded(it)).count();
        let surplus = discarded.saturating_sub(DISCARDED_PER_KEY_MAX);
        watched.extract_if(.., |it| is_discarded(it)).take(surplus).for_each(drop);
    }
}

/// Returns whether `new` is `old`, or its client knew `old`. If that is forgotten, the versioning
/// decides, but it cannot undo a loss.
fn continues(oracle: &Oracle, key: &Key, new: &Version, old: &Version, fate: Fate) -> bool {
    let by_versioning = || fate == Fate::Exists && oracle.owed().supersedes(new, old);
    new.dot == old.dot || oracle.descends(key, new.dot, old.dot).unwrap_or_else(by_versioning)
}

impl Totals {
    fn add(&mut self, key: &Key, write: &Version, fate: Fate, at: Instant) {
        if fate == Fate::Destroyed {
            self.destroyed += 1;
            return;
        }
        self.discarded += 1;
        let listed = Rc::make_mut(&mut self.listed);
        listed.push_back((key.clone(), write.clone(), at));
        let mut bytes: usize = listed.iter().map(|(_, write, _)| write.content.bytes()).sum();
        while listed.len() > LISTED_MAX || listed.len() > 1 && bytes > LISTED_BYTES_MAX {
            bytes -= listed.pop_front().map_or(0, |(_, write, _)| write.content.bytes());
        }
    }

    fn remove(&mut self, key: &Key, write: &Version, fate: Fate) {
        match fate {
            Fate::Exists => {}
            Fate::Destroyed => self.destroyed -= 1,
            Fate::Discarded => {
                self.discarded -= 1;
                Rc::make_mut(&mut self.listed).retain(|it| (&it.0, &it.1) != (key, write));
            }
        }
    }
}
