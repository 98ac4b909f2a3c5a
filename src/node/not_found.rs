//! Lets a read say "not found" only when it knows (D33).
//!
//! ```text
//!   coordinator      slow replica     fallback node
//!        │── Fetch ───────▶│                │
//!        │   replica timeout                │
//!        │── Fetch ────────────────────────▶│
//!        │◀───────────── Fetched: nothing ──│   postponed
//!        │◀────── Fetched ─│                │   both count toward R
//! ```
//!
//! A read that has R responses but no value waits for every primary replica that it has asked,
//! because the others may have been restored from old copies. It also asks those that have been
//! suspected for less than a request timeout. Then it decides:
//!
//! | primary replicas that responded | reply |
//! |---|---|
//! | all that were asked, and at least one | "not found" |
//! | R that are not refilling, at the timeout | "not found" |
//! | fewer, at the timeout | a timeout that names the silent ones |
//! | none, and none is awaited | [`FailureReason::NoPrimary`] |
//!
//! A read that trusts fallback nodes says "not found" in all these cases, if it has R responses
//! that count. Under blocking read repair, a read that must still repair at its timeout fails.

use std::collections::VecDeque;

use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::data::version::Record;
use crate::node::quorum::refuse;
use crate::node::{Node, NodeView};
use crate::protocol::coordinator::get::GetOp;
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::message::{FailureReason, Message, Origin, Outbox, Replica, Suspicion};
use crate::protocol::profile::Rule;

/// The most failed reads whose causes are remembered: as many as a host has pending requests.
const FAILURES_MAX: usize = 1_024;
/// A late response of this size shows a slow link, rather than a node that had stopped.
const LARGE_BYTES: usize = 32 << 10;
/// How long such a link counts as slow.
const SLOW_FOR: Span = Span::from_ms(60_000);

#[derive(Clone, Debug, Default)]
pub(super) struct SlowReads {
    /// The latest reads that failed without a value, with the replicas that did not respond.
    failures: VecDeque<(Origin, Vec<NodeId>)>,
    /// The nodes behind slow links, and until when they count as such.
    slow_nodes: Vec<(NodeId, Instant)>,
}

impl Node {
    /// Postpones a node's "not found" if it is a fallback node and a primary replica may still
    /// return the key. Returns whether it did.
    pub(super) fn postpone_not_found(&mut self, sequence: u32, node: NodeId) -> bool {
        self.config.follows(Rule::AwaitSlowReplicas)
            && self.read_op(sequence).is_some_and(|op| op.postpone(node))
    }

    /// Decides a read without a value, if no primary replica can make a difference any more.
    #[inline]
    pub(super) fn settle_not_found(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        if !self.config.follows(Rule::AwaitSlowReplicas) {
            return;
        }
        if self.read_op(sequence).is_some_and(|op| !op.may_find_key()) {
            self.count_postponed(now, sequence, out);
        }
        let Some(op) = self.read_op(sequence) else { return };
        if !op.is_undecided() || op.tally.awaits_primary() {
            return;
        }
        if op.trusts_fallbacks || op.tally.answered_primaries(&[]) > 0 {
            if op.trusts_fallbacks || !self.ask_new_suspects(now, sequence, out) {
                self.answer_get(now, sequence, out);
                self.finish_get(sequence, out);
            }
        } else if !op.tally.may_get_answer() {
            // Until then, a fallback node may still return a hinted replica.
            self.fail_without_primary(now, sequence, out);
        }
    }

    /// Decides a read without a value at its timeout, unless it must fail as a timeout.
    pub(super) fn settle_not_found_at_timeout(
        &mut self,
        now: Instant,
        sequence: u32,
        out: &mut Outbox,
    ) {
        let Some(op) = self.read_op(sequence).filter(|op| op.is_undecided()) else { return };
        if op.trusts_fallbacks || op.tally.answered_primaries(&op.refilling) >= op.tally.need() {
            self.answer_get(now, sequence, out);
            self.finish_get(sequence, out);
        } else if !op.tally.awaits_primary() {
            self.fail_without_primary(now, sequence, out);
        }
    }

