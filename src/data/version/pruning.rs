//! Keeps dotted clocks bounded when every restart adds an actor (D23).
//!
//! An actor is *retired* in a clock that has a more recent actor of the same node. A context drops
//! the oldest retired actors, but keeps the dots of the versions that its client was shown. The
//! next version then lacks part of its parent's clock, so long clocks are also compared by dot.
//!
//! Pruning never adds an event to a clock, so it cannot lose a write. What a new version's clock
//! lacks, its replicas keep in the record's `history`.

use std::cmp::Reverse;

use super::{Actor, Causality, Clock, Entry, Version};

impl Clock {
    /// The number of retired actors that a context keeps. A pruned clock is always longer.
    pub const RETIRED_ACTORS_MAX: usize = 32;

    /// Prunes the context that is returned with `shown`, and returns whether it dropped an entry.
    /// The result always has room for the dot of the next write.
    pub fn prune(&mut self, shown: &[Version]) -> bool {
        let before = self.0.len();
        if before <= Clock::RETIRED_ACTORS_MAX {
            return false;
        }
        let is_shown = |actor| shown.iter().any(|version| version.dot.actor == actor);
        let mut entries = self.0.to_vec();
        entries.sort_by_key(|entry| Reverse(entry.stamp));
        let (mut kept, mut retired) = (Vec::<Actor>::new(), 0);
        for entry in &entries {
            if kept.contains(&entry.actor) {
                continue;
            }
            let is_retired = kept.iter().any(|newer| newer.node == entry.actor.node);
            retired += usize::from(is_retired);
            if !is_retired || retired <= Clock::RETIRED_ACTORS_MAX || is_shown(entry.actor) {
                kept.push(entry.actor);
            }
        }
        entries.retain(|entry| kept.contains(&entry.actor));
        let has_shown_dot = |entry: &Entry| shown.iter().any(|version| entry.contains(version.dot));
        entries.sort_by_key(|entry| (!has_shown_dot(entry), !is_shown(entry.actor)));
        entries.truncate(Clock::ENTRIES_MAX - 1);
        entries.sort();
        self.0 = entries.into();
        self.0.len() < before
    }

    /// Returns whether this clock is long enough to have been pruned, and has the version's dot.
    /// Shorter clocks are exact. Comparing them whole keeps two versions apart that got the same
    /// dot from a node without `safe_recovery`.
    pub(super) fn descends_by_dot(&self, version: &Version) -> bool {
        self.0.len() > Clock::RETIRED_ACTORS_MAX && self.contains(version.dot)
    }
}

/// Compares two dotted versions whose clocks are concurrent as sets of events.
#[inline(never)]
pub(super) fn compare_by_dot(one: &Version, other: &Version) -> Causality {
    let descends = |new: &Version, old: &Version| {
        new.clock.descends_by_dot(old) && !old.clock.contains(new.dot)
    };
    if descends(one, other) {
        Causality::After
    } else if descends(other, one) {
        Causality::Before
    } else {
        Causality::Concurrent
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::id::NodeId;
    use crate::base::time::WallTime;
    use crate::data::version::{Content, Dot, Versioning};
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// Writes as a new actor of `node`, with the pruned context of `shown`.
    fn write(node: u32, epoch: u32, shown: &[Version]) -> Version {
        let mut clock = Clock::default();
        shown.iter().for_each(|version| clock.merge(&version.clock));
        clock.prune(shown);
        let dot = Dot { actor: Actor { node: NodeId(node), epoch }, counter: 1 };
        clock.add(dot, WallTime(epoch.into()));
        Version::made_by(dot, clock, Content::default().into())
    }

    fn history(length: u32, node: impl Fn(u32) -> u32) -> Vec<Version> {
        let mut all = vec![write(node(1), 1, &[])];
        for epoch in 2..=length {
            all.push(write(node(epoch), epoch, &all[all.len() - 1..]));
        }
        all
    }

    #[test]
    fn a_pruned_version_supersedes_its_recent_ancestors_only() {
        let all = history(100, |_| 0);
        let compare = |one: usize, other: usize| Versioning::Dotted.compare(&all[one], &all[other]);
        assert_eq!(all[99].clock.entries().len(), Clock::RETIRED_ACTORS_MAX + 2);
        assert_eq!((compare(99, 66), compare(66, 99)), (Causality::After, Causality::Before));
        assert_eq!(compare(99, 65), Causality::Concurrent);
        assert!(Versioning::Dotted.has_seen(&all[99].clock, &all[98]));
        let rival = write(1, 101, &all[98..99]);
        assert_eq!(Versioning::Dotted.compare(&rival, &all[99]), Causality::Concurrent);
    }

    #[test]
    fn a_context_keeps_the_dot_of_a_sibling_however_old_it_is() {
        let siblings = [write(0, 0, &[]), history(100, |_| 0).remove(99)];
        let merged = write(0, 101, &siblings);
        for sibling in &siblings {
            assert_eq!(Versioning::Dotted.compare(&merged, sibling), Causality::After);
        }
    }

    #[test]
    fn a_context_keeps_the_dot_of_a_sibling_however_many_gaps_follow_it() {
        let sibling = write(0, 0, &[]);
        let mut clock = sibling.clock.clone();
        for gap in 1..300 {
            clock.add(Dot { counter: 1 + 2 * gap, ..sibling.dot }, WallTime(gap as i64));
        }
        assert!(clock.prune(std::slice::from_ref(&sibling)) && clock.contains(sibling.dot));
    }

    #[test]
    fn long_clocks_that_contain_each_others_dots_are_concurrent() {
        // A restored node without `safe_recovery` issues one dot twice, with different contexts.
        let base = history(100, |_| 0).remove(99);
        let twin = |other| write(0, 101, &[base.clone(), write(other, 1, &[])]);
        let (one, other) = (twin(1), twin(2));
        assert!(one.clock.descends_by_dot(&other) && other.clock.descends_by_dot(&one));
        assert_eq!(Versioning::Dotted.compare(&one, &other), Causality::Concurrent);
    }

    #[test]
    fn pruning_reports_whether_it_dropped_an_entry() {
        let all = history(100, |_| 0);
        let mut clock = all[99].clock.clone();
        assert_eq!([clock.prune(&[]), clock.prune(&[])], [true, false]);
    }

    #[test]
    fn only_a_clock_that_may_have_been_pruned_is_compared_by_dot() {
        let all = history(33, |_| 0);
        let descends = |length: usize| all[length - 1].clock.descends_by_dot(&all[0]);
        assert_eq!([descends(32), descends(33)], [false, true]);
    }

    #[test]
    fn current_actors_are_dropped_only_from_a_full_clock() {
        let all = history(260, |epoch| epoch);
        assert!(all[255].clock.covers(&all[0].clock));
        assert_eq!(all[259].clock.entries().len(), Clock::ENTRIES_MAX);
        assert_eq!(Versioning::Dotted.compare(&all[259], &all[258]), Causality::After);
    }
}
