//! Collects what `RecoveryMeter` needs to know of a checked ring.

use std::collections::{BTreeMap, BTreeSet};

use super::copies::Copies;
use super::{Absence, Check};
use crate::api::health::HintGroup;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::incidents::recovery::{Findings, Suspects};
use crate::incidents::repairs::{Need, Replica};
use crate::incidents::reported_repairs::ReportedRepairs;
use crate::wire::probe::{Role, StoredCopy};

impl Check {
    /// Returns nothing if no check was possible. `suspicions` are the pairs of a node and a member
    /// that it suspects. A probe cannot tell those from the members that a restarted node has yet to
    /// hear from.
    pub fn recovery_findings(
        &self,
        repairs: &mut ReportedRepairs,
        suspicions: &[(u32, u32)],
    ) -> Option<Findings<'_>> {
        let view = &self.layout.as_ref().filter(|it| it.view.has_joined(self.entry))?.view;
        let suspicions = BTreeSet::from_iter(suspicions.iter().copied());
        let suspects = self.present().filter(|&node| view.has_joined(node)).map(|node| {
            let all = self.nodes[&node].state().suspects.iter().map(|it| it.0);
            let all = all.filter(|&it| view.has_joined(it) && suspicions.contains(&(node.0, it.0)));
            Suspects::count(all.map(|it| self.is_present(it)))
        });
        // A hint may have been delivered, or stored, while the replicas were being asked.
        let mut hints = BTreeMap::<&Key, Vec<&StoredCopy>>::new();
        for witness in self.nodes.values().filter(|_| self.layout().has_handoff) {
            for hint in witness.first.hints.iter().chain(&witness.state().hints) {
                hints.entry(&hint.key).or_default().push(hint);
            }
        }
        let earlier = std::mem::take(repairs);
        let mut needs = Vec::new();
        let mut is_any_unknown = false;
        for (key, copies) in &self.keys {
            let hints = hints.get(key).map_or(&[][..], Vec::as_slice);
            let need = self.replica_states(key, copies, hints).map_or(Need::Lost, |replicas| {
                is_any_unknown |= Need::of(replicas.iter().map(|it| it.1)) == Need::Unknown;
                repairs.need(&earlier, key, &replicas)
            });
            if need != Need::Nothing {
                needs.push((key, need));
            }
        }
        let are_all_present = view.joined().all(|member| self.is_present(member.node));
        Some(Findings {
            suspects: suspects.collect(),
            needs,
            more_intact: 0,
            is_partial: is_any_unknown
                || !(self.is_exact() && (self.lists_keys || are_all_present)),
        })
    }

    /// Returns the hints that a node had when it reported its counters. Unlike `hint_groups`, this
    /// includes those that have appeared during the check.
    pub fn latest_hints(&self, holder: u32) -> Vec<HintGroup> {
        let counts = &self.nodes[&NodeId(holder)].state().hint_counts;
        counts
            .iter()
            .map(|&(target, count)| HintGroup { holder, target: target.0, count })
            .collect()
    }

    pub fn has_responded(&self, node: u32) -> bool {
        self.is_present(NodeId(node))
    }

    /// Returns whether a node that has not responded may still deliver its hints.
    pub fn may_keep_hints(&self, node: u32) -> bool {
        self.is_required(NodeId(node)) && self.may_hide_data(NodeId(node))
    }

    /// Returns nothing if the key is lost.
    fn replica_states(
        &self,
        key: &Key,
        copies: &Copies,
        hints: &[&StoredCopy],
    ) -> Option<Vec<(NodeId, Replica)>> {
        let replicas = self.replicas(key);
        if !copies.exists() {
            let is_hidden = replicas.iter().any(|&node| self.may_hide_data(node));
            let unknown = Replica { is_up: false, has_writes: None, is_hinted: false };
            return is_hidden.then(|| replicas.iter().map(|&node| (node, unknown)).collect());
        }
        // A replica that has just passed a partition on rightly lacks its keys.
        let partition = self.ring().partition_of(key.position());
        let is_settled = !self.has_changed && replicas == self.ring().targets(partition);
        let states = replicas.iter().map(|&node| {
            let has_writes = match self.nodes.get(&node).map(|witness| &witness.absence) {
                Some(None) => Some(copies.has(node, false)).filter(|&has| has || is_settled),
                Some(Some((Absence::Erased, _))) => Some(false),
                _ => None,
            };
            // A hint for a former replica is readdressed to all the present ones.
            let reaches = |target: NodeId| target == node || !replicas.contains(&target);
            let own = hints.iter().filter(|it| matches!(it.role, Role::HintFor(to) if reaches(to)));
            let is_hinted = !hints.is_empty() && copies.would_have(node, own.map(|it| &it.record));
            (node, Replica { is_up: self.is_present(node), has_writes, is_hinted })
        });
        Some(states.collect())
    }
}
