//! Numbers the versions of a traced key, and records which supersedes which.

use super::event::Seen;
use crate::api::traces::TracedVersion;
use crate::api::{Entries, id_text};
use crate::data::version::{Actor, Causality, Clock, Dot, Versioning};

const VALUE_BYTES_MAX: usize = 400;

pub struct Versions {
    pub versioning: Versioning,
    known: Vec<Seen>,
    pub traced: Vec<TracedVersion>,
}

pub fn value_text(value: &[u8]) -> String {
    String::from_utf8_lossy(&value[..value.len().min(VALUE_BYTES_MAX)]).into_owned()
}

impl Versions {
    pub fn new(versioning: Versioning) -> Versions {
        Versions { versioning, known: Vec::new(), traced: Vec::new() }
    }

    pub fn find(&self, dot: Dot) -> Option<u32> {
        self.known.iter().rposition(|it| it.version.dot == dot).map(|index| index as u32)
    }

    /// Returns the newest of the `written` versions that a read has not seen. The context of the
    /// read also covers the tombstones that it has not returned.
    pub fn unseen(&self, written: Vec<u32>, returned: &[u32], context: &Clock) -> Vec<u32> {
        let version = |number: &u32| &self.known[*number as usize].version;
        let is_superseded = |old: &u32, by: &[u32]| {
            let compare = |new| self.versioning.compare(version(new), version(old));
            by.iter().any(|new| compare(new) == Causality::After)
        };
        let is_seen = |old: &u32| {
            returned.contains(old)
                || is_superseded(old, returned)
                || self.versioning.has_seen(context, version(old))
        };
        let unseen: Vec<u32> = written.into_iter().filter(|old| !is_seen(old)).collect();
        unseen.iter().copied().filter(|old| !is_superseded(old, &unseen)).collect()
    }

    /// Fills in the clocks and dots of the versions that were numbered since the last call.
    pub fn describe(&mut self, actor_name: &dyn Fn(Actor) -> String) {
        let newest = self.traced.iter_mut().zip(&self.known).rev();
        for (traced, Seen { version, .. }) in newest.take_while(|(traced, _)| traced.dot.is_empty())
        {
            let counters = version.clock.counters();
            traced.clock = Entries(counters.map(|(actor, it)| (actor_name(actor), it)).collect());
            traced.dot = format!("{}:{}", actor_name(version.dot.actor), version.dot.counter);
        }
    }

    pub fn numbers(&mut self, versions: &[Seen]) -> Vec<u32> {
        versions.iter().map(|version| self.number(version)).collect()
    }

    pub fn number(&mut self, seen @ Seen { id, version: new }: &Seen) -> u32 {
        if let Some(index) = self.known.iter().rposition(|old| old.id == *id) {
            return index as u32;
        }
        let (number, mut supersedes) = (self.known.len() as u32, Vec::<u32>::new());
        // From the newest back, so that the list omits what its other entries imply.
        let mut is_implied = vec![false; self.known.len()];
        for (index, old) in self.known.iter().enumerate().rev() {
            if !is_implied[index] {
                match self.versioning.compare(new, &old.version) {
                    Causality::After => supersedes.push(index as u32),
                    Causality::Before => {
                        self.traced[index].supersedes.push(number);
                        continue;
                    }
                    Causality::Equal | Causality::Concurrent => continue,
                }
            }
            self.traced[index].supersedes.iter().for_each(|&it| is_implied[it as usize] = true);
        }
        self.known.push(seen.clone());
        self.traced.push(TracedVersion {
            id: id_text(*id),
            value: (!new.content.is_tombstone).then(|| value_text(&new.content.value)),
            stamp_ms: new.clock.stamp_of(new.dot).0 as f64 / 1e6,
            clock: Entries(Vec::new()),
            dot: String::new(),
            supersedes,
        });
        number
    }
}
