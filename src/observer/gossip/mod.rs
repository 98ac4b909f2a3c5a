//! Who suspects whom, and why.
//!
//! ```text
//!   simulated nodes ─────────────▶ GossipObserver ──▶ opinions, and the means of each piece of news
//!   real nodes ──▶ live (clocks) ──┘      └─ merge ──▶ one record, with causes before effects
//! ```

pub mod live;
mod merge;

use std::collections::VecDeque;

use crate::api::gossip::{
    GossipCall, GossipEvent, GossipEventKind as Kind, GossipExchange, GossipReport, GossipRules,
    HeartbeatRow, Means, NodeOpinion,
};
use crate::api::news::{LearnedBy, Learning, NewsKind};
use crate::base::map::Map;
use crate::base::queue::push_bounded;
use crate::observer::news::Knowledge;

/// For each node.
const GREETINGS_MAX: usize = 2_048;
const DELIVERIES_MAX: usize = 64;
const INCARNATIONS_MAX: usize = 16;
/// A failed node's last messages have arrived after this time.
const ARRIVAL_MS: f64 = 200.0;

/// A node that has failed, and the key whose hinted replicas are followed.
pub struct Subject {
    pub node: u32,
    pub failed_ms: f64,
    pub key: Option<String>,
}

/// What one node has reported.
#[derive(Default)]
struct Reported {
    at_ms: f64,
    /// Those of its incarnations whose greetings are known.
    incarnations: VecDeque<u32>,
    greetings: VecDeque<(u32, GossipCall)>,
    /// Its latest change of opinion about each node.
    verdicts: Map<u32, GossipEvent>,
    /// How it has last learned of each node's join.
    joins: Map<u32, GossipEvent>,
    deliveries: VecDeque<GossipEvent>,
    heartbeats: Vec<HeartbeatRow>,
    exchanges: Vec<GossipExchange>,
}

#[derive(Default)]
pub struct GossipObserver {
    nodes: Map<u32, Reported>,
    pub rules: Option<GossipRules>,
}

/// Whether the event is something that a node has learned, and not something that it has done.
pub fn is_news(event: &GossipEvent) -> bool {
    !matches!(event.kind, Kind::Greeting | Kind::Delivery)
}

impl GossipObserver {
    /// Takes a report that is complete up to `at_ms`. All times are by the observer's clock.
    pub fn on_report(&mut self, node: u32, at_ms: f64, report: &GossipReport) {
        self.rules = Some(report.rules);
        let known = self.nodes.or_insert_with(node, Reported::default);
        known.at_ms = at_ms;
        known.heartbeats.clone_from(&report.heartbeats);
        known.exchanges.clone_from(&report.exchanges);
        if !known.incarnations.contains(&report.heartbeat.incarnation) {
            push_bounded(&mut known.incarnations, report.heartbeat.incarnation, INCARNATIONS_MAX);
        }
        for event in &report.events {
            match (event.kind, event.call) {
                (Kind::Greeting, Some(call)) => {
                    push_bounded(&mut known.greetings, (event.about, call), GREETINGS_MAX);
                }
                (Kind::Delivery, _) => {
                    push_bounded(&mut known.deliveries, event.clone(), DELIVERIES_MAX)
                }
                (Kind::Suspect | Kind::Trust | Kind::Leave, _) => {
                    known.verdicts.insert(event.about, event.clone());
                }
                (Kind::Join, _) => {
                    known.joins.insert(event.about, event.clone());
                }
                _ => {}
            }
        }
    }

    /// A node that restarts has no opinions. Call it before its first report.
    pub fn on_restart(&mut self, node: u32) {
        if let Some(known) = self.nodes.get_mut(&node) {
            known.verdicts.clear();
            known.deliveries.clear();
        }
    }

    /// Returns the event with its means.
    pub fn attributed(&self, event: &GossipEvent) -> GossipEvent {
        let means = match (event.by, event.from, event.call) {
            (Some(LearnedBy::Command), ..) => Means::Command,
            (Some(LearnedBy::Probe), ..) => Means::Probe,
            (_, None, _) => Means::Unrecorded,
            (_, Some(from), Some(call)) => {
                self.means_of(call, if call.caller == event.node { from } else { event.node })
            }
            _ => Means::Message,
        };
        GossipEvent { means: Some(means), ..event.clone() }
    }

