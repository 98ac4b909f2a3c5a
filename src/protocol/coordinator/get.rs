//! The state machine of a read (§4.5, §5). It records the replicas' responses, and
//! `GetOp::decide` says what the coordinator must do next. It has no clock, and sends nothing.
//!
//! ```text
//!   Collecting ─────────────── R responses ───────────────────────▶ Replied, then read repair
//!      │  │                                                          ▲   ▲
//!      │  └─ R responses, but no value (D33) ─▶ AwaitingPrimaries ───┘   │
//!      │                                            │                    │
//!      └─ under blocking read repair (D32) ─────────┴───▶ Repairing ─────┘
//! ```
//!
//! The top line is the paper's read. In every phase but the last, a read can also fail.

use smallvec::SmallVec;

use crate::base::id::NodeId;
use crate::data::version::Record;
use crate::protocol::config::Config;
use crate::protocol::coordinator::tally::Tally;
use crate::protocol::coordinator::write_back::WriteBack;
use crate::protocol::message::{Failure, FailureReason, Replica};

#[derive(Clone, Debug)]
pub(crate) enum Phase {
    /// The read waits for R responses.
    Collecting,
    /// It has R responses but no value. The others may have been restored from old copies, so it
    /// waits for every primary replica that it has asked (D33).
    AwaitingPrimaries,
    /// Its result is fixed, and the reply waits until enough replicas hold it (D32).
    Repairing(Box<WriteBack>),
    /// The client has its reply. Later responses only serve read repair.
    Replied,
}

/// What a node tells the coordinator of a read.
pub(crate) enum Response {
    /// Its versions of the key. `None` is "not found".
    Versions(Option<Record>),
    /// It is refilling a lost disk, and has at most tombstones of the key (D30).
    Refilling(Option<Record>),
    /// It has stored a repair.
    Repaired,
}

/// What a coordinator does next about a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Decision {
    /// Nothing, until a response or a timeout arrives.
    Wait,
    /// Reply to the client.
    Reply,
    /// Send the merged versions to the replicas that were stale.
    Repair,
    /// Forget the read.
    End,
    /// Tell the client that the read has failed, and forget it.
    Fail(Failure),
    /// Ask the next healthy node of the preference list in place of this one (§4.6).
    AskFallback(Replica),
    /// Ask the node that has taken over from a former replica (§4.9).
    AskSuccessor(Replica, NodeId),
    /// Ask the primary replicas that were skipped, but may only have paused (D33).
    AskNewSuspects,
    /// Start again, because a node that is a replica now may have responded without the data (D31).
    Restart,
    /// Count this node's "not found", which was set aside.
    CountEmpty(NodeId),
    /// Fix the result, and hold the reply back (D32).
    BeginWriteBack,
    /// Send the fixed result to the replicas whose responses lack it (D32).
    WriteBack,
}

/// What a decision depends on, apart from the read itself.
pub(crate) struct Facts<'f> {
    pub config: &'f Config,
    /// The key's primary replicas. A slot is empty while the ring has too few nodes.
    pub primaries: &'f [Option<NodeId>],
    /// Returns whether [`Decision::AskNewSuspects`] would ask any node.
    pub has_new_suspects: &'f dyn Fn() -> bool,
}

/// A node that was asked, and whose response is not expected any more.
#[derive(Clone, Copy, Debug)]
enum Dropout {
    Silent(Replica),
    /// It is no longer a replica, and this node may have succeeded it.
    NotReplica(Replica, Option<NodeId>),
}

