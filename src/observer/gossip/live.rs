//! Decides what to ask of real nodes, and dates their reports by the observer's clock.

use std::collections::VecDeque;

use super::merge::{Reader, Record};
use super::{GossipObserver, Subject, is_news};
use crate::api::gossip::{GossipFaults, GossipQuery, GossipReport, GossipTrace, NodeOpinion};
use crate::api::news::{Learning, NewsSpread};
use crate::base::map::Map;
use crate::base::queue::push_bounded;
use crate::observer::faults::Faults;
use crate::observer::news::{self, Knowledge};

/// A watch lasts this long after it was last wanted, or its node has failed or returned.
const WATCH_MS: f64 = 15_000.0;
const WATCHES_MAX: usize = 8;
/// A query has only the latest watches, which leaves room for those of other observers.
const ASKED_MAX: usize = 4;
/// The most nodes that are asked for their exchanges in one round of polls.
const SAMPLED_MAX: usize = 24;

#[derive(Clone, Copy)]
struct Cursor {
    incarnation: f64,
    next_event: u64,
    /// Turns the node's time into the observer's. The fastest report gives the best estimate.
    offset_ms: f64,
    /// A better estimate must not date an event before the node's earlier ones.
    latest_ms: f64,
}

/// A poll: the node's incarnation and time, and when the observer asked and got the report.
pub struct Poll {
    pub incarnation: f64,
    pub node_ms: f64,
    pub asked_ms: f64,
    pub now_ms: f64,
}

#[derive(Default)]
pub struct LiveGossip {
    pub observer: GossipObserver,
    /// Opinions and exchanges need the nodes' tables.
    pub wants_tables: bool,
    /// The running picture needs every node's news, and a sample of the exchanges.
    pub wants_news: bool,
    pub wants_sample: bool,
    /// How many reports have arrived.
    reports: usize,
    cursors: Map<u32, Cursor>,
    /// By the node that the events are about.
    records: Map<u32, Record>,
    /// The nodes whose heartbeats have been recorded, each with the end of its watch.
    watches: VecDeque<(u32, f64)>,
    faults: GossipFaults,
    reader: Option<Reader>,
}

impl LiveGossip {
    /// Lets the nodes record this one's heartbeats for a while.
    pub fn watch(&mut self, about: u32, now_ms: f64) {
        self.watches.retain(|&(node, _)| node != about);
        push_bounded(&mut self.watches, (about, now_ms + WATCH_MS), WATCHES_MAX);
    }

    pub fn has_watched(&self, about: u32) -> bool {
        self.watches.iter().any(|&(node, _)| node == about)
    }

    /// Begins to read a node's record, with the faults so far. `None` only ends the last reading.
    pub fn follow(&mut self, about: Option<u32>, faults: Vec<GossipFaults>, now_ms: f64) {
        let last = self.reader.take().map(|reader| reader.about);
        last.into_iter().chain(about).for_each(|node| self.watch(node, now_ms));
        if let Some(about) = about {
            self.records.or_insert_with(about, Record::default).rewind();
            self.reader = Some(Reader::new(about, faults, now_ms));
        }
    }

    pub fn on_faults(&mut self, faults: GossipFaults) {
        for (node, _) in self.watches.clone() {
            if faults.is_down(node) != self.faults.is_down(node) {
                self.watch(node, faults.at_ms);
            }
        }
        self.reader.iter_mut().for_each(|reader| reader.on_faults(faults.clone()));
        self.faults = faults;
    }

    /// Returns the question for a node's next poll, if there is one.
    pub fn query(&self, node: u32, now_ms: f64) -> Option<GossipQuery> {
        let watched = self.watches.iter().rev().filter(|&&(_, until_ms)| now_ms < until_ms);
        let followed = self.reader.as_ref().map(|reader| reader.about);
        let about: Vec<u32> = watched.map(|it| it.0).take(ASKED_MAX).chain(followed).collect();
        let cursor = self.cursors.get(&node);
        (self.wants_tables || self.wants_news || !about.is_empty()).then(|| GossipQuery {
            about,
            incarnation: cursor.map_or(0.0, |it| it.incarnation),
            from_event: cursor.map_or(0, |it| it.next_event),
            has_tables: self.wants_tables,
            has_exchanges: self.wants_sample && self.is_sampled(node),
        })
    }

    /// The nodes that have reported take turns, in groups that are spread over all of them. A turn
    /// lasts for one round of polls, whatever their interval.
    fn is_sampled(&self, node: u32) -> bool {
        let nodes = self.cursors.len();
        let place = self.cursors.keys().position(|&it| it == node);
        place.is_some_and(|at| {
            (at + self.reports / nodes).is_multiple_of(nodes.div_ceil(SAMPLED_MAX))
        })
    }

