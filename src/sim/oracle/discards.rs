//! Acknowledged writes that the versioning has replaced with a write that had not seen them.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::Version;

/// The most writes that are remembered, and the most bytes of their values.
const WRITES_MAX: usize = 200;
const BYTES_MAX: usize = 1 << 20;

#[derive(Clone, Debug, Default)]
pub(crate) struct Discards {
    pub count: u64,
    /// Oldest first, each with the time at which it was discarded.
    pub newest: Rc<VecDeque<(Key, Version, Instant)>>,
    bytes: usize,
}

impl Discards {
    pub fn add(&mut self, key: Key, write: Version, at: Instant) {
        self.count += 1;
        self.bytes += write.content.bytes();
        let newest = Rc::make_mut(&mut self.newest);
        newest.push_back((key, write, at));
        while newest.len() > WRITES_MAX || newest.len() > 1 && self.bytes > BYTES_MAX {
            self.bytes -= newest.pop_front().map_or(0, |(_, write, _)| write.content.bytes());
        }
    }
}
