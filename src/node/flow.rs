//! Applies flow control (D34) to the node's background work.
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
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::flow::{Intake, Kind, Links, REFUSED_BYTES_MIN, Sample, Source, StepId};
use crate::protocol::message::{Outbox, Unanswered};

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
    pub fn is_hint_due(&self, now: Instant, target: NodeId, key: &Key) -> bool {
        self.links.may_retry(now, target) || !self.refused_hints.contains_key(key)
    }
}

impl Node {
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
    pub(super) fn measure(&mut self, now: Instant, to: NodeId, payload: usize, out: &mut Outbox) {
        let id = StepId { kind: Kind::Probe, sequence: self.next_probe };
        self.probe(to, out);
        self.on_step_sent(now, to, id, payload);
    }

    /// Records that background work has brought this node records that it lacked.
    pub(super) fn on_caught_up(&mut self, now: Instant, source: Source, bytes: usize) {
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
            link.on_refused(
                now,
                sample.bytes.max(if self.flow.knows_full_nodes { 0 } else { REFUSED_BYTES_MIN }),
            );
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
