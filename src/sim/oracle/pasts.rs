//! Clocks tell the truth about what came before what. See [`crate::sim::causality`].

use crate::data::version::Versioning;
use crate::sim::causality::{Causality, Wrongs};
use crate::sim::oracle::owed::Owed;
use crate::sim::oracle::past::Past;
use crate::sim::oracle::{Broken, Check, CheckClass, CheckedAt, Rule};

pub const DOMINANCE: Rule = Rule {
    name: "no-false-dominance",
    class: CheckClass::Always,
    paper: "§4.4",
    says: "a write supersedes only versions that its client had seen, apart from tombstones that a \
        node merges",
    promised: "with `dotted`, until a disk is rolled back without `safe_recovery`",
};

pub const SIBLINGS: Rule = Rule {
    name: "no-false-siblings",
    class: CheckClass::Always,
    paper: "§4.4",
    says: "a write supersedes every version that its client had seen",
    promised: "with `dotted`, until a disk is rolled back or a context is pruned",
};

/// A backup or a pruned context can bring a superseded version back as a sibling.
fn has_whole_history(past: &Past) -> bool {
    !past.is_rolled_back && !past.is_cut
}

#[derive(Clone, Debug, Default)]
pub struct Pasts {
    pub truth: Causality,
    false_dominance: Option<Broken>,
    false_siblings: Option<Broken>,
}

impl Pasts {
    /// What clocks got wrong so far. Dots promise that it stays nothing.
    pub fn wrongs(&mut self, moment: CheckedAt, past: &Past) -> Wrongs {
        let wrongs = self.truth.wrongs();
        if past.may_reuse_counters() {
            return wrongs;
        }
        if wrongs.false_dominance > 0 && self.false_dominance.is_none() {
            let what =
                "a version was discarded although no remaining version descends from it".into();
            self.false_dominance = Some(moment.broken(what));
        }
        if wrongs.false_siblings > 0 && has_whole_history(past) && self.false_siblings.is_none() {
            let what = "a version was kept as a sibling of its own descendant".into();
            self.false_siblings = Some(moment.broken(what));
        }
        wrongs
    }

    pub fn checks(&self, past: &Past, owed: &Owed) -> [Check; 2] {
        let wrongs = self.truth.wrongs();
        let is_dotted = past.versioning == Versioning::Dotted;
        let check = |rule: Rule, broken: &Option<Broken>, count, is_promised: bool| {
            let broken = if is_dotted { broken } else { &None };
            let check = rule.check(owed.first_acknowledged, broken);
            check.unless(is_dotted && is_promised, Some(count))
        };
        [
            check(
                DOMINANCE,
                &self.false_dominance,
                wrongs.false_dominance,
                !past.may_reuse_counters(),
            ),
            check(SIBLINGS, &self.false_siblings, wrongs.false_siblings, has_whole_history(past)),
        ]
    }
}