    /// Asks the primary replicas that the read has skipped, but that have only just missed a
    /// request, because they may merely have paused. Returns whether there are any.
    fn ask_new_suspects(&mut self, now: Instant, sequence: u32, out: &mut Outbox) -> bool {
        let (request, grace) = (self.request_id(sequence), self.config.request_timeout);
        let is_new = |&(_, why, since): &_| why == Suspicion::Silent && now < since + grace;
        let mut nodes: Vec<NodeId> = self.view().suspects().filter(is_new).map(|it| it.0).collect();
        let Some(Running { kind: Kind::Get(op), key, homes, .. }) = self.requests.get_mut(sequence)
        else {
            return false;
        };
        nodes.retain(|&node| homes.contains(&Some(node)) && !op.tally.is_asked(node));
        for &node in &nodes {
            op.tally.ask(Replica { node, stands_in_for: None });
            // It has its fallback node already, and read repair must not wait for it.
            op.tally.on_deadline(node);
            out.send(node, Message::Fetch { request, key: key.clone(), stands_in_for: None });
        }
        !nodes.is_empty()
    }

    fn fail_without_primary(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        let Some(Running { origin, deadline, .. }) = self.requests.take(sequence) else { return };
        self.watch_answer(now, origin, deadline, out);
        refuse(origin, FailureReason::NoPrimary, 1, 0, out);
    }

    /// Counts the postponed responses toward R.
    fn count_postponed(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        while let Some(node) = self.read_op(sequence).and_then(GetOp::next_postponed) {
            self.count_fetched(now, sequence, node, None, out);
        }
    }

    /// Remembers the replicas that kept a read from deciding whether its key exists.
    pub(super) fn note_silent_replicas(&mut self, origin: Origin, op: &GetOp) {
        if self.config.follows(Rule::AwaitSlowReplicas)
            && !op.has_value()
            && op.tally.awaits_primary()
        {
            let failures = &mut self.slow_reads.failures;
            failures.truncate(FAILURES_MAX - 1);
            failures.push_front((origin, op.tally.awaited_primaries().collect()));
        }
    }

    /// Notes a slow link, if a large response has missed the request timeout.
    pub(super) fn note_response_size(
        &mut self,
        now: Instant,
        sequence: u32,
        from: NodeId,
        record: &Record,
    ) {
        let is_late = self.requests.get_mut(sequence).is_none_or(|read| read.deadline < now);
        if is_late && record.bytes() >= LARGE_BYTES {
            let slow_nodes = &mut self.slow_reads.slow_nodes;
            slow_nodes.retain(|&(node, until)| node != from && now < until);
            slow_nodes.push((from, now + SLOW_FOR));
        }
    }

    /// Returns how long a node may be silent and still count as busy. A slow link is silent while it
    /// carries a large value. If its node were suspected, reads would ask only fallback nodes.
    pub(super) fn silence_allowed(&self, now: Instant, node: NodeId) -> Span {
        let is_slow = |&(other, until): &(NodeId, Instant)| other == node && now < until;
        match self.slow_reads.slow_nodes.iter().any(is_slow) {
            true => self.config.suspect_after.max(self.config.request_timeout),
            false => self.config.request_timeout,
        }
    }

    fn read_op(&mut self, sequence: u32) -> Option<&mut GetOp> {
        match self.requests.get_mut(sequence)? {
            Running { kind: Kind::Get(op), .. } => Some(op),
            _ => None,
        }
    }
}

impl<'n> NodeView<'n> {
    /// Returns the replicas that may have the key of a read that has just timed out.
    pub(crate) fn silent_replicas(&self, origin: Origin) -> &'n [NodeId] {
        let failure = self.node().slow_reads.failures.iter().find(|(other, _)| *other == origin);
        failure.map_or(&[], |(_, nodes)| nodes)
    }
}
