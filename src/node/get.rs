//! A read (§4.5) and read repair (§5): the coordinator asks N nodes, replies after R, and then
//! updates the replicas that were stale.
//!
//! ```text
//!   client        coordinator       other replicas
//!     │── get ───────▶│── Fetch ─────────▶│
//!     │               │◀──────── Fetched ─│
//!     │◀─── versions ─│                   │   after R responses
//!     │               │── Repair ────────▶│   after all responses, to stale replicas only
//! ```
//!
//! The functions are in that order. `quorum` chooses the nodes and replaces one that fails,
//! `recovery` handles a replica that has lost its disk, `not_found` a read that finds no value, and
//! `blocking_repair` delays the reply.

use smallvec::SmallVec;

use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId, RequestId};
use crate::base::time::Instant;
use crate::data::version::{Clock, Context, Record};
use crate::node::Node;
use crate::node::quorum::{Quorum, answer, refuse, watch_trip};
use crate::node::recovery::prune;
use crate::protocol::config::ReadRepair;
use crate::protocol::coordinator::get::{GetOp, has_value};
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::coordinator::tally::{Progress, Tally};
use crate::protocol::message::{Cause, Mechanism, Message, Notice, Origin, Outbox, Reply};
use crate::protocol::profile::Rule;

/// What a client's read asks for.
pub(super) struct Read {
    pub key: Key,
    pub r: Option<u32>,
    pub trusts_fallbacks: bool,
}

impl Node {
    /// Any node may coordinate a read (§6.4), so none is forwarded.
    pub(super) fn on_client_get(
        &mut self,
        now: Instant,
        client: ClientId,
        request: u64,
        read: Read,
        out: &mut Outbox,
    ) {
        let origin = Origin::Client { client, request };
        self.coordinate_get(now, (origin, now + self.config.request_timeout), read, out);
    }

    /// Asks the first N healthy nodes of the key's preference list for their versions.
    #[inline]
    pub(super) fn coordinate_get(
        &mut self,
        now: Instant,
        (origin, deadline): (Origin, Instant),
        Read { key, r, trusts_fallbacks }: Read,
        out: &mut Outbox,
    ) {
        let need = r.unwrap_or(self.config.r as u32);
        if let Some(reason) = self.refusal(&key, 0, need) {
            return refuse(origin, reason, need, 0, out);
        }
        let partition = self.ring().partition_of(key.position());
        let mut quorum = self.quorum(partition, need, self.config.quorum.counts_stand_ins());
        if !self.is_attainable(origin, &mut quorum, out) || !self.can_repair(origin, &quorum, out) {
            return;
        }

        let Quorum { replicas, .. } = &quorum;
        let tally = Tally::new(need as usize, self.rule_for(partition, replicas), replicas);
        let mut op = GetOp::new(tally);
        op.trusts_fallbacks = trusts_fallbacks;
        let (kind, homes) = (Kind::Get(op), self.places(partition));
        let running = Running { origin, key: key.clone(), partition, homes, deadline, kind };
        let sequence = self.begin(now, running, need, replicas, out);
        self.expire_early(sequence, origin, deadline);
        let request = self.request_id(sequence);
        for replica in replicas.iter().filter(|replica| replica.node != self.id) {
            let (key, stands_in_for) = (key.clone(), self.asked_as(partition, replica));
            out.send(replica.node, Message::Fetch { request, key, stands_in_for });
        }
        if replicas.iter().any(|replica| replica.node == self.id) {
            self.read_locally(now, sequence, &key, out);
        }
    }

