//! Turns a plan that breaks the claim into an ordinary scenario, with a sentence for each fault.

use serde_json::{Value, json};

use super::claim::{self, Claim};
use super::plan::{Effect, Fault, InFlight, NodeEvent, Plan, Timing, sides};
use super::question::{Question, request_of};
use super::summary::{enough, listed};
use crate::api;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::data::version::Version;
use crate::describe::kind::MessageKind;
use crate::settings::word::Word as _;
use crate::sim::grammar::search::ClaimWord;
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::scenario::Scenario;
use crate::sim::setup::Setup;
use crate::sim::verbs::Command;
use crate::sim::world::World;
use crate::sim::world::answer::shown;

/// The longest text that a step of a guide may have.
const STEP_WORDS_MAX: usize = 40;

/// How a run breaks the claim.
struct Violation {
    at: Instant,
    text: String,
    /// A predicate that holds at the end of this run.
    expect: Value,
}

/// # Panics
/// If the scenario does not replay to the same digest and violation, which is a bug.
pub fn of(question: &Question, plan: &Plan) -> api::Counterexample {
    let setup = question.setup();
    let mut world = question.start.clone();
    world.set_setup(plan.setup_with(question, plan.commands(question)));
    world.run_to_end();
    let violation = violation(question, &world);
    let describe = |fault: &Fault| api::SearchFault {
        kind: fault.kind().word(),
        at_ms: fault.at.as_ms_f64(),
        text: sentence(setup, fault),
    };
    let faults: Vec<_> = plan.faults.iter().map(describe).collect();
    let requests = routes(question, &world);

    let mut scenario = question.json.clone();
    scenario["title"] = enough(question, &faults).into();
    scenario["guide"] = guide(question, &requests, &faults, &violation);
    if let Some(fields) = scenario.as_object_mut() {
        fields.retain(|name, _| name != "search" && name != "note");
    }
    // An expect comes before the events of its instant, so a reply at `until_ms` needs a later one.
    let replay = [setup.until, setup.until + Span(1)].into_iter().find_map(|end| {
        scenario["script"] = script(question, plan, &violation, end);
        scenario["until_ms"] = end.as_ms_f64().into();
        let mut replay =
            World::without_log(Scenario::from_json(&scenario.to_string()).ok()?.setup());
        replay.run_to_end();
        world.run_to(end, u64::MAX);
        (replay.expects().last()?.ok && replay.digest() == world.digest()).then_some(replay)
    });
    let replay = replay.expect("a counterexample replays from its scenario");
    let digest = format!("{:016x}", replay.digest());
    api::Counterexample { requests, faults, violation: violation.text, scenario, digest }
}

fn script(question: &Question, plan: &Plan, violation: &Violation, end: Instant) -> Value {
    let setup = question.setup();
    let commands = plan.commands(question).into_iter();
    let mut lines: Vec<_> = commands.map(|(at, command)| (at, line(setup, at, &command))).collect();
    let written = question.json["script"].as_array().into_iter().flatten();
    for (entry, written) in plan.routed.iter().zip(written) {
        let mut line = written.clone();
        if let (Some((name, via)), Some(command)) = (request_of(entry), entry.command()) {
            // Default names follow the order of the script, which has changed.
            line[command.verb()]["as"] = name.into();
            if let Some(via) = via {
                line[command.verb()]["via"] = setup.name(via).into();
            }
        }
        lines.push((entry.at, line));
    }
    lines.sort_by_key(|(at, _)| *at);
    let expect = json!({ "at_ms": end.as_ms_f64(), "expect": violation.expect });
    lines.into_iter().map(|(_, line)| line).chain([expect]).collect()
}

