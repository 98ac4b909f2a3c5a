//! Tracks which replicas hold a read's result, while its reply waits for them (D32).

use smallvec::SmallVec;

use crate::base::id::NodeId;
use crate::data::version::Record;

#[derive(Clone, Debug)]
pub(crate) struct WriteBack {
    /// What the read returns. Responses that arrive later do not change it.
    pub result: Record,
    /// How many of the read's responses have been compared with the result.
    pub handled: usize,
    /// The replicas that formed the read's quorum.
    read: SmallVec<NodeId, 4>,
    holders: SmallVec<NodeId, 4>,
    holders_min: usize,
}

impl WriteBack {
    /// The reply waits for all of `read`, and for at least `holders_min` replicas in total.
    pub fn new(result: Record, read: SmallVec<NodeId, 4>, holders_min: usize) -> WriteBack {
        WriteBack { result, handled: 0, read, holders: SmallVec::new(), holders_min }
    }

    pub fn on_held(&mut self, node: NodeId) {
        if !self.holders.contains(&node) {
            self.holders.push(node);
        }
    }

    /// Returns how many replicas must hold the result.
    pub fn needed(&self) -> usize {
        self.holders_min.max(self.read.len())
    }

    /// Returns how many of those are still missing.
    pub fn missing(&self) -> usize {
        let stale = self.read.iter().filter(|node| !self.holders.contains(node)).count();
        stale.max(self.holders_min.saturating_sub(self.holders.len()))
    }
}
