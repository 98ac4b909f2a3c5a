//! How news of one node reaches the others. A real node is given by its id, and a simulated one by
//! its index.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::api::Cut;
use crate::api::news::LearnedBy;

api! {
    /// Both are zero if none is known. The number starts again in each incarnation.
    #[derive(Copy, Default, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
    pub struct Heartbeat {
        pub incarnation: u32,
        pub number: u32,
    }

    /// Identifies an exchange without a clock, by the node that began it and its heartbeat then.
    #[derive(Copy, PartialEq, Eq, Deserialize)]
    pub struct GossipCall {
        pub caller: u32,
        pub heartbeat: Heartbeat,
    }

    #[derive(Copy, Default, PartialEq, Eq, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum GossipEventKind {
        #[default]
        Heartbeat,
        /// The node has called the other outside a gossip round.
        Greeting,
        /// The node has delivered a hinted replica to the other.
        Delivery,
        Join,
        Leave,
        Suspect,
        Trust,
    }

    /// How news has reached a node. `message` is any other, or one whose sender has not reported it.
    #[derive(Copy, Default, PartialEq, Eq, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Means {
        Gossip,
        Greeting,
        Probe,
        Message,
        Command,
        #[default]
        Unrecorded,
    }

    #[derive(Default, PartialEq, Deserialize)]
    pub struct GossipEvent {
        pub at_ms: f64,
        pub node: u32,
        pub kind: GossipEventKind,
        pub about: u32,
        /// The newest heartbeat of `about` that the node has afterwards.
        pub heartbeat: Heartbeat,
        /// Absent for a heartbeat that the node had before it was watched.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub by: Option<LearnedBy>,
        /// The sender of the message that carried the news.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub from: Option<u32>,
        /// The exchange of that message, or the one that a greeting begins.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub call: Option<GossipCall>,
        /// The key of a delivery.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub key: Option<String>,
        /// The observer adds it, because only the caller knows a greeting from gossip.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub means: Option<Means>,
    }

    #[derive(Copy, Deserialize)]
    pub struct GossipRules {
        pub interval_ms: f64,
        /// Whether an old heartbeat causes a suspicion.
        pub judges_age: bool,
        /// Whether a phi threshold replaces `suspect_after_ms`.
        pub is_adaptive: bool,
        pub suspect_after_ms: f64,
    }

    /// A row of a node's table of heartbeats.
    #[derive(Copy, Deserialize)]
    pub struct HeartbeatRow {
        pub node: u32,
        pub heartbeat: Heartbeat,
        /// The time since a newer heartbeat or a response arrived.
        pub age_ms: f64,
        pub is_suspected: bool,
    }

    /// An exchange that a node has begun, in a gossip round or as a greeting.
    #[derive(Copy, Deserialize)]
    pub struct GossipExchange {
        pub from: u32,
        pub to: u32,
        pub age_ms: f64,
        /// By the clock of `from`. It tells an exchange from the others of one incarnation.
        #[serde(default)]
        pub began_ms: f64,
        pub is_greeting: bool,
    }

    /// What an observer asks of one real node.
    #[serde(rename_all = "camelCase")]
    pub struct GossipQuery {
        /// The nodes whose heartbeats it is to record.
        pub about: Vec<u32>,
        pub incarnation: f64,
        pub from_event: u64,
        pub has_tables: bool,
        /// Without the tables: asks for the node's latest rounds of gossip that were answered.
        pub has_exchanges: bool,
    }

    /// What one node has recorded. Ages are measured by its own clock, which a hold stops.
    #[derive(Deserialize)]
    pub struct GossipReport {
        pub rules: GossipRules,
        pub heartbeat: Heartbeat,
        pub events: Vec<GossipEvent>,
        pub next_event: u64,
        /// These two are empty unless the query asks for them.
        pub heartbeats: Vec<HeartbeatRow>,
        pub exchanges: Vec<GossipExchange>,
    }

    /// `unknown` is a real node that does not report, and `left` may also be yet to join.
    #[derive(Copy, PartialEq, Eq, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Absence {
        Crashed,
        Paused,
        Left,
        Unknown,
    }

    /// The faults in effect from a time on.
    #[derive(Default, Deserialize)]
    pub struct GossipFaults {
        #[cfg_attr(target_arch = "wasm32", tsify(type = "'faults'"))]
        pub kind: String,
        pub at_ms: f64,
        /// By the node's number.
        #[cfg_attr(target_arch = "wasm32", tsify(type = "Record<number, Absence>"))]
        pub down: BTreeMap<String, Absence>,
        pub cuts: Vec<Cut>,
    }

    #[serde(untagged)]
    pub enum GossipEntry {
        Event(GossipEvent),
        Faults(GossipFaults),
    }

    /// What one node thinks of a followed node at a time.
    #[derive(Default)]
    pub struct NodeOpinion {
        pub node: u32,
        pub at_ms: f64,
        /// False until the node has reported its opinion, and the caller any exchange that changed it.
        pub is_reported: bool,
        /// How old its news of that node is, if it has any.
        pub age_ms: Option<f64>,
        /// The event that began its suspicion.
        pub suspicion: Option<GossipEvent>,
        /// The event that ended its suspicion after the failure.
        pub trust: Option<GossipEvent>,
        /// When it last delivered a hinted replica of the followed key to that node.
        pub delivered_ms: Option<f64>,
    }

    /// The next part of the record about one node. A cause comes before its effect.
    #[derive(Default)]
    pub struct GossipTrace {
        pub entries: Vec<GossipEntry>,
        /// The time up to which the record is now complete.
        pub to_ms: f64,
        /// Absent until a node has reported them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub rules: Option<GossipRules>,
        /// Each change of an opinion, in a simulated run that follows a key.
        pub opinions: Vec<NodeOpinion>,
    }
}
