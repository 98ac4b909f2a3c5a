//! Builds a real node's report to an observer, and compares the versions in such reports.

use base64ct::{Base64Unpadded, Encoding as _};

use crate::api::observer::{
    KeyReport, NodeReport, PacketMessage, Receipt, ReportedCopy, ReportedVersion, ReportedView,
    RingSettings, TraceDetail, TraceEvent, TracedMessage,
};
use crate::api::{Membership, OpKind, Outcome};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::{Causality, Clock, Content, Dot, Version, Versioning};
use crate::describe::kind::MessageKind;
use crate::describe::notice::{Names, of_notice};
use crate::describe::versions::version;
use crate::host::Host;
use crate::host::trace::{Detail, Event, Excerpt, Exchange, Hop, exchange_of};
use crate::inspect::peer::PeerView;
use crate::protocol::message::Notice;
use crate::wire::{self, FORMAT_VERSION};

/// What an observer wants to know.
pub(crate) struct Query<'q> {
    pub key: Option<&'q str>,
    /// The id of the first event to report.
    pub from_event: u64,
    /// The digest of the view that the observer has.
    pub view_digest: &'q str,
}

/// Makes the host record its steps, and all changes of `key`, for the next few seconds.
pub(crate) fn watch(host: &mut Host, now: Instant, key: Option<&str>) {
    let key = key.map(|key| Key::new(key.as_bytes()));
    host.watch(now, key.as_ref(), |message| MessageKind::of(message) as u8);
}

impl PeerView<'_> {
    pub(crate) fn report(&self, now: Instant, query: &Query) -> NodeReport {
        let (node, trace) = (self.host.view(), self.host.trace());
        let view_digest = format!("{:016x}", node.membership().digest());
        let membership = match node.membership().member(self.host.id()) {
            None => Membership::Joining,
            Some(_) if node.is_member() => Membership::Member,
            Some(_) if node.is_gone() => Membership::Removed,
            Some(_) => Membership::Leaving,
        };
        let events = trace.into_iter().flat_map(|trace| trace.events(query.from_event));
        NodeReport {
            now_ms: now.as_ms_f64(),
            membership,
            is_refilling: node.is_refilling(),
            keys: node.store().len() - node.store().deleted(),
            deleted_keys: node.store().deleted(),
            hints: node.hints().len(),
            requests: self.host.requests(),
            suspects: node.suspects().map(|(suspect, ..)| suspect.0).collect(),
            wire_version: FORMAT_VERSION,
            stranded: self.stranded(),
            view: (view_digest != query.view_digest).then(|| self.reported_view()),
            view_digest,
            key: query.key.map(|key| self.key_report(key)),
            events: events.map(|event| self.trace_event(event)).collect(),
            next_event: trace.map_or(0, |trace| trace.next_id()),
        }
    }

    fn reported_view(&self) -> ReportedView {
        let entries = self.host.view().membership().entries();
        let members = entries.members.iter().map(|member| member.version);
        let tokens = entries.tokens.iter().map(|token| token.version);
        let homes = entries.homes.iter().map(|home| home.version);
        ReportedView {
            ring: self.ring_view(),
            revision: members.chain(tokens).chain(homes).map(u64::from).sum(),
            used_names: entries.members.iter().map(|member| member.name.to_string()).collect(),
            settings: self.settings(),
        }
    }

    pub(crate) fn settings(&self) -> RingSettings {
        let (config, modes) = (self.config(), self.host.modes());
        RingSettings {
            n: config.n,
            r: config.r,
            w: config.w,
            versioning: modes.versioning.to_string(),
            quorum: modes.quorum_word(),
            read_repair: config.read_repair.into(),
        }
    }

    /// `clock` is that of the context which the request returned.
    pub(crate) fn receipt(&self, request: u64, clock: &Clock) -> Receipt {
        let latest = clock.entries().iter().map(|entry| entry.stamp.0).max().unwrap_or(0);
        Receipt {
            nodes: self.host.quorum_of(request).into_iter().map(|node| self.name(node)).collect(),
            timestamp_ms: latest as f64 / 1e6,
        }
    }

    fn key_report(&self, name: &str) -> KeyReport {
        let (key, ring) = (Key::new(name.as_bytes()), self.host.view().ring());
        let partition = ring.partition_of(key.position());
        KeyReport {
            key: name.into(),
            angle: key.position().turn(),
            partition: partition.0,
            replicas: ring.homes(partition).iter().map(|node| node.0).collect(),
            copies: self.copies(&self.host.copies(&key)),
        }
    }

    fn copies(&self, excerpts: &[Excerpt]) -> Vec<ReportedCopy> {
        excerpts.iter().map(|excerpt| self.copy(excerpt)).collect()
    }

    fn copy(&self, excerpt: &Excerpt) -> ReportedCopy {
        let reported = |one: &Version| ReportedVersion {
            stamp: encode_stamp(excerpt.versioning, one),
            version: version(self, one),
        };
        ReportedCopy {
            hint_for: excerpt.hint_for.map(|node| node.0),
            versions: excerpt.versions.iter().map(reported).collect(),
            omitted: excerpt.omitted,
        }
    }

    fn trace_event(&self, event: &Event) -> TraceEvent {
        let exchange = event.exchange.map(|exchange| exchange_name(exchange, self.host.id()));
        let detail = self.trace_detail(&event.detail);
        TraceEvent { id: event.id, at_ms: event.at.as_ms_f64(), exchange, detail }
    }

    fn trace_detail(&self, detail: &Detail) -> TraceDetail {
        match detail {
            Detail::Request { number, key, content } => {
                let (op, value) = match content {
                    None => (OpKind::Get, None),
                    Some(content) if content.is_tombstone => (OpKind::Delete, None),
                    Some(content) => (OpKind::Put, Some(content.value[..].into())),
                };
                TraceDetail::Request { number: *number, op, key: key.bytes().into(), value }
            }
            Detail::Reply { latency, result } => {
                let (outcome, error, found) = match result {
                    Ok(found) => (Outcome::Ok, None, found.as_ref().map(|one| self.copy(one))),
                    Err(failure) => {
                        let is_definite = failure.is_definite();
                        let outcome = if is_definite { Outcome::Refused } else { Outcome::Timeout };
                        (outcome, Some(self.failure_text(failure)), None)
                    }
                };
                TraceDetail::Response { outcome, latency_ms: latency.as_ms_f64(), error, found }
            }
            Detail::Send(hop) => TraceDetail::Send { message: message(hop) },
            Detail::Receive(hop) => TraceDetail::Receive { message: message(hop) },
            Detail::Change { key, before, after } => TraceDetail::Change {
                key: key.bytes().into(),
                before: self.copies(before),
                after: self.copies(after),
            },
            Detail::Notice { notice: Notice::Coordinates { need, .. }, .. } => {
                TraceDetail::Quorum { need: *need }
            }
            Detail::Notice { notice: Notice::Acknowledged { replica, .. }, .. } => {
                let stands_in_for = replica.stands_in_for.map(|node| node.0);
                TraceDetail::Acknowledgement { node: replica.node.0, stands_in_for }
            }
            Detail::Notice { notice, source, evidence } => {
                let description = of_notice(self, self.host.id(), notice);
                let about = description.peer.map(|node| node.0);
                let source = source.as_ref().map(message);
                TraceDetail::Notice {
                    kind: description.kind,
                    about,
                    source,
                    by: evidence.map(Into::into),
                }
            }
        }
    }
}

