//! Keeps a leaving node from stopping while it may be a partition's only replica unawares (D9).
//!
//! A sender passes its place on in its own view, and tells the receiver afterwards. If that news is
//! lost and the receiver leaves, nobody else can pass the partition on.

use crate::base::id::{NodeId, PartitionId};
use crate::data::view::View;
use crate::node::Node;
use crate::protocol::message::{Asks, Message, Outbox};

impl Node {
    /// Remembers an accepted offer, if its sender is the partition's only replica.
    pub(super) fn note_accepted(&mut self, partition: PartitionId, sender: NodeId) {
        if self.ring().homes(partition) == [sender] && !self.moving.accepted_from.contains(&sender)
        {
            self.moving.accepted_from.push(sender);
        }
    }

    /// Returns whether this node has left, and a sender may not know that yet.
    pub(super) fn awaits_senders(&self) -> bool {
        !self.moving.accepted_from.is_empty() && !self.membership.view().has_joined(self.id)
    }

    /// Tells the senders that this node has left, and asks for their views.
    pub(super) fn ask_senders(&self, out: &mut Outbox) {
        for &sender in self.moving.accepted_from.iter().filter(|_| self.awaits_senders()) {
            let view = self.membership.view().clone();
            out.send(sender, Message::View { view, asks: Asks::Receipt });
        }
    }

    /// A sender that knows of the leave passes nothing more to this node.
    pub(super) fn on_sender_view(&mut self, sender: NodeId, theirs: &View) {
        if self.awaits_senders() && !theirs.has_joined(self.id) {
            self.moving.accepted_from.retain(|&other| other != sender);
        }
    }

    /// Forgets the senders that have nothing left to pass to this node.
    pub(super) fn forget_finished_senders(&mut self) {
        let (view, id) = (self.membership.view(), self.id);
        let ring = view.ring();
        self.moving.accepted_from.retain(|&sender| {
            let may_come = |it| !view.has_joined(id) || ring.targets(it).contains(&id);
            ring.partitions().any(|it| ring.homes(it) == [sender] && may_come(it))
        });
    }
}
