//! Flow control and back-pressure (D34): lets the steps of background work go as fast as their peer
//! takes them. Each task comes first, then the receiver of a step, and last the links.
//!
//! ```text
//!   node                   peer
//!     │── step ─────────────▶✕   lost, or still on a slow link
//!     │   request timeout    │
//!     │── Probe ────────────▶│
//!     │◀──────────── Probed ─│   it has overtaken the step, so that was lost
//!     │── step ─────────────▶│
//! ```

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::node::Node;
use crate::node::background::Call;
use crate::protocol::flow::{Intake, Kind, Link, Links, REFUSED_BYTES_MIN, Sample, Source, StepId};
use crate::protocol::handoff::{Delivery, Turn};
use crate::protocol::message::{
    Branches, Chunk, Different, Message, Outbox, Unanswered, Write, chunk_bytes,
};
use crate::protocol::profile::Rule;
use crate::protocol::{antientropy, transfer};

#[derive(Clone, Debug, Default)]
pub(super) struct Flow {
    /// The paper's profile uses fixed timeouts, until the node finds that it resends hints in vain.
    pub is_on: bool,
    /// Whether a host tells the node which members are full.
    pub knows_full_nodes: bool,
    pub links: Links,
    pub intake: Intake,
    /// The position of the task that is first to use a window, so that none starves.
    pub first_task: usize,
    /// The keys of the hints that their targets have refused.
    pub refused_hints: Map<Key, ()>,
    /// How many hints have been refused since one was accepted.
    pub refusals: usize,
}

impl Flow {
    /// Returns false for a hint that has been refused, until its target's back-off is over.
    fn is_hint_due(&self, now: Instant, target: NodeId, key: &Key) -> bool {
        self.links.may_retry(now, target) || !self.refused_hints.contains_key(key)
    }
}

impl Node {
    /// Queues a batch of hints for each of these targets.
    pub(super) fn queue_hints(&mut self, now: Instant, targets: &[NodeId]) {
        let is_due = |target, key: &Key| self.flow.is_hint_due(now, target, key);
        let (is_up, max) = (|node| targets.contains(&node), self.config.limits.handoff_batch_max);
        self.handoff.deliveries.on_scan(&self.hints, is_up, max, &is_due);
    }

    pub(super) fn send_hints(&mut self, now: Instant, out: &mut Outbox) {
        let deadline = self.step_deadline(now, Kind::Handoff);
        while self.admission.room() > 0 {
            let (detector, roster) = (&self.detector, self.membership.roster());
            let is_up = |node| roster.index_of(node).is_some_and(|row| !detector.is_suspected(row));
            let is_value = |to, key: &_| self.hints.get(to, key).is_some_and(|it| !it.is_deleted());
            let turn = |to, key: &Key| match self.flow.links.get(to) {
                _ if !is_up(to) => Turn::Skip,
                Some(link) if link.refuses_values(now) && is_value(to, key) => Turn::Skip,
                Some(link) if !link.has_room(now) => Turn::Wait,
                _ => Turn::Send,
            };
            let next = self.handoff.deliveries.next_in_turn(&self.hints, &turn, deadline);
            let Some(delivery @ Delivery { target, .. }) = next else { return };
            let step = self.hand_over(delivery, out);
            self.send_step(now, target, step, out);
        }
    }

    /// Handles the response to a `Handoff`. A hint that is refused waits for a later round.
    pub(super) fn end_hint(&mut self, now: Instant, call: Call, accepted: bool, out: &mut Outbox) {
        let (flow, deliveries) = (&mut self.flow, &mut self.handoff.deliveries);
        let was_repeated = deliveries.was_repeated(call.request.sequence);
        let Some(delivery) = deliveries.on_answer(call.peer, call.request.sequence) else { return };
        let batch_max = self.config.limits.handoff_batch_max;
        flow.refusals = if accepted { 0 } else { flow.refusals.saturating_add(1) };
        flow.is_on |= was_repeated || flow.refusals > batch_max;
        if !accepted {
            flow.refused_hints.insert(delivery.key, ());
            return;
        }
        if self.config.follows(Rule::DrainHints) {
            let is_due = |target, key: &Key| flow.is_hint_due(now, target, key);
            deliveries.pick_more(&self.hints, call.peer, batch_max, &is_due);
        }
        self.on_handed_over(delivery, out);
    }

    /// Ends the back-off of a hint that is now a tombstone, because even a full node takes those.
    pub(super) fn on_hint_changed(&mut self, key: &Key, hint: &Record) {
        if hint.is_deleted() {
            self.flow.refused_hints.remove(key);
        }
    }

