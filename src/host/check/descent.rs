//! Descends the replicas' Merkle trees, and only where their hashes differ (§4.7).

use std::collections::{BTreeMap, BTreeSet};

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::data::merkle::{LeafSet, NO_LEAVES, add_leaves, below, hangs_on};
use crate::data::ring::Ring;
use crate::host::live::probe::ENTRIES_MAX;
use crate::wire::probe::{Finding, Probe, Root};

/// A replica that has this many keys fewer than another is counted, and not compared key by key.
const DEFICIT_MAX: u32 = 100;

type Branch = (PartitionId, u16);

#[derive(Debug, Default)]
pub(super) struct Descent {
    /// The number of keys that each node stores of each partition.
    sizes: BTreeMap<PartitionId, BTreeMap<NodeId, u32>>,
    /// For each partition, the node that stores the most keys of it, with its root.
    fullest: BTreeMap<PartitionId, (NodeId, Root)>,
    /// The hashes of the last round. One that is missing is 0, the hash of no records.
    hashes: BTreeMap<Branch, BTreeMap<NodeId, u64>>,
    /// The branches whose children are asked for next.
    open: Vec<Branch>,
    /// The leaves whose records are listed.
    leaves: BTreeMap<PartitionId, LeafSet>,
    /// The partitions that differ by more than the check lists.
    unresolved: BTreeSet<PartitionId>,
}

impl Descent {
    pub fn add_roots(&mut self, node: NodeId, roots: &[Root]) {
        for &root in roots {
            let Root { partition, hash, keys, .. } = root;
            if keys >= self.size(partition) {
                self.fullest.insert(partition, (node, root));
            }
            self.sizes.entry(partition).or_default().insert(node, keys);
            self.hashes.entry((partition, 0)).or_default().insert(node, hash);
        }
    }

    pub fn add_children(&mut self, node: NodeId, branches: &[Branch], hashes: &[u64]) {
        let children = branches.iter().flat_map(|&(partition, branch)| {
            below(branch.into()).map(move |child| (partition, child as u16))
        });
        for (child, &hash) in children.zip(hashes) {
            self.hashes.entry(child).or_default().insert(node, hash);
        }
    }

    /// Goes on with those branches of the last round in which the present replicas differ.
    pub fn compare(&mut self, ring: &Ring, present: &[NodeId]) {
        self.open.clear();
        for ((partition, branch), hashes) in std::mem::take(&mut self.hashes) {
            let replicas = replicas(ring, partition).iter().filter(|node| present.contains(node));
            let distinct: BTreeSet<u64> =
                replicas.clone().map(|node| hashes.get(node).copied().unwrap_or(0)).collect();
            if distinct.len() <= 1 || !self.is_resolved(partition) {
                continue;
            }
            let is_far_behind =
                replicas.into_iter().any(|&it| self.deficit(partition, it) > DEFICIT_MAX);
            if below(branch.into()).is_empty() {
                add_leaves(self.leaves.entry(partition).or_insert(NO_LEAVES), branch.into());
            } else if is_far_behind || self.open.len() == ENTRIES_MAX {
                self.unresolved.insert(partition);
            } else {
                self.open.push((partition, branch));
            }
        }
    }

    /// Lists every record, instead of comparing hashes.
    pub fn open_all(&mut self) {
        for &partition in self.sizes.keys() {
            add_leaves(self.leaves.entry(partition).or_insert(NO_LEAVES), 0);
        }
    }

    pub fn is_at_leaves(&self) -> bool {
        self.open.is_empty()
    }

    pub fn children_probe(&self, ring: &Ring, node: NodeId) -> Option<Probe> {
        let own = self.open.iter().filter(|(it, _)| replicas(ring, *it).contains(&node));
        Some(own.copied().collect::<Vec<_>>()).filter(|it| !it.is_empty()).map(Probe::Children)
    }

    pub fn leaves_probe(&self, ring: &Ring, node: NodeId) -> Option<Probe> {
        let own = self.leaves.iter().filter(|&(&partition, _)| {
            self.is_resolved(partition)
                && (replicas(ring, partition).contains(&node) || self.size_on(partition, node) > 0)
        });
        let leaves: Vec<_> = own.map(|(&partition, &leaves)| (partition, leaves)).collect();
        Some(leaves).filter(|it| !it.is_empty()).map(Probe::Leaves)
    }

    /// Gives up the partitions whose records did not fit into a node's response.
    pub fn note_gaps(&mut self, probe: &Probe, finding: &Finding) {
        if let (Probe::Leaves(asked), Finding::Copies { complete, .. }) = (probe, finding) {
            self.unresolved.extend(asked.iter().skip(*complete as usize).map(|entry| entry.0));
        }
    }

    pub fn has_listed(&self, ring: &Ring, key: &Key) -> bool {
        let partition = ring.partition_of(key.position());
        self.is_resolved(partition)
            && self.leaves.get(&partition).is_some_and(|it| hangs_on(key, it))
    }

    pub fn is_resolved(&self, partition: PartitionId) -> bool {
        !self.unresolved.contains(&partition)
    }

    pub fn is_complete(&self) -> bool {
        self.unresolved.is_empty()
    }

    /// Returns the number of keys in the ring, at the least.
    pub fn keys(&self) -> usize {
        self.sizes.keys().map(|&partition| self.size(partition) as usize).sum()
    }

    /// Returns the most keys that a node stores of a partition.
    pub fn size(&self, partition: PartitionId) -> u32 {
        self.sizes.get(&partition).and_then(|sizes| sizes.values().copied().max()).unwrap_or(0)
    }

    /// Returns the node whose keys [`Descent::size`] counts, and how many of those are deleted.
    pub fn fullest(&self, partition: PartitionId) -> Option<(NodeId, u32)> {
        self.fullest.get(&partition).map(|(node, root)| (*node, root.deleted))
    }

    pub fn deficit(&self, partition: PartitionId, node: NodeId) -> u32 {
        self.size(partition) - self.size_on(partition, node)
    }

    fn size_on(&self, partition: PartitionId, node: NodeId) -> u32 {
        self.sizes.get(&partition).and_then(|sizes| sizes.get(&node)).copied().unwrap_or(0)
    }
}

/// A node with another view may name a partition that this ring does not have.
fn replicas(ring: &Ring, partition: PartitionId) -> &[NodeId] {
    if partition.index() < ring.partition_count() { ring.homes(partition) } else { &[] }
}
