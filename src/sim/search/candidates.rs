//! The faults that can be added to a plan, read from the log of the plan's own run.

use super::claim;
use super::plan::{Effect, Fault, InFlight, NodeEvent, Plan, Timing};
use super::question::Question;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::describe::kind::MessageKind;
use crate::sim::grammar::search::FaultKind;
use crate::sim::log::{Hop, LogEvent, What};
use crate::sim::network::Loss;
use crate::sim::op::Outcome;
use crate::sim::world::World;

/// Commands come before the events of their instant, so "after" is one nanosecond later.
const AFTER: Span = Span(1);
/// How long before a request a crashed node restarts.
const RESTART_LEAD: Span = Span::from_ms(1);

/// Returns the faults that rank after the plan's last one, in order of rank.
pub fn of(question: &Question, plan: &Plan) -> Vec<Fault> {
    let mut world = question.start.clone();
    world.log_mut().keep();
    world.log_mut().forget_nothing();
    world.set_setup(plan.setup(question));
    let settled = claim::finish(question, &mut world);
    let events: Vec<&LogEvent> = world.log().since(0).collect();
    let mut faults = Vec::new();
    for &kind in &question.kinds {
        match kind {
            FaultKind::Crash | FaultKind::Wipe => {
                for node in world.nodes() {
                    crashes(question, kind, node, &moments(&world, &events, node), &mut faults);
                }
            }
            FaultKind::Cut if plan.faults.iter().any(|fault| fault.kind() == kind) => {}
            FaultKind::Cut => cuts(&events, world.node_count(), &mut faults),
            FaultKind::Drop => drops(question, &events, &mut faults),
            FaultKind::Delay => delays(question, &world, &events, &mut faults),
        }
    }
    let last = plan.faults.last().map(Fault::rank);
    faults.retain(|fault| fault.at <= settled && Some(fault.rank()) > last);
    faults.sort_by_key(Fault::rank);
    faults
}

/// Whether a message serves a request or carries a record, unlike gossip and Merkle hashes.
fn is_about_data(kind: MessageKind) -> bool {
    use MessageKind::*;
    !matches!(kind, GossipDigest | GossipNews | Probe | ProbeAnswer | View | Join)
        && !matches!(kind, Compare | CompareAnswer)
}

/// An instant at which a node does anything, with its first event that is about data.
type Moment = (Instant, Option<NodeEvent>);

fn moments(world: &World, events: &[&LogEvent], node: NodeId) -> Vec<Moment> {
    let mut moments: Vec<Moment> = Vec::new();
    let is_entry = |op: usize| world.record(op).is_some_and(|op| op.via == Some(node));
    let is_ok = |op: usize| world.record(op).is_some_and(|op| op.outcome == Outcome::Ok);
    for event in events {
        let about_data = match &event.what {
            &What::Sent(Hop { from, to, kind, .. }) if from == node => {
                is_about_data(kind).then_some(NodeEvent::Send { kind, to })
            }
            &What::Delivered(Hop { from, to, kind, .. }) if to == node => {
                is_about_data(kind).then_some(NodeEvent::Receive { kind, from })
            }
            &What::Asked { op } if is_entry(op) => Some(NodeEvent::Request),
            &What::Answered { op } if is_entry(op) => is_ok(op).then_some(NodeEvent::Reply),
            What::Woke { node: other } if *other == node => None,
            What::Did(command) if command.node() == Some(node) || command.mends() => None,
            _ => continue,
        };
        match moments.last_mut() {
            Some((at, first)) if *at == event.at => *first = first.or(about_data),
            _ => moments.push((event.at, about_data)),
        }
    }
    moments
}

