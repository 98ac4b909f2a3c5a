//! Collects what `RecoveryMeter` needs to know of a simulated ring.

use super::census::Census;
use super::key::KeyHealth;
use crate::api::health::{HintGroup, RingHealth};
use crate::incidents::recovery::{Findings, Suspects};
use crate::incidents::repairs::Need;
use crate::sim::world::World;

impl World {
    /// Returns the hints that the participants store, including those that are down.
    pub(crate) fn hint_groups(&self) -> impl Iterator<Item = HintGroup> + '_ {
        self.participants().flat_map(|holder| {
            self.hint_store(holder).targets().map(move |(target, hints)| HintGroup {
                holder: holder.0,
                target: target.0,
                count: hints.len() as u32,
            })
        })
    }

    pub(super) fn recovery_findings<'c>(
        &self,
        census: &'c Census,
        health: &RingHealth,
    ) -> Findings<'c> {
        let is_listed = |it: &KeyHealth| !it.is_visitors && it.need != Need::Restart;
        let listed = census.impaired.notable().filter(|(_, it)| is_listed(it));
        let needs = listed.map(|(key, it)| (key, it.need)).collect();
        let more_intact = census.impaired.totals.intact;
        let mut findings = Findings { needs, more_intact, ..Findings::default() };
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
