//! Bringing hints home (§4.6): "upon detecting that A has recovered, D will attempt to deliver
//! the replica to A. Once the transfer succeeds, D may delete the object from its local store".
//!
//! The hint stays until the owner says it has it, so the number of replicas never drops.

use std::collections::VecDeque;

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::store::HintStore;
use crate::data::version::Record;

/// [`Handoff::pick_more`] stops when so many bytes are picked for one target, or on their way.
const BATCH_BYTES: usize = 2 << 20;
/// The most deliveries that are remembered after their hints were sent again.
const REPEATED_MAX: usize = 1_024;

/// What to do with a hint that is picked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Turn {
    Send,
    /// It stays picked until its target's window has room.
    Wait,
    /// It is left to a later scan.
    Skip,
}

/// The deliveries under way.
#[derive(Clone, Debug, Default)]
pub struct Handoff {
    /// Picked by a scan, and not sent yet: at most a batch for each target.
    picked: VecDeque<(NodeId, Key)>,
    /// In the order of their deadlines.
    under_way: VecDeque<Delivery>,
    /// Unanswered in time, and not sent again yet: a late answer still counts. At most one for
    /// each hint.
    overdue: Vec<Delivery>,
    /// Overdue, and sent again since, oldest first. A late acknowledgement counts for these too.
    repeated: VecDeque<Delivery>,
    /// For each target, the last key that [`Handoff::pick_more`] has picked.
    cursors: Map<NodeId, Key>,
    next_sequence: u32,
}

#[derive(Clone, Debug)]
pub struct Delivery {
    pub sequence: u32,
    pub target: NodeId,
    pub key: Key,
    pub siblings: Record,
    pub deadline: Instant,
}

impl Handoff {
    /// Deliveries that are picked, under way or overdue.
    pub fn held(&self) -> usize {
        self.picked.len() + self.under_way.len() + self.overdue.len()
    }

    /// Picks what to deliver: hints for nodes that are back, at most `batch_max` to each, none
    /// that is picked or on its way already.
    ///
    /// The scan continues after the last hint that was picked, and then wraps around. So hints that
    /// their target refuses do not hold up the others.
    pub(crate) fn on_scan(
        &mut self,
        hints: &HintStore,
        is_back: impl Fn(NodeId) -> bool,
        batch_max: usize,
        is_due: &dyn Fn(NodeId, &Key) -> bool,
    ) {
        self.forget_gone(hints);
        for (target, _) in hints.targets().filter(|&(target, _)| is_back(target)) {
            if self.pick_more(hints, target, batch_max, is_due) {
                self.cursors.remove(&target);
                self.pick_more(hints, target, batch_max, is_due);
            }
        }
    }

    /// A hint that went another way is not delivered, however late the answer comes.
    fn forget_gone(&mut self, hints: &HintStore) {
        let is_held = |old: &Delivery| hints.get(old.target, &old.key).is_some();
        self.overdue.retain(is_held);
        self.repeated.retain(is_held);
    }

    /// Picks the next hints for a target, until `batch_max` are picked or on their way. Returns
    /// whether it has passed the last one.
    pub(crate) fn pick_more(
        &mut self,
        hints: &HintStore,
        target: NodeId,
        batch_max: usize,
        is_due: &dyn Fn(NodeId, &Key) -> bool,
    ) -> bool {
        let Some((_, waiting)) = hints.targets().find(|&(other, _)| other == target) else {
            return true;
        };
        let picked = self.picked.iter().filter(|(to, _)| *to == target);
        let sent = self.under_way.iter().filter(|d| d.target == target).map(|d| &d.siblings);
        let (mut count, mut bytes) = (0, 0);
        for record in picked.filter_map(|(_, key)| waiting.get(key)).chain(sent) {
            (count, bytes) = (count + 1, bytes + record.bytes());
        }
        let cursor = self.cursors.get(&target).cloned();
        for (key, record) in waiting.after(cursor.as_ref()) {
            if count >= batch_max || bytes >= BATCH_BYTES {
                return false;
            }
            self.cursors.insert(target, key.clone());
            if is_due(target, key) && !self.has(target, key) {
                self.picked.push_back((target, key.clone()));
                (count, bytes) = (count + 1, bytes + record.bytes());
            }
        }
        true
    }

