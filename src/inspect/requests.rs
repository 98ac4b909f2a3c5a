//! Samples the requests of workloads, so that the page can draw a few of them.
//!
//! Time is divided into slots. The sample has the first request of each kind that finished in each
//! of the latest slots, so it depends only on the run and the time.

use crate::api::outcomes::{RequestOutcome, SampledRequest};
use crate::base::time::{Instant, Span};
use crate::sim::op::{OpKind, OpRecord};
use crate::sim::world::World;

const SLOTS: usize = 2;
/// The width of a slot for routine requests, writes with a hint, and all other outcomes.
const WIDTHS: [Span; 3] = [Span::from_ms(400), Span::from_ms(1_100), Span::from_ms(900)];

/// Returns a finished request's index in [`WIDTHS`], and the time from which it is of that kind.
fn kind_of(world: &World, record: &OpRecord) -> Option<(usize, Instant)> {
    let finished = record.finished?;
    let hint = record.acknowledged.iter().find(|it| it.replica.stands_in_for.is_some());
    Some(match (world.outcome_of(record), hint) {
        (RequestOutcome::Current, Some(hint)) if record.kind != OpKind::Get => {
            (1, finished.max(hint.at))
        }
        (RequestOutcome::Current, _) => (0, finished),
        _ => (2, finished),
    })
}

pub fn sample(world: &World) -> Vec<SampledRequest> {
    let now = world.now();
    let mut chosen = [[None::<(Instant, &OpRecord)>; SLOTS]; WIDTHS.len()];
    for record in world.load().newest() {
        let Some((kind, at)) = kind_of(world, record) else { continue };
        let slots_ago = now.0 / WIDTHS[kind].0 - at.0 / WIDTHS[kind].0;
        if let Some(slot) = chosen[kind].get_mut(slots_ago as usize)
            && slot.is_none_or(|(first, _)| at <= first)
        {
            *slot = Some((at, record));
        }
    }
    let mut sample = Vec::new();
    for (slots, Span(width)) in chosen.into_iter().zip(WIDTHS) {
        for (at, record) in slots.into_iter().rev().flatten() {
            let end = (at.0 / width + SLOTS as u64) * width;
            sample.extend(describe(world, record, (now.0 - at.0) as f64 / (end - at.0) as f64));
        }
    }
    sample
}

fn describe(world: &World, record: &OpRecord, age: f64) -> Option<SampledRequest> {
    let (node, outcome) = (record.coordinator.or(record.via)?, world.outcome_of(record));
    let (mut replicas, mut fallbacks, mut unreached) = (Vec::new(), Vec::new(), Vec::new());
    for response in record.acknowledged.iter().filter(|it| it.to == node).map(|it| it.replica) {
        match response.stands_in_for {
            None => replicas.push(response.node.0),
            Some(replica) => {
                fallbacks.push(response.node.0);
                unreached.push(replica.0);
            }
        }
    }
    // A request that is refused in front of a machine's queue has needed no replica.
    let is_refused_entry =
        world.setup().service > Span::ZERO && record.finished == Some(record.started);
    if outcome == RequestOutcome::Failed && !is_refused_entry {
        let all = world.ring().homes(world.ring().partition_of(record.key.position()));
        unreached = all.iter().map(|replica| replica.0).collect();
    }
    unreached.retain(|replica| !replicas.contains(replica));
    let (id, is_read, node) = (record.name.clone(), record.kind == OpKind::Get, node.0);
    Some(SampledRequest { id, is_read, outcome, age, node, replicas, fallbacks, unreached })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn the_sample_is_small_and_shows_only_what_recent_requests_did() {
        let text = r#"{ "version": 1, "config": { "nodes": 8 }, "until_ms": 18000, "script": [
            { "at_ms": 0, "shop": { "carts": 40, "requests_per_second": 30 } },
            { "at_ms": 3000, "cut": { "from": ["A", "B", "C", "D"], "to": ["E", "F", "G", "H"] } }
        ] }"#;
        let mut world =
            World::from_scenario(&Scenario::from_json(text).expect("the scenario is valid"));
        let at = |ms| Instant::ZERO + Span::from_ms(ms);
        let (mut stale, mut hinted) = (0, 0);
        for ms in (9_000..18_000).step_by(170) {
            world.run_to(at(ms), u64::MAX);
            let sample = sample(&world);
            assert!((1..=6).contains(&sample.len()), "at {ms}");
            for one in sample {
                let request = world.load().newest().find(|it| it.name == one.id).expect("it ran");
                assert!(request.finished > Some(at(ms - 4_000)) && (0.0..1.0).contains(&one.age));
                let is_near = |node: &u32| node / 4 == one.node / 4;
                assert!(one.replicas.iter().chain(&one.fallbacks).all(is_near), "{one:?}");
                assert!(!one.unreached.iter().any(is_near), "{one:?}");
                let is_stale =
                    matches!(one.outcome, RequestOutcome::Stale | RequestOutcome::Missing);
                assert_eq!(is_stale, request.is_stale);
                stale += u32::from(is_stale);
                hinted += u32::from(!one.is_read && !one.fallbacks.is_empty());
            }
        }
        assert!(stale > 20 && hinted > 20, "{stale}, {hinted}");
    }
}
