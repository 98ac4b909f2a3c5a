//! Collects what `RecoveryMeter` needs to know of a checked ring.

use std::collections::BTreeMap;

use super::copies::Copies;
use super::{Absence, Check};
use crate::api::health::HintGroup;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::incidents::recovery::{Findings, Suspects};
use crate::incidents::repairs::{Need, Replica};
use crate::wire::probe::{Role, StoredCopy};

impl Check {
    /// Returns nothing if no check was possible.
    pub fn recovery_findings(&self) -> Option<Findings<'_>> {
        let view = &self.layout.as_ref().filter(|it| it.view.has_joined(self.entry))?.view;
        let suspects = self.present().filter(|&node| view.has_joined(node)).map(|node| {
            let all = self.nodes[&node].state().suspects.iter().map(|it| it.0);
            Suspects::count(all.filter(|&it| view.has_joined(it)).map(|it| self.is_present(it)))
        });
        // A hint may have been delivered, or stored, while the replicas were being asked.
        let mut hints = BTreeMap::<&Key, Vec<&StoredCopy>>::new();
        for witness in self.nodes.values().filter(|_| self.layout().has_handoff) {
            for hint in witness.first.hints.iter().chain(&witness.state().hints) {
                hints.entry(&hint.key).or_default().push(hint);
            }
        }
        let needs = self.keys.iter().map(|(key, copies)| {
            (key, self.need(key, copies, hints.get(key).map_or(&[], Vec::as_slice)))
        });
        let are_all_present = view.joined().all(|member| self.is_present(member.node));
        Some(Findings {
            suspects: suspects.collect(),
            needs: needs.filter(|it| it.1 != Need::Nothing).collect(),
            is_partial: !(self.is_exact() && (self.lists_keys || are_all_present)),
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

    fn need(&self, key: &Key, copies: &Copies, hints: &[&StoredCopy]) -> Need {
        let replicas = self.replicas(key);
        if !copies.exists() {
            let is_hidden = replicas.iter().any(|&node| self.may_hide_data(node));
            return if is_hidden { Need::Unknown } else { Need::Lost };
        }
        // A replica that has just passed a partition on rightly lacks its keys.
        let partition = self.ring().partition_of(key.position());
        let is_settled = !self.has_changed && replicas == self.ring().targets(partition);
        Need::of(replicas.iter().map(|&node| {
            let has_writes = match self.nodes.get(&node).map(|witness| &witness.absence) {
                Some(None) => Some(copies.has(node, false)).filter(|&has| has || is_settled),
                Some(Some((Absence::Erased, _))) => Some(false),
                _ => None,
            };
            // A hint for a former replica is readdressed to all the present ones.
            let reaches = |target: NodeId| target == node || !replicas.contains(&target);
            let own = hints.iter().filter(|it| matches!(it.role, Role::HintFor(to) if reaches(to)));
            let is_hinted = !hints.is_empty() && copies.would_have(node, own.map(|it| &it.record));
            Replica { is_up: self.is_present(node), has_writes, is_hinted }
        }))
    }
}
