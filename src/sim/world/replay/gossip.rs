//! Records how news of one node spreads, and the faults that it meets.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::mem::take;

use crate::api::gossip::{Absence, GossipEntry, GossipFaults, GossipTrace};
use crate::base::id::NodeId;
use crate::observer::gossip::{GossipObserver, Subject, is_news};
use crate::sim::machine::MachineState;
use crate::sim::network::Cut;
use crate::sim::world::World;
use crate::sim::world::health::{GossipTap, Tap};

/// A replay stops at this many entries, until they have been taken.
const ENTRIES_MAX: usize = 50_000;

pub(crate) struct GossipRecorder {
    subject: Subject,
    /// The size of the ring at present. The replay may begin before some of its nodes have joined.
    nodes: usize,
    observer: GossipObserver,
    trace: GossipTrace,
    machines: Vec<MachineState>,
    cuts: Vec<Cut>,
}

impl GossipRecorder {
    pub fn new(world: &World, subject: Subject) -> GossipRecorder {
        GossipRecorder {
            subject,
            nodes: world.machines.len(),
            observer: GossipObserver::default(),
            trace: GossipTrace::default(),
            machines: Vec::new(),
            cuts: Vec::new(),
        }
    }

    /// Returns what has been recorded since the last call, so that a replay can go on for ever.
    pub fn take(&mut self) -> GossipTrace {
        GossipTrace { rules: self.observer.rules, ..take(&mut self.trace) }
    }

    pub(super) fn is_full(&self) -> bool {
        self.trace.entries.len() + self.trace.opinions.len() >= ENTRIES_MAX
    }

    pub(super) fn start(&mut self, world: &World, tap: &mut Tap) {
        let has_tables = self.subject.key.is_some();
        tap.gossip =
            Some(Box::new(GossipTap::starting(world, NodeId(self.subject.node), has_tables)));
        self.record(world, tap);
        tap.clear();
    }

    pub(super) fn record(&mut self, world: &World, tap: &Tap) {
        let (about, now_ms) = (self.subject.node, world.now.as_ms_f64());
        self.trace.to_ms = now_ms;
        for (node, report) in tap.gossip.iter().flat_map(|gossip| &gossip.reports) {
            self.observer.on_report(node.0, now_ms, report);
            for event in report.events.iter().filter(|it| it.about == about && is_news(it)) {
                self.insert(GossipEntry::Event(self.observer.attributed(event)));
            }
            let has_heard = report.heartbeats.iter().any(|it| it.node == about && it.age_ms < 1.0);
            if has_heard || report.events.iter().any(|it| it.about == about) {
                self.record_opinion(node.0);
            }
        }
        let machines = || world.machines.iter().map(|machine| machine.state);
        if !machines().eq(self.machines.iter().copied()) || world.cuts() != self.cuts {
            self.machines = machines().collect();
            self.cuts = world.cuts().to_vec();
            self.record_faults(now_ms);
        }
    }

    fn record_opinion(&mut self, node: u32) {
        if self.subject.key.is_some() {
            self.trace.opinions.push(self.observer.opinion(node, &self.subject, f64::INFINITY));
        }
    }

    fn record_faults(&mut self, at_ms: f64) {
        let cuts = self.cuts.iter().map(Into::into).collect();
        let mut faults = GossipFaults { kind: "faults".into(), at_ms, cuts, ..Default::default() };
        for node in 0..self.nodes.max(self.machines.len()) {
            let absence = match self.machines.get(node) {
                Some(MachineState::Up) => continue,
                Some(MachineState::Crashed) => Absence::Crashed,
                Some(MachineState::Paused) => Absence::Paused,
                Some(MachineState::Left) | None => Absence::Left,
            };
            if absence == Absence::Crashed {
                self.observer.on_restart(node as u32);
            }
            faults.down.insert(node.to_string(), absence);
        }
        self.insert(GossipEntry::Faults(faults));
    }

    /// A watch begins with earlier events. At one instant, a restart precedes the node's first step.
    fn insert(&mut self, entry: GossipEntry) {
        let order = |entry: &GossipEntry| match entry {
            GossipEntry::Faults(faults) => (faults.at_ms, 0),
            GossipEntry::Event(event) => (event.at_ms, 1),
        };
        let entries = &mut self.trace.entries;
        entries.insert(entries.partition_point(|other| order(other) <= order(&entry)), entry);
    }
}
