//! Collects the history of one key by replaying the run.
//!
//! A world remembers only the newest requests of workloads, and only what its replicas store now.
//! Replaying on request gives the rest, at no cost to the runs that never ask.

use std::cell::Ref;
use std::rc::Rc;

use smallvec::SmallVec;

use crate::api::history::HistoryDisk;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::describe::kind::MessageKind;
use crate::sim::command::Action;
use crate::sim::expect::Predicate;
use crate::sim::history::{REQUESTS_MAX, Request, Stamp, Value};
use crate::sim::load::FIRST_NUMBER;
use crate::sim::log::{Hop, Log, What};
use crate::sim::setup::Setup;
use crate::sim::verbs::Command;
use crate::sim::world::World;

/// The most changes of stored values, and the most visits, that are recorded.
const CHANGES_MAX: usize = 4 * REQUESTS_MAX;
/// The most keys whose recordings are kept. Each holds a world of its own.
const RECORDINGS_MAX: usize = 4;

/// What a node stores of the key, from a moment on.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub node: NodeId,
    pub from: Stamp,
    pub stored: Stored,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Stored {
    /// [`Value::Empty`] is a tombstone.
    pub values: SmallVec<Value, 1>,
    pub is_hint: bool,
    pub is_down: bool,
    /// What has happened to the disk of a node that is down.
    pub disk: HistoryDisk,
}

/// A read request has reached a node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Visit {
    pub op: usize,
    pub node: NodeId,
    pub at: Stamp,
}

/// A node whose copy of the key is followed.
#[derive(Debug)]
struct Holder {
    node: NodeId,
    record: Option<Record>,
    stored: Stored,
}

#[derive(Debug)]
pub(super) struct Recording {
    key: Key,
    /// The setup of the run. That of `replay` lacks its expectations.
    setup: Rc<Setup>,
    replay: World,
    /// The requests of workloads.
    requests: Vec<Request>,
    holders: Vec<Holder>,
    changes: Vec<Change>,
    visits: Vec<Visit>,
}

impl World {
    /// Returns the requests for the key so far, in the order in which they started.
    pub(crate) fn history(&self, key: &Key) -> Vec<Request> {
        let mut requests: Vec<Request> = self
            .ops_of(key)
            .map(|(number, op)| Request::of(number, op, self.seen.answered[number]))
            .collect();
        for &(number, at) in &self.seen.resent {
            if let Ok(index) = requests.binary_search_by_key(&number, |request| request.number) {
                requests[index].resent = Some(at);
            }
        }
        if let Some(end) = self.end_of_workloads(key) {
            let (recording, next) = (self.recording(key, end.min(self.now)), self.log().next_id());
            let started = recording.requests.iter().take_while(|it| it.start.event < next);
            requests.extend(started.map(|request| request.before(next)));
            requests.sort_by_key(|request| request.start.event);
        }
        requests
    }

    /// Returns every change so far of what a node stores of the key, oldest first.
    pub(crate) fn changes(&self, key: &Key) -> Vec<Change> {
        let (recording, next) = (self.recording(key, self.now), self.log().next_id());
        recording.changes.iter().take_while(|change| change.from.event <= next).cloned().collect()
    }

    /// Returns when a read of the key reached one of its replicas.
    pub(crate) fn visit(&self, key: &Key, read: &Request, node: NodeId) -> Stamp {
        let visits = &self.recording(key, self.now).visits;
        let later = &visits[visits.partition_point(|visit| visit.at.event < read.start.event)..];
        let mut during =
            later.iter().take_while(|it| read.end.is_some_and(|end| it.at.event < end.event));
        // The coordinator reads its own copy at once, without a message.
        during.find(|it| (it.op, it.node) == (read.number, node)).map_or(read.start, |it| it.at)
    }

    /// Returns when the workloads that use the key have had their last response, if there are any.
    pub(crate) fn end_of_workloads(&self, key: &Key) -> Option<Instant> {
        // A client that has read a cart still writes it, and each request has its own timeout.
        const TIMEOUTS: usize = 3;
        let loads = self.loads.all.iter().filter(|load| load.keys.contains(key));
        let end = loads.map(|load| load.ends).max()?;
        Some((0..TIMEOUTS).fold(end, |end, _| end + self.setup.config.request_timeout))
    }

    /// Returns a recording that reaches `to`. Clones of this world share and extend it.
    fn recording(&self, key: &Key, to: Instant) -> Ref<'_, Recording> {
        let mut shared = self.seen.recordings.borrow_mut();
        let mut kept = shared.iter().position(|it| it.key == *key).map(|at| shared.remove(at));
        kept.take_if(|it| !it.follow(&self.setup));
        if shared.len() == RECORDINGS_MAX {
            shared.remove(0);
        }
        let mut recording = kept.unwrap_or_else(|| Recording::new(self, key));
        while recording.replay.log().next_id() < self.log().next_id() && recording.step(to) {}
        shared.push(recording);
        drop(shared);
        Ref::map(self.seen.recordings.borrow(), |all| all.last().expect("it was just stored"))
    }
}

impl Recording {
    fn new(world: &World, key: &Key) -> Recording {
        let mut replay = World::new(without_expectations(&world.setup), Log::new(true));
        // Otherwise the events would have other numbers.
        replay.seen.is_blind = world.seen.is_blind;
        replay.seen.load.is_pinned = true;
        let (requests, holders, changes, visits) = Default::default();
        Recording {
            key: key.clone(),
            setup: world.setup.clone(),
            replay,
            requests,
            holders,
            changes,
            visits,
        }
    }

