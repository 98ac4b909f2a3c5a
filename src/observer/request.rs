//! Follows one request: which nodes were asked, and what each of them answered.

use super::event::{Event, Hop, Seen};
use super::versions::Versions;
use crate::api::observer::RequestStep;
use crate::api::traces::{TracedCall, TracedRequest};
use crate::base::id::NodeId;
use crate::data::version::Dot;
use crate::describe::kind::MessageKind;

pub struct Request {
    pub traced: TracedRequest,
    /// A write that was forwarded twice may have made two versions. Each has its coordinator.
    pub dots: Vec<(NodeId, Dot)>,
    /// The coordinators' calls and acknowledgements, in their order.
    pub steps: Vec<RequestStep>,
    replacements: Vec<NodeId>,
}

impl Request {
    pub fn new(traced: TracedRequest) -> Request {
        Request { traced, dots: Vec::new(), steps: Vec::new(), replacements: Vec::new() }
    }

    /// Returns the request with every version that it has made, acknowledged or not.
    pub fn with_made(&self, versions: &Versions) -> TracedRequest {
        let made = self.dots.iter().filter_map(|&(_, dot)| versions.find(dot));
        let mut traced = self.traced.clone();
        traced.versions.extend(made.filter(|it| !self.traced.versions.contains(it)));
        traced
    }

    /// Returns the nodes whose acknowledgements have counted toward R or W, in their order.
    pub fn quorum(&self, is_sloppy: bool) -> Vec<u32> {
        let acknowledgements = self.steps.iter().filter(|step| step.is_acknowledgement);
        let counted = acknowledgements.filter(|step| is_sloppy || step.fallback_for.is_none());
        counted.take(self.traced.need as usize).map(|step| step.node).collect()
    }

    /// `own` returns what the node stores of the key.
    pub(super) fn on_event(
        &mut self,
        (node, at_ms): (NodeId, f64),
        event: &Event,
        versions: &mut Versions,
        own: &dyn Fn() -> Vec<Seen>,
    ) {
        let TracedRequest { calls, forwards, is_read, .. } = &mut self.traced;
        match *event {
            Event::Coordinates { origin, need, dot, .. } => {
                if let Some((from, _)) = origin {
                    call(forwards, (from, node), at_ms).answered_ms.get_or_insert(at_ms);
                }
                self.traced.coordinator = Some(node.0);
                self.traced.need = need;
                self.dots.extend(dot.map(|dot| (node, dot)));
            }
            Event::Sent(ref hop) => {
                let Some(&mut TracedCall { fallback_for, .. }) = self.call_of(node, hop, at_ms)
                else {
                    return;
                };
                if hop.kind() != Some(MessageKind::Forward) {
                    self.push_step(false, hop.peer, fallback_for);
                }
            }
            Event::Received(ref hop) => self.on_received((node, at_ms), hop, versions),
            Event::Acknowledged { node: replica, fallback_for, .. } => {
                // The coordinator may count its own "not found" long after it has looked.
                let is_own = *is_read && replica == node;
                let is_late = is_own && calls.iter().any(|it| it.sent_ms < at_ms);
                let sent_ms = if is_late { calls[0].sent_ms } else { at_ms };
                let call = call(calls, (node, replica), sent_ms);
                let fallback_for = fallback_for.map(|absent| absent.0);
                call.answered_ms.get_or_insert(at_ms);
                call.fallback_for = fallback_for;
                if is_own {
                    call.versions = versions.numbers(&own());
                }
                self.push_step(true, replica, fallback_for);
            }
            Event::TimedOut { node: silent, .. } => {
                let mut all = calls.iter_mut().chain(forwards);
                if let Some(call) = all.find(|it| (it.from, it.node) == (node.0, silent.0)) {
                    call.timed_out_ms = Some(at_ms);
                }
            }
            Event::Replaced { by, .. } => {
                self.replacements.push(by);
                if *is_read && by == node {
                    call(calls, (node, node), at_ms).empty_ms = own().is_empty().then_some(at_ms);
                }
            }
            _ => {}
        }
    }

    /// Returns the call that a message of this node makes, if it makes one.
    pub fn call_of(&mut self, from: NodeId, hop: &Hop, at_ms: f64) -> Option<&mut TracedCall> {
        let calls = match hop.kind()? {
            MessageKind::Forward => &mut self.traced.forwards,
            MessageKind::Get | MessageKind::Put | MessageKind::Hint => &mut self.traced.calls,
            _ => return None,
        };
        let call = call(calls, (from, hop.peer), at_ms);
        let absent = hop.hint_for.filter(|&absent| absent != hop.peer);
        call.fallback_for = call.fallback_for.or(absent.map(|absent| absent.0));
        Some(call)
    }

    fn on_received(&mut self, (node, at_ms): (NodeId, f64), hop: &Hop, versions: &mut Versions) {
        let TracedRequest { calls, forwards, .. } = &mut self.traced;
        let ends = (node, hop.peer);
        match hop.kind() {
            Some(MessageKind::GetFound) => {
                let call = call(calls, ends, at_ms);
                if call.answered_ms.is_none() {
                    call.versions = versions.numbers(&hop.found);
                }
            }
            Some(MessageKind::GetNothing) => {
                call(calls, ends, at_ms).empty_ms.get_or_insert(at_ms);
            }
            Some(MessageKind::PutRefused | MessageKind::NotHome) => {
                call(calls, ends, at_ms).is_refused = true;
            }
            Some(MessageKind::Forward) => {
                call(forwards, (hop.peer, node), at_ms).answered_ms.get_or_insert(at_ms);
            }
            _ => {}
        }
    }

    fn push_step(&mut self, is_acknowledgement: bool, node: NodeId, fallback_for: Option<u32>) {
        let (is_replacement, node) = (self.replacements.contains(&node), node.0);
        self.steps.push(RequestStep { is_acknowledgement, node, fallback_for, is_replacement });
    }
}

/// Returns the call between two nodes, which is added if there is none yet.
fn call(
    calls: &mut Vec<TracedCall>,
    (from, to): (NodeId, NodeId),
    sent_ms: f64,
) -> &mut TracedCall {
    let known = calls.iter().position(|call| (call.from, call.node) == (from.0, to.0));
    let index = known.unwrap_or(calls.len());
    if known.is_none() {
        calls.push(TracedCall { from: from.0, node: to.0, sent_ms, ..TracedCall::default() });
    }
    &mut calls[index]
}