fn line(setup: &Setup, at: Instant, command: &Command) -> Value {
    let name = |node: &NodeId| setup.name(*node);
    let names = |nodes: &[NodeId]| nodes.iter().map(name).collect::<Value>();
    let body = match command {
        Command::Crash(crash) => json!({ "node": name(&crash.node), "disk": crash.disk.word() }),
        Command::Restart(restart) => json!({ "node": name(&restart.node) }),
        Command::Cut(cut) => json!({ "from": names(&cut.from), "to": names(&cut.to) }),
        Command::Message(it) => json!({
            "from": name(&it.from), "to": name(&it.to),
            "kind": it.kind.word(), "nth": it.nth, "do": it.act.word(),
        }),
        _ => unreachable!("no fault uses this command"),
    };
    json!({ "at_ms": at.as_ms_f64(), command.verb(): body })
}

fn guide(
    question: &Question,
    requests: &str,
    faults: &[api::SearchFault],
    violation: &Violation,
) -> Value {
    let step = |text: &str, at_ms: f64| {
        let words: Vec<&str> = text.split_whitespace().take(STEP_WORDS_MAX).collect();
        json!({ "say": words.join(" "), "at_ms": at_ms })
    };
    let before_ms = Instant(question.from.0.saturating_sub(1)).as_ms_f64();
    let mut first = step(&format!("{} {requests}", enough(question, faults)), before_ms);
    first["from_ms"] = before_ms.into();
    let end_ms = faults.iter().map(|fault| fault.at_ms).fold(violation.at.as_ms_f64(), f64::max);
    let steps = faults.iter().map(|fault| step(&fault.text, fault.at_ms));
    let mut last = step(&violation.text, end_ms);
    if let Some(key) = violation.expect["linearizable"].get("key") {
        last["look"] = json!({ "view": "history", "key": key });
    }
    [first].into_iter().chain(steps).chain([last]).collect()
}

fn violation(question: &Question, world: &World) -> Violation {
    let until = question.setup().until;
    let word = match &question.claim {
        Claim::Predicate(predicate) => {
            let why = world.expects().last().map_or("", |expected| &expected.why);
            let text = format!("At {} ms the predicate is false: {why}.", rounded(until));
            return Violation { at: until, text, expect: json!({ "not": predicate }) };
        }
        Claim::Named(ClaimWord::Kept) => {
            let (_, version) = world.lost_write(None).expect("the run breaks the claim");
            let text = format!("No node stores the acknowledged write of {}.", value(version));
            return Violation { at: until, text, expect: json!({ "not": { "kept": {} } }) };
        }
        Claim::Named(word) => *word,
    };
    let op = claim::culprit(question, word, world).expect("the run breaks the claim");
    let subject = format!("The {} through {}", noun(op), entry(world, op));
    let values: Vec<String> = op.versions.iter().map(value).collect();
    let values = if values.is_empty() { "nothing".into() } else { listed(&values, "and") };
    let is_ok = json!({ "outcome": { "op": op.name, "is": "ok" } });
    let (text, expect) = match word {
        ClaimWord::Fresh => {
            // Counted up to this read: later ones may be answered after the expect.
            let is_counted = |other: &&OpRecord| other.is_stale && other.finished <= op.finished;
            let count = world.ops().iter().filter(is_counted).count();
            let stale = json!({ "counter": { "name": "stale_reads", "at_least": count } });
            let text = format!("{subject} returns {values}: it misses an acknowledged write.");
            (text, json!({ "all": [is_ok, stale] }))
        }
        ClaimWord::Linearizable => {
            let why = claim::nonlinearizable(question, world).map(|(_, why)| why);
            let key = String::from_utf8_lossy(op.key.bytes());
            (why.unwrap_or_default(), json!({ "linearizable": { "key": key, "is": false } }))
        }
        ClaimWord::Single => (
            format!("{subject} returns {} siblings: {values}.", op.versions.len()),
            json!({ "siblings": { "op": op.name, "count": op.versions.len() } }),
        ),
        _ => {
            let ending = match &op.outcome {
                Outcome::Refused(why) => format!("is refused: {why}"),
                Outcome::Timeout(why) => format!("times out: {why}"),
                _ => format!("has no reply by {} ms", rounded(until)),
            };
            (format!("{subject} {ending}."), json!({ "not": is_ok }))
        }
    };
    Violation { at: op.finished.unwrap_or(until), text, expect }
}

