//! Blocking read repair: a read replies only when the replicas hold its result (D32).
//!
//! ```text
//!   client       coordinator     stale replica
//!     │── get ──────▶│── Fetch ──────▶│
//!     │              │◀───── Fetched ─│   R responses: the result is fixed
//!     │              │── Repair ─────▶│
//!     │◀──── result ─│◀──── Repaired ─│
//! ```
//!
//! Every later read must meet a replica that holds the result. The R replicas that were read
//! ensure that only if 2R > N. So where R + W > N promises an overlap, the reply also waits until
//! N − R + 1 replicas hold it.

use smallvec::SmallVec;

use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::base::pool::Pooled;
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::node::Node;
use crate::node::quorum::{Quorum, answer, refuse};
use crate::protocol::config::Config;
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::coordinator::write_back::WriteBack;
use crate::protocol::message::{
    Cause, Durability, FailureReason, Mechanism, Message, Notice, Origin, Outbox, Reply,
};

impl Node {
    /// Returns whether enough replicas appear to be up to hold a read's result. Otherwise refuses
    /// the read at once (D5).
    #[inline]
    pub(super) fn can_repair(&self, origin: Origin, quorum: &Quorum, out: &mut Outbox) -> bool {
        if !self.config.is_repair_blocking() {
            return true;
        }
        let n = self.ring().homes(quorum.partition).len();
        let needed = holders_min(&self.config, n, quorum.need as usize) as u32;
        let reached = quorum.replicas.len() as u32;
        if reached < needed {
            refuse(origin, FailureReason::TooFewHealthy, needed, reached, out);
        }
        reached >= needed
    }

    /// A response counts as a durable copy of the result, so it must not come from a write buffer.
    #[inline]
    pub(super) fn flush_for_blocking_read(&self, out: &mut Outbox) {
        if self.config.is_repair_blocking() && self.config.write_buffer > 0 {
            out.durability = Durability::Everything;
        }
    }

    /// Stores a read repair, durably if it is a blocking one. Returns whether it was stored.
    pub(super) fn store_repair(
        &mut self,
        key: &Key,
        record: &Record,
        cause: &Cause,
        out: &mut Outbox,
    ) -> bool {
        if self.config.is_repair_blocking() {
            out.durability = Durability::Everything;
        }
        self.is_home_of(key) && self.store_own(key, record, cause, out)
    }

    /// Holds back the reply of a read that has its R responses, and repairs the stale replicas.
    #[cold]
    pub(super) fn begin_write_back(
        &mut self,
        now: Instant,
        sequence: u32,
        reply: Pooled<Reply>,
        out: &mut Outbox,
    ) {
        let Some(Running { kind: Kind::Get(op), .. }) = self.requests.get_mut(sequence) else {
            return;
        };
        // A record that is too large to send must stay readable, or no client could shrink it.
        let result = op.merged().clone().filter(|result| self.fits(result));
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Get(op) = &mut running.kind else { return };
        let Some(result) = result else {
            let (origin, deadline) = (running.origin, running.deadline);
            self.watch_answer(now, origin, deadline, out);
            return answer(origin, reply, out);
        };
        let replicas = self.membership.view().ring().homes(running.partition);
        let read: SmallVec<_, _> = op.responders().filter(|node| replicas.contains(node)).collect();
        let holders_min = holders_min(&self.config, replicas.len(), op.tally.need());
        op.write_back = Some(Box::new(WriteBack::new(reply, result, read, holders_min)));
        self.continue_write_back(now, sequence, out);
    }

    /// Sends the result to each replica whose response lacks it, and replies once enough hold it.
    #[cold]
    pub(super) fn continue_write_back(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        let request = self.request_id(sequence);
        let Some(Running { kind: Kind::Get(op), key, partition, .. }) =
            self.requests.get_mut(sequence)
        else {
            return;
        };
        let Some(mut write_back) = op.write_back.take() else { return };
        let (key, result) = (key.clone(), write_back.result.clone());
        let ring = self.membership.view().ring();
        let responders: SmallVec<NodeId, 4> = op.responders().skip(write_back.handled).collect();
        write_back.handled += responders.len();
        let cause = Cause::own(Mechanism::ReadRepair, request);
        let mut is_own_stale = false;
        for node in responders.into_iter().filter(|&node| ring.is_home(*partition, node)) {
            let peer = op.source_for(node);
            if !op.repair(node, &result) {
                write_back.on_held(node);
                continue;
            }
            out.notice(|| Notice::ReadRepair { request, key: key.clone(), node });
            out.hands_on(&key, node, Cause { peer, ..cause });
            if node == self.id {
                is_own_stale = true;
                continue;
            }
            out.send(node, Message::Repair { request, key: key.clone(), siblings: result.clone() });
        }
        op.write_back = Some(write_back);
        let is_own_repaired = is_own_stale && self.store_repair(&key, &result, &cause, out);
        self.reply_if_held(now, sequence, is_own_repaired.then_some(self.id), out);
    }

    #[cold]
    pub(super) fn on_repaired(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        out: &mut Outbox,
    ) {
        if let Some(sequence) = self.own_sequence(request) {
            self.reply_if_held(now, sequence, Some(from), out);
            self.finish_get(sequence, out);
        }
    }

    /// Counts one more holder of the result, if any, and replies if that was the last.
    fn reply_if_held(
        &mut self,
        now: Instant,
        sequence: u32,
        holder: Option<NodeId>,
        out: &mut Outbox,
    ) {
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Get(op) = &mut running.kind else { return };
        let Some(write_back) = op.write_back.take_if(|write_back| {
            holder.into_iter().for_each(|node| write_back.on_held(node));
            write_back.missing() == 0
        }) else {
            return;
        };
        let (origin, deadline) = (running.origin, running.deadline);
        self.watch_answer(now, origin, deadline, out);
        answer(origin, write_back.reply, out);
    }
}

/// Returns how many of `n` replicas must hold a result so that every later read meets one.
fn holders_min(config: &Config, n: usize, r: usize) -> usize {
    let has_overlap = !config.quorum.counts_stand_ins() && r + config.w > n;
    if has_overlap { (n + 1).saturating_sub(r) } else { 0 }
}
