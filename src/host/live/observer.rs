//! What an observer asks of a host. None of it reaches the node.

use super::Host;
use crate::api::gossip::GossipReport;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::gossip_log::Detail;
use crate::host::trace::{LEASE, Trace, copies};
use crate::observer::event::Held;
use crate::protocol::config::QuorumRule;
use crate::protocol::message::{ClientReply, Notice, Origin};

impl Host {
    /// Records the node's steps for the next few seconds.
    pub(crate) fn watch(&mut self, now: Instant, keys: &[Key]) {
        self.trace.get_or_insert_with(|| Box::new(Trace::new(now))).renew(now, keys);
    }

    /// Tells observers what the sender of the latest request calls it and its client.
    pub(crate) fn label_request(&mut self, number: u64, client: Option<String>, tag: Option<u32>) {
        if let Some(trace) = &mut self.trace {
            trace.label(number, client, tag);
        }
    }

    /// Returns what the node has learned about the others, from an event on. It records the
    /// heartbeats of `about` for the next few seconds.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn follow_gossip(
        &mut self,
        now: Instant,
        about: &[u32],
        from: u64,
        detail: Detail,
    ) -> GossipReport {
        for &node in about {
            self.gossip.watch(NodeId(node), now, now + LEASE, self.node.view());
        }
        self.gossip.report(now, from, detail, self.node.view(), &self.start.config)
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
    pub(crate) fn copies(&self, key: &Key) -> Vec<Held> {
        copies(self.keeping.stored(), key)
    }

    /// Returns the first keys after `after` of which the node has a replica or a hint.
    pub(crate) fn keys_after(&self, after: Option<&Key>, count: usize) -> Vec<Key> {
        let stored = self.keeping.stored();
        let hints = stored.hints.targets().flat_map(|(_, hints)| hints.keys());
        let all = stored.records.iter().map(|(key, _)| key).chain(hints);
        let mut first = Map::default();
        for key in all.filter(|&key| after.is_none_or(|after| key > after)) {
            first.insert(key.clone(), ());
            if first.len() > count {
                first.pop_last();
            }
        }
        first.keys().cloned().collect()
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
