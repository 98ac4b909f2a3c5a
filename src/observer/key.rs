//! Follows one key: what each node stores of it over time and why, and the requests for it.

use super::event::{Event, Held, Seen};
use super::request::Request;
use super::versions::Versions;
use crate::api::traces::{ChangeReason, KeyTrace, TracedChange, TracedPlacement, TracedRequest};
use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::base::map::Map;
use crate::data::version::Versioning;
use crate::protocol::message::{Cause, Mechanism};

/// Which node an event belongs to, and when it happened.
#[derive(Clone, Copy, Debug, Default)]
pub struct Moment {
    pub node: NodeId,
    pub at_ms: f64,
    /// Orders the events of one node, if the engine numbers them.
    pub event: u64,
}

pub struct Change {
    pub moment: Moment,
    pub held: Held,
    pub reason: ChangeReason,
    pub request: Option<RequestId>,
    pub peer: Option<NodeId>,
    /// Those of the versions, by [`Versions`].
    numbers: Vec<u32>,
}

pub struct KeyObserver {
    pub key: Key,
    pub versions: Versions,
    /// Each node's are in its own order.
    pub changes: Vec<Change>,
    /// In the order of their numbers.
    pub requests: Vec<Request>,
    placements: Vec<TracedPlacement>,
    held: Vec<(NodeId, Held)>,
    /// By a read and the node that it has repaired: whose response had the missing version.
    sources: Map<(RequestId, NodeId), NodeId>,
}

impl KeyObserver {
    pub fn new(key: Key, versioning: Versioning) -> KeyObserver {
        KeyObserver {
            key,
            versions: Versions::new(versioning),
            changes: Vec::new(),
            requests: Vec::new(),
            placements: Vec::new(),
            held: Vec::new(),
            sources: Map::default(),
        }
    }

    /// Returns how many entries it keeps. Its engine limits that.
    pub fn entries(&self) -> usize {
        self.changes.len() + self.requests.len() + self.placements.len() + self.sources.len()
    }

    /// Forgets the past, and keeps what the nodes store now.
    pub fn restart(&mut self, at_ms: f64) {
        let empty = KeyObserver::new(self.key.clone(), self.versions.versioning);
        let past = std::mem::replace(self, empty);
        self.placements.extend(past.placements.last().cloned());
        for (node, held) in past.held {
            self.change(Moment { node, at_ms, event: 0 }, held, ChangeReason::Earlier, None);
        }
    }

    pub fn begin_request(&mut self, traced: TracedRequest) {
        let index = self.requests.partition_point(|request| request.traced.op < traced.op);
        self.requests.insert(index, Request::new(traced));
    }

    pub fn request(&self, op: usize) -> Option<&Request> {
        Some(&self.requests[self.index_of(op)?])
    }

    pub fn request_mut(&mut self, op: usize) -> Option<&mut Request> {
        let index = self.index_of(op)?;
        Some(&mut self.requests[index])
    }

    /// Takes an event about this key. `op` is the request that it is a step of.
    pub fn on_event(&mut self, moment: Moment, op: Option<usize>, event: &Event) {
        match event {
            Event::Stores { copies, .. } => self.on_copies(moment, copies, ChangeReason::Earlier),
            Event::Changed { held, cause, .. } => {
                self.change(moment, held.clone(), cause.mechanism.into(), Some(cause));
            }
            &Event::HandsOn { to, cause: Cause { request, peer, .. }, .. } => {
                self.sources.extend(request.zip(peer).map(|(read, source)| ((read, to), source)));
            }
            _ => {
                let Some(index) = op.and_then(|op| self.index_of(op)) else { return };
                let held = &self.held;
                let own = || {
                    let own = held.iter().filter(|(node, _)| *node == moment.node);
                    Held::newest(own.map(|(_, held)| held))
                };
                let moment = (moment.node, moment.at_ms);
                self.requests[index].on_event(moment, event, &mut self.versions, &own);
            }
        }
    }

    /// Takes all of a node's copies. `reason` explains whatever no event has announced.
    pub fn on_copies(&mut self, moment: Moment, copies: &[Held], reason: ChangeReason) {
        let own = self.held.iter().filter(|(node, _)| *node == moment.node);
        let gone = own.filter(|(_, old)| copies.iter().all(|new| new.hint_for != old.hint_for));
        let gone: Vec<Held> = gone.map(|(_, old)| Held::new(old.hint_for, None)).collect();
        for held in copies.iter().cloned().chain(gone) {
            self.change(moment, held, reason, None);
        }
    }

