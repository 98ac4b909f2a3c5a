//! Records what each node stores of one key over time, and the requests for that key.

use super::findings::Findings;
use super::requests::Requests;
use super::step::{Step, text};
use super::versions::Versions;
use crate::api::traces::{ChangeReason, KeyTrace, TracedChange, TracedPlacement};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::{Record, Versioning};
use crate::sim::log::What;
use crate::sim::verbs::Command;
use crate::sim::verbs::crash::DiskFate;
use crate::sim::world::World;

/// The most changes and requests together. Ten hours of one of the shop's carts need about 20,000.
const ENTRIES_MAX: usize = 30_000;

/// A node's own replica, or one of its hints.
struct Held {
    node: NodeId,
    hint_for: Option<NodeId>,
    record: Record,
}

pub(crate) struct KeyRecorder {
    key: Key,
    /// Without its versions, requests and findings.
    trace: KeyTrace,
    versions: Versions,
    requests: Requests,
    findings: Findings,
    held: Vec<Held>,
}

impl KeyRecorder {
    pub fn new(key: Key, versioning: Versioning) -> KeyRecorder {
        KeyRecorder {
            trace: KeyTrace { key: text(&key), ..KeyTrace::default() },
            versions: Versions::new(versioning),
            requests: Requests::new(key.clone()),
            findings: Findings::default(),
            held: Vec::new(),
            key,
        }
    }

    pub fn trace(&self) -> KeyTrace {
        let requests = self.requests.traced(&self.versions);
        let mut findings = self.findings.all(&requests);
        findings.extend(self.requests.repeated_writes());
        KeyTrace {
            is_truncated: self.is_full(),
            versions: self.versions.traced.clone(),
            requests,
            findings,
            ..self.trace.clone()
        }
    }

    pub(super) fn is_full(&self) -> bool {
        self.trace.changes.len() + self.requests.len() >= ENTRIES_MAX
    }

    pub(super) fn start(&mut self, world: &World) {
        self.trace.from_ms = world.now.as_ms_f64();
        self.record_placement(world);
        world.nodes().for_each(|node| self.record_node(world, node, (ChangeReason::Earlier, None)));
        self.end(world);
    }

    /// Makes the trace reach up to the world's present. It may be extended afterwards.
    pub(super) fn end(&mut self, world: &World) {
        let due = world.seen.oracle.owed().of_key(&self.key);
        self.trace.due = due.iter().map(|write| self.versions.number(&write.version)).collect();
        self.versions.describe(world);
        self.findings.end(world, Instant::from_ms_f64(self.trace.from_ms), &self.key);
        self.trace.to_ms = world.now.as_ms_f64();
    }

    pub(super) fn record(&mut self, step: &Step<'_>) {
        // A coordinator reads its own copy before this step can change it.
        let stored = |node: NodeId| {
            let mut records = self.held.iter().filter(|it| it.node == node).map(|it| &it.record);
            let mut merged = records.next()?.clone();
            records.for_each(|record| _ = merged.join(record));
            Some(merged)
        };
        self.requests.record(step, &mut self.versions, &stored);
        self.findings.record(step, &self.key);
        self.record_placement(step.world);
        for handled in &step.tap.handled {
            if handled.keys.contains(&self.key) {
                self.record_node(step.world, handled.node, step.reason(handled, &self.key));
            }
        }
        for (node, fate) in step.events.iter().filter_map(|event| crash_in(&event.what)) {
            let reason = match fate {
                DiskFate::Keep | DiskFate::Torn => ChangeReason::Crash,
                DiskFate::Lose => ChangeReason::LostDisk,
                DiskFate::Old => ChangeReason::Backup,
            };
            self.record_node(step.world, node, (reason, None));
        }
    }

    fn record_placement(&mut self, world: &World) {
        let replicas = world.replicas_of(&self.key).iter().map(|node| node.0);
        let is_same = |last: &TracedPlacement| replicas.clone().eq(last.replicas.iter().copied());
        if !self.trace.placements.last().is_some_and(is_same) {
            let at_ms = world.now.as_ms_f64();
            self.trace.placements.push(TracedPlacement { at_ms, replicas: replicas.collect() });
        }
    }

    /// Records how the node's copies differ from those that it had before.
    fn record_node(&mut self, world: &World, node: NodeId, why: (ChangeReason, Option<NodeId>)) {
        let before: Vec<Held> = self.held.extract_if(.., |held| held.node == node).collect();
        let now = held_by(world, node, &self.key);
        let gone = before.iter().filter(|old| now.iter().all(|new| new.hint_for != old.hint_for));
        for &Held { hint_for, .. } in now.iter().chain(gone) {
            let [old, versions] = [&before, &now].map(|all| {
                let held = all.iter().find(|held| held.hint_for == hint_for);
                self.versions.numbers(held.map_or(&[], |held| held.record.versions()))
            });
            if old.len() != versions.len() || old.iter().any(|it| !versions.contains(it)) {
                self.trace.changes.push(TracedChange {
                    at_ms: world.now.as_ms_f64(),
                    node: node.0,
                    hint_for: hint_for.map(|target| target.0),
                    versions,
                    reason: why.0,
                    peer: why.1.map(|peer| peer.0),
                });
            }
        }
        self.held.extend(now);
    }
}

fn crash_in(event: &What) -> Option<(NodeId, DiskFate)> {
    match event {
        What::Did(command) => match &**command {
            Command::Crash(crash) => Some((crash.node, crash.disk)),
            _ => None,
        },
        &What::DiskFailed { node } => Some((node, DiskFate::Keep)),
        _ => None,
    }
}

/// Returns the copies in a node's memory or, if it has crashed, on its disk.
fn held_by(world: &World, node: NodeId, key: &Key) -> Vec<Held> {
    let own = match world.view(node) {
        Some(view) => view.store().get(view.ring().partition_of(key.position()), key),
        None => world.machine(node).disk.stored.records.get(key),
    };
    let hints = world.hint_store(node).targets().map(|(target, all)| (Some(target), all.get(key)));
    let all = [(None, own)].into_iter().chain(hints);
    all.filter_map(|(hint_for, it)| Some(Held { node, hint_for, record: it?.clone() })).collect()
}
