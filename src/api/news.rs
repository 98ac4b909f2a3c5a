//! What a node has learned about another, and how. Nodes are given by their index.

api! {
    #[derive(Copy, PartialEq, Eq, serde::Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum NewsKind {
        Join,
        Leave,
        /// The node suspects the other.
        Failure,
        /// The node no longer suspects the other.
        Recovery,
    }

    #[derive(Copy, PartialEq, Eq, serde::Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum LearnedBy {
        /// A peer has told it in a gossip exchange.
        Gossip,
        /// Gossip has brought no newer heartbeat for too long.
        OldHeartbeat,
        /// Its own requests have timed out.
        Timeout,
        /// Its own probe was answered.
        Probe,
        /// From a message of a request, a transfer or a repair.
        Traffic,
        /// It has recorded the change of membership itself.
        Command,
    }

    #[derive(Copy, PartialEq)]
    pub struct Learning {
        pub at_ms: f64,
        pub node: u32,
        pub kind: NewsKind,
        pub about: u32,
        pub by: LearnedBy,
        /// The teller. Only gossip has one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub from: Option<u32>,
        /// Whether a greeting has begun the teller's exchange, and not a round of gossip.
        pub is_greeting: bool,
    }

    /// Which of the running nodes know one piece of news.
    pub struct NewsSpread {
        pub kind: NewsKind,
        /// The same thing has happened to all of these.
        pub about: Vec<u32>,
        /// For each node that knows it: when and how it has learned it. Oldest first.
        pub informed: Vec<Learning>,
        pub uninformed: Vec<u32>,
    }
}
