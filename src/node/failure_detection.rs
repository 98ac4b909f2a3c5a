//! Failure detection (§4.8.3): each node decides by itself whom it suspects. A node is suspected
//! when it misses a request or its heartbeat is too old, and trusted again when it responds.
//!
//! ```text
//!   node               suspect
//!     │── any request ───▶✕   no response: suspected
//!     │── Probe ─────────▶│   in every gossip round
//!     │◀───────── Probed ─│   trusted again
//! ```

use crate::base::id::{NodeId, RequestId};
use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::evidence::Evidence;
use crate::protocol::message::{Message, Notice, Outbox, Suspicion, Unanswered};
use crate::protocol::profile::Rule;

impl Node {
    pub(super) fn is_suspected(&self, node: NodeId) -> bool {
        match self.membership.roster().index_of(node) {
            Some(row) => self.detector.is_suspected(row),
            None => true,
        }
    }

    /// One of this node's own requests went unanswered.
    pub(super) fn on_silence(
        &mut self,
        now: Instant,
        node: NodeId,
        request: Unanswered,
        out: &mut Outbox,
    ) {
        let Some(row) = self.membership.roster().index_of(node) else { return };
        // Busy is not dead: who has said anything since will answer this too.
        let is_busy = self.detector.unheard(row, now) < self.silence_allowed(now, node);
        if self.config.follows(Rule::TrustBusyNodes) && is_busy {
            return;
        }
        if self.detector.on_silence(row, now) {
            out.notice(|| Notice::Suspects {
                node,
                why: Suspicion::Silent,
                unanswered: Some(request),
            });
        }
    }

    /// Suspects the nodes whose heartbeats are too old.
    pub(super) fn suspect_stale(&mut self, now: Instant, out: &mut Outbox) {
        let roster = self.membership.roster().clone();
        self.detector.on_round(now, |row| {
            let node = roster.nodes()[row];
            out.notice(|| Notice::Suspects { node, why: Suspicion::Stale, unanswered: None });
        });
    }

    /// Asks suspects whether they are back; with more than the limit, others each round.
    pub(super) fn probe_suspects(&mut self, out: &mut Outbox) {
        let suspects: Vec<usize> = self.detector.suspects().map(|(row, ..)| row).collect();
        if suspects.is_empty() {
            return;
        }
        let count = suspects.len().min(self.config.limits.probes_max);
        let first = self.next_probe as usize % suspects.len();
        for &row in suspects.iter().cycle().skip(first).take(count) {
            self.probe(self.membership.roster().nodes()[row], out);
        }
    }

    /// Sends a probe. Flow control relies on their numbers rising.
    pub(super) fn probe(&mut self, to: NodeId, out: &mut Outbox) {
        out.send(to, Message::Probe { request: self.request_id(self.next_probe) });
        self.next_probe = self.next_probe.wrapping_add(1);
    }

    pub(super) fn on_probe(&self, from: NodeId, request: RequestId, out: &mut Outbox) {
        out.send(from, Message::Probed { request, beat: self.membership.own_beat() });
    }

    /// Trusts a member again that responds to one of this node's requests.
    #[inline]
    pub(super) fn on_response(
        &mut self,
        now: Instant,
        node: NodeId,
        row: usize,
        response: &Message,
        out: &mut Outbox,
    ) {
        self.arrival.on_response(node);
        if self.detector.on_answer(row, now) {
            let is_probe = matches!(response, Message::Probed { .. });
            let by = if is_probe { Evidence::Probe } else { Evidence::Traffic };
            out.notice(|| Notice::Trusts { node, by });
        }
    }
}
