//! Merges what real nodes report about one of them into one sequence, with causes before effects.
//!
//! Their clocks differ, and the observer learns late that a node is back, so time alone cannot
//! order the entries. A cause that is dated after its effect takes the effect's time.

use std::collections::VecDeque;
use std::mem::{replace, take};

use super::GossipObserver;
use crate::api::gossip::{
    GossipEntry, GossipEvent, GossipEventKind as Kind, GossipFaults, GossipTrace,
};
use crate::base::queue::push_bounded;

const EVENTS_MAX: usize = 4_096;
/// For each node. A replay needs only the last few.
const HEARTBEATS_MAX: usize = 16;
const FAULTS_MAX: usize = 2_048;
/// A node that restarts greets the others at once, and reports within this time.
const RESTART_MS: f64 = 1_000.0;

impl GossipFaults {
    pub(super) fn is_down(&self, node: u32) -> bool {
        !self.down.is_empty() && self.down.contains_key(&node.to_string())
    }
}

/// The events about one node in the order of time, and whether each has been read.
#[derive(Default)]
pub(super) struct Record(Vec<(GossipEvent, bool)>);

impl Record {
    pub fn add(&mut self, event: GossipEvent) {
        let is_own = |it: &GossipEvent| it.kind == Kind::Heartbeat && it.node == event.node;
        // A watch begins with the heartbeat that the node already has.
        if event.kind == Kind::Heartbeat && event.by.is_none() {
            match self.0.iter().rfind(|(it, _)| is_own(it)) {
                Some((last, _)) if last.heartbeat == event.heartbeat => return,
                // After a gap, the kept numbers would pass for the newest that the nodes had.
                Some(_) => self.0.retain(|(it, _)| {
                    let is_affected = it.node == event.node || it.node == event.about;
                    !(is_affected && it.kind == Kind::Heartbeat && it.heartbeat < event.heartbeat)
                }),
                None => {}
            }
        }
        let mut own = (0..self.0.len()).rev().filter(|&at| is_own(&self.0[at].0));
        if let Some(oldest) = own.nth(HEARTBEATS_MAX).or((self.0.len() >= EVENTS_MAX).then_some(0))
        {
            self.0.remove(oldest);
        }
        self.0.insert(self.0.partition_point(|(it, _)| it.at_ms <= event.at_ms), (event, false));
    }

    /// A node that restarts knows no heartbeat and suspects nobody, even if it was never seen down.
    pub fn on_restart(&mut self, node: u32, about: u32, at_ms: f64) {
        for kind in [Kind::Trust, Kind::Heartbeat] {
            self.add(GossipEvent { at_ms, node, kind, about, ..GossipEvent::default() });
        }
    }

    pub fn rewind(&mut self) {
        self.0.iter_mut().for_each(|(_, is_read)| *is_read = false);
    }
}

pub(super) struct Reader {
    pub about: u32,
    /// Earlier polls have not asked for the node's heartbeats.
    opened_ms: f64,
    to_ms: f64,
    /// The faults that were read last, and those that are yet to be read.
    faults: GossipFaults,
    pending: VecDeque<GossipFaults>,
    entries: Vec<GossipEntry>,
}

impl Reader {
    pub fn new(about: u32, faults: Vec<GossipFaults>, opened_ms: f64) -> Reader {
        Reader {
            about,
            opened_ms,
            to_ms: f64::NEG_INFINITY,
            faults: GossipFaults::default(),
            pending: faults.into(),
            entries: Vec::new(),
        }
    }

    pub fn on_faults(&mut self, faults: GossipFaults) {
        push_bounded(&mut self.pending, faults, FAULTS_MAX);
    }

    /// Returns the new entries. All running nodes have reported up to `complete_ms`.
    pub fn read(
        &mut self,
        record: &mut Record,
        observer: &GossipObserver,
        complete_ms: f64,
        now_ms: f64,
    ) -> GossipTrace {
        if complete_ms >= self.opened_ms {
            self.to_ms = self.to_ms.max(complete_ms.min(self.horizon(record, now_ms)));
        }
        for index in 0..record.0.partition_point(|(it, _)| it.at_ms <= self.to_ms) {
            if let (GossipEvent { at_ms, .. }, false) = record.0[index] {
                self.release_faults_until(at_ms);
                self.release(record, observer, index, at_ms);
            }
        }
        self.release_faults_until(self.to_ms);
        let entries = take(&mut self.entries);
        GossipTrace { entries, to_ms: self.to_ms, rules: observer.rules, opinions: Vec::new() }
    }

    /// News from a node that is down waits a moment for that node's return.
    fn horizon(&self, record: &Record, now_ms: f64) -> f64 {
        let faults = self.pending.back().unwrap_or(&self.faults);
        let since_ms = faults.at_ms.max(now_ms - RESTART_MS);
        let early = record.0.iter().find(|(it, is_read)| {
            !is_read && it.at_ms > since_ms && parties(it).any(|node| faults.is_down(node))
        });
        early.map_or(now_ms, |(it, _)| now_ms.min(it.at_ms - 1.0))
    }

    /// Passes on a node's events up to an index, each after its causes, and dates none after `by_ms`.
    fn release(&mut self, record: &mut Record, observer: &GossipObserver, last: usize, by_ms: f64) {
        let node = record.0[last].0.node;
        for index in 0..=last {
            let (event, is_read) = &mut record.0[index];
            if event.node != node || replace(is_read, true) {
                continue;
            }
            let event = GossipEvent { at_ms: event.at_ms.min(by_ms), ..observer.attributed(event) };
            for node in parties(&event) {
                let is_back = |it: &GossipFaults| {
                    !it.is_down(node) && it.at_ms < event.at_ms + 2.0 * RESTART_MS
                };
                if self.faults.is_down(node)
                    && let Some(back) = self.pending.iter().position(is_back)
                {
                    self.release_faults(back + 1, event.at_ms);
                }
            }
            if let Some(cause) = record.0.iter().position(|(it, _)| explains(it, &event)) {
                self.release(record, observer, cause, event.at_ms);
            }
            self.entries.push(GossipEntry::Event(event));
        }
    }

    fn release_faults_until(&mut self, at_ms: f64) {
        self.release_faults(self.pending.partition_point(|it| it.at_ms <= at_ms), at_ms);
    }

    fn release_faults(&mut self, count: usize, by_ms: f64) {
        for faults in self.pending.drain(..count) {
            self.faults = GossipFaults { at_ms: faults.at_ms.min(by_ms), ..faults };
            self.entries.push(GossipEntry::Faults(self.faults.clone()));
        }
    }
}

/// Returns the node that has learned the news, and its teller.
fn parties(event: &GossipEvent) -> impl Iterator<Item = u32> + use<> {
    [event.node].into_iter().chain(event.from)
}

/// Whether an event of the teller shows that it had the news which the other event has received.
fn explains(cause: &GossipEvent, event: &GossipEvent) -> bool {
    let has_news = match event.kind {
        Kind::Heartbeat => cause.heartbeat >= event.heartbeat,
        kind => kind != Kind::Trust,
    };
    event.from == Some(cause.node) && cause.kind == event.kind && has_news
}
