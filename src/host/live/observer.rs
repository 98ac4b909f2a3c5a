//! What an observer asks of a host. None of it reaches the node.

use super::Host;
use crate::api::gossip::GossipReport;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::host::trace::{Excerpt, LEASE, Trace, excerpts};
use crate::protocol::config::QuorumRule;
use crate::protocol::message::{ClientReply, Message, Notice, Origin};

impl Host {
    /// Records the node's steps for the next few seconds. `kind_of` classifies messages.
    pub(crate) fn watch(&mut self, now: Instant, key: Option<&Key>, kind_of: fn(&Message) -> u8) {
        self.trace.get_or_insert_with(|| Box::new(Trace::new(now, kind_of))).renew(now, key);
    }

    /// Returns what the node has learned about the others, from an event on. It records the
    /// heartbeats of `about` for the next few seconds.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn follow_gossip(
        &mut self,
        now: Instant,
        about: &[u32],
        from: u64,
        has_tables: bool,
    ) -> GossipReport {
        for &node in about {
            self.gossip.watch(NodeId(node), now, now + LEASE, self.node.view());
        }
        self.gossip.report(now, from, has_tables, self.node.view(), &self.start.config)
    }

    /// Returns the trace, unless nobody has watched lately.
    pub(crate) fn trace(&self) -> Option<&Trace> {
        self.trace.as_deref()
    }

    /// Records replies that the driver is about to deliver.
    pub(crate) fn trace_replies(&mut self, now: Instant, replies: &[ClientReply]) {
        if let Some(trace) = &mut self.trace {
            replies.iter().for_each(|reply| trace.on_reply(now, reply));
        }
    }

    /// Returns the node's replica of a key, and its hinted replicas.
    pub(crate) fn copies(&self, key: &Key) -> Vec<Excerpt> {
        excerpts(self.keeping.stored(), key)
    }

    /// Returns the nodes that made up the quorum of a recent request, in the order of their
    /// responses.
    pub(crate) fn quorum_of(&self, number: u64) -> Vec<NodeId> {
        let mut notices = self.notices.iter().map(|(.., notice)| notice);
        let begun = notices.find_map(|notice| match *notice {
            Notice::Coordinates {
                origin: Origin::Client { request: own, .. },
                request,
                need,
                ..
            } if own == number => Some((request, need)),
            _ => None,
        });
        let Some((id, need)) = begun else { return Vec::new() };
        let is_sloppy = self.start.config.quorum == QuorumRule::Sloppy;
        let counted = notices.filter_map(|notice| match *notice {
            Notice::Acknowledged { request, replica } if request == id => {
                (is_sloppy || replica.stands_in_for.is_none()).then_some(replica.node)
            }
            _ => None,
        });
        counted.take(need as usize).collect()
    }

    /// Returns how many client requests the node has received since it started.
    pub(crate) fn requests(&self) -> u64 {
        self.next_request
    }
}
