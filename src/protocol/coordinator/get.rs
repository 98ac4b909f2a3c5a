//! Counting the answers to a get, and merging what they say (§4.5, §5).
//!
//! R answers make a reply. Then the request stays a little for the stragglers, so that replicas
//! that turn out stale can be brought up to date: read repair.

use smallvec::SmallVec;

use crate::base::id::NodeId;
use crate::data::version::Record;
use crate::protocol::coordinator::tally::{Progress, Tally};
use crate::protocol::coordinator::write_back::WriteBack;
use crate::protocol::message::Replica;

/// What one replica had; "not found" is an answer too.
type Held = Option<Record>;

/// Returns whether a replica had more than tombstones.
#[inline]
pub(crate) fn has_value(held: &Held) -> bool {
    held.as_ref().is_some_and(|record| !record.is_deleted())
}

#[derive(Clone, Debug)]
pub struct GetOp {
    pub tally: Tally,
    merged: Held,
    answers: SmallVec<(NodeId, Held), 4>,
    /// Fallback nodes whose "not found" does not count yet.
    postponed: Vec<NodeId>,
    /// The replicas that have said that they are refilling.
    pub(crate) refilling: Vec<NodeId>,
    /// Whether the client accepts "not found" from fallback nodes alone.
    pub(crate) trusts_fallbacks: bool,
    /// The reply, while blocking read repair holds it back.
    pub(crate) write_back: Option<Box<WriteBack>>,
}

impl GetOp {
    pub fn new(tally: Tally) -> GetOp {
        GetOp {
            tally,
            merged: None,
            answers: SmallVec::new(),
            postponed: Vec::new(),
            refilling: Vec::new(),
            trusts_fallbacks: false,
            write_back: None,
        }
    }

    pub fn on_answer(&mut self, node: NodeId, held: Held) -> Option<(Replica, Progress)> {
        let answered = self.tally.on_answer(node)?;
        if let Some(theirs) = &held {
            match &mut self.merged {
                None => self.merged = held.clone(),
                Some(mine) => _ = mine.join(theirs),
            }
        }
        self.answers.push((node, held));
        Some(answered)
    }

    pub(crate) fn has_value(&self) -> bool {
        has_value(&self.merged)
    }

    /// Returns whether the read has R responses, but has not replied.
    pub(crate) fn is_undecided(&self) -> bool {
        !self.tally.is_client_told() && self.tally.answered() >= self.tally.need()
    }

    /// Returns whether no node has returned the key yet, but a primary replica still may.
    pub(crate) fn may_find_key(&self) -> bool {
        self.merged.is_none() && !self.tally.is_client_told() && self.tally.awaits_primary()
    }

    /// Postpones a fallback node's "not found" while the key may be found. Returns whether it did.
    pub(crate) fn postpone(&mut self, node: NodeId) -> bool {
        let is_fallback = |one: Replica| one.node == node && one.stands_in_for.is_some();
        if !self.may_find_key() || !self.tally.asked().any(is_fallback) {
            return false;
        }
        // It has responded, so its timeout must not call for another node.
        self.tally.on_deadline(node);
        if !self.postponed.contains(&node) {
            self.postponed.push(node);
        }
        true
    }

    /// Removes and returns a node whose response was postponed.
    pub(crate) fn next_postponed(&mut self) -> Option<NodeId> {
        self.postponed.pop()
    }

    /// The node whose answer came first; the coordinator's own copy needs no way to it.
    pub fn fastest(&self) -> Option<NodeId> {
        self.answers.first().map(|&(node, _)| node)
    }

    /// Every version that no other answer covers.
    pub fn merged(&self) -> &Held {
        &self.merged
    }

    /// Returns the nodes that have responded, in that order.
    pub(crate) fn responders(&self) -> impl Iterator<Item = NodeId> {
        self.answers.iter().map(|&(node, _)| node)
    }

    /// Returns the first node whose response had a version that this node's response lacked.
    pub(crate) fn source_for(&self, node: NodeId) -> Option<NodeId> {
        let own = self.answers.iter().find(|(other, _)| *other == node)?.1.as_ref();
        let has = |record: &Record, dot| record.versions().iter().any(|it| it.dot == dot);
        let is_newest = |dot| self.merged.as_ref().is_some_and(|merged| has(merged, dot));
        let is_news = |dot| own.is_none_or(|own| !has(own, dot));
        let mut records =
            self.answers.iter().filter_map(|(from, held)| Some((from, held.as_ref()?)));
        let (source, _) = records.find(|(_, held)| {
            held.versions().iter().any(|it| is_newest(it.dot) && is_news(it.dot))
        })?;
        Some(*source)
    }