    pub fn on_placement(&mut self, at_ms: f64, replicas: &[NodeId]) {
        let replicas = replicas.iter().map(|node| node.0);
        let is_same = |last: &TracedPlacement| replicas.clone().eq(last.replicas.iter().copied());
        if !self.placements.last().is_some_and(is_same) {
            self.placements.push(TracedPlacement { at_ms, replicas: replicas.collect() });
        }
    }

    /// Returns a node's copies after the first `count` changes: its replica, and then its hints.
    pub fn copies(&self, node: NodeId, count: usize) -> Vec<&Held> {
        let own = self.changes[..count].iter().filter(|change| change.moment.node == node);
        let mut latest = Map::default();
        latest.extend(own.map(|change| (change.held.hint_for, &change.held)));
        latest.values().copied().filter(|held| !held.versions.is_empty()).collect()
    }

    /// Returns where a changed copy has come from. A coordinator that is no replica, or is stale
    /// itself, only passes on a replica's response.
    pub fn source_of(&self, change: &Change) -> Option<NodeId> {
        let Moment { node, at_ms, .. } = change.moment;
        let placement = self.placements.iter().rfind(|it| it.at_ms <= at_ms);
        let is_replica = |peer: NodeId| placement.is_some_and(|it| it.replicas.contains(&peer.0));
        let is_passed_on =
            change.reason == ChangeReason::ReadRepair && !change.peer.is_some_and(is_replica);
        let read = change.request.filter(|_| is_passed_on);
        read.and_then(|read| self.sources.get(&(read, node)).copied()).or(change.peer)
    }

    /// Returns all that has happened. Call [`Versions::describe`] first.
    pub fn trace(&self) -> KeyTrace {
        let traced = |change: &Change| TracedChange {
            at_ms: change.moment.at_ms,
            node: change.moment.node.0,
            hint_for: change.held.hint_for.map(|owner| owner.0),
            versions: change.numbers.clone(),
            reason: change.reason,
            peer: change.peer.map(|peer| peer.0),
            source: self.source_of(change).map(|source| source.0),
        };
        KeyTrace {
            key: String::from_utf8_lossy(self.key.bytes()).into_owned(),
            versions: self.versions.traced.clone(),
            placements: self.placements.clone(),
            changes: self.changes.iter().map(traced).collect(),
            requests: self.requests.iter().map(|it| it.with_made(&self.versions)).collect(),
            ..KeyTrace::default()
        }
    }

    fn change(&mut self, moment: Moment, held: Held, reason: ChangeReason, cause: Option<&Cause>) {
        let is_same_copy = |(node, old): &mut (NodeId, Held)| {
            (*node, old.hint_for) == (moment.node, held.hint_for)
        };
        let old = self.held.extract_if(.., is_same_copy).next().map(|(_, old)| old.versions);
        let old = old.unwrap_or_default();
        if !held.versions.is_empty() {
            self.held.push((moment.node, held.clone()));
        }
        let is_kept = |old: &Seen| held.versions.iter().any(|new| new.id == old.id);
        if old.len() != held.versions.len() || !old.iter().all(is_kept) {
            let (request, peer) = cause.map_or((None, None), |it| (it.request, it.peer));
            let numbers = self.versions.numbers(&held.versions);
            self.changes.push(Change { moment, held, reason, request, peer, numbers });
        }
    }

    fn index_of(&self, op: usize) -> Option<usize> {
        self.requests.binary_search_by_key(&op, |request| request.traced.op).ok()
    }
}

impl From<Mechanism> for ChangeReason {
    fn from(mechanism: Mechanism) -> ChangeReason {
        match mechanism {
            Mechanism::Write => ChangeReason::Write,
            Mechanism::Handoff => ChangeReason::Handoff,
            Mechanism::ReadRepair => ChangeReason::ReadRepair,
            Mechanism::AntiEntropy => ChangeReason::AntiEntropy,
            Mechanism::Transfer => ChangeReason::Transfer,
            Mechanism::GarbageCollection => ChangeReason::GarbageCollection,
        }
    }
}
