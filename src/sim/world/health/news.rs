//! Remembers when and how each node has last learned each kind of news about each other node.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::rc::Rc;

use crate::api::news::{Learning, NewsKind};
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::protocol::evidence::{Evidence, EvidenceTracker};
use crate::protocol::message::Notice;
use crate::sim::world::World;

/// The table grows with the square of the ring, so it leaves out the nodes after these.
const NODES_MAX: usize = 256;

#[derive(Clone, Debug, Default)]
pub(super) struct NewsTable {
    trackers: Vec<EvidenceTracker>,
    /// By the node that the news is about. Checkpoints share the rows that have not changed.
    rows: Vec<Rc<Vec<Learning>>>,
    changes: u64,
}

impl NewsTable {
    pub fn tracker(&mut self, node: NodeId) -> &mut EvidenceTracker {
        if self.trackers.len() <= node.index() {
            self.trackers.resize_with(node.index() + 1, EvidenceTracker::default);
        }
        &mut self.trackers[node.index()]
    }

    /// Records a notice if it is news.
    pub fn on_notice(&mut self, node: NodeId, at: Instant, notice: &Notice) {
        let (kind, about) = match *notice {
            Notice::MemberJoined { node } => (NewsKind::Join, node),
            Notice::MemberLeft { node } => (NewsKind::Leave, node),
            Notice::Suspects { node, .. } => (NewsKind::Failure, node),
            Notice::Trusts { node, .. } => (NewsKind::Recovery, node),
            _ => return,
        };
        let evidence = self.tracker(node).of(notice);
        let from = if let Evidence::Gossip(peer) = evidence { Some(peer.0) } else { None };
        let (at_ms, by) = (at.as_ms_f64(), evidence.into());
        let learning = Learning { at_ms, node: node.0, kind, about: about.0, by, from };
        if node.max(about).index() < NODES_MAX {
            self.rows.resize_with(self.rows.len().max(about.index() + 1), Rc::default);
            let row = Rc::make_mut(&mut self.rows[about.index()]);
            row.retain(|other| (other.node, other.kind) != (node.0, kind));
            row.push(learning);
            self.changes += 1;
        }
    }
}

impl World {
    /// Returns what the nodes have last learned about one of them, in the order of time.
    pub(crate) fn learnings(&self, about: NodeId) -> &[Learning] {
        let row = self.seen.monitor.as_ref().and_then(|it| it.news.rows.get(about.index()));
        row.map_or(&[], |row| row)
    }

    /// Returns the bytes of each row of the table, and how often a row has changed.
    pub(in crate::sim::world) fn news_sizes(&self) -> (impl Iterator<Item = usize>, u64) {
        let table = self.seen.monitor.as_ref().map(|monitor| &monitor.news);
        let rows = table.into_iter().flat_map(|table| &table.rows);
        (rows.map(|row| size_of_val(&row[..])), table.map_or(0, |table| table.changes))
    }
}
