//! Answers to questions about a world.

use crate::api::health::{HealthStatus, RingHealth};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::prose;
use crate::base::time::Span;
use crate::data::roster::Roster;
use crate::data::version::{Content, Siblings, Version};
use crate::settings::bad_input::{joined, quoted_up_to};
use crate::settings::word::Word as _;
use crate::sim::expect::{Ending, Figure, Predicate, Since, WhichOp};
use crate::sim::grammar::questions::StatusWord;
use crate::sim::history;
use crate::sim::machine::MachineState;
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::oracle::CheckClass;
use crate::sim::world::World;

/// The most items of a list that an explanation names.
const LISTED_MAX: usize = 12;

impl Since {
    pub fn now(world: &World) -> Since {
        Since { ops: world.ops().len(), counters: world.counters().clone() }
    }
}

/// Returns whether the predicate holds now. Unlike [`evaluate`], it lists no hints, so it is cheap
/// enough to call after every event.
pub(crate) fn holds(predicate: &Predicate, world: &World) -> bool {
    if predicate.nodes().iter().any(|node| node.index() >= world.node_count()) {
        return false;
    }
    match predicate {
        Predicate::All(parts) => parts.iter().all(|part| holds(part, world)),
        Predicate::Any(parts) => parts.iter().any(|part| holds(part, world)),
        Predicate::Not(inner) => undecided(inner, world).is_none() && !holds(inner, world),
        Predicate::Hints { holder, target, count } => {
            let holders = nodes(world).filter(|&node| holder.is_none_or(|it| it == node));
            let stores = holders.flat_map(|node| world.hint_store(node).targets());
            let wanted = stores.filter(|&(node, _)| target.is_none_or(|it| it == node));
            wanted.map(|(_, hints)| hints.len() as u64).sum::<u64>() == *count
        }
        _ => evaluate(predicate, world).0,
    }
}

/// Whether it holds now, and why, with what was found.
pub fn evaluate(predicate: &Predicate, world: &World) -> (bool, String) {
    let is_absent = |node: &NodeId| node.index() >= world.node_count();
    if predicate.nodes().iter().any(is_absent) {
        return (false, "the predicate names a node that has not joined yet".into());
    }
    match predicate {
        Predicate::All(parts) => all(parts, world),
        Predicate::Any(parts) => any(parts, world),
        Predicate::Not(inner) => {
            if let Some(why) = undecided(inner, world) {
                return (false, why);
            }
            let (holds, why) = evaluate(inner, world);
            (!holds, format!("expected the opposite of: {why}"))
        }
        Predicate::Outcome { op, is } => with_op(world, op, |record| outcome(record, *is)),
        Predicate::Value { op, equals } => with_op(world, op, |record| value(record, equals)),
        Predicate::SiblingsOfKey { key, count } => siblings_of_key(world, key, *count),
        Predicate::SiblingsOfOp { op, count } => with_op(world, op, |record| {
            let found = record.versions.len() as u64;
            let shown = shown_versions(&record.versions);
            let op = &record.name;
            (
                found == *count,
                format!(
                    "operation {op} has {} ({shown}), expected {count}",
                    prose::count(found, "version")
                ),
            )
        }),
        Predicate::Hints { holder, target, count } => hints(world, *holder, *target, *count),
        Predicate::Replicas { key, on } => replicas(world, key, on),
        Predicate::Converged => match world.convergence_again() {
            Ok(()) => (true, "converged: records, hints and views agree".into()),
            Err(what) => (false, format!("not converged: {what}")),
        },
        Predicate::Members { node, equals } => members(world, *node, equals),
        Predicate::Suspects { node, whom, is } => suspects(world, *node, *whom, *is),
        Predicate::Keys { node, at_least, at_most } => keys(world, *node, [*at_least, *at_most]),
        Predicate::Kept { key } => match world.lost_write(key.as_ref()) {
            None => (true, "every acknowledged write is still stored".into()),
            Some((key, _)) => (false, format!("no node stores an acknowledged write of {key:?}")),
        },
        Predicate::Status { is } => status(world, *is),
        Predicate::Counter { name, since, at_least, at_most, equals } => {
            counter(world, (name, *since), [*at_least, *at_most, *equals])
        }
        Predicate::Latency { of_reads, figure, at_least, at_most } => {
            latency(world, *of_reads, *figure, [*at_least, *at_most])
        }
        Predicate::Invariants { ok } => invariants(world, *ok),
        Predicate::Linearizable { key, is } => {
            let (found, why) = linearizable(world, key);
            (found == Some(*is), why)
        }
    }
}