    /// Returns the first picked hint that `turn` lets go now.
    pub(crate) fn next_in_turn(
        &mut self,
        hints: &HintStore,
        turn: &dyn Fn(NodeId, &Key) -> Turn,
        deadline: Instant,
    ) -> Option<Delivery> {
        let mut at = 0;
        while let Some((target, key)) = self.picked.get(at) {
            let turn = turn(*target, key);
            if turn == Turn::Wait {
                at += 1;
                continue;
            }
            let (target, key) = self.picked.remove(at)?;
            let Some(siblings) = hints.get(target, &key).filter(|_| turn == Turn::Send) else {
                continue;
            };
            let (sequence, siblings) = (self.next_sequence, siblings.clone());
            self.next_sequence = sequence.wrapping_add(1);
            let delivery = Delivery { sequence, target, key, siblings, deadline };
            let is_same = |old: &Delivery| old.target == target && old.key == delivery.key;
            if let Some(earlier) = self.overdue.iter().position(is_same) {
                if self.repeated.len() == REPEATED_MAX {
                    self.repeated.pop_front();
                }
                self.repeated.push_back(self.overdue.swap_remove(earlier));
            }
            self.under_way.push_back(delivery.clone());
            return Some(delivery);
        }
        None
    }

    /// Whether something is picked that is not sent yet.
    pub fn has_picked(&self) -> bool {
        !self.picked.is_empty()
    }

    /// Whether nobody is waited for.
    pub fn is_quiet(&self) -> bool {
        self.under_way.is_empty()
    }

    /// Until when the answer to this delivery is waited for.
    pub fn deadline_of(&self, target: NodeId, sequence: u32) -> Option<Instant> {
        let ours = |d: &&Delivery| d.sequence == sequence && d.target == target;
        let sent = self.under_way.iter().chain(&self.overdue).find(ours)?;
        Some(sent.deadline)
    }

    /// The owner answered. Gives back the delivery, once.
    pub fn on_answer(&mut self, from: NodeId, sequence: u32) -> Option<Delivery> {
        let ours = |d: &Delivery| d.sequence == sequence && d.target == from;
        if let Some(at) = self.under_way.iter().position(ours) {
            return self.under_way.remove(at);
        }
        if let Some(at) = self.overdue.iter().position(ours) {
            return Some(self.overdue.swap_remove(at));
        }
        self.repeated.remove(self.repeated.iter().position(ours)?)
    }

    /// Returns whether this delivery's hint has been sent again since.
    pub(crate) fn was_repeated(&self, sequence: u32) -> bool {
        self.repeated.iter().any(|delivery| delivery.sequence == sequence)
    }

    /// Stops waiting for a delivery, so that a scan can pick its hint again.
    pub(crate) fn abandon(&mut self, sequence: u32) {
        let at = self.under_way.iter().position(|delivery| delivery.sequence == sequence);
        self.overdue.extend(at.and_then(|at| self.under_way.remove(at)));
    }

    /// One delivery whose time is over: its target, silent. The hint waits for the next scan.
    pub fn on_deadline(&mut self, now: Instant) -> Option<NodeId> {
        let overdue = self.under_way.pop_front_if(|delivery| delivery.deadline <= now)?;
        let target = overdue.target;
        self.overdue.push(overdue);
        Some(target)
    }

    pub fn next_deadline(&self) -> Option<Instant> {
        self.under_way.front().map(|delivery| delivery.deadline)
    }

