//! Replays a part of a run on a copy of its world, and records details that the run does not keep.
//!
//! A replay only observes, and it advances in slices, so that a caller can show its progress.

mod example;
mod findings;
mod gossip;
mod key;
mod recovery;
mod requests;
mod step;
mod waypoints;

use crate::base::time::Instant;
use crate::sim::world::World;
use crate::sim::world::health::Tap;
pub(crate) use example::{ExampleSearch, Wanted};
pub(crate) use gossip::GossipRecorder;
pub(crate) use key::KeyRecorder;
pub(crate) use recovery::RecoveryRecorder;
use step::Step;
use waypoints::Waypoints;

pub(crate) enum Recorder {
    Example(ExampleSearch),
    Gossip(GossipRecorder),
    Key(Box<KeyRecorder>),
    Recovery(RecoveryRecorder),
}

pub(crate) struct Replay {
    world: World,
    /// When the recording starts. Nothing once it has started.
    starts: Option<Instant>,
    recorder: Recorder,
    waypoints: Waypoints,
}

impl Replay {
    /// Prepares to record the events from `from` on. `world` must not be past that time.
    pub fn new(mut world: World, from: Instant, recorder: Recorder) -> Replay {
        world.monitor_health();
        world.log_mut().keep();
        Replay { waypoints: Waypoints::starting(&world), world, starts: Some(from), recorder }
    }

    /// Skips what an earlier replay has already run, without changing the result. Call it before
    /// the first [`Self::advance`].
    pub fn reuse(&mut self, earlier: &mut Replay) {
        let Some(from) = self.starts else { return };
        self.waypoints.inherit(&mut earlier.waypoints, &self.world);
        let is_early = |world: &&World| {
            world.now < from
                || matches!(&self.recorder, Recorder::Example(search) if search.lies_after(world))
        };
        if let Some(world) = self.waypoints.on_the_way().filter(is_early).max_by_key(|it| it.now) {
            self.world = world.clone();
        }
    }

    pub fn now(&self) -> Instant {
        self.world.now
    }

    pub fn recorder(&mut self) -> &mut Recorder {
        &mut self.recorder
    }

    /// Runs at most `max_events`. Returns whether it has reached `to`, or has no more to record.
    pub fn advance(&mut self, to: Instant, max_events: u64) -> bool {
        if let Some(from) = self.starts {
            let began = self.world.now;
            if from > began && !self.world.run_to(Instant(from.0 - 1), max_events) {
                self.waypoints.offer(&self.world, began, from);
                return false;
            }
            self.starts = None;
            self.world.seen.load.is_pinned = true;
            let mut tap = Tap::default();
            match &mut self.recorder {
                Recorder::Example(search) => search.start(&self.world),
                Recorder::Key(recorder) => recorder.start(&self.world),
                Recorder::Gossip(recorder) => recorder.start(&self.world, &mut tap),
                Recorder::Recovery(_) => {}
            }
            self.swap_tap(tap);
        }
        let is_over = (0..max_events).any(|_| self.is_complete() || !self.step(to));
        if let Recorder::Key(recorder) = &mut self.recorder {
            recorder.end(&self.world);
        }
        is_over
    }

    fn is_complete(&self) -> bool {
        match &self.recorder {
            Recorder::Example(search) => search.is_over,
            Recorder::Key(recorder) => recorder.is_full(),
            Recorder::Gossip(recorder) => recorder.is_full(),
            Recorder::Recovery(recorder) => recorder.is_complete(),
        }
    }

    /// Records the next event. Returns false if there is none by `to`.
    fn step(&mut self, to: Instant) -> bool {
        let first = self.world.log().next_id();
        if self.world.run_to(to, 1) {
            return false;
        }
        let mut tap = self.swap_tap(Tap::default());
        let step = Step::since(&self.world, first, &tap);
        match &mut self.recorder {
            Recorder::Example(search) => search.record(&step),
            Recorder::Key(recorder) => recorder.record(&step),
            Recorder::Gossip(recorder) => recorder.record(step.world, step.tap),
            Recorder::Recovery(recorder) => recorder.record(&step),
        }
        drop(step);
        tap.clear();
        self.swap_tap(tap);
        let flights = &self.world.loads.flights;
        self.world.seen.load.forget_before(flights.next_number() as usize - flights.span());
        true
    }

    fn swap_tap(&mut self, tap: Tap) -> Tap {
        let monitor = self.world.seen.monitor.as_mut();
        monitor.and_then(|monitor| monitor.tap.replace(tap)).unwrap_or_default()
    }
}
