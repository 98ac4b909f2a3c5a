//! The counterexample search: known answers, determinism, pruning, bounds, puzzles, command line.

mod asking;
mod bounds;
mod cli;
mod known;
mod linearizable;
mod method;
mod puzzles;
mod reports;

use dynamo_playground::api::SearchResult;
use dynamo_playground::{Scenario, World, verdict};

use asking::{question, search, search_with};

fn fewest(result: &SearchResult) -> Option<usize> {
    result.found.as_ref().map(|found| found.faults.len())
}

/// Runs the counterexample as `run --paranoid` would, and checks all that the result promises.
fn assert_replays(result: &SearchResult) {
    let found = result.found.as_ref().expect("a counterexample");
    let scenario = Scenario::from_json(&found.scenario.to_string()).expect("a valid scenario");
    let mut world = World::from_scenario(&scenario).paranoid();
    world.run_to_end();
    assert_eq!(verdict(&world, &scenario).complaints, [""; 0], "{}", found.scenario);
    assert_eq!(world.idle(), [], "{}", found.scenario);
    assert_eq!(format!("{:016x}", world.digest()), found.digest);
    assert_eq!(found.scenario["guide"].as_array().map(Vec::len), Some(found.faults.len() + 2));
}
