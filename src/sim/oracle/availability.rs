//! Availability during faults: which outcome a request is entitled to.
//!
//! The rules are stated in terms of nodes that could be reached, and share no code with the
//! coordinator. `sim/world/availability.rs` decides which requests are judged.

use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::protocol::config::Config;
use crate::protocol::profile::Rule;

/// How many unreachable nodes a request must be able to pass. With N = 1, a put asks four at most.
const DETOURS_MAX: usize = 3;

/// The nodes of a key, in one node's view of the ring.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Placement {
    pub primaries: Vec<NodeId>,
    /// The nodes to which the key's partition is being transferred.
    pub pending: Vec<NodeId>,
}

/// What a coordinator had to work with, from the start of a request until now.
#[derive(Clone, Debug, Default)]
pub(crate) struct Situation {
    pub is_read: bool,
    /// R or W.
    pub need: usize,
    pub is_repair_blocking: bool,
    pub placement: Placement,
    /// The nodes that follow the primaries in the preference list.
    pub fallbacks: Vec<NodeId>,
    /// The nodes that the coordinator suspected all the time.
    pub suspected: Vec<NodeId>,
    /// Whether it had only just begun to suspect a primary, which a read may then still ask.
    pub has_new_suspect: bool,
    /// The nodes that were down all the time.
    pub down: Vec<NodeId>,
    /// The nodes that were trusted, healthy and connected all the time.
    pub reachable: Vec<NodeId>,
    /// The nodes that have responded.
    pub responders: Vec<NodeId>,
    /// Whether the coordinator has reported a failure, before the client's own timeout.
    pub has_heard_failure: bool,
    /// An upper bound for the time that the request's messages and disk writes take.
    pub transit: Span,
}

impl Situation {
    /// Returns whether the coordinator believes that too few nodes are up, at the start (D5).
    pub fn is_hopeless(&self, config: &Config) -> bool {
        let trusted = |nodes: &[NodeId]| nodes.len() - common(nodes, &self.suspected);
        let Placement { primaries, pending } = &self.placement;
        if primaries.len() < self.need {
            let may_use_pending = config.safe_recovery && trusted(primaries) == primaries.len();
            return !may_use_pending || primaries.len() + trusted(pending) < self.need;
        }
        match config.quorum.counts_stand_ins() {
            true => trusted(primaries) + trusted(&self.fallbacks) < self.need,
            false => trusted(primaries) < self.primaries_needed(config),
        }
    }

    /// Returns whether the request had enough suitable nodes for long enough.
    pub fn must_succeed(&self, config: &Config) -> bool {
        let Placement { primaries, pending } = &self.placement;
        let reached = common(primaries, &self.reachable);
        let is_lost = |node: &NodeId| primaries.contains(node) && !self.reachable.contains(node);
        let is_repair_cut_off =
            self.is_read && self.is_repair_blocking && self.responders.iter().any(is_lost);
        if is_repair_cut_off || self.transit >= config.request_timeout {
            return false;
        }
        if primaries.len() < self.need {
            // A silent pending replica is not replaced (D31).
            let usable = common(pending, &self.reachable);
            return config.safe_recovery
                && (reached == primaries.len() && reached > 0)
                && usable + common(pending, &self.suspected) == pending.len()
                && reached + usable >= self.need;
        }
        if self.is_read && config.follows(Rule::AwaitSlowReplicas) && !self.knows_absence(reached) {
            return false;
        }
        match config.quorum.counts_stand_ins() {
            true => reached + self.fallbacks_in_time(config) >= self.need,
            false => reached >= self.primaries_needed(config),
        }
    }

    /// Returns whether a read that has `reached` so many primaries could say "not found" (D33). If
    /// one is silent, that is decided at the timeout, which leaves no time for a blocking repair or for
    /// a flush before the reply.
    fn knows_absence(&self, reached: usize) -> bool {
        let primaries = &self.placement.primaries;
        match reached + common(primaries, &self.suspected) == primaries.len()
            && !self.has_new_suspect
        {
            true => reached > 0,
            false => reached >= self.need && !self.is_repair_blocking && self.has_heard_failure,
        }
    }

    /// Under a strict quorum with R + W > N, a blocking read leaves its result on N − R + 1 (D32).
    fn primaries_needed(&self, config: &Config) -> usize {
        let n = self.placement.primaries.len();
        match self.is_read && self.is_repair_blocking && self.need + config.w > n {
            true => self.need.max(n + 1 - self.need),
            false => self.need,
        }
    }

    /// Counts the fallback nodes that the coordinator can get to before the request times out.
    fn fallbacks_in_time(&self, config: &Config) -> usize {
        let primaries = &self.placement.primaries;
        let is_detour =
            |node: &&NodeId| !self.reachable.contains(node) && !self.suspected.contains(node);
        let mut detours = primaries.iter().filter(is_detour).count();
        // A fallback node's "not found" does not count while a primary may have the key (D33).
        if self.is_read && detours > 0 && config.follows(Rule::AwaitSlowReplicas) {
            return 0;
        }
        // A primary that is up may be refilling, and no fallback node is asked in its place (D30).
        let may_refill = |node: &&NodeId| {
            self.is_read && config.safe_recovery && is_detour(node) && !self.down.contains(node)
        };
        let vacancies = primaries.len()
            - common(primaries, &self.reachable)
            - primaries.iter().filter(may_refill).count();
        let patience = match config.follows(Rule::AdaptTimeouts) {
            true => config.replica_timeout.0.max(config.request_timeout.0 / 2),
            false => config.replica_timeout.0,
        };
        let is_in_time = |detours: usize| {
            let taken = self.transit + Span(patience * detours as u64);
            detours <= DETOURS_MAX && taken < config.request_timeout
        };
        let mut found = 0;
        for node in &self.fallbacks {
            detours += usize::from(is_detour(&node));
            found += usize::from(self.reachable.contains(node) && is_in_time(detours));
        }
        found.min(vacancies)
    }
}

fn common(these: &[NodeId], those: &[NodeId]) -> usize {
    these.iter().filter(|node| those.contains(node)).count()
}
