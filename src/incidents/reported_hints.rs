//! Follows the hints of a real ring through its nodes' reports.
//!
//! A node reports its hints for each target, but its deliveries only as one number. So a delivery
//! counts only if a check has seen its hint wait, which tells whose it was.

use super::hints::HintChanges;
use crate::api::health::HintGroup;

/// What one check has found of a node that has responded.
pub struct HolderReport {
    pub holder: u32,
    pub groups: Vec<HintGroup>,
    /// Its deliveries since its previous report. Unknown if it has restarted in between.
    pub deliveries: Option<u32>,
}

#[derive(Default)]
pub struct ReportedHints {
    /// A node that does not respond still has the hints of its latest report.
    waiting: Vec<HintGroup>,
}

impl ReportedHints {
    pub fn waiting(&self) -> &[HintGroup] {
        &self.waiting
    }

    /// Forgets the hints of the nodes that have lost their disks, or have left the ring.
    pub fn forget(&mut self, is_gone: impl Fn(u32) -> bool) {
        self.waiting.retain(|group| !is_gone(group.holder));
    }

    /// `is_up` says whether a target has responded to the check.
    pub fn on_check(
        &mut self,
        reports: Vec<HolderReport>,
        is_up: impl Fn(u32) -> bool,
    ) -> HintChanges {
        let mut delivered = Vec::new();
        for HolderReport { holder, groups, deliveries } in reports {
            let mut before = Vec::from_iter(self.waiting.extract_if(.., |it| it.holder == holder));
            // The hints for a node that is down have more likely been readdressed.
            before.sort_by_key(|group| !is_up(group.target));
            let mut unassigned = deliveries.unwrap_or(u32::MAX);
            for HintGroup { target, count, .. } in before {
                let left = groups.iter().find(|it| it.target == target).map_or(0, |it| it.count);
                let count = count.saturating_sub(left).min(unassigned);
                unassigned -= count;
                delivered.extend((count > 0).then_some(HintGroup { holder, target, count }));
            }
            self.waiting.extend(groups);
        }
        self.waiting.sort_by_key(|group| (group.holder, group.target));
        HintChanges { delivered, waiting: self.waiting.clone() }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    const DOWN: u32 = 7;

    /// Node 0 reports its (target, count) pairs. Returns those that count as delivered.
    fn report(
        hints: &mut ReportedHints,
        groups: &[(u32, u32)],
        deliveries: Option<u32>,
    ) -> Vec<(u32, u32)> {
        let groups = groups.iter().map(|&(target, count)| HintGroup { holder: 0, target, count });
        let reports = vec![HolderReport { holder: 0, groups: groups.collect(), deliveries }];
        let changes = hints.on_check(reports, |target| target != DOWN);
        changes.delivered.iter().map(|it| (it.target, it.count)).collect()
    }

    #[test]
    fn only_the_hints_that_were_seen_waiting_count_as_delivered() {
        let mut hints = ReportedHints::default();
        assert_eq!(report(&mut hints, &[(4, 11), (DOWN, 2), (9, 3)], Some(5)), []);
        assert_eq!(report(&mut hints, &[(4, 1), (DOWN, 2), (9, 3)], Some(29)), [(4, 10)]);
        assert_eq!(report(&mut hints, &[(4, 1)], Some(3)), [(9, 3)]);
        assert_eq!(report(&mut hints, &[], None), [(4, 1)]);
    }

    #[test]
    fn a_silent_node_keeps_its_hints_until_its_disk_is_lost() {
        let mut hints = ReportedHints::default();
        report(&mut hints, &[(4, 11)], None);
        assert_eq!(hints.on_check(Vec::new(), |_| true).waiting[0].count, 11);
        hints.forget(|holder| holder == 0);
        assert_eq!(report(&mut hints, &[], None), []);
    }
}
