//! Tracks the nodes that cannot connect to this one because their settings or releases differ. They
//! look like nodes that are down, but they may stay so for long, and hold keys that others lack.

use std::collections::BTreeMap;

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};

/// A node that runs dials again, and is refused again, several times within this time.
const VALIDITY: Span = Span::from_ms(9_000);
const CONFLICTS_MAX: usize = 256;

/// A node of this ring that has other settings, or an incompatible release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    pub node: NodeId,
    pub name: String,
    /// What differs, for people to read.
    pub reason: String,
}

#[derive(Debug, Default)]
pub(super) struct Conflicts {
    recent: BTreeMap<NodeId, Entry>,
    /// The latest time that the host was given.
    now: Instant,
}

#[derive(Debug)]
struct Entry {
    conflict: Conflict,
    until: Instant,
    /// Whether the node has connected since.
    is_over: bool,
}

impl Conflicts {
    pub fn add(&mut self, conflict: Conflict) {
        if self.recent.len() < CONFLICTS_MAX || self.recent.contains_key(&conflict.node) {
            let until = self.now + VALIDITY;
            self.recent.insert(conflict.node, Entry { conflict, until, is_over: false });
        }
    }

    pub fn end(&mut self, node: NodeId) {
        if let Some(entry) = self.recent.get_mut(&node) {
            entry.is_over = true;
        }
    }

    fn with(&self, node: NodeId) -> Option<&Conflict> {
        self.recent.get(&node).filter(|entry| !entry.is_over).map(|entry| &entry.conflict)
    }
}

impl Host {
    /// Returns the nodes whose handshakes with this one have lately failed over settings or releases.
    pub fn conflicts(&self) -> impl Iterator<Item = &Conflict> {
        self.conflicts.recent.keys().filter_map(|&node| self.conflicts.with(node))
    }

    /// Records that a member has rejected this node's hello over its settings or its release.
    /// [`Host::greet`] records the opposite direction.
    pub fn on_conflict(&mut self, now: Now, node: NodeId, reason: &str) {
        self.expire_conflicts(now);
        let Some(member) = self.view().membership().member(node) else { return };
        let reported = Conflict { node, name: member.name.to_string(), reason: reason.into() };
        // A known reason may be in this node's own words.
        self.conflicts.add(self.conflicts.with(node).cloned().unwrap_or(reported));
    }

    pub(crate) fn expire_conflicts(&mut self, now: Now) {
        self.conflicts.now = now.monotonic;
        self.conflicts.recent.retain(|_, entry| now.monotonic <= entry.until);
    }

    /// Returns the conflicts with nodes that are members, or still have data to transfer.
    pub(crate) fn conflicting_members(&self) -> Vec<Conflict> {
        let roster = self.view().membership().roster();
        self.conflicts().filter(|one| roster.index_of(one.node).is_some()).cloned().collect()
    }

    /// Returns whether the node refuses requests, because it conflicts with half of the running
    /// members or more.
    pub fn is_cut_off(&self) -> bool {
        let (view, conflicting) = (self.view(), self.conflicting_members().len());
        let agrees = |&&node: &&NodeId| {
            node == self.me || !view.is_suspected(node) && self.conflicts.with(node).is_none()
        };
        let members = view.membership().roster().nodes().iter();
        conflicting > 0 && conflicting >= members.filter(agrees).count()
    }

    /// Returns the conflicts of these replicas, if so many of them are out of reach that fallback
    /// nodes make up R, or that they make up W. A node is still suspected for a moment after its
    /// conflict has ended.
    pub(super) fn conflicts_hiding(&self, replicas: &[NodeId]) -> Vec<Conflict> {
        let is_out = |&&node: &&NodeId| {
            self.conflicts.with(node).is_some() || self.view().is_suspected(node)
        };
        if replicas.iter().filter(is_out).count() < self.start.config.r.min(self.start.config.w) {
            return Vec::new();
        }
        let entries = replicas.iter().filter_map(|node| self.conflicts.recent.get(node));
        entries.map(|entry| entry.conflict.clone()).collect()
    }
}
