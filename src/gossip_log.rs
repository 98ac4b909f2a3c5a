//! Records what one node learns about the others, and which message has told it.
//!
//! The log only reads the node's inputs, outputs and state, so the simulator and real hosts share
//! it. Heartbeats change every second, and are recorded only for the nodes that somebody watches.
//! The rare events are always recorded, because a node greets the others, or joins, before anybody
//! can ask to watch it.

use std::collections::VecDeque;

use crate::api::gossip::{
    GossipCall, GossipEvent, GossipEventKind as Kind, GossipExchange, GossipReport, GossipRules,
    Heartbeat, HeartbeatRow,
};
use crate::base::id::NodeId;
use crate::base::queue::push_bounded;
use crate::base::time::Instant;
use crate::node::NodeView;
use crate::protocol::config::{Config, FailureDetection};
use crate::protocol::evidence::{Evidence, EvidenceTracker};
use crate::protocol::message::{Asks, Beat, Beats, Input, Message, Notice, Outbox};

const RARE_EVENTS_MAX: usize = 1_024;
/// For each watched node.
const HEARTBEATS_MAX: usize = 64;
/// Enough for each device of a small class to watch another node.
const WATCHES_MAX: usize = 8;
const CALLS_MAX: usize = 128;
const DELIVERIES_MAX: usize = 32;
const EXCHANGES_MAX: usize = 16;
/// The most rows of the table of heartbeats that a report has.
const ROWS_MAX: usize = 256;
/// A sample has the exchanges of this last span.
const SAMPLE_MS: f64 = 2_000.0;

/// What a report has besides the events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    Events,
    /// The latest rounds of gossip that were answered.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    Exchanges,
    /// The table of heartbeats, and all recent exchanges.
    Tables,
}

/// An exchange that this node has begun.
#[derive(Clone, Copy, Debug)]
struct Begun {
    at: Instant,
    with: NodeId,
    is_greeting: bool,
    is_answered: bool,
}

/// Events with their ids, oldest first.
type Events = VecDeque<(u64, GossipEvent)>;

#[derive(Clone, Debug)]
struct Watch {
    about: NodeId,
    until: Instant,
    known: Heartbeat,
    events: Events,
}

#[derive(Clone, Debug)]
pub(crate) struct GossipLog {
    node: NodeId,
    evidence: EvidenceTracker,
    /// The sender of the message that the node is handling, and who would have begun its exchange.
    received: Option<(NodeId, NodeId)>,
    /// The latest exchanges, each with the other node.
    calls: VecDeque<(NodeId, GossipCall)>,
    exchanges: VecDeque<Begun>,
    rare_events: Events,
    deliveries: Events,
    watches: VecDeque<Watch>,
    next_id: u64,
}

impl GossipLog {
    pub fn new(node: NodeId) -> GossipLog {
        GossipLog {
            node,
            evidence: EvidenceTracker::default(),
            received: None,
            calls: VecDeque::new(),
            exchanges: VecDeque::new(),
            rare_events: Events::new(),
            deliveries: Events::new(),
            watches: VecDeque::new(),
            next_id: 0,
        }
    }

    /// Records the heartbeats of `about` up to a time. A new watch begins with what the node
    /// already knows, dated when it learned that.
    pub fn watch(&mut self, about: NodeId, now: Instant, until: Instant, view: NodeView<'_>) {
        if let Some(watch) = self.watches.iter_mut().find(|watch| watch.about == about) {
            watch.until = until;
            return;
        }
        let silence = view.unheard(now).find(|&(node, _)| node == about && node != self.node);
        let heard = Instant(now.0.saturating_sub(silence.map_or(0, |(_, span)| span.0)));
        let is_about = |it: &GossipEvent| it.kind == Kind::Suspect && it.about == about.0;
        let is_recorded = self.rare_events.iter().any(|(_, event)| is_about(event));
        let suspicion = view.suspects().find(|&(node, ..)| node == about && !is_recorded);
        let suspicion = suspicion.map(|(node, why, since)| {
            let by = self.evidence.of(&Notice::Suspects { node, why, unanswered: None });
            GossipEvent { by: Some(by.into()), ..self.event(since, Kind::Suspect, about, view) }
        });
        let first = self.event(heard, Kind::Heartbeat, about, view);
        let known = first.heartbeat;
        let events = [first].into_iter().chain(suspicion).map(|it| self.numbered(it)).collect();
        let watch = Watch { about, until, known, events };
        push_bounded(&mut self.watches, watch, WATCHES_MAX);
    }

