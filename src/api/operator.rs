//! What a real node reports to its operator.

use super::{Bytes, RawVersion};

api! {
    /// The settings and members of a ring, and the state of the node that reports them.
    pub struct RingStatus {
        pub ring: String,
        pub n: usize,
        pub r: usize,
        pub w: usize,
        pub versioning: String,
        /// Sorted by name. Includes the nodes that were removed.
        pub members: Vec<MemberStatus>,
        pub moving_partitions: usize,
        /// The nodes that moving partitions wait for: those that are down, or else the receivers.
        pub waiting_for: Vec<String>,
        /// The reporting node. The remaining fields describe it.
        pub node: String,
        pub membership: Membership,
        /// The stored keys that have a value.
        pub keys: usize,
        /// The stored keys that have only tombstones.
        pub deleted_keys: usize,
        pub hints: usize,
        pub is_refilling: bool,
        /// The smallest number of nodes that a request for any key can count on.
        pub reachable_replicas: usize,
        /// Why the node cannot serve every read and write.
        pub problem: Option<String>,
    }

    /// One node of a ring, as another sees it.
    pub struct MemberStatus {
        pub name: String,
        pub id: u32,
        pub address: String,
        pub membership: Membership,
        pub is_up: bool,
        /// The partitions that it replicates.
        pub partitions: usize,
    }

    /// Whether a node belongs to its ring.
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum Membership {
        Joining,
        Member,
        Leaving,
        Removed,
    }

    /// The result of a scan: consecutive keys of the ring, or an error.
    #[derive(Default)]
    pub struct ScanPage<'a> {
        pub id: u32,
        pub error: Option<String>,
        /// Whether the error is that no replica of some partition responded.
        pub lacks_replica: bool,
        /// Whether the error is that the nodes have different views of the membership.
        pub is_rebalancing: bool,
        pub records: Vec<ScanRecord<'a>>,
        /// The keys that have only tombstones.
        pub tombstones: Vec<Bytes<'a>>,
        /// The key after which the next page begins.
        pub next: Option<Bytes<'a>>,
        /// The share of the ring up to the end of this page, from 0 to 1.
        pub progress: f64,
        /// The names of the nodes that were down.
        pub skipped: Vec<String>,
    }

    /// A key with its siblings.
    pub struct ScanRecord<'a> {
        pub key: Bytes<'a>,
        pub versions: Vec<RawVersion<'a>>,
    }
}
