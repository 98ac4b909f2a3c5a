//! The result of a health check of a real ring.

use super::Membership;
use super::health::{
    HealthReport, HealthStatus, HintGroup, KeyCounts, KeyMark, LostWrite, Outstanding, Suspecting,
};
use super::zones::{ZoneLoss, ZoneStatus};

api! {
    #[derive(Default)]
    pub struct RingCheck {
        pub status: HealthStatus,
        /// Why no check was possible, or why the reports do not suffice.
        pub problem: Option<String>,
        pub n: u32,
        pub members: u32,
        /// The keys that have a value.
        pub keys: KeyCounts,
        /// The keys that have only tombstones.
        pub deleted_keys: u32,
        /// The hinted replicas that were there when the check began, and when it ended.
        pub hints: u32,
        /// The partitions without a replica that responded. Their keys are not counted.
        pub offline_partitions: u32,
        /// False if too much differed, or the ring changed. The counts are then estimates.
        pub is_exact: bool,
        pub outstanding: Outstanding,
        /// The members, and the removed nodes that still store data.
        pub nodes: Vec<NodeCheck>,
        /// Empty in a ring without zones.
        pub zones: Vec<ZoneStatus>,
        /// Whether every key would survive the loss of any one zone. Null without zones, or if the
        /// replicas are spread well but the ring is not healthy, so that some may lack a write.
        pub survives_zone_loss: Option<bool>,
        /// Null without zones.
        pub zone_loss: Option<ZoneLoss>,
    }

    pub struct NodeCheck {
        pub name: String,
        pub membership: Membership,
        pub state: CheckedState,
        /// Why the node is not `up`.
        pub problem: Option<String>,
        pub keys: u32,
        pub deleted_keys: u32,
        /// The keys of which it is a replica, and lacks a version.
        pub lacks: u32,
        /// The hinted replicas that it stores for others.
        pub hints: u32,
        /// The members that it suspects, or has not heard from since it started.
        pub suspects: Vec<String>,
        pub has_other_view: bool,
        pub is_refilling: bool,
        pub is_full: bool,
        /// Its release or its settings keep it from connecting, so a restart alone does not help.
        pub is_incompatible: bool,
        pub journal_damage: Option<JournalDamage>,
    }

    /// The damage that a node has found in its journal since it started.
    #[derive(Copy, Default)]
    pub struct JournalDamage {
        /// The offset of the latest, in bytes.
        pub at: usize,
        pub count: u32,
        /// Damage at the start loses the records in it. Later damage is repaired from memory.
        pub was_found_at_start: bool,
        /// Whether a sound journal has replaced the damaged one.
        pub is_repaired: bool,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum CheckedState {
        Up,
        /// Its host says so, or it did not respond and a member suspects it.
        Down,
        /// It did not respond, and no member suspects it.
        Unknown,
    }

    /// What the page draws of a check. Nodes are given by their ids.
    #[derive(Default)]
    pub struct CheckPicture {
        pub hints: Vec<HintGroup>,
        pub suspicions: Vec<Suspecting>,
        /// Every key. Empty if there are too many, in which case `ranges` counts them.
        pub keys: Vec<KeyMark>,
        pub ranges: Vec<KeyCounts>,
        pub has_handoff: bool,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum WriteFate {
        Stored,
        Superseded,
        /// No node that responded has it, but another may.
        Offline,
        /// No node has it, or a version that supersedes it.
        Missing,
        Unknown,
    }

    /// An acknowledged put of the page.
    #[derive(serde::Deserialize)]
    pub struct PageWrite {
        pub key: String,
        pub value: String,
        pub client: Option<String>,
        pub context: String,
    }

    /// The page's writes that no longer exist, as in a `HealthReport`.
    pub struct PageLosses {
        pub lost: Vec<LostWrite>,
        pub discarded: Vec<LostWrite>,
    }

    /// The records that handoffs and transfers have moved at a node since it started.
    pub struct NodeRepairs {
        pub node: u32,
        /// Differs for each node, and for each of its starts.
        pub incarnation: String,
        pub handoff: u32,
        pub transfer: u32,
    }

    /// What a check has found that is new.
    pub struct CheckNews {
        pub lost: Vec<PageWrite>,
        /// Null unless the check describes the present ring.
        pub work: Option<MemberWork>,
    }

    /// What the members have done for a recovery. They are given by their indices.
    pub struct MemberWork {
        /// The hints that were delivered since the previous check, of those that a check had seen.
        pub delivered: Vec<HintGroup>,
        /// The records that each has received as a range's new replica, since the latest action.
        pub transferred: Vec<u32>,
    }

    /// The present health of a live ring, with what its latest check leaves open.
    pub struct CheckedHealth {
        pub report: HealthReport,
        pub n: u32,
        pub has_handoff: bool,
        /// The members on each side of a network partition.
        pub sides: Vec<Vec<String>>,
        pub problem: Option<String>,
        pub is_exact: bool,
        /// The partitions whose keys are not counted, because no replica responds.
        pub uncounted: u32,
    }

    /// The probes that a check sends next, after a pause.
    pub struct CheckRound {
        pub pause_ms: u32,
        pub probes: Vec<NodeProbe>,
    }

    pub struct NodeProbe {
        pub node: u32,
        pub probe: String,
        /// False for a removed node, which is worth asking only if there is a link to it.
        pub is_required: bool,
    }
}
