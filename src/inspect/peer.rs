//! What a real node stores, and what it believes about its ring.
//!
//! Members are sorted by name, and a node's index is its position in that list.

use crate::api::{self, BelievedState, Bytes, Entries, ReplyKind};
use crate::base::blob::Key;
use crate::base::digest::Digest;
use crate::base::id::NodeId;
use crate::base::prose::list;
use crate::base::time::Instant;
use crate::data::version::{Actor, Record, Version};
use crate::data::view::Member;
use crate::describe::notice::{Names, of_notice};
use crate::describe::versions::{clock, ends, full_actor_name, version};
use crate::host::Host;
use crate::inspect::views::{merged, quorum, suspicion};
use crate::protocol::config::Config;
use crate::protocol::message::{ClientReply, FailureReason, Notice, Reply};
use crate::wire;

impl Names for PeerView<'_> {
    fn name(&self, node: NodeId) -> String {
        match self.host.view().membership().member(node) {
            Some(member) => member.name.to_string(),
            None => format!("{:08x}", node.0),
        }
    }

    fn actor_name(&self, actor: Actor) -> String {
        full_actor_name(&self.name(actor.node), actor.epoch)
    }

    fn config(&self) -> &Config {
        &self.host.start().config
    }
}

/// A look at one host.
pub struct PeerView<'h> {
    pub(crate) host: &'h Host,
    /// By name.
    pub(crate) members: Vec<&'h Member>,
}

