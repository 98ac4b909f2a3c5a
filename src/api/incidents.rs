//! The periods during which something disturbs a ring.

use super::actions::RunAction;

api! {
    /// Faults, rushes, joins and removals that overlap in time.
    pub struct Incident {
        pub from_ms: f64,
        /// Absent while one of them lasts.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub to_ms: Option<f64>,
        /// Its faults, joins, removals and lost disks, in the order in which they began. A node's
        /// fault ends with the node's removal.
        pub causes: Vec<RunAction>,
        pub rushes: Vec<Rush>,
    }

    /// A time during which the traffic stays above the shop's usual rate, however often it changes.
    #[derive(Copy)]
    pub struct Rush {
        pub from_ms: f64,
        /// Absent while it lasts.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub to_ms: Option<f64>,
        /// The highest rate, in requests a second.
        pub peak: u32,
        /// The first rate of the shop that was not zero.
        pub usual: u32,
        /// Whether the user began it. Otherwise it came with the scenario.
        pub is_own: bool,
    }
}