fn status(world: &World, wanted: StatusWord) -> (bool, String) {
    let RingHealth { status, keys, hints, .. } = world.ring_health();
    let found = match status {
        HealthStatus::Healthy => StatusWord::Healthy,
        HealthStatus::Degraded => StatusWord::Degraded,
        HealthStatus::Recovering | HealthStatus::Unknown => StatusWord::Recovering,
    };
    let wanted = wanted.word();
    let short = prose::count(keys.hinted + keys.under_replicated + keys.offline, "key");
    let (found, hints) = (found.word(), prose::count(hints, "hint"));
    let why =
        format!("the ring is {found} ({short} short of a replica, {hints}), expected {wanted}");
    (found == wanted, why)
}

fn linearizable(world: &World, key: &Key) -> (Option<bool>, String) {
    history::describe(&format!("{key:?}"), &world.history(key))
}

/// Returns why a part of the predicate is neither true nor false, if one is.
fn undecided(predicate: &Predicate, world: &World) -> Option<String> {
    let mut answers = predicate.checked_keys().into_iter().map(|key| linearizable(world, key));
    answers.find(|(found, _)| found.is_none()).map(|(_, why)| why)
}

fn all(parts: &[Predicate], world: &World) -> (bool, String) {
    let mut whys = Vec::with_capacity(parts.len());
    for part in parts {
        let (holds, why) = evaluate(part, world);
        if !holds {
            return (false, why);
        }
        whys.push(why);
    }
    (true, joined(&whys, "; "))
}

fn any(parts: &[Predicate], world: &World) -> (bool, String) {
    let mut whys = Vec::with_capacity(parts.len());
    for part in parts {
        let (holds, why) = evaluate(part, world);
        if holds {
            return (true, why);
        }
        whys.push(why);
    }
    (false, format!("no alternative holds: {}", joined(&whys, "; ")))
}

fn with_op(
    world: &World,
    op: &WhichOp,
    answer: impl FnOnce(&OpRecord) -> (bool, String),
) -> (bool, String) {
    let (record, name) = match op {
        WhichOp::Named(name) => (world.op(name), name.as_str()),
        WhichOp::Newest { kind, key: None, since } => {
            let ops = world.ops().get(*since..).unwrap_or_default();
            (ops.iter().rfind(|op| op.kind == *kind), kind.word())
        }
        WhichOp::Newest { kind, key: Some(key), since } => {
            let ops = world.ops_of(key).rev().take_while(|(number, _)| number >= since);
            (ops.map(|(_, op)| op).find(|op| op.kind == *kind), kind.word())
        }
    };
    match record {
        Some(record) => answer(record),
        None => (false, format!("operation {name} has not started yet")),
    }
}

fn outcome(record: &OpRecord, wanted: Ending) -> (bool, String) {
    let found = match &record.outcome {
        Outcome::Pending => None,
        Outcome::Ok => Some(Ending::Ok),
        Outcome::Refused(_) => Some(Ending::Refused),
        Outcome::Timeout(_) => Some(Ending::Timeout),
    };
    (found == Some(wanted), format!("operation {} {}", record.name, ending_in_words(record)))
}

