//! Load shedding: a machine refuses new requests while its queue stays slow, and drops work that
//! has timed out. The paper has no such rule (D37).
//!
//! As in CoDel, a burst is not overload: what counts is how long the queue has stayed slow.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::collections::VecDeque;

use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::protocol::message::{Input, Message, Op};
use crate::sim::world::World;

/// A queue is slow beyond this fraction of the replica timeout. A call waits in two queues, the
/// replica's and then the coordinator's, and both may overshoot.
const TARGETS_PER_TIMEOUT: u64 = 4;
/// A load balancer avoids a node whose queue has stayed slow for this many targets.
const AVOIDED_AFTER: u64 = 5;

#[derive(Clone, Debug, Default)]
pub(super) struct Shedder {
    /// When each input in the machine's queue arrived.
    arrivals: VecDeque<Instant>,
    slow_since: Option<Instant>,
    refused_at: Option<Instant>,
}

impl World {
    /// Returns how long an input that arrives now would wait.
    pub(super) fn queue_delay(&self, id: NodeId) -> Span {
        Span(self.service_time(id).0.saturating_mul(self.machine(id).inbox.len() as u64))
    }

    fn target_delay(&self) -> Span {
        Span(self.setup.config.replica_timeout.0 / TARGETS_PER_TIMEOUT)
    }

    pub(super) fn is_queue_slow(&self, id: NodeId) -> bool {
        self.machine(id).is_up() && self.queue_delay(id) > self.target_delay()
    }

    pub(super) fn sheds_load(&self) -> bool {
        self.setup.load_shedding && self.setup.service > Span::ZERO
    }

    /// Returns for how long the queue of a machine that sheds load has been slow.
    fn slow_for(&self, id: NodeId) -> Option<Span> {
        let since = self.shedders.get(id.index())?.slow_since?;
        self.is_queue_slow(id).then(|| self.now - since)
    }

    /// Decides whether the machine refuses a client's request.
    pub(super) fn sheds(&mut self, id: NodeId, op: &Op) -> bool {
        let Some(slow_for) = self.slow_for(id).filter(|_| !matches!(op, Op::View)) else {
            return false;
        };
        // Under lasting overload, each new grace period would let a burst in.
        let refuses = self.has_refused_lately(id) || slow_for >= self.target_delay();
        self.shedders[id.index()].refused_at = refuses.then_some(self.now);
        refuses
    }

    pub(super) fn has_refused_lately(&self, id: NodeId) -> bool {
        let refused_at = self.shedders.get(id.index()).and_then(|shedder| shedder.refused_at);
        refused_at.is_some_and(|at| self.now - at < self.setup.config.request_timeout)
    }

    pub(super) fn keeps_refusing(&self, id: NodeId) -> bool {
        self.slow_for(id).is_some_and(|time| time.0 >= self.target_delay().0 * AVOIDED_AFTER)
    }

    /// Call it when an input has joined the machine's queue.
    pub(super) fn on_enqueued(&mut self, id: NodeId) {
        self.shedders.resize_with(self.machines.len(), Shedder::default);
        let shedder = &mut self.shedders[id.index()];
        // A crash may have emptied the queue.
        if self.machines[id.index()].inbox.len() == 1 {
            shedder.arrivals.clear();
            shedder.slow_since = None;
        }
        shedder.arrivals.push_back(self.now);
        self.update_slow_since(id);
    }

    /// Call it when the first input has left the queue. Drops the expired inputs that follow it.
    pub(super) fn on_dequeued(&mut self, id: NodeId) {
        let (inbox, config) = (&mut self.machines[id.index()].inbox, &self.setup.config);
        let arrivals = &mut self.shedders[id.index()].arrivals;
        arrivals.pop_front();
        debug_assert_eq!(arrivals.len(), inbox.len());
        while let Some((waiting, &arrived)) = inbox.front().zip(arrivals.front()) {
            let timeout = match &waiting.input {
                Input::Request { .. } => config.request_timeout,
                Input::Receive { message, .. } if expires(message) => config.replica_timeout,
                _ => break,
            };
            if self.now - arrived <= timeout {
                break;
            }
            inbox.pop_front();
            arrivals.pop_front();
        }
        self.update_slow_since(id);
    }

    fn update_slow_since(&mut self, id: NodeId) {
        let is_slow = self.is_queue_slow(id);
        let since = &mut self.shedders[id.index()].slow_since;
        *since = is_slow.then(|| since.unwrap_or(self.now));
    }
}

/// Returns whether the sender turns to another node, or tries again, after the replica timeout.
/// Responses, gossip and background work never expire.
fn expires(message: &Message) -> bool {
    use Message::*;
    matches!(message, Fetch { .. } | Store { .. } | Forward { .. } | Repair { .. } | Probe { .. })
}
