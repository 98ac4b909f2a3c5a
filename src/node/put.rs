//! A write (§4.5): the coordinator stamps a version, sends it to N nodes, and waits for W.
//!
//! ```text
//!   client        coordinator      other replicas
//!     │── put ───────▶│── Store ───────▶│
//!     │               │◀─────── Stored ─│
//!     │◀──── context ─│                 │   after W acknowledgements
//! ```
//!
//! The functions are in that order. `forward` brings a put to its coordinator, `stamp` makes the
//! vector clock, and `quorum` chooses the nodes and replaces one that fails.

use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId, RequestId};
use crate::base::pool::Pooled;
use crate::base::time::Instant;
use crate::data::version::{Content, Context, Record};
use crate::node::Node;
use crate::node::quorum::{Quorum, answer, refuse, watch_trip};
use crate::node::recovery::prune;
use crate::protocol::coordinator::put::PutOp;
use crate::protocol::coordinator::table::{Kind, PutMemory, Running};
use crate::protocol::coordinator::tally::Tally;
use crate::protocol::message::{
    Cause, Durability, Failure, FailureReason, Mechanism, Message, Notice, Origin, Outbox, Put,
    Reply,
};

/// Where a put came from, how often it has been forwarded, and when it times out.
#[derive(Clone, Copy, Debug)]
pub(super) struct Errand {
    pub origin: Origin,
    pub hops: u8,
    pub deadline: Instant,
}

impl Node {
    pub(super) fn on_client_put(
        &mut self,
        now: Instant,
        client: ClientId,
        request: u64,
        put: Rc<Put>,
        out: &mut Outbox,
    ) {
        let deadline = now + self.config.request_timeout;
        let errand = Errand { origin: Origin::Client { client, request }, hops: 0, deadline };
        self.on_put(now, errand, put, out);
    }

    /// Chooses the first N healthy nodes of the key's preference list, and a coordinator.
    pub(super) fn on_put(&mut self, now: Instant, errand: Errand, put: Rc<Put>, out: &mut Outbox) {
        let origin = errand.origin;
        if self.answer_if_repeated(origin, out) {
            return;
        }
        let need = put.w.unwrap_or(self.config.w as u32);
        if let Some(reason) = self.refusal(&put.key, size_of(&put.content), need) {
            return refuse(origin, reason, need, 0, out);
        }
        if self.is_read_only {
            return refuse(origin, FailureReason::DiskFull, need, 0, out);
        }
        let partition = self.ring().partition_of(put.key.position());
        let uses_fallbacks = self.config.quorum.puts_to_stand_ins();
        let mut quorum = self.quorum(partition, need, uses_fallbacks);
        if !self.is_attainable(origin, &mut quorum, out) {
            return;
        }
        match self.may_coordinate(errand, &quorum.replicas) {
            true => self.coordinate_put(now, errand, &put, &quorum, out),
            false => self.forward(now, errand, put, &quorum.replicas, out),
        }
    }

    /// Stamps a new version, stores it locally, and sends it to the other replicas.
    fn coordinate_put(
        &mut self,
        now: Instant,
        Errand { origin, deadline, .. }: Errand,
        put: &Rc<Put>,
        &Quorum { partition, need, ref replicas }: &Quorum,
        out: &mut Outbox,
    ) {
        let key = &put.key;
        let own = replicas.iter().find(|replica| replica.node == self.id).copied();
        let Some((version, record)) = self.stamp(put, own, out) else {
            return refuse(origin, FailureReason::Overloaded, need, 0, out);
        };
        let request = self.request_id(self.requests.next_sequence());
        let cause = Cause::own(Mechanism::Write, request);
        if !self.store_new_version(key, &record, version.dot, own, &cause, out) {
            return refuse(origin, self.want_of_room(key, &record), need, 0, out);
        }

        let tally = Tally::new(need as usize, self.rule_for(partition, replicas), replicas);
        let durable = self.durable_replica(replicas);
        let kind = Kind::Put(PutOp { tally, version, record: record.clone(), durable });
        let homes = self.places(partition);
        let running = Running { origin, key: key.clone(), partition, homes, deadline, kind };
        let sequence = self.begin(now, running, need, replicas, out);
        for replica in replicas.iter().filter(|replica| replica.node != self.id) {
            out.hands_on(key, replica.node, cause);
            let store = Message::Store {
                request,
                key: key.clone(),
                siblings: record.clone(),
                stands_in_for: self.asked_as(partition, replica),
                is_durable: durable == Some(replica.node),
            };
            out.send(replica.node, store);
        }
        self.ask_for_durable_write(request, durable, out);
        if own.is_some() {
            self.count_stored(now, sequence, self.id, out);
        }
    }

