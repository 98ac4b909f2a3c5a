//! The properties of the search itself.

use dynamo_playground::api::{SearchResult, SearchVerdict};
use dynamo_playground::sim::search::{Options, Search};
use serde_json::{Value, json};

use super::{assert_replays, fewest, question, search, search_with};

fn limited(runs: u64) -> Options {
    Options { runs_max: Some(runs.to_string()), ..Options::default() }
}

/// Keeps `workers` jobs under way, each with its own copy, and finishes the newest first.
fn out_of_order(scenario: &Value, options: &Options, workers: usize) -> SearchResult {
    let copy = || Search::new(&scenario.to_string(), options).expect("a valid question");
    let (mut leader, mut copies) = (copy(), (0..workers).map(|_| copy()).collect::<Vec<_>>());
    let mut ledger = leader.ledger();
    while !ledger.is_finished() {
        let jobs: Vec<_> = (0..workers).filter_map(|_| ledger.next_job()).collect();
        assert!(!jobs.is_empty(), "an unfinished search has work");
        for (job, copy) in jobs.into_iter().zip(&mut copies).rev() {
            ledger.record(copy.work(job));
        }
    }
    leader.result(&ledger)
}

#[test]
fn the_result_does_not_depend_on_the_workers() {
    let found = question("single 5 sloppy r2w2 drop 2");
    let none = question("fresh 3 strict r2w2 crash 2");
    for (scenario, runs) in [(&found, 9_999), (&found, 500), (&none, 9_999), (&none, 777)] {
        let alone = json!(search_with(scenario, &limited(runs)));
        for workers in [2, 7] {
            assert_eq!(json!(out_of_order(scenario, &limited(runs), workers)), alone);
        }
    }
}

#[test]
fn the_limit_on_runs_is_exact() {
    let scenario = question("fresh 3 strict r2w2 drop 2");
    let all: u64 = search(&scenario).runs_by_faults.iter().sum();
    assert_eq!(search_with(&scenario, &limited(all)).verdict, SearchVerdict::None);
    for (runs, complete) in [(all - 1, Some(1)), (9, Some(0)), (8, None)] {
        let result = search_with(&scenario, &limited(runs));
        assert_eq!((result.verdict, result.complete_up_to), (SearchVerdict::Stopped, complete));
        assert_eq!(result.runs_by_faults.iter().sum::<u64>(), runs);
    }
}

#[test]
fn pruning_agrees_with_the_unpruned_search() {
    let unpruned = Options { unpruned: true, ..Options::default() };
    let (mut saved, mut answers) = (0, Vec::new());
    for words in [
        "fresh 3 strict r1w1 crash 2",
        "fresh 3 strict r2w1 crash 2",
        "fresh 3 strict r2w2 crash 2",
        "fresh 3 strict r2w2 wipe 2",
        "fresh 3 strict r2w1 drop+cut 2",
        "fresh 3 sloppy r1w2 crash 2 n=2",
        r#"fresh 3 strict r2w1 crash 2 network={"latency_ms":[1,10]}"#,
        "single 3 sloppy r2w1 crash+drop 2 n=2 get_via=A",
        "kept 3 strict r2w1 crash+wipe 3 put_via=A",
        "writable 3 strict r2w1 crash 3",
        "writable 3 strict r2w2 crash 3",
    ] {
        let scenario = question(words);
        let (pruned, full) = (search(&scenario), search_with(&scenario, &unpruned));
        assert_eq!((pruned.verdict, fewest(&pruned)), (full.verdict, fewest(&full)), "{words}");
        let runs = |result: &SearchResult| result.runs_by_faults.iter().sum::<u64>();
        saved += runs(&full) - runs(&pruned);
        answers.push(fewest(&pruned));
    }
    assert!(saved > 1_000 && answers.contains(&None) && answers.contains(&Some(2)), "{answers:?}");
}

#[test]
fn a_ring_that_answers_no_read_is_untested() {
    let mut scenario = question("fresh 3 strict r2w2 drop 1");
    scenario["script"][1] = json!({ "at_ms": 400, "put": { "key": "key-0", "value": "eggs" } });
    let result = search(&scenario);
    assert_eq!((result.verdict, result.runs_tested), (SearchVerdict::Untested, 0));
}

#[test]
fn any_predicate_can_be_the_claim() {
    let mut scenario = question("kept 5 sloppy r2w2 crash 2");
    scenario["search"]["claim"] = json!({ "hints": { "count": 0 } });
    let result = search(&scenario);
    assert_eq!(fewest(&result), Some(1));
    assert_replays(&result);
}

#[test]
fn data_from_before_the_search_can_be_lost() {
    let mut scenario = question("kept 5 strict r2w2 wipe 3 put_via=A");
    scenario["search"]["from_ms"] = 600.into();
    let result = search(&scenario);
    assert_eq!((fewest(&result), result.bounds.requests), (Some(3), 0));
    assert_replays(&result);
}

#[test]
fn a_message_already_in_flight_can_be_dropped() {
    let mut scenario = question("fresh 3 strict r1w1 drop 1 put_via=A");
    scenario["search"]["from_ms"] = 102.into();
    let result = search(&scenario);
    assert_eq!(result.found.as_ref().map(|found| found.faults[0].at_ms), Some(102.0));
    assert_replays(&result);
}

/// Both writes are in flight on each link at once, so dropping one renumbers the other.
#[test]
fn drops_name_the_right_message_among_several() {
    let mut scenario = question("kept 3 strict r2w1 drop 2 put_via=A anti_entropy=false");
    let script = scenario["script"].as_array_mut().expect("a list");
    script.push(json!({ "at_ms": 100, "put": { "key": "other", "value": "x", "via": "A" } }));
    scenario["search"]["claim"] = json!({ "keys": { "node": "B", "at_least": 1 } });
    scenario["until_ms"] = 150.into();
    let result = search(&scenario);
    assert_eq!(fewest(&result), Some(2));
    assert_replays(&result);
}

#[test]
fn a_reply_at_the_very_end_counts() {
    let mut scenario = question("fresh 3 strict r2w1 drop 2");
    scenario["until_ms"] = 410.into();
    assert_replays(&search(&scenario));
}

#[test]
fn an_unsorted_script_with_expects_and_default_names_replays() {
    let mut scenario = question("fresh 5 sloppy r2w2 cut 1");
    scenario["script"] = json!([
        { "at_ms": 1400, "expect": { "value": { "op": "g1", "equals": "milk" } } },
        { "at_ms": 700, "get": { "key": "key-3", "via": "A" } },
        { "at_ms": 400, "get": { "key": "key-3" } },
        { "at_ms": 100, "put": { "key_for": ["A", "B", "C"], "value": "tea", "via": "A" } },
        { "at_ms": 100, "put": { "key": "key-3", "value": "milk" } },
    ]);
    assert_replays(&search(&scenario));
}

#[test]
fn an_exhaustive_search_counts_on_and_keeps_the_first_counterexample() {
    let scenario = question("fresh 3 strict r1w1 drop 2");
    let first = search(&scenario);
    let all = search_with(&scenario, &Options { exhaustive: true, ..Options::default() });
    assert_eq!(json!(all.found), json!(first.found));
    assert_eq!((first.runs_broken, all.runs_by_faults.len()), (1, 3));
    assert!(all.runs_broken > 1 && all.runs_broken < all.runs_tested);
}
