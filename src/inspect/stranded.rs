//! Describes the partitions that a removal waits for or gives up, and the rest of a node's status.

use std::collections::BTreeSet;

use crate::api::Bytes;
use crate::api::observer::{
    Abandoned, Conflict, FullCause, FullNode, PartitioningSetting, RefusedKey, RingRefusals,
    RingSettings, StatusDetails, Stranded, StrandedNode, WriteRefusal,
};
use crate::base::id::NodeId;
use crate::data::partitioning::Partitioning;
use crate::describe::notice::Names;
use crate::describe::zones::zone_statuses;
use crate::host::FailureCause;
use crate::inspect::peer::PeerView;
use crate::wire::refusal::Fullness;
use crate::wire::{self, FORMAT_VERSION};

impl PeerView<'_> {
    pub(crate) fn status_details(&self) -> StatusDetails {
        let RingSettings { quorum, read_repair, .. } = self.settings();
        let setting = self.host.start().partitioning;
        let (tokens_per_node, partitions) = match setting {
            Partitioning::ByToken { tokens_per_node, .. } => (Some(tokens_per_node), None),
            Partitioning::EqualByToken { tokens_per_node, partitions, .. } => {
                (Some(tokens_per_node), Some(partitions))
            }
            Partitioning::Equal { partitions } => (None, Some(partitions)),
        };
        let strategy = setting.strategy();
        StatusDetails {
            quorum,
            read_repair,
            partitioning: PartitioningSetting { strategy, tokens_per_node, partitions },
            wire_version: FORMAT_VERSION,
            stranded: self.stranded(),
            unheard: self.names(&self.host.unheard()),
            journal_damage: self.host.journal_damage(),
            conflicts: self.conflicts(),
            is_cut_off: self.host.is_cut_off(),
            zones: zone_statuses(self.host.view().membership()),
            zone_error: self.host.zone_error(),
        }
    }

    pub(crate) fn conflicts(&self) -> Vec<Conflict> {
        let all = self.host.conflicts().cloned();
        all.map(|one| Conflict { id: one.node.0, name: one.name, reason: one.reason }).collect()
    }

    pub(crate) fn write_refusal(&self, request: u64) -> Option<WriteRefusal<'_>> {
        Some(match self.host.failure_cause(request)? {
            FailureCause::FullDisks(nodes) => WriteRefusal::FullDisks { nodes: self.names(nodes) },
            FailureCause::RefusedKey(key, nodes) => {
                WriteRefusal::RefusedKey { key: Bytes(key.bytes()), nodes: self.names(nodes) }
            }
            _ => return None,
        })
    }

    pub(crate) fn refusals(&self) -> RingRefusals<'_> {
        let (keys, has_more) = self.host.refused_keys();
        let keys = keys
            .iter()
            .map(|(key, nodes)| RefusedKey { key: Bytes(key.bytes()), nodes: self.names(nodes) });
        RingRefusals {
            full: self.host.fullnesses().map(|(id, cause)| self.full_node(id, cause)).collect(),
            keys: keys.collect(),
            has_more,
        }
    }

    fn full_node(&self, id: NodeId, fullness: Fullness) -> FullNode {
        let (cause, limit_mib, deleting_helps) = match fullness {
            Fullness::Limit { mib, deleting_helps } => {
                (FullCause::Limit, Some(mib), deleting_helps)
            }
            Fullness::LowSpace { deleting_helps } => (FullCause::LowSpace, None, deleting_helps),
            Fullness::NoSpace => (FullCause::NoSpace, None, false),
        };
        FullNode { id: id.0, name: self.name(id), cause, limit_mib, deleting_helps }
    }

    /// Returns the partitions whose replicas have all left, and are suspected by this node.
    pub(super) fn stranded(&self) -> Option<Stranded> {
        let node = self.host.view();
        let (view, ring) = (node.membership(), node.ring());
        let is_lost = |&other: &NodeId| {
            other != self.host.id() && !view.has_joined(other) && node.is_suspected(other)
        };
        let all = ring.partitions().map(|partition| ring.homes(partition));
        let stranded: Vec<_> = all.filter(|homes| homes.iter().all(is_lost)).collect();
        let holders: BTreeSet<NodeId> = stranded.iter().copied().flatten().copied().collect();
        let named = |&id: &NodeId| StrandedNode { id: id.0, name: self.name(id) };
        let mut nodes: Vec<_> = holders.iter().map(named).collect();
        nodes.sort_by(|a, b| a.name.cmp(&b.name));
        (!nodes.is_empty()).then_some(Stranded { nodes, partitions: stranded.len() })
    }

    pub(crate) fn abandoned(&self, abandoned: &wire::removal::Abandoned) -> Abandoned {
        let (removed, partitions) = (abandoned.removed.0, abandoned.partitions);
        Abandoned { removed, nodes: self.names(&abandoned.nodes), partitions }
    }
}
