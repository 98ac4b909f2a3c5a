//! Records what a node does while an observer watches it.
//!
//! The trace only reads the node's inputs and outputs. Its memory is bounded, and under load it
//! records a sample of the requests, each from its beginning to its end.

use std::collections::VecDeque;

use crate::api::news::NewsKind;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::queue::push_bounded;
use crate::base::time::{Instant, Span};
use crate::data::limits::KEY_BYTES_MAX;
use crate::observer::event::{Event, Exchange, Held, Hop, Seen, shortened};
use crate::protocol::evidence::EvidenceTracker;
use crate::protocol::message::{
    ClientReply, Detail, Input, Message, Notice, Op, Origin, Outbox, Reply, Stored,
};

/// Recording stops this long after the last call of [`Trace::renew`].
pub(super) const LEASE: Span = Span(5_000_000_000);
/// The most keys that one report names.
pub(crate) const NAMED_MAX: usize = 8;
/// Two observers may name different keys.
const KEYS_MAX: usize = 2 * NAMED_MAX;
const EVENTS_MAX: usize = 1_024;
/// Of the versions in those events.
const BYTES_MAX: usize = 512 << 10;
const EXCHANGES_MAX: usize = 64;
/// How many exchanges may begin between two renewals.
const SAMPLES_MAX: u32 = 12;

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub id: u64,
    pub at: Instant,
    pub exchange: Option<Exchange>,
    pub event: Event,
    bytes: usize,
}

#[derive(Debug)]
struct Sampled {
    exchange: Exchange,
    /// The client's request number and its arrival, on the node that received it.
    client: Option<(u64, Instant)>,
}

#[derive(Debug, Default)]
pub(crate) struct Trace {
    until: Instant,
    keys: VecDeque<Key>,
    entries: VecDeque<Entry>,
    bytes: usize,
    next_id: u64,
    sampled: VecDeque<Sampled>,
    exchanges_left: u32,
    /// The input of the node's current step.
    input: Option<Input>,
    evidence: EvidenceTracker,
}

impl Trace {
    /// Event ids start at the current microsecond, so they exceed those of an earlier trace.
    pub fn new(now: Instant) -> Trace {
        Trace { next_id: (now.as_ms_f64() * 1e3) as u64, ..Trace::default() }
    }

    /// Extends the lease, allows new samples, and notes every change of these keys from now on.
    pub fn renew(&mut self, now: Instant, keys: &[Key]) {
        self.until = now + LEASE;
        self.exchanges_left = SAMPLES_MAX;
        for key in keys {
            self.keys.retain(|other| other != key);
            push_bounded(&mut self.keys, key.clone(), KEYS_MAX);
        }
    }

    pub fn has_expired(&self, now: Instant) -> bool {
        now > self.until
    }

    pub fn next_id(&self) -> u64 {
        self.next_id
    }

    /// Returns the entries from this id on, oldest first.
    pub fn entries(&self, from: u64) -> impl Iterator<Item = &Entry> {
        self.entries.range(self.entries.partition_point(|entry| entry.id < from)..)
    }

    /// Adds what the sender of a request calls it and its client, if the request is in the sample.
    pub fn label(&mut self, request: u64, name: Option<String>, own_tag: Option<u32>) {
        let latest = self.entries.iter_mut().rfind(|it| matches!(it.event, Event::Request { .. }));
        if let Some(Entry { event: Event::Request { number, client, tag, .. }, .. }) = latest
            && *number == request
        {
            *client = name;
            *tag = own_tag;
        }
    }

    /// Notes the input that the node is about to handle.
    pub fn on_input(&mut self, input: &Input) {
        self.input = Some(input.clone());
    }

    /// Records one step of the node. `stored` must not include the step's writes yet.
    pub fn on_output(&mut self, now: Instant, out: &Outbox, stored: &Stored) {
        let input = self.input.take();
        self.evidence.on_input(input.as_ref().unwrap_or(&Input::Wakeup));
        self.evidence.on_output(out);
        let (exchange, received) = match &input {
            Some(Input::Request { request, op, .. }) => (self.begin(now, *request, op, out), None),
            Some(Input::Receive { from, message }) => {
                let exchange = self.sample(message);
                if exchange.is_some() {
                    self.push(now, exchange, Event::Received(Hop::from(*from, message)));
                }
                (exchange, Some((*from, message)))
            }
            _ => (out.notices.iter().find_map(|notice| self.exchange_of(notice)), None),
        };
        let mut changed: Vec<(&Key, Option<Exchange>)> = Vec::new();
        for notice in &out.notices {
            let exchange = match notice.detail() {
                Some(Detail::Changed { key, .. }) => match changed.iter().find(|it| it.0 == key) {
                    Some(&(_, exchange)) => exchange,
                    None if self.keys.contains(key) || exchange.is_some() && changed.is_empty() => {
                        let exchange = self.before_change(now, key, exchange, received, stored);
                        changed.push((key, exchange));
                        exchange
                    }
                    None => continue,
                },
                Some(Detail::HandsOn { key, .. }) if self.keys.contains(key) => None,
                Some(Detail::HandsOn { .. }) => continue,
                _ => match self.exchange_of(notice).or(exchange) {
                    None => continue,
                    own => own,
                },
            };
            if let Some(event) = Event::of(notice) {
                self.push(now, exchange, event);
            }
        }
        for notice in &out.notices {
            if let Some((kind, about)) = news_in(notice) {
                let by = self.evidence.of(notice).into();
                self.push(now, None, Event::News { kind, about, by });
            }
        }
        for (to, message) in &out.sends {
            if let Some(exchange) = self.sample(message) {
                self.push(now, Some(exchange), Event::Sent(Hop::to(*to, message)));
            }
        }
    }