    /// Returns the events from an id on, with the wanted detail.
    pub fn report(
        &self,
        now: Instant,
        from: u64,
        detail: Detail,
        view: NodeView<'_>,
        config: &Config,
    ) -> GossipReport {
        let watched = self.watches.iter().map(|watch| &watch.events);
        let mut events: Vec<&(u64, GossipEvent)> = Vec::new();
        for queue in watched.chain([&self.rare_events, &self.deliveries]) {
            for event in queue.range(queue.partition_point(|&(id, _)| id < from)..) {
                events.insert(events.partition_point(|other| other.0 < event.0), event);
            }
        }
        let others = view.unheard(now).filter(|&(node, _)| node != self.node);
        let rows = others.map(|(node, age)| HeartbeatRow {
            node: node.0,
            heartbeat: known_heartbeat(node, view),
            age_ms: age.as_ms_f64(),
            is_suspected: view.is_suspected(node),
        });
        let age_ms = |it: &Begun| now.as_ms_f64() - it.at.as_ms_f64();
        let is_wanted = |it: &&Begun| match detail {
            Detail::Events => false,
            Detail::Exchanges => it.is_answered && !it.is_greeting && age_ms(it) < SAMPLE_MS,
            Detail::Tables => true,
        };
        let exchanges = self.exchanges.iter().filter(is_wanted).map(|it| GossipExchange {
            from: self.node.0,
            to: it.with.0,
            age_ms: age_ms(it),
            began_ms: it.at.as_ms_f64(),
            is_greeting: it.is_greeting,
        });
        let limit = if detail == Detail::Tables { ROWS_MAX } else { 0 };
        GossipReport {
            rules: rules_of(config),
            heartbeat: known_heartbeat(self.node, view),
            events: events.into_iter().map(|(_, event)| event.clone()).collect(),
            next_event: self.next_id,
            heartbeats: rows.take(limit).collect(),
            exchanges: exchanges.collect(),
        }
    }

    pub fn next_id(&self) -> u64 {
        self.next_id
    }

    /// Call it before the node handles an input.
    pub fn on_input(&mut self, input: &Input) {
        self.evidence.on_input(input);
        let &Input::Receive { from, ref message } = input else { return };
        if let Message::Digest { beats, .. } = message {
            self.on_call(from, from, beats);
        }
        let is_reply =
            matches!(message, Message::News { .. } | Message::View { asks: Asks::News, .. });
        let mut begun = self.exchanges.iter_mut().filter(|_| is_reply);
        if let Some(exchange) = begun.rfind(|it| it.with == from) {
            exchange.is_answered = true;
        }
        self.received = Some((from, if is_reply { self.node } else { from }));
    }

    /// Call it with every output of the node, and the node's state after it.
    pub fn on_output(&mut self, now: Instant, out: &Outbox, view: NodeView<'_>) {
        self.evidence.on_output(out);
        let mut has_started = false;
        for notice in &out.notices {
            let mut record = |kind, about| {
                let event = self.event(now, kind, about, view);
                self.push_rare(self.with_cause(event, self.evidence.of(notice)));
            };
            match *notice {
                Notice::MemberJoined { node } => record(Kind::Join, node),
                Notice::MemberLeft { node } => record(Kind::Leave, node),
                Notice::Suspects { node, .. } => record(Kind::Suspect, node),
                Notice::Trusts { node, .. } => record(Kind::Trust, node),
                Notice::GossipRound { with } => self.on_begun(now, with, false),
                Notice::Greets { to } => {
                    self.on_begun(now, to, true);
                    let heartbeat = known_heartbeat(self.node, view);
                    let call = Some(GossipCall { caller: self.node.0, heartbeat });
                    self.push_rare(GossipEvent {
                        call,
                        ..self.event(now, Kind::Greeting, to, view)
                    });
                }
                Notice::HintDelivered { target, ref key } => {
                    let key = Some(String::from_utf8_lossy(key.bytes()).into_owned());
                    let event =
                        GossipEvent { key, ..self.event(now, Kind::Delivery, target, view) };
                    let numbered = self.numbered(event);
                    push_bounded(&mut self.deliveries, numbered, DELIVERIES_MAX);
                }
                Notice::Started { .. } => has_started = true,
                _ => {}
            }
        }
        if !self.watches.is_empty() {
            self.compare_heartbeats(now, view, has_started);
        }
        for &(to, ref message) in &out.sends {
            if let Message::Digest { beats, .. } = message {
                self.on_call(to, self.node, beats);
            }
        }
        self.received = None;
    }

