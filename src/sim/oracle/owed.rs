//! What clients were promised: versions that were acknowledged, and deletes that were forgotten.

use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Causality, Clock, Content, Siblings, Version, Versioning};
use crate::sim::followed::Followed;

/// Keys whose acknowledged versions are followed, and keys whose forgotten deletes are.
pub const KEYS_MAX: usize = 20_000;
/// Versions of a key that are followed: as many as a record can hold side by side.
pub const VERSIONS_MAX: usize = 256;

#[derive(Clone, Debug)]
pub struct Owed {
    versioning: Versioning,
    /// Versions that no later acknowledged version covers.
    acknowledged: Followed<Vec<Acknowledged>>,
    /// Whether a key has ever been left without an owed version.
    has_emptied_key: bool,
    pub first_acknowledged: Option<Instant>,
    /// Deletes that were forgotten, with the clocks of their tombstones.
    reaped: Followed<Vec<Acknowledged>>,
    pub first_reaped: Option<Instant>,
}

#[derive(Clone, Debug)]
pub struct Acknowledged {
    pub version: Version,
    /// Disks lost since then may have been the ones it was written on.
    pub asked_at: Instant,
    pub at: Instant,
    /// On how many disks it was written.
    pub copies: usize,
}

impl Owed {
    pub fn new(versioning: Versioning) -> Owed {
        Owed {
            versioning,
            acknowledged: Followed::new(KEYS_MAX),
            has_emptied_key: false,
            first_acknowledged: None,
            reaped: Followed::new(KEYS_MAX),
            first_reaped: None,
        }
    }

    /// A client heard that a version is on so many disks.
    pub fn on_acknowledged(&mut self, key: &Key, new: Acknowledged) {
        self.first_acknowledged.get_or_insert(new.at);
        let versioning = self.versioning;
        let covers = |one: &Version, other: &Version| supersedes(versioning, one, other);
        let of_key = self.acknowledged.follow(key);
        of_key.retain(|old| !covers(&new.version, &old.version));
        if of_key.iter().all(|other| !covers(&other.version, &new.version)) {
            add(of_key, new);
        }
    }

    /// The last tombstone of a key is gone: what its clock covers was deleted, and is to stay so,
    /// unless somebody who was not asked has kept it.
    pub fn on_reaped(&mut self, at: Instant, key: &Key, clock: &Clock, is_kept: bool) {
        let version = Version::new(clock.clone(), Content::tombstone().into());
        self.on_forgotten(key, clock);
        if is_kept {
            return;
        }
        self.first_reaped.get_or_insert(at);
        let of_key = self.reaped.follow(key);
        of_key.retain(|older| !clock.covers(&older.version.clock));
        add(of_key, Acknowledged { version, asked_at: at, at, copies: 0 });
    }

    /// All have agreed to forget a tombstone of this clock: what it covers is owed no more.
    pub fn on_forgotten(&mut self, key: &Key, clock: &Clock) {
        let versioning = self.versioning;
        if let Some(of_key) = self.acknowledged.get_mut(key) {
            of_key.retain(|owed| !versioning.has_seen(clock, &owed.version));
            self.has_emptied_key |= of_key.is_empty();
        }
    }

    pub fn of_key(&self, key: &Key) -> &[Acknowledged] {
        self.acknowledged.get(key).map_or(&[], Vec::as_slice)
    }

    /// Returns whether the versioning would replace `old` with `new`.
    pub(crate) fn supersedes(&self, new: &Version, old: &Version) -> bool {
        supersedes(self.versioning, new, old)
    }

    /// Like [`Self::of_key`], but later acknowledgements do not change the result.
    pub(crate) fn snapshot(&self, key: &Key) -> Option<Rc<Vec<Acknowledged>>> {
        self.acknowledged.snapshot(key)
    }

    /// Returns the key that is forgotten when a write of `key` is acknowledged, if any is.
    pub(crate) fn evicted_by(&self, key: &Key) -> Option<&Key> {
        self.acknowledged.evicted_by(key)
    }

    pub fn reaped_of(&self, key: &Key) -> &[Acknowledged] {
        self.reaped.get(key).map_or(&[], Vec::as_slice)
    }

    pub fn all(&self) -> impl Iterator<Item = (&Key, &Vec<Acknowledged>)> {
        self.acknowledged.iter()
    }

    /// Returns the keys that have an owed version, in order.
    pub(crate) fn keys(&self) -> impl Iterator<Item = &Key> {
        // Reading a key's versions is a cache miss, so it is skipped while none can be empty.
        self.all().filter(|(_, owed)| !self.has_emptied_key || !owed.is_empty()).map(|(key, _)| key)
    }

    /// Counts [`Self::keys`].
    pub(crate) fn key_count(&self) -> usize {
        if self.has_emptied_key { self.keys().count() } else { self.acknowledged.held() }
    }

    pub fn all_reaped(&self) -> impl Iterator<Item = (&Key, &Vec<Acknowledged>)> {
        self.reaped.iter()
    }

    /// Keys followed: acknowledged, reaped.
    pub fn sizes(&self) -> [usize; 2] {
        [self.acknowledged.held(), self.reaped.held()]
    }

    /// Whether a get that began at `began` and returned `found` misses something it should have
    /// seen: a version acknowledged before it began.
    pub fn is_stale(&self, key: &Key, began: Instant, found: Option<&Siblings>) -> bool {
        let mut owed = self.of_key(key).iter().filter(|version| version.at < began);
        owed.any(|version| !found.is_some_and(|found| found.survives(&version.version)))
    }
}

fn supersedes(versioning: Versioning, new: &Version, old: &Version) -> bool {
    matches!(versioning.compare(new, old), Causality::Equal | Causality::After)
}

fn add(of_key: &mut Vec<Acknowledged>, new: Acknowledged) {
    if of_key.len() >= VERSIONS_MAX {
        of_key.remove(0);
    }
    of_key.push(new);
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::base::id::NodeId;
    use crate::data::version::Actor;

    #[test]
    fn a_key_is_listed_until_all_its_writes_are_forgotten() {
        let clock = |counter| Clock::new([(Actor { node: NodeId(0), epoch: 0 }, counter)]);
        let (mut owed, at) = (Owed::new(Versioning::VectorClock), Instant::ZERO);
        let [deleted, rewritten] = [b"a", b"b"].map(|name| Key::new(name));
        for (key, counter) in [(&deleted, 1), (&rewritten, 2)] {
            let version = Version::new(clock(counter), Content::default().into());
            owed.on_acknowledged(key, Acknowledged { version, asked_at: at, at, copies: 2 });
        }
        assert_eq!(owed.keys().count(), 2);
        owed.on_forgotten(&deleted, &clock(1));
        owed.on_forgotten(&rewritten, &clock(1));
        assert!(owed.keys().eq([&rewritten]));
    }
}
