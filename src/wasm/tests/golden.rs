//! The golden digests in this engine: the very table that is asserted natively.

use std::collections::BTreeMap;

use include_dir::{Dir, include_dir};
use wasm_bindgen_test::wasm_bindgen_test as test;

use super::{play, sim};
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

/// Embedded, because a browser has no file system. A change of a table rebuilds this.
static FOLDER: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/www/content/scenarios");
static PRODUCTION: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/tests/fixtures/production");

/// The name and text of every scenario.
fn scenarios() -> impl Iterator<Item = (&'static str, &'static str)> {
    FOLDER.files().chain(PRODUCTION.files()).map(|file| {
        let name = file.path().file_stem().and_then(|stem| stem.to_str());
        name.zip(file.contents_utf8()).expect("a scenario is UTF-8")
    })
}

fn golden() -> BTreeMap<String, String> {
    let tables = [
        include_str!("../../../tests/fixtures/golden.json"),
        include_str!("../../../tests/fixtures/golden-production.json"),
    ];
    let parse = |table| serde_json::from_str::<BTreeMap<_, _>>(table).expect("the table is JSON");
    tables.into_iter().flat_map(parse).collect()
}

#[test]
fn every_scenario_ends_in_its_golden_digest_in_this_engine() {
    let digests = scenarios().map(|(name, text)| (name.to_string(), digest_of(text)));
    assert_eq!(digests.collect::<BTreeMap<_, _>>(), golden());
}

#[test]
fn the_wire_of_this_engine_changes_nothing() {
    for (name, text) in scenarios() {
        let scenario = Scenario::from_json(text).expect("a committed scenario is good");
        let mut world = World::without_log(scenario.setup()).paranoid();
        world.run_to(scenario.until(), u64::MAX);
        assert_eq!(format!("{:016x}", world.digest()), golden()[name], "{name}");
    }
}

#[test]
fn a_world_that_is_wound_back_in_the_middle_ends_in_its_golden_digest() {
    for (name, text) in scenarios() {
        let mut sim = sim(text);
        play(&mut sim, until(text));
        sim.seek(until(text) / 3.0);
        play(&mut sim, until(text));
        assert_eq!(sim.digest(), golden()[name], "{name}");
    }
}

/// In slices, as a page plays it.
fn digest_of(text: &str) -> String {
    let mut sim = sim(text);
    let until = until(text);
    let mut at = 0.0;
    while at < until {
        at = f64::min(at + 97.0, until);
        play(&mut sim, at);
    }
    sim.digest()
}

fn until(text: &str) -> f64 {
    let scenario: serde_json::Value = serde_json::from_str(text).expect("it is JSON");
    scenario["until_ms"].as_f64().expect("a scenario says when it ends")
}