    /// A node that has just started has forgotten the heartbeats that it knew.
    fn compare_heartbeats(&mut self, now: Instant, view: NodeView<'_>, has_started: bool) {
        let mut watches = std::mem::take(&mut self.watches);
        watches.retain(|watch| now <= watch.until);
        for watch in &mut watches {
            let mut event = self.event(now, Kind::Heartbeat, watch.about, view);
            if event.heartbeat == watch.known && !has_started {
                continue;
            }
            if watch.about == self.node {
                event = self.with_cause(event, Evidence::Command);
            } else if event.heartbeat != Heartbeat::default() {
                event = self.with_cause(event, self.evidence.of_input());
            }
            watch.known = event.heartbeat;
            push_bounded(&mut watch.events, self.numbered(event), HEARTBEATS_MAX);
        }
        self.watches = watches;
    }

    fn on_begun(&mut self, at: Instant, with: NodeId, is_greeting: bool) {
        let exchange = Begun { at, with, is_greeting, is_answered: false };
        push_bounded(&mut self.exchanges, exchange, EXCHANGES_MAX);
    }

    fn on_call(&mut self, peer: NodeId, caller: NodeId, digest: &Beats) {
        let own = digest.iter().find(|beat| beat.node == caller);
        let call =
            GossipCall { caller: caller.0, heartbeat: own.map(heartbeat).unwrap_or_default() };
        push_bounded(&mut self.calls, (peer, call), CALLS_MAX);
    }

    fn event(&self, at: Instant, kind: Kind, about: NodeId, view: NodeView<'_>) -> GossipEvent {
        GossipEvent {
            at_ms: at.as_ms_f64(),
            node: self.node.0,
            kind,
            about: about.0,
            heartbeat: known_heartbeat(about, view),
            ..GossipEvent::default()
        }
    }

    fn with_cause(&self, event: GossipEvent, evidence: Evidence) -> GossipEvent {
        let is_gossip = matches!(evidence, Evidence::Gossip(_));
        let is_told = is_gossip || matches!(evidence, Evidence::Probe | Evidence::Traffic);
        let received = self.received.filter(|_| is_told);
        let mut calls = self.calls.iter().filter(|_| is_gossip);
        let call = calls.rfind(|&&(peer, call)| received == Some((peer, NodeId(call.caller))));
        GossipEvent {
            by: Some(evidence.into()),
            from: received.map(|(from, _)| from.0),
            call: call.map(|&(_, call)| call),
            ..event
        }
    }

    fn push_rare(&mut self, event: GossipEvent) {
        let numbered = self.numbered(event);
        push_bounded(&mut self.rare_events, numbered, RARE_EVENTS_MAX);
    }

    fn numbered(&mut self, event: GossipEvent) -> (u64, GossipEvent) {
        self.next_id += 1;
        (self.next_id - 1, event)
    }
}

fn heartbeat(beat: Beat) -> Heartbeat {
    Heartbeat { incarnation: beat.incarnation, number: beat.version }
}

fn known_heartbeat(node: NodeId, view: NodeView<'_>) -> Heartbeat {
    heartbeat(Beat::of_age(node, view.known_age(node)))
}

fn rules_of(config: &Config) -> GossipRules {
    GossipRules {
        interval_ms: config.gossip_interval.as_ms_f64(),
        judges_age: config.failure_detection == FailureDetection::Gossip,
        is_adaptive: config.suspect_phi.is_some(),
        suspect_after_ms: config.suspect_after.as_ms_f64(),
    }
}