    /// Records that the node is sent `record`. Returns whether its response lacked any of it.
    pub(crate) fn repair(&mut self, node: NodeId, record: &Record) -> bool {
        let Some((_, held)) = self.answers.iter_mut().find(|(other, _)| *other == node) else {
            return false;
        };
        let is_stale = held.as_ref().is_none_or(|held| !held.includes(record));
        held.get_or_insert_with(|| record.clone()).join(record);
        is_stale
    }

    /// Every node that has answered has been sent what it missed.
    pub fn on_repaired(&mut self) {
        self.answers.iter_mut().for_each(|(_, held)| *held = self.merged.clone());
    }

    /// Returns the read repairs that are due: each stale node, with the record to send it.
    #[inline]
    pub(crate) fn repairs(&self) -> impl Iterator<Item = (NodeId, Record)> {
        self.stale()
            .filter(|(_, record)| record.fits())
            .map(|(node, record)| (node, record.clone()))
    }

    /// The nodes whose answer misses something, with what to send them.
    pub fn stale(&self) -> impl Iterator<Item = (NodeId, &Record)> {
        self.merged.iter().flat_map(|merged| {
            let is_stale = move |held: &Held| match held {
                None => true,
                Some(held) => !held.is_same(merged) && !held.includes(merged),
            };
            let stale = self.answers.iter().filter(move |(_, held)| is_stale(held));
            stale.map(move |&(node, _)| (node, merged))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::version::{Actor, Clock, Content, Siblings, Version};
    use crate::protocol::config::QuorumRule;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn held(entries: &[(u32, u64)]) -> Held {
        let entry = |&(n, c): &(u32, u64)| (Actor { node: NodeId(n), epoch: 0 }, c);
        let clock = Clock::new(entries.iter().map(entry));
        Some(Siblings::record(Version::new(clock, Content::default().into())))
    }

    fn get(nodes: u32, r: usize) -> GetOp {
        let replicas: Vec<Replica> =
            (0..nodes).map(|n| Replica { node: NodeId(n), stands_in_for: None }).collect();
        GetOp::new(Tally::new(r, QuorumRule::Sloppy, &replicas))
    }

    #[test]
    fn not_found_counts_toward_r() {
        let mut get = get(3, 2);
        get.on_answer(NodeId(0), None);
        let (_, progress) = get.on_answer(NodeId(1), None).expect("it was asked");
        assert_eq!(progress, Progress::Answer);
        assert!(get.merged().is_none() && get.stale().next().is_none());
    }

    #[test]
    fn a_fallback_node_whose_response_is_postponed_does_not_time_out() {
        let mut get = get(2, 2);
        get.tally.ask(Replica { node: NodeId(3), stands_in_for: Some(NodeId(2)) });
        assert!(get.postpone(NodeId(3)));
        assert_eq!((get.tally.on_deadline(NodeId(3)), get.tally.answered()), (None, 0));
    }

    #[test]
    fn the_reply_has_every_version_that_no_other_covers() {
        let mut get = get(3, 3);
        get.on_answer(NodeId(0), held(&[(0, 1)]));
        get.on_answer(NodeId(1), held(&[(0, 2)]));
        get.on_answer(NodeId(2), held(&[(0, 1), (1, 1)]));
        let merged = get.merged().as_ref().expect("something was found");
        assert_eq!(merged.versions().len(), 2);
    }

    #[test]
    fn stale_are_those_who_miss_something_however_late_they_answer() {
        let mut get = get(3, 2);
        get.on_answer(NodeId(0), held(&[(0, 1)]));
        get.on_answer(NodeId(1), held(&[(0, 2)]));
        get.on_answer(NodeId(2), None);
        let stale: Vec<NodeId> = get.stale().map(|(node, _)| node).collect();
        assert_eq!(stale, [NodeId(0), NodeId(2)]);
        get.on_repaired();
        assert!(get.stale().next().is_none());
    }
}
