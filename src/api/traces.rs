//! What the observer has recorded of a part of a run. A simulated node is given by its index, a real
//! one by its id, and a version by its index in [`KeyTrace::versions`].

use super::outcomes::RequestOutcome;
use super::value::Entries;

api! {
    /// A request that a search has found.
    pub struct Example {
        pub op: usize,
        pub key: String,
        pub started_ms: f64,
        /// The count after this request.
        pub ordinal: u32,
        /// The count before this request, which is the ordinal of the previous example.
        pub earlier: u32,
        /// Among stale reads: the ordinals of the latest few that simply returned an older version.
        pub plain: Vec<u32>,
    }

    /// What has brought a version to a node, or taken it away.
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum ChangeReason {
        /// The node stored it before it was observed.
        Earlier,
        Write,
        Handoff,
        ReadRepair,
        AntiEntropy,
        Transfer,
        GarbageCollection,
        /// It was not durable when the node crashed.
        Crash,
        LostDisk,
        Backup,
    }

    /// Everything that happened to one key during some time.
    #[derive(Default)]
    pub struct KeyTrace {
        pub key: String,
        pub from_ms: f64,
        pub to_ms: f64,
        /// Whether it ends early, because it has reached its size limit.
        pub is_truncated: bool,
        pub versions: Vec<TracedVersion>,
        pub placements: Vec<TracedPlacement>,
        /// In the order of time.
        pub changes: Vec<TracedChange>,
        /// The requests that began during this time.
        pub requests: Vec<TracedRequest>,
        /// The acknowledged writes that no other supersedes, at the end.
        pub due: Vec<u32>,
        pub findings: Vec<Finding>,
    }

    /// What a trace has established. A story may rule something out only with such evidence.
    #[derive(PartialEq)]
    #[serde(tag = "is", rename_all = "snake_case")]
    pub enum Finding {
        /// During the whole trace there was no fault, rush, change of membership or recovery.
        NoFault,
        /// Two visits wrote the key, and each had begun before the other's write ended.
        OverlappingVisits { writes: [usize; 2] },
        /// Several coordinators have each made a version of one write.
        RepeatedWrite { op: usize, coordinators: Vec<u32> },
        /// The read lacks no due write, and none can have been lost or discarded unnoticed.
        CompleteRead { op: usize },
    }

    pub struct TracedVersion {
        /// As in [`Version::id`](super::Version::id).
        pub id: String,
        /// The beginning of its value. Null for a tombstone.
        pub value: Option<String>,
        /// When it was written, by its coordinator's clock.
        pub stamp_ms: f64,
        /// The highest counter of each actor. It omits the gaps of a dotted clock.
        pub clock: Entries<u64>,
        /// The event that made it, such as `B:3`.
        pub dot: String,
        /// It supersedes these versions, and whatever they supersede.
        pub supersedes: Vec<u32>,
    }

    pub struct TracedPlacement {
        pub at_ms: f64,
        pub replicas: Vec<u32>,
    }

    /// What a node stores from now on: as its own replica, or as a hint for another node.
    pub struct TracedChange {
        pub at_ms: f64,
        pub node: u32,
        pub hint_for: Option<u32>,
        pub versions: Vec<u32>,
        pub reason: ChangeReason,
        /// The other node that took part, if there was one.
        pub peer: Option<u32>,
        /// That node or, if it has only passed on a read's response, the replica that had the version.
        pub source: Option<u32>,
    }

    /// A node's replica of a key, or its hint for another node, has changed other than by a write.
    pub struct CopyChange {
        pub key: String,
        pub at_ms: f64,
        pub node: u32,
        pub hint_for: Option<u32>,
        pub reason: ChangeReason,
        /// The node that has sent the record, or whose acknowledgement lets it be dropped.
        pub peer: Option<u32>,
        pub is_removed: bool,
        /// Whether the node is refilling a lost disk.
        pub is_refill: bool,
        /// Present for anti-entropy.
        pub range: Option<RangeRepair>,
    }

    /// How many records of a range an exchange has sent to a node, which now has `keys` in it.
    #[derive(Copy)]
    pub struct RangeRepair {
        pub sent: u32,
        pub keys: u32,
    }

    #[derive(Default)]
    pub struct TracedRequest {
        /// The number that its messages carry in a frame.
        pub op: usize,
        /// Null for a request of a workload.
        pub name: Option<String>,
        pub client: Option<String>,
        pub is_read: bool,
        /// The beginning of a put's value.
        pub value: Option<String>,
        /// The request whose context a write passes, if that is known.
        pub context_of: Option<usize>,
        /// R or W.
        pub need: u32,
        pub started_ms: f64,
        /// The node that the client contacted. Null if none was up.
        pub via: Option<u32>,
        pub coordinator: Option<u32>,
        pub forwards: Vec<TracedCall>,
        /// A coordinator that reads or stores its own copy calls itself.
        pub calls: Vec<TracedCall>,
        /// The replicas that were suspected by a node that handled it. For a refusal, any nodes.
        pub suspicions: Vec<TracedSuspicion>,
        pub finished_ms: Option<f64>,
        pub outcome: Option<RequestOutcome>,
        /// Why it has failed. Empty if it has not.
        pub error: String,
        /// Whether it has failed and certainly had no effect.
        pub is_refused: bool,
        /// As in [`OpView::is_unanswered`](super::OpView::is_unanswered).
        pub is_unanswered: bool,
        /// The queue of the node `via`, if that was slow or full when the request failed.
        pub backlog: Option<Backlog>,
        /// The nodes whose responses counted toward R or W.
        pub quorum: Vec<u32>,
        /// What a read has returned, or a write has made.
        pub versions: Vec<u32>,
        /// The due writes that a read lacks.
        pub lacks: Vec<u32>,
        /// A stored version that no writer of the read's versions saw. It is a due write, or descends
        /// from one, although the versioning may take it for superseded.
        pub unseen: Option<u32>,
        pub returned: Vec<ReturnedItem>,
    }

    pub struct Backlog {
        pub inputs: u32,
        /// How long they take to handle.
        pub delay_ms: f64,
        pub is_full: bool,
    }

    /// A message that asks a node to read, store or coordinate.
    #[derive(Default)]
    pub struct TracedCall {
        pub from: u32,
        pub node: u32,
        pub fallback_for: Option<u32>,
        pub sent_ms: f64,
        pub lost_ms: Option<f64>,
        /// When the response was counted, or when a forwarded write arrived.
        pub answered_ms: Option<f64>,
        /// When a response without a version arrived. It may be counted later, or never.
        pub empty_ms: Option<f64>,
        /// When the caller gave up waiting for a response.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub timed_out_ms: Option<f64>,
        pub is_refused: bool,
        /// The node's response to a read.
        pub versions: Vec<u32>,
    }

    pub struct TracedSuspicion {
        pub node: u32,
        pub whom: u32,
        pub since_ms: f64,
    }

    /// An item that is in a cart again.
    pub struct ReturnedItem {
        pub name: String,
        /// When its checkout was acknowledged.
        pub bought_ms: f64,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum RecoveryWork {
        Handoff,
        /// By read repair or anti-entropy.
        Repair,
        Transfer,
    }

    /// Records have reached the node `to`.
    pub struct RecoveryEvent {
        pub at_ms: f64,
        pub work: RecoveryWork,
        pub from: u32,
        pub to: u32,
        /// Always 1, except for a transfer.
        pub records: u32,
        /// Where a transferred range starts and ends, as fractions of the circle.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub range: Option<(f64, f64)>,
    }

    #[derive(Default)]
    pub struct RecoveryTrace {
        pub from_ms: f64,
        pub events: Vec<RecoveryEvent>,
        /// When the ring was healthy again, which ends the trace.
        pub ended_ms: Option<f64>,
    }
}
