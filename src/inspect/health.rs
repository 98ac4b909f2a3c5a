//! Describes the health of a simulated ring for the page.

use crate::api::health::{HealthReport, KeyCounts, KeyMark, Suspecting};
use crate::base::blob::Key;
use crate::incidents::losses;
use crate::protocol::message::Suspicion;
use crate::sim::world::World;

/// Above either number, keys are counted by range.
const KEYS_MAX: u32 = 400;
const NODES_MAX: usize = 140;
/// The same after a `fill`: the whiteboard's 1,200 keys, and its visitor's own.
const FILLED_KEYS_MAX: u32 = 1_500;
const RANGES: usize = 120;
/// The most groups of hints, and the most suspicions, that are listed.
const LISTED_MAX: usize = 500;

pub fn report(world: &World) -> HealthReport {
    let assessment = world.health();
    let uncounted = world.visitors_keys();
    let is_counted = |key: &Key| !uncounted.contains(key);
    let mut health = assessment.health.clone();
    for state in uncounted.iter().filter_map(|key| assessment.state_of(key)) {
        *health.keys.of(state) -= 1;
    }
    let KeyCounts { replicated, hinted, under_replicated, offline, lost } = health.keys;
    let count = replicated + hinted + under_replicated + offline + lost;
    let (mut keys, mut ranges) = (Vec::new(), Vec::new());
    let keys_max = if world.batches().fills.is_empty() { KEYS_MAX } else { FILLED_KEYS_MAX };
    if count > keys_max || count > 0 && world.node_count() > NODES_MAX {
        ranges.resize(RANGES, KeyCounts::default());
    }
    for (key, state) in assessment.keys().filter(|(key, _)| is_counted(key)) {
        let angle = key.turn();
        match ranges.get_mut((angle * RANGES as f64) as usize) {
            Some(range) => range.add(state),
            None => keys.push(KeyMark { key: text(key), angle, state }),
        }
    }
    let running = world.participants().filter(|&node| world.machine(node).is_up());
    let suspicions = running.flat_map(|node| {
        let suspects = world.view(node).into_iter().flat_map(|view| view.suspects());
        suspects.map(move |(whom, why, _)| Suspecting {
            node: node.0,
            whom: whom.0,
            is_timeout: why == Suspicion::Silent,
        })
    });
    let siblings = assessment.keys_with_siblings().iter().filter(|key| is_counted(key));
    HealthReport {
        recovery: assessment.recovery().cloned(),
        partial_recovery: assessment.partial_recovery(),
        hints: world.hint_groups().take(LISTED_MAX).collect(),
        suspicions: suspicions.take(LISTED_MAX).collect(),
        lost: assessment.losses().destroyed().map(losses::describe).collect(),
        discarded: assessment.losses().discarded().map(losses::describe).collect(),
        keys,
        ranges,
        siblings: siblings.map(Key::turn).collect(),
        outcomes: assessment.outcomes_of_incident(),
        stale_trend: assessment.stale_trend(),
        saved_changes: assessment.saved_changes(),
        sides: assessment.sides(),
        load: assessment.load(),
        rebalancing: assessment.rebalancing(),
        health,
    }
}

pub(super) fn text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}
