//! Everything in which the nodes of real rings differ from those of the paper.

use crate::data::version::Versioning;
use crate::protocol::config::{Config, Limits, Profile};

/// A rule that only [`Profile::Production`] has. The numbers refer to the manual's deviations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rule {
    /// The replica timeout grows with a node's measured round trips. A fixed one would send every
    /// write of a loaded ring to fallback nodes too (D35).
    AdaptTimeouts,
    /// A node that misses one request but responds to others is not suspected. Real processes
    /// pause, as in a garbage collection (D35).
    TrustBusyNodes,
    /// A fallback node's "not found" waits for the primary replicas, which may have the key (D33).
    AwaitSlowReplicas,
    /// A put fails as soon as all nodes have responded, because waiting cannot bring it to W (D5).
    FailHopelessPuts,
    /// A node that starts greets every member, so that none goes on suspecting it (D6).
    GreetMembers,
    /// A member that starts on an empty disk refills before gossip reveals the loss, so that its
    /// "not found" never counts. A host does so by starting without a membership view (D30).
    RefillEmptyDisk,
    /// A scan of the hints resumes where the last one ended, so that no hint starves (D36).
    RotateHintScan,
    /// An accepted hint is followed by the next at once. One batch a scan would take hours (D36).
    DrainHints,
    /// A hint that its target has refused holds up no transfer, as it may stay for long (D36).
    SetAsideRefusedHints,
    /// A hint that found no room with its key's new replicas is tried again at every scan, because
    /// a client may have merged the key (D36).
    RetryStrayHints,
    /// With handoff off, hints hold up no transfer, because they are never delivered (D12).
    IgnoreUndeliverableHints,
    /// Only a replica passes a partition on. An empty one would report stored keys as missing (D9).
    NeverStartPartitionsEmpty,
    /// A leaving node that has accepted a partition's only replica runs until the sender knows of
    /// the leave, because the partition may already be its own (D9).
    AwaitAcceptedPartitions,
    /// A refilling node passes no partition on. Its successor would not know what it lacks (D9).
    RefillBeforeTransfer,
    /// A transfer goes around a key with too many siblings, so that one key blocks no join (D7).
    TransferAroundRefusedKeys,
    /// A moving partition stays in as many zones as it has before or afterwards, whichever is
    /// fewer. Otherwise a stalled join can leave all its replicas in one zone (D38).
    KeepZonesWhileMoving,
    /// Tokens move until the members store equally many replicas, which equal numbers of tokens
    /// do not ensure (D10).
    BalanceReplicas,
    /// Flow control is on from the start, because resending at a timeout floods a slow link (D34).
    ControlFlow,
    /// Admission control ends after a second without requests, as no client gains by it (D26).
    UnthrottleWhenIdle,
    /// Admission control ends when background work saturates a link. Pauses would prolong that
    /// work, and shorten no client's wait (D26).
    UnthrottleSaturatedLinks,
}

/// How many bytes a real node stores, unless it is configured otherwise.
pub(crate) const KEPT_BYTES_MAX: usize = 256 << 20;
/// Every member remembers every collected tombstone, so those get only a small part of its storage.
pub(crate) const KEPT_BYTES_PER_GRAVE: usize = 512;

impl Profile {
    /// Returns the default settings of this profile. They also select it.
    pub fn config(self) -> Config {
        match self {
            Profile::Paper => Config::default(),
            Profile::Production => Config {
                profile: self,
                // Plain clocks lose one of two concurrent puts through one node (D16).
                versioning: Versioning::Dotted,
                // A put that is forwarded twice becomes two versions (D29).
                forward_puts: false,
                // Real disks are lost, and restored from backups (D23, D30, D31).
                safe_recovery: true,
                limits: Limits {
                    // Tombstones must be collected as fast as clients delete (D11).
                    due_max: 2_048,
                    graves_max: KEPT_BYTES_MAX / KEPT_BYTES_PER_GRAVE,
                    ..Limits::default()
                },
                ..Config::default()
            },
        }
    }
}

#[cfg(test)]
thread_local! {
    /// The rule that a test has switched off, to show what it does.
    pub(crate) static SWITCHED_OFF: std::cell::Cell<Option<Rule>> =
        const { std::cell::Cell::new(None) };
}

impl Config {
    /// Returns whether a node with these settings follows the rule.
    #[inline(always)]
    pub(crate) fn follows(&self, #[cfg_attr(not(test), expect(unused))] rule: Rule) -> bool {
        #[cfg(test)]
        if SWITCHED_OFF.get() == Some(rule) {
            return false;
        }
        self.profile == Profile::Production
    }
}
