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
use crate::node::pending::began_with_pending;
use crate::node::put::Errand;
use crate::protocol::config::{Config, FORWARD_HOPS_MAX};
use crate::protocol::coordinator::quorum::{Replicas, countable, first_healthy, replacement};
use crate::protocol::coordinator::table::{Kind, Places, Running};
use crate::protocol::message::{
    Asks, Cause, ClientReply, Detail, Durability, Failure, FailureReason, Mechanism, Message,
    Notice, Origin, Outbox, Replica, Reply, Unanswered,
};
use crate::protocol::profile::Rule;
use crate::protocol::trips::Trips;

/// For each of its N copies a put asks so many nodes at most. Where all are too busy, each stand-in
/// would else call for another, and the put would go through the whole ring.
const ASKED_PER_COPY: usize = 4;

/// The nodes that a request is sent to at first, and how many responses it needs.
pub(super) struct Quorum {
    pub partition: PartitionId,
    /// R or W.
    pub need: u32,
    pub replicas: Replicas,
}

impl Node {
    /// What speaks against even beginning; nothing has been written.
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

    /// Who keeps each of a partition's N places now.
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

    /// How long a node that is asked has before another is asked in its place.
    pub(super) fn patience(&self, node: NodeId) -> Span {
        let Config { replica_timeout, request_timeout, .. } = *self.config;
        if !self.config.follows(Rule::AdaptTimeouts) {
            return replica_timeout;
        }
        self.trips.patience(node, replica_timeout, Span(request_timeout.0 / 2))
    }

    /// The node asked under this number has not answered in time.
    pub(super) fn on_replica_silent(
        &mut self,
        now: Instant,
        sequence: u32,
        node: NodeId,
        out: &mut Outbox,
    ) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let failed = match &mut running.kind {
            Kind::Put(op) => op.tally.on_deadline(node),
            Kind::Get(op) => op.tally.on_deadline(node),
            Kind::Forward(forwarding) => {
                let is_silent = !forwarding.is_taken && forwarding.tried.last() == Some(&node);
                is_silent.then_some(Replica { node, stands_in_for: None })
            }
        };
        if let Some(failed) = failed {
            out.detail(|| Detail::TimedOut { request: self.request_id(sequence), node });
            self.on_silence(now, node, Unanswered::Request(self.request_id(sequence)), out);
            self.replace(now, sequence, failed, out);
        }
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