impl<'h> PeerView<'h> {
    pub fn new(host: &'h Host) -> PeerView<'h> {
        let mut members: Vec<&Member> = host.view().membership().joined().collect();
        members.sort_by(|a, b| a.name.cmp(&b.name));
        PeerView { host, members }
    }

    pub(super) fn raw_version<'v>(&self, version: &'v Version) -> api::RawVersion<'v> {
        api::RawVersion {
            value: Bytes(&version.content.value),
            metadata: Entries(version.content.metadata.clone()),
            deleted: version.content.is_tombstone,
            clock: clock(self, &version.clock),
            id: api::id_text(version.id()),
        }
    }

    /// Describes a key's versions. A tombstone beside a value is no sibling (D11).
    fn shown(&self, all: &[Version]) -> Vec<api::Version> {
        let is_deleted = all.iter().all(|one| one.content.is_tombstone);
        let shown = all.iter().filter(|one| is_deleted || !one.content.is_tombstone);
        shown.map(|one| version(self, one)).collect()
    }

    fn index(&self, node: NodeId) -> Option<u32> {
        self.members.iter().position(|member| member.node == node).map(|index| index as u32)
    }

    pub fn ring_view(&self) -> api::PeerRing {
        let (start, ring) = (self.host.start(), self.host.view().ring());
        let node = |(index, member): (u32, &&Member)| api::RingNode {
            name: member.name.to_string(),
            index,
            zone: member.zone.to_string(),
            weight: f64::from(member.weight) / 1e3,
            tokens: None,
            address: Some(member.address.to_string()),
            id: Some(member.node.0),
        };
        let ring = api::Ring {
            title: start.ring.clone(),
            seed: String::new(),
            n: start.config.n,
            r: start.config.r,
            w: start.config.w,
            quorum: quorum(start.config.quorum),
            strategy: None,
            hash_space: None,
            partitions: ring.partition_count(),
            ends: ends(ring),
            owners: ring.partitions().map(|one| self.index(ring.owner(one)?)).collect(),
            homes_min: ring.partitions().map(|one| ring.homes(one).len()).min(),
            nodes: (0..).zip(&self.members).map(node).collect(),
            changes: None,
            cuts: Vec::new(),
            clogs: None,
            switched_off: None,
            until_ms: 0.0,
            scenario_end_ms: 0.0,
        };
        api::PeerRing { ring, own_index: self.index(self.host.id()), name: start.name.clone() }
    }

    /// Describes this node in full, or another member as far as this node knows it.
    pub fn node_view(&self, index: usize) -> Option<api::NodeView> {
        let (member, view) = (self.members.get(index)?, self.host.view());
        let is_own = member.node == self.host.id();
        let is_suspected = !is_own && view.is_suspected(member.node);
        let state = if is_suspected { BelievedState::Suspected } else { BelievedState::Up };
        let suspects = view.suspects().map(|suspect| suspicion(self, suspect));
        let (keys, hints, suspects) = if is_own {
            (self.keys(), self.hints(), suspects.collect())
        } else {
            Default::default()
        };
        Some(api::NodeView {
            name: member.name.to_string(),
            index: index as u32,
            state: api::NodeStatus::Believed(state),
            own: Some(is_own),
            disk_lost: false,
            disk: None,
            incarnation: is_own.then_some(view.identity().incarnation),
            partitions: view.ring().tokens_of(member.node),
            zone: Some(member.zone.to_string()).filter(|zone| !zone.is_empty()),
            history: None,
            slow_factor: None,
            queue: None,
            buffered: None,
            keys,
            hints,
            suspects,
            suspected_by: Vec::new(),
            coordinating: Vec::new(),
            phi: None,
            yields: None,
        })
    }

    fn keys(&self) -> Vec<api::StoredKey> {
        let stored = |(key, record): (&Key, &Record)| api::StoredKey {
            key: key.bytes().into(),
            versions: self.shown(record.versions()),
        };
        self.host.view().store().records().map(stored).collect()
    }

    fn hints(&self) -> Vec<api::StoredHint> {
        let mut hints = Vec::new();
        for (target, records) in self.host.view().hints().targets() {
            hints.extend(records.iter().map(|(key, record)| api::StoredHint {
                target: self.name(target),
                key: key.bytes().into(),
                versions: self.shown(record.versions()),
            }));
        }
        hints
    }

    /// Describes where a key belongs, and this node's copies of it.
    pub fn key_view(&self, name: &str) -> api::KeyView {
        let (key, view) = (Key::new(name.as_bytes()), self.host.view());
        let partition = view.ring().partition_of(key.position());
        let step = |(place, &node)| {
            Some(api::Walk {
                partition: partition.0,
                node: self.index(node)?,
                place: Some(place),
                skipped: None,
                skip_reason: None,
            })
        };
        let replica = view.store().get(partition, &key).map(|record| (None, record));
        let hints = view.hints().targets().filter_map(|(to, all)| Some((Some(to), all.get(&key)?)));
        let copies: Vec<_> = replica.into_iter().chain(hints).collect();
        let holder = |&(hint_for, record): &(Option<NodeId>, &Record)| {
            Some(api::Holder {
                node: self.index(self.host.id())?,
                place: None,
                kind: hint_for.map_or(api::HolderKind::Replica, |_| api::HolderKind::Hint),
                hint_for: hint_for.and_then(|node| self.index(node)),
                state: api::NodeState::Up,
                versions: self.shown(record.versions()),
            })
        };
        let alive = merged(copies.iter().map(|&(_, record)| &**record));
        api::KeyView {
            key: name.into(),
            position: format!("{:032x}", key.position().0),
            angle: key.position().turn(),
            partition: partition.0,
            walk: (1..).zip(view.ring().homes(partition)).filter_map(step).collect(),
            alive: self.shown(&alive),
            holders: copies.iter().filter_map(holder).collect(),
            superseded: Vec::new(),
        }
    }

    /// Returns up to `max` events from id `from` on, oldest first.
    pub fn log(&self, from: u64, max: usize) -> Vec<api::LogEvent> {
        let event = |(id, at, notice): &(u64, Instant, Notice)| {
            let description = of_notice(self, self.host.id(), notice);
            api::LogEvent {
                id: *id,
                at_ms: at.as_ms_f64(),
                cause: None,
                kind: description.kind,
                node: self.index(self.host.id()),
                peer: description.peer.and_then(|node| self.index(node)),
                op: None,
                key: description.key.map(|key| key.bytes().into()),
                siblings: None,
                notable: description.is_notable,
                text: description.text,
            }
        };
        self.host.notices(from).take(max).map(event).collect()
    }

    pub fn state_view(&self, now: Instant) -> api::PeerState {
        let (id, view) = (self.host.id(), self.host.view());
        let (ring, records) = (view.ring(), view.store().records());
        let keys = records.map(|(key, held)| (key.bytes(), self.shown(held.versions())));
        api::PeerState {
            now_ms: now.as_ms_f64(),
            name: self.host.start().name.clone(),
            is_member: self.host.is_member(),
            keys: Entries::by_key(keys),
            hints: self.hints(),
            members: self.members.iter().map(|member| member.name.to_string()).collect(),
            suspects: view.suspects().map(|(node, ..)| self.name(node)).collect(),
            partitions: ring.tokens_of(id),
            homes: ring.partitions().filter(|&partition| ring.is_home(partition, id)).count(),
        }
    }

    pub fn reply<'r>(&self, reply: &'r ClientReply) -> api::Reply<'r> {
        let base = api::Reply { request: reply.request as f64, ..api::Reply::default() };
        let raw = |version| self.raw_version(version);
        let text = |context| wire::context_to_text(context, Some(self.host.context_tag()));
        match &*reply.reply {
            Reply::Put { version, coordinator, context } => api::Reply {
                outcome: ReplyKind::Put,
                context: Some(text(context)),
                coordinator: Some(self.name(*coordinator)),
                versions: Some(vec![raw(version)]),
                ..base
            },
            Reply::Got { siblings, context } => {
                let versions = siblings.as_ref().map_or(&[][..], |held| held.versions());
                api::Reply {
                    outcome: ReplyKind::Got,
                    // A deleted key has a context; a key that never existed has none.
                    context: (!context.clock.is_empty()).then(|| text(context)),
                    versions: Some(versions.iter().map(raw).collect()),
                    tag: Some(entity_tag(versions)),
                    ..base
                }
            }
            Reply::Failed(failure) => self.explained(
                reply.request,
                api::Reply {
                    outcome: ReplyKind::Failed,
                    reason: Some(reason(failure.reason)),
                    error: Some(self.failure_text(failure) + &self.doubt(reply.request)),
                    definite: Some(failure.is_definite()),
                    needed: Some(failure.needed),
                    reached: Some(failure.reached),
                    ..base
                },
            ),
            Reply::View(_) => api::Reply { outcome: ReplyKind::View, ..base },
        }
    }

    /// Returns why a read that timed out is not "not found", or an empty text for other failures.
    fn doubt(&self, request: u64) -> String {
        let silent = self.host.silent_replicas(request);
        if silent.is_empty() {
            return String::new();
        }
        let names = list(&silent.iter().map(|&node| self.name(node)).collect::<Vec<_>>());
        format!(": {names} may have the key, but did not respond; try again, or raise timeout_ms")
    }
}

/// Hashes the clocks, values and metadata of the versions.
fn entity_tag(versions: &[Version]) -> String {
    let mut digest = Digest::default();
    versions.iter().for_each(|version| digest.word(version.hash()));
    format!("{:016x}", digest.value())
}

fn reason(reason: FailureReason) -> api::FailureReason {
    match reason {
        FailureReason::TooFewHealthy => api::FailureReason::TooFewHealthy,
        FailureReason::Overloaded => api::FailureReason::Overloaded,
        FailureReason::TooManySiblings => api::FailureReason::TooManySiblings,
        FailureReason::DiskFull => api::FailureReason::DiskFull,
        FailureReason::BadQuorum => api::FailureReason::BadQuorum,
        FailureReason::TooLarge => api::FailureReason::TooLarge,
        FailureReason::NotAMember => api::FailureReason::NotAMember,
        FailureReason::NoPrimary => api::FailureReason::NoPrimary,
        FailureReason::Timeout => api::FailureReason::Timeout,
    }
}
