//! Copies of the world at earlier and later times, within a memory budget. They lie densest around
//! the present, so that a short rewind stays cheap however long the run is.

use crate::base::time::Instant;
use crate::sim::world::{Footprint, World};

/// The most memory that all checkpoints take together, by their estimates.
const BYTES_MAX: usize = 80 << 20;
/// The events between two checkpoints: as many as are replayed without a noticeable delay.
pub const GAP: u64 = 2_000;
/// Copying a large ring takes longer, so the gap is at least this many events for each node.
const GAP_PER_NODE: u64 = 8;

/// In the order of time. The first is the beginning of the run.
#[derive(Clone, Debug)]
pub struct Checkpoints {
    worlds: Vec<World>,
    footprints: Vec<Footprint>,
    /// Whether the budget has been reached.
    is_full: bool,
}

impl Checkpoints {
    pub fn starting(world: &World) -> Checkpoints {
        Checkpoints {
            worlds: vec![world.clone()],
            footprints: vec![world.footprint()],
            is_full: false,
        }
    }

    /// Returns how many events should lie between two checkpoints near this world. It grows with
    /// what a copy duplicates, so that copying stays a fixed share of a run's time.
    pub fn gap(&self, world: &World) -> u64 {
        let later = self.worlds.partition_point(|other| other.now() <= world.now());
        let items = self.footprints[later.saturating_sub(1)].items as u64;
        GAP.max(world.node_count() as u64 * GAP_PER_NODE).max(items)
    }

    pub fn all(&self) -> &[World] {
        &self.worlds
    }

    pub fn all_mut(&mut self) -> &mut [World] {
        &mut self.worlds
    }

    /// Returns the latest checkpoint before `at`. One made at `at` may lack events of that instant.
    pub fn before(&self, at: Instant) -> &World {
        &self.worlds[self.worlds.partition_point(|world| world.now() < at).saturating_sub(1)]
    }

    /// Returns the first checkpoint, and those from which the times in `from..to` are reached.
    pub(super) fn covering(&self, from: Instant, to: Instant) -> Checkpoints {
        let needed = self.before(from).now()..to;
        let all = self.worlds.iter().zip(&self.footprints).enumerate();
        let (worlds, footprints) = all
            .filter(|(index, (world, _))| *index == 0 || needed.contains(&world.now()))
            .map(|(_, (world, footprint))| (world.clone(), footprint.clone()))
            .unzip();
        Checkpoints { worlds, footprints, is_full: false }
    }

    /// Drops the checkpoints from `at` on, except for the first.
    pub fn truncate(&mut self, at: Instant) {
        let count = self.worlds.partition_point(|world| world.now() < at).max(1);
        self.worlds.truncate(count);
        self.footprints.truncate(count);
    }

    /// Keeps a copy of a world that is advancing to `goal`, unless another checkpoint is near.
    pub fn offer(&mut self, world: &World, goal: Instant) {
        let index = self.worlds.partition_point(|other| other.now() <= world.now());
        let neighbours = &self.worlds[index.saturating_sub(1)..];
        let gap = self.gap(world);
        let is_near = |other: &World| other.events().abs_diff(world.events()) < gap / 2;
        // On a long way, most copies would be dropped again before the world arrives.
        let is_premature = |earlier: &World| {
            self.is_full && world.now().0 - earlier.now().0 < goal.0.saturating_sub(world.now().0)
        };
        if neighbours.iter().take(2).any(is_near) || index > 0 && is_premature(&neighbours[0]) {
            return;
        }
        self.worlds.insert(index, world.clone());
        self.footprints.insert(index, world.footprint());
        while self.bytes() > BYTES_MAX && self.worlds.len() > 2 {
            self.is_full = true;
            self.thin(world);
        }
    }

    /// Drops the checkpoint that leaves the smallest gap, relative to its distance from `present`.
    fn thin(&mut self, present: &World) {
        let gap = self.gap(present);
        let cost = |three: &[World]| {
            let distance = three[1].events().abs_diff(present.events()) + gap;
            (three[2].events() - three[0].events()) * 1_024 / distance
        };
        let costs = self.worlds.windows(3).map(cost).enumerate();
        if let Some((index, _)) = costs.min_by_key(|&(_, cost)| cost) {
            self.worlds.remove(index + 1);
            self.footprints.remove(index + 1);
        }
    }

    fn bytes(&self) -> usize {
        self.footprints.windows(2).map(|two| two[1].bytes_beyond(&two[0])).sum()
    }
}