/// `is ok`, `was refused: …`: what follows the operation's name.
pub fn ending_in_words(record: &OpRecord) -> String {
    match &record.outcome {
        Outcome::Pending => "has no response yet".into(),
        Outcome::Ok => "succeeded".into(),
        Outcome::Refused(why) => format!("was rejected: {why}"),
        Outcome::Timeout(why) => format!("timed out: {why}"),
    }
}

fn value(record: &OpRecord, wanted: &[u8]) -> (bool, String) {
    let (name, wanted_text) = (&record.name, shown(wanted));
    if record.kind == OpKind::Put {
        let found = record.value.as_deref().unwrap_or_default();
        return (
            found == wanted,
            format!("operation {name} wrote {}, expected {wanted_text}", shown(found)),
        );
    }
    if record.kind == OpKind::Delete {
        return (false, format!("operation {name} is a delete, expected {wanted_text}"));
    }
    if record.outcome != Outcome::Ok {
        return (
            false,
            format!("operation {name} {}, expected {wanted_text}", ending_in_words(record)),
        );
    }
    let holds = match record.versions.as_slice() {
        [only] => !only.content.is_tombstone && &*only.content.value == wanted,
        _ => false,
    };
    let found = shown_versions(&record.versions);
    (holds, format!("operation {name} returned {found}, expected {wanted_text}"))
}

fn siblings_of_key(world: &World, key: &Key, wanted: u64) -> (bool, String) {
    let mut union: Option<Siblings> = None;
    for held in live_nodes(world).filter_map(|node| world.replica(node, key)) {
        match &mut union {
            Some(union) => _ = union.merge(held),
            None => union = Some((**held).clone()),
        }
    }
    let versions = union.as_ref().map_or(&[][..], |union| union.versions());
    let (found, text) = (versions.len() as u64, shown_versions(versions));
    (
        found == wanted,
        format!(
            "{key:?} has {} on live nodes ({text}), expected {wanted}",
            prose::count(found, "version")
        ),
    )
}

fn hints(
    world: &World,
    holder: Option<NodeId>,
    target: Option<NodeId>,
    wanted: u64,
) -> (bool, String) {
    let holders = match holder {
        Some(node) => vec![node],
        None => nodes(world).collect(),
    };
    let mut found = 0;
    let mut places = Vec::new();
    for holder in holders {
        let targets = world.hint_store(holder).targets();
        for (meant_for, hints) in targets.filter(|&(node, _)| target.is_none_or(|it| it == node)) {
            found += hints.len();
            let (at, to) = (world.setup().name(holder), world.setup().name(meant_for));
            let mut keys: Vec<&Key> = hints.keys().take(LISTED_MAX - places.len()).collect();
            keys.sort_by(|a, b| a.bytes().cmp(b.bytes()));
            places.extend(keys.iter().map(|key| format!("{key:?} for {to} at {at}")));
        }
    }
    let places = match places.is_empty() {
        true => String::new(),
        false => format!(" ({})", first_of(&places, found)),
    };
    let found = found as u64;
    (found == wanted, format!("{}{places}, expected {wanted}", prose::count(found, "hint")))
}

fn replicas(world: &World, key: &Key, wanted: &[NodeId]) -> (bool, String) {
    let holds = |node: &NodeId| world.replica(*node, key).is_some();
    let found = Roster::new(live_nodes(world).filter(holds));
    let wanted = Roster::new(wanted.iter().copied());
    let why = format!(
        "{key:?} is on {}, expected on {}",
        named(world, found.nodes().iter().copied()),
        named(world, wanted.nodes().iter().copied())
    );
    (found == wanted, why)
}

