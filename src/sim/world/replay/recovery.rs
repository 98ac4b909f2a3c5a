//! Records the news and the records that pass from node to node during a recovery.

use super::step::{Step, text};
use crate::api::traces::{ChangeReason, RecoveryEvent, RecoveryTrace, RecoveryWork};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::protocol::message::Notice;
use crate::sim::log::What;
use crate::sim::op::OpKind;

const EVENTS_MAX: usize = 50_000;

pub(super) fn record(trace: &mut RecoveryTrace, step: &Step<'_>) {
    trace.news.extend(&step.tap.news);
    let mut add = |work, key: &Key, NodeId(from), NodeId(to)| {
        trace.events.push(RecoveryEvent { at_ms: step.at_ms, work, key: text(key), from, to });
    };
    // A shopper writes a cart at the instant at which its read returns.
    let mut with_siblings = None;
    for event in &step.events {
        match event.what {
            What::Noticed { node, notice: Notice::HintDelivered { target, ref key, .. } } => {
                add(RecoveryWork::Handoff, key, node, target);
            }
            What::Answered { op } => {
                with_siblings = step.world.record(op).filter(|read| read.versions.len() > 1);
            }
            What::Asked { op } => {
                if let Some((read, write)) = with_siblings.zip(step.world.record(op))
                    && (write.kind, &write.key) == (OpKind::Put, &read.key)
                    && let Some(via) = write.via
                {
                    let mut others = read.acknowledged.iter().map(|it| it.replica.node);
                    let sender = others.find(|&node| node != via).unwrap_or(via);
                    add(RecoveryWork::Merge, &write.key, sender, via);
                }
            }
            _ => {}
        }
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
        handled
            .keys
            .iter()
            .take(handled.records)
            .for_each(|key| add(work, key, sender, handled.node));
    }
    trace.is_truncated = trace.events.len() + trace.news.len() >= EVENTS_MAX;
}
