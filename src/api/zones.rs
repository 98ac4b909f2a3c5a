//! The zones of a real ring, as `ring status` and `ring health` report them.

api! {
    pub struct ZoneStatus {
        pub name: String,
        /// The names of its members, sorted.
        pub members: Vec<String>,
        /// The partitions that each of its nodes replicates, if the ring is as even as it can be.
        pub partitions_per_node: u32,
        /// Whether that is over 1.5 times as many as in another zone, because it has few nodes.
        pub is_overloaded: bool,
        /// The partitions that have no replica in another zone.
        pub sole_partitions: u32,
        /// The fewest replicas that any partition has in other zones.
        pub replicas_elsewhere: u32,
        /// An earlier zone whose name differs only in case, spacing or Unicode form. Concurrent
        /// joins can create one.
        pub resembles: Option<String>,
    }

    /// What the loss of a zone depends on, besides the placement of replicas.
    pub struct ZoneLoss {
        /// Whether every key would survive the loss of any one zone, the remaining members would
        /// reach each other, and none was started in another zone. Null if that is not known.
        pub is_tolerated: Option<bool>,
        pub relays: Vec<ZoneRelay>,
        pub misplaced: Vec<MisplacedNode>,
        /// The running members that reach another only through a node outside the ring.
        pub unchecked: Vec<String>,
    }

    /// A zone without which some members of other zones cannot reach each other.
    pub struct ZoneRelay {
        pub zone: String,
        pub nodes: Vec<String>,
        /// Those of them that advertise an address. Browser tabs have none, and need a relay.
        pub undialled: Vec<String>,
    }

    /// A member that was started with another zone than the ring has for it.
    pub struct MisplacedNode {
        pub name: String,
        pub zone: String,
        pub started_in: String,
    }
}
