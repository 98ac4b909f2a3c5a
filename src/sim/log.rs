//! The one event log: everything that is drawn, said or checked comes from here.
//!
//! Each event has its cause's id. The log is a bounded window; earlier events come back by replay
//! from a checkpoint. It never changes what happens.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId};
use crate::base::time::Instant;
use crate::describe::kind::MessageKind;
use crate::protocol::message::Notice;
use crate::sim::network::Loss;
use crate::sim::verbs::Command;

/// An event of a run, with its time and its cause.
#[derive(Debug)]
pub struct LogEvent {
    pub id: u64,
    pub at: Instant,
    pub cause: Option<u64>,
    pub what: What,
}

/// The kind and the details of a logged event.
#[derive(Debug)]
pub enum What {
    Sent(Hop),
    Delivered(Hop),
    Lost {
        hop: Hop,
        why: Loss,
    },
    /// A node's timer came due.
    Woke {
        node: NodeId,
    },
    /// A client's request reached its node; nobody, when none was up.
    Asked {
        op: usize,
    },
    Answered {
        op: usize,
    },
    /// A client asks a node for its view of the ring: its poll was due, or its own view is stale.
    Polled {
        client: ClientId,
        node: NodeId,
        why: Option<Staleness>,
    },
    /// A crash took so many writes that had been answered before they were durable (§6.1).
    BufferLost {
        node: NodeId,
        writes: u64,
    },
    /// A flush failed: the node's process ends.
    DiskFailed {
        node: NodeId,
    },
    Did(Rc<Command>),
    Noticed {
        node: NodeId,
        notice: Notice,
    },
    /// A command found nothing to do.
    Idle {
        why: String,
    },
    Expected {
        index: usize,
        ok: bool,
    },
}

/// What shows a client that its view of the ring is stale; each names the node that it asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Staleness {
    /// It cannot be reached, or does not answer.
    Silent(NodeId),
    /// It belongs to the ring no more.
    NoMember(NodeId),
    /// It is no home of the key: it had to ask others before it could answer.
    NoHome(NodeId),
}

/// A message between two nodes, without what it carries.
#[derive(Debug)]
pub struct Hop {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: MessageKind,
    pub key: Option<Key>,
    /// Whom a hint is for.
    pub hint_for: Option<NodeId>,
    /// The operation that it belongs to.
    pub op: Option<usize>,
    /// It answers that what was brought, offered or asked is not taken, or not agreed to.
    pub is_refusal: bool,
}

/// How many events the window holds, about.
pub const WINDOW: usize = 20_000;
const CHUNK: usize = 500;

/// Events in chunks that checkpoints share: one that is shared is never added to.
#[derive(Clone, Debug, Default)]
pub struct Log {
    chunks: VecDeque<Rc<Vec<LogEvent>>>,
    /// In all chunks together.
    held: usize,
    next_id: u64,
    is_kept: bool,
    forgets_nothing: bool,
}

impl Log {
    /// A log that numbers events and keeps a window of them, or, for runs that nobody looks at,
    /// only numbers them.
    pub fn new(is_kept: bool) -> Log {
        Log { is_kept, ..Log::default() }
    }

    pub fn next_id(&self) -> u64 {
        self.next_id
    }

    /// How many events the window holds now.
    pub fn len(&self) -> usize {
        self.held
    }

    pub fn is_empty(&self) -> bool {
        self.held == 0
    }

    pub fn is_kept(&self) -> bool {
        self.is_kept
    }

    /// Starts to keep events, in a log that has only numbered them so far.
    pub fn keep(&mut self) {
        self.is_kept = true;
    }

    /// From now on its window grows: for a part of a run that is played again to be asked about.
    pub fn forget_nothing(&mut self) {
        self.forgets_nothing = true;
    }

    /// Numbers the event; `what` is built only when the log is kept.
    pub fn add(&mut self, at: Instant, cause: Option<u64>, what: impl FnOnce() -> What) -> u64 {
        let id = self.next_id;
        self.next_id += 1;
        if self.is_kept {
            self.push(LogEvent { id, at, cause, what: what() });
        }
        id
    }

    /// Apart from what builds the event, which is another closure each time: one copy is enough.
    #[inline(never)]
    fn push(&mut self, event: LogEvent) {
        self.held += 1;
        match self.chunks.back_mut().and_then(Rc::get_mut) {
            Some(chunk) if chunk.len() < CHUNK => chunk.push(event),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK);
                chunk.push(event);
                self.chunks.push_back(Rc::new(chunk));
            }
        }
        while self.held > WINDOW && !self.forgets_nothing {
            self.held -= self.chunks.pop_front().map_or(self.held, |oldest| oldest.len());
        }
    }

    /// The events still in the window whose id is at least `from`, oldest first.
    pub fn since(&self, from: u64) -> impl Iterator<Item = &LogEvent> {
        let is_past =
            move |chunk: &&Rc<Vec<LogEvent>>| chunk.last().is_some_and(|event| event.id < from);
        let chunks = self.chunks.iter().skip_while(is_past);
        chunks.flat_map(|chunk| chunk.iter()).skip_while(move |event| event.id < from)
    }

    /// The newest first.
    pub fn newest(&self) -> impl Iterator<Item = &LogEvent> {
        self.chunks.iter().rev().flat_map(|chunk| chunk.iter().rev())
    }

    pub fn get(&self, id: u64) -> Option<&LogEvent> {
        self.since(id).next().filter(|event| event.id == id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn filled(count: u64) -> Log {
        let mut log = Log::new(true);
        for n in 0..count {
            log.add(Instant(n), None, || What::Woke { node: NodeId(0) });
        }
        log
    }

    #[test]
    fn the_window_is_bounded_and_ids_go_on() {
        let log = filled(WINDOW as u64 + 5_000);
        let kept = log.newest().count();
        assert!((WINDOW - CHUNK..=WINDOW).contains(&kept), "{kept}");
        assert_eq!(log.newest().next().map(|event| event.id), Some(WINDOW as u64 + 4_999));
    }

    #[test]
    fn a_copy_and_its_original_go_on_apart() {
        let mut log = filled(700);
        let mut copy = log.clone();
        log.add(Instant(700), None, || What::Woke { node: NodeId(1) });
        copy.add(Instant(999), None, || What::Woke { node: NodeId(2) });
        assert_eq!(log.get(700).map(|event| event.at), Some(Instant(700)));
        assert_eq!(copy.get(700).map(|event| event.at), Some(Instant(999)));
        assert_eq!((log.since(0).count(), copy.since(0).count()), (701, 701));
    }

    #[test]
    fn an_event_is_found_by_its_id_while_it_is_in_the_window() {
        let log = filled(1_200);
        assert_eq!(log.get(777).map(|event| event.at), Some(Instant(777)));
        assert!(log.get(1_200).is_none());
        assert_eq!(log.since(1_198).count(), 2);
    }

    #[test]
    fn a_log_that_is_not_kept_only_numbers() {
        let mut log = Log::new(false);
        log.add(Instant(1), None, || unreachable!("nobody looks"));
        assert_eq!((log.next_id(), log.newest().count()), (1, 0));
    }
}
