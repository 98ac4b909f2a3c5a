//! The history of one key: what its clients saw, and what its replicas stored.

use super::Outcome;

api! {
    pub struct History {
        pub key: String,
        /// How many requests the key has had so far.
        pub total: usize,
        /// The index of the first of `requests` among those.
        pub first: usize,
        pub requests: Vec<HistoryRequest>,
        /// The key's replicas, then the other nodes that stored it during `requests`.
        pub nodes: Vec<HistoryNode>,
        /// The indices of the nearest violations before and after the request in focus.
        pub previous: Option<usize>,
        pub next: Option<usize>,
        /// How many reads break each guarantee.
        pub broken: HistoryCounts,
        /// How many reads could not be checked against each guarantee.
        pub unchecked: HistoryCounts,
        /// Whether any client has a name, which the session guarantees need.
        pub has_sessions: bool,
        /// Why the check did not reach the end of the history.
        pub undecided: Option<String>,
    }

    pub struct HistoryRequest {
        pub op: Option<String>,
        pub client: Option<String>,
        pub kind: &'static str,
        pub outcome: Outcome,
        pub start: HistoryMoment,
        pub end: Option<HistoryMoment>,
        /// When the client sent a write again.
        pub resent: Option<HistoryMoment>,
        /// What a write carried, or a read returned. Null stands for no value.
        pub values: Vec<Option<String>>,
        /// The ids of the versions that a read returned. A write has those of its own that were read.
        pub versions: Vec<String>,
        /// The nodes whose responses formed a read's quorum.
        pub replicas: Vec<HistoryResponse>,
        pub violation: Option<HistoryViolation>,
    }

    pub struct HistoryResponse {
        pub node: u32,
        /// When the node read its copy.
        pub at: HistoryMoment,
    }

    pub struct HistoryMoment {
        pub ms: f64,
        /// Orders the moments, also those that have the same time.
        pub event: u64,
    }

    pub struct HistoryViolation {
        pub text: String,
        /// The index of a request that had written or read a newer value before this one started.
        pub newer: Option<usize>,
        /// The guarantees that the read breaks.
        pub linearizability: bool,
        pub acknowledged_writes: bool,
        pub read_your_writes: bool,
        pub monotonic_reads: bool,
    }

    /// A number of reads for each guarantee.
    pub struct HistoryCounts {
        pub linearizability: usize,
        pub acknowledged_writes: usize,
        pub read_your_writes: usize,
        pub monotonic_reads: usize,
    }

    pub struct HistoryNode {
        pub node: u32,
        /// Oldest first. Before the first, the node stored nothing.
        pub states: Vec<HistoryState>,
    }

    pub struct HistoryState {
        pub from: HistoryMoment,
        /// Null stands for a tombstone.
        pub values: Vec<Option<String>>,
        pub is_hint: bool,
        pub is_down: bool,
        pub disk: HistoryDisk,
    }

    /// What has happened to the disk of a node since it went down.
    #[derive(Copy, Default, PartialEq, Eq)]
    #[serde(rename_all = "lowercase")]
    pub enum HistoryDisk {
        #[default]
        Intact,
        Lost,
        /// It was replaced by its last backup.
        Restored,
    }
}
