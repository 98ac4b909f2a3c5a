//! What one event of a replay has done.

use smallvec::SmallVec;

use crate::base::blob::Key;
use crate::sim::log::LogEvent;
use crate::sim::world::World;
use crate::sim::world::health::Tap;

pub(super) struct Step<'w> {
    /// The world after the event.
    pub world: &'w World,
    pub at_ms: f64,
    pub events: SmallVec<&'w LogEvent, 16>,
    pub tap: &'w Tap,
}

impl<'w> Step<'w> {
    /// `first` is the id of the step's first entry in the log.
    pub fn since(world: &'w World, first: u64, tap: &'w Tap) -> Step<'w> {
        let mut events = SmallVec::new();
        events.extend(world.log().newest().take_while(|event| event.id >= first));
        events.reverse();
        Step { world, at_ms: world.now.as_ms_f64(), events, tap }
    }
}

pub(super) fn text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}
