//! The report in which a host tells the others what it refuses to store.

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;

/// What the sender refuses at present.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RefusalReport {
    /// Why it is full, if it is.
    pub fullness: Option<Fullness>,
    pub keys: Vec<Key>,
    /// Whether it refuses more keys than these.
    pub has_more: bool,
}

/// Why a node refuses puts. Each cause has a different remedy. `deleting_helps` says whether
/// deletes could free much, although each leaves a tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fullness {
    /// The node stores as much as its configuration allows.
    Limit { mib: u32, deleting_helps: bool },
    /// The disk has room only for deletes and a compaction.
    LowSpace { deleting_helps: bool },
    /// An append has found no room, so deletes fail too.
    NoSpace,
}