    /// A node asked as a home is none, by a view that is learned from it. Its place was passed on:
    /// the successor is asked for the same place, or, where there is none, the next node.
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
        let Some(sequence) = self.own_sequence(request) else { return };
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let refused = match &mut running.kind {
            Kind::Put(op) => op.tally.on_refusal(from),
            Kind::Get(op) => op.tally.on_refusal(from),
            Kind::Forward(_) => None,
        };
        let Some(refused) = refused else { return };
        if began_with_pending(running) {
            return self.on_pending_outdated(now, sequence, refused, out);
        }
        let place = running.homes.iter().position(|&home| home == Some(from));
        let next = place.and_then(|at| Some((at, mine.places(running.partition).get(at)?.node?)));
        let is_asked = |node| match &running.kind {
            Kind::Put(op) => op.tally.is_asked(node),
            Kind::Get(op) => op.tally.is_asked(node),
            Kind::Forward(_) => true,
        };
        match next {
            Some((at, node)) if !is_asked(node) => {
                running.homes[at] = Some(node);
                let next = Replica { node, stands_in_for: None };
                self.ask_instead(now, sequence, refused, next, out);
            }
            _ => self.replace(now, sequence, refused, out),
        }
        self.settle_not_found(now, sequence, out);
    }

    /// Finds the next node in place of one that is silent or refused; also after the client was
    /// answered, so that N copies come to be. A get that has its R needs nobody more.
    pub(super) fn replace(
        &mut self,
        now: Instant,
        sequence: u32,
        failed: Replica,
        out: &mut Outbox,
    ) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let partition = running.partition;
        if let Kind::Get(op) = &running.kind
            && op.tally.is_client_told()
        {
            return self.finish_get(sequence, out);
        }
        if let Kind::Put(op) = &running.kind
            && op.tally.asked().count() >= ASKED_PER_COPY * self.config.n
        {
            return;
        }
        let asked: Vec<NodeId> = match &running.kind {
            // Nor a home that is stood in for already: its copy and its hint are one copy in the
            // end, so two answers would stand for one owner.
            Kind::Put(op) => {
                let taken = |replica: Replica| [Some(replica.node), replica.stands_in_for];
                op.tally.asked().flat_map(taken).flatten().collect()
            }
            Kind::Get(op) => op.tally.asked().map(|replica| replica.node).collect(),
            Kind::Forward(forwarding) => forwarding.tried.iter().copied().collect(),
        };
        let has_stand_ins = match running.kind {
            Kind::Get(_) => self.config.quorum.counts_stand_ins(),
            Kind::Put(_) | Kind::Forward(_) => self.config.quorum.puts_to_stand_ins(),
        };
        let ring = self.membership.view().ring();
        // Who became a home since this request began keeps a place that another may have answered
        // for already.
        let homes = running.homes.clone();
        let is_placed = !matches!(running.kind, Kind::Forward(_));
        let is_late =
            |node| is_placed && ring.is_home(partition, node) && !homes.contains(&Some(node));
        let is_ruled_out = |node| asked.contains(&node) || self.is_suspected(node) || is_late(node);
        if let Some(next) = replacement(ring, partition, has_stand_ins, failed, is_ruled_out) {
            self.ask_instead(now, sequence, failed, next, out);
        }
    }

    /// Asks the next node in place of one that failed.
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
        // Who is asked in place of the one whose copy must be durable must have it durably.
        if let Kind::Put(op) = &mut running.kind
            && op.durable == Some(failed.node)
        {
            op.durable = Some(next.node);
        }
        if next.node == self.id {
            return self.take_over(now, sequence, next, out);
        }
        let (key, partition) = (running.key.clone(), running.partition);
        let stands_in_for = self.asked_as(partition, &next);
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let message = match &mut running.kind {
            Kind::Put(op) => {
                op.tally.ask(next);
                let siblings = op.record.clone();
                let is_durable = op.durable == Some(next.node);
                out.hands_on(&key, next.node, Cause::own(Mechanism::Write, request));
                Message::Store { request, key, siblings, stands_in_for, is_durable }
            }
            Kind::Get(op) => {
                op.tally.ask(next);
                Message::Fetch { request, key, stands_in_for }
            }
            Kind::Forward(forwarding) => {
                forwarding.tried.push(next.node);
                Message::Forward { request, put: forwarding.put.clone(), hops: forwarding.hops }
            }
        };
        self.requests.wait_for(sequence, next.node, now + self.patience(next.node));
        out.send(next.node, message);
    }

    /// The next node on the list is this one.
    fn take_over(&mut self, now: Instant, sequence: u32, own: Replica, out: &mut Outbox) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let (origin, key) = (running.origin, running.key.clone());
        match &mut running.kind {
            Kind::Put(op) => {
                op.tally.ask(own);
                if op.durable == Some(own.node) {
                    out.durability = Durability::Everything;
                }
                let record = op.record.clone();
                let cause = Cause::own(Mechanism::Write, self.request_id(sequence));
                if self.store_as(&key, &record, own.stands_in_for, &cause, out) {
                    self.count_stored(now, sequence, self.id, out);
                } else if self.extended_deadline(origin).is_some() {
                    let reason = self.want_of_room(&key, &record);
                    self.on_store_refused(now, sequence, self.id, reason, out);
                }
            }
            Kind::Get(op) => {
                op.tally.ask(own);
                self.read_locally(now, sequence, &key, out);
            }
            Kind::Forward(forwarding) => {
                // Its asker has waited since it began: the time bound stays that of the beginning.
                let (put, deadline) = (forwarding.put.clone(), running.deadline);
                self.requests.end(sequence);
                self.requests.forget(&origin);
                let errand = Errand { origin, hops: FORWARD_HOPS_MAX, deadline };
                self.take_back(now, errand, put, out);
            }
        }
    }

    /// The time bound of a request has come: whoever still waits is answered, whatever has come.
    pub(super) fn on_request_over(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        self.settle_not_found(now, sequence, out);
        if self.prolong(now, sequence) {
            return;
        }
        self.settle_not_found_at_timeout(now, sequence, out);
        let Some(running) = self.requests.take(sequence) else { return };
        let (needed, reached) = match &running.kind {
            Kind::Put(op) if op.tally.is_client_told() => return,
            Kind::Get(op) if op.tally.is_client_told() && op.write_back.is_none() => return,
            Kind::Put(op) => (op.tally.need(), op.tally.answered()),
            Kind::Get(op) => {
                let (need, answered) = match &op.write_back {
                    None => (op.tally.need(), op.tally.answered()),
                    Some(repair) => (repair.needed(), repair.needed() - repair.missing()),
                };
                let (need, answered) = (need as u32, answered as u32);
                self.note_silent_replicas(running.origin, op);
                self.watch_answer(now, running.origin, running.deadline, out);
                return refuse(running.origin, FailureReason::Timeout, need, answered, out);
            }
            Kind::Forward(forwarding) => {
                (forwarding.put.w.map_or(self.config.w, |w| w as usize), 0)
            }
        };
        let (needed, reached) = (needed as u32, reached as u32);
        let failure = Failure { reason: FailureReason::Timeout, needed, reached };
        let asked = (running.origin, running.deadline);
        self.answer_put(now, asked, Reply::Failed(failure).into(), out);
    }
}

/// A stand-in was asked later than the homes: its time says nothing.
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
