//! Builds a real node's report to an observer, and compares the versions in such reports.

use base64ct::{Base64Unpadded, Encoding as _};

use crate::api::observer::{
    KeyPage, KeyReport, NodeReport, PacketMessage, PagedKey, Receipt, ReportedCopy,
    ReportedVersion, ReportedView, RingSettings,
};
use crate::api::{self, Membership};
use crate::base::blob::Key;
use crate::base::time::{Instant, WallTime};
use crate::data::hash_space::LETTER_TOKENS;
use crate::data::version::{Actor, Causality, Clock, Content, Dot, Version, Versioning};
use crate::describe::notice::Names;
use crate::describe::versions::version;
use crate::host::trace::{Entry, NAMED_MAX};
use crate::inspect::peer::PeerView;
use crate::observer::event::{Event, Exchange, Hop, Observation, Seen, VALUES_MAX};
use crate::protocol::config::QuorumRule;
use crate::wire::{self, FORMAT_VERSION};

const PAGE_KEYS_MAX: usize = 32;

/// What an observer wants to know.
pub(crate) struct Query<'q> {
    pub keys: &'q [Key],
    /// The id of the first event to report.
    pub from_event: u64,
    /// The digest of the view that the observer has.
    pub view_digest: &'q str,
}

/// Returns the keys that an observer has named, as far as one report covers them.
pub(crate) fn named_keys(names: &[String]) -> Vec<Key> {
    names.iter().take(NAMED_MAX).map(|name| Key::new(name.as_bytes())).collect()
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
        let entries: Vec<&Entry> =
            trace.into_iter().flat_map(|trace| trace.entries(query.from_event)).collect();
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
            named: query.keys.iter().map(|key| self.key_report(key)).collect(),
            observation: encode(&self.observation(&entries, query.keys)),
            events_ms: entries.iter().map(|entry| entry.at.as_ms_f64()).collect(),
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
            has_letter_tokens: entries.partitioning == LETTER_TOKENS,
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

    /// Returns the page of the node's own keys that follows a cursor. The first has an empty one.
    pub(crate) fn key_page(&self, cursor: &str) -> Option<KeyPage> {
        let after = Base64Unpadded::decode_vec(cursor).ok()?;
        let after = (!after.is_empty()).then(|| Key::new(&after));
        let mut keys = self.host.keys_after(after.as_ref(), PAGE_KEYS_MAX + 1);
        let has_more = keys.len() > PAGE_KEYS_MAX;
        keys.truncate(PAGE_KEYS_MAX);
        let paged = |key: &Key| PagedKey { key: key.bytes().into(), copies: self.copies(key) };
        let last = keys.last().filter(|_| has_more);
        Some(KeyPage {
            cursor: last.map(|key| Base64Unpadded::encode_string(key.bytes())),
            keys: keys.iter().map(paged).collect(),
        })
    }

    fn key_report(&self, key: &Key) -> KeyReport {
        let ring = self.host.view().ring();
        let partition = ring.partition_of(key.position());
        KeyReport {
            key: String::from_utf8_lossy(key.bytes()).into_owned(),
            angle: key.position().turn(),
            partition: partition.0,
            replicas: ring.homes(partition).iter().map(|node| node.0).collect(),
            copies: self.copies(key),
        }
    }

    fn copies(&self, key: &Key) -> Vec<ReportedCopy> {
        let reported = |rule: Versioning, seen: &Seen| ReportedVersion {
            stamp: encode(&(rule, &seen.version.clock, seen.version.dot)),
            version: api::Version { id: api::id_text(seen.id), ..version(self, &seen.version) },
        };
        let copies = self.host.copies(key).into_iter().map(|mut held| {
            let omitted = held.versions.len().saturating_sub(VALUES_MAX);
            held.versions.truncate(VALUES_MAX);
            Seen::shorten(&mut held.versions);
            let versions =
                held.versions.iter().map(|seen| reported(held.versioning, seen)).collect();
            ReportedCopy { hint_for: held.hint_for.map(|owner| owner.0), versions, omitted }
        });
        copies.collect()
    }

    fn observation(&self, entries: &[&Entry], keys: &[Key]) -> Observation {
        let mut actors: Vec<(WallTime, Actor)> = Vec::new();
        let mut add_actors = |versions: &[Seen]| {
            for entry in versions.iter().flat_map(|seen| seen.version.clock.entries()) {
                if actors.iter().all(|&(_, known)| known != entry.actor) {
                    actors.push((entry.stamp, entry.actor));
                }
            }
        };
        let mut events: Vec<_> = entries.iter().map(|it| (it.exchange, it.event.clone())).collect();
        for (_, event) in &mut events {
            event.records().into_iter().for_each(|versions| add_actors(versions));
            if let Event::Reply { result: Err(failure), error, .. } = event {
                *error = self.failure_text(failure);
            }
        }
        let ring = self.host.view().ring();
        let keys = keys.iter().map(|key| {
            let mut copies = self.host.copies(key);
            for held in &mut copies {
                Seen::shorten(&mut held.versions);
                add_actors(&held.versions);
            }
            (key.clone(), ring.homes(ring.partition_of(key.position())).to_vec(), copies)
        });
        let (keys, config) = (keys.collect(), self.config());
        let is_sloppy = config.quorum == QuorumRule::Sloppy;
        let ranked = |own @ &(_, actor): &(WallTime, Actor)| {
            let older = actors.iter().filter(|other| other.1.node == actor.node && *other < own);
            (actor, self.name(actor.node), older.count() + 1)
        };
        let actors = actors.iter().map(ranked).collect();
        Observation { versioning: config.versioning, is_sloppy, actors, events, keys }
    }
}

/// Describes the messages of requests and handoffs in a packet, and skips all others.
pub(crate) fn describe_packet(packet: &[u8]) -> Vec<PacketMessage> {
    let mut messages = Vec::new();
    let mut rest = packet;
    while let Ok((header, body, after)) = wire::split(rest) {
        rest = after;
        let Ok(wire::Body::Node(decoded)) = wire::decode_body(body) else { continue };
        let Some(exchange) = Exchange::of(&decoded) else { continue };
        let message = Hop::to(header.to, &decoded).describe();
        messages.push(PacketMessage { exchange: exchange.name(header.from), message });
    }
    messages
}

fn encode(value: &impl serde::Serialize) -> String {
    let bytes = postcard::to_vec(value).expect("a vector has room for any value");
    Base64Unpadded::encode_string(&bytes)
}

pub(crate) fn decode_observation(text: &str) -> Option<Observation> {
    postcard::from_bytes(&Base64Unpadded::decode_vec(text).ok()?).ok()
}

fn decode_stamp(stamp: &str) -> Option<(Versioning, Version)> {
    let bytes = Base64Unpadded::decode_vec(stamp).ok()?;
    let (versioning, clock, dot): (Versioning, Clock, Dot) = postcard::from_bytes(&bytes).ok()?;
    Some((versioning, Version::made_by(dot, clock, Content::default().into())))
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
