//! The evidence of losses on a real ring: the writes whose acknowledgements one page has seen.

use std::borrow::Borrow;

use super::losses::{Evidence, Losses};
use crate::api::check::{PageWrite, ShownVersion, WriteFate};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::Version;

const KEYS_MAX: usize = 300;
const WRITES_PER_KEY_MAX: usize = 8;

#[derive(Clone, Debug)]
pub struct Write {
    id: u32,
    pub put: PageWrite,
    pub version: Version,
    pub acknowledged_at: Instant,
    /// Whether a later put of this page has read it, and so may supersede it.
    is_read: bool,
    /// Whether another put of this page is concurrent with it.
    has_rival: bool,
}

impl Write {
    fn is_among(&self, versions: &[ShownVersion]) -> bool {
        let PageWrite { value, clock, .. } = &self.put;
        let has_clock = |it: &ShownVersion| clock.as_ref().is_none_or(|own| *own == it.clock);
        versions.iter().any(|it| it.value == *value && has_clock(it))
    }
}

impl Borrow<Version> for Write {
    fn borrow(&self) -> &Version {
        &self.version
    }
}

/// What could have happened to a write. Otherwise, its absence is another client's doing.
#[derive(Clone, Copy)]
pub struct Risks {
    /// Whether a disk was lost, or a node removed, after its acknowledgement.
    pub may_be_destroyed: bool,
    /// Whether the versioning can take a concurrent write for a later one.
    pub may_be_discarded: bool,
}

#[derive(Default)]
pub struct AcknowledgedWrites {
    /// In the order of their keys' latest writes.
    by_key: Vec<(String, Vec<Write>)>,
    count: u32,
    pub losses: Losses<Write>,
}

impl AcknowledgedWrites {
    pub fn all(&self) -> impl Iterator<Item = &Write> {
        self.by_key.iter().flat_map(|(_, writes)| writes)
    }

    /// Returns the writes of a key that are still stored, that a read lacks, and that no put has read.
    pub fn unseen(&self, key: &str, found: &[ShownVersion]) -> Vec<&PageWrite> {
        let unseen =
            self.all().filter(|it| it.put.key == key && !it.is_read && !it.is_among(found));
        unseen.map(|write| &write.put).collect()
    }

    /// Notes a put of a client that has read `seen`. Returns the ids of the writes among those.
    pub fn on_put(&mut self, key: &str, seen: &[ShownVersion]) -> Vec<u32> {
        let mut read = Vec::new();
        for write in self.of_key(key).into_iter().flatten() {
            if write.is_among(seen) {
                write.is_read = true;
                read.push(write.id);
            } else {
                write.has_rival = true;
            }
        }
        read
    }

    /// `read` is the result of [`Self::on_put`].
    pub fn on_acknowledged(&mut self, put: PageWrite, version: Version, read: &[u32], at: Instant) {
        let key = put.key.clone();
        let mut writes = self.remove(&key);
        writes.retain(|write| !read.contains(&write.id));
        writes.truncate(WRITES_PER_KEY_MAX - 1);
        writes.iter_mut().for_each(|rival| rival.has_rival = true);
        self.count = self.count.wrapping_add(1);
        let (id, has_rival) = (self.count, !writes.is_empty());
        writes.push(Write { id, put, version, acknowledged_at: at, is_read: false, has_rival });
        if self.by_key.len() == KEYS_MAX {
            self.by_key.remove(0);
        }
        self.by_key.push((key, writes));
    }

    /// Stops following the writes of a key, and returns them.
    pub fn remove(&mut self, key: &str) -> Vec<Write> {
        let index = self.by_key.iter().position(|(other, _)| other == key);
        index.map(|index| self.by_key.remove(index).1).unwrap_or_default()
    }

    /// Takes in what a check has found of a write. Returns whether it is lost.
    pub fn on_fate(&mut self, checked: &Write, fate: WriteFate, risks: Risks, at: Instant) -> bool {
        if !matches!(fate, WriteFate::Superseded | WriteFate::Missing) {
            return false;
        }
        // A put may have read it during the check.
        let writes = self.of_key(&checked.put.key);
        let current = writes.and_then(|all| all.extract_if(.., |it| it.id == checked.id).next());
        let evidence = Evidence {
            fate,
            may_have_been_read: !risks.may_be_discarded
                || current.is_none_or(|it| it.is_read || !it.has_rival),
            may_have_been_deleted: !risks.may_be_destroyed,
        };
        let Some(loss) = evidence.loss() else { return false };
        self.losses.add(loss, &Key::new(checked.put.key.as_bytes()), checked, at);
        true
    }

    fn of_key(&mut self, key: &str) -> Option<&mut Vec<Write>> {
        self.by_key.iter_mut().find(|(other, _)| other == key).map(|(_, writes)| writes)
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::data::version::Content;

    /// Returns the values that count as lost if a check finds the same fate for all writes.
    fn lost(fate: WriteFate, may_be_destroyed: bool, may_be_discarded: bool) -> String {
        let mut writes = AcknowledgedWrites::default();
        for (key, value) in [("ann", "milk"), ("ann", "eggs"), ("bob", "tea")] {
            let read = writes.on_put(key, &[]);
            let (key, value) = (key.into(), value.into());
            let put = PageWrite { key, value, client: None, context: String::new(), clock: None };
            let version = Version::new(Default::default(), Content::default().into());
            writes.on_acknowledged(put, version, &read, Instant::ZERO);
        }
        let mut checked = Vec::from_iter(writes.all().cloned());
        // This put reaches the replicas during the check, but its acknowledgement is lost.
        writes.on_put("ann", &[ShownVersion { value: "eggs".into(), clock: String::new() }]);
        let risks = Risks { may_be_destroyed, may_be_discarded };
        checked.retain(|write| writes.on_fate(write, fate, risks, Instant::ZERO));
        Vec::from_iter(checked.into_iter().map(|write| write.put.value)).join(" ")
    }

    #[test]
    fn a_superseded_write_is_discarded_only_if_it_had_a_rival_and_no_put_had_read_it() {
        assert_eq!(lost(WriteFate::Superseded, false, true), "milk");
        assert_eq!(lost(WriteFate::Superseded, true, false), "");
    }

    #[test]
    fn a_missing_write_is_destroyed_only_if_a_disk_was_lost() {
        assert_eq!(lost(WriteFate::Missing, true, false), "milk eggs tea");
        assert_eq!(lost(WriteFate::Missing, false, true), "");
        assert_eq!(lost(WriteFate::Offline, true, true), "");
    }
}
