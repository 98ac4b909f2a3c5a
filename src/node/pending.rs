//! Serves a partition that has too few replicas for a quorum while the ring grows (D31).
//!
//! A *pending replica* is a node to which a partition is being transferred. Under `safe_recovery`
//! a request goes to all current replicas, and to exactly as many pending ones as its quorum lacks.
//! Fallback nodes do not count, so it succeeds only if every current replica takes part.

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::base::time::Instant;
use crate::node::{Node, NodeView};
use crate::protocol::config::QuorumRule;
use crate::protocol::coordinator::quorum::Replicas;
use crate::protocol::coordinator::table::{Kind, Running};
use crate::protocol::message::{Outbox, Replica};

impl Node {
    /// Returns `need` current and pending replicas, if the partition has too few current ones and
    /// all of them are up.
    #[cold]
    pub(super) fn with_pending(&self, partition: PartitionId, need: u32) -> Option<Replicas> {
        let (ring, need) = (self.ring(), need as usize);
        let (homes, is_up) = (ring.homes(partition), |node: &NodeId| !self.is_suspected(*node));
        let is_short = (1..need).contains(&homes.len());
        if !self.config.safe_recovery || !is_short || !homes.iter().all(is_up) {
            return None;
        }
        let targets = ring.targets(partition).iter().copied();
        let mut pending: Vec<_> = targets.filter(|node| !homes.contains(node)).collect();
        pending.retain(is_up);
        pending.sort_by_key(|&node| node != self.id);
        let nodes = homes.iter().copied().chain(pending).take(need);
        let replicas: Replicas = nodes.map(|node| Replica { node, stands_in_for: None }).collect();
        (replicas.len() == need).then_some(replicas)
    }

    /// Returns the rule that decides which responses of these replicas count.
    #[inline]
    pub(super) fn rule_for(&self, partition: PartitionId, replicas: &[Replica]) -> QuorumRule {
        match replicas.last() {
            Some(last) if self.is_pending(partition, last) => QuorumRule::Strict,
            _ => self.config.quorum,
        }
    }

    /// Returns the `stands_in_for` of the message to a replica. A pending one is named itself.
    #[inline]
    pub(super) fn asked_as(&self, partition: PartitionId, replica: &Replica) -> Option<NodeId> {
        if self.is_pending(partition, replica) { Some(replica.node) } else { replica.stands_in_for }
    }

    #[inline]
    fn is_pending(&self, partition: PartitionId, replica: &Replica) -> bool {
        self.config.safe_recovery && self.ring().is_coming(partition, replica.node)
    }

    /// Returns whether this node is asked as a pending replica, and may be one. The coordinator's
    /// view can be newer, so it refuses only if the partition is complete without it.
    pub(super) fn serves_as_pending(&self, key: &Key, stands_in_for: Option<NodeId>) -> bool {
        stands_in_for == Some(self.id) && self.config.safe_recovery && {
            let (ring, partition) = (self.ring(), self.ring().partition_of(key.position()));
            ring.concerns(partition, self.id) || !ring.is_full(partition)
        }
    }

    /// Sends a put to the first current or pending replica that has not been asked yet.
    pub(super) fn ask_listed(
        &mut self,
        now: Instant,
        sequence: u32,
        old: Replica,
        out: &mut Outbox,
    ) {
        let Some(Running { kind: Kind::Put(op), partition, .. }) = self.requests.get_mut(sequence)
        else {
            return;
        };
        let ring = self.membership.view().ring();
        let mut nodes = ring.homes(*partition).iter().chain(ring.targets(*partition));
        if let Some(&node) = nodes.find(|&&node| !op.tally.is_asked(node)) {
            self.ask_instead(now, sequence, old, Replica { node, stands_in_for: None }, out);
        }
    }
}

impl NodeView<'_> {
    /// Returns whether pending replicas complete a quorum of `need` for the partition.
    pub(crate) fn has_pending_quorum(&self, partition: PartitionId, need: usize) -> bool {
        self.node().with_pending(partition, need as u32).is_some()
    }
}
