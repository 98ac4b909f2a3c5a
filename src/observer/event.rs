//! What a node has done, as both engines pass it to the observer.

use serde::{Deserialize, Serialize};

use crate::api::news::{LearnedBy, NewsKind};
use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::data::store::HintStore;
use crate::data::version::Causality::After;
use crate::data::version::{Actor, Clock, Content, Dot, Record, Version, Versioning};
use crate::describe::kind::{KINDS, MessageKind};
use crate::protocol::message::{Cause, Detail, Failure, Message, Notice, Origin};

/// A real node reports this many bytes of a value, and the values of this many siblings.
const VALUE_BYTES_MAX: usize = 200;
pub const VALUES_MAX: usize = 8;

/// A version whose value may have been cut.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Seen {
    /// That of the whole version.
    pub id: u64,
    pub version: Version,
}

impl Seen {
    pub fn of(version: &Version) -> Seen {
        Seen { id: version.id(), version: version.clone() }
    }

    pub fn all(versions: &[Version]) -> Vec<Seen> {
        versions.iter().map(Seen::of).collect()
    }

    /// Returns about how much memory it takes.
    pub fn bytes(&self) -> usize {
        self.version.content.bytes() + size_of_val(self.version.clock.entries())
    }

    /// Limits the size of a record's versions.
    pub fn shorten(all: &mut [Seen]) {
        for (index, Seen { version, .. }) in all.iter_mut().enumerate() {
            let content = shortened(&version.content, index < VALUES_MAX);
            *version = Version::made_by(version.dot, version.clock.clone(), content.into());
        }
    }
}

/// Drops the metadata, and cuts a long value between two UTF-8 characters.
pub fn shortened(content: &Content, keeps_value: bool) -> Content {
    let value = &content.value;
    let is_boundary = |&at: &usize| value.get(at).is_none_or(|byte| byte & 0xc0 != 0x80);
    let limit = if keeps_value { value.len().min(VALUE_BYTES_MAX) } else { 0 };
    let end = (limit.saturating_sub(3)..=limit).rev().find(is_boundary).unwrap_or(limit);
    Content { value: value[..end].into(), metadata: Vec::new(), is_tombstone: content.is_tombstone }
}

/// A node's replica of a key, or one of its hints. It has no versions once it is gone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Held {
    pub hint_for: Option<NodeId>,
    /// A last-write-wins ring may still hold records of the versioning that it had before.
    pub versioning: Versioning,
    pub versions: Vec<Seen>,
}

impl Held {
    pub fn new(hint_for: Option<NodeId>, record: Option<&Record>) -> Held {
        let versioning = record.map_or(Versioning::Dotted, |record| record.versioning());
        let versions = Seen::all(record.map_or(&[], |record| record.versions()));
        Held { hint_for, versioning, versions }
    }

    /// Returns each version of these copies once, unless another supersedes it.
    pub fn newest<'h>(all: impl Iterator<Item = &'h Held> + Clone) -> Vec<Seen> {
        let mut newest: Vec<Seen> = Vec::new();
        for old in all.clone().flat_map(|held| &held.versions) {
            let supersedes = |Held { versioning, versions, .. }: &Held| {
                versions.iter().any(|new| versioning.compare(&new.version, &old.version) == After)
            };
            if newest.iter().all(|known| known.id != old.id) && !all.clone().any(supersedes) {
                newest.push(old.clone());
            }
        }
        newest
    }

    /// Returns a node's replica of a key, and its hinted replicas.
    pub fn all(replica: Option<&Record>, hints: &HintStore, key: &Key) -> Vec<Held> {
        let hints = hints.targets().map(|(owner, hints)| (Some(owner), hints.get(key)));
        let all = [(None, replica)].into_iter().chain(hints);
        all.filter(|(_, record)| record.is_some()).map(|(owner, it)| Held::new(owner, it)).collect()
    }
}

/// A message to or from `peer`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Hop {
    pub peer: NodeId,
    /// A [`MessageKind`].
    pub kind: u8,
    /// Absent unless the message serves a client.
    pub request: Option<RequestId>,
    pub key: Option<Key>,
    pub hint_for: Option<NodeId>,
    /// The response to a read, at its receiver.
    pub found: Vec<Seen>,
}

impl Hop {
    pub fn to(peer: NodeId, message: &Message) -> Hop {
        let (key, hint_for) = match message {
            Message::Store { key, stands_in_for, .. }
            | Message::Fetch { key, stands_in_for, .. } => (Some(key.clone()), *stands_in_for),
            Message::Repair { key, .. } | Message::Handoff { key, .. } => (Some(key.clone()), None),
            _ => (None, None),
        };
        let (kind, request) = (MessageKind::of(message) as u8, message.client_request());
        Hop { peer, kind, request, key, hint_for, found: Vec::new() }
    }

    pub fn from(peer: NodeId, message: &Message) -> Hop {
        let found = match message {
            Message::Fetched { siblings: Some(record), .. }
            | Message::Refilling { deleted: Some(record), .. } => Seen::all(record.versions()),
            _ => Vec::new(),
        };
        Hop { found, ..Hop::to(peer, message) }
    }

    pub fn kind(&self) -> Option<MessageKind> {
        KINDS.get(usize::from(self.kind)).copied()
    }
}

