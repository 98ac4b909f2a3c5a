//! Determines the state of one key from the disks and the writes in flight.

use std::cell::{Cell, OnceCell};

use smallvec::SmallVec;

use crate::api::health::KeyState;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::{Record, Version};
use crate::incidents::repairs::{Need, Replica};
use crate::protocol::message::{Input, Message};
use crate::sim::world::World;

#[derive(Clone, Debug)]
pub(super) struct KeyHealth {
    pub state: KeyState,
    /// The acknowledged writes that no longer exist, oldest first.
    pub lost: Vec<Version>,
    /// Whether some write is only on nodes that are down. A lost key may have such writes too.
    pub is_offline: bool,
    /// The replicas that are down, or lack one of the other writes.
    pub lacking: SmallVec<NodeId, 3>,
    pub obstacle: Option<Obstacle>,
    pub need: Need,
    /// See `World::is_visitors_key`.
    pub is_visitors: bool,
}

/// Why no background work will complete a key's replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Obstacle {
    /// Another replica has the write, so a read could repair it.
    NoAntiEntropy,
    /// Another replica and an undelivered hint both have it.
    NoHandoff,
    /// Only undelivered hints have it.
    OnlyInHints,
}

/// A write on its way to a running node.
struct InFlight<'w> {
    to: NodeId,
    hint_for: Option<NodeId>,
    record: &'w Record,
}

/// Assesses keys at one instant. It scans the messages in flight at most once.
pub(super) struct Assessor<'w> {
    world: &'w World,
    at: Instant,
    in_flight: OnceCell<Map<&'w Key, Vec<InFlight<'w>>>>,
}

/// One key during its assessment.
struct Subject<'a, 'w> {
    assessor: &'a Assessor<'w>,
    key: &'a Key,
    earlier: &'a [Version],
    is_in_flight: Cell<bool>,
}

impl<'w> Assessor<'w> {
    pub fn new(world: &'w World, at: Instant) -> Assessor<'w> {
        Assessor { world, at, in_flight: OnceCell::new() }
    }

    /// Returns the key's health, or nothing if it is replicated, and whether that depends on a
    /// write in flight. `earlier` holds the acknowledged writes that preceded those in flight.
    pub fn assess(&self, key: &Key, earlier: &[Version]) -> (Option<KeyHealth>, bool) {
        let subject = Subject { assessor: self, key, earlier, is_in_flight: Cell::new(false) };
        (subject.health(), subject.is_in_flight.get())
    }

    /// Returns whether all replicas of the key store the write.
    pub fn is_on_all_replicas(&self, key: &Key, write: &Version) -> bool {
        self.world.replicas_of(key).iter().all(|&node| self.stores(node, key, write, false))
    }

    /// Returns whether a running replica of the key stores more than one version.
    pub fn has_siblings(&self, key: &Key) -> bool {
        let machines = self.world.replicas_of(key).iter().map(|&node| self.world.machine(node));
        let running = machines.filter(|machine| machine.is_up());
        let mut records = running.filter_map(|machine| machine.disk.replicas_of(key).last());
        records.any(|record| record.versions().len() > 1 && !record.is_deleted())
    }

    fn stores(&self, node: NodeId, key: &Key, write: &Version, with_hints: bool) -> bool {
        let disk = &self.world.machine(node).disk;
        let is_held = |record: &Record| record.survives(write);
        disk.replicas_of(key).any(is_held)
            || with_hints && disk.hints_of(key).any(|(_, record)| is_held(record))
    }

    fn in_flight(&self, key: &Key) -> &[InFlight<'w>] {
        let all = self.in_flight.get_or_init(|| {
            let world = self.world;
            let sent = world.in_flight().map(|it| (it.from, it.to, &it.message));
            let unclogged =
                sent.filter(|&(from, to, _)| !world.links.is_clogged(self.at, from, to));
            let queued = world.nodes().flat_map(|to| {
                world.machine(to).inbox.iter().filter_map(move |waiting| match &waiting.input {
                    Input::Receive { from, message } => Some((*from, to, message)),
                    _ => None,
                })
            });
            let mut all: Map<&Key, Vec<InFlight<'_>>> = Map::default();
            for (_, to, message) in unclogged.chain(queued) {
                if let Message::Store { key, siblings: record, stands_in_for, .. } = message
                    && world.machine(to).is_up()
                {
                    let hint_for = stands_in_for.filter(|&absent| absent != to);
                    all.or_insert_with(key, Vec::new).push(InFlight { to, hint_for, record });
                }
            }
            all
        });
        all.get(key).map_or(&[], Vec::as_slice)
    }
}

impl Subject<'_, '_> {
    fn health(&self) -> Option<KeyHealth> {
        let world = self.assessor.world;
        let (replicas, n) = (world.replicas_of(self.key), world.setup.config.n);
        let all = world.seen.oracle.owed().of_key(self.key).iter().map(|write| &write.version);
        let mut writes: SmallVec<&Version, 4> = all.collect();
        let has = |node: NodeId, writes: &[&Version], with_hints: bool| {
            world.machine(node).is_up() && writes.iter().all(|it| self.has(node, it, with_hints))
        };
        if writes.is_empty()
            || replicas.len() >= n && replicas.iter().all(|&node| has(node, &writes, false))
        {
            return None;
        }

        let is_on = |write: &Version, is_up: bool| {
            let mut nodes = world.nodes().filter(|&node| world.machine(node).is_up() == is_up);
            nodes.any(|node| self.stores(node, write, true) || self.receives(node, write, true))
        };
        let (mut lost, mut is_offline) = (Vec::new(), false);
        writes.retain(|write| {
            let is_online = is_on(write, true);
            let exists = is_online || is_on(write, false);
            is_offline |= exists && !is_online;
            if !exists {
                lost.push((*write).clone());
            }
            exists
        });
        let holders = world.nodes().filter(|&node| has(node, &writes, true));
        let state = if !lost.is_empty() {
            KeyState::Lost
        } else if is_offline {
            KeyState::Offline
        } else if holders.take(n).count() == n {
            KeyState::Hinted
        } else {
            KeyState::UnderReplicated
        };
        let lacking: SmallVec<NodeId, 3> =
            replicas.iter().copied().filter(|&node| !has(node, &writes, false)).collect();
        let gaps = lacking.iter().flat_map(|&node| writes.iter().map(move |&write| (node, write)));
        let obstacle = gaps.filter_map(|(node, write)| self.obstacle(node, write)).max();
        let need = match writes.is_empty() {
            true => Need::Lost,
            false => Need::of(lacking.iter().map(|&node| self.replica(node, &writes))),
        };
        let is_visitors = self.assessor.world.is_visitors_key(self.key);
        Some(KeyHealth { state, lost, is_offline, lacking, obstacle, need, is_visitors })
    }

