//! Blocking read repair: a read replies only when the replicas hold its result (D32).
//!
//! ```text
//!   client       coordinator     stale replica
//!     │── get ──────▶│── Fetch ──────▶│
//!     │              │◀───── Fetched ─│   R responses: the result is fixed
//!     │              │── Repair ─────▶│
//!     │◀──── result ─│◀──── Repaired ─│
//! ```
//!
//! Every later read must meet a replica that holds the result. The R replicas that were read
//! ensure that only if 2R > N. So where R + W > N promises an overlap, the reply also waits until
//! N − R + 1 replicas hold it.

use crate::node::Node;
use crate::node::get::Read;
use crate::node::quorum::{Quorum, refuse};
use crate::protocol::config::Config;
use crate::protocol::coordinator::get::{Phase, Response};
use crate::protocol::coordinator::write_back::WriteBack;
use crate::protocol::message::{Durability, FailureReason, Origin, Outbox};

impl Node {
    /// Returns whether enough replicas appear to be up to hold a read's result. Otherwise refuses
    /// the read at once (D5).
    #[inline]
    pub(super) fn can_repair(&self, origin: Origin, quorum: &Quorum, out: &mut Outbox) -> bool {
        if !self.config.is_repair_blocking() {
            return true;
        }
        let n = self.ring().homes(quorum.partition).len();
        let needed = holders_min(&self.config, n, quorum.need as usize) as u32;
        let reached = quorum.replicas.len() as u32;
        if reached < needed {
            refuse(origin, FailureReason::TooFewHealthy, needed, reached, out);
        }
        reached >= needed
    }

    /// A response counts as a durable copy of the result, so it must not come from a write buffer.
    #[inline]
    pub(super) fn flush_for_blocking_read(&self, out: &mut Outbox) {
        if self.config.is_repair_blocking() && self.config.write_buffer > 0 {
            out.durability = Durability::Everything;
        }
    }

    /// Fixes the result of a read that has its R responses, and holds the reply back.
    #[cold]
    pub(super) fn begin_write_back(&self, Read { op, partition, .. }: &mut Read) {
        let result = op.merged.clone().expect("only versions are written back");
        let replicas = self.ring().homes(*partition);
        let read = op.responders().filter(|node| replicas.contains(node)).collect();
        let holders_min = holders_min(&self.config, replicas.len(), op.tally.need());
        op.phase = Phase::Repairing(Box::new(WriteBack::new(result, read, holders_min)));
    }

    /// Sends the result to each replica whose response lacks it.
    #[cold]
    pub(super) fn write_back(&mut self, read: &mut Read, out: &mut Outbox) {
        let result = read.op.result().cloned().expect("only versions are written back");
        for stale in read.op.take_unwritten(self.ring().homes(read.partition)) {
            if stale.node == self.id {
                out.durability = Durability::Everything;
            }
            if self.send_repair(read, stale, &result, out) {
                read.op.on_response(stale.node, Response::Repaired);
            }
        }
    }

    /// Returns whether to acknowledge a repair. For a blocking one, that promises a durable copy.
    pub(super) fn may_acknowledge(&self, is_stored: bool, out: &mut Outbox) -> bool {
        if self.config.is_repair_blocking() {
            out.durability = Durability::Everything;
        }
        is_stored || !self.config.is_repair_blocking()
    }
}

/// Returns how many of `n` replicas must hold a result so that every later read meets one.
fn holders_min(config: &Config, n: usize, r: usize) -> usize {
    let has_overlap = !config.quorum.counts_stand_ins() && r + config.w > n;
    if has_overlap { (n + 1).saturating_sub(r) } else { 0 }
}
