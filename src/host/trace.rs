//! Records what a node does while an observer watches it.
//!
//! The trace only reads the node's inputs and outputs. Its memory is bounded, and under load it
//! records a sample of the requests, each from its beginning to its end.

use std::collections::VecDeque;

use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::base::queue::push_bounded;
use crate::base::time::{Instant, Span};
use crate::data::limits::KEY_BYTES_MAX;
use crate::data::version::{Content, Record, Version, Versioning};
use crate::protocol::evidence::{Evidence, EvidenceTracker};
use crate::protocol::message::{
    ClientReply, Failure, Input, Message, Notice, Op, Origin, Outbox, Reply, Stored, Write,
};

/// Recording stops this long after the last call of [`Trace::renew`].
pub(super) const LEASE: Span = Span(5_000_000_000);
const EVENTS_MAX: usize = 1_024;
const KEYS_MAX: usize = 8;
const EXCHANGES_MAX: usize = 64;
/// How many exchanges may begin between two renewals, and how many background messages be noted.
const SAMPLES_MAX: u32 = 12;
/// The most siblings of a record, and bytes of a value, that an excerpt keeps.
const SIBLINGS_MAX: usize = 8;
const VALUE_BYTES_MAX: usize = 200;

/// Identifies the events that belong together, on every node that takes part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Exchange {
    /// A client's request, with its read repair.
    Request(RequestId),
    /// A client's request that was refused without any message, in the event with this id.
    Refusal(u64),
    Handoff(RequestId),
    /// Anti-entropy or a partition transfer changed a watched key, in the event with this id.
    Repair(u64),
}

/// A record with a bounded size.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Excerpt {
    pub hint_for: Option<NodeId>,
    pub versioning: Versioning,
    pub versions: Vec<Version>,
    pub omitted: usize,
}

/// One message, without its data.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Hop {
    pub peer: NodeId,
    pub kind: u8,
    pub key: Option<Key>,
    pub hint_for: Option<NodeId>,
}