    /// A greeting is the same message as gossip, so only its sender's report tells them apart.
    fn means_of(&self, call: GossipCall, callee: u32) -> Means {
        let incarnation = call.heartbeat.incarnation;
        match self.nodes.get(&call.caller) {
            Some(caller) if caller.greetings.contains(&(callee, call)) => Means::Greeting,
            // A node that is yet to join sends no heartbeat, and greets nobody.
            Some(caller) if incarnation == 0 || caller.incarnations.contains(&incarnation) => {
                Means::Gossip
            }
            _ => Means::Message,
        }
    }

    /// Returns a node's opinion at its latest report. All running nodes have reported up to
    /// `complete_ms`, so a later exchange may still turn out to be a greeting.
    pub fn opinion(&self, node: u32, subject: &Subject, complete_ms: f64) -> NodeOpinion {
        let Some(known) = self.nodes.get(&node) else {
            return NodeOpinion { node, at_ms: f64::NEG_INFINITY, ..NodeOpinion::default() };
        };
        let verdict = |kind| known.verdicts.get(&subject.node).filter(|it| it.kind == kind);
        let is_recent = |event: &&GossipEvent| event.at_ms >= subject.failed_ms;
        let trust = verdict(Kind::Trust).filter(is_recent).map(|it| self.attributed(it));
        let is_uncertain = trust.as_ref().is_some_and(|it| {
            it.call.is_some() && it.means != Some(Means::Greeting) && it.at_ms > complete_ms
        });
        let row = known.heartbeats.iter().find(|row| row.node == subject.node);
        // A node that has restarted since the failure measures the age from its own start.
        let has_news = |row: &&HeartbeatRow| {
            row.heartbeat.incarnation > 0
                || known.at_ms - row.age_ms < subject.failed_ms + ARRIVAL_MS
        };
        let mut deliveries = known.deliveries.iter().filter(is_recent);
        let delivery = deliveries.rfind(|it| it.about == subject.node && it.key == subject.key);
        NodeOpinion {
            node,
            at_ms: known.at_ms,
            is_reported: row.is_some() && !is_uncertain,
            age_ms: row.filter(has_news).map(|row| row.age_ms),
            suspicion: verdict(Kind::Suspect).cloned(),
            trust: trust.filter(|_| !is_uncertain),
            delivered_ms: delivery.map(|it| it.at_ms),
        }
    }

    /// Returns what a node has reported about another. News from an exchange counts only once its
    /// caller has reported too, because only that tells gossip from a greeting.
    pub fn knowledge(&self, node: u32, about: u32, kind: NewsKind) -> Knowledge {
        let Some(known) = self.nodes.get(&node) else { return Knowledge::default() };
        let verdict = |kind| known.verdicts.get(&about).filter(|it| it.kind == kind);
        let event = match kind {
            NewsKind::Join => known.joins.get(&about),
            NewsKind::Leave => verdict(Kind::Leave),
            NewsKind::Failure => verdict(Kind::Suspect),
            NewsKind::Recovery => verdict(Kind::Trust),
        };
        let learning = event.and_then(|event| self.learning(event, kind));
        let is_pending = kind == NewsKind::Recovery && event.is_some() && learning.is_none();
        Knowledge { is_suspecting: is_pending || verdict(Kind::Suspect).is_some(), learning }
    }

    fn learning(&self, event: &GossipEvent, kind: NewsKind) -> Option<Learning> {
        let GossipEvent { at_ms, node, about, by, from, call, means, .. } = self.attributed(event);
        let is_greeting = means == Some(Means::Greeting);
        let is_pending =
            !is_greeting && call.is_some_and(|it| self.complete_ms(&[it.caller]) < at_ms);
        let by = by.filter(|_| !is_pending)?;
        let from = from.filter(|_| by == LearnedBy::Gossip);
        Some(Learning { at_ms, node, kind, about, by, from, is_greeting })
    }

    /// Returns the latest exchanges that these nodes have begun.
    pub fn exchanges(&self, nodes: &[u32]) -> Vec<GossipExchange> {
        let reported = nodes.iter().filter_map(|node| self.nodes.get(node));
        reported.flat_map(|known| known.exchanges.iter().copied()).collect()
    }

    /// Returns the time up to which all these nodes have reported.
    fn complete_ms(&self, nodes: &[u32]) -> f64 {
        let at_ms = |node| self.nodes.get(node).map_or(f64::NEG_INFINITY, |known| known.at_ms);
        nodes.iter().map(at_ms).fold(f64::INFINITY, f64::min)
    }
}