    fn has(&self, target: NodeId, key: &Key) -> bool {
        self.picked.iter().any(|(to, picked)| *to == target && picked == key)
            || self.under_way.iter().any(|d| d.target == target && d.key == *key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::version::{Clock, Content, Siblings, Version};
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    const LATER: Instant = Instant(100);

    fn hints(count: u32) -> HintStore {
        let version = Version::new(Clock::default(), Content::default().into());
        let siblings = Siblings::record(version);
        let mut hints = HintStore::default();
        for n in 0..count {
            hints.merge(NodeId(n % 2), &Key::new(&n.to_be_bytes()), &siblings);
        }
        hints
    }

    fn next(
        handoff: &mut Handoff,
        hints: &HintStore,
        is_back: impl Fn(NodeId) -> bool,
        deadline: Instant,
    ) -> Option<Delivery> {
        let turn = |target, _: &Key| if is_back(target) { Turn::Send } else { Turn::Skip };
        handoff.next_in_turn(hints, &turn, deadline)
    }

    fn scanned(
        handoff: &mut Handoff,
        hints: &HintStore,
        is_back: impl Fn(NodeId) -> bool,
        batch_max: usize,
    ) -> Vec<Delivery> {
        handoff.on_scan(hints, &is_back, batch_max, &|_, _| true);
        std::iter::from_fn(|| next(handoff, hints, &is_back, LATER)).collect()
    }

    #[test]
    fn only_hints_of_nodes_that_are_back_go_out_and_each_once() {
        let (hints, mut handoff) = (hints(6), Handoff::default());
        let picked = scanned(&mut handoff, &hints, |node| node == NodeId(1), 64);
        assert_eq!(picked.len(), 3);
        assert!(picked.iter().all(|delivery| delivery.target == NodeId(1)));
        assert!(scanned(&mut handoff, &hints, |node| node == NodeId(1), 64).is_empty());
    }

    #[test]
    fn a_batch_has_a_limit_and_the_rest_waits_its_turn() {
        let (hints, mut handoff) = (hints(10), Handoff::default());
        assert_eq!(scanned(&mut handoff, &hints, |_| true, 2).len(), 4, "two to each node");
        assert!(scanned(&mut handoff, &hints, |_| true, 2).is_empty());
        assert!(handoff.on_answer(NodeId(0), 0).is_some());
        assert!(handoff.on_answer(NodeId(0), 0).is_none(), "a repeated answer means nothing");
        assert_eq!(scanned(&mut handoff, &hints, |_| true, 2).len(), 1);
    }

    #[test]
    fn a_delivery_is_overdue_at_its_deadline_and_a_late_answer_still_counts() {
        let (hints, mut handoff) = (hints(2), Handoff::default());
        let sent = scanned(&mut handoff, &hints, |_| true, 64);
        assert!(handoff.on_deadline(Instant(99)).is_none());
        assert!(handoff.on_deadline(LATER).is_some() && handoff.on_deadline(LATER).is_some());
        assert_eq!(handoff.next_deadline(), None);
        assert!(handoff.on_answer(sent[0].target, sent[0].sequence).is_some());
        assert_eq!(scanned(&mut handoff, &hints, |_| true, 64).len(), 2, "sent once more");
        assert!(handoff.on_answer(sent[1].target, sent[1].sequence).is_some(), "the first attempt");
    }

    #[test]
    fn what_is_picked_under_way_and_overdue_is_held_as_long_as_its_hint_is_there() {
        let (mut hints, mut handoff) = (hints(6), Handoff::default());
        handoff.on_scan(&hints, |_| true, 2, &|_, _| true);
        assert_eq!(handoff.held(), 4, "picked");
        let late = next(&mut handoff, &hints, |_| true, Instant(50)).expect("four are picked");
        next(&mut handoff, &hints, |_| true, LATER).expect("four are picked");
        assert_eq!(handoff.on_deadline(Instant(50)), Some(late.target));
        assert_eq!(handoff.held(), 4, "two are picked, one is under way, one is overdue");
        hints.remove(late.target, &late.key);
        handoff.on_scan(&hints, |_| false, 2, &|_, _| true);
        assert_eq!(handoff.held(), 3, "the hint went another way");
    }

    #[test]
    fn a_node_waits_for_the_answers_of_what_it_sent_and_for_no_others() {
        let (hints, mut handoff) = (hints(4), Handoff::default());
        assert!(handoff.is_quiet() && !handoff.has_picked());
        assert_eq!(handoff.next_deadline(), None);
        handoff.on_scan(&hints, |_| true, 1, &|_, _| true);
        assert!(handoff.is_quiet() && handoff.has_picked());
        let first = next(&mut handoff, &hints, |_| true, Instant(50)).expect("two are picked");
        let second = next(&mut handoff, &hints, |_| true, LATER).expect("two are picked");
        assert!(!handoff.is_quiet() && !handoff.has_picked());
        assert_eq!(handoff.next_deadline(), Some(Instant(50)));
        assert_eq!(handoff.deadline_of(first.target, first.sequence), Some(Instant(50)));
        assert_eq!(handoff.deadline_of(second.target, second.sequence), Some(LATER));
        assert_eq!(handoff.deadline_of(first.target, second.sequence), None, "another's number");
        handoff.on_deadline(Instant(50));
        assert_eq!(handoff.deadline_of(first.target, first.sequence), Some(Instant(50)), "late");
    }

    #[test]
    fn a_hint_sent_anew_supersedes_its_own_late_delivery_alone() {
        let (hints, mut handoff) = (hints(6), Handoff::default());
        let sent = scanned(&mut handoff, &hints, |_| true, 64);
        sent.iter().for_each(|_| assert!(handoff.on_deadline(LATER).is_some()));
        handoff.on_scan(&hints, |_| true, 64, &|_, _| true);
        let anew = next(&mut handoff, &hints, |_| true, LATER).expect("all are picked anew");
        let still = |old: &&Delivery| handoff.deadline_of(old.target, old.sequence).is_some();
        let late: Vec<&Delivery> = sent.iter().filter(still).collect();
        assert_eq!(late.len(), 5, "of the same node and of others");
        assert!(late.iter().all(|old| (old.target, &old.key) != (anew.target, &anew.key)));
    }

    #[test]
    fn the_same_key_is_delivered_to_each_node_that_has_a_hint_for_it() {
        let version = Version::new(Clock::default(), Content::default().into());
        let (siblings, key) = (Siblings::record(version), Key::new(b"cart"));
        let (mut hints, mut handoff) = (HintStore::default(), Handoff::default());
        (0..2).for_each(|node| drop(hints.merge(NodeId(node), &key, &siblings)));
        handoff.on_scan(&hints, |node| node == NodeId(0), 64, &|_, _| true);
        handoff.on_scan(&hints, |_| true, 64, &|_, _| true);
        let picked: Vec<NodeId> = handoff.picked.iter().map(|&(target, _)| target).collect();
        assert_eq!(picked, [NodeId(0), NodeId(1)], "one picked does not stand for the other");
        next(&mut handoff, &hints, |_| true, LATER).expect("two are picked");
        next(&mut handoff, &hints, |_| true, LATER).expect("two are picked");
        handoff.on_answer(NodeId(1), 1).expect("it was sent");
        assert_eq!(scanned(&mut handoff, &hints, |_| true, 64).len(), 1, "nor one under way");
    }

    #[test]
    fn what_is_picked_waits_until_it_is_asked_for_and_is_not_picked_twice() {
        let (mut hints, mut handoff) = (hints(6), Handoff::default());
        handoff.on_scan(&hints, |_| true, 2, &|_, _| true);
        handoff.on_scan(&hints, |_| true, 2, &|_, _| true);
        let first = next(&mut handoff, &hints, |_| true, LATER).expect("four are picked");
        assert!(!handoff.is_quiet());
        hints.remove(first.target, &handoff.picked[0].1.clone());
        assert!(next(&mut handoff, &hints, |node| node == first.target, LATER).is_none());
        assert!(handoff.picked.is_empty(), "one is gone, two are for a node that is down again");
        handoff.on_scan(&hints, |_| true, 2, &|_, _| true);
        assert_eq!(handoff.picked.len(), 1 + 2, "one is on its way");
    }
}
