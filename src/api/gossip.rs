//! How news of one node reaches the others. A real node is given by its id, and a simulated one by
//! its index.

use crate::api::news::LearnedBy;
use crate::api::{Cut, NodeState};

api! {
    /// Both are zero if none is known. The number starts again in each incarnation.
    #[derive(Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
    pub struct Heartbeat {
        pub incarnation: u32,
        pub number: u32,
    }

    /// Identifies an exchange without a clock, by the node that began it and its heartbeat then.
    #[derive(Copy, PartialEq, Eq)]
    pub struct GossipCall {
        pub caller: u32,
        pub heartbeat: Heartbeat,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum GossipEventKind {
        Heartbeat,
        /// The node has called the other outside a gossip round.
        Greeting,
        Join,
        Leave,
        Suspect,
        Trust,
    }

    #[derive(Copy, PartialEq)]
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
    }

    #[derive(Copy)]
    pub struct GossipRules {
        pub interval_ms: f64,
        /// Whether an old heartbeat causes a suspicion.
        pub judges_age: bool,
        /// Whether a phi threshold replaces `suspect_after_ms`.
        pub is_adaptive: bool,
        pub suspect_after_ms: f64,
    }

    /// What one real node has recorded.
    pub struct GossipReport {
        pub rules: GossipRules,
        pub events: Vec<GossipEvent>,
        pub next_event: u64,
    }

    /// The simulated machines and the network, from a time on.
    pub struct GossipFaults {
        pub at_ms: f64,
        pub machines: Vec<NodeState>,
        pub cuts: Vec<Cut>,
    }

    /// What all simulated nodes have recorded.
    pub struct GossipTrace {
        pub rules: GossipRules,
        pub events: Vec<GossipEvent>,
        pub faults: Vec<GossipFaults>,
    }
}
