//! The keys that have changed since the disks were last checked.

use crate::base::blob::Key;

/// At least this many changes are listed, however few keys there are.
const LISTED_MIN: usize = 64;

#[derive(Clone, Debug, Default)]
pub enum Changes {
    /// Any key may have changed.
    #[default]
    Unknown,
    /// A key may be listed more than once.
    Listed(Vec<Key>),
}

impl Changes {
    /// Notes a change. With more changes than `keys`, checking every key is cheaper than a list.
    pub fn add(&mut self, key: &Key, keys: usize) {
        match self {
            Changes::Listed(list) if list.len() < keys.max(LISTED_MIN) => list.push(key.clone()),
            Changes::Listed(_) => *self = Changes::Unknown,
            Changes::Unknown => {}
        }
    }
}
