//! What a coordinator knows about slow replicas, so that no read takes them for empty ones (D33).
//! `GetOp::decide_not_found` says when a read without a value may reply.

use std::collections::VecDeque;

use crate::base::id::{NodeId, RequestId};
use crate::base::time::{Instant, Span};
use crate::data::version::Record;
use crate::node::get::Read;
use crate::node::{Node, NodeView};
use crate::protocol::coordinator::get::has_value;
use crate::protocol::message::{Message, Origin, Outbox, Replica, Suspicion};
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
    /// Returns the primary replicas that a read has skipped, but that have been suspected for less
    /// than a request timeout. They may merely have paused.
    pub(super) fn new_suspects(&self, read: &Read) -> Vec<NodeId> {
        let grace = self.config.request_timeout;
        let is_new = |&(_, why, since): &_| why == Suspicion::Silent && read.now < since + grace;
        let is_skipped =
            |&node: &NodeId| read.primaries.contains(&Some(node)) && !read.op.tally.is_asked(node);
        self.view().suspects().filter(is_new).map(|(node, ..)| node).filter(is_skipped).collect()
    }

    #[cold]
    pub(super) fn ask_new_suspects(&self, read: &mut Read, out: &mut Outbox) {
        for node in self.new_suspects(read) {
            read.op.tally.ask(Replica { node, stands_in_for: None });
            // It has its fallback node already, and read repair must not wait for it.
            read.op.tally.on_deadline(node);
            let (request, key) = (read.request, read.key.clone());
            out.send(node, Message::Fetch { request, key, stands_in_for: None });
        }
    }

    /// Remembers the replicas that kept a failed read from deciding whether its key exists.
    #[cold]
    pub(super) fn note_silent_replicas(&mut self, Read { origin, op, .. }: &Read) {
        if self.config.follows(Rule::AwaitSlowReplicas)
            && !has_value(&op.merged)
            && op.tally.awaits_primary()
        {
            let failures = &mut self.slow_reads.failures;
            failures.truncate(FAILURES_MAX - 1);
            failures.push_front((*origin, op.tally.awaited_primaries().collect()));
        }
    }

    /// Notes a slow link, if a large response has missed the request timeout.
    #[inline]
    pub(super) fn note_response_size(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        record: Option<&Record>,
    ) {
        if self.config.follows(Rule::TrustBusyNodes)
            && record.is_some_and(|record| record.bytes() >= LARGE_BYTES)
            && let Some(sequence) = self.own_sequence(request)
            && self.requests.get_mut(sequence).is_none_or(|read| read.deadline < now)
        {
            let slow_nodes = &mut self.slow_reads.slow_nodes;
            slow_nodes.retain(|&(node, until)| node != from && now < until);
            slow_nodes.push((from, now + SLOW_FOR));
        }
    }

    /// Returns how long a node may be silent and still count as busy. A slow link is silent while
    /// it carries a large value. If its node were suspected, reads would ask only fallback nodes.
    pub(super) fn silence_allowed(&self, now: Instant, node: NodeId) -> Span {
        let is_slow = |&(other, until): &(NodeId, Instant)| other == node && now < until;
        match self.slow_reads.slow_nodes.iter().any(is_slow) {
            true => self.config.suspect_after.max(self.config.request_timeout),
            false => self.config.request_timeout,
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
