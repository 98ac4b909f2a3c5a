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
    /// A read says "not found" only after the primary replicas have, as they may have the key (D33).
    AwaitSlowReplicas,
    /// A read returns a value beside a tombstone as one value, because a client cannot merge a
    /// delete. Its context covers both (D11).
    HideTombstones,
    /// A node that starts greets every member, so that none goes on suspecting it (D6).
    GreetMembers,
    /// An accepted hint is followed by the next at once. One batch a scan would take hours (D36).
    DrainHints,
    /// Only a replica passes a partition on. An empty one would report stored keys as missing (D9).
    NeverStartPartitionsEmpty,
    /// A leaving node remains a replica until it has delivered its hints, so that the ring shows
    /// its removal as unfinished (D9).
    KeepLastPartition,
    /// Tokens move until the members store equally many replicas, which equal numbers of tokens
    /// do not ensure (D10).
    BalanceReplicas,
    /// Flow control is on from the start, because resending at a timeout floods a slow link (D34).
    ControlFlow,
}

/// How many bytes a real node stores, unless it is configured otherwise.
pub(crate) const KEPT_BYTES_MAX: usize = 256 << 20;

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
                // A backup or a returning node would revive keys whose tombstones are gone (D11).
                reap_after: None,
                // If tombstones are collected, that must be as fast as clients delete.
                limits: Limits { due_max: 2_048, ..Limits::default() },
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
