//! A client's operation as the client, and the onlooker, see it.

use smallvec::SmallVec;

use crate::api::outcomes::RequestOutcome;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::{Content, Context, Dot, Version, version_id};
use crate::protocol::config::QuorumRule;
use crate::protocol::message::Replica;

/// A client's operation, and its outcome so far.
#[derive(Clone, Debug)]
pub struct OpRecord {
    pub name: String,
    /// The name of the client, for display only.
    pub client: Option<String>,
    pub kind: OpKind,
    pub key: Key,
    /// The node that the client talked to; none when nobody was up.
    pub via: Option<NodeId>,
    pub coordinator: Option<NodeId>,
    /// The operation whose context was handed back.
    pub context_of: Option<String>,
    /// What a put carried.
    pub value: Option<Vec<u8>>,
    pub metadata: Vec<(String, String)>,
    /// The dot that each coordinator of a write has given it.
    pub dots: SmallVec<Dot, 1>,
    /// The answers that R or W asked for.
    pub need: u32,
    pub started: Instant,
    /// The event of the log with which it began.
    pub asked: u64,
    pub finished: Option<Instant>,
    pub outcome: Outcome,
    /// Whether it has failed without a word from `via`, which was down or did not respond in time.
    pub is_unanswered: bool,
    /// Of a put the version it made; of a get what it returned.
    pub versions: Vec<Version>,
    /// A get that misses a version acknowledged before it began: onlookers know, no node does.
    pub is_stale: bool,
    /// What the answer hands back for the next put.
    pub context: Option<Context>,
    /// Every replica that acknowledged, in the order of arrival.
    pub acknowledged: Vec<Acknowledged>,
}

impl OpRecord {
    /// Returns the ids of the versions that a write has made, whether or not it was acknowledged.
    pub fn made(&self) -> impl Iterator<Item = u64> {
        let content = Content {
            value: self.value.as_deref().unwrap_or_default().into(),
            metadata: self.metadata.clone(),
            is_tombstone: self.kind == OpKind::Delete,
        };
        self.dots.iter().map(move |&dot| version_id(dot, &content))
    }

    /// For how many homes its coordinator has a copy, of the W that it was answered with: that of a
    /// home and that of who stands in for it become one, when the hint goes home (D28).
    pub fn copies(&self, by: NodeId) -> usize {
        let mut homes: Vec<NodeId> = Vec::new();
        for Acknowledged { replica, .. } in self.acknowledged.iter().filter(|one| one.to == by) {
            let home = replica.stands_in_for.unwrap_or(replica.node);
            if !homes.contains(&home) {
                homes.push(home);
            }
        }
        homes.len().clamp(1, self.need as usize)
    }

    /// Returns the nodes whose responses formed the quorum, or nothing if there is none yet.
    ///
    /// Later responses are left out, and so are those of fallback nodes if `rule` ignores them.
    pub fn quorum(&self, rule: QuorumRule) -> Vec<Replica> {
        let in_time = |one: &&Acknowledged| self.finished.is_none_or(|end| one.at <= end);
        let counts =
            |one: &&Acknowledged| rule.counts_stand_ins() || one.replica.stands_in_for.is_none();
        let formed_at = |coordinator: NodeId| {
            let mut quorum: Vec<Replica> = Vec::new();
            for one in self.acknowledged.iter().filter(in_time).filter(counts) {
                if one.to == coordinator && quorum.iter().all(|it| it.node != one.replica.node) {
                    quorum.push(one.replica);
                }
                if quorum.len() == self.need as usize {
                    return Some(quorum);
                }
            }
            None
        };
        // A write that was forwarded twice has two coordinators.
        let coordinators = self.acknowledged.iter().map(|one| one.to);
        self.coordinator.into_iter().chain(coordinators).find_map(formed_at).unwrap_or_default()
    }

    /// Returns the outcome of a request that has finished.
    pub(crate) fn result(&self) -> RequestOutcome {
        match (&self.outcome, self.kind) {
            (Outcome::Ok, OpKind::Get) => {
                RequestOutcome::of_read(self.is_stale, self.versions.len())
            }
            (Outcome::Ok, _) => RequestOutcome::Current,
            _ => RequestOutcome::Failed,
        }
    }

    /// An operation that begins now, and has heard nothing yet.
    pub fn begun(name: String, kind: OpKind, key: Key, need: u32, started: Instant) -> OpRecord {
        OpRecord {
            name,
            client: None,
            kind,
            key,
            via: None,
            coordinator: None,
            context_of: None,
            value: None,
            metadata: Vec::new(),
            dots: SmallVec::new(),
            need,
            started,
            asked: 0,
            finished: None,
            outcome: Outcome::Pending,
            is_unanswered: false,
            versions: Vec::new(),
            is_stale: false,
            context: None,
            acknowledged: Vec::new(),
        }
    }
}

/// The kind of a client operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpKind {
    Put,
    Get,
    /// A put of a tombstone.
    Delete,
}

impl OpKind {
    /// As a scenario writes it.
    pub fn word(self) -> &'static str {
        match self {
            OpKind::Put => "put",
            OpKind::Get => "get",
            OpKind::Delete => "delete",
        }
    }
}

/// How a client operation has ended, if it has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// No answer yet.
    Pending,
    Ok,
    /// Definite: it never took effect.
    Refused(String),
    /// Indefinite: it may have taken effect.
    Timeout(String),
}

/// A replica's response that a coordinator has counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Acknowledged {
    pub replica: Replica,
    /// To whom: two nodes may have coordinated the request.
    pub to: NodeId,
    pub at: Instant,
}
