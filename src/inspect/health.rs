//! Describes the health of a simulated ring for the page.

use crate::api::health::{HealthReport, HintGroup, KeyCounts, KeyMark, LostWrite, Suspecting};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::Version;
use crate::protocol::message::Suspicion;
use crate::sim::world::World;

/// Above either number, keys are counted by range.
const KEYS_MAX: u32 = 400;
const NODES_MAX: usize = 40;
const RANGES: usize = 120;
/// The most groups of hints, and the most suspicions, that are listed.
const LISTED_MAX: usize = 500;
/// The most bytes of a lost value that are shown.
const VALUE_BYTES_MAX: usize = 200;

pub fn report(world: &World) -> HealthReport {
    let assessment = world.health();
    let KeyCounts { replicated, hinted, under_replicated, offline, lost } = assessment.health.keys;
    let count = replicated + hinted + under_replicated + offline + lost;
    let (mut keys, mut ranges) = (Vec::new(), Vec::new());
    if count > KEYS_MAX || count > 0 && world.node_count() > NODES_MAX {
        ranges.resize(RANGES, KeyCounts::default());
    }
    for (key, state) in assessment.keys() {
        let angle = key.turn();
        match ranges.get_mut((angle * RANGES as f64) as usize) {
            Some(range) => range.add(state),
            None => keys.push(KeyMark { key: text(key), angle, state }),
        }
    }
    let hints = world.participants().flat_map(|holder| {
        world.hint_store(holder).targets().map(move |(target, hints)| HintGroup {
            holder: holder.0,
            target: target.0,
            count: hints.len() as u32,
        })
    });
    let running = world.participants().filter(|&node| world.machine(node).is_up());
    let suspicions = running.flat_map(|node| {
        let suspects = world.view(node).into_iter().flat_map(|view| view.suspects());
        suspects.map(move |(whom, why, _)| Suspecting {
            node: node.0,
            whom: whom.0,
            is_timeout: why == Suspicion::Silent,
        })
    });
    HealthReport {
        recovery: assessment.recovery().cloned(),
        hints: hints.take(LISTED_MAX).collect(),
        suspicions: suspicions.take(LISTED_MAX).collect(),
        lost: assessment.losses().map(|(key, (write, at))| lost_write(key, write, *at)).collect(),
        discarded: assessment
            .discarded()
            .map(|(key, write, at)| lost_write(key, write, *at))
            .collect(),
        keys,
        ranges,
        siblings: assessment.keys_with_siblings().iter().map(Key::turn).collect(),
        outcomes: assessment.outcomes_of_incident(),
        stale_trend: assessment.stale_trend(),
        load: assessment.load(),
        rebalancing: assessment.rebalancing(),
        health: assessment.health,
    }
}

fn lost_write(key: &Key, write: &Version, at: Instant) -> LostWrite {
    let bytes = &write.content.value[..];
    let end = match std::str::from_utf8(bytes) {
        Ok(text) => text.floor_char_boundary(VALUE_BYTES_MAX),
        Err(_) => bytes.len().min(VALUE_BYTES_MAX),
    };
    let value = (!write.content.is_tombstone).then(|| bytes[..end].into());
    LostWrite { key: text(key), value, at_ms: at.as_ms_f64() }
}

pub(super) fn text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}
