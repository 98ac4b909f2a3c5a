//! The evidence of losses on a real ring: the writes whose acknowledgements one page has seen.

use std::borrow::Borrow;

use super::losses::{Evidence, Losses};
use crate::api::check::{PageWrite, WriteFate};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::Version;

const KEYS_MAX: usize = 1_500;
const WRITES_PER_KEY_MAX: usize = 8;

#[derive(Clone, Debug)]
pub struct Write {
    /// The id of its version, as its acknowledgement gave it.
    pub id: String,
    pub put: PageWrite,
    pub version: Version,
    pub acknowledged_at: Instant,
    /// Whether a later put of this page has read it, and so may supersede it.
    is_read: bool,
    /// Whether another put of this page is concurrent with it.
    has_rival: bool,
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
    pub losses: Losses<Write>,
}

impl AcknowledgedWrites {
    pub fn all(&self) -> impl Iterator<Item = &Write> {
        self.by_key.iter().flat_map(|(_, writes)| writes)
    }

    /// Returns the writes of a key that are still stored, and that no put has read.
    pub fn unread(&self, key: &str) -> impl Iterator<Item = &Write> {
        self.all().filter(move |it| it.put.key == key && !it.is_read)
    }

    /// Notes a put of a client that has read the versions with the ids `seen`.
    pub fn on_put(&mut self, key: &str, seen: &[String]) {
        for write in self.of_key(key).into_iter().flatten() {
            if seen.contains(&write.id) {
                write.is_read = true;
            } else {
                write.has_rival = true;
            }
        }
    }

    /// Follows the version that a put has made, in place of those that its client had `seen`.
    pub fn on_acknowledged(
        &mut self,
        put: PageWrite,
        id: String,
        version: Version,
        seen: &[String],
        at: Instant,
    ) {
        let key = put.key.clone();
        let mut writes = self.remove(&key);
        writes.retain(|write| !seen.contains(&write.id));
        writes.truncate(WRITES_PER_KEY_MAX - 1);
        writes.iter_mut().for_each(|rival| rival.has_rival = true);
        let has_rival = !writes.is_empty();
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

    /// Returns the ids that count as lost if a check finds the same fate for all writes.
    fn lost(fate: WriteFate, may_be_destroyed: bool, may_be_discarded: bool) -> String {
        let mut writes = AcknowledgedWrites::default();
        for (key, id) in [("ann", "a1"), ("ann", "a2"), ("bob", "b1")] {
            writes.on_put(key, &[]);
            let (key, value) = (key.into(), "milk".into());
            let put = PageWrite { key, value, client: None, context: String::new() };
            let version = Version::new(Default::default(), Content::default().into());
            writes.on_acknowledged(put, id.into(), version, &[], Instant::ZERO);
        }
        let mut checked = Vec::from_iter(writes.all().cloned());
        // This put reaches the replicas during the check, but its acknowledgement is lost.
        writes.on_put("ann", &["a2".into()]);
        let risks = Risks { may_be_destroyed, may_be_discarded };
        checked.retain(|write| writes.on_fate(write, fate, risks, Instant::ZERO));
        Vec::from_iter(checked.into_iter().map(|write| write.id)).join(" ")
    }

    #[test]
    fn a_superseded_write_is_discarded_only_if_it_had_a_rival_and_no_put_had_read_it() {
        assert_eq!(lost(WriteFate::Superseded, false, true), "a1");
        assert_eq!(lost(WriteFate::Superseded, true, false), "");
    }

    #[test]
    fn a_missing_write_is_destroyed_only_if_a_disk_was_lost() {
        assert_eq!(lost(WriteFate::Missing, true, false), "a1 a2 b1");
        assert_eq!(lost(WriteFate::Missing, false, true), "");
        assert_eq!(lost(WriteFate::Offline, true, true), "");
    }
}
