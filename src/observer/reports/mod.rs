//! Sorts the reports of real nodes by key and by request, and knows what is not reported.
//!
//! Each node's events arrive in its own order, but the nodes report in any order, and under load
//! they report only a sample of the requests. All times are the observer's.

mod actors;
mod copies;
mod requests;

use std::collections::VecDeque;

use super::event::{Event, Exchange, Observation, Running, Seen};
use super::key::{KeyObserver, Moment};
use super::steps::step_of;
use crate::api::observer::Step;
use crate::api::traces::ChangeReason;
use crate::api::{self, Entries, id_text};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::queue::push_bounded;
use crate::data::version::Versioning;
use crate::describe::versions::timestamp_ms;
use actors::ActorNames;
use requests::{Followed, Sent};

/// Enough for the shop's carts, and for the keys that a page names.
const KEYS_MAX: usize = 160;
/// A longer history starts again from the present copies.
const NAMED_ENTRIES_MAX: usize = 2_000;
const SAMPLED_ENTRIES_MAX: usize = 128;
const REQUESTS_MAX: usize = 1_024;
const NODES_MAX: usize = 1_024;

/// When a node's report was asked for, when it arrived, and when each of its events happened.
pub struct Times<'t> {
    pub asked_ms: f64,
    pub now_ms: f64,
    pub events_ms: &'t [f64],
}

/// What the latest report of a node covers.
struct Reporter {
    /// The report has all that the node did before this time.
    asked_ms: f64,
    /// The keys that it names: each with when a version of it last left for the node, or came from it.
    keys: Vec<(Key, f64)>,
    /// When the observer learned that the node had stopped.
    stopped_ms: Option<f64>,
    has_lost_disk: bool,
}

#[derive(Default)]
pub struct ReportObserver {
    /// The most recently used is last.
    keys: VecDeque<KeyObserver>,
    reporters: Map<NodeId, Reporter>,
    followed: VecDeque<Followed>,
    sent: VecDeque<Sent>,
    /// The exchanges of the latest repairs of named keys, by their events.
    repairs: VecDeque<(u64, String)>,
    pub(crate) actors: ActorNames,
    versioning: Option<Versioning>,
    is_sloppy: bool,
    /// The number of the latest event.
    events: u64,
}

impl ReportObserver {
    /// Takes a running node's report. Returns its news and, if they are wanted, its other steps.
    pub fn on_report(
        &mut self,
        node: NodeId,
        observation: Observation,
        times: &Times<'_>,
        wants_exchanges: bool,
    ) -> Vec<Step> {
        let Observation { versioning, is_sloppy, actors, events, keys } = observation;
        self.versioning = Some(versioning);
        self.is_sloppy = is_sloppy;
        self.actors.on_report(actors);
        let before = self.reporters.remove(&node).map(|it| it.keys).unwrap_or_default();
        let written_ms = |key: &Key| before.iter().find(|it| it.0 == *key).map(|it| it.1);
        let named = keys.iter().map(|(key, ..)| (key.clone(), written_ms(key).unwrap_or(f64::MIN)));
        let (asked_ms, named) = (times.asked_ms, named.collect());
        self.set_reporter(node, Reporter { asked_ms, keys: named, ..Reporter::UNKNOWN });
        let mut steps = Vec::new();
        for ((exchange, event), &at_ms) in events.iter().zip(times.events_ms) {
            self.events += 1;
            let moment = Moment { node, at_ms, event: self.events };
            self.on_event(moment, *exchange, event, times.now_ms - times.asked_ms);
            if wants_exchanges || exchange.is_none() {
                steps.extend(step_of(moment, *exchange, event, &|all| self.shown(all)));
            }
        }
        let moment = Moment { node, at_ms: times.now_ms, event: self.events };
        for (key, replicas, copies) in keys {
            let observer = self.key_mut(&key, times.now_ms);
            observer.on_placement(times.now_ms, &replicas);
            observer.on_copies(moment, &copies, ChangeReason::Earlier);
        }
        steps
    }

    /// Takes the report of a host whose node has been killed.
    pub fn on_stopped(&mut self, node: NodeId, has_lost_disk: bool, now_ms: f64) {
        let mut reporter = self.reporters.remove(&node).unwrap_or(Reporter::UNKNOWN);
        reporter.stopped_ms.get_or_insert(now_ms);
        reporter.has_lost_disk |= has_lost_disk;
        self.set_reporter(node, reporter);
        let moment = Moment { node, at_ms: now_ms, event: self.events };
        for key in self.keys.iter_mut().filter(|_| has_lost_disk) {
            key.on_copies(moment, &[], ChangeReason::LostDisk);
        }
    }

