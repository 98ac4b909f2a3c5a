//! Removes members one at a time, so that concurrent removals cannot together break the quorums.
//!
//! This is mutual exclusion after Ricart and Agrawala, with the lower node id as the priority. A
//! host asks every member for permission, and each grant carries that member's view. So the host
//! knows of all earlier removals when it counts the remaining members. Members that are suspected
//! or do not respond are taken to be down, because dead nodes must be removable.

use std::collections::BTreeSet;

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};
use crate::host::commit::Leaving;
use crate::protocol::message::{Asks, Input, Message};
use crate::wire::removal::RemovalMessage;

/// The most removals that one host has in progress.
const REMOVALS_MAX: usize = 16;
/// The most requests of other hosts that one host remembers.
const REQUESTS_MAX: usize = 1_024;
/// How long a member has to respond. Deadlines are checked whenever the node wakes.
const RESPONSE_TIMEOUT: Span = Span::from_ms(3_000);
/// How long a removal waits for those of other hosts.
const TURN_TIMEOUT: Span = Span::from_ms(10_000);

/// Why a member was not removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RemovalError {
    /// Fewer than R or W members would remain.
    BelowQuorum,
    /// This host began a removal of its own, and did not finish it in time.
    WaitsFor(NodeId),
    /// The host has not joined a ring, or has left it.
    NotAMember,
    /// Too many removals are in progress.
    Busy,
}

/// The removals that a host has in progress.
#[derive(Debug, Default)]
pub(super) struct Removals {
    /// The members to remove, in order, each with its deadline.
    queue: Vec<(NodeId, Instant)>,
    /// Identifies the current requests for permission.
    round: u32,
    asked_at: Instant,
    /// The members that have not granted the current round.
    waiting: BTreeSet<NodeId>,
    /// The hosts that are known to go first. Their silence is not a grant.
    rivals: BTreeSet<NodeId>,
    /// The requests to grant once the queue is empty, each with its round.
    deferred: BTreeSet<(NodeId, u32)>,
}

impl Removals {
    /// `first_round` must be random, so that a grant to an earlier incarnation matches no round.
    pub fn new(first_round: u32) -> Removals {
        Removals { round: first_round, ..Removals::default() }
    }
}

impl Host {
    /// Begins to remove a member, provided that R and W members remain. [`Host::next_removal`]
    /// delivers the result.
    pub(crate) fn remove(&mut self, now: Now, node: NodeId) -> Result<(), RemovalError> {
        if !self.is_member() {
            return Err(RemovalError::NotAMember);
        }
        if self.removals.queue.len() >= REMOVALS_MAX {
            return Err(RemovalError::Busy);
        }
        self.removals.queue.push((node, now.monotonic + TURN_TIMEOUT));
        if self.removals.queue.len() == 1 {
            self.removals.rivals.clear();
            self.request_permission(now.monotonic);
        }
        Ok(())
    }

    /// Decides the oldest removal if it is this host's turn, and returns the result.
    pub(crate) fn next_removal(&mut self, now: Now) -> Option<Result<(), RemovalError>> {
        let Removals { queue, asked_at, waiting, rivals, .. } = &self.removals;
        let &(node, deadline) = queue.first()?;
        let result = match waiting.intersection(rivals).next() {
            Some(&rival) if now.monotonic >= deadline => Err(RemovalError::WaitsFor(rival)),
            None if waiting.is_empty() || now.monotonic >= *asked_at + RESPONSE_TIMEOUT => {
                self.decide_removal(now, node)
            }
            _ => return None,
        };
        self.removals.queue.remove(0);
        if self.removals.queue.is_empty() {
            for (to, round) in std::mem::take(&mut self.removals.deferred) {
                self.grant(to, round);
            }
        }
        Some(result)
    }

    fn decide_removal(&mut self, now: Now, node: NodeId) -> Result<(), RemovalError> {
        let (view, config) = (self.view().membership(), &self.start.config);
        if !view.has_joined(node) {
            return Ok(());
        }
        if view.joined().count() <= config.r.max(config.w) {
            return Err(RemovalError::BelowQuorum);
        }
        // Other hosts no longer ask this one for permission.
        if view.roster().index_of(self.me).is_none() {
            return Err(RemovalError::NotAMember);
        }
        self.leave(now, node);
        Ok(())
    }

    pub(super) fn on_removal_message(&mut self, now: Now, from: NodeId, message: RemovalMessage) {
        let is_removing = !self.removals.queue.is_empty();
        match message {
            RemovalMessage::Request { round } if !is_removing => self.grant(from, round),
            RemovalMessage::Request { round } if from < self.me => {
                self.grant(from, round);
                // An earlier grant from that host does not include the removal it has now begun.
                self.add_rival(from);
                self.request_permission(now.monotonic);
            }
            RemovalMessage::Request { round } => {
                if self.removals.deferred.len() < REQUESTS_MAX {
                    self.removals.deferred.insert((from, round));
                }
                self.send_removal(from, &RemovalMessage::Defer { round });
            }
            RemovalMessage::Defer { round } if round == self.removals.round => self.add_rival(from),
            RemovalMessage::Grant { round, view } if round == self.removals.round => {
                let message = Message::View { view, asks: Asks::Nothing };
                self.give(now, Input::Receive { from, message });
                self.removals.waiting.remove(&from);
            }
            RemovalMessage::Defer { .. } | RemovalMessage::Grant { .. } => {}
        }
    }

    fn add_rival(&mut self, node: NodeId) {
        if self.removals.rivals.len() < REQUESTS_MAX {
            self.removals.rivals.insert(node);
        }
    }

    /// Begins a new round. Suspected members are asked too, but not awaited.
    fn request_permission(&mut self, now: Instant) {
        let (node, rivals) = (self.node.view(), &self.removals.rivals);
        let members = node.membership().roster().nodes().iter();
        let mut others: BTreeSet<NodeId> = members.chain(rivals).copied().collect();
        others.remove(&self.me);
        let is_awaited = |other: &NodeId| !node.is_suspected(*other) || rivals.contains(other);
        self.removals.waiting = others.iter().copied().filter(is_awaited).collect();
        self.removals.round = self.removals.round.wrapping_add(1);
        self.removals.asked_at = now;
        for to in others {
            self.send_removal(to, &RemovalMessage::Request { round: self.removals.round });
        }
    }

    fn grant(&mut self, to: NodeId, round: u32) {
        let view = self.view().membership().clone();
        self.send_removal(to, &RemovalMessage::Grant { round, view });
    }

    fn send_removal(&mut self, to: NodeId, message: &RemovalMessage) {
        let mut leaving = Leaving::default();
        match message.encode(self.ring, self.me, to) {
            Ok(frame) => leaving.push_frame(to, frame),
            Err(_) => self.counts.too_long += 1,
        }
        self.commit.call(&[], leaving);
    }
}
