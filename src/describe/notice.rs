//! Describes what a node reports: the kind of event, its participants and a caption.

use super::captions;
use crate::api::EventKind;
use crate::api::news::LearnedBy;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::prose::{count, duration};
use crate::base::time::Span;
use crate::data::version::Actor;
use crate::protocol::admission::SLICES;
use crate::protocol::config::Config;
use crate::protocol::evidence::Evidence;
use crate::protocol::message::{Notice, Suspicion};

/// An event, told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    pub kind: EventKind,
    pub node: Option<NodeId>,
    pub peer: Option<NodeId>,
    pub op: Option<usize>,
    pub key: Option<Key>,
    /// Whether it is worth a sentence of its own; messages and timers are not.
    pub is_notable: bool,
    pub text: String,
}

/// Who is meant, for people, and what else a sentence needs to know besides what happened.
pub trait Names {
    fn name(&self, node: NodeId) -> String;
    /// The simulator numbers a node's actors: `B`, `B~2`. A real node gives the epoch: `B~5f0c93e1`.
    fn actor_name(&self, actor: Actor) -> String;
    fn config(&self) -> &Config;
}

impl Told {
    pub(crate) fn minor(kind: EventKind, text: String) -> Told {
        Told { kind, node: None, peer: None, op: None, key: None, is_notable: false, text }
    }

    pub(crate) fn notable(kind: EventKind, text: String) -> Told {
        Told { is_notable: true, ..Told::minor(kind, text) }
    }

    pub(crate) fn at(self, node: NodeId) -> Told {
        Told { node: Some(node), ..self }
    }

    pub(crate) fn with(self, peer: NodeId) -> Told {
        Told { peer: Some(peer), ..self }
    }

    pub(crate) fn about(self, key: &Key) -> Told {
        Told { key: Some(key.clone()), ..self }
    }
}

