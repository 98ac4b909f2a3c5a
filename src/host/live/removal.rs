//! Removes members one at a time, so that concurrent removals cannot together break the quorums.
//!
//! This is mutual exclusion after Ricart and Agrawala, with the lower node id as the priority. A
//! host asks every member for permission, and each grant carries that member's view. So the host
//! knows of all earlier removals when it counts the remaining members.
//!
//! Dead nodes must be removable, but a silent member may be removing nodes too. So a host needs the
//! grants of a majority, and each grant names the hosts whose removals that member has permitted
//! and not seen end. Two majorities share a member, so one of two hosts learns of the other, and
//! waits for its grant.

use std::collections::{BTreeMap, BTreeSet};

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};
use crate::data::view::Status;
use crate::protocol::message::{Asks, Input, Message};
use crate::wire::Body;
use crate::wire::removal::RemovalMessage;

/// The most removals that one host has in progress.
pub(super) const REMOVALS_MAX: usize = 16;
/// The most other hosts whose removals one host remembers.
const HOSTS_MAX: usize = 1_024;
/// How long a member has to respond. Deadlines are checked whenever the node wakes.
const RESPONSE_TIMEOUT: Span = Span::from_ms(3_000);
/// How long a removal waits for those of other hosts.
const TURN_TIMEOUT: Span = Span::from_ms(10_000);
/// The least time after which a message without a response is sent again.
const RESEND_INTERVAL: Span = Span::from_ms(250);

/// Why a member was not removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemovalError {
    /// The host has not joined a ring yet.
    NotJoined,
    /// No other member would remain.
    LastMember,
    /// These members did not respond, and some keys have no other complete replica.
    NoReplica(Vec<NodeId>),
    /// Fewer than R or W members would remain.
    BelowQuorum,
    /// Half of the members, or more, did not respond.
    NoMajority { responded: usize, members: usize },
    /// This host began a removal of its own, and did not finish it in time.
    WaitsFor(NodeId),
    /// The host has left the ring.
    NotAMember,
    /// Too many removals are in progress.
    Busy,
}

/// The removals that a host has in progress, and those that it has permitted.
#[derive(Debug, Default)]
pub(super) struct Removals {
    /// The members to remove, in order, each with its deadline.
    queue: Vec<(NodeId, Instant)>,
    /// Identifies the current requests for permission.
    round: u32,
    asked_at: Instant,
    resent_at: Instant,
    /// The members that have granted the current round.
    granted: BTreeSet<NodeId>,
    /// The hosts that may be removing members too. Their silence is not a grant.
    rivals: BTreeSet<NodeId>,
    /// The hosts that wait for this one to finish. They need not be members any more.
    deferred: BTreeSet<NodeId>,
    /// The round that this host has granted to each other host, until that reports its end.
    permitted: BTreeMap<NodeId, u32>,
}

impl Removals {
    /// `first_round` must be random, so that a grant to an earlier incarnation matches no round.
    pub fn new(first_round: u32) -> Removals {
        Removals { round: first_round, ..Removals::default() }
    }

    /// Returns the members that are to be removed, in order.
    pub fn queued(&self) -> impl Iterator<Item = NodeId> {
        self.queue.iter().map(|&(node, _)| node)
    }

    fn add_rivals(&mut self, hosts: impl IntoIterator<Item = NodeId>) {
        let room = HOSTS_MAX.saturating_sub(self.rivals.len());
        self.rivals.extend(hosts.into_iter().take(room));
    }
}

impl Host {
    /// Begins to remove a member, provided that R and W members remain. [`Host::next_decision`]
    /// delivers the result.
    pub(crate) fn queue_removal(&mut self, now: Now, node: NodeId) -> Result<(), RemovalError> {
        if !self.is_member() {
            return Err(RemovalError::NotAMember);
        }
        self.removals.queue.push((node, now.monotonic + TURN_TIMEOUT));
        if self.removals.queue.len() == 1 {
            self.removals.rivals = self.removals.permitted.keys().copied().collect();
            self.begin_round(now.monotonic);
        }
        Ok(())
    }

