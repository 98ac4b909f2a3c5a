//! How busy a simulated ring is, and what it has served with each number of nodes.

api! {
    /// Shares and rates are averages over about the last two seconds.
    pub struct RingLoad {
        /// By node: the share of the time in which its machine was working.
        pub busy: Vec<f64>,
        /// Set while more than a few requests fail at nodes whose queues are slow or full.
        pub overloaded_since_ms: Option<f64>,
        /// The share of the requests that clients asked for, as in [`SizeResult`], that was served.
        pub served_share: f64,
        /// Since the traffic last changed, in the order of time.
        pub sizes: Vec<SizeResult>,
    }

    /// The requests during a time without faults and transfers.
    #[derive(Copy)]
    pub struct SizeResult {
        pub nodes: u32,
        pub for_ms: f64,
        pub served: u32,
        /// Includes the write that a shopper did not send, because the read before it had failed.
        pub asked: u32,
    }

    /// The replicas of keys that the latest joins and removals give to other nodes.
    #[derive(Default)]
    pub struct Rebalancing {
        pub moved: u32,
        pub waiting: u32,
        /// The replicas that earlier rebalancings of the same incident have moved.
        pub moved_earlier: u32,
        /// The replicas of all keys, including those that stay.
        pub replicas: u32,
        pub routes: Vec<ReplicaMoves>,
    }

    /// The replicas that one node takes over from another.
    pub struct ReplicaMoves {
        /// Null if the keys had fewer than N replicas.
        pub from: Option<String>,
        pub to: String,
        /// How many of them have arrived.
        pub moved: u32,
    }
}
