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
}
