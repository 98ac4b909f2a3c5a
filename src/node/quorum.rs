//! The sloppy quorum (§4.6), for reads and writes alike: a request goes to the first N healthy
//! nodes, and the next node of the preference list replaces one that fails.
//!
//! ```text
//!   coordinator       replica      fallback node
//!        │── Store ─────▶✕               │
//!        │   replica timeout             │
//!        │── Store, with a hint ────────▶│
//!        │◀───────────────────── Stored ─│
//! ```

use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId, RequestId};
use crate::base::pool::Pooled;
use crate::base::time::{Instant, Span};
use crate::data::view::View;
use crate::node::Node;
use crate::node::put::Errand;
use crate::protocol::config::{Config, FORWARD_HOPS_MAX};
use crate::protocol::coordinator::quorum::{Replicas, countable, first_healthy, replacement};
use crate::protocol::coordinator::table::{Kind, Places, Running};
use crate::protocol::coordinator::tally::Tally;
use crate::protocol::message::{
    Asks, Cause, ClientReply, Detail, Durability, Failure, FailureReason, Mechanism, Message,
    Notice, Origin, Outbox, Replica, Reply, Unanswered,
};
use crate::protocol::profile::Rule;
use crate::protocol::trips::Trips;

/// A put asks at most this many nodes for each of its N copies. If all nodes were busy, each
/// fallback node would otherwise call for another, until the put had gone round the whole ring.
const ASKED_PER_COPY: usize = 4;

/// The nodes that a request is sent to at first, and how many responses it needs.
pub(super) struct Quorum {
    pub partition: PartitionId,
    /// R or W.
    pub need: u32,
    pub replicas: Replicas,
}

impl Node {
    /// Returns why a request must be rejected before it begins, if it must.
    pub(super) fn refusal(&self, key: &Key, size: usize, need: u32) -> Option<FailureReason> {
        let limits = &self.config.limits;
        if self.membership.own_row().is_none() {
            return Some(FailureReason::NotAMember);
        }
        if need == 0 || need > self.config.n as u32 {
            return Some(FailureReason::BadQuorum);
        }
        if key.bytes().len() > limits.key_bytes_max || size > limits.value_bytes_max {
            return Some(FailureReason::TooLarge);
        }
        (self.requests.remembered() >= limits.requests_max).then_some(FailureReason::Overloaded)
    }

