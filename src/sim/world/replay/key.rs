//! Passes the events of one key to the observer, and adds what only the simulator knows.

use super::findings::Findings;
use super::requests;
use super::step::Step;
use crate::api::traces::{ChangeReason, Finding, KeyTrace};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::Versioning;
use crate::observer::event::{Event, Held, Seen};
use crate::observer::key::{KeyObserver, Moment};
use crate::protocol::message::Detail;
use crate::sim::log::What;
use crate::sim::verbs::Command;
use crate::sim::verbs::crash::DiskFate;
use crate::sim::world::World;

/// The most changes and requests together. Ten hours of one of the shop's carts need about 20,000.
const ENTRIES_MAX: usize = 30_000;

pub(crate) struct KeyRecorder {
    observer: KeyObserver,
    findings: Findings,
    from_ms: f64,
    to_ms: f64,
    due: Vec<u32>,
}

impl KeyRecorder {
    pub fn new(key: Key, versioning: Versioning) -> KeyRecorder {
        let (observer, findings) = (KeyObserver::new(key, versioning), Findings::default());
        KeyRecorder { observer, findings, from_ms: 0.0, to_ms: 0.0, due: Vec::new() }
    }

    pub fn trace(&self) -> KeyTrace {
        let trace = self.observer.trace();
        let mut findings = self.findings.all(&trace.requests);
        for request in self.observer.requests.iter().filter(|request| request.dots.len() > 1) {
            let coordinators = request.dots.iter().map(|(node, _)| node.0).collect();
            findings.push(Finding::RepeatedWrite { op: request.traced.op, coordinators });
        }
        let (from_ms, to_ms, due) = (self.from_ms, self.to_ms, self.due.clone());
        KeyTrace { from_ms, to_ms, is_truncated: self.is_full(), due, findings, ..trace }
    }

    pub(super) fn is_full(&self) -> bool {
        self.observer.entries() >= ENTRIES_MAX
    }

    pub(super) fn start(&mut self, world: &World) {
        self.from_ms = world.now.as_ms_f64();
        self.observer.on_placement(self.from_ms, world.replicas_of(&self.observer.key));
        world.nodes().for_each(|node| self.read_node(world, node, ChangeReason::Earlier));
        self.end(world);
    }

    /// Makes the trace reach up to the world's present. It may be extended afterwards.
    pub(super) fn end(&mut self, world: &World) {
        let KeyObserver { key, versions, .. } = &mut self.observer;
        let due = world.seen.oracle.owed().of_key(key).iter();
        self.due = due.map(|write| versions.number(&Seen::of(&write.version))).collect();
        versions.describe(&|actor| world.actor_name(actor));
        self.findings.end(world, Instant::from_ms_f64(self.from_ms), key);
        self.to_ms = world.now.as_ms_f64();
    }

    pub(super) fn record(&mut self, step: &Step<'_>) {
        let &Step { world, at_ms, .. } = step;
        // A coordinator reads its own copy before this step can change it.
        requests::record(&mut self.observer, step);
        self.findings.record(step, &self.observer.key);
        self.observer.on_placement(at_ms, world.replicas_of(&self.observer.key));
        for handled in &step.tap.handled {
            let moment = Moment { node: handled.node, at_ms, event: 0 };
            for detail in &handled.details {
                let op = match detail {
                    Detail::TimedOut { request, .. } => world.op_served(handled.node, *request),
                    Detail::Changed { key, .. } | Detail::HandsOn { key, .. }
                        if *key == self.observer.key =>
                    {
                        None
                    }
                    _ => continue,
                };
                self.observer.on_event(moment, op, &Event::of_detail(detail));
            }
        }
        for (node, fate) in step.events.iter().filter_map(|event| crash_in(&event.what)) {
            let reason = match fate {
                DiskFate::Keep | DiskFate::Torn => ChangeReason::Crash,
                DiskFate::Lose => ChangeReason::LostDisk,
                DiskFate::Old => ChangeReason::Backup,
            };
            self.read_node(world, node, reason);
        }
    }

    /// Passes on the copies in a node's memory or, if it has crashed, on its disk.
    fn read_node(&mut self, world: &World, node: NodeId, reason: ChangeReason) {
        let key = &self.observer.key;
        let own = match world.view(node) {
            Some(view) => view.store().get(view.ring().partition_of(key.position()), key),
            None => world.machine(node).disk.stored.records.get(key),
        };
        let copies = Held::all(own, world.hint_store(node), key);
        let moment = Moment { node, at_ms: world.now.as_ms_f64(), event: 0 };
        self.observer.on_copies(moment, &copies, reason);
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
