//! Describes a window of one key's history, with the verdict on all of it.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::api::{Outcome, history as api, id_text};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::sim::history::{self, Finding, REQUESTS_MAX, Request, Stamp, Status, Value};
use crate::sim::op::OpKind;
use crate::sim::world::World;
use crate::sim::world::recording::Change;

/// The most requests in a window.
const SIZE_MAX: usize = 100;
/// The most states of one node in a window.
const STATES_MAX: usize = 200;
/// The most keys that are offered.
const KEYS_MAX: usize = 30;

/// Returns the busiest keys, beginning with those that are known to have a violation.
///
/// A workload's key is judged only by its recent reads, because its history takes a replay.
pub fn keys(world: &World) -> Vec<String> {
    let mut counts = Map::<Key, (bool, usize)>::default();
    for op in world.ops().iter().chain(world.load().newest()) {
        let (has_violation, requests) = counts.or_insert_with(op.key.clone(), Default::default);
        *has_violation |= op.is_stale || op.versions.len() > 1;
        *requests += 1;
    }
    let name = |key: &Key| std::str::from_utf8(key.bytes()).ok().map(str::to_owned);
    let mut keys: Vec<_> = counts.iter().map(|(key, &rank)| (Reverse(rank), key)).collect();
    keys.sort_unstable();
    keys.truncate(KEYS_MAX);
    for (Reverse((has_violation, _)), key) in &mut keys {
        if !*has_violation && world.end_of_workloads(key).is_none() {
            *has_violation = history::check(&world.history(key)).is_linearizable() == Some(false);
        }
    }
    keys.sort_unstable();
    keys.into_iter().filter_map(|(_, key)| name(key)).collect()
}

/// Returns `size` requests: those that end just after the one at `focus`, or else those from
/// `first` on, or else the newest.
pub fn history(
    world: &World,
    name: &str,
    size: usize,
    focus: Option<usize>,
    first: Option<usize>,
) -> api::History {
    let key = Key::new(name.as_bytes());
    let requests = world.history(&key);
    let verdict = history::check(&requests);
    let (total, size) = (requests.len(), size.clamp(1, SIZE_MAX));
    let end = match (focus, first) {
        (Some(focus), _) => focus.saturating_add(1 + size / 4).max(size).min(total),
        (None, Some(first)) => first.saturating_add(size).min(total),
        (None, None) => total,
    };
    let window = end.saturating_sub(size)..end;
    let violations = || verdict.findings.iter().filter(|finding| finding.is_violation());
    let reads = || violations().map(|violation| violation.read);
    // A replay that has run ahead also knows the versions that a pending write is yet to make.
    let gets = requests.iter().filter(|request| request.kind == OpKind::Get);
    let returned: BTreeSet<u64> = gets.flat_map(|get| get.versions.iter().copied()).collect();
    let describe = |index: usize| {
        let violation = violations().find(|it| it.read == index);
        request(world, &key, &requests, index, violation, &returned)
    };
    let mut unchecked = counts(&verdict.findings, Status::NotChecked);
    let broken = counts(&verdict.findings, Status::Broken);
    let is_read = |it: &&Request| it.kind == OpKind::Get && it.outcome == Outcome::Ok;
    let all = requests.iter().filter(is_read).count();
    if total > REQUESTS_MAX {
        unchecked.acknowledged_writes = all;
        (unchecked.read_your_writes, unchecked.monotonic_reads) = (all, all);
    }
    let linearizability = verdict.nonlinearizable().count();
    if verdict.undecided.is_some() {
        unchecked.linearizability = all - linearizability;
    }
    api::History {
        key: name.to_owned(),
        total,
        first: window.start,
        requests: window.clone().map(describe).collect(),
        nodes: nodes(world, &key, events(&requests, &window)),
        previous: reads().filter(|&read| read < focus.unwrap_or(end)).max(),
        next: reads().filter(|&read| focus.map_or(read >= end, |focus| read > focus)).min(),
        broken: api::HistoryCounts { linearizability, ..broken },
        unchecked,
        has_sessions: requests.iter().any(|request| request.client.is_some()),
        undecided: verdict.undecided.clone(),
    }
}

/// Counts the reads that have this status, for all guarantees but linearizability.
fn counts(findings: &[Finding], status: Status) -> api::HistoryCounts {
    let count = |of: fn(&Finding) -> Status| findings.iter().filter(|it| of(it) == status).count();
    api::HistoryCounts {
        linearizability: 0,
        acknowledged_writes: count(|it| it.no_stale_reads),
        read_your_writes: count(|it| it.read_your_writes),
        monotonic_reads: count(|it| it.monotonic_reads),
    }
}

/// Returns the log events that a window spans. The last window reaches the present.
fn events(requests: &[Request], window: &Range<usize>) -> Range<u64> {
    let shown = &requests[window.clone()];
    let ends = shown.iter().map(|request| request.end.map_or(u64::MAX, |end| end.event));
    let end = ends.max().filter(|_| window.end < requests.len());
    shown.first().map_or(0, |first| first.start.event)..end.unwrap_or(u64::MAX)
}