    fn replica(&self, node: NodeId, writes: &[&Version]) -> Replica {
        let lacks = |write: &&&Version| {
            !self.stores(node, write, false) && !self.receives(node, write, false)
        };
        let mut missing = writes.iter().filter(lacks).peekable();
        Replica {
            is_up: self.assessor.world.machine(node).is_up(),
            has_writes: Some(missing.peek().is_none()),
            is_hinted: missing.all(|write| self.is_hinted_for(node, write)),
        }
    }

    /// Returns whether hinted handoff will bring the write to a replica.
    fn is_hinted_for(&self, replica: NodeId, write: &Version) -> bool {
        let world = self.assessor.world;
        let brings = |(target, record): (NodeId, &Record)| {
            (target == replica || !world.replicas_of(self.key).contains(&target))
                && record.survives(write)
        };
        let mut stored =
            world.participants().flat_map(|it| world.machine(it).disk.hints_of(self.key));
        let sent = self.assessor.in_flight(self.key).iter();
        world.repairs().hinted_handoff
            && (stored.any(brings)
                || sent.filter_map(|it| Some((it.hint_for?, it.record))).any(brings))
    }

    fn stores(&self, node: NodeId, write: &Version, with_hints: bool) -> bool {
        self.assessor.stores(node, self.key, write, with_hints)
    }

    fn arriving(&self, node: NodeId, with_hints: bool) -> impl Iterator<Item = &Record> {
        let all = self.assessor.in_flight(self.key);
        self.is_in_flight.set(self.is_in_flight.get() || !all.is_empty());
        let to_node =
            all.iter().filter(move |it| it.to == node && (with_hints || it.hint_for.is_none()));
        to_node.map(|it| it.record)
    }

    fn receives(&self, node: NodeId, write: &Version, with_hints: bool) -> bool {
        self.arriving(node, with_hints).any(|record| record.survives(write))
    }

    /// A write in flight changes nothing: it counts only for a node that had the key before it.
    fn has(&self, node: NodeId, write: &Version, with_hints: bool) -> bool {
        let awaits = |write: &Version| {
            let mut arriving = self.arriving(node, with_hints).flat_map(|it| it.versions());
            arriving.any(|version| version.dot == write.dot)
        };
        let had = |earlier: &Version| {
            let grave = self.assessor.world.machine(node).disk.stored.graves.get(self.key);
            self.stores(node, earlier, with_hints)
                || grave.is_some_and(|tombstone| tombstone.survives(earlier))
                || awaits(earlier)
        };
        self.stores(node, write, with_hints) || awaits(write) && self.earlier.iter().all(had)
    }

    /// Returns why a running replica will not receive a write that a running node stores.
    fn obstacle(&self, replica: NodeId, write: &Version) -> Option<Obstacle> {
        let world = self.assessor.world;
        let (repairs, ring) = (world.repairs(), world.ring());
        let partition = ring.partition_of(self.key.position());
        let compares = repairs.anti_entropy || world.view(replica)?.is_restoring_disk();
        if compares && repairs.hinted_handoff
            || ring.homes(partition) != ring.targets(partition)
            || self.stores(replica, write, false)
            || self.receives(replica, write, false)
        {
            return None;
        }
        let (mut is_on_replica, mut is_hinted, mut is_hinted_for_it) = (false, false, false);
        for node in world.nodes().filter(|&node| world.machine(node).is_up()) {
            if self.stores(node, write, false) {
                // A former replica transfers its record to all the present ones.
                if !ring.is_home(partition, node) {
                    return None;
                }
                is_on_replica = true;
            }
            for (target, record) in world.machine(node).disk.hints_of(self.key) {
                let has_write = record.survives(write);
                is_hinted |= has_write;
                // A hint for a former replica is readdressed to all the present ones.
                is_hinted_for_it |=
                    has_write && (target == replica || !ring.is_home(partition, target));
            }
        }
        match (is_on_replica, repairs.hinted_handoff) {
            (false, _) if !is_hinted => None,
            (_, true) if is_hinted_for_it => None,
            (true, _) if compares => None,
            (false, false) => Some(Obstacle::OnlyInHints),
            (true, false) if is_hinted_for_it => Some(Obstacle::NoHandoff),
            _ => Some(Obstacle::NoAntiEntropy),
        }
    }
}