    /// The event may have happened up to `doubt_ms` before its moment.
    fn on_event(&mut self, at: Moment, exchange: Option<Exchange>, event: &Event, doubt_ms: f64) {
        let (key, peer) = match event {
            Event::Stores { key, .. } => (key, None),
            Event::Changed { key, cause, .. } => (key, cause.peer),
            Event::HandsOn { key, to, .. } => (key, Some(*to)),
            _ => return self.on_request_event(at, event, doubt_ms),
        };
        if let Some(peer) = peer {
            self.on_written(peer, key, at.at_ms);
        }
        if let (Event::Changed { .. }, Some(exchange), true) = (event, exchange, self.is_named(key))
        {
            push_bounded(&mut self.repairs, (at.event, exchange.name(at.node)), REQUESTS_MAX);
        }
        self.key_mut(key, at.at_ms).on_event(at, None, event);
    }

    /// Notes that a node may have stored or dropped a version at this time.
    fn on_written(&mut self, node: NodeId, key: &Key, at_ms: f64) {
        let Some(reporter) = self.reporters.get_mut(&node) else { return };
        let was_running = reporter.stopped_ms.is_none_or(|stopped_ms| at_ms <= stopped_ms);
        for (_, written_ms) in reporter.keys.iter_mut().filter(|it| it.0 == *key && was_running) {
            *written_ms = written_ms.max(at_ms);
        }
    }

    fn set_reporter(&mut self, node: NodeId, reporter: Reporter) {
        if self.reporters.len() >= NODES_MAX {
            self.reporters.retain(|_, other| other.stopped_ms.is_none());
            self.reporters.pop_first();
        }
        self.reporters.insert(node, reporter);
    }

    fn is_named(&self, key: &Key) -> bool {
        self.reporters.values().any(|reporter| reporter.keys.iter().any(|it| it.0 == *key))
    }

    fn key(&self, key: &Key) -> Option<&KeyObserver> {
        self.keys.iter().rfind(|observer| observer.key == *key)
    }

    fn key_mut(&mut self, key: &Key, now_ms: f64) -> &mut KeyObserver {
        let known = self.keys.iter().rposition(|observer| observer.key == *key);
        let versioning = self.versioning.unwrap_or(Versioning::Dotted);
        let known = known.and_then(|index| self.keys.remove(index));
        let mut observer = known.unwrap_or_else(|| KeyObserver::new(key.clone(), versioning));
        let entries = observer.entries();
        if entries > NAMED_ENTRIES_MAX || entries > SAMPLED_ENTRIES_MAX && !self.is_named(key) {
            observer.restart(now_ms);
        }
        if self.keys.len() == KEYS_MAX {
            let oldest = self.keys.iter().position(|observer| !self.is_named(&observer.key));
            self.keys.remove(oldest.unwrap_or(0));
        }
        self.keys.push_back(observer);
        self.keys.back_mut().expect("it has just been added")
    }

    fn followed_mut(&mut self, running: Running) -> Option<&mut Followed> {
        self.followed.iter_mut().rfind(|followed| followed.ids.contains(&running))
    }

    /// Describes a record's versions. A tombstone beside a value is no sibling (D11).
    fn shown(&self, all: &[Seen]) -> Vec<api::Version> {
        let is_deleted = all.iter().all(|one| one.version.content.is_tombstone);
        let shown = all.iter().filter(|one| is_deleted || !one.version.content.is_tombstone);
        let describe = |Seen { id, version }: &Seen| {
            let name = |(actor, counter)| (self.actors.name(actor), counter);
            api::Version {
                id: id_text(*id),
                value: (!is_deleted).then(|| version.content.value[..].into()),
                deleted: is_deleted.then_some(true),
                clock: Entries(version.clock.counters().map(name).collect()),
                metadata: None,
                timestamp_ms: self.versioning.and_then(|it| timestamp_ms(it, version)),
            }
        };
        shown.map(describe).collect()
    }
}

impl Reporter {
    const UNKNOWN: Reporter =
        Reporter { asked_ms: f64::MIN, keys: Vec::new(), stopped_ms: None, has_lost_disk: false };
}