fn request(
    world: &World,
    key: &Key,
    requests: &[Request],
    index: usize,
    violation: Option<&Finding>,
    returned: &BTreeSet<u64>,
) -> api::HistoryRequest {
    let request = &requests[index];
    let versions = request.versions.iter().copied().filter(|id| returned.contains(id));
    let response = |&node: &NodeId| api::HistoryResponse {
        node: node.0,
        at: moment(world.visit(key, request, node)),
    };
    api::HistoryRequest {
        op: world.ops().get(request.number).map(|op| op.name.clone()),
        client: request.client.as_deref().map(str::to_owned),
        kind: request.kind.word(),
        outcome: request.outcome,
        start: moment(request.start),
        end: request.end.map(moment),
        resent: request.resent.map(moment),
        values: labels(&request.values),
        versions: versions.map(id_text).collect(),
        replicas: request.replicas.iter().map(response).collect(),
        violation: violation.map(|violation| api::HistoryViolation {
            text: violation.sentence(requests),
            newer: violation.newer,
            linearizability: violation.breaks_linearizability,
            acknowledged_writes: violation.no_stale_reads == Status::Broken,
            read_your_writes: violation.read_your_writes == Status::Broken,
            monotonic_reads: violation.monotonic_reads == Status::Broken,
        }),
    }
}

fn nodes(world: &World, key: &Key, events: Range<u64>) -> Vec<api::HistoryNode> {
    let replicas = world.ring().homes(world.ring().partition_of(key.position()));
    let mut rows: Vec<(NodeId, Vec<Change>)> = replicas.iter().map(|&it| (it, vec![])).collect();
    for change in world.changes(key).into_iter().take_while(|it| it.from.event <= events.end) {
        let row = rows.iter().position(|(node, _)| *node == change.node).unwrap_or_else(|| {
            rows.push((change.node, Vec::new()));
            rows.len() - 1
        });
        let changes = &mut rows[row].1;
        if change.from.event <= events.start {
            changes.clear();
        } else if changes.len() >= STATES_MAX {
            changes.pop();
        }
        changes.push(change);
    }
    let has_stored = |change: &Change| !change.stored.values.is_empty();
    rows.retain(|(node, changes)| replicas.contains(node) || changes.iter().any(has_stored));
    let state = |Change { from, stored, .. }: Change| api::HistoryState {
        from: moment(from),
        values: labels(&stored.values),
        is_hint: stored.is_hint,
        is_down: stored.is_down,
        disk: stored.disk,
    };
    let row = |(node, changes): (NodeId, Vec<Change>)| api::HistoryNode {
        node: node.0,
        states: changes.into_iter().map(state).collect(),
    };
    rows.into_iter().map(row).collect()
}

fn moment(stamp: Stamp) -> api::HistoryMoment {
    api::HistoryMoment { ms: stamp.at.as_ms_f64(), event: stamp.event }
}

fn labels(values: &[Value]) -> Vec<Option<String>> {
    values.iter().map(|value| value.label().map(str::to_owned)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::time::Instant;
    use crate::sim::scenario::Scenario;
    use crate::sim::timeline::Timeline;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// With R = W = 1 and three clients, many reads are stale.
    fn timeline() -> Timeline {
        let text = r#"{ "version": 1, "seed": 7, "until_ms": 9000,
            "config": { "nodes": 4, "r": 1, "w": 1, "versioning": "last-write-wins" },
            "script": [ { "at_ms": 10, "workload": { "clients": 3, "keys": 1, "for_ms": 600 } },
                { "at_ms": 50, "expect": { "linearizable": { "key": "key-0" } } } ] }"#;
        Timeline::new(Scenario::from_json(text).unwrap())
    }

    fn at(timeline: &mut Timeline, ms: f64, focus: Option<usize>) -> Value {
        timeline.seek(Instant::from_ms_f64(ms));
        json!(history(timeline.world(), "key-0", 20, focus, None))
    }

    #[test]
    fn going_back_or_acting_in_the_past_gives_the_history_of_a_fresh_run() {
        let mut travelled = timeline();
        for ms in [500.0, 120.5, 3_000.0, 0.0, 300.0] {
            assert_eq!(at(&mut travelled, ms, None), at(&mut timeline(), ms, None), "{ms}");
        }
        travelled.command(r#"{ "crash": { "node": "A" } }"#).unwrap();
        let mut fresh = Timeline::new(travelled.scenario().clone());
        assert_eq!(at(&mut travelled, 700.0, None), at(&mut fresh, 700.0, None));
        assert_ne!(at(&mut travelled, 700.0, None), at(&mut timeline(), 700.0, None));
    }

    #[test]
    fn next_and_previous_visit_the_same_violations_in_opposite_orders() {
        let mut timeline = timeline();
        let mut walk = |from: Option<usize>, link: &str| {
            let step = |&focus: &Option<usize>| {
                at(&mut timeline, 3_000.0, focus)[link].as_u64().map(|index| Some(index as usize))
            };
            std::iter::successors(Some(from), step).flatten().take(1_000).collect::<Vec<_>>()
        };
        let mut backward = walk(None, "previous");
        backward.reverse();
        assert_eq!(walk(Some(backward[0]), "next"), backward);
    }

    #[test]
    fn every_violation_can_be_reached_and_shows_what_the_replica_stored_when_it_was_read() {
        let mut timeline = timeline();
        let mut shown = at(&mut timeline, 3_000.0, None);
        let mut visited = 0;
        while let Some(index) = shown["previous"].as_u64() {
            shown = at(&mut timeline, 3_000.0, Some(index as usize));
            let read = &shown["requests"][(index - shown["first"].as_u64().unwrap()) as usize];
            assert!(read["violation"].is_object(), "{read}");
            let response = &read["replicas"][0];
            let mut nodes = shown["nodes"].as_array().unwrap().iter();
            let row = nodes.find(|row| row["node"] == response["node"]).unwrap();
            let is_before =
                |it: &&Value| it["from"]["event"].as_u64() <= response["at"]["event"].as_u64();
            let state = row["states"].as_array().unwrap().iter().rfind(is_before);
            assert_eq!(state.map_or(&json!([null]), |state| &state["values"]), &read["values"]);
            visited += 1;
        }
        assert!(visited > 10 && shown["broken"]["linearizability"].as_u64() <= Some(visited));
    }
}
