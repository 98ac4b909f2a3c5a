//! Keeps the state of every key current, by reassessing only the keys that have changed.

use super::impaired::Impaired;
use super::key::Assessor;
use super::lost_writes::LostWrites;
use crate::api::health::Restored;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::Version;
use crate::incidents::losses::Loss;
use crate::sim::world::World;

/// The most earlier writes that are remembered of a key whose writes are always in flight.
const EARLIER_MAX: usize = 16;

/// What gave a replica the write that it lacked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::sim::world) enum Mechanism {
    Restart,
    Handoff,
    ReadRepair,
    AntiEntropy,
    Transfer,
    Write,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Census {
    pub impaired: Impaired,
    /// The keys that have siblings, in order.
    pub siblings: Vec<Key>,
    pub lost_writes: LostWrites,
    changed: Map<Key, Change>,
    /// Nothing if every key must be reassessed.
    conditions: Option<Conditions>,
}

#[derive(Clone, Debug, Default)]
struct Change {
    /// Acknowledged writes that later ones have followed.
    earlier: Vec<Version>,
    mechanism: Option<Mechanism>,
}

/// What all keys depend on, and may change without a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Conditions {
    view: u64,
    running: usize,
    refilling: usize,
    clogs: usize,
}

impl Conditions {
    fn of(world: &World, at: Instant) -> Conditions {
        let views = world.nodes().filter_map(|node| world.view(node));
        Conditions {
            view: world.truth().digest(),
            running: world.machines.iter().filter(|machine| machine.is_up()).count(),
            refilling: views.filter(|view| view.is_refilling()).count(),
            clogs: world.links.clogs(at).count(),
        }
    }
}

impl Census {
    pub fn invalidate(&mut self) {
        self.conditions = None;
    }

    pub fn on_change(&mut self, key: &Key) {
        self.change(key);
    }

    /// Records that a node has written the key. Only a replica that lacked it is restored.
    pub fn on_write(&mut self, node: NodeId, key: &Key, mechanism: Mechanism) {
        let lacked =
            self.impaired.all().get(key).is_some_and(|health| health.lacking.contains(&node));
        let change = self.change(key);
        change.mechanism = change.mechanism.or(lacked.then_some(mechanism));
    }

    /// Call it before the world records a new acknowledged write of the key.
    pub fn on_acknowledged<'v>(&mut self, key: &Key, earlier: impl Iterator<Item = &'v Version>) {
        let known = &mut self.change(key).earlier;
        for write in earlier {
            if known.len() < EARLIER_MAX && !known.contains(write) {
                known.push(write.clone());
            }
        }
    }

    fn change(&mut self, key: &Key) -> &mut Change {
        self.changed.or_insert_with(key.clone(), Change::default)
    }

    /// Brings every key up to date. Counts those that have become replicated.
    pub fn refresh(&mut self, world: &World, at: Instant) -> Restored {
        let now = Conditions::of(world, at);
        let before = self.conditions.replace(now);
        let has_moved = before.is_some_and(|before| before.view != now.view);
        let default = if has_moved { Mechanism::Transfer } else { Mechanism::Restart };
        let (assessor, owed) = (Assessor::new(world, at), world.seen.oracle.owed());
        let changed = std::mem::take(&mut self.changed);
        self.impaired.begin_check();
        let mut restored = Restored::default();
        let unchanged = Change::default();
        let every = (before != Some(now)).then(|| owed.all().map(|(key, _)| key));
        let others = every.into_iter().flatten().filter(|key| !changed.contains_key(key));
        for (key, change) in changed.iter().chain(others.map(|key| (key, &unchanged))) {
            let (health, is_in_flight) = assessor.assess(key, &change.earlier);
            if is_in_flight {
                let mut earlier = change.earlier.clone();
                earlier.retain(|write| !assessor.is_on_all_replicas(key, write));
                self.change(key).earlier = earlier;
            }
            for write in health.iter().flat_map(|health| &health.lost) {
                self.lost_writes.watch(&world.seen.oracle, key, write);
            }
            // Under last write wins, the next write would hide this loss.
            if let Some(write) = health.as_ref().and_then(|health| health.lost.last()) {
                self.lost_writes.losses.add(Loss::Destroyed, key, write, at);
            }
            self.lost_writes.refresh(world, key, at);
            match (self.siblings.binary_search(key), assessor.has_siblings(key)) {
                (Err(index), true) => self.siblings.insert(index, key.clone()),
                (Ok(index), false) => _ = self.siblings.remove(index),
                _ => {}
            }
            let is_replicated = health.is_none();
            let is_restored = self.impaired.set(key, health) && is_replicated;
            if is_restored && !owed.of_key(key).is_empty() && !world.is_visitors_key(key) {
                *match change.mechanism.unwrap_or(default) {
                    Mechanism::Restart => &mut restored.restart,
                    Mechanism::Handoff => &mut restored.handoff,
                    Mechanism::ReadRepair => &mut restored.read_repair,
                    Mechanism::AntiEntropy => &mut restored.anti_entropy,
                    Mechanism::Transfer => &mut restored.transfer,
                    Mechanism::Write => &mut restored.write,
                } += 1;
            }
        }
        restored
    }

    /// Drops the keys that no refresh up to the present visits. Only the totals stay complete.
    pub fn narrow(&mut self, world: &World) {
        if self.conditions == Some(Conditions::of(world, world.now)) {
            self.impaired.narrow_to(self.changed.keys());
        }
    }
}
