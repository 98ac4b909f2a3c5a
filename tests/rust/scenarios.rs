//! Every scenario of the folder is played, twice, and once more with its mechanism taken away.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use dynamo_playground::base::time::{Instant, Span};
use dynamo_playground::sim::report::{self, Report};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::world::World;
use serde_json::Value;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("www/content/scenarios")
}

/// Every file with its text, in the order of names.
fn texts() -> Vec<(String, String)> {
    let mut texts: Vec<(String, String)> = std::fs::read_dir(folder())
        .expect("the scenarios are there")
        .map(|entry| entry.expect("a readable folder").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "json"))
        .map(|path| {
            let text = std::fs::read_to_string(&path).expect("a readable file");
            (path.file_stem().expect("a name").to_string_lossy().into_owned(), text)
        })
        .collect();
    texts.sort();
    texts
}

fn text_of(name: &str) -> String {
    std::fs::read_to_string(folder().join(format!("{name}.json"))).expect("a readable file")
}

fn parse(name: &str, text: &str) -> Scenario {
    Scenario::from_json(text).unwrap_or_else(|refusal| panic!("{name}: {refusal}"))
}

fn play(scenario: &Scenario) -> World {
    let until = scenario.until();
    let mut world = World::from_scenario(scenario).paranoid();
    assert!(world.run_to(until, u64::MAX));
    world
}

fn complaints(name: &str, text: &str) -> Vec<String> {
    let scenario = parse(name, text);
    report::verdict(&play(&scenario), &scenario).complaints
}

fn result_of(name: &str) -> Value {
    let scenario = parse(name, &text_of(name));
    serde_json::from_str(&Report::new(&play(&scenario)).to_json()).expect("the report is JSON")
}

#[test]
fn every_scenario_comes_out_as_it_expects() {
    let texts = texts();
    assert!(texts.len() >= 40, "the story and many more, found {}", texts.len());
    for (name, text) in texts {
        let complaints = complaints(&name, &text);
        assert!(complaints.is_empty(), "{name}:\n  {}", complaints.join("\n  "));
    }
}

#[test]
fn every_scenario_says_in_its_title_what_it_shows_and_expects_something() {
    for (name, text) in texts() {
        let scenario = parse(&name, &text);
        assert!(scenario.setup().title.len() > 20, "{name} says too little");
        assert!(!play(&scenario).expects().is_empty(), "{name} expects nothing");
    }
}

#[test]
fn the_same_scenario_gives_the_same_digest_in_slices_of_any_size_and_without_a_log() {
    for (name, text) in texts() {
        let scenario = parse(&name, &text);
        let whole = play(&scenario);
        let mut sliced = World::without_log(scenario.setup());
        let until = scenario.setup().until;
        let mut to = Instant::ZERO;
        while to < until {
            to = (to + Span::from_ms(137)).min(until);
            while !sliced.run_to(to, 61) {}
        }
        assert_eq!(sliced.digest(), whole.digest(), "{name}");
        assert_eq!(sliced.events(), whole.events(), "{name}");
        let results = [Report::new(&whole).to_json(), Report::new(&sliced).to_json()];
        assert_eq!(results[0], results[1], "{name}");
    }
}

#[test]
fn a_world_that_goes_on_from_a_checkpoint_ends_like_one_that_never_stopped() {
    for (name, text) in texts() {
        let scenario = parse(&name, &text);
        let until = scenario.setup().until;
        let mut first = World::from_scenario(&scenario);
        first.run_to(Instant(until.0 / 2), u64::MAX);
        let mut second = first.clone();
        first.run_to(until, u64::MAX);
        second.run_to(until, u64::MAX);
        assert_eq!(first.digest(), second.digest(), "{name}");
        assert_eq!(first.digest(), play(&scenario).digest(), "{name}");
    }
}