#[derive(Clone, Debug)]
pub struct GetOp {
    pub(crate) phase: Phase,
    pub tally: Tally,
    /// The responses that count, in the order in which they were counted. `None` is "not found".
    responses: SmallVec<(NodeId, Option<Record>), 4>,
    /// Their versions, without those that another one supersedes.
    pub(crate) merged: Option<Record>,
    /// How many of the responses read repair has seen.
    repaired: usize,
    /// The node that has yet to be replaced.
    dropout: Option<Dropout>,
    /// Whether the request timeout has passed.
    pub(crate) is_overdue: bool,
    /// Whether "not found" needs the primary replicas (D33).
    needs_primaries: bool,
    /// Whether the client accepts "not found" from fallback nodes alone.
    pub(crate) trusts_fallbacks: bool,
    /// The fallback nodes whose "not found" does not count yet.
    postponed: Vec<NodeId>,
    /// The replicas that have lost their disks, and are still refilling them (D30).
    refilling: Vec<NodeId>,
}

impl GetOp {
    pub(crate) fn new(tally: Tally, needs_primaries: bool, trusts_fallbacks: bool) -> GetOp {
        GetOp {
            phase: Phase::Collecting,
            tally,
            responses: SmallVec::new(),
            merged: None,
            repaired: 0,
            dropout: None,
            is_overdue: false,
            needs_primaries,
            trusts_fallbacks,
            postponed: Vec::new(),
            refilling: Vec::new(),
        }
    }

    /// Records a response, and returns its node if it counts toward R now.
    #[inline]
    pub(crate) fn on_response(&mut self, node: NodeId, response: Response) -> Option<Replica> {
        match response {
            Response::Versions(None) if self.postpone(node) => {}
            Response::Versions(held) => return self.count(node, held),
            Response::Refilling(deleted) => {
                if !self.refilling.contains(&node) {
                    self.refilling.push(node);
                }
                // Tombstones count at once, because they may supersede another replica's value.
                if deleted.is_some() {
                    return self.count(node, deleted);
                }
                // No fallback node is asked instead, because that would not have the key either.
                self.tally.on_refilling(node);
            }
            Response::Repaired if let Phase::Repairing(it) = &mut self.phase => it.on_held(node),
            Response::Repaired => {}
        }
        None
    }

    /// Counts a response toward R, unless it is a duplicate or the node was never asked.
    pub(crate) fn count(&mut self, node: NodeId, held: Option<Record>) -> Option<Replica> {
        self.postponed.retain(|&other| other != node);
        let replica = self.tally.on_answer(node)?;
        match (&mut self.merged, &held) {
            (Some(merged), Some(theirs)) => _ = merged.join(theirs),
            (None, _) => self.merged = held.clone(),
            (_, None) => {}
        }
        self.responses.push((node, held));
        let is_enough = matches!(self.phase, Phase::Collecting) && self.tally.has_quorum();
        if self.needs_primaries && is_enough && !has_value(&self.merged) {
            self.phase = Phase::AwaitingPrimaries;
        }
        Some(replica)
    }

    /// Returns the next step. The coordinator carries it out, and asks again until the read waits
    /// or is over.
    #[inline]
    pub(crate) fn decide(&self, facts: &Facts) -> Decision {
        let (tally, responses) = (&self.tally, self.responses.len());
        match &self.phase {
            _ if let Some(decision) = self.decide_replacement(facts) => decision,
            Phase::Collecting if tally.has_quorum() => self.decide_reply(facts),
            Phase::AwaitingPrimaries if has_value(&self.merged) => self.decide_reply(facts),
            Phase::Repairing(repair) if repair.handled < responses => Decision::WriteBack,
            Phase::Repairing(repair) if repair.missing() == 0 => Decision::Reply,
            _ if let Some(node) = self.countable(facts) => Decision::CountEmpty(node),
            Phase::AwaitingPrimaries => self.decide_not_found(facts),
            Phase::Collecting if self.is_overdue => timeout(tally.need(), tally.answered()),
            Phase::Repairing(repair) if self.is_overdue => {
                timeout(repair.needed(), repair.needed() - repair.missing())
            }
            Phase::Collecting | Phase::Repairing(_) => Decision::Wait,
            Phase::Replied if self.repaired < responses && !tally.is_waiting() => Decision::Repair,
            Phase::Replied if tally.is_unanimous() || self.is_overdue => Decision::End,
            // A replica that responds late is repaired then.
            Phase::Replied => Decision::Wait,
        }
    }

