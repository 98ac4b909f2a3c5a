//! Tells how a node has learned of a join, a removal, a failure or a recovery.
//!
//! A node names the evidence for a suspicion and for its end. It cannot do that for a view, because
//! it keeps no state for a gossip exchange. A tracker therefore watches its inputs and outputs.

use smallvec::SmallVec;

use crate::base::id::NodeId;
pub use crate::protocol::message::Evidence;
use crate::protocol::message::{Asks, Input, Message, Notice, Outbox, Suspicion};

/// The most gossip exchanges that are followed at a time.
const EXCHANGES_MAX: usize = 8;

/// Follows one node. Requests and transfers also carry views, so a view counts as gossip only if
/// an exchange with its sender is open.
#[derive(Clone, Debug, Default)]
pub struct EvidenceTracker {
    input: Evidence,
    /// The views that would continue the exchanges of the current and of the previous round.
    expected: [SmallVec<(NodeId, Asks), 2>; 2],
}

impl EvidenceTracker {
    /// Call it for every input, before [`Self::on_output`].
    pub fn on_input(&mut self, input: &Input) {
        let &Input::Receive { from, ref message } = input else {
            return self.input = Evidence::Command;
        };
        self.input = match message {
            Message::Digest { .. } | Message::News { .. } | Message::Rest { .. } => {
                Evidence::Gossip(from)
            }
            &Message::View { asks, .. } if self.take_expected((from, asks)) => {
                Evidence::Gossip(from)
            }
            Message::Probed { .. } => Evidence::Probe,
            Message::Join { .. } => Evidence::Command,
            _ => Evidence::Traffic,
        };
    }

    pub fn on_output(&mut self, out: &Outbox) {
        for &(to, ref message) in &out.sends {
            let asks = match message {
                Message::Digest { .. } => {
                    self.expected.swap(0, 1);
                    self.expected[0].clear();
                    Asks::News
                }
                Message::View { asks: Asks::News, .. } if self.input == Evidence::Gossip(to) => {
                    Asks::Nothing
                }
                _ => continue,
            };
            if self.expected[0].len() < EXCHANGES_MAX {
                self.expected[0].push((to, asks));
            }
        }
    }

    /// Returns the evidence for whatever the latest input has told the node.
    pub(crate) fn of_input(&self) -> Evidence {
        self.input
    }

    /// Returns the evidence for a notice that the latest input has caused.
    pub fn of(&self, notice: &Notice) -> Evidence {
        match notice {
            Notice::Suspects { why: Suspicion::Silent, .. } => Evidence::Timeout,
            Notice::Suspects { why: Suspicion::Stale, .. } => Evidence::OldHeartbeat,
            Notice::Trusts { by, .. } => *by,
            _ => self.input,
        }
    }

    fn take_expected(&mut self, view: (NodeId, Asks)) -> bool {
        self.expected.iter_mut().any(|round| {
            round.iter().position(|&it| it == view).map(|index| round.remove(index)).is_some()
        })
    }
}
