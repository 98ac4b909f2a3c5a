//! A node that has just started introduces itself to the other members, so that they stop
//! suspecting it. Until one responds, a host's status does not count it as reachable.

use std::mem;

use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::node::{Node, NodeView};
use crate::protocol::message::Outbox;

/// The time between two rounds of introductions.
const INTERVAL: Span = Span::from_ms(1_000);
const NEVER: Instant = Instant(u64::MAX);

#[derive(Clone, Debug)]
pub(super) struct Arrival {
    /// The members that have not responded since the first round.
    unheard: Vec<NodeId>,
    /// Those of them that were introduced over a new link since the last round.
    just_linked: Vec<NodeId>,
    /// Zero before the first round.
    next_round: Instant,
}

impl Arrival {
    pub fn new(greets: bool) -> Arrival {
        let next_round = if greets { Instant::ZERO } else { NEVER };
        Arrival { unheard: Vec::new(), just_linked: Vec::new(), next_round }
    }

    /// Leaves a member out of the next round, because its response may still be on its way.
    pub fn on_introduced(&mut self, to: NodeId) {
        if self.unheard.contains(&to) && !self.just_linked.contains(&to) {
            self.just_linked.push(to);
        }
    }

    #[inline]
    pub fn on_response(&mut self, from: NodeId) {
        if !self.unheard.is_empty() {
            self.unheard.retain(|&node| node != from);
        }
    }
}

impl Node {
    #[inline]
    pub(super) fn greet_if_due(&mut self, now: Instant, out: &mut Outbox) {
        if now >= self.arrival.next_round {
            self.greet(now, out);
        }
    }

    /// Repeats the introductions that were lost. Failure detection probes the suspected members.
    #[cold]
    fn greet(&mut self, now: Instant, out: &mut Outbox) {
        let view = self.membership.view();
        if !view.has_joined(self.id) {
            return;
        }
        if self.arrival.next_round == Instant::ZERO {
            let members = view.roster().nodes().iter().copied();
            self.arrival.unheard = members.filter(|&node| node != self.id).collect();
        }
        self.arrival.next_round = now + INTERVAL;
        let just_linked = mem::take(&mut self.arrival.just_linked);
        for node in
            self.view().unheard_members().into_iter().filter(|node| !just_linked.contains(node))
        {
            self.introduce(node, out);
        }
    }
}

impl NodeView<'_> {
    /// Returns the members that are not suspected, but have not responded since the start.
    pub(crate) fn unheard_members(&self) -> Vec<NodeId> {
        let unheard = self.node().arrival.unheard.iter().copied();
        unheard.filter(|&node| !self.is_suspected(node)).collect()
    }
}
