//! Answers who stores a key, and what has repaired it.

use super::ReportObserver;
use crate::api::observer::{KeyCopies, NodeCopy, Repair};
use crate::api::traces::ChangeReason;
use crate::api::{Entries, id_text};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::data::version::Versioning;
use crate::observer::event::{Held, Seen};
use crate::observer::key::{Change, KeyObserver};

impl ReportObserver {
    /// Returns what these nodes store of a named key. A node with an event is described as it was
    /// before that event.
    pub fn copies(&self, key: &Key, nodes: &[(NodeId, Option<u64>)]) -> KeyCopies {
        let observer = self.key(key);
        let copies = nodes.iter().map(|&(node, before)| {
            let is_later = |Change { moment, .. }: &Change| {
                moment.node == node && before.is_some_and(|event| moment.event >= event)
            };
            let copies = observer.map(|observer| {
                let later = observer.changes.iter().position(is_later);
                observer.copies(node, later.unwrap_or(observer.changes.len()))
            });
            let is_erased = self.reporters.get(&node).is_some_and(|it| it.has_lost_disk);
            (
                node,
                if is_erased { Some(Vec::new()) } else { copies.filter(|_| self.knows(node, key)) },
            )
        });
        self.describe(copies.collect())
    }

    /// Returns whether the node's last report still says what it stores of the key.
    fn knows(&self, node: NodeId, key: &Key) -> bool {
        let Some(reporter) = self.reporters.get(&node) else { return false };
        let is_current =
            |written_ms: f64| reporter.stopped_ms.is_none() || written_ms < reporter.asked_ms;
        reporter.keys.iter().any(|(named, written_ms)| named == key && is_current(*written_ms))
    }

    /// A node without a list of copies has not reported them.
    pub(super) fn describe(&self, nodes: Vec<(NodeId, Option<Vec<&Held>>)>) -> KeyCopies {
        let held = nodes.iter().flat_map(|(node, all)| all.iter().flatten().map(|it| (*node, *it)));
        let dot = |Seen { id, version }: &Seen| {
            let actor = self.actors.name(version.dot.actor);
            (id_text(*id), format!("{actor}:{}", version.dot.counter))
        };
        let copy = |(node, held): (NodeId, &Held)| NodeCopy {
            node: node.0,
            hint_for: held.hint_for.map(|owner| owner.0),
            versions: self.shown(&held.versions),
        };
        let dotted = held.clone().filter(|(_, held)| held.versioning == Versioning::Dotted);
        KeyCopies {
            copies: held.clone().map(copy).collect(),
            newest: self.shown(&Held::newest(held.clone().map(|(_, held)| held))),
            dots: Entries(dotted.flat_map(|(_, held)| &held.versions).map(dot).collect()),
            unreported: nodes.iter().filter(|it| it.1.is_none()).map(|it| it.0.0).collect(),
        }
    }

    /// Returns the repairs of the replicas that still store a named key, oldest first.
    pub fn repairs(&self, key: &Key, since_ms: f64) -> Vec<Repair> {
        let Some(observer) = self.key(key) else { return Vec::new() };
        let changes = observer.changes.iter().enumerate();
        let recent = changes.filter(|(_, change)| change.moment.at_ms > since_ms);
        recent.filter_map(|(index, _)| self.repair(observer, index)).collect()
    }

    fn repair(&self, observer: &KeyObserver, index: usize) -> Option<Repair> {
        use ChangeReason::{AntiEntropy, LostDisk, ReadRepair, Transfer};
        let change @ &Change { moment, reason, .. } = &observer.changes[index];
        let is_same_replica =
            |other: &&Change| other.moment.node == moment.node && other.held.hint_for.is_none();
        let mut later = observer.changes[index..].iter().filter(is_same_replica);
        let is_repair = matches!(reason, ReadRepair | AntiEntropy | Transfer);
        if !is_repair || !is_same_replica(&change) || later.any(|it| it.held.versions.is_empty()) {
            return None;
        }
        let before = observer.changes[..index].iter().rfind(is_same_replica);
        let exchange = self.repairs.iter().rfind(|(event, _)| *event == moment.event);
        Some(Repair {
            at_ms: moment.at_ms,
            reason,
            node: moment.node.0,
            source: observer.source_of(change).map(|source| source.0),
            was_empty: before.is_none_or(|it| it.held.versions.is_empty()),
            is_refill: before.is_some_and(|it| it.reason == LostDisk),
            exchange: exchange.map(|(_, name)| name.clone()),
        })
    }
}
