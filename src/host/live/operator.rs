//! What an operator asks of a host: whether it can serve, and the keys of the whole ring.

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::Now;
use crate::host::scan::{Page, ScanError, ScanQuery, local_page, parts_of};
use crate::protocol::coordinator::quorum::{countable, first_healthy};
use crate::wire::Body;
use crate::wire::scan::ScanMessage;

impl Host {
    /// Returns the smallest number of nodes that a request for any key can count on. The node can
    /// serve every key if this is at least R and W.
    pub fn reachable_replicas(&self) -> usize {
        self.replicas_without(&self.unheard())
    }

    /// Like [`Host::reachable_replicas`], but counts only nodes that have room for writes.
    pub(crate) fn writable_replicas(&self) -> usize {
        self.replicas_without(&[self.unheard(), self.full_nodes()].concat())
    }

    fn replicas_without(&self, excluded: &[NodeId]) -> usize {
        let (node, rule) = (self.view(), self.start.config.quorum);
        let need = self.start.config.r.max(self.start.config.w);
        let reachable = |partition| {
            let is_down = |other| node.is_suspected(other) || excluded.contains(&other);
            let replicas = first_healthy(node.ring(), partition, rule.counts_stand_ins(), is_down);
            let count = countable(rule, &replicas) as usize;
            if count < need && node.has_pending_quorum(partition, need) { need } else { count }
        };
        node.ring().partitions().map(reachable).min().unwrap_or(0)
    }

    /// Returns whether the node refuses puts for lack of space.
    pub fn is_full(&self) -> bool {
        self.fullness.is_some()
    }

    /// Asks all members, and the connected former members, for a page of their records. Returns
    /// the id under which [`Host::next_page`] delivers the merged page.
    ///
    /// # Errors
    /// When the host is not a member, or too many scans are running.
    pub fn scan(&mut self, now: Now, query: ScanQuery) -> Result<u32, ScanError> {
        if !self.is_member() {
            return Err(ScanError::NotAMember);
        }
        let up = query.recipients(self.view());
        let (after, limit) = (query.after.clone(), query.limit);
        let scan = self.scans.begin(now.monotonic, query, up.clone())?;
        for member in up {
            self.send_scan(member, ScanMessage::Request { scan, after: after.clone(), limit });
        }
        Ok(scan)
    }

    /// Returns the id and the result of a scan that has finished.
    pub fn next_page(&mut self, now: Now) -> Option<(u32, Result<Page, ScanError>)> {
        let is_listing = |id| !self.removal_checks.has_scan(id);
        self.scans.take_finished(now.monotonic, self.node.view(), &is_listing)
    }

    pub(super) fn on_scan_message(&mut self, from: NodeId, message: ScanMessage) {
        match message {
            ScanMessage::Request { scan, after, limit } => {
                let page = local_page(self.view(), after.as_ref(), limit);
                let parts = parts_of(self.view(), &page);
                if parts.is_empty() || from == self.me {
                    return self.send_scan(from, ScanMessage::Response { scan, page });
                }
                for part in parts {
                    self.send_scan(from, ScanMessage::Part { scan, part });
                }
            }
            ScanMessage::Response { scan, page } => {
                self.forced.on_response(scan, from, page.is_refilling);
                self.scans.on_response(scan, from, page);
            }
            ScanMessage::Part { scan, part } => {
                self.forced.on_response(scan, from, part.page.is_refilling);
                self.scans.on_part(scan, from, part);
            }
        }
    }

    pub(super) fn send_scan(&mut self, to: NodeId, message: ScanMessage) {
        if to == self.me {
            return self.on_scan_message(to, message);
        }
        self.send(to, Body::Scan(message));
    }
}
