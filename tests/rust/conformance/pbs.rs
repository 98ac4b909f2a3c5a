//! Staleness and rounds of gossip against figures that others computed:
//! `tests/fixtures/vectors/pbs.json` (Bailis et al., PVLDB 5(8), 2012, and ten million trials of
//! its model), `gossip_rounds.json`.
//! Small versions of `experiment staleness` and `experiment gossip`, which come nearer.

use dynamo_playground::base::time::Span;
use dynamo_playground::sim::experiment::gossip::rounds;
use dynamo_playground::sim::experiment::staleness::wars::{Model, percentile};
use dynamo_playground::sim::experiment::staleness::{Case, Environment};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::world::World;
use serde_json::Value;

fn vectors(text: &str) -> Value {
    serde_json::from_str(text).expect("the vectors are JSON")
}

/// The cases of ten million trials, each with its 99.9th percentiles of gets and of puts, and the
/// time after which 99.9% of gets are fresh.
fn cases() -> Vec<(Case, [f64; 3])> {
    let vectors = vectors(include_str!("../../fixtures/vectors/pbs.json"));
    let trials = &vectors["rerun_10_million_trials"];
    let of = |name: &str| {
        let environment = Environment::named(name).expect("it is measured");
        let rows = trials[name].as_array().expect("rows").clone();
        rows.into_iter().map(move |row| {
            let at = |column: usize| row[column].as_f64().expect("a number");
            let case = Case { environment, n: 3, r: at(0) as u32, w: at(1) as u32 };
            (case, [at(2), at(3), at(4)])
        })
    };
    of("LNKD-SSD").chain(of("LNKD-DISK")).collect()
}

#[test]
fn the_model_has_the_latencies_and_the_staleness_of_ten_million_trials() {
    for (case, [get, put, fresh_after]) in cases() {
        let model = Model::of(&case, 200_000);
        let near = |found: Span, known: f64| {
            // The last thousandth is 200 trials; its tail is heavy where a put waits for all disks.
            let within = if known > 20.0 { 0.2 } else { 0.08 };
            let found = found.as_ms_f64();
            assert!((found / known - 1.0).abs() < within, "{case:?}: {found}, known {known}");
        };
        near(percentile(&model.get_times, 999), get);
        near(percentile(&model.put_times, 999), put);
        let stale = model.stale(Span::from_ms_f64(fresh_after));
        assert!(stale < 0.002, "{case:?}: {stale} stale after {fresh_after} ms");
    }
}

#[test]
fn as_many_gets_of_the_ring_miss_the_newest_put_as_the_model_says() {
    for (case, [_, _, fresh_after]) in cases() {
        let step = case.environment.step;
        let moments = [Span::ZERO, step, Span::from_ms_f64(fresh_after)];
        let (played, model) = (case.play(&moments, 6_000, 1), Model::of(&case, 50_000));
        for (after, [gets, stale]) in moments.into_iter().zip(played.gets) {
            let (found, known) = (f64::from(stale) / f64::from(gets), model.stale(after));
            // Four standard deviations of 2,000 gets, at most.
            let within = 0.002 + 4.0 * (known * (1.0 - known) / f64::from(gets)).sqrt();
            assert!((found - known).abs() < within, "{case:?} after {after}: {found}, {known}");
        }
    }
}

#[test]
fn gossip_takes_as_many_rounds_as_nodes_that_call_one_after_another() {
    let vectors = vectors(include_str!("../../fixtures/vectors/gossip_rounds.json"));
    for (nodes, news) in [(10, 8_000), (100, 4_000)] {
        let known = vectors["sequential_push_pull"]["mean"][nodes.to_string()].as_f64();
        let known = known.expect("a mean");
        let rounds = rounds(nodes, news, 1);
        let mean = f64::from(rounds.iter().sum::<u32>()) / rounds.len() as f64;
        assert!((mean / known - 1.0).abs() < 0.02, "{nodes} nodes: {mean} rounds, known {known}");
    }
}

#[test]
fn a_stale_get_can_be_opened_as_a_scenario() {
    let environment = Environment::named("LNKD-DISK").expect("it is measured");
    let case = Case { environment, n: 3, r: 1, w: 1 };
    let text = case.example(Span::from_ms(8)).expect("one in ten is stale");
    let scenario = Scenario::from_json(&text).expect("it is a scenario");
    let mut world = World::from_scenario(&scenario);
    world.run_to(scenario.until(), u64::MAX);
    let get = world.op("stale").expect("it was asked");
    assert!(get.is_stale);
    let put = world.op("new").and_then(|put| put.finished).expect("it was answered");
    assert_eq!(get.started - put, Span::from_ms(8));
}
