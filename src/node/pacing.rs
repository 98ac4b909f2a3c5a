//! The back-pressure and the retries of each background task (D34), for the scheduler.
//!
//! ```text
//!   sender                       receiver
//!     │── step ──────────────────▶│   only while the link's window has room
//!     │◀──────────────── refused ─│   it is full, or another node is bringing it up to date
//!     │   back-off                │
//!     │── step ──────────────────▶│   in a later round
//! ```

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::node::Node;
use crate::protocol::flow::{Kind, Link, Source};
use crate::protocol::handoff::Turn;
use crate::protocol::message::{Branches, Chunk, Different, Message, Outbox, Write, chunk_bytes};
use crate::protocol::profile::Rule;
use crate::protocol::{antientropy, transfer};

/// A message of background work, and the node that it is for.
type Step = (NodeId, Message);

// Hinted handoff.
impl Node {
    /// Queues a batch of hints for each of these targets.
    pub(super) fn queue_hints(&mut self, now: Instant, targets: &[NodeId]) {
        let is_due = |target, key: &Key| self.flow.is_hint_due(now, target, key);
        let (is_up, max) = (|node| targets.contains(&node), self.config.limits.handoff_batch_max);
        self.handoff.deliveries.on_scan(&self.hints, is_up, max, &is_due);
    }

    pub(super) fn next_handoff(&mut self, now: Instant, out: &mut Outbox) -> Option<Step> {
        let deadline = self.step_deadline(now, Kind::Handoff);
        let (detector, roster) = (&self.detector, self.membership.roster());
        let is_up = |node| roster.index_of(node).is_some_and(|row| !detector.is_suspected(row));
        let is_value = |to, key: &Key| self.hints.get(to, key).is_some_and(|it| !it.is_deleted());
        let turn = |to, key: &Key| match self.flow.links.get(to) {
            _ if !is_up(to) => Turn::Skip,
            Some(link) if link.refuses_values(now) && is_value(to, key) => Turn::Skip,
            Some(link) if !link.has_room(now) => Turn::Wait,
            _ => Turn::Send,
        };
        let delivery = self.handoff.deliveries.next_in_turn(&self.hints, &turn, deadline)?;
        Some((delivery.target, self.hand_over(delivery, out)))
    }

    /// Handles the response to a `Handoff`. A hint that is refused waits for a later round.
    pub(super) fn end_handoff(
        &mut self,
        now: Instant,
        from: NodeId,
        sequence: u32,
        accepted: bool,
        out: &mut Outbox,
    ) {
        let (flow, deliveries) = (&mut self.flow, &mut self.handoff.deliveries);
        let was_repeated = deliveries.was_repeated(sequence);
        let Some(delivery) = deliveries.on_answer(from, sequence) else { return };
        let batch_max = self.config.limits.handoff_batch_max;
        flow.refusals = if accepted { 0 } else { flow.refusals.saturating_add(1) };
        flow.is_on |= was_repeated || flow.refusals > batch_max;
        if !accepted {
            flow.refused_hints.insert(delivery.key, ());
            return;
        }
        if self.config.follows(Rule::DrainHints) {
            let is_due = |target, key: &Key| flow.is_hint_due(now, target, key);
            deliveries.pick_more(&self.hints, from, batch_max, &is_due);
        }
        self.on_handed_over(delivery, out);
    }

    /// Ends the back-off of a hint that is now a tombstone, because even a full node takes those.
    pub(super) fn on_hint_changed(&mut self, key: &Key, hint: &Record) {
        if hint.is_deleted() {
            self.flow.refused_hints.remove(key);
        }
    }

    pub(super) fn retry_hints(&mut self) {
        self.flow.refused_hints.retain(|key, ()| self.hints.of_key(key).next().is_some());
        // A client may have merged the key, or room may have become free.
        self.is_replanning |= self.handoff.has_stray_hints;
    }

    /// Returns whether this node has hints in the partition that it can expect to hand off soon.
    pub(super) fn has_deliverable_hints(&self, partition: PartitionId) -> bool {
        let has_room = |target| !self.flow.links.get(target).is_some_and(Link::is_full);
        let hints = self.hints.targets().filter(|&(target, _)| has_room(target));
        let keys = hints.flat_map(|(_, records)| records.keys());
        let mut keys = keys.filter(|key| !self.flow.refused_hints.contains_key(key));
        self.config.hinted_handoff
            && keys.any(|key| self.ring().partition_of(key.position()) == partition)
    }
}

// Transfers.
impl Node {
    /// Returns the first step of a transfer from `next_job` on. At most `room` may await a response.
    pub(super) fn next_transfer(
        &mut self,
        now: Instant,
        room: usize,
        next_job: &mut usize,
        out: &mut Outbox,
    ) -> Option<Step> {
        if self.moving.duties.is_empty() {
            return None;
        }
        let bounds = transfer::Bounds {
            transfers_max: self.config.limits.transfers_max.min(room),
            chunk_records_max: self.config.limits.chunk_records_max,
            chunk_bytes_max: self.config.limits.chunk_bytes_max,
        };
        let bytes_max = |to| match self.flow.links.get(to) {
            Some(link) if !link.has_room(now) || link.refuses_values(now) => None,
            // With two chunks in a window, the link is busy while one is acknowledged.
            Some(link) => Some(link.window(now) / 2),
            None => Some(usize::MAX),
        };
        let deadline = self.step_deadline(now, Kind::Transfer);
        let records = |partition| self.store.partition(partition);
        let next =
            self.moving.transfers.next_step(next_job, bounds, deadline, &records, &bytes_max);
        if next.is_none() && self.moving.transfers.is_quiet() {
            self.settle(now, out);
        }
        let (sequence, partition, to, step) = next?;
        Some((to, self.transfer_message(sequence, partition, to, step, out)))
    }