fn members(world: &World, node: Option<NodeId>, wanted: &[NodeId]) -> (bool, String) {
    let wanted = Roster::new(wanted.iter().copied());
    let wanted_text = named(world, wanted.nodes().iter().copied());
    let believers = match node {
        Some(node) => vec![node],
        None => live_nodes(world).collect(),
    };
    for believer in &believers {
        let found = Roster::new(world.members(*believer));
        if found != wanted {
            let name = world.setup().name(*believer);
            let found = named(world, found.nodes().iter().copied());
            return (false, format!("{name} lists the members {found}, expected {wanted_text}"));
        }
    }
    let who = match node {
        Some(node) => world.setup().name(node).to_owned(),
        None => format!("each of {} live nodes", believers.len()),
    };
    (true, format!("{who} lists the members {wanted_text}"))
}

fn suspects(world: &World, node: NodeId, whom: NodeId, wanted: bool) -> (bool, String) {
    let suspected = world.suspects(node);
    let found = suspected.contains(&whom);
    let verb = if found { "suspects" } else { "does not suspect" };
    let (node, whom) = (world.setup().name(node), world.setup().name(whom));
    let all = named(world, suspected.into_iter());
    (found == wanted, format!("{node} {verb} {whom} (it suspects: {all})"))
}

fn keys(world: &World, node: Option<NodeId>, bounds: [Option<u64>; 2]) -> (bool, String) {
    let [at_least, at_most] = bounds;
    let holders = match node {
        Some(node) => vec![node],
        None => live_nodes(world).collect(),
    };
    let mut why = Vec::with_capacity(holders.len());
    let mut holds = true;
    for holder in holders {
        let found = world.replica_count(holder) as u64;
        holds &= at_least.is_none_or(|low| found >= low);
        holds &= at_most.is_none_or(|high| found <= high);
        why.push(format!("{} {found}", world.setup().name(holder)));
    }
    (holds, format!("keys: {}", shortened(&why)))
}

fn counter(world: &World, (name, since): (&str, u64), bounds: [Option<u64>; 3]) -> (bool, String) {
    let Some(found) = world.counters().get(name) else {
        return (false, format!("there is no counter {name}"));
    };
    let found = found.saturating_sub(since);
    let [at_least, at_most, equals] = bounds;
    let holds = at_least.is_none_or(|low| found >= low)
        && at_most.is_none_or(|high| found <= high)
        && equals.is_none_or(|exactly| found == exactly);
    let words = [("at least", at_least), ("at most", at_most), ("exactly", equals)];
    let wanted: Vec<String> = words
        .iter()
        .filter_map(|(word, bound)| bound.map(|bound| format!("{word} {bound}")))
        .collect();
    (holds, format!("{name} is {found}, expected {}", joined(&wanted, " and ")))
}

fn latency(
    world: &World,
    of_reads: bool,
    figure: Figure,
    [at_least, at_most]: [Option<Span>; 2],
) -> (bool, String) {
    let load = world.load();
    let (what, latencies) =
        if of_reads { ("reads", &load.reads) } else { ("writes", &load.writes) };
    let (which, found) = match figure {
        Figure::Mean => ("mean", latencies.mean()),
        Figure::P99 => ("99th percentile", latencies.percentile(99_000)),
        Figure::P999 => ("99.9th percentile", latencies.percentile(99_900)),
    };
    let Some(found) = found else {
        return (false, format!("no workload {what} have completed"));
    };
    let holds = at_least.is_none_or(|low| found >= low) && at_most.is_none_or(|high| found <= high);
    let words = [("at least", at_least), ("at most", at_most)];
    let wanted = words.iter().filter_map(|(word, bound)| Some(format!("{word} {}", (*bound)?)));
    let wanted: Vec<String> = wanted.collect();
    let wanted = joined(&wanted, " and ");
    (holds, format!("the {which} latency of {what} is {found} ms, expected {wanted}"))
}

fn invariants(world: &World, wanted: bool) -> (bool, String) {
    let checks = world.invariants();
    let always = || checks.iter().filter(|check| check.class == CheckClass::Always);
    match always().find(|check| !check.ok) {
        None => (wanted, format!("all {} invariants hold", always().count())),
        Some(check) => {
            let broken = check.broken.as_ref();
            let what = broken.map_or(String::new(), |broken| format!(": {}", broken.what));
            (!wanted, format!("{} is violated{what}", check.name))
        }
    }
}

