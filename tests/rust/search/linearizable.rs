//! The claim `linearizable`, and the fault `delay`.

use dynamo_playground::api::SearchVerdict;
use dynamo_playground::sim::search::Options;
use dynamo_playground::{Scenario, World};
use serde_json::json;

use super::{assert_replays, fewest, question, search, search_with};

const BLOCKING: &str = r#"read_repair="blocking""#;

#[test]
fn a_strict_quorum_is_linearizable_only_with_blocking_read_repair() {
    for (ring, faults) in [
        ("3 strict r2w2 delay 3", 3),
        ("3 strict r1w3 delay 3", 2),
        ("3 primaries r2w2 delay+crash 2 put_via=C", 2),
        ("4 strict r2w3 delay 3 n=4 put_via=C", 3),
        ("5 strict r2w2 delay 3 put_via=A", 3),
    ] {
        let blocked = search(&question(&format!("linearizable {ring} {BLOCKING}")));
        assert_eq!(blocked.verdict, SearchVerdict::None, "{ring}: {:#?}", blocked.found);
        let result = search(&question(&format!("linearizable {ring}")));
        assert_eq!(fewest(&result), Some(faults), "{ring}");
        assert_replays(&result);
    }
}

#[test]
fn blocking_read_repair_does_not_make_a_sloppy_quorum_linearizable() {
    let result = search(&question(&format!("linearizable 5 sloppy r2w2 cut 1 {BLOCKING}")));
    assert_eq!(fewest(&result), Some(1));
    assert_replays(&result);
}

#[test]
fn a_delayed_message_is_delivered_just_after_the_last_request_has_ended() {
    let result = search(&question("fresh 3 strict r1w1 delay 1"));
    let scenario = &result.found.as_ref().expect("a counterexample").scenario;
    let mut world = World::from_scenario(&Scenario::from_json(&scenario.to_string()).unwrap());
    world.run_to_end();
    let end_ms = world.op("g").unwrap().finished.unwrap().as_ms_f64();
    let mut script = scenario["script"].as_array().unwrap().iter();
    let delivery = script.find(|line| line["message"]["do"] == "deliver").expect("a delivery");
    assert!((end_ms..end_ms + 0.001).contains(&delivery["at_ms"].as_f64().unwrap()), "{delivery}");
    assert!(world.held().is_empty());
}

#[test]
fn unlike_a_dropped_message_a_delayed_one_arrives_in_the_end() {
    for (fault, verdict) in [("drop", SearchVerdict::Found), ("delay", SearchVerdict::None)] {
        let mut scenario = question(&format!("kept 3 primaries r2w2 {fault} 2 put_via=A"));
        scenario["search"]["claim"] =
            json!({ "replicas": { "key": "key-0", "on": ["A", "B", "C"] } });
        scenario["config"]["anti_entropy"] = false.into();
        assert_eq!(search(&scenario).verdict, verdict, "{fault}");
    }
}

#[test]
fn pruning_does_not_change_the_number_of_delays() {
    let scenario = question("linearizable 3 strict r1w3 delay 2 put_via=A");
    let unpruned = search_with(&scenario, &Options { unpruned: true, ..Options::default() });
    assert_eq!((fewest(&search(&scenario)), fewest(&unpruned)), (Some(2), Some(2)));
}
