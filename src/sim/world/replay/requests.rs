//! Records the requests for one key: which nodes were asked, and what each of them answered.

use super::step::Step;
use super::versions::{Versions, value_text};
use crate::api::traces::{Backlog, Finding, TracedCall, TracedRequest, TracedSuspicion};
use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::data::version::{Dot, Record};
use crate::describe::kind::MessageKind;
use crate::protocol::message::{Message, Notice};
use crate::sim::load::FIRST_NUMBER;
use crate::sim::log::{Hop, What};
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::world::World;

/// The most suspicions that are recorded for one request.
const SUSPICIONS_MAX: usize = 64;

struct Entry {
    request: TracedRequest,
    /// A write that was forwarded twice may have made two versions. Each has its coordinator.
    dots: Vec<(NodeId, Dot)>,
}

pub(super) struct Requests {
    key: Key,
    /// In the order of their numbers.
    entries: Vec<Entry>,
}

impl Requests {
    pub fn new(key: Key) -> Requests {
        Requests { key, entries: Vec::new() }
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn traced(&self, versions: &Versions) -> Vec<TracedRequest> {
        let complete = |Entry { request, dots }: &Entry| {
            let made = dots.iter().filter_map(|&(_, dot)| versions.find(dot));
            let mut complete = request.clone();
            complete.versions.extend(made.filter(|it| !request.versions.contains(it)));
            complete
        };
        self.entries.iter().map(complete).collect()
    }

    pub fn repeated_writes(&self) -> impl Iterator<Item = Finding> {
        self.entries.iter().filter(|entry| entry.dots.len() > 1).map(|Entry { request, dots }| {
            let coordinators = dots.iter().map(|(node, _)| node.0).collect();
            Finding::RepeatedWrite { op: request.op, coordinators }
        })
    }

    /// `stored` returns what a node had of the key before this step.
    pub fn record(
        &mut self,
        step: &Step<'_>,
        versions: &mut Versions,
        stored: &dyn Fn(NodeId) -> Option<Record>,
    ) {
        for handled in &step.tap.handled {
            if let Some((from, message)) = &handled.received {
                self.on_received(step, (*from, handled.node), message, versions);
            }
        }
        // A shopper writes a cart at the instant at which its read returns.
        let mut answered = None;
        for event in &step.events {
            match &event.what {
                &What::Asked { op } => _ = self.on_asked(step, op, answered),
                &What::Answered { op } => {
                    answered = Some(op);
                    self.on_answered(step, op, versions);
                }
                What::Sent(hop) => _ = self.call_of(hop, step.at_ms),
                What::Lost { hop, .. } => {
                    if let Some(call) = self.call_of(hop, step.at_ms) {
                        call.lost_ms = Some(step.at_ms);
                    }
                }
                &What::Noticed { node, notice: Notice::Coordinates { request, dot, .. } } => {
                    let replicas = step.world.replicas_of(&self.key);
                    let Some(entry) = self.served(step.world, node, request) else { continue };
                    entry.request.coordinator = Some(node.0);
                    entry.dots.extend(dot.map(|dot| (node, dot)));
                    add_suspicions(&mut entry.request, step.world, node, Some(replicas));
                }
                &What::Noticed { node, notice: Notice::Acknowledged { request, replica } } => {
                    let Some(entry) = self.served(step.world, node, request) else { continue };
                    let TracedRequest { calls, is_read, .. } = &mut entry.request;
                    // The coordinator may count its own "not found" long after it has looked.
                    let is_own = *is_read && replica.node == node;
                    let is_late = is_own && calls.iter().any(|it| it.sent_ms < step.at_ms);
                    let sent_ms = if is_late { calls[0].sent_ms } else { step.at_ms };
                    let call = call(calls, (node, replica.node), sent_ms);
                    call.answered_ms.get_or_insert(step.at_ms);
                    call.fallback_for = fallback_for(replica.node, replica.stands_in_for);
                    if is_own && let Some(own) = stored(node) {
                        call.versions = versions.numbers(own.versions());
                    }
                }
                &What::Noticed { node, notice: Notice::Replaced { request, by, .. } } => {
                    let Some(entry) = self.served(step.world, node, request) else { continue };
                    if entry.request.is_read && by.node == node {
                        let own = call(&mut entry.request.calls, (node, node), step.at_ms);
                        own.empty_ms = stored(node).is_none().then_some(step.at_ms);
                    }
                }
                _ => {}
            }
        }
    }

    fn entry(&mut self, op: usize) -> Option<&mut Entry> {
        let index = self.entries.binary_search_by_key(&op, |entry| entry.request.op).ok()?;
        self.entries.get_mut(index)
    }

    fn served(&mut self, world: &World, node: NodeId, request: RequestId) -> Option<&mut Entry> {
        self.entry(world.op_served(node, request)?)
    }

    /// Returns the call that a message makes, if it belongs to a traced request.
    fn call_of(&mut self, hop: &Hop, at_ms: f64) -> Option<&mut TracedCall> {
        let request = &mut self.entry(hop.op?)?.request;
        let calls = match hop.kind {
            MessageKind::Forward => &mut request.forwards,
            MessageKind::Get | MessageKind::Put | MessageKind::Hint => &mut request.calls,
            _ => return None,
        };
        let call = call(calls, (hop.from, hop.to), at_ms);
        call.fallback_for = call.fallback_for.or(fallback_for(hop.to, hop.hint_for));
        Some(call)
    }

    fn on_asked(&mut self, step: &Step<'_>, op: usize, answered: Option<usize>) -> Option<()> {
        let world = step.world;
        let record = world.record(op).filter(|record| record.key == self.key)?;
        let (is_scripted, is_read) = (op < FIRST_NUMBER, record.kind == OpKind::Get);
        let mut request = TracedRequest {
            op,
            name: is_scripted.then(|| record.name.clone()),
            client: record.client.clone().filter(|_| is_scripted),
            is_read,
            value: record.value.as_deref().map(value_text),
            context_of: match &record.context_of {
                Some(name) => world.op_number(name),
                None => answered.filter(|_| !is_scripted && !is_read),
            },
            need: record.need,
            started_ms: step.at_ms,
            via: record.via.map(|via| via.0),
            ..TracedRequest::default()
        };
        if let Some(via) = record.via {
            add_suspicions(&mut request, world, via, Some(world.replicas_of(&self.key)));
        }
        let index = self.entries.partition_point(|entry| entry.request.op < op);
        self.entries.insert(index, Entry { request, dots: Vec::new() });
        Some(())
    }

    fn on_received(
        &mut self,
        &Step { world, at_ms, .. }: &Step<'_>,
        (from, to): (NodeId, NodeId),
        message: &Message,
        versions: &mut Versions,
    ) -> Option<()> {
        match message {
            Message::Fetched { request, siblings: Some(record) }
            | Message::Refilling { request, deleted: Some(record) } => {
                let calls = &mut self.served(world, to, *request)?.request.calls;
                let call = call(calls, (to, from), at_ms);
                if call.answered_ms.is_none() {
                    call.versions = versions.numbers(record.versions());
                }
            }
            Message::Fetched { request, siblings: None }
            | Message::Refilling { request, deleted: None } => {
                let calls = &mut self.served(world, to, *request)?.request.calls;
                call(calls, (to, from), at_ms).empty_ms.get_or_insert(at_ms);
            }
            Message::Stored { request, refused: Some(_) } | Message::NotHome { request, .. } => {
                let calls = &mut self.served(world, to, *request)?.request.calls;
                call(calls, (to, from), at_ms).is_refused = true;
            }
            Message::Forward { request, .. } => {
                let replicas = world.replicas_of(&self.key);
                let request = &mut self.served(world, from, *request)?.request;
                call(&mut request.forwards, (from, to), at_ms).answered_ms.get_or_insert(at_ms);
                add_suspicions(request, world, to, Some(replicas));
            }
            _ => {}
        }
        Some(())
    }

    fn on_answered(&mut self, step: &Step<'_>, op: usize, versions: &mut Versions) -> Option<()> {
        let (world, request) = (step.world, &mut self.entry(op)?.request);
        let record: &OpRecord = world.record(op)?;
        request.finished_ms = Some(step.at_ms);
        request.outcome = Some(world.outcome_of(record));
        request.via = record.via.map(|via| via.0);
        request.versions = versions.numbers(&record.versions);
        let quorum = record.quorum(world.setup.config.quorum);
        request.quorum = quorum.iter().map(|replica| replica.node.0).collect();
        let lacking = step.tap.lacking.iter().filter(|(read, _)| *read == op as u64);
        request.lacks = lacking.map(|(_, write)| versions.number(write)).collect();
        let unseen = step.tap.unseen.iter().find(|(read, _)| *read == op as u64);
        request.unseen = unseen.map(|(_, version)| versions.number(version));
        let returned = step.tap.returned.iter().filter(|(began, _)| *began == record.started);
        request.returned = returned.map(|(_, item)| item.clone()).collect();
        if let Outcome::Refused(error) | Outcome::Timeout(error) = &record.outcome {
            request.error.clone_from(error);
            request.is_unanswered = record.is_unanswered;
            request.backlog =
                record.via.filter(|&via| world.is_backed_up(via)).map(|via| Backlog {
                    inputs: world.machine(via).inbox.len() as u32,
                    delay_ms: world.queue_delay(via).as_ms_f64(),
                    is_full: world.is_queue_full(via),
                });
            // Under a sloppy quorum, any node could have taken a replica's place.
            if world.setup.config.quorum.counts_stand_ins()
                && matches!(record.outcome, Outcome::Refused(_))
            {
                add_suspicions(request, world, record.via?, None);
            }
        }
        Some(())
    }
}

fn fallback_for(node: NodeId, absent: Option<NodeId>) -> Option<u32> {
    absent.filter(|&absent| absent != node).map(|absent| absent.0)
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

/// Records whom `node` suspects, among the given nodes or among all.
fn add_suspicions(
    request: &mut TracedRequest,
    world: &World,
    node: NodeId,
    among: Option<&[NodeId]>,
) {
    let (Some(view), known) = (world.view(node), &mut request.suspicions) else { return };
    for (whom, _, since) in view.suspects() {
        let is_new = known.iter().all(|it| (it.node, it.whom) != (node.0, whom.0));
        if is_new && known.len() < SUSPICIONS_MAX && among.is_none_or(|it| it.contains(&whom)) {
            known.push(TracedSuspicion { node: node.0, whom: whom.0, since_ms: since.as_ms_f64() });
        }
    }
}
