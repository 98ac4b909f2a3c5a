//! Operations, messages, log events and their explanations.

use super::{Value, Version};

api! {
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum OpKind {
        Put,
        Get,
        Delete,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum Outcome {
        Pending,
        Ok,
        Refused,
        Timeout,
    }

    /// A client's operation.
    pub struct OpView {
        pub id: String,
        /// The name of the client that made the request, if it has one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub client: Option<String>,
        pub kind: OpKind,
        pub key: String,
        /// Null if no node was up.
        pub via: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub coordinator: Option<String>,
        /// The earlier operation whose context was passed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub context: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub value: Option<String>,
        pub started_ms: f64,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub latency_ms: Option<f64>,
        pub outcome: Outcome,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub error: Option<String>,
        /// Whether a failed operation certainly had no effect.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub definite: Option<bool>,
        /// Set if it has failed without a word from `via`, which was down or did not respond in time.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub is_unanswered: Option<bool>,
        /// Set if a real node's response has exceeded a packet.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub is_too_large: Option<bool>,
        pub need: u32,
        pub got: usize,
        pub answers: Vec<Answer>,
        pub versions: Vec<Version>,
        /// The ids of the versions that a write has made, acknowledged or not: one for each of its
        /// coordinators. Absent for a get, and if real nodes have not reported it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub made: Option<Vec<String>>,
        /// The read missed a write that was acknowledged before it began.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub stale: Option<bool>,
    }

    /// A replica's acknowledgement.
    pub struct Answer {
        pub node: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub stands_in_for: Option<String>,
        pub at_ms: f64,
    }

    /// The type of a log event. The JSON spellings, such as `hint-stored`, are stable.
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum EventKind {
        Send,
        Deliver,
        Lost,
        Timer,
        Client,
        Answer,
        View,
        Fault,
        Idle,
        Expect,
        BufferLost,
        DiskFailed,
        Start,
        Coordinates,
        Forward,
        Durable,
        Acknowledged,
        StandIn,
        ClockCut,
        FalseDominance,
        HintStored,
        HintDelivered,
        ReadRepair,
        Suspect,
        Trust,
        Gossip,
        Joined,
        Left,
        Moved,
        Partitions,
        Received,
        Compared,
        Hashes,
        RecordSent,
        Mended,
        TreesRebuilt,
        Reaped,
        Overloaded,
        Slices,
        Rests,
    }

    pub struct LogEvent {
        pub id: u64,
        pub at_ms: f64,
        pub cause: Option<u64>,
        pub kind: EventKind,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub node: Option<u32>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub peer: Option<u32>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub op: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub key: Option<Value>,
        /// How many concurrent versions an up-to-date read returned, if more than one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub siblings: Option<usize>,
        pub notable: bool,
        /// A caption. Its wording may change.
        pub text: String,
    }

    /// One step of a run: a request, a fault or a change of belief.
    pub struct BeatView {
        pub from_ms: f64,
        pub to_ms: f64,
        pub about: BeatSubject,
        /// One caption for all events, if they repeat each other.
        pub text: Option<String>,
        pub events: Vec<u64>,
        /// When each message was sent, and when it arrived or was lost.
        pub messages: Vec<[f64; 2]>,
    }

    /// Empty if the step is about the whole ring.
    pub struct BeatSubject {
        #[serde(skip_serializing_if = "Option::is_none")]
        pub key: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub node: Option<u32>,
    }

    /// A chain of causes, oldest first.
    pub struct Why {
        pub sentences: Vec<Sentence>,
        /// Earlier causes are no longer in the log.
        pub cut_short: bool,
    }

    pub struct Sentence {
        pub event: u64,
        pub at_ms: f64,
        pub text: String,
    }

    pub struct Fault {
        pub kind: &'static str,
        pub text: String,
        pub from_ms: f64,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub node: Option<String>,
        /// Absent while the end is unknown.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub to_ms: Option<f64>,
    }

    /// A message that has not arrived.
    pub struct MessageView {
        pub from: u32,
        pub to: u32,
        /// The kind as a scenario names it.
        pub kind: &'static str,
        /// Its position among messages of this kind on this link, from 1.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub nth: Option<usize>,
        pub sent_ms: f64,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub arrives_ms: Option<f64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub versions: Option<Vec<Version>>,
        /// The event that sent it.
        pub id: u64,
        pub is: MessageState,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub held_ms: Option<f64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub text: Option<String>,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum MessageState {
        Flying,
        Held,
        Lost,
    }

    /// The sequence diagram of one operation.
    pub struct Sequence {
        pub op: OpView,
        pub hops: Vec<Hop>,
        pub notes: Vec<Redirect>,
        /// The first messages are no longer in the log.
        pub cut_short: bool,
    }

    pub struct Hop {
        /// The event that sent the message.
        pub id: u64,
        pub from: u32,
        pub to: u32,
        pub kind: u8,
        pub sent_ms: f64,
        pub ends_ms: f64,
        pub end: HopEnd,
        /// The fraction of the distance that it travelled.
        pub part: f64,
        pub text: String,
        #[serde(rename = "for")]
        #[serde(skip_serializing_if = "Option::is_none")]
        pub hint_for: Option<u32>,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum HopEnd {
        Due,
        Arrived,
        Lost,
        Held,
    }

    /// A node forwarded the request, or replaced a silent replica with a fallback node.
    pub struct Redirect {
        pub id: u64,
        pub at_ms: f64,
        pub node: u32,
        pub to: u32,
        pub silent: Option<u32>,
    }
}
