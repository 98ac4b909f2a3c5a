//! Keeps slow replicas from turning a stored key into "not found" (D33).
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
//! If the replica has not responded by the deadline, the read fails, and names it.

use std::collections::VecDeque;

use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::data::version::Record;
use crate::node::Node;
use crate::protocol::coordinator::get::GetOp;
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::message::{Origin, Outbox};
use crate::protocol::profile::Rule;

/// The most failed reads whose causes are remembered: as many as a host has pending requests.
const FAILURES_MAX: usize = 1_024;
/// A late response of this size shows a slow link, rather than a node that had stopped.
const LARGE_BYTES: usize = 32 << 10;
/// How long such a link counts as slow.
const SLOW_FOR: Span = Span::from_ms(60_000);

#[derive(Clone, Debug, Default)]
pub(super) struct SlowReads {
    /// The latest reads that failed without a version, with the replicas that did not respond.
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

    /// Counts the postponed responses, if no primary replica can make a difference any more.
    #[inline]
    pub(super) fn count_postponed_if_settled(
        &mut self,
        now: Instant,
        sequence: u32,
        out: &mut Outbox,
    ) {
        if self.config.follows(Rule::AwaitSlowReplicas)
            && self.read_op(sequence).is_some_and(|op| !op.may_find_key())
        {
            self.count_postponed(now, sequence, out);
        }
    }

    /// Counts the postponed responses toward R.
    fn count_postponed(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        while let Some(node) = self.read_op(sequence).and_then(GetOp::next_postponed) {
            self.count_fetched(now, sequence, node, None, out);
        }
    }

    /// Remembers the replicas that kept a read from deciding whether its key exists.
    pub(super) fn note_silent_replicas(&mut self, origin: Origin, op: &GetOp) {
        if self.config.follows(Rule::AwaitSlowReplicas) && op.may_find_key() {
            let failures = &mut self.slow_reads.failures;
            failures.truncate(FAILURES_MAX - 1);
            failures.push_front((origin, op.tally.awaited_primaries().collect()));
        }
    }

    /// Returns the replicas that may have the key of a read that has just timed out.
    pub(crate) fn silent_replicas(&self, origin: Origin) -> &[NodeId] {
        let failure = self.slow_reads.failures.iter().find(|(other, _)| *other == origin);
        failure.map_or(&[], |(_, nodes)| nodes)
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
