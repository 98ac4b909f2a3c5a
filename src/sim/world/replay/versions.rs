//! Numbers the versions of a traced key, and records which supersedes which.

use crate::api::traces::TracedVersion;
use crate::api::{Entries, id_text};
use crate::data::version::{Causality, Dot, Version, Versioning};
use crate::describe::notice::Names;
use crate::describe::versions::clock;

const VALUE_BYTES_MAX: usize = 400;

pub(super) struct Versions {
    versioning: Versioning,
    known: Vec<Version>,
    pub traced: Vec<TracedVersion>,
}

pub(super) fn value_text(value: &[u8]) -> String {
    String::from_utf8_lossy(&value[..value.len().min(VALUE_BYTES_MAX)]).into_owned()
}

impl Versions {
    pub fn new(versioning: Versioning) -> Versions {
        Versions { versioning, known: Vec::new(), traced: Vec::new() }
    }

    pub fn find(&self, dot: Dot) -> Option<u32> {
        self.known.iter().rposition(|version| version.dot == dot).map(|index| index as u32)
    }

    /// Fills in the clocks and dots of the versions that were numbered since the last call.
    pub fn describe(&mut self, names: &dyn Names) {
        let newest = self.traced.iter_mut().zip(&self.known).rev();
        for (traced, version) in newest.take_while(|(traced, _)| traced.dot.is_empty()) {
            traced.clock = clock(names, &version.clock);
            traced.dot = format!("{}:{}", names.actor_name(version.dot.actor), version.dot.counter);
        }
    }

    pub fn numbers(&mut self, versions: &[Version]) -> Vec<u32> {
        versions.iter().map(|version| self.number(version)).collect()
    }

    pub fn number(&mut self, new: &Version) -> u32 {
        // A record's shared clock changes with each merge, so it cannot identify a version.
        let is_same = |old: &Version| old.dot == new.dot && old.content == new.content;
        if let Some(index) = self.known.iter().rposition(is_same) {
            return index as u32;
        }
        let (number, mut supersedes) = (self.known.len() as u32, Vec::<u32>::new());
        // From the newest back, so that the list omits what its other entries imply.
        let mut is_implied = vec![false; self.known.len()];
        for (index, old) in self.known.iter().enumerate().rev() {
            if !is_implied[index] {
                match self.versioning.compare(new, old) {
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
        self.known.push(new.clone());
        self.traced.push(TracedVersion {
            id: id_text(new.id()),
            value: (!new.content.is_tombstone).then(|| value_text(&new.content.value)),
            stamp_ms: new.clock.stamp_of(new.dot).0 as f64 / 1e6,
            clock: Entries(Vec::new()),
            dot: String::new(),
            supersedes,
        });
        number
    }
}
