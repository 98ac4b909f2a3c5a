//! Keeps slow replicas of a real ring from turning a stored key into "not found" (D33).
//!
//! ```text
//!   coordinator      slow replica     fallback node
//!        │── Fetch ───────▶│                │
//!        │   replica timeout                │
//!        │── Fetch ────────────────────────▶│
//!        │◀───────────── Fetched: nothing ──│   postponed
//!        │◀────── Fetched ─│                │   both count toward R
//! ```

use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::coordinator::get::GetOp;
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::message::Outbox;

impl Node {
    /// Postpones a node's "not found" if it is a fallback node and a primary replica may still
    /// return the key. Returns whether it did.
    pub(super) fn postpone_not_found(&mut self, sequence: u32, node: NodeId) -> bool {
        self.config.is_patient && self.read_op(sequence).is_some_and(|op| op.postpone(node))
    }

    /// Counts the postponed responses, if no primary replica can make a difference any more.
    #[inline]
    pub(super) fn count_postponed_if_settled(
        &mut self,
        now: Instant,
        sequence: u32,
        out: &mut Outbox,
    ) {
        if self.config.is_patient && self.read_op(sequence).is_some_and(|op| !op.may_find_key()) {
            self.count_postponed(now, sequence, out);
        }
    }

    /// Counts the postponed responses toward R.
    pub(super) fn count_postponed(&mut self, now: Instant, sequence: u32, out: &mut Outbox) {
        while let Some(node) = self.read_op(sequence).and_then(GetOp::next_postponed) {
            self.count_fetched(now, sequence, node, None, out);
        }
    }

    fn read_op(&mut self, sequence: u32) -> Option<&mut GetOp> {
        match self.requests.get_mut(sequence)? {
            Running { kind: Kind::Get(op), .. } => Some(op),
            _ => None,
        }
    }
}
