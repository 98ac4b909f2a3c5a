//! Copies of a run: a replay from the nearest checkpoint, and a fork of the present.

use crate::base::time::Instant;
use crate::sim::timeline::Timeline;
use crate::sim::world::replay::{ExampleSearch, Recorder, Replay, Wanted};
use crate::sim::world::{Series, World};

impl Timeline {
    /// Returns a replay that records from a time in the past or in the future.
    pub(crate) fn replay(&self, from: Instant, recorder: Recorder) -> Replay {
        let checkpoint = self.checkpoints.before(from);
        let is_nearer = (checkpoint.now()..from).contains(&self.world.now());
        Replay::new(self.copy(if is_nearer { &self.world } else { checkpoint }), from, recorder)
    }

    /// Returns a search for the request that has raised a count to `ordinal`, or for the latest one
    /// up to the present.
    pub(crate) fn find_example(&self, wanted: Wanted, ordinal: Option<u32>) -> Option<Replay> {
        let ordinal = ordinal.unwrap_or_else(|| wanted.count(&self.world));
        let start = self.checkpoints.all().iter().rfind(|world| wanted.count(world) < ordinal)?;
        let search = ExampleSearch::of_count(wanted, ordinal);
        Some(Replay::new(self.copy(start), start.now(), Recorder::Example(search)))
    }

    /// Returns an independent timeline at the same present, which rewinds quickly as far as `from`.
    /// A command there keeps all later entries of the script, so that nothing else differs.
    pub(crate) fn fork(&self, from: Instant) -> Timeline {
        Timeline {
            scenario: self.scenario.clone(),
            world: self.world.clone(),
            checkpoints: self.checkpoints.covering(from, self.world.now()),
            horizon: self.world.now(),
            series: Series::default(),
            ..*self
        }
    }

    fn copy(&self, world: &World) -> World {
        let mut copy = world.clone();
        copy.set_setup(self.scenario.setup());
        copy
    }
}
