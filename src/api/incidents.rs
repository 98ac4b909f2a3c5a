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

    /// The faults that a real ring's members have reported. A time of 0 means never.
    #[derive(Default)]
    pub struct FaultHistory {
        /// Oldest first, as are the incidents.
        pub actions: Vec<RunAction>,
        pub incidents: Vec<Incident>,
        /// When a node last went down, fell silent or came back, or the network last changed.
        pub fault_ms: f64,
        /// Until when the reports show that no node knew of the latest join or removal.
        pub former_members_ms: f64,
        /// The member that left last.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub departure: Option<Departure>,
    }

    pub struct Departure {
        pub node: String,
        pub at: f64,
    }

    /// What is new in the reports of a real ring's members.
    #[derive(Default, PartialEq)]
    pub struct FaultChange {
        /// The members that have just gone down, or fallen silent.
        pub victims: Vec<String>,
        /// Whether there are victims, or the network was whole and is partitioned.
        pub begins_fault: bool,
        pub has_departure: bool,
        /// Whether a member's state, the membership or the network has changed after the start.
        pub has_other_states: bool,
        /// Whether that is an action. A move to another window is none.
        pub is_action: bool,
        /// Whether a network partition has begun or ended.
        pub has_other_cut: bool,
        /// Whether an incident has begun with a recovery of its own, and new counts of outcomes.
        pub restarts_counts: bool,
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