fn nodes(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.node_count() as u32).map(NodeId)
}

fn live_nodes(world: &World) -> impl Iterator<Item = NodeId> + '_ {
    nodes(world).filter(|&node| {
        matches!(world.machine_state(node), MachineState::Up | MachineState::Paused)
    })
}

fn named(world: &World, nodes: impl Iterator<Item = NodeId>) -> String {
    let mut names: Vec<String> = nodes.map(|node| world.setup().name(node).to_owned()).collect();
    names.sort_unstable();
    if names.is_empty() { "none".into() } else { shortened(&names) }
}

fn shortened(parts: &[String]) -> String {
    first_of(&parts[..parts.len().min(LISTED_MAX)], parts.len())
}

/// Lists the first parts of `count`, and says how many there are if that is not all.
fn first_of(first: &[String], count: usize) -> String {
    match joined(first, ", ") {
        list if count > first.len() => format!("{list} … ({count} in all)"),
        list => list,
    }
}

fn shown_versions(versions: &[Version]) -> String {
    if versions.is_empty() {
        return "nothing".into();
    }
    let shown_content = |content: &Content| match content.is_tombstone {
        true => "a tombstone".into(),
        false => shown(&content.value),
    };
    let values: Vec<String> = versions.iter().map(|v| shown_content(&v.content)).collect();
    shortened(&values)
}

/// Bytes for a person: text in quotation marks, anything else by its length.
pub fn shown(bytes: &[u8]) -> String {
    const ENOUGH: usize = 60;
    match std::str::from_utf8(bytes) {
        Ok(text) => quoted_up_to(text, ENOUGH),
        Err(_) => format!("{} bytes of binary data", bytes.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::Instant;
    use crate::data::version::Clock;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn get_that_returned(values: &[&str]) -> OpRecord {
        let version = |value: &&str| {
            let content = Content { value: value.as_bytes().into(), ..Content::default() };
            Version::new(Clock::default(), content.into())
        };
        OpRecord {
            name: "g1".into(),
            client: None,
            kind: OpKind::Get,
            key: Key::new(b"k"),
            via: None,
            coordinator: None,
            context_of: None,
            value: None,
            metadata: Vec::new(),
            dots: Default::default(),
            is_unanswered: false,
            need: 2,
            asked: 0,
            started: Instant::ZERO,
            finished: Some(Instant::ZERO),
            outcome: Outcome::Ok,
            versions: values.iter().map(version).collect(),
            is_stale: false,
            context: None,
            acknowledged: Vec::new(),
        }
    }

    #[test]
    fn a_value_is_the_only_one_returned_or_it_is_not_the_value() {
        assert!(value(&get_that_returned(&["milk"]), b"milk").0);
        assert!(!value(&get_that_returned(&[]), b"milk").0);
        let (holds, why) = value(&get_that_returned(&["milk", "tea"]), b"milk");
        assert!(!holds);
        assert_eq!(why, "operation g1 returned \"milk\", \"tea\", expected \"milk\"");
    }

    #[test]
    fn an_operation_without_an_answer_has_no_outcome_at_all() {
        let pending = OpRecord { outcome: Outcome::Pending, ..get_that_returned(&[]) };
        for ending in [Ending::Ok, Ending::Refused, Ending::Timeout] {
            assert!(!outcome(&pending, ending).0);
        }
        assert!(outcome(&get_that_returned(&[]), Ending::Ok).0);
    }

    #[test]
    fn bytes_that_are_no_text_are_shown_by_their_length() {
        assert_eq!(shown(b"milk"), "\"milk\"");
        assert_eq!(shown(&[0xff, 0]), "2 bytes of binary data");
        assert!(shown("ä".repeat(100).as_bytes()).ends_with("\"…"));
    }
}