    /// Continues with another setup. Returns false if that changes what is already recorded.
    fn follow(&mut self, setup: &Rc<Setup>) -> bool {
        if Rc::ptr_eq(&self.setup, setup) {
            return true;
        }
        let is_same_past = self.setup.parts_from(setup) > self.replay.now;
        if is_same_past {
            self.setup = setup.clone();
            self.replay.set_setup(without_expectations(setup));
        }
        is_same_past
    }

    /// Records the next event, if there is one by `to`.
    fn step(&mut self, to: Instant) -> bool {
        let first = self.replay.log().next_id();
        let disks =
            |world: &World| (world.counters().disks_lost, world.counters().disks_rolled_back);
        let (lost, restored) = disks(&self.replay);
        if !self.replay.do_next(to) {
            return false;
        }
        let events = self.replay.log().newest().take_while(|event| event.id >= first);
        let mut requests = SmallVec::<(usize, Option<u64>), 4>::new();
        let mut nodes = SmallVec::<NodeId, 4>::new();
        let mut crashed = None;
        for event in events {
            match &event.what {
                &What::Asked { op } => requests.push((op, None)),
                &What::Answered { op } => requests.push((op, Some(event.id))),
                What::Did(command) => {
                    if let Command::Crash(crash) = &**command {
                        crashed = Some(crash.node);
                    }
                }
                What::Sent(hop) if hop.key.as_ref() == Some(&self.key) => {
                    nodes.extend([hop.from, hop.to]);
                }
                &What::Delivered(Hop {
                    kind: MessageKind::Get, op: Some(op), to, ref key, ..
                }) if key.as_ref() == Some(&self.key) && self.visits.len() < CHANGES_MAX => {
                    let at = Stamp { at: event.at, event: event.id };
                    self.visits.push(Visit { op, node: to, at });
                }
                _ => {}
            }
        }
        for (op, answered) in requests.into_iter().rev().filter(|&(op, _)| op >= FIRST_NUMBER) {
            self.record_request(op, answered);
        }
        let flights = &self.replay.loads.flights;
        let oldest = flights.next_number() as usize - flights.span();
        self.replay.seen.load.forget_before(oldest);
        let disk = match disks(&self.replay) {
            (now, _) if now > lost => Some(HistoryDisk::Lost),
            (_, now) if now > restored => Some(HistoryDisk::Restored),
            _ => None,
        };
        self.record_changes(&nodes, crashed.zip(disk));
        true
    }

    fn record_request(&mut self, number: usize, answered: Option<u64>) {
        let Some(op) = self.replay.record(number).filter(|op| op.key == self.key) else { return };
        let request = Request::of(number, op, answered);
        match self.requests.binary_search_by_key(&number, |request| request.number) {
            Ok(index) => self.requests[index] = request,
            Err(_) if self.requests.len() <= REQUESTS_MAX => self.requests.push(request),
            Err(_) => {}
        }
    }

    /// Follows the key's replicas and `others` from now on, and records what has changed on any.
    /// `damaged` is the node whose disk has just been lost or restored.
    fn record_changes(&mut self, others: &[NodeId], damaged: Option<(NodeId, HistoryDisk)>) {
        let (world, key) = (&self.replay, &self.key);
        let replicas = world.ring().homes(world.ring().partition_of(key.position()));
        for &node in replicas.iter().chain(others) {
            if self.holders.iter().all(|holder| holder.node != node) {
                self.holders.push(Holder { node, record: None, stored: Stored::default() });
            }
        }
        for holder in &mut self.holders {
            let view = world.view(holder.node);
            let disk = &world.machine(holder.node).disk.stored;
            let (own, hints) = match view {
                Some(view) => {
                    (view.store().get(view.ring().partition_of(key.position()), key), view.hints())
                }
                None => (disk.records.get(key), &disk.hints),
            };
            let record = own.or_else(|| hints.of_key(key).next());
            let (is_hint, is_down) = (own.is_none() && record.is_some(), view.is_none());
            let disk = match damaged {
                Some((node, disk)) if node == holder.node => disk,
                _ if is_down => holder.stored.disk,
                _ => HistoryDisk::Intact,
            };
            let before = &holder.stored;
            let is_same = record.map(|it| it.versions())
                == holder.record.as_ref().map(|it| it.versions())
                && (is_hint, is_down, disk) == (before.is_hint, before.is_down, before.disk);
            if is_same || self.changes.len() >= CHANGES_MAX {
                continue;
            }
            let versions = record.into_iter().flat_map(|record| record.versions());
            let values = versions.map(|version| Value::of(&version.content)).collect();
            let stored = Stored { values, is_hint, is_down, disk };
            (holder.record, holder.stored) = (record.cloned(), stored.clone());
            let from = Stamp { at: world.now, event: world.log().next_id() };
            self.changes.push(Change { node: holder.node, from, stored });
        }
    }
}

/// Replaces each expectation by a trivial one, which is logged too but starts no further replay.
fn without_expectations(setup: &Setup) -> Rc<Setup> {
    let (mut script, trivial) = (setup.script.clone(), Rc::new(Predicate::All(Vec::new())));
    for step in script.iter_mut().filter(|step| step.expectation().is_some()) {
        step.action = Action::Expect(trivial.clone());
    }
    setup.with_script(script)
}