    /// Restarts the transfers that were refused or have timed out, once their back-off is over.
    pub(super) fn retry_transfers(&mut self, now: Instant) {
        self.moving.transfers.resume(&|to| self.flow.links.may_retry(now, to));
        if let Some(last) = self.last_partition() {
            self.moving.transfers.repeat_refused(last);
        }
    }
}

// Anti-entropy.
impl Node {
    pub(super) fn next_comparison(&mut self, now: Instant, out: &mut Outbox) -> Option<Step> {
        let exchange = &mut self.anti_entropy.exchange;
        let peer = exchange.with().filter(|_| !exchange.is_waiting())?;
        if self.flow.is_on {
            let is_full = self.flow.links.refuses_values(now, self.id);
            let link = self.flow.links.to(peer);
            if is_full || link.is_stalled() {
                exchange.end();
                return None;
            }
            if link.refuses_values(now) {
                exchange.withhold_values();
            }
            let may_go = match exchange.has_wanted() {
                true => link.has_room(now),
                false => self.flow.intake.admits(now, Source::Exchange(self.id)),
            };
            if !may_go {
                return None;
            }
        }
        let bounds = self.exchange_bounds(now, peer);
        let deadline = self.step_deadline(now, Kind::AntiEntropy);
        Some((peer, self.continue_exchange(peer, bounds, deadline, out)?))
    }

    fn exchange_bounds(&mut self, now: Instant, peer: NodeId) -> antientropy::Bounds {
        let window =
            if self.flow.is_on { self.flow.links.to(peer).window(now) } else { usize::MAX };
        antientropy::Bounds {
            hashes_max: self.config.limits.hashes_max,
            records_max: self.config.limits.chunk_records_max,
            bytes_max: self.config.limits.chunk_bytes_max.min(window),
            wants_records: self.flow.intake.admits(now, Source::Exchange(peer)),
        }
    }

    pub(super) fn receive_different(
        &mut self,
        now: Instant,
        from: NodeId,
        sequence: u32,
        different: &Different,
        out: &mut Outbox,
    ) {
        // Records that come after their exchange was abandoned need not cross the link again.
        let is_awaited = self.anti_entropy.exchange.asked_about(from, sequence).is_some();
        if !is_awaited && !self.flow.is_on {
            return;
        }
        let before = out.writes.len();
        let has_room = self.on_differing_records(from, sequence, different, out);
        self.note_intake(now, self.id, &different.records, &out.writes[before..]);
        if !has_room && self.flow.is_on {
            self.flow.links.to(self.id).on_refused(now, chunk_bytes(&different.records));
        }
        if !has_room && is_awaited {
            self.anti_entropy.exchange.end();
        }
    }

    /// The exchange goes on even if the peer is out of room, because this node may lack its records.
    pub(super) fn receive_mended(&mut self, from: NodeId, sequence: u32, accepted: bool) {
        if !accepted && self.anti_entropy.exchange.deadline_of(from, sequence).is_some() {
            self.anti_entropy.exchange.withhold_values();
        }
        self.on_mended(from, sequence);
    }

    /// Counts the records of `initiator`'s exchange that were new here, and so have been written.
    fn note_intake(&mut self, now: Instant, initiator: NodeId, records: &Chunk, writes: &[Write]) {
        let mut records = records.iter();
        for write in writes {
            if let Write::Record { key, .. } = write
                && let Some((_, record)) = records.find(|(other, _)| other == key)
            {
                self.on_caught_up(now, Source::Exchange(initiator), record.bytes());
            }
        }
    }
}

// The receiver of a step.
impl Node {
    /// Passes a peer's step to its task. A replica that is catching up takes records from one source
    /// at a time, so that it is not sent the same ones by all.
    pub(super) fn on_step(&mut self, now: Instant, from: NodeId, step: &Message, out: &mut Outbox) {
        let before = out.writes.len();
        match *step {
            Message::Handoff { request, ref key, ref siblings } => {
                if self.on_handoff(from, request, (key, siblings), out) && out.writes.len() > before
                {
                    self.on_caught_up(now, Source::Handoff, siblings.bytes());
                }
            }
            Message::Offer { request, range, .. } => self.on_offer(from, request, range, out),
            Message::Transfer { request, range, ref records } => {
                self.on_transfer(from, request, range, records, out);
            }
            Message::Compare { request, .. }
                if !self.flow.intake.admits(now, Source::Exchange(from)) =>
            {
                let branches = Branches::new().into();
                out.send(from, Message::Differing { request, branches, is_comparable: false });
            }
            Message::Compare { request, ref hashes, ranges } => {
                self.on_compare(from, request, hashes, ranges, out);
            }
            Message::Keys { request, ref keys } => {
                if self.flow.is_on && !self.flow.links.to(from).is_new_request(request) {
                    return;
                }
                let bounds = self.exchange_bounds(now, from);
                self.on_keys(from, request, keys, bounds, out);
                // These records get no acknowledgement, so a probe finds out when they have arrived.
                if let Some((_, Message::Different { different, .. })) = out.sends.last()
                    && self.flow.is_on
                    && !different.records.is_empty()
                    && !self.flow.links.to(from).is_stalled()
                {
                    self.measure(now, from, chunk_bytes(&different.records), out);
                }
            }
            Message::Wanted { request, ref records } => {
                self.on_wanted(from, request, records, out);
                self.note_intake(now, from, records, &out.writes[before..]);
            }
            _ => {}
        }
    }
}
