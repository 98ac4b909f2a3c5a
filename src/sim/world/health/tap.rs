//! Collects what a replay needs to know of one event, and the log does not keep.

use super::gossip_tap::GossipTap;
use crate::api::traces::ReturnedItem;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::Version;
use crate::node::NodeView;
use crate::protocol::message::{Detail, Input, Message, Notice, Outbox};

/// The replay empties it after each event.
#[derive(Clone, Debug, Default)]
pub(in crate::sim::world) struct Tap {
    pub handled: Vec<Handled>,
    /// The number of a stale read, and a due write that it lacks.
    pub lacking: Vec<(u64, Version)>,
    /// The number of a read, and a stored version that the writers of its versions never saw.
    pub unseen: Vec<(u64, Version)>,
    /// Each with the time at which the read that found it began.
    pub returned: Vec<(Instant, ReturnedItem)>,
    pub gossip: Option<Box<GossipTap>>,
}

/// An input that a node has handled.
#[derive(Clone, Debug)]
pub(in crate::sim::world) struct Handled {
    pub node: NodeId,
    /// The sender and the message, if the input was one.
    pub received: Option<(NodeId, Message)>,
    pub details: Vec<Detail>,
}

impl Tap {
    pub fn on_input(&mut self, node: NodeId, input: &Input) {
        if let Some(gossip) = &mut self.gossip {
            gossip.on_input(node, input);
        }
        let received = match input {
            Input::Receive { from, message } => Some((*from, message.clone())),
            _ => None,
        };
        self.handled.push(Handled { node, received, details: Vec::new() });
    }

    pub fn on_output(&mut self, node: NodeId, at: Instant, out: &Outbox, view: NodeView<'_>) {
        if let Some(gossip) = &mut self.gossip {
            gossip.on_output(node, at, out, view);
        }
        if let Some(handled) = self.handled.last_mut() {
            handled.details.extend(out.notices.iter().filter_map(Notice::detail).cloned());
        }
    }

    pub fn clear(&mut self) {
        self.handled.clear();
        self.lacking.clear();
        self.unseen.clear();
        self.returned.clear();
        self.gossip.iter_mut().for_each(|gossip| gossip.reports.clear());
    }
}