    /// Stores a coordinator's version as a replica, or as a hinted replica (§4.6).
    pub(super) fn on_store(
        &mut self,
        from: NodeId,
        request: RequestId,
        (key, siblings): (&Key, &Record),
        stands_in_for: Option<NodeId>,
        is_durable: bool,
        out: &mut Outbox,
    ) {
        if self.may_serve(key, stands_in_for) {
            let cause = Cause::message(Mechanism::Write, request, from);
            let is_stored = self.store_as(key, siblings, stands_in_for, &cause, out);
            let refused = (!is_stored).then(|| self.want_of_room(key, siblings));
            out.send(from, Message::Stored { request, refused });
        } else {
            self.say_not_home(from, request, out);
        }
        self.hold_for(is_durable, out);
    }

    pub(super) fn on_stored(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        refused: Option<FailureReason>,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        match refused {
            None => self.count_stored(now, sequence, from, out),
            Some(reason) => self.on_store_refused(now, sequence, from, reason, out),
        }
    }

    /// Counts a replica's acknowledgement, and replies to the client if it is the W-th.
    pub(super) fn count_stored(
        &mut self,
        now: Instant,
        sequence: u32,
        node: NodeId,
        out: &mut Outbox,
    ) {
        let request = self.request_id(sequence);
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Put(op) = &mut running.kind else { return };
        let had_quorum = op.tally.has_quorum();
        let Some(replica) = op.tally.on_answer(node) else { return };
        watch_trip(&self.config, &mut self.trips, replica, running.deadline, now);
        out.notice(|| Notice::Acknowledged { request, replica });
        let is_unanimous = op.tally.is_unanimous();
        if op.tally.has_quorum() && !had_quorum {
            let (version, coordinator) = (op.version.clone(), self.id);
            let (key, clock) = (running.key.clone(), version.clock.clone());
            let mut context = Context { key, clock, reader: Some(coordinator) };
            prune(&self.config, &mut context, std::slice::from_ref(&version), out);
            let reply = Reply::Put { version, coordinator, context }.into();
            let (origin, deadline) = (running.origin, running.deadline);
            self.answer_put(now, (origin, deadline), reply, out);
        }
        if is_unanimous {
            self.requests.end(sequence);
        } else {
            self.fail_if_short(now, sequence, out);
        }
    }

    /// Fails a put that lacks acknowledgements, once all nodes have responded. Some have stored it,
    /// so the failure is indefinite, like a timeout.
    pub(super) fn fail_if_short(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Put(PutOp { tally, .. }) = &running.kind else { return };
        if tally.has_quorum() || tally.may_get_answer() {
            return;
        }
        let (needed, reached) = (tally.need() as u32, tally.answered() as u32);
        let failure = Failure { reason: FailureReason::Timeout, needed, reached };
        let asked = (running.origin, running.deadline);
        self.requests.end(sequence);
        self.answer_put(now, asked, Reply::Failed(failure).into(), out);
    }

    /// Sends the result of a put, and remembers it in case the put is repeated.
    pub(super) fn answer_put(
        &mut self,
        now: Instant,
        (origin, deadline): (Origin, Instant),
        reply: Pooled<Reply>,
        out: &mut Outbox,
    ) {
        self.watch_answer(now, origin, deadline, out);
        self.requests.forget_old_puts(now);
        self.requests.remember(origin, reply.clone(), now + self.config.request_timeout);
        answer(origin, reply, out);
    }

    /// Returns whether this put has been seen before. If it has ended, sends its result again.
    #[inline]
    fn answer_if_repeated(&self, origin: Origin, out: &mut Outbox) -> bool {
        let memory = self.requests.memory_of(&origin);
        if let Some(PutMemory::Answered(reply)) = memory {
            // The first reply may still be waiting for the write that it acknowledges.
            out.durability = Durability::Everything;
            answer(origin, reply.clone(), out);
        }
        memory.is_some()
    }
}

/// Returns the size that counts toward the limit. Too many metadata names exceed any limit.
#[inline]
fn size_of(content: &Content) -> usize {
    if content.metadata.len() <= Content::NAMES_MAX { content.bytes() } else { usize::MAX }
}