/// `breaks` in a scenario's solution is an edit that removes the mechanism which it demonstrates.
#[test]
fn a_scenario_whose_mechanism_is_taken_away_fails() {
    for (name, text) in texts() {
        let path = format!("{}/tests/fixtures/solutions/{name}.json", env!("CARGO_MANIFEST_DIR"));
        let solution = std::fs::read_to_string(&path).unwrap_or_else(|why| panic!("{path}: {why}"));
        let solution: Value = serde_json::from_str(&solution).expect("a solution is JSON");
        let [from, to] = ["replace", "with"].map(|field| {
            solution["breaks"][field]
                .as_str()
                .unwrap_or_else(|| panic!("{path}: no breaks.{field}"))
        });
        assert!(text.contains(from), "{name} does not contain {from}");
        let failures = complaints(&name, &text.replace(from, to));
        assert!(!failures.is_empty(), "{name} passes without its mechanism");
    }
}

#[test]
fn the_clocks_of_figure_3_are_those_of_the_paper() {
    let result = result_of("figure-3");
    let clock = |op: &str| result["ops"][op]["versions"][0]["clock"].clone();
    // Sx, Sy and Sz are C, B and A, the first three of the key's list.
    assert_eq!(clock("D1"), serde_json::json!({ "C": 1 }));
    assert_eq!(clock("D2"), serde_json::json!({ "C": 2 }));
    assert_eq!(clock("D3"), serde_json::json!({ "C": 2, "B": 1 }));
    assert_eq!(clock("D4"), serde_json::json!({ "C": 2, "A": 1 }));
    assert_eq!(clock("D5"), serde_json::json!({ "C": 3, "B": 1, "A": 1 }));
}

#[test]
fn a_node_with_a_new_disk_counts_under_a_new_name() {
    let result = result_of("lost-disk");
    let clock = |op: &str| result["ops"][op]["versions"][0]["clock"].clone();
    assert_eq!(clock("before"), serde_json::json!({ "B": 1 }));
    assert_eq!(clock("after"), serde_json::json!({ "B~2": 1 }));
}

#[test]
fn a_stand_in_is_listed_with_the_node_it_stands_in_for() {
    let result = result_of("story");
    let replicas = &result["ops"]["p2"]["replicas"];
    let stand_in = serde_json::json!({ "node": "F", "stands_in_for": "C" });
    assert!(replicas.as_array().expect("a list").contains(&stand_in), "{replicas}");
}

/// `catalogue.json`: which scenario shows which of the paper's behaviours and which of the
/// infamous traces. The page's menu reads it too.
fn shows() -> Value {
    let path = folder().with_file_name("catalogue.json");
    let text = std::fs::read_to_string(path).expect("the index of the scenarios is there");
    serde_json::from_str(&text).expect("it is JSON")
}

fn scenarios_of(group: &Value) -> Vec<String> {
    let names = group["scenarios"].as_array().expect("a list of scenarios");
    names.iter().map(|name| name.as_str().expect("a name").to_owned()).collect()
}

fn groups(shows: &Value) -> impl Iterator<Item = &Value> {
    ["behaviours", "traces"].into_iter().flat_map(|kind| shows[kind].as_array().expect("a list"))
}

#[test]
fn every_scenario_in_the_catalogue_exists() {
    let shows = shows();
    let named: BTreeSet<String> = groups(&shows).flat_map(scenarios_of).collect();
    let files: BTreeSet<String> = texts().into_iter().map(|(name, _)| name).collect();
    assert!(named.is_subset(&files), "no file for {:?}", &named - &files);
}

#[test]
fn all_nineteen_behaviours_and_all_infamous_traces_are_shown() {
    let shows = shows();
    let behaviours = shows["behaviours"].as_array().expect("a list");
    let numbers: Vec<u64> = behaviours.iter().filter_map(|one| one["number"].as_u64()).collect();
    assert_eq!(numbers, (1..=19).collect::<Vec<u64>>());
    for behaviour in behaviours {
        assert!(behaviour["paper"].as_str().is_some_and(|paper| paper.starts_with('§')));
    }
    assert_eq!(shows["traces"].as_array().map(Vec::len), Some(10));
    let empty: Vec<_> = groups(&shows).filter(|group| scenarios_of(group).is_empty()).collect();
    assert!(empty.is_empty(), "no scenario shows {empty:?}");
}
