//! Passes the steps of a key's requests to the observer, and adds what only the simulator knows:
//! lost messages, suspicions, queues, and the writes that a read lacks.

use super::step::Step;
use crate::api::traces::{Backlog, TracedRequest, TracedSuspicion};
use crate::base::id::NodeId;
use crate::describe::kind::MessageKind;
use crate::observer::event::{self, Event, Seen};
use crate::observer::key::{KeyObserver, Moment};
use crate::observer::versions::value_text;
use crate::sim::load::FIRST_NUMBER;
use crate::sim::log::{Hop, What};
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::world::World;

/// The most suspicions that are recorded for one request.
const SUSPICIONS_MAX: usize = 64;

pub(super) fn record(observer: &mut KeyObserver, step: &Step<'_>) {
    for handled in &step.tap.handled {
        let Some((from, message)) = &handled.received else { continue };
        let is_followed = |node| {
            let op = message.client_request().and_then(|id| step.world.op_served(node, id));
            op.is_some_and(|op| observer.request(op).is_some())
        };
        if is_followed(handled.node) || is_followed(*from) {
            on_event(
                observer,
                step,
                handled.node,
                &Event::Received(event::Hop::from(*from, message)),
            );
        }
    }
    // A shopper writes a cart at the instant at which its read returns.
    let mut answered = None;
    for event in &step.events {
        match &event.what {
            &What::Asked { op } => _ = on_asked(observer, step, op, answered),
            &What::Answered { op } => {
                answered = Some(op);
                on_answered(observer, step, op);
            }
            What::Sent(hop) => {
                let moment = Moment { node: hop.from, at_ms: step.at_ms, event: 0 };
                observer.on_event(moment, hop.op, &Event::Sent(sent(hop)));
            }
            What::Lost { hop, .. } => {
                let request = hop.op.and_then(|op| observer.request_mut(op));
                if let Some(call) =
                    request.and_then(|it| it.call_of(hop.from, &sent(hop), step.at_ms))
                {
                    call.lost_ms = Some(step.at_ms);
                }
            }
            What::Noticed { node, notice } => {
                _ = Event::of(notice).and_then(|event| on_event(observer, step, *node, &event));
            }
            _ => {}
        }
    }
}

fn sent(&Hop { to, kind, hint_for, .. }: &Hop) -> event::Hop {
    let found = Vec::new();
    event::Hop { peer: to, kind: kind as u8, request: None, key: None, hint_for, found }
}

fn on_event(
    observer: &mut KeyObserver,
    step: &Step<'_>,
    node: NodeId,
    event: &Event,
) -> Option<()> {
    let (server, request) = event.running(node)?;
    let op = step.world.op_served(server, request)?;
    observer.on_event(Moment { node, at_ms: step.at_ms, event: 0 }, Some(op), event);
    let chooses_nodes = match event {
        Event::Received(hop) => hop.kind() == Some(MessageKind::Forward),
        _ => matches!(event, Event::Coordinates { .. }),
    };
    if chooses_nodes {
        let replicas = step.world.replicas_of(&observer.key);
        add_suspicions(&mut observer.request_mut(op)?.traced, step.world, node, Some(replicas));
    }
    Some(())
}

fn on_asked(
    observer: &mut KeyObserver,
    step: &Step<'_>,
    op: usize,
    answered: Option<usize>,
) -> Option<()> {
    let world = step.world;
    let record = world.record(op).filter(|record| record.key == observer.key)?;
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
        add_suspicions(&mut request, world, via, Some(world.replicas_of(&observer.key)));
    }
    observer.begin_request(request);
    Some(())
}

fn on_answered(observer: &mut KeyObserver, step: &Step<'_>, op: usize) -> Option<()> {
    let (world, tap) = (step.world, step.tap);
    let record: &OpRecord = observer.request(op).and(world.record(op))?;
    let mut number = |version| observer.versions.number(&Seen::of(version));
    let versions = record.versions.iter().map(&mut number).collect();
    let lacking = tap.lacking.iter().filter(|(read, _)| *read == op as u64);
    let lacks = lacking.map(|(_, write)| number(write)).collect();
    let unseen = tap.unseen.iter().find(|(read, _)| *read == op as u64);
    let unseen = unseen.map(|(_, version)| number(version));
    let request = &mut observer.request_mut(op)?.traced;
    request.versions = versions;
    request.lacks = lacks;
    request.unseen = unseen;
    request.finished_ms = Some(step.at_ms);
    request.outcome = Some(world.outcome_of(record));
    request.via = record.via.map(|via| via.0);
    let quorum = record.quorum(world.setup.config.quorum);
    request.quorum = quorum.iter().map(|replica| replica.node.0).collect();
    let returned = tap.returned.iter().filter(|(began, _)| *began == record.started);
    request.returned = returned.map(|(_, item)| item.clone()).collect();
    if let Outcome::Refused(error) | Outcome::Timeout(error) = &record.outcome {
        request.error.clone_from(error);
        request.is_refused = matches!(record.outcome, Outcome::Refused(_));
        request.is_unanswered = record.is_unanswered;
        request.backlog = record.via.filter(|&via| world.is_backed_up(via)).map(|via| Backlog {
            inputs: world.machine(via).inbox.len() as u32,
            delay_ms: world.queue_delay(via).as_ms_f64(),
            is_full: world.is_queue_full(via),
        });
        // Under a sloppy quorum, any node could have taken a replica's place.
        if world.setup.config.quorum.counts_stand_ins() && request.is_refused {
            add_suspicions(request, world, record.via?, None);
        }
    }
    Some(())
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
