//! Beats: a run in the steps in which people tell it.
//!
//! A beat is one request with its answer, one fault, or one change of belief; what repeats itself
//! is told together. Only the log says where a beat begins and ends, so a run has the same beats
//! each time it is played, at every pace. The present is copied and played ahead to find the next
//! one; the present itself does not move.

use crate::api::EventKind;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::describe::captions;
use crate::protocol::message::Notice;
use crate::sim::load::FIRST_NUMBER;
use crate::sim::log::{Hop, LogEvent, What};
use crate::sim::words;
use crate::sim::world::World;

/// What a beat is about: what a page selects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Key(Key),
    Node(NodeId),
    Ring,
}

#[derive(Debug)]
pub struct Beat {
    /// When the first message of it is sent, or else when it happens.
    pub from: Instant,
    pub to: Instant,
    pub about: Subject,
    /// What happened, by the numbers that it has in the log of `ahead`.
    pub events: Vec<u64>,
    /// One sentence for all of them, where they repeat each other.
    pub text: Option<String>,
    /// Its messages: when each was sent, and when it arrived or was lost.
    pub messages: Vec<(Instant, Instant)>,
    /// The run, played until the beat is over or a little longer.
    pub ahead: World,
}

/// A ring in which nothing has been worth a word for so long, after the script's last line, is at
/// rest.
const REST: Span = Span::from_ms(60_000);
/// What a request's last message may set off within so long belongs to it.
const AFTERMATH: Span = Span::from_ms(10);
/// Repeats that are further apart are told apart.
const REPEAT: Span = Span::from_ms(3_000);
/// So much is played at a time; the log's window has room for it.
const SLICE_EVENTS: u64 = 2_000;
/// A look ahead plays no more than this.
const EVENTS_MAX: u64 = 400_000;
/// A step gathers repeats over at most this many events. Under load they may never end.
const REPEAT_EVENTS_MAX: u64 = 10_000;
/// Requests that overlap are one beat, up to so many.
const REQUESTS_MAX: usize = 8;

/// What makes two events one beat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Topic {
    Request(usize),
    Fault(Instant),
    Load,
    Belief {
        whom: NodeId,
        is_trusted: bool,
    },
    /// Of one kind, whoever notices it.
    Other(EventKind),
}

/// Kinds of notable events that explain how a program works, not what happens to the ring.
const ASIDE: [EventKind; 6] = [
    EventKind::Expect,
    EventKind::Slices,
    EventKind::TreesRebuilt,
    EventKind::Partitions,
    EventKind::View,
    EventKind::Start,
];

/// The next beat after the present; nothing when nothing is to come by itself.
pub fn next(present: &World) -> Option<Beat> {
    let mut ahead = Ahead::new(present);
    let (opening, topic) = ahead.opening()?;
    match topic {
        Topic::Request(op) => ahead.request(present, op),
        _ => ahead.change(present, opening, topic),
    }
}

/// The run beyond the present, played as far as somebody reads its log.
struct Ahead {
    world: World,
    began: Instant,
    /// The first event beyond the present.
    first: u64,
    /// The next event to be read.
    next: u64,
    until: Instant,
    last_event: u64,
}

impl Ahead {
    fn new(present: &World) -> Ahead {
        let setup = present.setup();
        let script_end = setup.script.last().map_or(Instant::ZERO, |entry| entry.at);
        let first = present.log().next_id();
        Ahead {
            world: present.clone(),
            began: present.now(),
            first,
            next: first,
            until: setup.until.min(present.now().max(script_end) + REST),
            last_event: present.events() + EVENTS_MAX,
        }
    }

    /// The number of the next event, no later than `by`.
    fn read(&mut self, by: Instant) -> Option<u64> {
        let by = by.min(self.until);
        while self.world.log().next_id() <= self.next {
            let is_over = self.world.now() >= by || self.world.events() >= self.last_event;
            if is_over {
                return None;
            }
            self.world.run_to(by, SLICE_EVENTS);
        }
        let event = self.world.log().get(self.next)?;
        if event.at > by {
            return None;
        }
        self.next += 1;
        Some(event.id)
    }

    fn event(&self, id: u64) -> &LogEvent {
        self.world.log().get(id).expect("it was read a moment ago, so the window has it")
    }