    fn decide_reply(&self, Facts { config, .. }: &Facts) -> Decision {
        // A record that is too large to send must stay readable, or no client could shrink it.
        let is_sendable = |merged: &Record| config.fits(merged);
        match config.is_repair_blocking() && self.merged.as_ref().is_some_and(is_sendable) {
            true => Decision::BeginWriteBack,
            false => Decision::Reply,
        }
    }

    /// Decides a read with R responses but no value. It says "not found" only if it knows (D33).
    fn decide_not_found(&self, facts: &Facts) -> Decision {
        let (tally, has_new_suspects) = (&self.tally, facts.has_new_suspects);
        let has_primary = tally.answered_primaries(&[]) > 0;
        let not_refilling = tally.answered_primaries(&self.refilling);
        let not_found = self.decide_reply(facts);
        match (self.is_overdue, tally.awaits_primary()) {
            (false, true) => Decision::Wait,
            _ if self.trusts_fallbacks => not_found,
            // Every primary replica that was asked has responded, and there is at least one.
            (false, false) if has_primary && has_new_suspects() => Decision::AskNewSuspects,
            (false, false) if has_primary => not_found,
            // A fallback node may still return a hinted replica.
            (false, false) if tally.may_get_answer() => Decision::Wait,
            (true, _) if not_refilling >= tally.need() => not_found,
            (true, true) => timeout(tally.need(), tally.answered()),
            (_, false) => {
                Decision::Fail(Failure { reason: FailureReason::NoPrimary, needed: 1, reached: 0 })
            }
        }
    }

    /// Decides whom to ask in place of a node that has dropped out, if anybody.
    #[inline]
    fn decide_replacement(&self, facts: &Facts) -> Option<Decision> {
        let has_pending = || facts.primaries.iter().flatten().count() < self.tally.need();
        match self.dropout? {
            Dropout::NotReplica(..) if self.is_undecided() && has_pending() => {
                Some(Decision::Restart)
            }
            Dropout::NotReplica(failed, Some(next)) => Some(Decision::AskSuccessor(failed, next)),
            Dropout::NotReplica(failed, None) | Dropout::Silent(failed) => {
                self.is_undecided().then_some(Decision::AskFallback(failed))
            }
        }
    }

    /// Returns a node whose "not found" was set aside, and can no longer hide a value.
    #[inline]
    fn countable(&self, facts: &Facts) -> Option<NodeId> {
        let has_responded = |&node: &NodeId| self.tally.has_responded(node);
        if !self.refilling.is_empty()
            && let Some(node) = self.tally.refilling()
            && (has_value(&self.merged) || facts.primaries.iter().flatten().all(has_responded))
        {
            return Some(node);
        }
        self.postponed.last().copied().filter(|_| !self.may_find_key())
    }

    /// Returns whether a response can still change the result.
    fn is_undecided(&self) -> bool {
        matches!(self.phase, Phase::Collecting | Phase::AwaitingPrimaries)
    }

    /// Returns whether no node has returned the key yet, but a primary replica still may.
    fn may_find_key(&self) -> bool {
        self.needs_primaries && self.merged.is_none() && self.tally.awaits_primary()
    }

    /// Sets a fallback node's "not found" aside while the key may be found. Returns whether it did.
    fn postpone(&mut self, node: NodeId) -> bool {
        let is_fallback = |one: Replica| one.node == node && one.stands_in_for.is_some();
        if !self.may_find_key() || !self.tally.asked().any(is_fallback) {
            return false;
        }
        // It has responded, so its timeout must not call for another node.
        self.tally.on_deadline(node);
        if !self.postponed.contains(&node) {
            self.postponed.push(node);
        }
        true
    }

    /// Records that a node has missed its replica timeout. Returns whether it was still awaited.
    pub(crate) fn on_silence(&mut self, node: NodeId) -> bool {
        self.dropout = self.tally.on_deadline(node).map(Dropout::Silent);
        self.dropout.is_some()
    }

