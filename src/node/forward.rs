//! Forwards a put from a node that is not one of the key's replicas to one that is (§6.4).
//!
//! ```text
//!   client       any node       coordinator
//!     │── put ─────▶│── Forward ────▶│
//!     │             │◀─────── Taken ─│
//!     │◀── context ─│◀─── Forwarded ─│   after W acknowledgements
//! ```

use std::rc::Rc;

use crate::base::id::{NodeId, RequestId};
use crate::base::pool::Pooled;
use crate::base::time::Instant;
use crate::node::Node;
use crate::node::put::Errand;
use crate::protocol::config::FORWARD_HOPS_MAX;
use crate::protocol::coordinator::table::{Forwarding, Kind, Places, Running};
use crate::protocol::message::{
    Failure, FailureReason, Message, Notice, Origin, Outbox, Put, Replica, Reply,
};

impl Node {
    /// Returns whether this node coordinates a put. A replica does, because the coordinator stamps
    /// the version (§6.4). Without `forward_puts`, any node does.
    #[inline]
    pub(super) fn may_coordinate(&self, errand: Errand, replicas: &[Replica]) -> bool {
        replicas.iter().any(|replica| replica.node == self.id)
            || !self.config.forward_puts
            || errand.hops >= FORWARD_HOPS_MAX
            // Another coordinator would give up after its own request timeout.
            || self.extended_deadline(errand.origin).is_some()
    }

    /// Forwards a put to the replica that answered the preceding read fastest, or the first (§5).
    pub(super) fn forward(
        &mut self,
        now: Instant,
        errand: Errand,
        put: Rc<Put>,
        replicas: &[Replica],
        out: &mut Outbox,
    ) {
        let is_reader = |replica: &&Replica| put.reader == Some(replica.node);
        let to = replicas.iter().find(is_reader).unwrap_or(&replicas[0]).node;
        let Errand { origin, hops, deadline } = errand;
        let tried = [to].into_iter().collect();
        let forwarding = Forwarding { put: put.clone(), hops: hops + 1, tried, is_taken: false };
        let partition = self.ring().partition_of(put.key.position());
        let kind = Kind::Forward(forwarding);
        let (key, homes) = (put.key.clone(), Places::new());
        let running = Running { origin, key, partition, homes, deadline, kind };
        let sequence = self.requests.begin(running);
        self.requests.wait_for(sequence, to, now + self.patience(to));
        let request = self.request_id(sequence);
        out.notice(|| Notice::Forwards { origin, request, to });
        out.send(to, Message::Forward { request, put, hops: hops + 1 });
    }

    pub(super) fn on_forward(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        put: Rc<Put>,
        hops: u8,
        out: &mut Outbox,
    ) {
        out.send(from, Message::Taken { request });
        let deadline = now + self.config.request_timeout;
        let errand = Errand { origin: Origin::Node { node: from, request }, hops, deadline };
        self.on_put(now, errand, put, out);
    }

    pub(super) fn on_taken(&mut self, from: NodeId, request: RequestId) {
        let Some(sequence) = self.own_sequence(request) else { return };
        let Some(running) = self.requests.get_mut(sequence) else { return };
        if let Kind::Forward(forwarding) = &mut running.kind
            && forwarding.tried.contains(&from)
        {
            forwarding.is_taken = true;
        }
    }

    /// Relays the result of a forwarded put to its client, or to the node that forwarded it here.
    pub(super) fn on_forwarded(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        mut reply: Pooled<Reply>,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        let Some(running) = self.requests.get_mut(sequence) else { return };
        let Kind::Forward(forwarding) = &mut running.kind else { return };
        if !forwarding.tried.contains(&from) {
            return;
        }
        // A node that has just left has stored nothing, so the next one can take the put.
        if let Reply::Failed(Failure { reason: FailureReason::NotAMember, .. }) = *reply {
            if forwarding.tried.last() == Some(&from) {
                forwarding.is_taken = false;
                self.replace(now, sequence, Replica { node: from, stands_in_for: None }, out);
            }
            return;
        }
        let (origin, deadline) = (running.origin, running.deadline);
        if forwarding.tried.len() > 1 {
            make_indefinite(&mut reply);
        }
        self.requests.end(sequence);
        self.answer_put(now, (origin, deadline), reply, out);
    }

    /// Coordinates a put that the nodes to which it was forwarded have not taken.
    pub(super) fn take_back(
        &mut self,
        now: Instant,
        errand: Errand,
        put: Rc<Put>,
        out: &mut Outbox,
    ) {
        let (replies, sends) = (out.replies.len(), out.sends.len());
        self.on_put(now, errand, put, out);
        out.replies[replies..].iter_mut().for_each(|one| make_indefinite(&mut one.reply));
        for (_, message) in &mut out.sends[sends..] {
            if let Message::Forwarded { reply, .. } = message {
                make_indefinite(reply);
            }
        }
    }
}

/// A node that was too slow to take a put may still store it, so another's refusal is not final.
fn make_indefinite(reply: &mut Pooled<Reply>) {
    if let Reply::Failed(failure) = &**reply
        && failure.is_definite()
    {
        let failure =
            Failure { reason: FailureReason::Timeout, needed: failure.needed, reached: 0 };
        *reply = Reply::Failed(failure).into();
    }
}
