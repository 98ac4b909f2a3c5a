//! The effects of a call, which the driver carries out.

use super::{Cause, Detail, Message, Notice, PartialChunk, Passes, Reply, Write};
use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId};
use crate::base::pool::Pooled;
use crate::data::version::Record;

/// What a call wants done. Reused: the driver drains it after each call.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    pub writes: Vec<Write>,
    pub sends: Vec<(NodeId, Message)>,
    pub replies: Vec<ClientReply>,
    pub notices: Vec<Notice>,
    pub durability: Durability,
    /// Nobody reads notices, so none are made.
    pub is_unread: bool,
    /// An observer watches, so the notices include every [`Detail`].
    pub is_watched: bool,
    /// For the sender of a chunk, as [`PartialChunk`](super::Control::PartialChunk). If it is lost, the sender repeats
    /// the whole chunk.
    pub partial_chunk: Option<(NodeId, PartialChunk)>,
    /// For a checker. They are recorded only if the driver puts a list here.
    pub passes: Option<Vec<Passes>>,
}

/// What must be durable before a call's sends and replies leave.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Durability {
    /// Its own writes, and all that were written before: the rule.
    #[default]
    Written,
    /// The exception, the write buffer of §6.1: its writes may wait, and be lost in a crash. A
    /// driver that keeps the rule all the same is safe.
    Buffered,
    /// All that was ever written, though the call writes nothing: another is told that something is
    /// durable here.
    Everything,
}

/// A reply, with the client and the request that it is for.
#[derive(Clone, Debug)]
pub struct ClientReply {
    pub client: ClientId,
    pub request: u64,
    pub reply: Pooled<Reply>,
}

impl Outbox {
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn send(&mut self, to: NodeId, message: Message) {
        self.sends.push((to, message));
    }

    /// Tells the onlookers, where there are any.
    #[inline(always)]
    pub fn notice(&mut self, make: impl FnOnce() -> Notice) {
        if !self.is_unread {
            self.notices.push(make());
        }
    }

    /// Tells an observer, if one watches.
    #[inline(always)]
    pub fn detail(&mut self, make: impl FnOnce() -> Detail) {
        if self.is_watched {
            self.push_detail(make());
        }
    }

    #[cold]
    fn push_detail(&mut self, detail: Detail) {
        self.notices.push(Notice::Detail(Box::new(detail)));
    }

    /// Writes the node's replica of a key, or its hint for another node. `None` deletes it.
    #[inline(always)]
    pub fn change(
        &mut self,
        key: &Key,
        hint_for: Option<NodeId>,
        record: Option<Record>,
        cause: &Cause,
    ) {
        self.detail(|| Detail::Changed {
            key: key.clone(),
            hint_for,
            record: record.clone(),
            cause: *cause,
        });
        let key = key.clone();
        self.writes.push(match (hint_for, record) {
            (None, Some(siblings)) => Write::Record { key, siblings },
            (None, None) => Write::RecordGone { key },
            (Some(target), Some(siblings)) => Write::Hint { target, key, siblings },
            (Some(target), None) => Write::HintGone { target, key },
        });
    }

    /// Tells an observer that the node sends its record of a key.
    #[inline(always)]
    pub fn hands_on(&mut self, key: &Key, to: NodeId, cause: Cause) {
        self.detail(|| Detail::HandsOn { key: key.clone(), to, cause });
    }

    /// Removes the notices that no log keeps, once the observer has read them.
    pub fn drop_details(&mut self) {
        self.notices.retain(Notice::is_logged);
    }

    pub fn is_empty(&self) -> bool {
        self.writes.is_empty()
            && self.sends.is_empty()
            && self.replies.is_empty()
            && self.notices.is_empty()
            && self.partial_chunk.is_none()
    }

    pub fn clear(&mut self) {
        self.writes.clear();
        self.sends.clear();
        self.replies.clear();
        self.notices.clear();
        self.partial_chunk = None;
        self.durability = Durability::Written;
    }
}
