//! Records why the copies of keys change other than by a write, for the whiteboard's sentences.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::api::traces::{ChangeReason, CopyChange, RangeRepair};
use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::node::NodeView;
use crate::protocol::message::{Detail, Mechanism, Notice};
use crate::sim::verbs::crash::DiskFate;
use crate::sim::world::World;

/// Beyond this, the oldest change goes. Those of the script's own keys go last.
const CHANGES_MAX: usize = 512;
/// A larger ring has no whiteboard, and is spared the cost.
const NODES_MAX: usize = 24;

/// A copy of a key: a node's replica, or its hint for another node.
type Copy = (Key, Option<NodeId>, Record);

#[derive(Clone, Debug, Default)]
pub(super) struct CopyChanges {
    /// The keys of the script's requests.
    requested: Map<Key, ()>,
    /// Whether all other keys are followed too.
    has_all_keys: bool,
    /// Oldest first. The key in a [`CopyChange`] is filled in when it is asked for.
    changes: VecDeque<(Key, CopyChange)>,
    /// The keys of a range that one node has sent another in their present exchange. If both have
    /// begun one, a key may be sent twice.
    sent: Map<(NodeId, NodeId, PartitionId), Map<Key, ()>>,
}

impl CopyChanges {
    /// Takes a notice of a node. It leaves `this` shared with checkpoints unless there is news.
    pub fn on_notice(
        this: &mut Rc<CopyChanges>,
        (node, at): (NodeId, Instant),
        notice: &Notice,
        view: NodeView<'_>,
    ) {
        let partition_of = |key: &Key| view.ring().partition_of(key.position());
        match (notice, notice.detail()) {
            (&Notice::Compared { with, .. }, _) if !this.sent.is_empty() => {
                let is_other = |from, to| (from, to) != (node, with) && (from, to) != (with, node);
                Rc::make_mut(this).sent.retain(|&(from, to, _), _| is_other(from, to));
            }
            (Notice::RecordSent { to, key, .. }, _) => {
                let route = (node, *to, partition_of(key));
                Rc::make_mut(this).sent.entry(route).or_default().insert(key.clone(), ());
            }
            (_, Some(Detail::Changed { key, hint_for, record, cause }))
                if cause.mechanism != Mechanism::Write && this.follows(key) =>
            {
                let partition = partition_of(key);
                let is_compared = cause.mechanism == Mechanism::AntiEntropy;
                let route = cause.peer.filter(|_| is_compared).map(|peer| (peer, node, partition));
                let sent = route.and_then(|route| this.sent.get(&route));
                let keys = view.store().partition(partition).map_or(0, |it| it.len() as u32);
                let change = CopyChange {
                    peer: cause.peer.map(|peer| peer.0),
                    is_removed: record.is_none(),
                    is_refill: is_compared && view.is_restoring_disk(),
                    range: sent.map(|sent| RangeRepair { sent: sent.len() as u32, keys }),
                    ..change_of(node, at, *hint_for, cause.mechanism.into())
                };
                Rc::make_mut(this).push(key, change);
            }
            _ => {}
        }
    }

    fn follows(&self, key: &Key) -> bool {
        self.has_all_keys || self.requested.contains_key(key)
    }

    fn push(&mut self, key: &Key, change: CopyChange) {
        if self.changes.len() == CHANGES_MAX {
            let other = self.changes.iter().position(|(key, _)| !self.requested.contains_key(key));
            self.changes.remove(other.unwrap_or(0));
        }
        self.changes.push_back((key.clone(), change));
    }
}

/// Returns the removal of a copy.
fn change_of(node: NodeId, at: Instant, hint: Option<NodeId>, reason: ChangeReason) -> CopyChange {
    CopyChange {
        key: String::new(),
        at_ms: at.as_ms_f64(),
        node: node.0,
        hint_for: hint.map(|owner| owner.0),
        reason,
        peer: None,
        is_removed: true,
        is_refill: false,
        range: None,
    }
}

impl World {
    /// Records the changes of a key from now on or, without one, those of all keys.
    pub(in crate::sim::world) fn follow_copies(&mut self, key: Option<&Key>) {
        let is_small = self.machines.len() <= NODES_MAX;
        let Some(monitor) = self.seen.monitor.as_mut().filter(|_| is_small) else { return };
        let changes = Rc::make_mut(monitor.copy_changes.get_or_insert_default());
        match key {
            Some(key) => _ = changes.requested.insert(key.clone(), ()),
            None => changes.has_all_keys = true,
        }
    }

    fn followed(&self) -> Option<&CopyChanges> {
        self.seen.monitor.as_ref()?.copy_changes.as_deref()
    }

    /// Returns a node's copies of the keys that are followed.
    pub(in crate::sim::world) fn followed_copies(&self, node: NodeId) -> Vec<Copy> {
        let Some(changes) = self.followed() else { return Vec::new() };
        let replicas = self.replicas(node).into_iter().map(|(key, record)| (key, None, record));
        let hints = self.hints(node).into_iter().map(|(owner, key, it)| (key, Some(owner), it));
        let followed = replicas.chain(hints).filter(|(key, ..)| changes.follows(key));
        followed.map(|(key, hint_for, record)| (key.clone(), hint_for, record.clone())).collect()
    }

    /// Records which of the copies that a node had before its crash are not on its disk.
    pub(in crate::sim::world) fn follow_crash(
        &mut self,
        node: NodeId,
        fate: DiskFate,
        had: &[Copy],
    ) {
        let Some(changes) = self.seen.monitor.as_mut().and_then(|it| it.copy_changes.as_mut())
        else {
            return;
        };
        let machine = &self.machines[node.index()];
        let reason = match fate {
            DiskFate::Keep | DiskFate::Torn => ChangeReason::Crash,
            DiskFate::Old if !machine.is_disk_lost => ChangeReason::Backup,
            DiskFate::Lose | DiskFate::Old => ChangeReason::LostDisk,
        };
        for (key, hint_for, record) in had {
            let kept = match hint_for {
                Some(owner) => machine.disk.stored.hints.get(*owner, key),
                None => machine.disk.stored.records.get(key),
            };
            if kept.is_none_or(|kept| kept.versions() != record.versions()) {
                let change = change_of(node, self.now, *hint_for, reason);
                Rc::make_mut(changes)
                    .push(key, CopyChange { is_removed: kept.is_none(), ..change });
            }
        }
    }

    /// Returns the latest changes of these keys' copies, oldest first.
    pub(crate) fn copy_changes(&self, keys: &[String]) -> Vec<CopyChange> {
        let named = |(key, change): &(Key, CopyChange)| {
            let key = keys.iter().find(|name| name.as_bytes() == key.bytes())?.clone();
            Some(CopyChange { key, ..change.clone() })
        };
        self.followed().iter().flat_map(|it| &it.changes).filter_map(named).collect()
    }
}
