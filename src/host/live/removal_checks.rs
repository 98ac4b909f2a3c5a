//! What a host checks before it asks the other members for permission to remove one.

use std::collections::VecDeque;

use super::Host;
use super::removal::{REMOVALS_MAX, RemovalError};
use crate::base::id::NodeId;
use crate::base::time::Now;
use crate::host::scan::{ScanError, ScanQuery};

#[derive(Debug, Default)]
pub(super) struct RemovalChecks {
    /// The running scans, each with the member whose removal waits for it.
    scans: Vec<(u32, NodeId)>,
    /// The removals that the checks have decided.
    results: VecDeque<(NodeId, Result<(), RemovalError>)>,
}

impl RemovalChecks {
    pub fn has_scan(&self, id: u32) -> bool {
        self.scans.iter().any(|&(own, _)| own == id)
    }
}

impl Host {
    /// Begins to remove a member safely: every key needs a replica that responds, a majority of the
    /// members must respond, and R and W members must remain. [`Host::next_removal`] delivers the
    /// result. [`Host::leave`] forces a removal.
    ///
    /// # Errors
    /// When this host cannot decide now: it has left the ring, or is busy.
    pub fn remove(&mut self, now: Now, node: NodeId) -> Result<(), RemovalError> {
        let RemovalChecks { scans, results } = &self.removal_checks;
        if scans.len() + results.len() + self.removals.queued().count() >= REMOVALS_MAX {
            return Err(RemovalError::Busy);
        }
        let verdict = self.check_removal(node);
        if verdict.is_err() || !self.view().membership().has_joined(node) {
            self.removal_checks.results.push_back((node, verdict));
            return Ok(());
        }
        // A scan asks every node now. The failure detector takes seconds to notice a crash.
        let query = ScanQuery { after: None, limit: 1, allow_down: true, connected: Vec::new() };
        let scan = self.scan(now, query);
        let scan = scan.map_err(|error| match error {
            ScanError::NotAMember => RemovalError::NotAMember,
            _ => RemovalError::Busy,
        })?;
        self.removal_checks.scans.push((scan, node));
        self.finish_removal_checks(now);
        Ok(())
    }

    /// Returns a member whose removal has been decided, and the result.
    pub fn next_removal(&mut self, now: Now) -> Option<(NodeId, Result<(), RemovalError>)> {
        self.removal_checks.results.pop_front().or_else(|| {
            let node = self.removals.queued().next()?;
            Some((node, self.next_decision(now)?))
        })
    }

    /// Checks what even a forced removal needs.
    pub(crate) fn check_removal(&self, node: NodeId) -> Result<(), RemovalError> {
        let view = self.view().membership();
        if view.member(self.me).is_none() {
            Err(RemovalError::NotJoined)
        } else if view.has_joined(node) && view.joined().count() == 1 {
            Err(RemovalError::LastMember)
        } else {
            Ok(())
        }
    }

    pub(super) fn finish_removal_checks(&mut self, now: Now) {
        while let Some(&(id, node)) = self.removal_checks.scans.first()
            && let Some((_, page)) =
                self.scans.take_finished(now.monotonic, self.node.view(), &|scan| scan == id)
        {
            self.removal_checks.scans.remove(0);
            let verdict = match page {
                Err(ScanError::NoReplica(down)) => Err(RemovalError::NoReplica(down)),
                _ => self.queue_removal(now, node),
            };
            if verdict.is_err() {
                self.removal_checks.results.push_back((node, verdict));
            }
        }
    }
}
