//! Input beyond the bounds is refused before any run, with its path.

use dynamo_playground::sim::search::{Options, Search};
use serde_json::{Value, json};

use super::question;

fn refused_path(change: impl FnOnce(&mut Value, &mut Options)) -> String {
    let (mut scenario, mut options) = (question("fresh 5 sloppy r2w2 crash 2"), Options::default());
    change(&mut scenario, &mut options);
    Search::new(&scenario.to_string(), &options).err().expect("a refusal").path.clone()
}

#[test]
fn a_scenario_beyond_the_bounds_is_refused() {
    let gets: Value = (0..5).map(|_| json!({ "at_ms": 100, "get": { "key": "k" } })).collect();
    let workload = json!({ "clients": 1, "keys": 1, "for_ms": 100 });
    for (pointer, value, path) in [
        ("/config/nodes", json!(7), "config.nodes"),
        ("/until_ms", json!(5100), "until_ms"),
        ("/script", gets, "script"),
        ("/script/1", json!({ "at_ms": 200, "join": { "name": "F" } }), "script[1]"),
        ("/script/1", json!({ "at_ms": 200, "leave": { "node": "E" } }), "script[1]"),
        ("/script/1", json!({ "at_ms": 50, "workload": workload }), "script[1]"),
        ("/search/at_most", json!(5), "search.at_most"),
        ("/search/faults", json!([]), "search.faults"),
        ("/search/faults", json!(["crash", "kill"]), "search.faults[1]"),
        ("/search/from_ms", json!(2000), "search.from_ms"),
        ("/search/claim", json!("safe"), "search.claim"),
        (
            "/search/claim",
            json!({ "keys": { "node": "Z", "at_most": 0 } }),
            "search.claim.keys.node",
        ),
    ] {
        let set = |scenario: &mut Value, _: &mut Options| {
            *scenario.pointer_mut(pointer).expect("the field exists") = value;
        };
        assert_eq!(refused_path(set), path);
    }
}

#[test]
fn an_error_in_a_flag_names_the_flag() {
    let text = |text: &str| Some(text.to_owned());
    assert_eq!(refused_path(|_, flags| flags.at_most = text("-1")), "--at-most");
    assert_eq!(refused_path(|_, flags| flags.faults = text("crash,")), "--faults[1]");
    assert_eq!(refused_path(|_, flags| flags.claim = text("{")), "--claim");
    assert_eq!(refused_path(|_, flags| flags.from_ms = text("soon")), "--from-ms");
    assert_eq!(refused_path(|_, flags| flags.runs_max = text("0")), "--runs-max");
}

#[test]
fn a_scenario_exactly_at_the_bounds_is_accepted() {
    let gets: Value = (0..4).map(|_| json!({ "at_ms": 100, "get": { "key": "k" } })).collect();
    let workload = json!({ "clients": 1, "keys": 1, "for_ms": 49 });
    for (pointer, value) in [
        ("/config/nodes", json!(6)),
        ("/until_ms", json!(5099)),
        ("/script", gets),
        ("/script/1", json!({ "at_ms": 98, "join": { "name": "F" } })),
        ("/script/1", json!({ "at_ms": 98, "leave": { "node": "E" } })),
        ("/script/1", json!({ "at_ms": 50, "workload": workload })),
        ("/search/from_ms", json!(1500)),
    ] {
        let mut scenario = question("fresh 5 sloppy r2w2 crash 2");
        *scenario.pointer_mut(pointer).expect("the field exists") = value;
        let refusal = Search::new(&scenario.to_string(), &Options::default()).err();
        assert!(refusal.is_none(), "{pointer}: {refusal:?}");
    }
}
