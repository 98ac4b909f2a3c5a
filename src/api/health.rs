//! The health of a ring: the state of its keys, what is outstanding, and the course of a recovery.

use super::Value;
use super::capacity::{Rebalancing, RingLoad};
use super::outcomes::{OutcomeCounts, Outcomes, SideOutcomes, StaleTrend};

api! {
    #[derive(Copy, Default, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum HealthStatus {
        /// Nothing is outstanding.
        #[default]
        Healthy,
        /// A member is down or cut off, or no enabled mechanism will repair what is outstanding.
        Degraded,
        /// All members reach each other, but views differ, or hints, transfers or repairs remain.
        Recovering,
        /// Only on real rings: the nodes' reports do not suffice.
        Unknown,
    }

    /// A node has a key if it stores every acknowledged write of it, or versions that supersede
    /// them.
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "snake_case")]
    pub enum KeyState {
        /// All N replicas are up and have the key.
        Replicated,
        /// N running nodes have the key, counting hinted replicas.
        Hinted,
        /// Fewer than N running nodes have the key.
        UnderReplicated,
        /// An acknowledged write is only on nodes that are down.
        Offline,
        /// An acknowledged write is on no disk and in no buffer.
        Lost,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct KeyCounts {
        pub replicated: u32,
        pub hinted: u32,
        pub under_replicated: u32,
        pub offline: u32,
        pub lost: u32,
    }

    #[derive(PartialEq)]
    pub struct RingHealth {
        pub status: HealthStatus,
        pub keys: KeyCounts,
        /// The number of hinted replicas that members store.
        pub hints: u32,
        /// The number of acknowledged writes that the versioning has discarded.
        pub discarded: u64,
        pub outstanding: Outstanding,
    }

    /// The reasons for a ring's status.
    #[derive(Default, PartialEq)]
    pub struct Outstanding {
        /// The members that have crashed or are paused.
        pub down: Vec<String>,
        /// Whether some member cannot reach another.
        pub is_partitioned: bool,
        /// How many more members it takes to have N.
        pub missing_members: u32,
        /// The members that have no room for more records.
        pub full: Vec<String>,
        /// Some keys whose records a replica refuses, because they have too many siblings.
        pub refused: Vec<String>,
        /// The keys that lack a replica, or block a transfer, until hinted handoff is enabled.
        pub need_handoff: u32,
        /// The keys that lack a replica until anti-entropy is enabled.
        pub need_anti_entropy: u32,
        /// The running members that suspect another running member.
        pub suspicious: u32,
        /// The running members whose view of the membership is out of date.
        pub stale_views: u32,
        /// The partitions that are moving to other replicas.
        pub moving: u32,
    }

    /// The ring's way back to health. An incident begins a new one if the last has ended.
    #[derive(Default, PartialEq)]
    pub struct RingRecovery {
        /// When the ring was first found unwell.
        pub began_ms: f64,
        /// When the last fault ended. Null while one lasts.
        pub recovery_ms: Option<f64>,
        /// When the members' views last came to agree. Null if they have not differed.
        pub agreed_ms: Option<f64>,
        pub ended_ms: Option<f64>,
        pub hints_delivered: u64,
        /// The same hints and all others, for each node that they were meant for.
        pub hints: Vec<HintCounts>,
        /// The records that have moved to a new replica after a join or a removal.
        pub transferred: u64,
        pub restored: Restored,
        /// Whether no action explains it. It is then forgotten when it ends.
        pub is_passing: bool,
        /// For a passing recovery: the one that has ended before it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub previous: Option<Box<RingRecovery>>,
        /// At present or, once the faults have ended, at the end of the worst of them.
        pub noticed: Noticed,
        /// The nodes that have stored hints.
        pub hint_holders: Vec<u32>,
        pub repairs: RepairCounts,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct HintCounts {
        pub target: u32,
        pub delivered: u32,
        pub waiting: u32,
        /// Those that were lost with their holder's disk, or readdressed to the key's new replicas.
        pub dropped: u32,
    }

    /// The catching up after a restart or a reconnection, as far as the lasting faults allow it.
    #[derive(Copy, PartialEq)]
    pub struct PartialRecovery {
        pub from_ms: f64,
        /// Null while hints or copies can still arrive.
        pub to_ms: Option<f64>,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct Noticed {
        /// The running members that suspect all members that are down or, if none is, a running one.
        pub aware: u32,
        /// Zero if no member was asked during a fault.
        pub running: u32,
    }

    /// A key needs repair if a replica lacks one of its writes, and no hint will bring that.
    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct RepairCounts {
        pub waiting: u32,
        /// The keys that needed repair, and that a copy or a new write has completed.
        pub done: u32,
        /// The keys with a replica that is down, but has all their writes.
        pub intact: u32,
        /// False if more keys may need repair, because a real node could not be asked.
        pub is_complete: bool,
    }

    /// The keys that have regained all their replicas in a recovery, by what supplied the last.
    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct Restored {
        /// The replica came back with its disk.
        pub restart: u32,
        pub handoff: u32,
        pub read_repair: u32,
        pub anti_entropy: u32,
        pub transfer: u32,
        /// A client wrote the key again.
        pub write: u32,
    }

    /// An acknowledged write that no longer exists.
    pub struct LostWrite {
        /// The id of its version.
        pub id: String,
        pub key: String,
        /// Null for a delete.
        pub value: Option<Value>,
        pub at_ms: f64,
        /// Only a live ring names the client.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub client: Option<String>,
    }

    pub struct KeyMark {
        pub key: String,
        /// The key's position as a fraction of the circle.
        pub angle: f64,
        pub state: KeyState,
    }

    /// The hints that one node stores for another.
    pub struct HintGroup {
        pub holder: u32,
        pub target: u32,
        pub count: u32,
    }

    /// A node suspects that another has failed.
    pub struct Suspecting {
        pub node: u32,
        pub whom: u32,
        /// True if its own requests have timed out, false if the other's heartbeat is too old.
        pub is_timeout: bool,
    }

    /// All that the page shows of a ring's health. A shop's keys do not include a visitor's own.
    pub struct HealthReport {
        pub health: RingHealth,
        /// The latest one, which may have ended.
        pub recovery: Option<RingRecovery>,
        /// The latest one within `recovery`. Only the simulator knows it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub partial_recovery: Option<PartialRecovery>,
        pub hints: Vec<HintGroup>,
        pub suspicions: Vec<Suspecting>,
        /// The newest writes that were lost with a disk or a write buffer, one for each key.
        pub lost: Vec<LostWrite>,
        /// The newest writes that the versioning has discarded.
        pub discarded: Vec<LostWrite>,
        /// Every key. Empty if there are too many, in which case `ranges` counts them.
        pub keys: Vec<KeyMark>,
        /// Equal ranges of the circle, clockwise from the top.
        pub ranges: Vec<KeyCounts>,
        /// The positions of the keys that have siblings, as fractions of the circle.
        pub siblings: Vec<f64>,
        /// For `from` and `to` of the oldest network partition. Empty if there is none.
        pub sides: Vec<SideOutcomes>,
        /// Since the recovery's first incident. A read is also stale if the versioning hides that.
        pub outcomes: Outcomes,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub stale_trend: Option<StaleTrend>,
        /// The accepted changes among `outcomes` whose node reached fewer than R or W replicas.
        /// Absent unless the quorum is sloppy, and reachability was known for each change.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub saved_changes: Option<u32>,
        /// Present if the machines have a service time.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub load: Option<RingLoad>,
        /// Present after a join or a removal, on a real ring only if its keys are listed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub rebalancing: Option<Rebalancing>,
    }

    /// Requests and unrepaired keys over time, in consecutive intervals.
    #[derive(PartialEq)]
    pub struct HealthSeries {
        pub from_ms: f64,
        pub width_ms: f64,
        pub samples: Vec<HealthSample>,
    }

    #[derive(Copy, Default, PartialEq, Eq)]
    pub struct HealthSample {
        pub requests: OutcomeCounts,
        /// The most keys in the state `hinted` during the interval.
        pub hinted: u16,
        /// The keys that were under-replicated or offline at the same time.
        pub short: u16,
    }
}

impl KeyCounts {
    pub fn of(&mut self, state: KeyState) -> &mut u32 {
        match state {
            KeyState::Replicated => &mut self.replicated,
            KeyState::Hinted => &mut self.hinted,
            KeyState::UnderReplicated => &mut self.under_replicated,
            KeyState::Offline => &mut self.offline,
            KeyState::Lost => &mut self.lost,
        }
    }

    pub fn add(&mut self, state: KeyState) {
        *self.of(state) += 1;
    }
}

impl Restored {
    pub fn add_all(&mut self, other: Restored) {
        self.restart += other.restart;
        self.handoff += other.handoff;
        self.read_repair += other.read_repair;
        self.anti_entropy += other.anti_entropy;
        self.transfer += other.transfer;
        self.write += other.write;
    }
}

impl Outstanding {
    /// Returns whether a fault blocks the recovery, whichever mechanisms are enabled.
    pub fn has_fault(&self) -> bool {
        let Outstanding { down, full, refused, .. } = self;
        self.is_partitioned
            || !(down.is_empty() && full.is_empty() && refused.is_empty())
            || self.missing_members > 0
    }

    /// Returns the ring's status. `has_work` says whether hints, transfers or repairs remain.
    pub fn status(&self, has_work: bool) -> HealthStatus {
        if self.has_fault() || self.need_handoff + self.need_anti_entropy > 0 {
            HealthStatus::Degraded
        } else if has_work || self.suspicious + self.stale_views > 0 {
            HealthStatus::Recovering
        } else {
            HealthStatus::Healthy
        }
    }
}
