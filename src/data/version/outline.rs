//! Records without their values. They compare as the whole records do, and are cheap to send.

use super::{Content, Record, Siblings, Version};
use crate::base::digest::{Digest, Digestible};

impl Content {
    /// Returns content whose value is a hash of this one. A tombstone stays a tombstone.
    pub(crate) fn outline(&self) -> Content {
        if self.is_tombstone {
            return Content::tombstone();
        }
        let mut digest = Digest::default();
        self.digest(&mut digest);
        Content { value: digest.value().to_le_bytes()[..].into(), ..Content::default() }
    }
}

impl Version {
    pub(crate) fn outline(&self) -> Version {
        Version::made_by(self.dot, self.clock.clone(), self.content.outline().into())
    }
}

impl Siblings {
    pub(crate) fn outline(&self) -> Record {
        let versions = self.versions.iter().map(Version::outline).collect();
        let mut record = Siblings { versions, ..self.clone() };
        record.sum_up();
        record.into()
    }
}
