//! Collects what `RecoveryMeter` needs to know of a simulated ring.

use super::census::Census;
use crate::api::health::RingHealth;
use crate::incidents::recovery::{Findings, Suspects};
use crate::sim::world::World;

impl World {
    pub(super) fn recovery_findings<'c>(
        &self,
        census: &'c Census,
        health: &RingHealth,
    ) -> Findings<'c> {
        let counted = census.impaired.iter().filter(|(key, _)| !self.is_visitors_key(key));
        let needs = counted.map(|(key, it)| (key, it.need)).collect();
        let mut findings = Findings { needs, ..Findings::default() };
        if health.hints > 0 {
            let holders = self.participants().filter(|&node| !self.hint_store(node).is_empty());
            findings.hint_holders.extend(holders.map(|node| node.0));
        }
        if health.outstanding.has_fault() {
            let members = self.truth().joined().map(|member| member.node);
            let running = members.filter(|&node| self.machine(node).is_up());
            findings.suspects.extend(running.filter_map(|node| self.view(node)).map(|view| {
                let suspects = view.suspects().filter(|it| self.is_participant(it.0));
                Suspects::count(suspects.map(|it| self.machine(it.0).is_up()))
            }));
        }
        findings
    }
}
