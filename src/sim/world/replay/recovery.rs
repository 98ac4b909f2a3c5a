//! Records the hints, repairs and transfers that pass from node to node during a recovery.

use super::step::Step;
use crate::api::traces::{RecoveryEvent, RecoveryTrace, RecoveryWork};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::protocol::message::{Cause, Detail, Mechanism, Message, Notice};
use crate::sim::log::What;

const EVENTS_MAX: usize = 5_000;

#[derive(Default)]
pub(crate) struct RecoveryRecorder {
    pub trace: RecoveryTrace,
    /// A key that changes during its transfer is sent again, but counts once for its receiver.
    transferred: Map<(NodeId, Key), ()>,
}

impl RecoveryRecorder {
    pub fn starting(from_ms: f64) -> RecoveryRecorder {
        RecoveryRecorder {
            trace: RecoveryTrace { from_ms, ..Default::default() },
            ..Default::default()
        }
    }

    pub(super) fn is_complete(&self) -> bool {
        self.trace.ended_ms.is_some() || self.trace.events.len() >= EVENTS_MAX
    }

    pub(super) fn record(&mut self, step: &Step<'_>) {
        let RecoveryRecorder { trace, transferred } = self;
        trace.ended_ms = step.world.recovered_ms().filter(|&ms| ms > trace.from_ms);
        if trace.ended_ms.is_some() {
            return;
        }
        let one = |work, from, to| RecoveryEvent {
            at_ms: step.at_ms,
            work,
            from,
            to,
            records: 1,
            range: None,
        };
        let mut has_accepted = false;
        for event in &step.events {
            let What::Noticed { node, notice } = &event.what else { continue };
            match notice {
                Notice::HintDelivered { target, .. } => {
                    trace.events.push(one(RecoveryWork::Handoff, node.0, target.0));
                }
                Notice::RecordMended { from, .. } => {
                    trace.events.push(one(RecoveryWork::Repair, from.0, node.0));
                }
                Notice::Received { .. } => has_accepted = true,
                _ => {}
            }
        }
        for handled in &step.tap.handled {
            for detail in &handled.details {
                if let Detail::Changed { cause: Cause { mechanism, peer: Some(from), .. }, .. } =
                    detail
                    && *mechanism == Mechanism::ReadRepair
                {
                    trace.events.push(one(RecoveryWork::Repair, from.0, handled.node.0));
                }
            }
            if let Some((from, Message::Transfer { range, records, .. })) = &handled.received
                && has_accepted
            {
                let new = records.iter().filter(|(key, _)| {
                    transferred.insert((handled.node, key.clone()), ()).is_none()
                });
                let end = range.last().turn();
                trace.events.push(RecoveryEvent {
                    records: new.count() as u32,
                    range: Some((end - range.share(), end)),
                    ..one(RecoveryWork::Transfer, from.0, handled.node.0)
                });
            }
        }
    }
}
