//! What a real node reports to an observer. Nodes are identified by their ids.

use super::check::JournalDamage;
use super::news::{LearnedBy, NewsKind};
use super::traces::ChangeReason;
use super::zones::ZoneStatus;
use super::{Bytes, Entries, Membership, OpKind, Outcome, PeerRing, Value, Version};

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
        /// The keys that the observer has named, in its order.
        pub named: Vec<KeyReport>,
        /// The events and those keys, encoded for `RingObserver`.
        pub observation: String,
        /// When each event happened.
        pub events_ms: Vec<f64>,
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
        /// Whether each node has one token, at a position that follows from its name.
        pub has_letter_tokens: bool,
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

    /// Some of a node's keys, in the order of the ring.
    pub struct KeyPage {
        pub keys: Vec<PagedKey>,
        /// Pass it for the next page. Null on the last.
        pub cursor: Option<String>,
    }

    pub struct PagedKey {
        pub key: Value,
        pub copies: Vec<ReportedCopy>,
    }

    /// What some nodes store of a key.
    pub struct KeyCopies {
        pub copies: Vec<NodeCopy>,
        /// The versions that no stored version supersedes.
        pub newest: Vec<Version>,
        /// The dot of each version by its id, if the ring uses dots.
        pub dots: Entries<String>,
        /// The nodes that may store more, or less, than they have reported.
        pub unreported: Vec<u32>,
    }

    pub struct NodeCopy {
        pub node: u32,
        pub hint_for: Option<u32>,
        pub versions: Vec<Version>,
    }

    /// A replica has received a version by read repair, anti-entropy or a transfer.
    pub struct Repair {
        pub at_ms: f64,
        pub reason: ChangeReason,
        pub node: u32,
        pub source: Option<u32>,
        pub was_empty: bool,
        /// Whether it had lost its copy with its disk.
        pub is_refill: bool,
        pub exchange: Option<String>,
    }

    /// What the nodes have reported of a request's effect.
    pub struct RequestFate {
        /// The ids of the versions that a write has made. Null if that has not been reported.
        pub made: Option<Vec<String>>,
        /// Whether a read lacks a write that was acknowledged before it began.
        pub is_stale: bool,
    }

    /// The path of a finished request, as in [`SampledRequest`](super::outcomes::SampledRequest).
    pub struct Route {
        pub op: usize,
        pub tag: Option<u32>,
        pub began_ms: f64,
        pub is_read: bool,
        pub is_failed: bool,
        pub node: u32,
        pub replicas: Vec<u32>,
        pub fallbacks: Vec<u32>,
        pub unreached: Vec<u32>,
    }

    /// A put that all its nodes have recorded.
    pub struct RecordedWrite {
        pub route: Route,
        pub key: String,
        pub value: String,
        pub via: u32,
        pub need: u32,
        pub latency_ms: f64,
        /// Whether the page has sent it without a client's name.
        pub is_shoppers: bool,
        pub steps: Vec<RequestStep>,
        /// The nodes whose acknowledgements have counted toward W.
        pub quorum: Vec<u32>,
        /// The nodes that have stored it, and whether one of them had a hint for the key before.
        pub stored: Vec<u32>,
        pub has_met_hint: bool,
    }

    /// A coordinator calls a node, or counts its acknowledgement.
    pub struct RequestStep {
        pub is_acknowledgement: bool,
        pub node: u32,
        pub fallback_for: Option<u32>,
        /// Whether the node is called in place of one that has timed out or refused.
        pub is_replacement: bool,
    }

    /// An event of a node, for the page's animation.
    pub struct Step {
        /// Orders the events of one node.
        pub id: u64,
        pub node: u32,
        /// By the page's clock.
        pub at: f64,
        /// The same on all nodes for the events of one request, handoff or repair.
        pub exchange: Option<String>,
        pub detail: StepDetail,
    }

    #[serde(tag = "type", rename_all = "kebab-case")]
    pub enum StepDetail {
        /// A client's request arrives.
        Request { op: OpKind, key: Value, value: Option<Value>, client: Option<String>, tag: Option<u32> },
        /// The node coordinates a request that needs this many acknowledgements.
        Quorum { need: u32 },
        Acknowledgement { node: u32, stands_in_for: Option<u32> },
        /// That node has not responded in time.
        Timeout { node: u32 },
        /// The response leaves, with what a get has found or a put has made.
        Response { outcome: Outcome, latency_ms: f64, error: Option<String>, versions: Vec<Version> },
        Send { message: TracedMessage },
        Receive { message: TracedMessage },
        Change { key: Value, hint_for: Option<u32>, reason: ChangeReason, peer: Option<u32> },
        News { kind: NewsKind, about: u32, by: LearnedBy },
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum MessageRole {
        Write,
        Read,
        Forward,
        /// A write for a fallback node.
        Hint,
        Handoff,
        ReadRepair,
        Acknowledgement,
        Refusal,
        /// To a read.
        Response,
        Other,
    }

    pub struct TracedMessage {
        /// The receiver of a sent message, or the sender of a received one.
        pub peer: u32,
        /// What an animation frame draws it as.
        pub kind: u8,
        pub role: MessageRole,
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
