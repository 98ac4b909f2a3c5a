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
    /// For each node, a bit for each peer with which its latest exchange was a greeting.
    greeted: Vec<[u64; NODES_MAX / 64]>,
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
            Notice::Greets { to } => return self.on_exchange(node, to, true),
            Notice::GossipRound { with } => return self.on_exchange(node, with, false),
            _ => return,
        };
        let evidence = self.tracker(node).of(notice);
        let from = if let Evidence::Gossip(peer) = evidence { Some(peer.0) } else { None };
        let (at_ms, by) = (at.as_ms_f64(), evidence.into());
        let is_greeting = from.is_some_and(|peer| self.has_greeted(node, NodeId(peer)));
        let learning =
            Learning { at_ms, node: node.0, kind, about: about.0, by, from, is_greeting };
        if node.max(about).index() < NODES_MAX {
            self.rows.resize_with(self.rows.len().max(about.index() + 1), Rc::default);
            let row = Rc::make_mut(&mut self.rows[about.index()]);
            row.retain(|other| (other.node, other.kind) != (node.0, kind));
            row.push(learning);
            self.changes += 1;
        }
    }

    /// A greeting is the same message as gossip, so only its sender's notice tells them apart. If
    /// two exchanges of one pair overlap, the later one counts.
    fn on_exchange(&mut self, caller: NodeId, peer: NodeId, is_greeting: bool) {
        let last = caller.max(peer).index();
        if last >= NODES_MAX || !is_greeting && last >= self.greeted.len() {
            return;
        }
        self.greeted.resize(self.greeted.len().max(last + 1), Default::default());
        for (node, other) in [(caller.index(), peer.index()), (peer.index(), caller.index())] {
            let (word, bit) = (&mut self.greeted[node][other / 64], 1 << (other % 64));
            *word = if is_greeting { *word | bit } else { *word & !bit };
        }
    }

    fn has_greeted(&self, node: NodeId, peer: NodeId) -> bool {
        let word = self.greeted.get(node.index()).and_then(|row| row.get(peer.index() / 64));
        word.is_some_and(|word| word >> (peer.index() % 64) & 1 == 1)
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
