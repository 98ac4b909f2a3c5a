//! Chooses the captions for a client's request and for its result.

use std::fmt::Display;

use crate::base::id::NodeId;
use crate::base::prose::{count, list};
use crate::describe::captions;
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::world::World;

/// Longer values are left out of captions.
const VALUE_CHARS_MAX: usize = 40;

pub fn request(world: &World, op: &OpRecord) -> String {
    let client = op.client.as_deref().unwrap_or("A client");
    let key = format!("{:?}", op.key);
    let via = op.via.map_or_else(String::new, |via| format!(" via {}", world.setup().name(via)));
    let context = match &op.context_of {
        Some(name) => {
            let kind = world.op(name).map_or("request", |earlier| noun(earlier.kind));
            captions::with_context(&kind, name)
        }
        None if world.op(&op.name).is_some() => captions::without_context(),
        None if op.kind == OpKind::Put && world.is_cart(&op.key) => captions::with_own_context(),
        // A workload's request does not record which context it has passed.
        None => String::new(),
    };
    match (op.kind, op.value.as_deref().and_then(short_text)) {
        (OpKind::Get, _) => captions::reads(&client, &key, &via),
        (OpKind::Delete, _) => captions::deletes(&client, &key, &via, &context),
        (OpKind::Put, None) => captions::writes(&client, &key, &via, &context),
        (OpKind::Put, Some(value)) => captions::writes_value(&client, &value, &key, &via, &context),
    }
}

pub fn result(world: &World, op: &OpRecord) -> String {
    let request = match (&op.client, op.kind) {
        (Some(client), kind) => format!("{client}'s {}", noun(kind)),
        (None, OpKind::Put) => format!("The write to {:?}", op.key),
        (None, kind) => format!("The {} of {:?}", noun(kind), op.key),
    };
    match &op.outcome {
        Outcome::Pending => captions::pending(&request),
        Outcome::Refused(reason) => captions::rejected(&request, reason),
        Outcome::Timeout(reason) => captions::timed_out(&request, reason),
        Outcome::Ok if op.kind == OpKind::Get => read(&request, op),
        Outcome::Ok => write(world, &request, op),
    }
}

fn read(request: &dyn Display, op: &OpRecord) -> String {
    match &op.versions[..] {
        [] if op.is_stale => captions::read_stale_nothing(request),
        _ if op.is_stale => captions::read_stale(request),
        [] => captions::read_nothing(request),
        [one] => match short_text(&one.content.value) {
            Some(value) => captions::read_value(request, &value),
            None => captions::read_one(request),
        },
        siblings => captions::read_siblings(request, &siblings.len()),
    }
}

/// Mentions a fallback node only if its acknowledgement was one of the W that formed the quorum.
fn write(world: &World, request: &dyn Display, op: &OpRecord) -> String {
    let name = |node: NodeId| world.setup().name(node).to_owned();
    let quorum = op.quorum(world.setup().config.quorum);
    let (fallbacks, replicas): (Vec<_>, Vec<_>) =
        quorum.iter().filter_map(|one| Some((name(one.node), name(one.stands_in_for?)))).unzip();
    if fallbacks.is_empty() {
        return captions::written(request, &count(op.need, "replica"), &op.need);
    }
    let noun = if fallbacks.len() == 1 { "node" } else { "nodes" };
    let fallbacks = format!("fallback {noun} {}", list(&fallbacks));
    captions::written_to_fallback(request, &fallbacks, &list(&replicas), &op.need)
}

fn noun(kind: OpKind) -> &'static str {
    match kind {
        OpKind::Put => "write",
        OpKind::Get => "read",
        OpKind::Delete => "delete",
    }
}

/// Returns the value if it is one short line of text.
fn short_text(value: &[u8]) -> Option<&str> {
    let text = std::str::from_utf8(value).ok()?;
    let is_short = !text.is_empty() && text.chars().nth(VALUE_CHARS_MAX).is_none();
    (is_short && !text.contains(char::is_control)).then_some(text)
}
