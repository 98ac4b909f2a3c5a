//! Describes a real node's events and messages for the page's animation.

use super::event::{Event, Exchange, Hop, Seen};
use super::key::Moment;
use crate::api::observer::{MessageRole, Step, StepDetail, TracedMessage};
use crate::api::{self, OpKind, Outcome};
use crate::describe::kind::MessageKind;

/// Returns nothing for an event that is not drawn.
pub fn step_of(
    Moment { node, at_ms, event: id }: Moment,
    exchange: Option<Exchange>,
    event: &Event,
    shown: &dyn Fn(&[Seen]) -> Vec<api::Version>,
) -> Option<Step> {
    let detail = match event {
        Event::Request { key, content, client, tag, .. } => {
            let (op, value) = match content {
                None => (OpKind::Get, None),
                Some(content) if content.is_tombstone => (OpKind::Delete, None),
                Some(content) => (OpKind::Put, Some(content.value[..].into())),
            };
            let (key, client) = (key.bytes().into(), client.clone());
            StepDetail::Request { op, key, value, client, tag: *tag }
        }
        Event::Coordinates { need, .. } => StepDetail::Quorum { need: *need },
        Event::Acknowledged { node, fallback_for, .. } => {
            StepDetail::Acknowledgement { node: node.0, stands_in_for: fallback_for.map(|it| it.0) }
        }
        Event::TimedOut { node, .. } => StepDetail::Timeout { node: node.0 },
        Event::Reply { latency_ms, result, error, .. } => StepDetail::Response {
            outcome: match result {
                Ok(_) => Outcome::Ok,
                Err(failure) if failure.is_definite() => Outcome::Refused,
                Err(_) => Outcome::Timeout,
            },
            latency_ms: *latency_ms,
            error: result.is_err().then(|| error.clone()),
            versions: result.as_ref().map_or(Vec::new(), |(versions, _)| shown(versions)),
        },
        Event::Sent(hop) => StepDetail::Send { message: hop.describe() },
        Event::Received(hop) => StepDetail::Receive { message: hop.describe() },
        Event::Changed { key, held, cause } => StepDetail::Change {
            key: key.bytes().into(),
            hint_for: held.hint_for.map(|owner| owner.0),
            reason: cause.mechanism.into(),
            peer: cause.peer.map(|peer| peer.0),
        },
        &Event::News { kind, about, by } => StepDetail::News { kind, about: about.0, by },
        _ => return None,
    };
    let exchange = exchange.map(|exchange| exchange.name(node));
    Some(Step { id, node: node.0, at: at_ms, exchange, detail })
}

impl Hop {
    pub fn describe(&self) -> TracedMessage {
        use MessageKind as Kind;
        let role = match self.kind() {
            Some(Kind::Put) => MessageRole::Write,
            Some(Kind::Get) => MessageRole::Read,
            Some(Kind::Forward) => MessageRole::Forward,
            Some(Kind::Hint) => MessageRole::Hint,
            Some(Kind::Handoff) => MessageRole::Handoff,
            Some(Kind::ReadRepair) => MessageRole::ReadRepair,
            Some(Kind::PutRefused) => MessageRole::Refusal,
            Some(Kind::GetFound | Kind::GetNothing) => MessageRole::Response,
            Some(Kind::PutAccepted | Kind::HandoffAnswer | Kind::ReadRepairAnswer) => {
                MessageRole::Acknowledgement
            }
            _ => MessageRole::Other,
        };
        TracedMessage {
            peer: self.peer.0,
            kind: self.kind,
            role,
            key: self.key.as_ref().map(|key| key.bytes().into()),
            hint_for: self.hint_for.map(|owner| owner.0),
        }
    }
}