    /// Returns whether this node has hints in the partition that it can expect to hand off soon.
    pub(super) fn has_deliverable_hints(&self, partition: PartitionId) -> bool {
        let has_room = |target| !self.flow.links.get(target).is_some_and(Link::is_full);
        let hints = self.hints.targets().filter(|&(target, _)| has_room(target));
        let keys = hints.flat_map(|(_, records)| records.keys());
        let mut keys = keys.filter(|key| !self.flow.refused_hints.contains_key(key));
        self.hands_off() && keys.any(|key| self.ring().partition_of(key.position()) == partition)
    }

    pub(super) fn send_transfers(&mut self, now: Instant, out: &mut Outbox) {
        let bounds = transfer::Bounds {
            transfers_max: self.config.limits.transfers_max.min(self.admission.room()),
            chunk_records_max: self.config.limits.chunk_records_max,
            chunk_bytes_max: self.config.limits.chunk_bytes_max,
        };
        let (deadline, mut job) = (self.step_deadline(now, Kind::Transfer), 0);
        loop {
            let room = |to| match self.flow.links.get(to) {
                Some(link) if !link.has_room(now) || link.refuses_values(now) => None,
                // With two chunks in a window, the link is busy while one is acknowledged.
                Some(link) => Some(link.window(now) / 2),
                None => Some(usize::MAX),
            };
            let records = |partition| self.store.partition(partition);
            let next = self.moving.transfers.next_step(&mut job, bounds, deadline, &records, &room);
            let Some((sequence, partition, to, step)) = next else { break };
            let step = self.transfer_message(sequence, partition, to, step, out);
            self.send_step(now, to, step, out);
        }
        if self.moving.transfers.is_quiet() {
            self.settle(now, out);
        }
    }