/// A request that a node runs, under that node's id for it.
pub type Running = (NodeId, RequestId);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Event {
    /// A client's request arrives. `number` counts the node's requests, and a get has no `content`.
    Request {
        number: u64,
        /// Absent if the node refuses it at once.
        request: Option<RequestId>,
        key: Key,
        content: Option<Content>,
        client: Option<String>,
        /// The number by which its sender knows it.
        tag: Option<u32>,
    },
    /// `origin` is absent if a client has sent the request to this node.
    Coordinates {
        origin: Option<Running>,
        request: RequestId,
        key: Key,
        need: u32,
        dot: Option<Dot>,
    },
    Forwards {
        origin: Option<Running>,
        request: RequestId,
    },
    Sent(Hop),
    Received(Hop),
    Acknowledged {
        request: RequestId,
        node: NodeId,
        fallback_for: Option<NodeId>,
    },
    TimedOut {
        request: RequestId,
        node: NodeId,
    },
    /// The coordinator asks `by` in place of a node that has failed.
    Replaced {
        request: RequestId,
        by: NodeId,
    },
    /// The response leaves for the client, with its versions and its context.
    Reply {
        number: u64,
        latency_ms: f64,
        result: Result<(Vec<Seen>, Clock), Failure>,
        /// Describes the failure.
        error: String,
    },
    /// All that the node stores of a key, however that came about.
    Stores {
        key: Key,
        copies: Vec<Held>,
    },
    Changed {
        key: Key,
        held: Held,
        cause: Cause,
    },
    HandsOn {
        key: Key,
        to: NodeId,
        cause: Cause,
    },
    News {
        kind: NewsKind,
        about: NodeId,
        by: LearnedBy,
    },
}

impl Event {
    /// Returns nothing for a notice that concerns neither a request nor a key's copies.
    pub fn of(notice: &Notice) -> Option<Event> {
        let running = |origin: Origin| match origin {
            Origin::Client { .. } => None,
            Origin::Node { node, request } => Some((node, request)),
        };
        Some(match *notice {
            Notice::Coordinates { origin, request, ref key, need, dot } => {
                Event::Coordinates { origin: running(origin), request, key: key.clone(), need, dot }
            }
            Notice::Forwards { origin, request, .. } => {
                Event::Forwards { origin: running(origin), request }
            }
            Notice::Acknowledged { request, replica } => {
                let fallback_for = replica.stands_in_for.filter(|&absent| absent != replica.node);
                Event::Acknowledged { request, node: replica.node, fallback_for }
            }
            Notice::Replaced { request, by, .. } => Event::Replaced { request, by: by.node },
            Notice::Detail(ref detail) => Event::of_detail(detail),
            _ => return None,
        })
    }

    pub fn of_detail(detail: &Detail) -> Event {
        match *detail {
            Detail::Changed { ref key, hint_for, ref record, cause } => {
                let held = Held::new(hint_for, record.as_ref());
                Event::Changed { key: key.clone(), held, cause }
            }
            Detail::HandsOn { ref key, to, cause } => {
                Event::HandsOn { key: key.clone(), to, cause }
            }
            Detail::TimedOut { request, node } => Event::TimedOut { request, node },
        }
    }

    /// Returns the client's request that the event of this node is a step of.
    pub fn running(&self, node: NodeId) -> Option<Running> {
        match self {
            Event::Coordinates { request, .. }
            | Event::Forwards { request, .. }
            | Event::Acknowledged { request, .. }
            | Event::TimedOut { request, .. }
            | Event::Replaced { request, .. } => Some((node, *request)),
            Event::Received(hop) if hop.kind() == Some(MessageKind::Forward) => {
                Some((hop.peer, hop.request?))
            }
            Event::Sent(hop) | Event::Received(hop) => Some((node, hop.request?)),
            Event::Request { request, .. } => Some((node, (*request)?)),
            _ => None,
        }
    }

    /// Returns the versions of each record in the event.
    pub fn records(&mut self) -> Vec<&mut Vec<Seen>> {
        match self {
            Event::Received(hop) => vec![&mut hop.found],
            Event::Reply { result: Ok((versions, _)), .. } => vec![versions],
            Event::Stores { copies, .. } => copies.iter_mut().map(|it| &mut it.versions).collect(),
            Event::Changed { held, .. } => vec![&mut held.versions],
            _ => Vec::new(),
        }
    }
}

/// Identifies the events that are drawn together, on every node that takes part.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Exchange {
    /// A client's request, with its read repair.
    Request(RequestId),
    /// A client's request that was refused without any message, in the node's event with this id.
    Refusal(u64),
    Handoff(RequestId),
    /// Anti-entropy or a transfer has changed a watched key, in the node's event with this id.
    Repair(u64),
}

impl Exchange {
    pub fn of(message: &Message) -> Option<Exchange> {
        match message {
            Message::Handoff { request, .. } | Message::HandedOver { request, .. } => {
                Some(Exchange::Handoff(*request))
            }
            _ => message.client_request().map(Exchange::Request),
        }
    }

    /// Returns its name in an event of this node.
    pub fn name(self, NodeId(own): NodeId) -> String {
        match self {
            Exchange::Request(id) => format!("request {id}"),
            Exchange::Refusal(id) => format!("request {own:x}/{id}"),
            Exchange::Handoff(id) => format!("handoff {id}"),
            Exchange::Repair(id) => format!("repair {own:x}/{id}"),
        }
    }
}

/// The part of a real node's report that only the observer reads.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Observation {
    pub versioning: Versioning,
    pub is_sloppy: bool,
    /// The actors of all its versions: each with its node's name, and its rank by age, from 1,
    /// among that node's actors in this list.
    pub actors: Vec<(Actor, String, usize)>,
    pub events: Vec<(Option<Exchange>, Event)>,
    /// The keys that the observer has named: each with its replicas, and this node's copies.
    pub keys: Vec<(Key, Vec<NodeId>, Vec<Held>)>,
}
