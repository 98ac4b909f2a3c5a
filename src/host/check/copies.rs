//! What the nodes store of one key, and which versions its replicas must come to have.

use crate::api::check::WriteFate;
use crate::base::id::NodeId;
use crate::data::version::{Record, Version};
use crate::wire::probe::{Role, StoredCopy};

#[derive(Debug, Default)]
pub(super) struct Copies {
    /// The records that the check saw first. Later writes are not waited for.
    required: Vec<Record>,
    is_closed: bool,
    /// What each node reported last.
    stored: Vec<(NodeId, Role, Record)>,
}

impl Copies {
    pub fn add(&mut self, node: NodeId, StoredCopy { role, record, .. }: &StoredCopy) {
        if !self.is_closed && !self.required.contains(record) {
            self.required.push(record.clone());
        }
        self.stored.push((node, *role, record.clone()));
    }

    /// Drops a node's report, because a newer one follows.
    pub fn forget(&mut self, node: NodeId) {
        self.stored.retain(|copy| copy.0 != node);
    }

    /// Says that every replica has reported, so that no further version is required.
    pub fn close(&mut self) {
        self.is_closed = true;
    }

    pub fn is_closed(&self) -> bool {
        self.is_closed
    }

    pub fn exists(&self) -> bool {
        !self.required.is_empty()
    }

    /// Returns whether the required versions together leave only tombstones.
    pub fn is_deleted(&self) -> bool {
        merged(self.required.iter()).is_some_and(|record| record.is_deleted())
    }

    /// Returns whether the node's replica has only tombstones.
    pub fn is_deleted_on(&self, node: NodeId) -> bool {
        self.stored.iter().any(|it| it.0 == node && it.1 == Role::Replica && it.2.is_deleted())
    }

    pub fn is_on(&self, node: NodeId) -> bool {
        self.stored.iter().any(|copy| copy.0 == node)
    }

    pub fn has_role(&self, role: Role) -> bool {
        self.stored.iter().any(|copy| copy.1 == role)
    }

    /// Returns whether the node stores every required version, or versions that supersede them.
    pub fn has(&self, node: NodeId, with_hints: bool) -> bool {
        self.are_in(|holder, role| {
            holder == node && (with_hints || !matches!(role, Role::HintFor(_)))
        })
    }

    /// Returns whether the replicas together have every required version.
    pub fn is_on_replicas(&self) -> bool {
        self.are_in(|_, role| !matches!(role, Role::HintFor(_)))
    }

    fn are_in(&self, is_counted: impl Fn(NodeId, Role) -> bool) -> bool {
        let counted = self.stored.iter().filter(|copy| is_counted(copy.0, copy.1));
        self.are_among(counted.map(|copy| &copy.2))
    }

    /// Returns whether the node would have every required version once it had received some hints.
    pub fn would_have<'r>(&'r self, node: NodeId, hints: impl Iterator<Item = &'r Record>) -> bool {
        let own = self.stored.iter().filter(|it| it.0 == node && !matches!(it.1, Role::HintFor(_)));
        self.are_among(own.map(|copy| &copy.2).chain(hints))
    }

    fn are_among<'r>(&self, records: impl Iterator<Item = &'r Record>) -> bool {
        let merged = merged(records);
        self.required.iter().all(|record| merged.as_ref().is_some_and(|all| all.includes(record)))
    }

    /// Returns what has become of a write, unless no node knows of it.
    pub fn fate_of(&self, write: &Version) -> Option<WriteFate> {
        let knows = |record: &&Record| record.versioning().has_seen(&record.clock(), write);
        let is_write = |it: &Version| it.dot == write.dot && it.content == write.content;
        let has_write = |record: &Record| record.versions().iter().any(is_write);
        let mut knowing = self.required.iter().filter(knows).peekable();
        knowing.peek()?;
        Some(if knowing.any(has_write) { WriteFate::Stored } else { WriteFate::Superseded })
    }
}

fn merged<'r>(records: impl Iterator<Item = &'r Record>) -> Option<Record> {
    records.cloned().reduce(|mut all, record| {
        all.join(&record);
        all
    })
}