    /// The first event beyond the present that begins a beat.
    fn opening(&mut self) -> Option<(u64, Topic)> {
        loop {
            let id = self.read(self.until)?;
            if let Some(topic) = self.topic(self.event(id)) {
                return Some((id, topic));
            }
        }
    }

    fn topic(&self, event: &LogEvent) -> Option<Topic> {
        match &event.what {
            What::Did(command) if command.load().is_some() => Some(Topic::Load),
            What::Did(_) => Some(Topic::Fault(event.at)),
            What::Noticed { notice: Notice::Suspects { node, .. }, .. } => {
                Some(Topic::Belief { whom: *node, is_trusted: false })
            }
            What::Noticed { notice: Notice::Trusts { node, .. }, .. } => {
                Some(Topic::Belief { whom: *node, is_trusted: true })
            }
            What::Sent(_) | What::Delivered(_) | What::Lost { .. } | What::Woke { .. } => None,
            _ => {
                let told = words::tell(&self.world, event);
                if !told.is_notable || ASIDE.contains(&told.kind) {
                    return None;
                }
                match self.op_of(event) {
                    Some(op) if op < FIRST_NUMBER => Some(Topic::Request(op)),
                    // The requests of a load are too many to be told one by one.
                    Some(_) => None,
                    None => Some(Topic::Other(told.kind)),
                }
            }
        }
    }

    /// The client's request that an event belongs to.
    fn op_of(&self, event: &LogEvent) -> Option<usize> {
        match &event.what {
            What::Asked { op } | What::Answered { op } => Some(*op),
            What::Sent(hop) | What::Delivered(hop) | What::Lost { hop, .. } => hop.op,
            What::Noticed { node, notice } => {
                let served = notice.request().and_then(|it| self.world.op_served(*node, it));
                served.or_else(|| match &self.world.log().get(event.cause?)?.what {
                    What::Delivered(Hop { op, .. }) => *op,
                    _ => None,
                })
            }
            _ => None,
        }
    }

    /// A request until it is answered and its last message has ended, with those that overlap it.
    fn request(mut self, present: &World, op: usize) -> Option<Beat> {
        let is_answered = |op: usize| {
            let finished = present.record(op).and_then(|record| record.finished);
            finished.is_some_and(|at| at <= present.now())
        };
        let mut ops = vec![(op, is_answered(op))];
        let on_their_way = present.in_flight().filter(|it| present.op_of(it) == Some(op));
        let mut flying: Vec<(u64, Instant)> = on_their_way.map(|it| (it.id, it.sent)).collect();
        let (mut messages, mut events) = (Vec::new(), Vec::new());
        let mut from = None;
        let mut to = present.now();
        self.next = self.first;
        loop {
            let is_over = flying.is_empty() && ops.iter().all(|(_, is_answered)| *is_answered);
            let by = if is_over && !events.is_empty() { to + AFTERMATH } else { self.until };
            let Some(id) = self.read(by) else { break };
            let event = self.event(id);
            let of = self.op_of(event);
            if let What::Asked { op } = event.what
                && op < FIRST_NUMBER
                && ops.len() < REQUESTS_MAX
                && !ops.iter().any(|(other, _)| *other == op)
            {
                ops.push((op, false));
            }
            let Some(index) = ops.iter().position(|(op, _)| Some(*op) == of) else { continue };
            let at = event.at;
            match event.what {
                What::Sent(_) => flying.push((id, at)),
                What::Delivered(_) | What::Lost { .. } => {
                    let cause = event.cause;
                    if let Some(index) = flying.iter().position(|(sent, _)| Some(*sent) == cause) {
                        messages.push((flying.swap_remove(index).1, at));
                    }
                }
                What::Answered { .. } => ops[index].1 = true,
                _ => {}
            }
            if self.topic(self.event(id)).is_some() {
                events.push(id);
            }
            from.get_or_insert(at);
            to = at;
        }
        let about = Subject::Key(self.world.record(op)?.key.clone());
        let from = from.unwrap_or(to);
        Some(Beat { from, to, about, events, text: None, messages, ahead: self.world })
    }