    /// Records a reply as it leaves the node, which is after its writes have become durable.
    pub fn on_reply(&mut self, now: Instant, ClientReply { request, reply, .. }: &ClientReply) {
        let is_own = |one: &&Sampled| one.client.is_some_and(|(number, _)| number == *request);
        let Some(&Sampled { exchange, client: Some((number, arrival)) }) =
            self.sampled.iter().find(is_own)
        else {
            return;
        };
        let result = match &**reply {
            Reply::Put { context, .. } | Reply::Got { context, .. } => {
                Ok((Seen::all(reply.versions()), context.clock.clone()))
            }
            Reply::Failed(failure) => Err(*failure),
            Reply::View(_) => return,
        };
        let event = Event::Reply {
            number,
            latency_ms: (now - arrival).as_ms_f64(),
            result,
            error: String::new(),
        };
        self.push(now, Some(exchange), event);
    }

    /// Samples a client's request.
    fn begin(&mut self, now: Instant, number: u64, op: &Op, out: &Outbox) -> Option<Exchange> {
        self.exchanges_left = self.exchanges_left.checked_sub(1)?;
        let (key, content) = match op {
            Op::Put(put) => (put.key.clone(), Some(shortened(&put.content, true))),
            Op::Get { key, .. } | Op::GetTrustingFallbacks { key, .. } => (key.clone(), None),
            Op::View => return None,
        };
        // The node refuses such a key, and it would defeat the trace's memory bound.
        if key.bytes().len() > KEY_BYTES_MAX {
            return None;
        }
        let request = out.notices.iter().find_map(|notice| match notice {
            Notice::Coordinates { origin: Origin::Client { .. }, request, .. }
            | Notice::Forwards { origin: Origin::Client { .. }, request, .. } => Some(*request),
            _ => None,
        });
        let exchange = request.map_or(Exchange::Refusal(self.next_id), Exchange::Request);
        let sampled = Sampled { exchange, client: Some((number, now)) };
        push_bounded(&mut self.sampled, sampled, EXCHANGES_MAX);
        let event = Event::Request { number, request, key, content, client: None, tag: None };
        self.push(now, Some(exchange), event);
        Some(exchange)
    }

    /// Returns the message's exchange if that is sampled. Only a request can begin a sample.
    fn sample(&mut self, message: &Message) -> Option<Exchange> {
        let exchange = Exchange::of(message)?;
        if self.is_sampled(exchange) {
            return Some(exchange);
        }
        if message.is_answer() {
            return None;
        }
        self.exchanges_left = self.exchanges_left.checked_sub(1)?;
        push_bounded(&mut self.sampled, Sampled { exchange, client: None }, EXCHANGES_MAX);
        Some(exchange)
    }

    fn is_sampled(&self, exchange: Exchange) -> bool {
        self.sampled.iter().any(|one| one.exchange == exchange)
    }

    fn exchange_of(&self, notice: &Notice) -> Option<Exchange> {
        let request = match notice.detail() {
            Some(&Detail::TimedOut { request, .. }) => request,
            _ => notice.request()?,
        };
        Some(Exchange::Request(request)).filter(|&exchange| self.is_sampled(exchange))
    }

    /// Records what the node has stored so far. Returns the exchange of the change, which is a new
    /// one if a message of background work has caused it.
    fn before_change(
        &mut self,
        now: Instant,
        key: &Key,
        exchange: Option<Exchange>,
        received: Option<(NodeId, &Message)>,
        stored: &Stored,
    ) -> Option<Exchange> {
        self.push(now, None, Event::Stores { key: key.clone(), copies: copies(stored, key) });
        let Some((from, message)) = received.filter(|_| exchange.is_none()) else {
            return exchange;
        };
        let repair = Some(Exchange::Repair(self.next_id));
        self.push(now, repair, Event::Received(Hop::from(from, message)));
        repair
    }

    fn push(&mut self, at: Instant, exchange: Option<Exchange>, mut event: Event) {
        let mut bytes = 0;
        for versions in event.records() {
            Seen::shorten(versions);
            bytes += versions.iter().map(|seen| seen.bytes()).sum::<usize>();
        }
        self.bytes += bytes;
        while (self.bytes > BYTES_MAX || self.entries.len() == EVENTS_MAX)
            && let Some(oldest) = self.entries.pop_front()
        {
            self.bytes -= oldest.bytes;
        }
        self.entries.push_back(Entry { id: self.next_id, at, exchange, event, bytes });
        self.next_id += 1;
    }
}

/// Returns a node's replica of a key, and its hinted replicas, with whole values.
pub(crate) fn copies(stored: &Stored, key: &Key) -> Vec<Held> {
    Held::all(stored.records.get(key), &stored.hints, key)
}

/// Returns the change in what the node believes about another, if the notice is one.
fn news_in(notice: &Notice) -> Option<(NewsKind, NodeId)> {
    match *notice {
        Notice::MemberJoined { node } => Some((NewsKind::Join, node)),
        Notice::MemberLeft { node } => Some((NewsKind::Leave, node)),
        Notice::Suspects { node, .. } => Some((NewsKind::Failure, node)),
        Notice::Trusts { node, .. } => Some((NewsKind::Recovery, node)),
        _ => None,
    }
}
