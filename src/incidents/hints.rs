//! Counts a recovery's hints by the node for which they wait (§4.6).
//!
//! Every hint that was seen is waiting, delivered or dropped, so the sum of the three never falls.

use crate::api::health::{HintCounts, HintGroup};

/// What has become of the hints since the previous observation.
#[derive(Clone, Debug, Default)]
pub struct HintChanges {
    pub delivered: Vec<HintGroup>,
    /// All hints that exist now, including those on the disks of nodes that are down.
    pub waiting: Vec<HintGroup>,
}

/// `counts` has one entry for each target, in order.
pub(super) fn update(counts: &mut Vec<HintCounts>, changes: &HintChanges) {
    let mut now: Vec<HintCounts> = Vec::new();
    for group in &changes.delivered {
        entry(&mut now, group.target).delivered += group.count;
    }
    for group in &changes.waiting {
        entry(&mut now, group.target).waiting += group.count;
    }
    for before in counts.iter() {
        let own = entry(&mut now, before.target);
        own.dropped = before.dropped + before.waiting.saturating_sub(own.delivered + own.waiting);
        own.delivered += before.delivered;
    }
    *counts = now;
}

fn entry(counts: &mut Vec<HintCounts>, target: u32) -> &mut HintCounts {
    let index = counts.binary_search_by_key(&target, |it| it.target).unwrap_or_else(|index| {
        counts.insert(index, HintCounts { target, ..HintCounts::default() });
        index
    });
    &mut counts[index]
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// Each is a holder, a target and a count.
    type Groups<'g> = &'g [(u32, u32, u32)];

    /// Takes the delivered and the waiting hints. Returns each target with its delivered, waiting
    /// and dropped hints.
    fn after(observations: &[[Groups<'_>; 2]]) -> Vec<[u32; 4]> {
        let mut counts = Vec::new();
        for observation in observations {
            let group = |&(holder, target, count)| HintGroup { holder, target, count };
            let [delivered, waiting] = observation.map(|it| it.iter().map(group).collect());
            update(&mut counts, &HintChanges { delivered, waiting });
        }
        counts.iter().map(|it| [it.target, it.delivered, it.waiting, it.dropped]).collect()
    }

    #[test]
    fn hints_count_for_their_own_target() {
        let counts = after(&[
            [&[], &[(0, 9, 5), (1, 9, 2), (1, 4, 3)]],
            [&[(0, 9, 5), (1, 9, 1)], &[(1, 9, 1), (1, 4, 4)]],
        ]);
        assert_eq!(counts, [[4, 0, 4, 0], [9, 6, 1, 0]]);
    }

    #[test]
    fn a_hint_that_vanishes_undelivered_stays_dropped() {
        let counts = after(&[[&[], &[(0, 9, 5)]], [&[(0, 9, 2)], &[]], [&[], &[(1, 9, 4)]]]);
        assert_eq!(counts, [[9, 2, 4, 3]]);
    }
}
