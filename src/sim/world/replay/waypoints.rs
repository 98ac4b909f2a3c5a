//! Copies of a replay's world from just before its recording, for the next replays to start from.
//!
//! A story replays nearly the same seconds several times. Late in a run the checkpoints are far
//! apart, so most of each replay would only lead up to those seconds.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::base::time::Instant;
use crate::sim::world::World;

/// They take memory beyond the budget of the checkpoints.
const WAYPOINTS_MAX: usize = 3;
/// A larger world leaves no waypoints.
const WORLD_BYTES_MAX: usize = 16 << 20;

/// Identifies the checkpoint from which a replay starts, by its time and its count of events.
type Origin = (Instant, u64);

pub(super) struct Waypoints {
    origin: Origin,
    /// In the order in which they were made.
    worlds: VecDeque<(Origin, World)>,
}

impl Waypoints {
    pub fn starting(world: &World) -> Waypoints {
        Waypoints { origin: (world.now, world.events), worlds: VecDeque::new() }
    }

    /// Keeps a copy of a world that has run a slice since `began`, if it is within a few slices of
    /// `goal`.
    pub fn offer(&mut self, world: &World, began: Instant, goal: Instant) {
        let reach = (world.now.0 - began.0).saturating_mul(WAYPOINTS_MAX as u64);
        if goal.0 - world.now.0 > reach || world.bytes() > WORLD_BYTES_MAX {
            return;
        }
        if self.worlds.len() == WAYPOINTS_MAX {
            self.worlds.pop_front();
        }
        self.worlds.push_back((self.origin, world.clone()));
    }

    /// Takes the waypoints of an earlier replay, unless a command has changed the run since.
    pub fn inherit(&mut self, earlier: &mut Waypoints, world: &World) {
        self.worlds = std::mem::take(&mut earlier.worlds);
        self.worlds.retain(|(_, other)| Rc::ptr_eq(&other.setup, &world.setup));
    }

    /// Returns the worlds that this replay would pass through. One from another checkpoint may have
    /// been monitored since a different time, and so have different counts.
    pub fn on_the_way(&self) -> impl Iterator<Item = &World> {
        self.worlds.iter().filter(|(origin, _)| *origin == self.origin).map(|(_, world)| world)
    }
}
