//! A node that has just started introduces itself to the other members, so that they stop
//! suspecting it. Until one responds, the node's status does not count it as reachable.

use std::collections::BTreeSet;

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};

/// The time between two rounds of introductions.
const INTERVAL: Span = Span::from_ms(1_000);

#[derive(Debug, Default)]
pub(super) struct Arrival {
    /// The members that have not responded since the start. `None` until the ring is known.
    unheard: Option<BTreeSet<NodeId>>,
    next_round: Instant,
}

impl Arrival {
    pub fn on_response(&mut self, from: NodeId) {
        if let Some(unheard) = &mut self.unheard {
            unheard.remove(&from);
        }
    }
}

impl Host {
    /// Greets a node to which there is a new link, without waiting for a gossip round.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn on_linked(&mut self, now: Now, node: NodeId) {
        self.node.introduce(node, &mut self.outbox);
        self.empty_outbox(now);
        self.exchange_reports(node);
    }

    /// Returns the members that are not suspected, but have not responded since the start.
    pub(crate) fn unheard(&self) -> Vec<NodeId> {
        let unheard = self.arrival.unheard.iter().flatten().copied();
        unheard.filter(|&node| !self.view().is_suspected(node)).collect()
    }

    /// Repeats the introductions that were lost. Failure detection probes the suspected members.
    pub(super) fn introduce(&mut self, now: Now) {
        let view = self.node.view().membership();
        if now.monotonic < self.arrival.next_round || !view.has_joined(self.me) {
            return;
        }
        self.arrival.next_round = now.monotonic + INTERVAL;
        let others = view.roster().nodes().iter().copied().filter(|&node| node != self.me);
        self.arrival.unheard.get_or_insert_with(|| others.collect());
        for node in self.unheard() {
            self.node.introduce(node, &mut self.outbox);
        }
        self.empty_outbox(now);
    }
}