    /// A fault, a change of belief, or anything else that happens at once, with its repeats.
    fn change(mut self, present: &World, opening: u64, topic: Topic) -> Option<Beat> {
        self.world.log_mut().forget_nothing();
        self.last_event = self.last_event.min(self.world.events() + REPEAT_EVENTS_MAX);
        let at = self.event(opening).at;
        let messages = self.messages_behind(opening);
        let mut events = vec![opening];
        let mut to = at;
        // The first who suspects a node is told alone: the others only follow.
        let is_first = match topic {
            Topic::Belief { whom, is_trusted: false } => !is_suspected(present, whom),
            Topic::Load => true,
            _ => false,
        };
        if !is_first {
            to = self.repeats(topic, at, &mut events);
        }
        if let What::Did(command) = &self.event(opening).what
            && let Some(plan) = command.load()
        {
            to = self.next_act(at).min(at + plan.lasts);
        }
        let text = self.text_of(&events, topic);
        let about = self.subject(opening, topic);
        let from = messages.iter().map(|(sent, _)| *sent).min().unwrap_or(at);
        Some(Beat { from, to, about, events, text, messages, ahead: self.world })
    }

    /// Adds the events that repeat the one at `at`; answers when the last of them happens.
    fn repeats(&mut self, topic: Topic, at: Instant, events: &mut Vec<u64>) -> Instant {
        let mut to = at;
        loop {
            let by = if matches!(topic, Topic::Fault(_)) { at } else { to + REPEAT };
            let Some(id) = self.read(by) else { return to };
            match self.topic(self.event(id)) {
                Some(other) if other == topic => {
                    events.push(id);
                    to = self.event(id).at;
                }
                Some(_) => return to,
                None => {}
            }
        }
    }

    /// When the script's next line after this moment acts.
    fn next_act(&self, at: Instant) -> Instant {
        let script = &self.world.setup().script;
        let acts = script.iter().filter(|entry| entry.command().is_some());
        acts.map(|entry| entry.at).find(|&other| other > at).unwrap_or(self.until)
    }

    /// The two last messages that led to an event, as far as they are beyond the present.
    fn messages_behind(&self, id: u64) -> Vec<(Instant, Instant)> {
        let mut messages = Vec::new();
        let mut event = self.event(id);
        let mut ended = None;
        while let Some(cause) = event.cause.and_then(|cause| self.world.log().get(cause)) {
            event = cause;
            match event.what {
                What::Delivered(_) | What::Lost { .. } => ended = Some(event.at),
                What::Sent(_) => messages.extend(ended.take().map(|ended| (event.at, ended))),
                _ => {}
            }
            if event.at <= self.began || messages.len() == 2 {
                break;
            }
        }
        messages.retain(|(sent, _)| *sent >= self.began);
        messages
    }

    fn subject(&self, opening: u64, topic: Topic) -> Subject {
        let told = words::tell(&self.world, self.event(opening));
        match (topic, told.key, told.node) {
            (Topic::Belief { whom, .. }, ..) => Subject::Node(whom),
            (_, Some(key), _) => Subject::Key(key),
            (_, None, Some(node)) => Subject::Node(node),
            _ => Subject::Ring,
        }
    }

    fn text_of(&self, events: &[u64], topic: Topic) -> Option<String> {
        let [first, others @ ..] = events else { return None };
        if others.is_empty() {
            return None;
        }
        let all = number(events.len());
        if let Topic::Belief { whom, is_trusted } = topic {
            let name = self.world.setup().name(whom);
            return Some(match is_trusted {
                true => captions::many_trust(&all, &name),
                false => captions::many_suspect(&all, &name),
            });
        }
        let tell = |id: u64| words::tell(&self.world, self.event(id)).text;
        if let ([second], Topic::Fault(_)) = (others, topic) {
            return Some(format!("{} {}", tell(*first), tell(*second)));
        }
        let told = tell(*first);
        let count = number(others.len()).to_ascii_lowercase();
        Some(captions::and_more(&told.trim_end_matches('.'), &count))
    }
}

fn is_suspected(world: &World, whom: NodeId) -> bool {
    world.nodes().filter_map(|node| world.view(node)).any(|view| view.is_suspected(whom))
}

