//! The golden digests: every scenario ends in the same digest, on every engine.
//!
//! The tables are also asserted under Node and in the browsers. If a change of behaviour changes a
//! digest, give the reason in the commit, and run `GOLDEN=write cargo test --test native golden::`.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use dynamo_playground::base::time::Instant;
use dynamo_playground::sim::report;
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::world::World;

const PRODUCTION: &str = "tests/fixtures/production";
/// Each folder of scenarios, with the table of its digests.
const TABLES: [(&str, &str); 2] = [
    ("www/content/scenarios", "tests/fixtures/golden.json"),
    (PRODUCTION, "tests/fixtures/golden-production.json"),
];

fn in_root(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

fn scenarios_in(folder: &str) -> BTreeMap<String, Scenario> {
    let folder = fs::read_dir(in_root(folder)).expect("the scenarios are there");
    let paths = folder.map(|entry| entry.expect("an entry can be read").path());
    let read = |path: PathBuf| {
        let name = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
        let text = fs::read_to_string(&path).expect("a scenario can be read");
        (name, Scenario::from_json(&text).expect("a committed scenario is good"))
    };
    paths.map(read).collect()
}

fn scenarios() -> impl Iterator<Item = (String, Scenario)> {
    TABLES.into_iter().flat_map(|(folder, _)| scenarios_in(folder))
}

fn digest_of(scenario: &Scenario, slice: u64) -> String {
    let setup = scenario.setup();
    let mut world = World::without_log(setup.clone());
    while !world.run_to(setup.until, slice) {}
    format!("{:016x}", world.digest())
}

#[test]
fn every_scenario_ends_in_its_golden_digest() {
    for (folder, table) in TABLES {
        let digest = |(name, scenario)| (name, digest_of(&scenario, u64::MAX));
        let digests: BTreeMap<_, _> = scenarios_in(folder).into_iter().map(digest).collect();
        if std::env::var("GOLDEN").is_ok_and(|wish| wish == "write") {
            let text = serde_json::to_string_pretty(&digests).expect("digests are text") + "\n";
            fs::write(in_root(table), text).expect("the table can be written");
        }
        let text = fs::read_to_string(in_root(table)).expect("the table is there");
        let golden: BTreeMap<String, String> = serde_json::from_str(&text).expect("it is JSON");
        assert_eq!(digests, golden);
    }
}

#[test]
fn the_production_scenarios_meet_their_expectations() {
    for (name, scenario) in scenarios_in(PRODUCTION) {
        let mut world = World::from_scenario(&scenario);
        world.run_to(scenario.until(), u64::MAX);
        assert_eq!(report::verdict(&world, &scenario).complaints, [""; 0], "{name}");
    }
}

#[test]
fn the_size_of_slices_changes_nothing() {
    let story = &scenarios_in(TABLES[0].0)["story"];
    let whole = digest_of(story, u64::MAX);
    assert_eq!(digest_of(story, 1), whole);
    assert_eq!(digest_of(story, 97), whole);
}

#[test]
fn sending_every_message_through_the_wire_changes_nothing() {
    for (name, scenario) in scenarios() {
        let setup = scenario.setup();
        let mut paranoid = World::without_log(setup.clone()).paranoid();
        paranoid.run_to(setup.until, u64::MAX);
        let digest = format!("{:016x}", paranoid.digest());
        assert_eq!(digest, digest_of(&scenario, u64::MAX), "{name}");
    }
}

#[test]
fn dropping_every_notice_changes_nothing() {
    for (name, scenario) in scenarios() {
        let setup = scenario.setup();
        let mut blind = World::unwatched(setup.clone());
        blind.run_to(setup.until, u64::MAX);
        let digest = format!("{:016x}", blind.digest());
        assert_eq!(digest, digest_of(&scenario, u64::MAX), "{name}");
    }
}

#[test]
fn a_checkpoint_restored_in_the_middle_changes_nothing() {
    for (name, scenario) in scenarios() {
        let setup = scenario.setup();
        let mut world = World::without_log(setup.clone());
        world.run_to(Instant(setup.until.0 / 2), u64::MAX);
        let mut restored = world.clone();
        world.run_to(setup.until, u64::MAX);
        drop(world);
        restored.run_to(setup.until, u64::MAX);
        let digest = format!("{:016x}", restored.digest());
        assert_eq!(digest, digest_of(&scenario, u64::MAX), "{name}");
    }
}

#[test]
fn a_run_twice_agrees_after_every_event() {
    for (name, scenario) in scenarios() {
        let setup = scenario.setup();
        let (mut one, mut other) = (World::from_scenario(&scenario), World::without_log(setup));
        while one.step() {
            other.step();
            let event = one.events();
            assert_eq!(one.digest(), other.digest(), "{name} parts at event {event}");
            if one.now() > one.setup().until {
                break;
            }
        }
    }
}