    /// Returns the first N nodes of the preference list that this node believes to be up (§4.6).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn quorum(&self, partition: PartitionId, need: u32, uses_fallbacks: bool) -> Quorum {
        let is_suspected = |node| self.is_suspected(node);
        let replicas = first_healthy(self.ring(), partition, uses_fallbacks, is_suspected);
        Quorum { partition, need, replicas }
    }

    /// Returns whether enough nodes appear to be up, with pending replicas if necessary (D31).
    /// Otherwise refuses the request at once (D5).
    #[inline]
    pub(super) fn is_attainable(
        &self,
        origin: Origin,
        quorum: &mut Quorum,
        out: &mut Outbox,
    ) -> bool {
        let reached = countable(self.config.quorum, &quorum.replicas);
        if reached < quorum.need {
            let Some(replicas) = self.with_pending(quorum.partition, quorum.need) else {
                refuse(origin, FailureReason::TooFewHealthy, quorum.need, reached, out);
                return false;
            };
            quorum.replicas = replicas;
        }
        true
    }

    /// Returns the N slots of a partition, each with its primary replica.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn places(&self, partition: PartitionId) -> Places {
        self.membership.view().places(partition).iter().map(|home| home.node).collect()
    }

    /// Enters a request that this node coordinates, and starts waiting for the others.
    pub(super) fn begin(
        &mut self,
        now: Instant,
        running: Running,
        need: u32,
        replicas: &Replicas,
        out: &mut Outbox,
    ) -> u32 {
        let (origin, key) = (running.origin, running.key.clone());
        let dot = match &running.kind {
            Kind::Put(op) => Some(op.version.dot),
            _ => None,
        };
        let sequence = self.requests.begin(running);
        for replica in replicas.iter().filter(|replica| replica.node != self.id) {
            let deadline = now + self.patience(replica.node);
            self.requests.wait_for(sequence, replica.node, deadline);
        }
        let request = self.request_id(sequence);
        out.notice(|| Notice::Coordinates { origin, request, key, need, dot });
        sequence
    }

    /// Returns the replica timeout: how long a node may take before another is asked instead.
    pub(super) fn patience(&self, node: NodeId) -> Span {
        let Config { replica_timeout, request_timeout, .. } = *self.config;
        if !self.config.follows(Rule::AdaptTimeouts) {
            return replica_timeout;
        }
        self.trips.patience(node, replica_timeout, Span(request_timeout.0 / 2))
    }

    /// Handles a node that has missed its replica timeout.
    pub(super) fn on_replica_silent(
        &mut self,
        now: Instant,
        sequence: u32,
        silent: NodeId,
        out: &mut Outbox,
    ) {
        let request = self.request_id(sequence);
        let report = |node: &mut Node, out: &mut Outbox| {
            out.detail(|| Detail::TimedOut { request, node: silent });
            node.on_silence(now, silent, Unanswered::Request(request), out);
        };
        let is_read = self.update_read(now, request, out, |node, read, out| {
            if read.op.on_silence(silent) {
                report(node, out);
            }
        });
        if is_read {
            return;
        }
        let failed = match self.requests.get_mut(sequence).map(|running| &mut running.kind) {
            Some(Kind::Put(op)) => op.tally.on_deadline(silent),
            Some(Kind::Forward(forwarding)) => {
                let is_awaited = !forwarding.is_taken && forwarding.tried.last() == Some(&silent);
                is_awaited.then_some(Replica { node: silent, stands_in_for: None })
            }
            Some(Kind::Get(_)) | None => None,
        };
        if let Some(failed) = failed {
            report(self, out);
            self.replace(now, sequence, failed, out);
        }
    }

    /// Sends a put to the next healthy node, in place of one that was silent or has refused it.
    /// That also happens after the client has its reply, so that there are N copies in the end.
    pub(super) fn replace(
        &mut self,
        now: Instant,
        sequence: u32,
        failed: Replica,
        out: &mut Outbox,
    ) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let (asked, primaries): (Vec<NodeId>, _) = match &running.kind {
            Kind::Put(op) if op.tally.asked().count() < ASKED_PER_COPY * self.config.n => {
                // A replica that has a fallback node counts as asked: its copy and that node's
                // hinted replica will be one copy in the end, and must not count twice.
                let taken = |replica: Replica| [Some(replica.node), replica.stands_in_for];
                (op.tally.asked().flat_map(taken).flatten().collect(), Some(running.homes.clone()))
            }
            Kind::Forward(forwarding) => (forwarding.tried.to_vec(), None),
            Kind::Put(_) | Kind::Get(_) => return,
        };
        let (partition, primaries) = (running.partition, primaries.as_deref());
        let uses_fallbacks = self.config.quorum.puts_to_stand_ins();
        let is_asked = |node| asked.contains(&node);
        if let Some(next) =
            self.next_healthy(partition, primaries, uses_fallbacks, failed, &is_asked)
        {
            self.ask_instead(now, sequence, failed, next, out);
        }
    }

    /// Returns the first node of the preference list that is neither suspected nor asked already.
    /// `primaries` are the primary replicas that the request began with.
    pub(super) fn next_healthy(
        &self,
        partition: PartitionId,
        primaries: Option<&[Option<NodeId>]>,
        uses_fallbacks: bool,
        failed: Replica,
        is_asked: &dyn Fn(NodeId) -> bool,
    ) -> Option<Replica> {
        let ring = self.ring();
        // A new replica has taken over a slot for which another node may have responded already.
        let is_new = |node| {
            ring.is_home(partition, node) && primaries.is_some_and(|old| !old.contains(&Some(node)))
        };
        let is_ruled_out = |node| is_asked(node) || self.is_suspected(node) || is_new(node);
        replacement(ring, partition, uses_fallbacks, failed, is_ruled_out)
    }

    /// Sends a put to `next`, in place of a node that has failed.
    pub(super) fn ask_instead(
        &mut self,
        now: Instant,
        sequence: u32,
        failed: Replica,
        next: Replica,
        out: &mut Outbox,
    ) {
        let request = self.request_id(sequence);
        out.notice(|| Notice::Replaced { request, silent: failed.node, by: next });
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let (origin, deadline, partition) = (running.origin, running.deadline, running.partition);
        let message = match &mut running.kind {
            Kind::Put(op) => {
                op.tally.ask(next);
                // The duty to write durably passes on with the copy (§6.1).
                if op.durable == Some(failed.node) {
                    op.durable = Some(next.node);
                }
                let (key, siblings) = (running.key.clone(), op.record.clone());
                let is_durable = op.durable == Some(next.node);
                let cause = Cause::own(Mechanism::Write, request);
                if next.node == self.id {
                    if is_durable {
                        out.durability = Durability::Everything;
                    }
                    if self.store_as(&key, &siblings, next.stands_in_for, &cause, out) {
                        self.count_stored(now, sequence, self.id, out);
                    } else if self.extended_deadline(origin).is_some() {
                        let reason = self.want_of_room(&key, &siblings);
                        self.on_store_refused(now, sequence, self.id, reason, out);
                    }
                    return;
                }
                out.hands_on(&key, next.node, cause);
                let stands_in_for = self.asked_as(partition, &next);
                Message::Store { request, key, siblings, stands_in_for, is_durable }
            }
            Kind::Forward(forwarding) if next.node == self.id => {
                let put = forwarding.put.clone();
                self.requests.end(sequence);
                self.requests.forget(&origin);
                // The client has waited since the put arrived, so its deadline stays.
                let errand = Errand { origin, hops: FORWARD_HOPS_MAX, deadline };
                return self.take_back(now, errand, put, out);
            }
            Kind::Forward(forwarding) => {
                forwarding.tried.push(next.node);
                Message::Forward { request, put: forwarding.put.clone(), hops: forwarding.hops }
            }
            Kind::Get(_) => return,
        };
        self.requests.wait_for(sequence, next.node, now + self.patience(next.node));
        out.send(next.node, message);
    }

    /// A replica has no room for a put. If all nodes have refused, the put fails definitely.
    #[cold]
    pub(super) fn on_store_refused(
        &mut self,
        now: Instant,
        sequence: u32,
        from: NodeId,
        reason: FailureReason,
        out: &mut Outbox,
    ) {
        let origin = self.requests.get_mut(sequence).map(|running| running.origin);
        let is_extended = origin.is_some_and(|origin| self.extended_deadline(origin).is_some());
        let Some(Running { kind: Kind::Put(op), .. }) = self.requests.get_mut(sequence) else {
            return;
        };
        if let Some(replica) = op.tally.on_refusal(from) {
            // A fallback node would have room for this one version, but could never hand it off.
            if reason != FailureReason::TooManySiblings {
                self.replace(now, sequence, replica, out);
            }
        } else if !is_extended || !op.tally.on_late_refusal(from) {
            // A silent replica has been replaced already. Its refusal only spares a long wait.
            return;
        }
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Put(op) = &running.kind else { return };
        if !op.tally.is_refused_by_all() {
            return self.fail_if_short(now, sequence, out);
        }
        let failure = Failure { reason, needed: op.tally.need() as u32, reached: 0 };
        let asked = (running.origin, running.deadline);
        self.requests.end(sequence);
        self.answer_put(now, asked, Reply::Failed(failure).into(), out);
    }

    /// Handles a node that is no longer a replica of the key, and has sent its view of the ring.
    /// Its successor is asked instead, or else the next healthy node.
    pub(super) fn on_not_home(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        view: &Rc<View>,
        out: &mut Outbox,
    ) {
        self.learn(now, view, out);
        let mine = self.membership.view().clone();
        if mine.digest() != view.digest() && mine.is_alike(view) {
            out.send(from, Message::View { view: mine.clone(), asks: Asks::Nothing });
        }
        let successor = |partition, primaries: &Places, tally: &Tally| {
            let slot = primaries.iter().position(|&node| node == Some(from))?;
            let node = mine.places(partition).get(slot)?.node?;
            (!tally.is_asked(node)).then_some((slot, node))
        };
        let is_read = self.update_read(now, request, out, |_, read, _| {
            let next = successor(read.partition, read.primaries, &read.op.tally);
            read.op.on_not_replica(from, next.map(|(_, node)| node));
        });
        let Some(sequence) = self.own_sequence(request).filter(|_| !is_read) else { return };
        let Some(Running { kind: Kind::Put(op), homes, partition, .. }) =
            self.requests.get_mut(sequence)
        else {
            return;
        };
        let Some(refused) = op.tally.on_refusal(from) else { return };
        if !op.tally.has_quorum() && homes.iter().flatten().count() < op.tally.need() {
            // The put counts on pending replicas (D31). If the new view does not list one, its copy
            // will be passed on, so a later read need not meet it.
            let asked: Replicas = op.tally.asked().collect();
            let unlisted = asked.iter().filter(|one| !mine.ring().concerns(*partition, one.node));
            let withdrawn = unlisted.filter_map(|one| op.tally.withdraw(one.node));
            let failed: Replicas = std::iter::once(refused).chain(withdrawn).collect();
            failed.into_iter().for_each(|one| self.ask_listed(now, sequence, one, out));
        } else if let Some((slot, node)) = successor(*partition, homes, &op.tally) {
            homes[slot] = Some(node);
            self.ask_instead(now, sequence, refused, Replica { node, stands_in_for: None }, out);
        } else {
            self.replace(now, sequence, refused, out);
        }
    }

    /// Ends a request at its timeout. A put fails unless its client has had a reply.
    pub(super) fn on_request_over(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        let request = self.request_id(sequence);
        if self.prolong(now, sequence)
            || self.update_read(now, request, out, |_, read, _| read.op.is_overdue = true)
        {
            return;
        }
        let Some(running) = self.requests.take(sequence) else { return };
        let (needed, reached) = match &running.kind {
            Kind::Put(op) if !op.tally.has_quorum() => (op.tally.need(), op.tally.answered()),
            Kind::Forward(forwarding) => {
                (forwarding.put.w.map_or(self.config.w, |w| w as usize), 0)
            }
            Kind::Put(_) | Kind::Get(_) => return,
        };
        let (needed, reached) = (needed as u32, reached as u32);
        let failure = Failure { reason: FailureReason::Timeout, needed, reached };
        let asked = (running.origin, running.deadline);
        self.answer_put(now, asked, Reply::Failed(failure).into(), out);
    }
}

/// Measures a replica's round trip. A fallback node was asked later, so its time says nothing.
#[inline]
pub(super) fn watch_trip(
    config: &Config,
    trips: &mut Trips,
    replica: Replica,
    deadline: Instant,
    now: Instant,
) {
    if config.follows(Rule::AdaptTimeouts) && replica.stands_in_for.is_none() {
        trips.on_answer(replica.node, (now + config.request_timeout) - deadline);
    }
}

/// Replies with a failure.
pub(super) fn refuse(
    origin: Origin,
    reason: FailureReason,
    needed: u32,
    reached: u32,
    out: &mut Outbox,
) {
    answer(origin, Reply::Failed(Failure { reason, needed, reached }).into(), out);
}

/// Sends the answer back the way the request came.
pub(super) fn answer(origin: Origin, reply: Pooled<Reply>, out: &mut Outbox) {
    match origin {
        Origin::Client { client, request } => {
            out.replies.push(ClientReply { client, request, reply });
        }
        Origin::Node { node, request } => out.send(node, Message::Forwarded { request, reply }),
    }
}
