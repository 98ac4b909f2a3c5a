//! The ring, its nodes and what they believe about each other.

use super::{Decimal, Entries, Value, Version};

api! {
    /// The settings, members and token map of a simulated or real ring.
    pub struct Ring {
        pub title: String,
        pub seed: String,
        pub n: usize,
        pub r: usize,
        pub w: usize,
        pub quorum: Quorum,
        /// The partitioning strategy (§6.2). Simulated rings only.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub strategy: Option<u32>,
        /// Present if the scenario gives the tokens.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hash_space: Option<HashSpace>,
        pub partitions: usize,
        /// Where each partition ends, as a fraction of the circle. Null if all are the same size.
        pub ends: Option<Vec<f64>>,
        /// The owner of each partition.
        pub owners: Vec<Option<u32>>,
        /// The fewest replicas that any key has. Real rings only.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub homes_min: Option<usize>,
        pub nodes: Vec<RingNode>,
        /// Joins and leaves, newest first. Simulated rings only.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub changes: Option<Vec<Change>>,
        pub cuts: Vec<Cut>,
        /// Links that are holding messages back. Simulated rings only.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub clogs: Option<Vec<Cut>>,
        /// The mechanisms that a `switch` has turned off, by its fields. Absent if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(
            target_arch = "wasm32",
            tsify(type = r#"("hinted_handoff" | "read_repair" | "anti_entropy")[]"#)
        )]
        pub switched_off: Option<Vec<&'static str>>,
        pub until_ms: f64,
        /// The time of the script's last entry.
        pub scenario_end_ms: f64,
    }

    /// Numbered positions, evenly spaced around the circle.
    pub struct HashSpace {
        pub low: f64,
        pub high: f64,
        /// Where `low` is, as a fraction of the circle.
        pub start: f64,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum Quorum {
        Sloppy,
        Strict,
        Primaries,
    }

    pub struct RingNode {
        pub name: String,
        pub index: u32,
        pub zone: String,
        pub weight: f64,
        /// The positions of its tokens, if the scenario gives them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub tokens: Option<Vec<f64>>,
        /// Where a real node accepts connections. Empty if it accepts none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub address: Option<String>,
        /// A real node's id.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub id: Option<u32>,
    }

    /// A network partition.
    #[derive(serde::Deserialize)]
    pub struct Cut {
        pub from: Vec<u32>,
        pub to: Vec<u32>,
        pub one_way: bool,
    }

    /// A membership change (§4.8.1).
    pub struct Change {
        pub node: String,
        pub version: u64,
        pub change: ChangeKind,
        pub at_ms: f64,
        /// The node that recorded the change. `at_ms` is by its clock.
        pub by: String,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum ChangeKind {
        Joined,
        Left,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum NodeState {
        Up,
        Crashed,
        Paused,
        Left,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum BelievedState {
        Up,
        Suspected,
    }

    /// The simulator knows each node's state. A real node has only its failure detector.
    #[serde(untagged)]
    pub enum NodeStatus {
        Actual(NodeState),
        Believed(BelievedState),
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum DiskHealth {
        Well,
        Full,
        Failing,
        Slow,
    }

    /// What a node stores and believes. A real node reports empty lists for other nodes.
    pub struct NodeView {
        pub name: String,
        pub index: u32,
        pub state: NodeStatus,
        /// Whether a real node is describing itself.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub own: Option<bool>,
        pub disk_lost: bool,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub disk: Option<DiskHealth>,
        /// Null while the node is down.
        pub incarnation: Option<u32>,
        pub partitions: usize,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub zone: Option<String>,
        /// Newest first.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub history: Option<Vec<Change>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub slow_factor: Option<f64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub queue: Option<usize>,
        /// Writes that are acknowledged but not yet durable (§6.1).
        #[serde(skip_serializing_if = "Option::is_none")]
        pub buffered: Option<usize>,
        pub keys: Vec<StoredKey>,
        pub hints: Vec<StoredHint>,
        pub suspects: Vec<Suspicion>,
        pub suspected_by: Vec<String>,
        /// The pending operations that this node coordinates.
        pub coordinating: Vec<String>,
        /// The suspicion level of each other node, under the phi accrual detector.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub phi: Option<Entries<Decimal>>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub yields: Option<Throttle>,
    }

    pub struct StoredKey {
        pub key: Value,
        pub versions: Vec<Version>,
    }

    pub struct StoredHint {
        #[serde(rename = "for")]
        pub target: String,
        pub key: Value,
        pub versions: Vec<Version>,
    }

    pub struct Suspicion {
        pub node: String,
        pub why: SuspicionReason,
        pub since_ms: f64,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum SuspicionReason {
        Silent,
        #[serde(rename = "stale heartbeat")]
        StaleHeartbeat,
    }

    /// The time slices that admission control leaves to background work (§6.5).
    pub struct Throttle {
        pub slices: u32,
        pub of: u32,
        /// Requests in the last minute.
        pub requests: u64,
        pub late: u64,
    }

    /// What the other nodes believe about one node.
    pub struct Belief {
        pub about: u32,
        pub truth: NodeState,
        /// How many other nodes know it.
        pub others: usize,
        pub wrong: usize,
        /// All of them or, in a large ring, a few that are wrong.
        pub by: Vec<Believer>,
    }

    pub struct Believer {
        pub node: u32,
        pub belief: Opinion,
        pub wrong: bool,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum Opinion {
        Up,
        Suspect,
    }

    /// What a join or a leave would move.
    pub struct Plan {
        /// Identifies the membership view for which the plan is valid.
        pub digest: String,
        pub moves: Vec<Move>,
        pub keys: u64,
        pub bytes: u64,
    }

    pub struct Move {
        /// The partition's number after the change.
        pub partition: u32,
        pub from: String,
        pub to: String,
        pub keys: u64,
        pub bytes: u64,
    }
}