    pub(super) fn send_comparison(&mut self, now: Instant, out: &mut Outbox) {
        let (exchange, room) = (&mut self.anti_entropy.exchange, self.admission.room());
        let Some(peer) = exchange.with().filter(|_| exchange.has_more() && room > 0) else {
            return;
        };
        if self.flow.is_on {
            let is_full = self.flow.links.refuses_values(now, self.id);
            let link = self.flow.links.to(peer);
            if is_full || link.is_stalled() {
                return exchange.end();
            }
            if link.refuses_values(now) {
                exchange.withhold_values();
            }
            let may_go = match exchange.has_wanted() {
                true => link.has_room(now),
                false => self.flow.intake.admits(now, Source::Exchange(self.id)),
            };
            if !may_go {
                return;
            }
        }
        let bounds = self.exchange_bounds(now, peer);
        let deadline = self.step_deadline(now, Kind::AntiEntropy);
        if let Some(step) = self.continue_exchange(peer, bounds, deadline, out) {
            self.send_step(now, peer, step, out);
        }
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

    /// Handles the response to `Keys`.
    pub(super) fn end_keys(
        &mut self,
        now: Instant,
        call: Call,
        different: &Different,
        out: &mut Outbox,
    ) {
        // Records that come after their exchange was abandoned need not cross the link again.
        let exchange = &self.anti_entropy.exchange;
        let is_awaited = exchange.asked_about(call.peer, call.request.sequence).is_some();
        if !is_awaited && !self.flow.is_on {
            return;
        }
        let before = out.writes.len();
        let has_room = self.on_different(call, different, out);
        self.note_intake(now, self.id, &different.records, &out.writes[before..]);
        if !has_room && self.flow.is_on {
            self.flow.links.to(self.id).on_refused(now, chunk_bytes(&different.records));
        }
        if !has_room && is_awaited {
            self.anti_entropy.exchange.end();
        }
    }

    /// The exchange goes on even if the peer is out of room, as this node may lack its records.
    pub(super) fn end_wanted(&mut self, call: Call, accepted: bool) {
        let exchange = &mut self.anti_entropy.exchange;
        if !accepted && exchange.is_waiting_for(call.peer, call.request.sequence) {
            exchange.withhold_values();
        }
        self.on_mended(call);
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

    /// Passes a peer's step to its task. A replica that is catching up takes records from one
    /// source at a time, so that it is not sent the same ones by all.
    pub(super) fn on_step(&mut self, now: Instant, from: NodeId, step: &Message, out: &mut Outbox) {
        let (call, before) = (|request| Call { peer: from, request }, out.writes.len());
        match *step {
            Message::Handoff { request, ref key, ref siblings } => {
                if self.on_handoff(call(request), key, siblings, out) && out.writes.len() > before {
                    self.on_caught_up(now, Source::Handoff, siblings.bytes());
                }
            }
            Message::Offer { request, range, .. } => self.on_offer(call(request), range, out),
            Message::Transfer { request, range, ref records } => {
                self.on_transfer(call(request), range, records, out);
            }
            Message::Compare { request, .. }
                if !self.flow.intake.admits(now, Source::Exchange(from)) =>
            {
                let branches = Branches::new().into();
                out.send(from, Message::Differing { request, branches, is_comparable: false });
            }
            Message::Compare { request, ref hashes, ranges } => {
                self.on_compare(call(request), hashes, ranges, out);
            }
            Message::Keys { request, ref keys } => {
                if self.flow.is_on && !self.flow.links.to(from).is_new_request(request) {
                    return;
                }
                let bounds = self.exchange_bounds(now, from);
                self.on_keys(call(request), keys, bounds, out);
                // These records get no acknowledgement, so a probe shows when they have arrived.
                if let Some((_, Message::Different { different, .. })) = out.sends.last()
                    && self.flow.is_on
                    && !different.records.is_empty()
                    && !self.flow.links.to(from).is_stalled()
                {
                    self.measure(now, from, chunk_bytes(&different.records), out);
                }
            }
            Message::Wanted { request, ref records } => {
                self.on_wanted(call(request), records, out);
                self.note_intake(now, from, records, &out.writes[before..]);
            }
            _ => {}
        }
    }

    pub(super) fn set_full_nodes(&mut self, full: &[NodeId]) {
        self.flow.knows_full_nodes = true;
        for &node in full {
            self.flow.links.to(node);
        }
        for (peer, link) in &mut self.flow.links.0 {
            link.set_full(full.contains(peer));
        }
    }

    /// Counts a step with `payload` bytes of keys and values toward its peer's window.
    pub(super) fn on_step_sent(&mut self, now: Instant, to: NodeId, id: StepId, payload: usize) {
        if self.flow.is_on {
            self.flow.links.to(to).on_sent(now, id, payload, self.next_probe);
            self.flow.first_task = id.kind as usize + 1;
        }
    }

    /// Sends a probe whose response acknowledges the `payload` bytes that were sent just before.
    fn measure(&mut self, now: Instant, to: NodeId, payload: usize, out: &mut Outbox) {
        let id = StepId { kind: Kind::Probe, sequence: self.next_probe };
        self.probe(to, out);
        self.on_step_sent(now, to, id, payload);
    }

    /// Records that background work has brought this node records that it lacked.
    fn on_caught_up(&mut self, now: Instant, source: Source, bytes: usize) {
        if self.flow.is_on {
            self.flow.intake.on_received(now, source, bytes);
        }
    }

    /// Updates a peer's link with the response to a step or a probe.
    pub(super) fn update_link(
        &mut self,
        now: Instant,
        from: NodeId,
        id: StepId,
        accepted: bool,
        out: &mut Outbox,
    ) -> Option<Sample> {
        let timeout = self.config.request_timeout;
        let link = self.flow.links.to(from);
        let sample = link.on_response(now, id);
        if let Some(sample) = sample.filter(|_| !accepted) {
            // Simulated nodes do not report that they are full, so any refusal may mean that.
            let least = if self.flow.knows_full_nodes { 0 } else { REFUSED_BYTES_MIN };
            link.on_refused(now, sample.bytes.max(least));
        }
        while id.kind == Kind::Probe
            && let Some(lost) = self.flow.links.to(from).next_lost(now, id.sequence, timeout)
        {
            self.abandon_step(from, lost);
        }
        if self.flow.links.to(from).needs_measuring() {
            self.measure(now, from, 0, out);
        }
        sample
    }

    /// Probes the peers with overdue steps, and frees the tasks that have waited too long.
    pub(super) fn check_links(&mut self, now: Instant, out: &mut Outbox) {
        let (timeout, roster) = (self.config.request_timeout, self.membership.roster());
        let links = &mut self.flow.links.0;
        links.retain(|(peer, link)| link.is_awaited() || roster.index_of(*peer).is_some());
        for at in 0..links.len() {
            let peer = self.flow.links.0[at].0;
            while let Some(step) = self.flow.links.0[at].1.next_abandoned(now, timeout) {
                self.abandon_step(peer, step);
            }
            let link = &mut self.flow.links.0[at].1;
            if link.take_probe(now, timeout) {
                if link.is_stalled() {
                    self.on_silence(now, peer, Unanswered::Probe, out);
                }
                self.probe(peer, out);
            }
        }
    }

    fn abandon_step(&mut self, peer: NodeId, StepId { kind, sequence }: StepId) {
        match kind {
            Kind::Handoff => self.handoff.deliveries.abandon(sequence),
            Kind::Transfer => self.moving.transfers.abandon(sequence),
            Kind::AntiEntropy => self.anti_entropy.exchange.abandon(peer, sequence),
            Kind::Probe => {}
        }
    }
}
