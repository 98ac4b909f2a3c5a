//! What one event of a replay has done.

use smallvec::SmallVec;

use crate::api::traces::ChangeReason;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::protocol::message::{Message, Notice};
use crate::sim::log::{LogEvent, What};
use crate::sim::world::World;
use crate::sim::world::health::{Handled, Mechanism, Tap};

pub(super) struct Step<'w> {
    /// The world after the event.
    pub world: &'w World,
    pub at_ms: f64,
    pub events: SmallVec<[&'w LogEvent; 16]>,
    pub tap: &'w Tap,
}

impl<'w> Step<'w> {
    /// `first` is the id of the step's first entry in the log.
    pub fn since(world: &'w World, first: u64, tap: &'w Tap) -> Step<'w> {
        let mut events = SmallVec::new();
        events.extend(world.log().newest().take_while(|event| event.id >= first));
        events.reverse();
        Step { world, at_ms: world.now.as_ms_f64(), events, tap }
    }

    /// Returns why a node has changed its copy of a key, and the other node that took part.
    pub fn reason(&self, handled: &Handled, key: &Key) -> (ChangeReason, Option<NodeId>) {
        let (sender, message) = handled.received.as_ref().map(|(from, it)| (*from, it)).unzip();
        match (handled.mechanism, message) {
            (_, Some(Message::Store { .. })) => (ChangeReason::Write, sender),
            (_, Some(Message::Repair { .. })) => (ChangeReason::ReadRepair, sender),
            (_, Some(Message::Bury { .. })) => (ChangeReason::GarbageCollection, None),
            (Mechanism::Handoff, _) => (ChangeReason::Handoff, sender),
            (Mechanism::AntiEntropy, _) => (ChangeReason::AntiEntropy, sender),
            (Mechanism::Transfer, _) => (ChangeReason::Transfer, sender),
            // Without a notice, the node has given up a range or readdressed a hint.
            _ => self.own_reason(handled.node, key).unwrap_or((ChangeReason::Transfer, None)),
        }
    }

    fn own_reason(&self, at: NodeId, wanted: &Key) -> Option<(ChangeReason, Option<NodeId>)> {
        self.events.iter().rev().find_map(|event| {
            let What::Noticed { node, notice } = &event.what else { return None };
            let (key, reason, peer) = match notice {
                Notice::Coordinates { key, dot: Some(_), .. } => (key, ChangeReason::Write, None),
                Notice::ReadRepair { key, .. } => (key, ChangeReason::ReadRepair, None),
                Notice::HintDelivered { key, target } => {
                    (key, ChangeReason::Handoff, Some(*target))
                }
                Notice::HintStored { key, .. } => (key, ChangeReason::Write, None),
                Notice::Reaped { key, .. } => (key, ChangeReason::GarbageCollection, None),
                _ => return None,
            };
            (*node == at && key == wanted).then_some((reason, peer))
        })
    }
}

pub(super) fn text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}
