//! Who was asked, who answered, and whether that is enough.

use smallvec::SmallVec;

use crate::base::id::NodeId;
use crate::protocol::config::QuorumRule;
use crate::protocol::message::Replica;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Waiting,
    Answered,
    /// No answer in time; one that comes late still counts.
    Silent,
    Refused,
    /// It does not have the key, but may have lost it.
    Refilling,
}

impl Standing {
    fn is_open(self) -> bool {
        matches!(self, Standing::Waiting | Standing::Silent)
    }
}

#[derive(Clone, Debug)]
pub struct Tally {
    need: usize,
    /// Whether what a stand-in answers counts.
    counts_stand_ins: bool,
    answered: usize,
    asked: SmallVec<(Replica, Standing), 4>,
}

impl Tally {
    pub fn new(need: usize, rule: QuorumRule, replicas: &[Replica]) -> Tally {
        let asked = replicas.iter().map(|&replica| (replica, Standing::Waiting)).collect();
        let counts_stand_ins = rule.counts_stand_ins();
        Tally { need, counts_stand_ins, answered: 0, asked }
    }

    pub fn need(&self) -> usize {
        self.need
    }

    /// How many answers count so far.
    pub fn answered(&self) -> usize {
        self.answered
    }

    /// Returns whether R or W responses count.
    pub fn has_quorum(&self) -> bool {
        self.answered >= self.need
    }

    /// Counts the primary replicas that have answered, except for the `ignored`.
    pub(crate) fn answered_primaries(&self, ignored: &[NodeId]) -> usize {
        let answered = self.asked.iter().filter(|(_, standing)| *standing == Standing::Answered);
        let is_counted =
            |one: &Replica| one.stands_in_for.is_none() && !ignored.contains(&one.node);
        answered.filter(|(one, _)| is_counted(one)).count()
    }

    /// One more node is asked, in place of one that is silent or refused.
    pub fn ask(&mut self, replica: Replica) {
        self.asked.push((replica, Standing::Waiting));
    }