/// As a sentence begins.
fn number(count: usize) -> String {
    const WORDS: [&str; 11] =
        ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine", "Ten"];
    WORDS.get(count).map_or_else(|| count.to_string(), |word| (*word).to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::Scenario;
    use crate::sim::timeline::Timeline;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn timeline(script: &str) -> Timeline {
        let text = format!(
            r#"{{ "version": 1, "seed": "mallard-42", "config": {{ "nodes": 6, "n": 3, "r": 2,
            "w": 2, "replica_timeout_ms": 250, "request_timeout_ms": 2000,
            "network": {{ "latency_ms": [20, 70] }} }}, "script": [{script}],
            "until_ms": 3600000 }}"#
        );
        Timeline::new(Scenario::from_json(&text).expect("the scenario is good"))
    }

    /// All beats up to the run's rest: their sentences, or how their last event is told.
    fn told(timeline: &mut Timeline) -> Vec<String> {
        let mut told = Vec::new();
        while let Some(beat) = next(timeline.world()) {
            assert!(beat.from <= beat.to && beat.to >= timeline.world().now());
            assert!(beat.messages.iter().all(|(sent, ended)| sent <= ended && *ended <= beat.to));
            let last = beat.events.last().and_then(|&id| beat.ahead.log().get(id));
            let last = last.map(|event| words::tell(&beat.ahead, event).text);
            told.push(beat.text.or(last).expect("a beat tells something"));
            timeline.advance(beat.to, u64::MAX);
            assert!(told.len() < 100, "{told:#?}");
        }
        told
    }

    const DEAD: &str = r#"
        { "at_ms": 1000, "put": { "key": "cart:ann", "value": "milk" } },
        { "at_ms": 2000, "crash": { "node": "A" } },
        { "at_ms": 3000, "put": { "key": "cart:ann", "value": "eggs" } },
        { "at_ms": 40000, "restart": { "node": "A" } }"#;

    #[test]
    fn a_put_a_crash_and_a_hint_are_beats_of_their_own() {
        let told = told(&mut timeline(DEAD));
        let index = |words: &str| {
            let found = told.iter().position(|text| text.contains(words));
            found.unwrap_or_else(|| panic!("{words}: {told:#?}"))
        };
        assert!(told[0].contains("The write to cart:ann succeeded"), "{told:#?}");
        let [crash, all, back] = ["A crashed", "more nodes suspect A", "A restarted"].map(index);
        assert!(crash == 1 && crash < all && all < back, "{told:#?}");
        let home = index("handed cart:ann off to A");
        assert!(back < home, "{told:#?}");
    }

    #[test]
    fn the_division_is_the_same_from_any_moment_and_changes_nothing() {
        let mut straight = timeline(DEAD);
        let mut again = timeline(DEAD);
        let first = next(again.world()).expect("a put is to come");
        assert_eq!(again.world().now(), Instant::ZERO);
        again.advance(first.from + Span::from_ms(5), u64::MAX);
        let rest = next(again.world()).expect("the put goes on");
        assert_eq!(rest.to, first.to, "a beat ends where it ends, wherever one comes in");
        again.seek(Instant::ZERO);
        assert_eq!(told(&mut straight), told(&mut again));
        assert_eq!(straight.world().digest(), again.world().digest());
    }

    #[test]
    fn a_step_ends_although_its_repeats_outlast_the_log() {
        let shop =
            Scenario::from_json(include_str!("../../../tests/fixtures/released/shop-ring.json"))
                .unwrap();
        let mut timeline = Timeline::new(shop);
        let cut = r#"{ "cut": { "from": ["A", "B", "C", "D", "E", "F"],
            "to": ["G", "H", "I", "J", "K", "L"] } }"#;
        for (ms, command) in [
            (10_000, r#"{ "crash": { "node": "E" } }"#),
            (25_000, r#"{ "restart": { "node": "E" } }"#),
            (30_000, cut),
        ] {
            timeline.advance(Instant::ZERO + Span::from_ms(ms), u64::MAX);
            timeline.command(command).unwrap();
        }
        timeline.advance(Instant::ZERO + Span::from_ms(50_000), u64::MAX);
        let step = next(timeline.world()).expect("the shoppers go on");
        assert!(step.events.iter().all(|&id| step.ahead.log().get(id).is_some()));
        let events = step.ahead.events() - timeline.world().events();
        let expected = REPEAT_EVENTS_MAX..REPEAT_EVENTS_MAX + SLICE_EVENTS;
        assert!(expected.contains(&events), "{events}");
    }

    #[test]
    fn a_ring_that_only_gossips_has_no_beat() {
        assert!(next(timeline("").world()).is_none());
    }
}
