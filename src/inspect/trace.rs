//! Runs a copy of the world ahead, to trace the next write that a fault affects, or a handoff.

use super::health::text;
use crate::api;
use crate::api::health::{HintTrace, TracedCopy, WriteTrace};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::protocol::message::Notice;
use crate::sim::kind::MessageKind;
use crate::sim::log::{LogEvent, What};
use crate::sim::op::{OpKind, Outcome};
use crate::sim::world::World;

/// How far a search looks ahead, in virtual time and in events.
const HORIZON: Span = Span::from_ms(30_000);
const EVENTS_MAX: u64 = 200_000;

/// Steps the world until `visit` returns a result for a new event, or `until` has passed.
fn search<T>(
    world: &mut World,
    until: Instant,
    mut visit: impl FnMut(&World, &LogEvent) -> Option<T>,
) -> Option<T> {
    let last = world.events() + EVENTS_MAX;
    loop {
        let first = world.log().next_id();
        if !world.step() || world.now() > until || world.events() > last {
            return None;
        }
        if let Some(found) = world.log().since(first).find_map(|event| visit(world, event)) {
            return Some(found);
        }
    }
}

/// Returns the next write of a key that has a replica which its client's node cannot reach.
pub fn next_affected_write(start: &World) -> Option<WriteTrace> {
    let until = (start.now() + HORIZON).min(start.setup().until);
    let mut trace = search(&mut start.clone(), until, |world, event| {
        let What::Asked { op } = event.what else { return None };
        let record = world.record(op).filter(|record| record.kind == OpKind::Put)?;
        let (via, ring) = (record.via?, world.ring());
        let replicas = ring.homes(ring.partition_of(record.key.position()));
        replicas.iter().any(|&replica| !world.can_reach(via, replica)).then(|| WriteTrace {
            op,
            key: text(&record.key),
            value: record.value.as_deref().map(Into::into),
            started_ms: event.at.as_ms_f64(),
            via: via.0,
            coordinator: None,
            coordinated_ms: event.at.as_ms_f64(),
            replicas: replicas.iter().map(|replica| replica.0).collect(),
            copies: Vec::new(),
            quorum: Vec::new(),
            finished_ms: event.at.as_ms_f64(),
            outcome: api::Outcome::Pending,
            why: String::new(),
        })
    })?;
    // The coordinator goes on to replace silent replicas after it has answered.
    let timeout = start.setup().config.request_timeout;
    let end = Instant::from_ms_f64(trace.started_ms) + timeout + timeout;
    search(&mut start.clone(), end, |world, event| {
        extend(&mut trace, world, event);
        None::<()>
    });
    Some(trace)
}

fn extend(trace: &mut WriteTrace, world: &World, event: &LogEvent) {
    let at_ms = event.at.as_ms_f64();
    let is_traced = |node, request| world.op_served(node, request) == Some(trace.op);
    let is_coordinator = |node: NodeId| trace.coordinator == Some(node.0);
    match &event.what {
        &What::Noticed { node, notice: Notice::Coordinates { request, .. } }
            if is_traced(node, request) && trace.coordinator.is_none() =>
        {
            (trace.coordinator, trace.coordinated_ms) = (Some(node.0), at_ms);
        }
        What::Sent(hop)
            if hop.op == Some(trace.op)
                && matches!(hop.kind, MessageKind::Put | MessageKind::Hint)
                && is_coordinator(hop.from) =>
        {
            add_copy(trace, hop.to, hop.hint_for, at_ms);
        }
        &What::Noticed { node, notice: Notice::Acknowledged { request, replica } }
            if is_traced(node, request) && is_coordinator(node) =>
        {
            let copy = add_copy(trace, replica.node, replica.stands_in_for, at_ms);
            copy.acknowledged_ms.get_or_insert(at_ms);
        }
        &What::Answered { op } if op == trace.op => {
            let Some(record) = world.record(op) else { return };
            let quorum = record.quorum(world.setup().config.quorum);
            trace.quorum = quorum.iter().map(|replica| replica.node.0).collect();
            trace.finished_ms = at_ms;
            (trace.outcome, trace.why) = match &record.outcome {
                Outcome::Pending => (api::Outcome::Pending, String::new()),
                Outcome::Ok => (api::Outcome::Ok, String::new()),
                Outcome::Refused(why) => (api::Outcome::Refused, why.clone()),
                Outcome::Timeout(why) => (api::Outcome::Timeout, why.clone()),
            };
        }
        _ => {}
    }
}

/// Returns the node's copy, which is added if the node has none yet.
fn add_copy(
    trace: &mut WriteTrace,
    node: NodeId,
    hint_for: Option<NodeId>,
    sent_ms: f64,
) -> &mut TracedCopy {
    let known = trace.copies.iter().position(|copy| copy.node == node.0);
    let index = known.unwrap_or(trace.copies.len());
    if known.is_none() {
        let hint_for = hint_for.filter(|&absent| absent != node).map(|absent| absent.0);
        trace.copies.push(TracedCopy { node: node.0, hint_for, sent_ms, acknowledged_ms: None });
    }
    &mut trace.copies[index]
}

/// Returns the handoff that makes `holder` delete its hinted replica of the key for `target`.
pub fn handoff(start: &World, holder: NodeId, target: NodeId, key: &Key) -> Option<HintTrace> {
    let until = (start.now() + HORIZON).min(start.setup().until);
    let (mut sent_ms, mut arrived_ms) = (start.now().as_ms_f64(), start.now().as_ms_f64());
    search(&mut start.clone(), until, |_, event| {
        let at_ms = event.at.as_ms_f64();
        match &event.what {
            What::Sent(hop) | What::Delivered(hop)
                if (hop.kind, hop.from, hop.to) == (MessageKind::Handoff, holder, target)
                    && hop.key.as_ref() == Some(key) =>
            {
                let is_sent = matches!(event.what, What::Sent(_));
                *(if is_sent { &mut sent_ms } else { &mut arrived_ms }) = at_ms;
            }
            What::Noticed {
                node,
                notice: Notice::HintDelivered { target: to, key: delivered },
            } if (*node, *to, delivered) == (holder, target, key) => {
                return Some(HintTrace { sent_ms, arrived_ms, deleted_ms: at_ms });
            }
            _ => {}
        }
        None
    })
}
