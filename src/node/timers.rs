//! The node's periodic rounds and its deadlines, behind a single wake-up.

use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::admission::Task;
use crate::protocol::message::{Mechanism, Outbox, Unanswered};

/// What is periodic. `None` before the first wake-up, which sets the phases.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Timers {
    pub gossip: Option<Instant>,
    pub handoff: Option<Instant>,
    /// None where it is switched off.
    pub entropy: Option<Instant>,
    /// Only while something has to move.
    pub transfer: Option<Instant>,
    /// Only while there are tombstones or graves.
    pub reap: Option<Instant>,
}

impl Node {
    /// When the node next wants a [`Wakeup`](crate::Input::Wakeup): the earliest of all its
    /// deadlines. The request that set it may have ended: see
    /// [`PruneDeadlines`](crate::types::Control::PruneDeadlines).
    pub fn next_wakeup(&self) -> Option<Instant> {
        debug_assert_eq!(self.next_round, self.earliest_round(), "a call has changed a deadline");
        let request = self.requests.next_deadline();
        Some(request.map_or(self.next_round, |request| request.min(self.next_round)))
    }

    /// Of everything that a node does by itself.
    #[inline(never)]
    pub(super) fn earliest_round(&self) -> Instant {
        let Some(gossip) = self.timers.gossip else { return Instant::ZERO };
        let mut next = gossip;
        let mut heed = |at: Option<Instant>| next = next.min(at.unwrap_or(Instant(u64::MAX)));
        heed(self.timers.handoff);
        heed(self.timers.entropy);
        heed(self.timers.transfer);
        heed(self.timers.reap);
        heed(self.handoff.deliveries.next_deadline());
        heed(self.anti_entropy.exchange.next_deadline());
        heed(self.reaping.next_deadline());
        heed(self.moving.transfers.next_deadline());
        heed(self.admission.next_deadline());
        next
    }

    pub(super) fn on_wakeup(&mut self, now: Instant, out: &mut Outbox) {
        self.watch_time(now, out);
        if self.flow.is_on {
            self.check_links(now, out);
        }
        if is_due(self.timers.gossip, now) {
            self.timers.gossip = Some(now + self.config.gossip_interval);
            self.gossip_round(now, out);
        }
        if is_due(self.timers.handoff, now) {
            self.timers.handoff = Some(now + self.config.handoff_interval);
            self.start_round(now, Task::Handoff, out);
        }
        if is_due(self.timers.entropy, now) {
            self.timers.entropy = Some(now + self.config.anti_entropy_interval);
            self.start_round(now, Task::AntiEntropy, out);
        }
        if is_due(self.timers.transfer, now) {
            self.start_round(now, Task::Transfer, out);
        }
        if is_due(self.timers.reap, now) {
            self.reap_round(now, out);
        }
        while let Some((sequence, node)) = self.requests.on_replica_deadline(now) {
            self.on_replica_silent(now, sequence, node, out);
        }
        while let Some(sequence) = self.requests.on_request_deadline(now) {
            self.on_request_over(now, sequence, out);
        }
        self.requests.drop_idle_deadlines();
        self.requests.forget_old_puts(now);
        while let Some(target) = self.handoff.deliveries.on_deadline(now) {
            self.on_silence(now, target, Unanswered::Step(Mechanism::Handoff), out);
        }
        if let Some(silent) = self.anti_entropy.exchange.on_deadline(now) {
            self.on_silence(now, silent, Unanswered::Step(Mechanism::AntiEntropy), out);
        }
        while let Some(burial) = self.reaping.on_deadline(now) {
            let step = Unanswered::Step(Mechanism::GarbageCollection);
            burial.waiting().iter().for_each(|&node| self.on_silence(now, node, step, out));
        }
        while let Some(receiver) = self.moving.transfers.on_deadline(now) {
            self.on_silence(now, receiver, Unanswered::Step(Mechanism::Transfer), out);
        }
    }
}

fn is_due(timer: Option<Instant>, now: Instant) -> bool {
    timer.is_some_and(|at| at <= now)
}
