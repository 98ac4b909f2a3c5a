//! Counts the accepted cart changes that a strict quorum would have refused (§4.6).
//!
//! A change reads its cart and then writes it, so it needs both R and W reachable replicas.

use crate::base::id::NodeId;

/// A cart change that a sloppy quorum has accepted.
pub struct Change<'a> {
    /// The node at which it arrived.
    pub via: NodeId,
    pub replicas: &'a [NodeId],
    pub r: usize,
    pub w: usize,
    /// Whether one node gets a response from another, if that is known.
    pub reaches: &'a dyn Fn(NodeId, NodeId) -> Option<bool>,
}

impl Change<'_> {
    /// Returns the fewest and the most replicas that may respond to a node.
    fn reachable(&self, from: NodeId) -> (usize, usize) {
        let answers = || self.replicas.iter().map(|&to| (self.reaches)(from, to));
        let fewest = answers().filter(|&it| it == Some(true)).count();
        (fewest, answers().filter(|&it| it != Some(false)).count())
    }

    /// Returns nothing if that depends on what is unknown.
    pub fn is_refused_by_strict_quorum(&self) -> Option<bool> {
        let need = self.r.max(self.w).min(self.replicas.len());
        let (fewest, most) = self.reachable(self.via);
        if fewest >= need {
            return Some(false);
        }
        // In a partial partition, a write may be forwarded to a replica that reaches more of them.
        let reaches_more = |&node: &NodeId| {
            (self.reaches)(self.via, node) != Some(false) && self.reachable(node).1 > most
        };
        let has_detour = most >= self.r && self.replicas.iter().any(reaches_more);
        (most < need && !has_detour).then_some(true)
    }
}

#[derive(Clone, Copy, Debug, Default)]
pub struct SavedChanges {
    count: u32,
    has_unknown: bool,
}

impl SavedChanges {
    /// Takes the result of [`Change::is_refused_by_strict_quorum`].
    pub fn add(&mut self, is_refused: Option<bool>) {
        self.count += u32::from(is_refused == Some(true));
        self.has_unknown |= is_refused.is_none();
    }

    /// Returns nothing unless the verdict on every change was known.
    pub fn count(self) -> Option<u32> {
        (!self.has_unknown).then_some(self.count)
    }
}
