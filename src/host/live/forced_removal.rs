//! Forced removals, which are the only way in which a real ring gives up a partition.
//!
//! The host asks all members whether they are up and have their data. It then passes on, empty, the
//! places of leaving nodes in each partition that has no other complete replica, and reports that.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::Host;
use crate::base::id::{NodeId, PartitionId};
use crate::base::time::{Instant, Now, Span};
use crate::protocol::message::{Admin, Input};
use crate::wire::removal::{Abandoned, RemovalMessage};
use crate::wire::scan::ScanMessage;

/// How long a member has to respond. The deadline is checked whenever the node wakes.
const RESPONSE_TIMEOUT: Span = Span::from_ms(5_000);
/// The most reports that wait to be logged.
const REPORTS_MAX: usize = 64;

#[derive(Debug)]
pub(super) struct ForcedRemovals {
    /// By the member that is being removed.
    surveys: BTreeMap<NodeId, Survey>,
    last_id: u32,
    reports: VecDeque<Abandoned>,
}

/// Finds out which replicas are complete, with the first page of a scan.
#[derive(Debug)]
struct Survey {
    id: u32,
    deadline: Instant,
    awaited: BTreeSet<NodeId>,
    /// For each member that has responded, whether it is refilling.
    responses: BTreeMap<NodeId, bool>,
}

impl ForcedRemovals {
    /// The ids of surveys are far from those of scans, which begin at `first_scan`.
    pub fn new(first_scan: u32) -> ForcedRemovals {
        let last_id = first_scan.wrapping_add(1 << 31);
        ForcedRemovals { surveys: BTreeMap::new(), last_id, reports: VecDeque::new() }
    }

    pub fn on_response(&mut self, id: u32, from: NodeId, is_refilling: bool) {
        if let Some(survey) = self.surveys.values_mut().find(|survey| survey.id == id) {
            survey.awaited.remove(&from);
            survey.responses.insert(from, is_refilling);
        }
    }

    pub fn report(&mut self, abandoned: Abandoned) {
        if self.reports.len() == REPORTS_MAX {
            self.reports.pop_front();
        }
        self.reports.push_back(abandoned);
    }
}

impl Host {
    /// Removes a member, which may be this node, without any check. If the member is down, this
    /// gives up its partitions that have no complete replica on a remaining member, or on a leaving
    /// node that is up. If it fails later, the removal waits until this is called again.
    pub fn leave(&mut self, now: Now, node: NodeId) {
        self.begin_leave(now, node);
        let view = self.view();
        let roster = view.membership().roster();
        if node == self.me || roster.index_of(node).is_none() || self.is_forcing(node) {
            return;
        }
        let members = roster.nodes().to_vec();
        let awaited = members.iter().copied().filter(|&one| !view.is_suspected(one)).collect();
        let (id, deadline) =
            (self.forced.last_id.wrapping_add(1), now.monotonic + RESPONSE_TIMEOUT);
        self.forced.last_id = id;
        let survey = Survey { id, deadline, awaited, responses: BTreeMap::new() };
        self.forced.surveys.insert(node, survey);
        for member in members {
            self.send_scan(member, ScanMessage::Request { scan: id, after: None, limit: 1 });
        }
        self.finish_forced_removals(now);
    }

    /// Returns whether it is still open what the forced removal of a member gives up.
    pub(crate) fn is_forcing(&self, node: NodeId) -> bool {
        self.forced.surveys.contains_key(&node)
    }

    /// Returns the oldest report, from this host or another, that has not been returned yet.
    pub(crate) fn next_abandoned(&mut self) -> Option<Abandoned> {
        self.forced.reports.pop_front()
    }

    pub(super) fn finish_forced_removals(&mut self, now: Now) {
        let is_over = |node: &NodeId, survey: &mut Survey| {
            survey.awaited.is_empty()
                || survey.responses.contains_key(node)
                || survey.deadline <= now.monotonic
        };
        while let Some((node, survey)) = self.forced.surveys.extract_if(.., is_over).next() {
            self.abandon(now, node, &survey);
        }
    }

    fn abandon(&mut self, now: Now, removed: NodeId, survey: &Survey) {
        let view = self.view().membership().clone();
        let ring = view.ring();
        let is_lost =
            |node: &NodeId| !view.has_joined(*node) && !survey.responses.contains_key(node);
        let is_incomplete =
            |node: &NodeId| is_lost(node) || survey.responses.get(node) == Some(&true);
        let is_stranded = |&partition: &PartitionId| {
            let homes = ring.homes(partition);
            homes.contains(&removed) && is_lost(&removed) && homes.iter().all(is_incomplete)
        };
        let partitions: Vec<PartitionId> = ring.partitions().filter(is_stranded).collect();
        if partitions.is_empty() {
            return;
        }
        let mut places = Vec::new();
        for &partition in &partitions {
            let lost = ring.homes(partition).iter().copied().filter(is_lost);
            places.extend(lost.map(|node| (partition, node)));
        }
        let nodes = BTreeSet::from_iter(places.iter().map(|&(_, node)| node)).into_iter().collect();
        self.give(now, Input::Admin(Admin::Abandon(places)));
        let abandoned = Abandoned { removed, nodes, partitions: partitions.len() as u32 };
        let own = self.me;
        for &to in survey.responses.keys().filter(|&&to| to != own) {
            self.send_removal(to, RemovalMessage::Abandoned(abandoned.clone()));
        }
        self.forced.report(abandoned);
    }
}
