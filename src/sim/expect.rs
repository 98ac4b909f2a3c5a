//! Questions to a world, as data. An answer never changes what happens.

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::sim::counters::Counters;
use crate::sim::grammar::questions::StatusWord;
use crate::sim::op::OpKind;

/// A condition on the state of a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Predicate {
    All(Vec<Predicate>),
    Any(Vec<Predicate>),
    Not(Box<Predicate>),
    /// How the client's operation ended.
    Outcome {
        op: WhichOp,
        is: Ending,
    },
    /// A get returned exactly this one value; a put carried it.
    Value {
        op: WhichOp,
        equals: Vec<u8>,
    },
    /// How many versions, none covering another, live replica stores hold of a key.
    SiblingsOfKey {
        key: Key,
        count: u64,
    },
    /// How many versions an operation brought back.
    SiblingsOfOp {
        op: WhichOp,
        count: u64,
    },
    /// How many hints there are, of one holder or for one node where they are named.
    Hints {
        holder: Option<NodeId>,
        target: Option<NodeId>,
        count: u64,
    },
    /// Exactly these live nodes hold the key.
    Replicas {
        key: Key,
        on: Vec<NodeId>,
    },
    Converged,
    /// Whom a node, or every live node, believes to be a member.
    Members {
        node: Option<NodeId>,
        equals: Vec<NodeId>,
    },
    Suspects {
        node: NodeId,
        whom: NodeId,
        is: bool,
    },
    /// How many keys a node, or every live node, holds as a replica.
    Keys {
        node: Option<NodeId>,
        at_least: Option<u64>,
        at_most: Option<u64>,
    },
    /// No acknowledged write of this key, or of any key, is lost.
    Kept {
        key: Option<Key>,
    },
    Counter {
        name: String,
        /// What it had counted before; 0 where the whole run counts.
        since: u64,
        at_least: Option<u64>,
        at_most: Option<u64>,
        equals: Option<u64>,
    },
    /// How long the reads, or the writes, of loads waited for their answers so far.
    Latency {
        of_reads: bool,
        figure: Figure,
        at_least: Option<Span>,
        at_most: Option<Span>,
    },
    /// Whether every invariant that always holds has held so far.
    Invariants {
        ok: bool,
    },
    /// Whether the requests for a key are linearizable so far. An undecided history fails both.
    Linearizable {
        key: Key,
        is: bool,
    },
    /// The ring's status, as the health monitor reports it.
    Status {
        is: StatusWord,
    },
}

/// Which operation of a client is meant.
#[derive(Clone, Debug, PartialEq)]
pub enum WhichOp {
    Named(String),
    /// The newest of its kind, where a key is named of that key, after the first `since` ones.
    Newest {
        kind: OpKind,
        key: Option<Key>,
        since: usize,
    },
}

/// A name that no node has yet: a person may still add one.
pub const NOBODY: NodeId = NodeId(u32::MAX);

impl Predicate {
    /// The nodes that it names; those of its parts are theirs.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Predicate::Hints { holder, target, .. } => {
                holder.iter().chain(target).copied().collect()
            }
            Predicate::Replicas { on, .. } => on.clone(),
            Predicate::Members { node, equals } => node.iter().chain(equals).copied().collect(),
            Predicate::Suspects { node, whom, .. } => vec![*node, *whom],
            Predicate::Keys { node, .. } => node.iter().copied().collect(),
            _ => Vec::new(),
        }
    }

    /// Whether an answer takes a look at all that every node holds or believes.
    pub fn is_costly(&self) -> bool {
        match self {
            Predicate::All(parts) | Predicate::Any(parts) => parts.iter().any(Predicate::is_costly),
            Predicate::Not(inner) => inner.is_costly(),
            Predicate::Converged | Predicate::Members { .. } | Predicate::Invariants { .. } => true,
            Predicate::Linearizable { .. } | Predicate::Status { .. } => true,
            _ => false,
        }
    }

    /// Returns whether it, or any part of it, asks for the ring's status.
    pub(crate) fn is_about_status(&self) -> bool {
        self.has_part(|part| matches!(part, Predicate::Status { .. }))
    }

    /// Returns whether it, or any part of it, asks about the invariants of every key.
    pub(crate) fn is_about_all_keys(&self) -> bool {
        self.has_part(|it| {
            matches!(it, Predicate::Invariants { .. } | Predicate::Kept { key: None })
        })
    }

    fn has_part(&self, is_wanted: fn(&Predicate) -> bool) -> bool {
        match self {
            Predicate::All(parts) | Predicate::Any(parts) => {
                parts.iter().any(|part| part.has_part(is_wanted))
            }
            Predicate::Not(inner) => inner.has_part(is_wanted),
            _ => is_wanted(self),
        }
    }

    /// Returns the keys whose linearizability it, or any part of it, asks about.
    pub(crate) fn checked_keys(&self) -> Vec<&Key> {
        match self {
            Predicate::All(parts) | Predicate::Any(parts) => {
                parts.iter().flat_map(Predicate::checked_keys).collect()
            }
            Predicate::Not(inner) => inner.checked_keys(),
            Predicate::Linearizable { key, .. } => vec![key],
            _ => Vec::new(),
        }
    }
}

/// What can come of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Ok,
    Refused,
    Timeout,
}

/// What is told of many latencies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    Mean,
    P99,
    P999,
}

/// Where a step began: its questions count from there.
#[derive(Clone, Debug, Default)]
pub struct Since {
    /// The operations that had begun.
    pub ops: usize,
    pub counters: Counters,
}
