//! One key: its preference list, replicas, version history and Merkle trees.

use super::{NodeState, Outcome, Version};

api! {
    /// Where a key belongs, and which nodes store it.
    pub struct KeyView {
        pub key: String,
        /// The key's MD5 hash in hex.
        pub position: String,
        /// The position as a fraction of the circle, clockwise from the top.
        pub angle: f64,
        pub partition: u32,
        pub walk: Vec<Walk>,
        /// The versions that remain when all the holders' records are merged.
        pub alive: Vec<Version>,
        pub holders: Vec<Holder>,
        /// Recent writes that `alive` supersedes, oldest first. Concurrent ones share a list.
        pub superseded: Vec<Vec<String>>,
    }

    /// One token on the walk that builds a preference list (§4.3).
    pub struct Walk {
        pub partition: u32,
        pub node: u32,
        /// The node's position in the list, from 1. Absent if the token is skipped.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub place: Option<usize>,
        /// A caption for `skip_reason`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub skipped: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub skip_reason: Option<SkipReason>,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum SkipReason {
        AlreadyListed,
        SameZone,
    }

    pub struct Holder {
        pub node: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub place: Option<usize>,
        pub kind: HolderKind,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hint_for: Option<u32>,
        pub state: NodeState,
        pub versions: Vec<Version>,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum HolderKind {
        Replica,
        Hint,
    }

    /// The version graph of a key.
    pub struct Lineage {
        /// Oldest first.
        pub made: Vec<LineageEntry>,
        /// How many older versions are omitted.
        pub earlier: usize,
    }

    pub struct LineageEntry {
        pub op: String,
        pub at_ms: f64,
        pub outcome: Outcome,
        pub via: Option<String>,
        pub context: Option<String>,
        pub version: [Version; 1],
        /// The write's own identifier, such as `C:99`.
        pub dot: String,
        /// The indices in `made` of the versions that this one directly supersedes.
        pub covers: Vec<usize>,
        pub holders: Vec<LineageHolder>,
    }

    pub struct LineageHolder {
        pub node: u32,
        pub place: Option<usize>,
        pub hint_for: Option<u32>,
    }

    /// A comparison of two replicas' Merkle trees for one partition (§4.7).
    pub struct Trees {
        pub partition: u32,
        pub sides: [TreeSide; 2],
        /// One path from the root towards a leaf that differs.
        pub levels: Vec<TreeLevel>,
        /// How many hashes must be compared to find every differing key.
        pub compared: usize,
        pub differing: usize,
        /// The differing keys in the leaf at the end of the path.
        pub keys: Vec<DifferingKey>,
    }

    pub struct TreeSide {
        pub node: u32,
        pub keys: usize,
        pub bytes: usize,
    }

    pub struct TreeLevel {
        /// For each branch, a prefix of both hashes (null if empty), and whether they are equal.
        pub hashes: Vec<(Option<String>, Option<String>, bool)>,
        /// The branch that the next level expands.
        pub open: Option<usize>,
        pub equal_keys: usize,
    }

    /// How many keys change their first replica when one node joins (§4.2).
    pub struct PlacementComparison {
        pub keys: usize,
        /// The run stores too few keys, so sample keys were hashed instead.
        pub is_sample: bool,
        /// One entry for each current member, under `hash mod n` and under consistent hashing.
        pub modulo: Vec<NodeMoves>,
        pub consistent: Vec<NodeMoves>,
    }

    pub struct NodeMoves {
        pub node: u32,
        /// How many keys it owns before the join.
        pub keys: usize,
        /// How many of them move to the new node, and how many to another old one.
        pub to_new: usize,
        pub to_old: usize,
    }

    pub struct DifferingKey {
        pub key: String,
        pub versions: [Vec<Version>; 2],
    }
}
