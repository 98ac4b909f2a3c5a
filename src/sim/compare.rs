//! Two runs beside each other: the first thing that differs, and what it has led to.

use crate::api::EventKind;
use crate::base::time::Instant;
use crate::describe::notice::Told;
use crate::settings::bad_input::BadInput;
use crate::sim::scenario::Scenario;
use crate::sim::words::tell;
use crate::sim::world::World;

/// Two worlds at one moment, and where they parted.
pub struct Pair {
    pub worlds: [World; 2],
    /// Nothing where both are one run.
    pub parted: Option<Parted>,
}

/// The first difference.
pub struct Parted {
    pub at: Instant,
    /// The first that only this world's log tells of, soon after: nothing where it tells the same.
    pub only: [Option<(Instant, Told)>; 2],
}

/// So many events are played between two looks, as long as both are alike.
const CHUNK: u64 = 4_096;
/// Of each log so many events are held against the other's.
const TOLD: u64 = 400;
/// They say what a scenario expects, and that time passes: not what happened.
const SILENT: [EventKind; 2] = [EventKind::Expect, EventKind::Timer];

impl Pair {
    /// Plays both scenarios up to `to`.
    pub fn new(scenarios: [&str; 2], to: Instant) -> Result<Pair, BadInput> {
        let [one, other] = scenarios.map(Scenario::from_json);
        let mut worlds = [one?, other?].map(|scenario| World::from_scenario(&scenario));
        let parted = part(&mut worlds, to);
        for world in &mut worlds {
            world.run_to(to, u64::MAX);
        }
        Ok(Pair { worlds, parted })
    }
}

/// Plays both to the event in which they differ: digests say whether they do, and halving where.
fn part(worlds: &mut [World; 2], to: Instant) -> Option<Parted> {
    let mut chunk = CHUNK;
    loop {
        let before = worlds.clone();
        let are_there = worlds.each_mut().map(|world| world.run_to(to, chunk));
        let [one, other] = worlds.each_ref().map(|world| {
            // A fault by itself changes no digest, and is logged.
            (world.now(), world.digest(), world.log().next_id())
        });
        if one == other {
            if are_there == [true, true] {
                return None;
            }
        } else if chunk == 1 {
            let from = before.each_ref().map(|world| world.log().next_id());
            return Some(Parted { at: one.0.min(other.0), only: only(worlds, from, to) });
        } else {
            *worlds = before;
            chunk /= 2;
        }
    }
}

fn only(worlds: &mut [World; 2], from: [u64; 2], to: Instant) -> [Option<(Instant, Told)>; 2] {
    let told = |world: &mut World, from: u64| -> Vec<(Instant, Told)> {
        while world.log().next_id() < from + TOLD && !world.run_to(to, 1) {}
        let events = world.log().since(from).map(|event| (event.at, tell(world, event)));
        events.filter(|(_, told)| !SILENT.contains(&told.kind)).collect()
    };
    let [one, other] = worlds;
    let (one, other) = (told(one, from[0]), told(other, from[1]));
    let first = |here: &[(Instant, Told)], there: &[(Instant, Told)]| {
        let is_there = |told: &Told| there.iter().any(|(_, other)| other.text == told.text);
        here.iter().find(|(_, told)| !is_there(told)).cloned()
    };
    [first(&one, &other), first(&other, &one)]
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// Two of the cart's three nodes are down when somebody puts.
    fn scenario(quorum: &str, more: &str) -> String {
        format!(
            r#"{{ "version": 1, "seed": "mallard-42", "until_ms": 60000,
            "config": {{ "nodes": 6, "quorum": "{quorum}" }}, "script": [
            {{ "at_ms": 1000, "put": {{ "as": "p1", "key": "cart:ann", "value": "milk" }} }},
            {{ "at_ms": 2000, "crash": {{ "node": "B" }} }},
            {{ "at_ms": 2000, "crash": {{ "node": "C" }} }},
            {{ "at_ms": 40000, "put": {{ "as": "p2", "key": "cart:ann", "value": "eggs",
                "context": "p1", "via": "A" }} }}{more}] }}"#
        )
    }

    fn pair(one: &str, other: &str) -> Pair {
        let to = Instant::from_ms_f64(50_000.0);
        Pair::new([one, other], to).unwrap_or_else(|refusal| panic!("{refusal}"))
    }

    #[test]
    fn two_runs_of_one_scenario_never_part() {
        let one = scenario("sloppy", "");
        assert!(pair(&one, &one).parted.is_none());
    }

    #[test]
    fn a_setting_matters_from_the_event_on_that_it_decides() {
        let pair = pair(&scenario("sloppy", ""), &scenario("strict", ""));
        let parted = pair.parted.expect("stand-ins count in one of them");
        let ms = parted.at.as_ms_f64();
        assert!((40_000.0..41_000.0).contains(&ms), "{ms}");
        let outcome = |world: &World| format!("{:?}", world.op("p2").map(|op| &op.outcome));
        let [one, other] = pair.worlds.each_ref().map(outcome);
        assert!(one.contains("Ok") && one != other, "{one}, {other}");
    }

    #[test]
    fn an_act_more_is_the_first_difference() {
        let more = r#", { "at_ms": 30000, "crash": { "node": "E" } }"#;
        let pair = pair(&scenario("sloppy", ""), &scenario("sloppy", more));
        let parted = pair.parted.expect("only one of them has it");
        assert_eq!(parted.at, Instant::from_ms_f64(30_000.0));
        let [_, other] = &parted.only;
        let (at, told) = other.as_ref().expect("its log tells of the crash");
        assert_eq!((*at, told.kind), (parted.at, EventKind::Fault));
    }
}