/// Describes the messages of requests and handoffs in a packet, and skips all others.
pub(crate) fn describe_packet(packet: &[u8]) -> Vec<PacketMessage> {
    let mut messages = Vec::new();
    let mut rest = packet;
    while let Ok((header, body, after)) = wire::split(rest) {
        rest = after;
        let Ok(wire::Body::Node(decoded)) = wire::decode_body(body) else { continue };
        let Some(exchange) = exchange_of(&decoded) else { continue };
        let hop = Hop::new(header.to, MessageKind::of(&decoded) as u8, &decoded);
        let exchange = exchange_name(exchange, header.from);
        messages.push(PacketMessage { exchange, message: message(&hop) });
    }
    messages
}

fn exchange_name(exchange: Exchange, NodeId(own): NodeId) -> String {
    match exchange {
        Exchange::Request(id) => format!("request {id}"),
        Exchange::Refusal(id) => format!("request {own:x}/{id}"),
        Exchange::Handoff(id) => format!("handoff {id}"),
        Exchange::Repair(id) => format!("repair {own:x}/{id}"),
    }
}

fn message(hop: &Hop) -> TracedMessage {
    TracedMessage {
        peer: hop.peer.0,
        kind: hop.kind,
        key: hop.key.as_ref().map(|key| key.bytes().into()),
        hint_for: hop.hint_for.map(|node| node.0),
    }
}

fn encode_stamp(versioning: Versioning, version: &Version) -> String {
    let bytes = postcard::to_allocvec(&(versioning, &version.clock, version.dot));
    Base64Unpadded::encode_string(&bytes.expect("a vector has room for any clock"))
}

fn decode_stamp(stamp: &str) -> Option<(Versioning, Version)> {
    let bytes = Base64Unpadded::decode_vec(stamp).ok()?;
    let (versioning, clock, dot): (Versioning, Clock, Dot) = postcard::from_bytes(&bytes).ok()?;
    Some((versioning, Version::made_by(dot, clock, Content::default().into())))
}

/// Returns the dot of a reported version, if the ring uses dotted version vectors.
pub(crate) fn dot_of(stamp: &str) -> Option<Dot> {
    let (versioning, version) = decode_stamp(stamp)?;
    (versioning == Versioning::Dotted).then_some(version.dot)
}

/// Returns the stamps of the versions that no other supersedes. Invalid stamps are left out.
pub(crate) fn newest(stamps: &[String]) -> Vec<String> {
    let all: Vec<_> = stamps.iter().filter_map(|one| Some((one, decode_stamp(one)?))).collect();
    let is_superseded = |version: &Version| {
        all.iter().any(|(_, (rule, other))| rule.compare(other, version) == Causality::After)
    };
    let newest = all.iter().filter(|(_, (_, version))| !is_superseded(version));
    newest.map(|(stamp, _)| (*stamp).clone()).collect()
}

#[cfg(test)]
mod tests;