/// For example: "Clients send a write to A and a read to B."
fn routes(question: &Question, world: &World) -> String {
    let ops = world.ops().iter().filter(|op| op.started >= question.from);
    let parts: Vec<_> = ops.map(|op| format!("a {} to {}", noun(op), entry(world, op))).collect();
    match parts.is_empty() {
        true => String::new(),
        false => format!("Clients send {}.", listed(&parts, "and")),
    }
}

fn sentence(setup: &Setup, fault: &Fault) -> String {
    let name = |node: NodeId| setup.name(node);
    let event = |event| match event {
        NodeEvent::Request => "it receives the client's request".to_owned(),
        NodeEvent::Reply => "it replies to the client".to_owned(),
        NodeEvent::Receive { kind, from } => {
            format!("it receives the {} from {}", message(kind), name(from))
        }
        NodeEvent::Send { kind, to } => format!("it sends the {} to {}", message(kind), name(to)),
    };
    let when = |timing| match timing {
        Timing::Start => String::new(),
        Timing::Before(next) => format!(", just before {}", event(next)),
        Timing::After(last) => format!(", just after {}", event(last)),
    };
    let what = match fault.effect {
        Effect::Crash { node, timing, restart } => {
            let restart = restart.map(|at| format!(". It restarts at {} ms", rounded(at)));
            format!("{} crashes{}{}", name(node), when(timing), restart.unwrap_or_default())
        }
        Effect::Wipe { node, timing } => {
            format!("{} loses its disk and restarts{}", name(node), when(timing))
        }
        Effect::Cut { side } => {
            let [one, other] = sides(side, setup.nodes.len()).map(|nodes| {
                listed(&nodes.into_iter().map(|node| name(node).into()).collect::<Vec<_>>(), "and")
            });
            format!("a network partition separates {one} from {other}")
        }
        Effect::Delay(InFlight { from, to, kind, .. }) => {
            let (message, from, to) = (message(kind), name(from), name(to));
            format!("the network delays the {message} from {from} to {to}")
        }
        Effect::Drop(InFlight { from, to, kind, .. }) => {
            format!("the network drops the {} from {} to {}", message(kind), name(from), name(to))
        }
    };
    format!("At {} ms {what}.", rounded(fault.at))
}

fn message(kind: MessageKind) -> String {
    let noun = match kind {
        MessageKind::Put => "write",
        MessageKind::PutAccepted => "acknowledgement",
        MessageKind::Get => "read request",
        MessageKind::GetFound | MessageKind::GetNothing => "read reply",
        MessageKind::ReadRepair => "read repair",
        MessageKind::ReadRepairAnswer => "acknowledgement of the read repair",
        MessageKind::Hint => "hinted replica",
        MessageKind::Handoff => "handoff",
        MessageKind::Forward => "forwarded write",
        MessageKind::ForwardAnswer => "reply to the forwarded write",
        other => return format!("{} message", other.word()),
    };
    noun.into()
}

fn noun(op: &OpRecord) -> &'static str {
    match op.kind {
        OpKind::Put => "write",
        OpKind::Get => "read",
        OpKind::Delete => "delete",
    }
}

fn entry<'w>(world: &'w World, op: &OpRecord) -> &'w str {
    op.via.map_or("no node", |via| world.setup().name(via))
}

fn value(version: &Version) -> String {
    match version.content.is_tombstone {
        true => "a tombstone".into(),
        false => shown(&version.content.value),
    }
}

/// Rounds to a tenth of a millisecond.
fn rounded(time: Instant) -> Span {
    const TENTH: u64 = 100_000;
    Span((time.0 + TENTH / 2) / TENTH * TENTH)
}
