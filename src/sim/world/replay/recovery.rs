//! Records the news and the records that pass from node to node during a recovery.

use super::step::Step;
use crate::api::traces::{ChangeReason, RecoveryEvent, RecoveryTrace, RecoveryWork};
use crate::base::id::NodeId;
use crate::protocol::message::Notice;
use crate::sim::log::What;

const EVENTS_MAX: usize = 50_000;

pub(super) fn record(trace: &mut RecoveryTrace, step: &Step<'_>) {
    let mut add = |work, from: NodeId, to: NodeId, about| {
        trace.events.push(RecoveryEvent { at_ms: step.at_ms, work, from: from.0, to: to.0, about });
    };
    for event in &step.events {
        let &What::Noticed { node, ref notice } = &event.what else { continue };
        let (work, about) = match *notice {
            Notice::Trusts { node } => (RecoveryWork::Trust, node),
            Notice::MemberJoined { node } => (RecoveryWork::Join, node),
            Notice::MemberLeft { node } => (RecoveryWork::Removal, node),
            Notice::HintDelivered { target, .. } => {
                add(RecoveryWork::Handoff, node, target, None);
                continue;
            }
            _ => continue,
        };
        let sender = match event.cause.and_then(|cause| Some(&step.world.log().get(cause)?.what)) {
            Some(What::Delivered(hop)) => hop.from,
            _ => node,
        };
        add(work, sender, node, Some(about.0));
    }
    for handled in &step.tap.handled {
        let Some(key) = handled.keys.first() else { continue };
        let (work, sender) = match step.reason(handled, key) {
            (ChangeReason::ReadRepair, peer) => {
                (RecoveryWork::ReadRepair, peer.unwrap_or(handled.node))
            }
            (ChangeReason::AntiEntropy, Some(peer)) => (RecoveryWork::AntiEntropy, peer),
            (ChangeReason::Transfer, Some(peer)) => (RecoveryWork::Transfer, peer),
            _ => continue,
        };
        (0..handled.records).for_each(|_| add(work, sender, handled.node, None));
    }
    trace.is_truncated = trace.events.len() >= EVENTS_MAX;
}