fn crashes(
    question: &Question,
    kind: FaultKind,
    node: NodeId,
    moments: &[Moment],
    faults: &mut Vec<Fault>,
) {
    let setup = question.setup();
    // Otherwise a flush or a queue can change a node without an event in the log.
    let changes_only_at_events = setup.config.write_buffer == 0
        && setup.disk_latency.1 == Span::ZERO
        && setup.service == Span::ZERO;
    // A wipe restarts the node, which sets its timers, so its exact time always matters.
    let can_merge = question.is_pruned && changes_only_at_events && kind == FaultKind::Crash;
    let mut add = |at: Instant, timing: Timing| {
        if kind == FaultKind::Wipe {
            return faults.push(Fault { at, effect: Effect::Wipe { node, timing } });
        }
        let mut restarts: Vec<_> = restart_times(question, at).map(Some).collect();
        restarts.dedup();
        let crash = |restart| Fault { at, effect: Effect::Crash { node, timing, restart } };
        faults.extend([None].into_iter().chain(restarts).map(crash));
    };
    // Data from before the search can be lost without any further event at its node.
    if !question.start.replicas(node).is_empty() || !question.start.hints(node).is_empty() {
        add(question.from, Timing::Start);
    }
    let mut follows_data = false;
    for &(at, event) in moments {
        if let Some(event) = event {
            // If the node did nothing in between, this equals the crash after the previous event.
            if !(can_merge && follows_data) {
                add(at, Timing::Before(event));
            }
            add(at + AFTER, Timing::After(event));
        }
        follows_data = event.is_some();
    }
}

/// Returns a time just before each request that comes after the crash.
fn restart_times(question: &Question, crash: Instant) -> impl Iterator<Item = Instant> {
    let requests = question.requests.iter().map(|&index| question.setup().script[index].at);
    requests.filter(move |&at| at > crash).map(move |at| match at > crash + RESTART_LEAD {
        true => Instant(at.0 - RESTART_LEAD.0),
        false => at,
    })
}

fn cuts(events: &[&LogEvent], nodes: usize, faults: &mut Vec<Fault>) {
    let sends_data = |event: &&&LogEvent| match &event.what {
        What::Sent(hop) => is_about_data(hop.kind),
        _ => false,
    };
    let mut times: Vec<Instant> = events.iter().filter(sends_data).map(|event| event.at).collect();
    times.dedup();
    for at in times {
        let sides = (1..1u8 << (nodes - 1)).map(|others| others << 1);
        faults.extend(sides.map(|side| Fault { at, effect: Effect::Cut { side } }));
    }
}

/// Lists a delay wherever a drop is possible, up to the end of the last request.
fn delays(question: &Question, world: &World, events: &[&LogEvent], faults: &mut Vec<Fault>) {
    let mut messages = Vec::new();
    drops(question, events, &mut messages);
    let end = question.end_of_requests(world);
    for Fault { at, effect } in messages {
        if let Effect::Drop(message) = effect
            && end.is_none_or(|end| at <= end)
        {
            faults.push(Fault { at, effect: Effect::Delay(message) });
        }
    }
}

/// A message in flight.
struct Flight {
    id: u64,
    link: (NodeId, NodeId, MessageKind),
    /// When to drop it, until that fault has been listed.
    drop_at: Option<Instant>,
}

/// Follows the messages in flight, because a script names one by its position among its like.
fn drops(question: &Question, events: &[&LogEvent], faults: &mut Vec<Fault>) {
    let earlier = question.start.under_way().map(|envelope| Flight {
        id: envelope.id,
        link: (envelope.from, envelope.to, MessageKind::of(&envelope.message)),
        drop_at: Some(question.from),
    });
    let mut flights: Vec<Flight> = earlier.filter(|flight| is_about_data(flight.link.2)).collect();
    flights.sort_by_key(|flight| flight.id);
    for event in events {
        // The plan's own drops at the same instant come first, and shift the positions.
        let is_drop = matches!(event.what, What::Did(_) | What::Lost { why: Loss::ByHand, .. });
        list_drops(&mut flights, |at| at < event.at || (at == event.at && !is_drop), faults);
        match event.what {
            What::Sent(Hop { from, to, kind, .. }) if is_about_data(kind) => {
                let drop_at = Some(event.at + AFTER);
                flights.push(Flight { id: event.id, link: (from, to, kind), drop_at });
            }
            What::Delivered(_) | What::Lost { .. } => {
                flights.retain(|flight| Some(flight.id) != event.cause);
            }
            _ => {}
        }
    }
    list_drops(&mut flights, |_| true, faults);
}

fn list_drops(flights: &mut [Flight], is_due: impl Fn(Instant) -> bool, faults: &mut Vec<Fault>) {
    for index in 0..flights.len() {
        let Some(at) = flights[index].drop_at.take_if(|at| is_due(*at)) else { continue };
        let Flight { id, link: link @ (from, to, kind), .. } = flights[index];
        let nth = flights[..=index].iter().filter(|other| other.link == link).count();
        faults.push(Fault { at, effect: Effect::Drop(InFlight { id, from, to, kind, nth }) });
    }
}