/// Describes what a node reports. `names` is a simulated world or a real node.
pub fn of_notice(names: &dyn Names, id: NodeId, notice: &Notice) -> Told {
    use EventKind as Kind;
    let (minor, notable) = (Told::minor, Told::notable);
    let name = |node: &NodeId| names.name(*node);
    let shown = |key: &Key| format!("{key:?}");
    let me = &name(&id);
    let told = match notice {
        Notice::Started { incarnation, .. } => {
            minor(Kind::Start, captions::started(me, incarnation))
        }
        Notice::Coordinates { key, need, .. } => {
            let text = captions::coordinates(me, &shown(key), &count(need, "response"));
            minor(Kind::Coordinates, text).about(key)
        }
        Notice::Forwards { to, .. } => {
            notable(Kind::Forward, captions::forwards(me, &name(to))).with(*to)
        }
        Notice::AsksDurably { node, .. } => {
            minor(Kind::Durable, captions::durable(&name(node))).with(*node)
        }
        Notice::Acknowledged { replica, .. } => {
            let text = captions::acknowledged(me, &name(&replica.node));
            minor(Kind::Acknowledged, text).with(replica.node)
        }
        Notice::Replaced { silent, by, .. } => {
            let (failed, next) = (&name(silent), &name(&by.node));
            let text = match by.stands_in_for {
                None => captions::retries(me, failed, next),
                Some(replica) if replica == *silent => captions::falls_back(me, failed, next),
                Some(replica) => captions::falls_back_again(me, failed, next, &name(&replica)),
            };
            notable(Kind::StandIn, text).with(by.node)
        }
        Notice::ClockCut { key } => {
            notable(Kind::ClockCut, captions::clock_truncated(me, &shown(key))).about(key)
        }
        Notice::FalseDominance { key } => {
            notable(Kind::FalseDominance, captions::overwrites_unseen(me, &shown(key))).about(key)
        }
        Notice::HintStored { target, key } => {
            let text = captions::hint_stored(me, &shown(key), &name(target));
            notable(Kind::HintStored, text).with(*target).about(key)
        }
        Notice::HintDelivered { target, key } => {
            let text = captions::hint_delivered(me, &shown(key), &name(target));
            notable(Kind::HintDelivered, text).with(*target).about(key)
        }
        Notice::ReadRepair { key, node, .. } => {
            let text = match *node == id {
                true => captions::repairs_itself(me, &shown(key)),
                false => captions::repairs(me, &shown(key), &name(node)),
            };
            notable(Kind::ReadRepair, text).with(*node).about(key)
        }
        Notice::Suspects { node, why, .. } => {
            let (config, peer) = (names.config(), &name(node));
            let text = match (why, config.suspect_phi) {
                (Suspicion::Silent, _) => captions::suspects_silent(me, peer),
                // Phi is in thousandths, and a span prints its millionths.
                (Suspicion::Stale, Some(phi)) => {
                    captions::suspects_phi(me, peer, &Span(u64::from(phi) * 1_000))
                }
                (Suspicion::Stale, None) => {
                    captions::suspects_stale(me, peer, &duration(config.suspect_after))
                }
            };
            notable(Kind::Suspect, text).with(*node)
        }
        Notice::Trusts { node, .. } => {
            notable(Kind::Trust, captions::trusts(me, &name(node))).with(*node)
        }
        Notice::GossipRound { with } => {
            minor(Kind::Gossip, captions::gossips(me, &name(with))).with(*with)
        }
        Notice::MemberJoined { node } => {
            let text = match *node == id {
                true => captions::joined_itself(me),
                false => captions::joined(me, &name(node)),
            };
            notable(Kind::Joined, text).with(*node)
        }
        Notice::MemberLeft { node } => {
            let text = match *node == id {
                true => captions::left_itself(me),
                false => captions::left(me, &name(node)),
            };
            notable(Kind::Left, text).with(*node)
        }
        Notice::Moved { partition, from, to } => {
            let text = match (from, to) {
                (Some(from), Some(to)) => captions::moved(&partition.0, &name(from), &name(to)),
                (None, Some(to)) => captions::replica_added(&partition.0, &name(to)),
                (from, None) => captions::replica_removed(&partition.0, &name(&from.unwrap_or(id))),
            };
            Told { peer: *to, ..notable(Kind::Moved, text) }
        }
        Notice::PartitionsChanged { partitions } => {
            notable(Kind::Partitions, captions::repartitioned(me, &count(partitions, "partition")))
        }
        Notice::Received { partition, records } => {
            minor(Kind::Received, captions::received(me, &count(records, "record"), &partition.0))
        }
        Notice::Compared { with, partitions, differing, .. } => {
            let (peer, partitions) = (&name(with), &count(partitions, "partition"));
            let told = match differing {
                0 => minor(Kind::Compared, captions::roots_equal(me, peer, partitions)),
                n => notable(Kind::Compared, captions::roots_differ(me, peer, n, partitions)),
            };
            told.with(*with)
        }
        Notice::HashesSent { to, hashes } => {
            let text = captions::hashes_sent(me, &name(to), &count(hashes, "hash"));
            minor(Kind::Hashes, text).with(*to)
        }
        Notice::RecordSent { to, key, .. } => {
            let text = captions::record_sent(me, &name(to), &shown(key));
            minor(Kind::RecordSent, text).with(*to).about(key)
        }
        Notice::RecordMended { from, key } => {
            let text = captions::record_repaired(me, &shown(key), &name(from));
            notable(Kind::Mended, text).with(*from).about(key)
        }
        Notice::TreesRebuilt { trees } => {
            notable(Kind::TreesRebuilt, captions::trees_rebuilt(me, &count(trees, "Merkle tree")))
        }
        Notice::Reaped { key, .. } => {
            notable(Kind::Reaped, captions::tombstone_collected(&shown(key))).about(key)
        }
        Notice::Overloaded { key } => {
            notable(Kind::Overloaded, captions::overloaded(me, &shown(key))).about(key)
        }
        Notice::Slices { slices, answers, late } => {
            let (all, bound) =
                (count(answers, "operation"), duration(names.config().admission_p99));
            notable(Kind::Slices, captions::throttles(me, slices, &SLICES, late, &all, &bound))
        }
        Notice::Rests { until } => {
            minor(Kind::Rests, captions::rests(me, &duration(Span(until.0))))
        }
        Notice::Detail(_) | Notice::Greets { .. } => unreachable!("no log keeps it"),
    };
    told.at(id)
}

impl From<Evidence> for LearnedBy {
    fn from(evidence: Evidence) -> LearnedBy {
        match evidence {
            Evidence::Gossip(_) => LearnedBy::Gossip,
            Evidence::OldHeartbeat => LearnedBy::OldHeartbeat,
            Evidence::Timeout => LearnedBy::Timeout,
            Evidence::Probe => LearnedBy::Probe,
            Evidence::Traffic => LearnedBy::Traffic,
            Evidence::Command => LearnedBy::Command,
        }
    }
}
