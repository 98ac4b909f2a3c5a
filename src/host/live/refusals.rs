//! Hosts report to each other what they refuse, so that any node can name a full disk or a key
//! that cannot be merged. A host that refuses nothing sends no reports.

use std::collections::{BTreeMap, BTreeSet};

use super::Host;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};
use crate::protocol::config::Limits;
use crate::protocol::message::Control;
use crate::wire::Body;
use crate::wire::refusal::{Fullness, RefusalReport};

/// The most keys in a report.
const KEYS_MAX: usize = 64;
/// The least time between two reports.
const PAUSE: Span = Span::from_ms(250);
/// A report that is not empty is repeated at this interval.
const INTERVAL: Span = Span::from_ms(2_000);
/// A report counts for this long, unless another replaces it.
const VALIDITY: Span = Span::from_ms(7_000);

#[derive(Debug, Default)]
pub(super) struct Reports {
    /// The other nodes' reports, each with the time when it expires.
    received: BTreeMap<NodeId, (Instant, RefusalReport)>,
    /// Why this node was full, and its revision of refused keys, when it last looked.
    own: (Option<Fullness>, u32),
    pause_until: Instant,
    due: Option<Instant>,
    /// The removed nodes that have been heard from since the last report. They may hold a record
    /// that this node refuses.
    leavers: BTreeSet<NodeId>,
    revision: u32,
    /// The revision whose full nodes the node knows.
    shared_revision: u32,
}

impl Host {
    /// Returns a number that changes whenever the full nodes or the refused keys do.
    pub(crate) fn refusal_revision(&self) -> u32 {
        self.reports.revision
    }

    /// Returns the nodes that have no room for writes, this one included.
    pub(crate) fn full_nodes(&self) -> Vec<NodeId> {
        self.fullnesses().map(|(node, _)| node).collect()
    }

    /// Returns each of [`Host::full_nodes`], and why it is full.
    pub(crate) fn fullnesses(&self) -> impl Iterator<Item = (NodeId, Fullness)> {
        let others = self.reports.received.iter().map(|(&node, (_, it))| (node, it.fullness));
        let all = others.chain([(self.me, self.fullness)]);
        all.filter_map(|(node, fullness)| Some((node, fullness?)))
    }

    /// Returns why this node is full, if it is.
    pub(crate) fn fullness(&self) -> Option<Fullness> {
        self.fullness
    }

    /// Tells the node which members are full, if that may have changed.
    pub(super) fn share_full_nodes(&mut self, now: Now) {
        if self.reports.shared_revision != self.reports.revision {
            self.reports.shared_revision = self.reports.revision;
            self.control(now, Control::FullNodes(self.full_nodes()));
        }
    }

    /// Returns the refused keys with the nodes that refuse them, and whether there are more.
    pub(crate) fn refused_keys(&self) -> (BTreeMap<&Key, Vec<NodeId>>, bool) {
        let mut keys: BTreeMap<&Key, Vec<NodeId>> =
            self.view().refused_keys().map(|key| (key, vec![self.me])).collect();
        let mut has_more = false;
        for (&node, (_, report)) in &self.reports.received {
            report.keys.iter().for_each(|key| keys.entry(key).or_default().push(node));
            has_more |= report.has_more;
        }
        (keys, has_more)
    }

    /// Sets the most siblings of a key, and the most records and hints of the node.
    pub(crate) fn set_limits(&mut self, now: Now, siblings: usize, records: usize, hints: usize) {
        let limits = Limits {
            siblings_max: siblings.max(1),
            records_max: records.max(1),
            hints_max: hints.max(1),
            ..*self.view().limits()
        };
        self.control(now, Control::Limits(limits.into()));
    }

    /// Sends this node's report if that is due, and drops the expired reports of others.
    pub(super) fn publish_refusals(&mut self, now: Instant) {
        let (own, reports) = ((self.fullness, self.view().refusal_revision()), &mut self.reports);
        let count = reports.received.len();
        reports.received.retain(|_, (until, _)| now < *until);
        if own != reports.own || reports.received.len() < count {
            reports.revision = reports.revision.wrapping_add(1);
        }
        if own != reports.own {
            (reports.own, reports.due) = (own, Some(reports.pause_until));
        }
        if reports.due.is_none_or(|due| now < due) {
            return;
        }
        let report = self.own_report();
        self.reports.pause_until = now + PAUSE;
        self.reports.due = (report != RefusalReport::default()).then_some(now + INTERVAL);
        let mut receivers = std::mem::take(&mut self.reports.leavers);
        receivers.extend(self.view().membership().roster().nodes());
        receivers.remove(&self.me);
        for to in receivers {
            self.send(to, Body::Refusals(report.clone()));
        }
    }

    fn own_report(&self) -> RefusalReport {
        let keys = self.view().refused_keys();
        let has_more = keys.len() > KEYS_MAX;
        let keys = keys.take(KEYS_MAX).cloned().collect();
        RefusalReport { fullness: self.fullness, keys, has_more }
    }

    /// Includes a removed node that still sends messages in the next report.
    pub(super) fn note_sender(&mut self, from: NodeId) {
        if self.reports.due.is_some() && self.view().membership().member(from).is_some() {
            self.reports.leavers.insert(from);
        }
    }

    /// Starts again with a node that has connected, because it may have restarted.
    pub(super) fn exchange_reports(&mut self, now: Now, with: NodeId) {
        self.set_report(now, with, None);
        let report = self.own_report();
        if report != RefusalReport::default() {
            self.send(with, Body::Refusals(report));
        }
    }

    fn set_report(&mut self, now: Now, from: NodeId, report: Option<(Instant, RefusalReport)>) {
        let Reports { received, revision, .. } = &mut self.reports;
        let before = received.remove(&from).map(|(_, report)| report);
        let has_changed = before.as_ref() != report.as_ref().map(|(_, report)| report);
        *revision = revision.wrapping_add(u32::from(has_changed));
        let is_named =
            |key: &Key| report.as_ref().is_some_and(|(_, report)| report.keys.contains(key));
        let has_withdrawn = before.is_some_and(|before| !before.keys.iter().all(is_named));
        received.extend(report.map(|report| (from, report)));
        if has_withdrawn {
            self.control(now, Control::RefusalWithdrawn { by: from });
        }
    }

    pub(super) fn on_refusal_report(&mut self, now: Now, from: NodeId, mut report: RefusalReport) {
        if self.view().membership().member(from).is_some() {
            report.keys.truncate(KEYS_MAX);
            self.set_report(now, from, Some((now.monotonic + VALIDITY, report)));
        }
    }
}
