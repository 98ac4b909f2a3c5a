//! What a real node reports to an observer. Nodes are identified by their ids.

use super::check::JournalDamage;
use super::news::LearnedBy;
use super::zones::ZoneStatus;
use super::{Bytes, EventKind, Membership, OpKind, Outcome, PeerRing, Value, Version};

api! {
    /// The state of a running node, and its events since the observer's previous request.
    pub struct NodeReport {
        /// By the node's own clock, like the times of its events.
        pub now_ms: f64,
        pub membership: Membership,
        pub is_refilling: bool,
        pub keys: usize,
        pub deleted_keys: usize,
        pub hints: usize,
        /// Client requests since the node started.
        pub requests: u64,
        pub suspects: Vec<u32>,
        /// Nodes with different wire versions do not connect.
        pub wire_version: u16,
        pub stranded: Option<Stranded>,
        pub view_digest: String,
        /// Null if the observer has this view already.
        pub view: Option<ReportedView>,
        pub key: Option<KeyReport>,
        pub events: Vec<TraceEvent>,
        /// The id from which to request events next time.
        pub next_event: u64,
    }

    /// Partitions whose only replicas are on leaving nodes that are down.
    pub struct Stranded {
        pub nodes: Vec<StrandedNode>,
        pub partitions: usize,
    }

    pub struct StrandedNode {
        pub id: u32,
        pub name: String,
    }

    /// The partitions that the forced removal of the node `removed` has given up.
    pub struct Abandoned {
        pub removed: u32,
        /// The names of the nodes that held their only complete replicas.
        pub nodes: Vec<String>,
        pub partitions: u32,
    }

    /// The part of a node's status that [`RingStatus`](super::RingStatus) lacks.
    pub struct StatusDetails {
        pub quorum: &'static str,
        pub read_repair: FlagOrWord,
        pub partitioning: PartitioningSetting,
        pub wire_version: u16,
        pub stranded: Option<Stranded>,
        /// The members that are not suspected, but have not responded since this node started.
        pub unheard: Vec<String>,
        pub journal_damage: Option<JournalDamage>,
        pub conflicts: Vec<Conflict>,
        /// Whether the node refuses requests because of those conflicts.
        pub is_cut_off: bool,
        /// Empty in a ring without zones.
        pub zones: Vec<ZoneStatus>,
        /// Why the ring refuses or ignores the zone that this node was started with.
        pub zone_error: Option<String>,
    }

    /// A node that cannot connect to this one, because its settings or its release differ.
    pub struct Conflict {
        pub id: u32,
        pub name: String,
        pub reason: String,
    }

    /// The decision about a member's removal.
    pub struct RemovalResult {
        pub node: u32,
        pub refusal: Option<String>,
    }

    /// Why replicas did not store a write.
    #[serde(tag = "kind", rename_all = "kebab-case")]
    pub enum WriteRefusal<'a> {
        FullDisks { nodes: Vec<String> },
        RefusedKey { key: Bytes<'a>, nodes: Vec<String> },
    }

    /// What the nodes of a ring refuse to store, as far as one of them knows.
    pub struct RingRefusals<'a> {
        pub full: Vec<FullNode>,
        pub keys: Vec<RefusedKey<'a>>,
        /// Whether another node refuses more keys than it has reported.
        pub has_more: bool,
    }

    pub struct FullNode {
        pub id: u32,
        pub name: String,
        pub cause: FullCause,
        /// The storage limit, if that is the cause.
        pub limit_mib: Option<u32>,
        /// Whether deleting its keys would free at least half of what it stores.
        pub deleting_helps: bool,
    }

    /// Why a node is full.
    #[serde(rename_all = "kebab-case")]
    pub enum FullCause {
        Limit,
        LowSpace,
        NoSpace,
    }

    /// A key whose siblings together exceed the limits, and the nodes that refuse some of them.
    pub struct RefusedKey<'a> {
        pub key: Bytes<'a>,
        pub nodes: Vec<String>,
    }

    /// As a scenario's `config` writes it.
    pub struct PartitioningSetting {
        pub strategy: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub tokens_per_node: Option<u32>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub partitions: Option<u32>,
    }

    /// A node's members and token map.
    pub struct ReportedView {
        pub ring: PeerRing,
        /// A view that supersedes another has a higher revision.
        pub revision: u64,
        /// The names of all nodes that have ever been members.
        pub used_names: Vec<String>,
        pub settings: RingSettings,
    }

    /// What all nodes of a ring must agree on, as a scenario's `config` writes it.
    pub struct RingSettings {
        pub n: usize,
        pub r: usize,
        pub w: usize,
        pub versioning: String,
        pub quorum: &'static str,
        pub read_repair: FlagOrWord,
    }

    #[serde(untagged)]
    pub enum FlagOrWord {
        Flag(bool),
        Word(&'static str),
    }

    /// What the coordinator knows of a write that it has just acknowledged.
    pub struct Receipt {
        /// The nodes whose acknowledgements made up the quorum. Empty if that is no longer known.
        pub nodes: Vec<String>,
        /// The latest timestamp in the write's vector clock, in milliseconds since 1970.
        pub timestamp_ms: f64,
    }

    /// Where a node places a key, and what it stores of it.
    pub struct KeyReport {
        pub key: String,
        /// The key's position as a fraction of the circle.
        pub angle: f64,
        pub partition: u32,
        /// The first N nodes of the preference list.
        pub replicas: Vec<u32>,
        pub copies: Vec<ReportedCopy>,
    }

    /// A replica, or a hinted replica.
    pub struct ReportedCopy {
        pub hint_for: Option<u32>,
        pub versions: Vec<ReportedVersion>,
        /// How many further siblings there are.
        pub omitted: usize,
    }

    /// A version whose value is cut to 200 bytes.
    pub struct ReportedVersion {
        /// Identifies the version on every node. `newestVersions` compares these.
        pub stamp: String,
        pub version: Version,
    }

    pub struct TraceEvent {
        pub id: u64,
        pub at_ms: f64,
        /// The same on all nodes for the events of one request, handoff or repair.
        pub exchange: Option<String>,
        pub detail: TraceDetail,
    }

    #[serde(tag = "type", rename_all = "kebab-case")]
    pub enum TraceDetail {
        /// A client's request arrives. `number` counts the node's requests.
        Request { number: u64, op: OpKind, key: Value, value: Option<Value> },
        /// The node coordinates a request that needs this many acknowledgements.
        Quorum { need: u32 },
        Acknowledgement { node: u32, stands_in_for: Option<u32> },
        /// The response leaves. `found` is the result of a get.
        Response {
            outcome: Outcome,
            latency_ms: f64,
            error: Option<String>,
            found: Option<ReportedCopy>,
        },
        Send { message: TracedMessage },
        Receive { message: TracedMessage },
        Change { key: Value, before: Vec<ReportedCopy>, after: Vec<ReportedCopy> },
        /// `source` is the message that caused the event.
        Notice {
            kind: EventKind,
            about: Option<u32>,
            source: Option<TracedMessage>,
            /// How the node has learned a piece of news.
            #[serde(skip_serializing_if = "Option::is_none")]
            by: Option<LearnedBy>,
        },
    }

    pub struct TracedMessage {
        /// The receiver of a sent message, or the sender of a received one.
        pub peer: u32,
        /// The same numbers as in an animation frame.
        pub kind: u8,
        pub key: Option<Value>,
        pub hint_for: Option<u32>,
    }

    /// A message of a request or a handoff, inside a packet.
    pub struct PacketMessage {
        /// The same id as in the events that it causes.
        pub exchange: String,
        pub message: TracedMessage,
    }
}