    /// Answers a coordinator's read.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn on_fetch(
        &self,
        from: NodeId,
        request: RequestId,
        key: &Key,
        stands_in_for: Option<NodeId>,
        out: &mut Outbox,
    ) {
        if self.is_wiped_replica(stands_in_for) || self.may_serve(key, stands_in_for) {
            let siblings = self.sendable(key);
            let response = match !has_value(&siblings) && self.may_have_lost_keys(stands_in_for) {
                true => Message::Refilling { request, deleted: siblings },
                false => Message::Fetched { request, siblings },
            };
            out.send(from, response);
            self.flush_for_blocking_read(out);
        } else {
            self.say_not_home(from, request, out);
        }
    }

    /// Adds the coordinator's own answer to its read.
    #[inline]
    pub(super) fn read_locally(
        &mut self,
        now: Instant,
        sequence: u32,
        key: &Key,
        out: &mut Outbox,
    ) {
        self.flush_for_blocking_read(out);
        match self.held(key) {
            held if self.recovery.refilled_from.is_some() && !has_value(&held) => {
                self.on_refilling(now, self.id, self.request_id(sequence), held, out);
            }
            None if self.postpone_not_found(sequence, self.id) => {}
            held => self.count_fetched(now, sequence, self.id, held, out),
        }
    }

    pub(super) fn on_fetched(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        siblings: Option<Record>,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        if self.config.follows(Rule::TrustBusyNodes)
            && let Some(record) = &siblings
        {
            self.note_response_size(now, sequence, from, record);
        }
        if siblings.is_some() || !self.postpone_not_found(sequence, from) {
            self.count_fetched(now, sequence, from, siblings, out);
        }
    }

    /// Merges a replica's response, and replies to the client if it is the R-th.
    pub(super) fn count_fetched(
        &mut self,
        now: Instant,
        sequence: u32,
        node: NodeId,
        held: Option<Record>,
        out: &mut Outbox,
    ) {
        let request = self.request_id(sequence);
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Get(op) = &mut running.kind else { return };
        let Some((replica, progress)) = op.on_answer(node, held) else { return };
        watch_trip(&self.config, &mut self.trips, replica, running.deadline, now);
        out.notice(|| Notice::Acknowledged { request, replica });
        if progress == Progress::Answer {
            match op.has_value() || !self.config.follows(Rule::AwaitSlowReplicas) {
                true => self.answer_get(now, sequence, out),
                false => op.tally.set_client_told(false),
            }
        } else if op.write_back.is_some() {
            self.continue_write_back(now, sequence, out);
        }
        if self.config.safe_recovery {
            self.count_refilling(now, sequence, out);
        }
        self.settle_not_found(now, sequence, out);
        self.finish_get(sequence, out);
    }

    /// Replies with the merged versions, and a context that covers them.
    #[inline]
    pub(super) fn answer_get(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Get(op) = &mut running.kind else { return };
        op.tally.set_client_told(true);
        let merged = op.merged().as_ref();
        let clock = merged.map_or_else(Clock::default, |held| held.clock());
        let mut siblings = merged.filter(|held| !held.is_deleted()).cloned();
        if self.config.follows(Rule::HideTombstones) {
            siblings = siblings.map(|all| all.without_tombstones().unwrap_or(all));
        }
        let mut context = Context { key: running.key.clone(), clock, reader: op.fastest() };
        prune(&self.config, &mut context, merged.map_or(&[], |held| held.versions()), out);
        let (origin, deadline) = (running.origin, running.deadline);
        let reply = Reply::Got { siblings, context }.into();
        if self.config.is_repair_blocking() {
            self.begin_write_back(now, sequence, reply, out);
        } else {
            self.watch_answer(now, origin, deadline, out);
            answer(origin, reply, out);
        }
    }

    /// Read repair (§5): once no response is awaited, sends the result to the stale primary
    /// replicas. One that responds late is repaired then. Fallback nodes hand off their own hints.
    pub(super) fn finish_get(&mut self, sequence: u32, out: &mut Outbox) {
        let request = self.request_id(sequence);
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Get(op) = &mut running.kind else { return };
        if op.tally.progress() != Progress::Complete || op.write_back.is_some() {
            return;
        }
        let (key, partition) = (running.key.clone(), running.partition);
        let ring = self.membership.view().ring();
        let is_due = |&(node, _): &_| {
            self.config.read_repair != ReadRepair::Off && ring.is_home(partition, node)
        };
        let stale: SmallVec<(NodeId, Record), 4> = op.repairs().filter(is_due).collect();
        let cause = Cause::own(Mechanism::ReadRepair, request);
        for &(node, _) in &stale {
            out.hands_on(&key, node, Cause { peer: op.source_for(node), ..cause });
        }
        let is_oversized = op.merged().as_ref().is_some_and(|merged| !merged.fits());
        match op.tally.is_unanimous() {
            true => self.requests.end(sequence),
            false => op.on_repaired(),
        }
        // No message could carry such a repair, so no replica gets to refuse it.
        if is_oversized && self.is_home_of(&key) {
            self.note_refusal(&key);
        }
        for (node, siblings) in stale {
            out.notice(|| Notice::ReadRepair { request, key: key.clone(), node });
            if node == self.id {
                self.store_own(&key, &siblings, &cause, out);
            } else {
                out.send(node, Message::Repair { request, key: key.clone(), siblings });
            }
        }
    }

    /// Stores a read repair. The acknowledgement of a blocking one promises a durable copy.
    pub(super) fn on_repair(
        &mut self,
        from: NodeId,
        request: RequestId,
        (key, record): (&Key, &Record),
        out: &mut Outbox,
    ) {
        let cause = Cause::message(Mechanism::ReadRepair, request, from);
        if self.store_repair(key, record, &cause, out) || !self.config.is_repair_blocking() {
            out.send(from, Message::Repaired { request });
        }
    }
}
