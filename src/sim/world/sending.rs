//! Sends a node's messages through the simulated network, and logs what happens to them.

use crate::base::digest::Digestible;
use crate::base::id::{NodeId, RequestId};
use crate::base::map::Map;
use crate::base::time::Span;
use crate::describe::kind::MessageKind;
use crate::protocol::message::Message;
use crate::sim::kind::is_refusal;
use crate::sim::log::{Hop, What};
use crate::sim::network::{Fate, Loss};
use crate::sim::schedule::{Envelope, Event};
use crate::sim::world::{Served, World, look};

impl World {
    pub(super) fn send(&mut self, from: NodeId, to: NodeId, message: Message, cause: u64) {
        self.digest.word(u64::from(from.0) << 32 | u64::from(to.0));
        message.digest(&mut self.digest);
        self.seen.counters.messages_sent += 1;
        self.seen.counters.background_steps += u64::from(message.is_background());
        if self.seen.read_counts.is_some()
            && let Message::Fetched { request, .. } | Message::Refilling { request, .. } = message
        {
            self.count_read(from, to, request);
        }
        let slowness = self.machines[from.index()].slowness;
        let fate = self.links.route(self.now, (from, to), &message, slowness);
        let Fate { taken, again, lost } = fate;
        let far = self.distance(from, to);
        let copy = again.map(|again| (again + far, message.clone()));
        self.send_one((from, to), taken + far, message, lost, cause);
        if let Some((again, message)) = copy {
            self.seen.counters.messages_duplicated += 1;
            self.send_one((from, to), again, message, lost, cause);
        }
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn send_one(
        &mut self,
        (from, to): (NodeId, NodeId),
        taken: Span,
        message: Message,
        lost: Option<Loss>,
        cause: u64,
    ) {
        let (sent, arrives) = (self.now, self.now + taken);
        let seen = &mut self.seen;
        let hop = || hop_of(&seen.served, from, to, &message);
        let id = seen.log.add(sent, Some(cause), || What::Sent(hop()));
        let envelope = Envelope { id, from, to, sent, arrives, message };
        if lost == Some(Loss::Damaged) {
            self.prove_damage(&envelope);
        }
        match lost {
            None => self.schedule.at(arrives, Event::Deliver(envelope)),
            Some(why) => self.lose(&envelope, why),
        }
    }

    pub(super) fn lose(&mut self, envelope: &Envelope, why: Loss) {
        self.seen.counters.messages_lost += 1;
        let Envelope { id, from, to, message, .. } = envelope;
        if self.has_open_requests() {
            self.follow_loss(*from, *to);
        }
        let seen = &mut self.seen;
        let hop = || hop_of(&seen.served, *from, *to, message);
        seen.log.add(self.now, Some(*id), || What::Lost { hop: hop(), why });
        self.remember_lost(envelope, why);
    }
}

/// A message as the log keeps it.
pub(super) fn hop_of(
    served: &Map<(NodeId, RequestId), Served>,
    from: NodeId,
    to: NodeId,
    message: &Message,
) -> Hop {
    let (key, hint_for) = look::key_and_hint(message, to);
    let op = message.client_request().and_then(|request| {
        let by = |node| served.get(&(node, request)).map(|served| served.op);
        by(from).or_else(|| by(to))
    });
    let (kind, is_refusal) = (MessageKind::of(message), is_refusal(message));
    Hop { from, to, kind, key, hint_for, op, is_refusal }
}