    /// Decides the oldest removal if it is this host's turn, and returns the result.
    pub(crate) fn next_decision(&mut self, now: Now) -> Option<Result<(), RemovalError>> {
        let &(node, deadline) = self.removals.queue.first()?;
        let silent = self.silent_hosts();
        let is_awaited = |host: &NodeId| !self.view().is_suspected(*host);
        let is_late = now.monotonic >= self.removals.asked_at + RESPONSE_TIMEOUT;
        let result = match silent.iter().find(|host| self.is_rival(**host)) {
            Some(&rival) if now.monotonic >= deadline => Err(RemovalError::WaitsFor(rival)),
            None if is_late || !silent.iter().any(is_awaited) && self.majority().is_ok() => {
                self.decide_removal(now, node)
            }
            _ => return None,
        };
        self.removals.queue.remove(0);
        if self.removals.queue.is_empty() {
            for to in &std::mem::take(&mut self.removals.deferred) | &self.removal_peers() {
                self.report_end(to, self.removals.round);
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
        // Other hosts no longer wait for this one.
        if !view.has_joined(self.me) {
            return Err(RemovalError::NotAMember);
        }
        self.majority()?;
        self.begin_leave(now, node);
        Ok(())
    }

    fn majority(&self) -> Result<(), RemovalError> {
        let (view, granted) = (self.view().membership(), &self.removals.granted);
        let members = view.joined().count();
        let responded =
            view.joined().filter(|one| one.node == self.me || granted.contains(&one.node)).count();
        match 2 * responded > members {
            true => Ok(()),
            false => Err(RemovalError::NoMajority { responded, members }),
        }
    }

    pub(super) fn on_removal_message(&mut self, now: Now, from: NodeId, message: RemovalMessage) {
        let (is_removing, own_round) = (!self.removals.queue.is_empty(), self.removals.round);
        match message {
            RemovalMessage::Request { round } if !is_removing => self.grant(from, round),
            RemovalMessage::Request { round } if from < self.me => {
                self.grant(from, round);
                // An earlier grant from that host does not include the removal it has now begun.
                self.removals.add_rivals([from]);
                self.begin_round(now.monotonic);
            }
            RemovalMessage::Request { round } => {
                if self.removals.deferred.len() < HOSTS_MAX {
                    self.removals.deferred.insert(from);
                }
                self.send_removal(from, RemovalMessage::Defer { round });
            }
            RemovalMessage::Defer { round } if round == own_round => {
                self.removals.add_rivals([from]);
            }
            RemovalMessage::Grant { round, view, permitted } if round == own_round => {
                let message = Message::View { view, asks: Asks::Nothing };
                self.give(now, Input::Receive { from, message });
                self.removals.granted.insert(from);
                self.removals.add_rivals(permitted);
            }
            RemovalMessage::Query { round } if !is_removing => self.report_end(from, round),
            RemovalMessage::End { round, view } => {
                let message = Message::View { view, asks: Asks::Nothing };
                self.give(now, Input::Receive { from, message });
                self.removals.permitted.retain(|&host, &mut known| (host, known) != (from, round));
                if is_removing && !self.removals.granted.contains(&from) {
                    self.send_removal(from, RemovalMessage::Request { round: own_round });
                }
            }
            RemovalMessage::Abandoned(abandoned) => self.forced.report(abandoned),
            RemovalMessage::Defer { .. }
            | RemovalMessage::Grant { .. }
            | RemovalMessage::Query { .. } => {}
        }
    }

    /// Repeats the requests that have no grant, and asks whether permitted removals have ended.
    pub(super) fn resend_removal_messages(&mut self, now: Instant) {
        if now < self.removals.resent_at + RESEND_INTERVAL {
            return;
        }
        self.removals.resent_at = now;
        let mut permitted = std::mem::take(&mut self.removals.permitted);
        permitted.retain(|&host, _| !self.has_left(host));
        for (&to, &round) in &permitted {
            self.send_removal(to, RemovalMessage::Query { round });
        }
        self.removals.permitted = permitted;
        if !self.removals.queue.is_empty() {
            self.request_permission();
        }
    }

    /// A host that has left removes no more members, and the view that says so has its removals.
    fn is_rival(&self, host: NodeId) -> bool {
        self.removals.rivals.contains(&host) && !self.has_left(host)
    }

    fn has_left(&self, host: NodeId) -> bool {
        self.view().membership().member(host).is_some_and(|member| member.status == Status::Left)
    }

    /// Returns the hosts to ask for permission.
    fn removal_peers(&self) -> BTreeSet<NodeId> {
        let members = self.view().membership().roster().nodes().iter().copied();
        let rivals = self.removals.rivals.iter().copied().filter(|&host| self.is_rival(host));
        members.chain(rivals).filter(|&host| host != self.me).collect()
    }

    /// Returns the hosts that have not granted the current round.
    fn silent_hosts(&self) -> BTreeSet<NodeId> {
        &self.removal_peers() - &self.removals.granted
    }

    fn begin_round(&mut self, now: Instant) {
        self.removals.round = self.removals.round.wrapping_add(1);
        self.removals.asked_at = now;
        self.removals.granted.clear();
        self.request_permission();
    }

    fn request_permission(&mut self) {
        for to in self.silent_hosts() {
            self.send_removal(to, RemovalMessage::Request { round: self.removals.round });
        }
    }

    fn grant(&mut self, to: NodeId, round: u32) {
        if self.removals.permitted.len() >= HOSTS_MAX {
            return;
        }
        self.removals.permitted.insert(to, round);
        let view = self.view().membership().clone();
        let permitted = self.removals.permitted.keys().copied().collect();
        self.send_removal(to, RemovalMessage::Grant { round, view, permitted });
    }

    fn report_end(&mut self, to: NodeId, round: u32) {
        let view = self.view().membership().clone();
        self.send_removal(to, RemovalMessage::End { round, view });
    }

    pub(super) fn send_removal(&mut self, to: NodeId, message: RemovalMessage) {
        self.send(to, Body::Removal(message));
    }
}