    pub fn asked(&self) -> impl Iterator<Item = Replica> + '_ {
        self.asked.iter().map(|&(replica, _)| replica)
    }

    pub fn is_asked(&self, node: NodeId) -> bool {
        self.asked().any(|replica| replica.node == node)
    }

    /// Whether every node asked has answered: nothing more can come.
    pub fn is_unanimous(&self) -> bool {
        self.asked.iter().all(|&(_, standing)| standing == Standing::Answered)
    }

    /// Returns whether a node that was asked has not responded yet.
    pub(crate) fn may_get_answer(&self) -> bool {
        self.asked.iter().any(|&(_, standing)| standing.is_open())
    }

    /// Returns whether a primary replica that was asked has not responded yet.
    pub(crate) fn awaits_primary(&self) -> bool {
        self.awaited_primaries().next().is_some()
    }

    pub(crate) fn awaited_primaries(&self) -> impl Iterator<Item = NodeId> {
        let open = self.asked.iter().filter(|(_, standing)| standing.is_open());
        open.filter(|(one, _)| one.stands_in_for.is_none()).map(|(one, _)| one.node)
    }

    /// Whether every node asked has refused: nothing was done, and nothing more can come.
    pub fn is_refused_by_all(&self) -> bool {
        self.asked.iter().all(|&(_, standing)| standing == Standing::Refused)
    }

    /// Counts a response, and returns its replica, unless that was never asked or has responded.
    pub fn on_answer(&mut self, node: NodeId) -> Option<Replica> {
        let replica = self.turn(node, Standing::Answered, |was| was != Standing::Answered)?;
        self.answered += usize::from(self.counts_stand_ins || replica.stands_in_for.is_none());
        Some(replica)
    }

    /// Stops counting a replica's answer, because the node has turned out to be no replica.
    pub(crate) fn withdraw(&mut self, node: NodeId) -> Option<Replica> {
        let replica = self.turn(node, Standing::Refused, |was| was == Standing::Answered)?;
        self.answered -= usize::from(self.counts_stand_ins || replica.stands_in_for.is_none());
        Some(replica)
    }

    /// Stops waiting for a replica whose answer does not count yet.
    pub fn on_refilling(&mut self, node: NodeId) {
        self.turn(node, Standing::Refilling, Standing::is_open);
    }

    /// Returns a replica whose answer has not been counted because it is refilling.
    pub fn refilling(&self) -> Option<NodeId> {
        let found = self.asked.iter().find(|(_, standing)| *standing == Standing::Refilling);
        found.map(|(replica, _)| replica.node)
    }

    /// Returns whether the node has responded, whether or not its answer counts.
    pub fn has_responded(&self, node: NodeId) -> bool {
        self.asked.iter().any(|(replica, standing)| {
            replica.node == node && matches!(standing, Standing::Answered | Standing::Refilling)
        })
    }

    /// The replica that refused, and needs another in its place.
    pub fn on_refusal(&mut self, node: NodeId) -> Option<Replica> {
        self.turn(node, Standing::Refused, |was| was == Standing::Waiting)
    }

    /// Stops waiting for a silent replica that has refused after all. Returns whether it was silent.
    pub(crate) fn on_late_refusal(&mut self, node: NodeId) -> bool {
        self.turn(node, Standing::Refused, |was| was == Standing::Silent).is_some()
    }

    /// The replica that was waited for in vain, and needs another in its place.
    pub fn on_deadline(&mut self, node: NodeId) -> Option<Replica> {
        self.turn(node, Standing::Silent, |was| was == Standing::Waiting)
    }

    /// Returns whether a node that was asked has neither responded nor missed its timeout.
    pub fn is_waiting(&self) -> bool {
        self.asked.iter().any(|&(_, standing)| standing == Standing::Waiting)
    }

    fn turn(
        &mut self,
        node: NodeId,
        to: Standing,
        from: impl Fn(Standing) -> bool,
    ) -> Option<Replica> {
        let (replica, standing) = self.asked.iter_mut().find(|(r, _)| r.node == node)?;
        if !from(*standing) {
            return None;
        }
        *standing = to;
        Some(*replica)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);
    const D: NodeId = NodeId(3);

    fn own(node: NodeId) -> Replica {
        Replica { node, stands_in_for: None }
    }

    fn of_three(need: usize) -> Tally {
        Tally::new(need, QuorumRule::Sloppy, &[own(A), own(B), own(C)])
    }

    #[test]
    fn the_quorum_is_met_before_the_last_response() {
        let mut tally = of_three(2);
        let states = [A, C, B].map(|node| {
            assert_eq!(tally.on_answer(node), Some(own(node)));
            (tally.has_quorum(), tally.is_waiting())
        });
        assert_eq!(states, [(false, true), (true, true), (true, false)]);
    }

    #[test]
    fn only_an_answer_can_be_withdrawn() {
        let mut tally = of_three(3);
        tally.on_answer(A);
        assert_eq!((tally.withdraw(B), tally.answered()), (None, 1));
        assert_eq!((tally.withdraw(A), tally.answered()), (Some(own(A)), 0));
    }

    #[test]
    fn a_repeated_answer_and_a_strangers_answer_count_for_nothing() {
        let mut tally = of_three(2);
        tally.on_answer(A);
        assert_eq!(tally.on_answer(A), None);
        assert_eq!(tally.on_answer(D), None);
        assert_eq!(tally.answered(), 1);
    }

    #[test]
    fn a_silent_replica_is_replaced_and_may_still_answer_late() {
        let mut tally = of_three(3);
        tally.on_answer(A);
        tally.on_answer(B);
        assert_eq!(tally.on_deadline(C), Some(own(C)));
        assert_eq!(tally.on_deadline(C), None, "silent once");
        assert!(tally.is_asked(A) && tally.is_asked(C) && !tally.is_asked(D));
        tally.ask(Replica { node: D, stands_in_for: Some(C) });
        assert!(tally.is_asked(D));
        assert_eq!(tally.on_answer(C), Some(own(C)));
        assert!(tally.has_quorum() && !tally.is_unanimous());
        tally.on_answer(D);
        assert!(tally.is_unanimous());
    }

    #[test]
    fn what_a_stand_in_answers_counts_in_a_sloppy_quorum_alone() {
        let stand_in = Replica { node: D, stands_in_for: Some(C) };
        for (rule, counts) in [(QuorumRule::Sloppy, true), (QuorumRule::Strict, false)] {
            let mut tally = Tally::new(2, rule, &[own(A), own(B), stand_in]);
            tally.on_answer(A);
            assert_eq!(
                (tally.on_answer(D), tally.has_quorum()),
                (Some(stand_in), counts),
                "{rule:?}"
            );
            tally.on_answer(B);
            assert_eq!((tally.has_quorum(), tally.is_unanimous()), (true, true));
        }
    }

    #[test]
    fn a_refusal_is_not_an_answer() {
        let mut tally = of_three(3);
        assert_eq!(tally.on_refusal(B), Some(own(B)));
        assert_eq!((tally.answered(), tally.is_waiting()), (0, true));
    }
}
