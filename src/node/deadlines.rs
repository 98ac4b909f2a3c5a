//! Lets a client wait longer than the ring's request timeout, or end a read earlier.
//!
//! A request keeps its original deadline, from which latencies are computed. When that comes, the
//! request is given more time, one request timeout at a time.

use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::message::{ClientReply, Origin};

impl Node {
    /// Forgets the deadlines of the requests that have these replies.
    #[inline(never)]
    pub(super) fn forget_deadlines(&mut self, replies: &[ClientReply]) {
        for &ClientReply { client, request, .. } in replies {
            let origin = Origin::Client { client, request };
            self.extended_deadlines.retain(|&(other, _)| other != origin);
        }
    }

    pub(super) fn extended_deadline(&self, origin: Origin) -> Option<Instant> {
        self.extended_deadlines.iter().find(|(other, _)| *other == origin).map(|&(_, at)| at)
    }

    /// Ends a read before `deadline`, if its client waits no longer. The read may know enough by
    /// then to say "not found".
    #[inline]
    pub(super) fn expire_early(&mut self, sequence: u32, origin: Origin, deadline: Instant) {
        if let Some(earlier) = self.extended_deadline(origin).filter(|&at| at < deadline) {
            self.requests.expire_at(sequence, earlier);
        }
    }

    /// Gives a request more time if its client is still waiting. Returns whether it did.
    pub(super) fn prolong(&mut self, now: Instant, sequence: u32) -> bool {
        // The table keeps a slot for every later request until this one ends.
        let has_room = self.requests.remembered() < self.config.limits.requests_max / 10 * 9;
        let origin = self.requests.get_mut(sequence).map(|running| running.origin);
        let deadline = origin.and_then(|origin| self.extended_deadline(origin));
        let Some(deadline) = deadline.filter(|&at| has_room && now < at) else { return false };
        self.requests.expire_at(sequence, deadline.min(now + self.config.request_timeout));
        true
    }
}