    pub fn on_report(&mut self, node: u32, mut report: GossipReport, poll: &Poll) {
        self.reports = self.reports.wrapping_add(1);
        let before = self.cursors.get(&node).copied();
        let same = before.filter(|it| it.incarnation == poll.incarnation);
        let offset_ms =
            same.map_or(f64::INFINITY, |it| it.offset_ms).min(poll.now_ms - poll.node_ms);
        let mut latest_ms = same.map_or(f64::NEG_INFINITY, |it| it.latest_ms);
        for event in &mut report.events {
            event.at_ms += offset_ms;
            if event.by.is_some() {
                latest_ms = latest_ms.max(event.at_ms);
                event.at_ms = latest_ms;
            }
        }
        if before.is_some() && same.is_none() {
            let started_ms = report.events.iter().map(|it| it.at_ms).fold(poll.asked_ms, f64::min);
            self.observer.on_restart(node);
            for (&about, record) in self.records.iter_mut().filter(|(about, _)| **about != node) {
                record.on_restart(node, about, started_ms);
            }
        }
        self.observer.on_report(node, poll.asked_ms, &report);
        let Poll { incarnation, .. } = *poll;
        self.cursors.insert(
            node,
            Cursor { incarnation, next_event: report.next_event, offset_ms, latest_ms },
        );
        for event in report.events.into_iter().filter(is_news) {
            self.records.or_insert_with(event.about, Record::default).add(event);
        }
    }

    /// Returns the followed node's entries, up to the time by which all running nodes have reported.
    pub fn read(&mut self, running: &[u32], now_ms: f64) -> GossipTrace {
        let Some(reader) = &mut self.reader else { return GossipTrace::default() };
        let record = self.records.or_insert_with(reader.about, Record::default);
        reader.read(record, &self.observer, self.observer.complete_ms(running), now_ms)
    }

    /// Returns which members know the latest news, by their indices.
    pub fn news_spread(&self, faults: &Faults, now_ms: f64) -> Option<NewsSpread> {
        let (members, all) = (&faults.members, &faults.members.all);
        let index_of = |name: &str| all.iter().position(|it| it.name == name).map(|at| at as u32);
        let running: Vec<u32> =
            (0..all.len() as u32).filter(|&it| all[it as usize].is_up()).collect();
        let topics = news::topics(&faults.history.actions, now_ms, index_of);
        news::latest(&topics, now_ms, &running, |kind, node, about| {
            let id = |index: u32| all[index as usize].id;
            let known = self.observer.knowledge(id(node), id(about), kind);
            let learning = known.learning.map(|it| Learning {
                node,
                about,
                from: it.from.and_then(|from| members.index(from)),
                ..it
            });
            Knowledge { learning, ..known }
        })
    }

    /// Returns the opinion of each running node but the subject.
    pub fn opinions(&self, subject: &Subject, running: &[u32]) -> Vec<NodeOpinion> {
        let complete_ms = self.observer.complete_ms(running);
        let others = running.iter().filter(|&&node| node != subject.node);
        others.map(|&node| self.observer.opinion(node, subject, complete_ms)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn few_nodes_are_asked_for_their_exchanges_at_a_time_and_each_gets_its_turn() {
        for nodes in [1, 6, 24, 25, 102] {
            let mut gossip =
                LiveGossip { wants_news: true, wants_sample: true, ..LiveGossip::default() };
            let cursor = Cursor { incarnation: 1.0, next_event: 0, offset_ms: 0.0, latest_ms: 0.0 };
            for node in 0..nodes {
                gossip.cursors.insert(node * 7, cursor);
            }
            let next_round = |gossip: &mut LiveGossip| -> Vec<u32> {
                let is_asked = |node: &u32| gossip.query(node * 7, 0.0).unwrap().has_exchanges;
                let asked = (0..nodes).filter(is_asked).collect();
                gossip.reports += nodes as usize;
                asked
            };
            let turns: Vec<Vec<u32>> = (0..5).map(|_| next_round(&mut gossip)).collect();
            assert!(turns.iter().all(|turn| (1..=24).contains(&turn.len())), "{turns:?}");
            assert!((0..nodes).all(|node| turns.concat().contains(&node)), "{turns:?}");
            gossip.wants_sample = false;
            assert!(next_round(&mut gossip).is_empty());
        }
    }
}