impl Hop {
    pub fn new(peer: NodeId, kind: u8, message: &Message) -> Hop {
        let (key, hint_for) = match message {
            Message::Store { key, stands_in_for, .. }
            | Message::Fetch { key, stands_in_for, .. } => (Some(key.clone()), *stands_in_for),
            Message::Repair { key, .. } | Message::Handoff { key, .. } => (Some(key.clone()), None),
            _ => (None, None),
        };
        Hop { peer, kind, key, hint_for }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Detail {
    /// `content` is `None` for a get.
    Request {
        number: u64,
        key: Key,
        content: Option<Content>,
    },
    Reply {
        latency: Span,
        result: Result<Option<Excerpt>, Failure>,
    },
    Send(Hop),
    Receive(Hop),
    /// The node's replica and hints of a key changed.
    Change {
        key: Key,
        before: Vec<Excerpt>,
        after: Vec<Excerpt>,
    },
    /// `source` is the message that caused the notice. Only news has `evidence`.
    Notice {
        notice: Notice,
        source: Option<Hop>,
        evidence: Option<Evidence>,
    },
}

#[derive(Clone, Debug)]
pub(crate) struct Event {
    pub id: u64,
    pub at: Instant,
    pub exchange: Option<Exchange>,
    pub detail: Detail,
}

#[derive(Debug)]
struct Sampled {
    exchange: Exchange,
    /// The client's request number and its arrival, on the node that received it.
    client: Option<(u64, Instant)>,
}

#[derive(Debug)]
pub(crate) struct Trace {
    kind_of: fn(&Message) -> u8,
    until: Instant,
    keys: VecDeque<Key>,
    events: VecDeque<Event>,
    next_id: u64,
    sampled: VecDeque<Sampled>,
    exchanges_left: u32,
    background_left: u32,
    /// The input of the node's current step.
    input: Option<Input>,
    evidence: EvidenceTracker,
}

impl Trace {
    /// Event ids start at the current microsecond, so they exceed those of an earlier trace.
    pub fn new(now: Instant, kind_of: fn(&Message) -> u8) -> Trace {
        Trace {
            kind_of,
            until: now,
            keys: VecDeque::new(),
            events: VecDeque::new(),
            next_id: (now.as_ms_f64() * 1e3) as u64,
            sampled: VecDeque::new(),
            exchanges_left: 0,
            background_left: 0,
            input: None,
            evidence: EvidenceTracker::default(),
        }
    }

    /// Extends the lease, allows new samples, and notes every change of `key` from now on.
    pub fn renew(&mut self, now: Instant, key: Option<&Key>) {
        self.until = now + LEASE;
        (self.exchanges_left, self.background_left) = (SAMPLES_MAX, SAMPLES_MAX);
        if let Some(key) = key.filter(|key| !self.keys.contains(key)) {
            push_bounded(&mut self.keys, key.clone(), KEYS_MAX);
        }
    }

    pub fn has_expired(&self, now: Instant) -> bool {
        now > self.until
    }

    pub fn next_id(&self) -> u64 {
        self.next_id
    }

    /// Returns the events from this id on, oldest first.
    pub fn events(&self, from: u64) -> impl Iterator<Item = &Event> {
        self.events.range(self.events.partition_point(|event| event.id < from)..)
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
        let (exchange, source) = match &input {
            Some(Input::Request { request, op, .. }) => (self.begin(now, *request, op, out), None),
            Some(Input::Receive { from, message }) => {
                let hop = self.hop(*from, message);
                let exchange = self.sample(message);
                if exchange.is_some() {
                    self.push(now, exchange, Detail::Receive(hop.clone()));
                }
                (exchange, Some(hop))
            }
            _ => (out.notices.iter().find_map(|notice| self.exchange_of(notice)), None),
        };
        self.record_changes(now, exchange, source.as_ref(), &out.writes, stored);
        for notice in out.notices.iter().filter(|notice| is_shown(notice)) {
            let own = if is_news(notice) { None } else { self.exchange_of(notice).or(exchange) };
            if own.is_some() || is_news(notice) {
                let evidence = is_news(notice).then(|| self.evidence.of(notice));
                self.push(
                    now,
                    own,
                    Detail::Notice { notice: notice.clone(), source: source.clone(), evidence },
                );
            }
        }
        for (to, message) in &out.sends {
            let exchange = self.sample(message);
            let is_background = exchange_of(message).is_none() && self.background_left > 0;
            self.background_left -= u32::from(is_background);
            if exchange.is_some() || is_background {
                self.push(now, exchange, Detail::Send(self.hop(*to, message)));
            }
        }
    }

    /// Records a reply as it leaves the node, which is after its writes have become durable.
    pub fn on_reply(&mut self, now: Instant, reply: &ClientReply) {
        let is_own = |one: &&Sampled| one.client.is_some_and(|(number, _)| number == reply.request);
        let Some(&Sampled { exchange, client: Some((_, arrival)) }) =
            self.sampled.iter().find(is_own)
        else {
            return;
        };
        let result = match &*reply.reply {
            Reply::Failed(failure) => Err(*failure),
            Reply::Got { siblings: Some(record), .. } => Ok(Some(excerpt(None, record))),
            _ => Ok(None),
        };
        self.push(now, Some(exchange), Detail::Reply { latency: now - arrival, result });
    }

    /// Samples a client's request.
    fn begin(&mut self, now: Instant, number: u64, op: &Op, out: &Outbox) -> Option<Exchange> {
        self.exchanges_left = self.exchanges_left.checked_sub(1)?;
        let (key, content) = match op {
            Op::Put(put) => (put.key.clone(), Some(shortened(&put.content))),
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
        self.push(now, Some(exchange), Detail::Request { number, key, content });
        Some(exchange)
    }

    /// Returns the message's exchange if that is sampled. Only a request can begin a sample.
    fn sample(&mut self, message: &Message) -> Option<Exchange> {
        let exchange = exchange_of(message)?;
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
        notice.request().map(Exchange::Request).filter(|&exchange| self.is_sampled(exchange))
    }

    fn record_changes(
        &mut self,
        now: Instant,
        exchange: Option<Exchange>,
        source: Option<&Hop>,
        writes: &[Write],
        stored: &Stored,
    ) {
        let mut keys: Vec<&Key> = Vec::new();
        for key in writes.iter().filter_map(written_key) {
            let is_wanted = self.keys.contains(key) || exchange.is_some() && keys.is_empty();
            if is_wanted && !keys.contains(&key) {
                keys.push(key);
            }
        }
        for key in keys {
            let mut after = Stored::default();
            let writes = writes.iter().filter(|write| written_key(write) == Some(key));
            writes_of(stored, key).chain(writes.cloned()).for_each(|write| after.apply(write));
            let is_repair = exchange.is_none() && source.is_some();
            let exchange = exchange.or(is_repair.then_some(Exchange::Repair(self.next_id)));
            if let Some(source) = source.filter(|_| is_repair) {
                self.push(now, exchange, Detail::Receive(source.clone()));
            }
            let (before, after) = (excerpts(stored, key), excerpts(&after, key));
            self.push(now, exchange, Detail::Change { key: key.clone(), before, after });
        }
    }

    fn hop(&self, peer: NodeId, message: &Message) -> Hop {
        Hop::new(peer, (self.kind_of)(message), message)
    }

    fn push(&mut self, at: Instant, exchange: Option<Exchange>, detail: Detail) {
        let event = Event { id: self.next_id, at, exchange, detail };
        self.next_id += 1;
        push_bounded(&mut self.events, event, EVENTS_MAX);
    }
}

/// Returns a node's replica of a key, and its hinted replicas.
pub(crate) fn excerpts(stored: &Stored, key: &Key) -> Vec<Excerpt> {
    let copy = |write| match write {
        Write::Record { siblings, .. } => Some(excerpt(None, &siblings)),
        Write::Hint { target, siblings, .. } => Some(excerpt(Some(target), &siblings)),
        _ => None,
    };
    writes_of(stored, key).filter_map(copy).collect()
}

/// Returns the writes that add up to the stored copies of one key.
fn writes_of<'s>(stored: &'s Stored, key: &'s Key) -> impl Iterator<Item = Write> + 's {
    let replica = stored.records.get(key);
    let replica =
        replica.map(|record| Write::Record { key: key.clone(), siblings: record.clone() });
    let hints = stored.hints.targets().filter_map(|(target, hints)| {
        Some(Write::Hint { target, key: key.clone(), siblings: hints.get(key)?.clone() })
    });
    replica.into_iter().chain(hints)
}

fn excerpt(hint_for: Option<NodeId>, record: &Record) -> Excerpt {
    let all = record.versions();
    let short = |one: &Version| {
        Version::made_by(one.dot, one.clock.clone(), shortened(&one.content).into())
    };
    Excerpt {
        hint_for,
        versioning: record.versioning(),
        versions: all.iter().take(SIBLINGS_MAX).map(short).collect(),
        omitted: all.len().saturating_sub(SIBLINGS_MAX),
    }
}

/// Drops the metadata, and cuts a long value between two UTF-8 characters.
fn shortened(content: &Content) -> Content {
    let value = &content.value;
    let is_boundary = |&at: &usize| value.get(at).is_none_or(|byte| byte & 0xc0 != 0x80);
    let limit = value.len().min(VALUE_BYTES_MAX);
    let end = (limit.saturating_sub(3)..=limit).rev().find(is_boundary).unwrap_or(limit);
    Content { value: value[..end].into(), metadata: Vec::new(), is_tombstone: content.is_tombstone }
}

pub(crate) fn exchange_of(message: &Message) -> Option<Exchange> {
    match message {
        Message::Handoff { request, .. } | Message::HandedOver { request, .. } => {
            Some(Exchange::Handoff(*request))
        }
        _ => message.client_request().map(Exchange::Request),
    }
}

fn written_key(write: &Write) -> Option<&Key> {
    match write {
        Write::Record { key, .. } | Write::RecordGone { key } => Some(key),
        Write::Hint { key, .. } | Write::HintGone { key, .. } => Some(key),
        _ => None,
    }
}

/// Whether the notice is a change in what the node believes about another.
fn is_news(notice: &Notice) -> bool {
    use Notice::{MemberJoined, MemberLeft, Suspects, Trusts};
    matches!(notice, MemberJoined { .. } | MemberLeft { .. } | Suspects { .. } | Trusts { .. })
}

fn is_shown(notice: &Notice) -> bool {
    let is_of_hint = matches!(notice, Notice::HintStored { .. } | Notice::HintDelivered { .. });
    is_of_hint || is_news(notice) || notice.request().is_some()
}