    /// Records that a node is no longer a replica of the key.
    pub(crate) fn on_not_replica(&mut self, node: NodeId, successor: Option<NodeId>) {
        let failed = self.tally.on_refusal(node);
        self.dropout = failed.map(|failed| Dropout::NotReplica(failed, successor));
    }

    /// Records which node is asked in place of the dropout. There may be none left to ask.
    pub(crate) fn on_replaced(&mut self, next: Option<Replica>) {
        self.dropout = None;
        next.into_iter().for_each(|next| self.tally.ask(next));
    }

    /// Returns the versions that the reply is made from.
    pub(crate) fn result(&self) -> Option<&Record> {
        match &self.phase {
            Phase::Repairing(repair) => Some(&repair.result),
            _ => self.merged.as_ref(),
        }
    }

    /// Returns the nodes whose responses count, the fastest first.
    pub(crate) fn responders(&self) -> impl Iterator<Item = NodeId> {
        self.responses.iter().map(|&(node, _)| node)
    }

    /// Returns the nodes whose responses lack some of the merged versions, and counts them as
    /// repaired.
    #[inline]
    pub(crate) fn take_stale(&mut self) -> SmallVec<Stale, 4> {
        self.repaired = self.responses.len();
        let Some(merged) = &self.merged else { return SmallVec::new() };
        let stale = self.responses.iter().filter(|(_, held)| lacks(held, merged));
        let stale: SmallVec<_, 4> = stale.map(|&(node, _)| self.stale(node)).collect();
        if !stale.is_empty() {
            self.responses.iter_mut().for_each(|(_, held)| *held = self.merged.clone());
        }
        stale
    }

    /// Compares the new responses of replicas with the fixed result, and returns the stale ones.
    pub(crate) fn take_unwritten(&mut self, replicas: &[NodeId]) -> SmallVec<Stale, 4> {
        let mut stale = SmallVec::new();
        while let Phase::Repairing(repair) = &mut self.phase
            && let Some((node, held)) = self.responses.get(repair.handled)
        {
            let (at, node, result) = (repair.handled, *node, repair.result.clone());
            repair.handled += 1;
            match (replicas.contains(&node), lacks(held, &result)) {
                (false, _) => continue,
                (true, false) => repair.on_held(node),
                (true, true) => stale.push(self.stale(node)),
            }
            self.responses[at].1.get_or_insert_with(|| result.clone()).join(&result);
        }
        stale
    }

    fn stale(&self, node: NodeId) -> Stale {
        let has = |held: &Option<Record>, dot| {
            held.as_ref().is_some_and(|held| held.versions().iter().any(|it| it.dot == dot))
        };
        let own = self.responses.iter().find(|(other, _)| *other == node);
        let is_news = |dot| has(&self.merged, dot) && own.is_some_and(|(_, own)| !has(own, dot));
        let source = self.responses.iter().find(|(_, held)| {
            held.iter().flat_map(|held| held.versions()).any(|it| is_news(it.dot))
        });
        Stale { node, source: source.map(|&(source, _)| source) }
    }
}

/// A node that needs a repair.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stale {
    pub node: NodeId,
    /// The first node whose response had a version that this one lacks.
    pub source: Option<NodeId>,
}

/// Returns whether a node had more than tombstones.
#[inline]
pub(crate) fn has_value(held: &Option<Record>) -> bool {
    held.as_ref().is_some_and(|record| !record.is_deleted())
}

#[inline]
fn lacks(held: &Option<Record>, wanted: &Record) -> bool {
    held.as_ref().is_none_or(|held| !held.is_same(wanted) && !held.includes(wanted))
}

fn timeout(needed: usize, reached: usize) -> Decision {
    let reason = FailureReason::Timeout;
    Decision::Fail(Failure { reason, needed: needed as u32, reached: reached as u32 })
}

#[cfg(test)]
mod tests;
