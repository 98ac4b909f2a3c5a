//! `reconnect`, `traffic`, the shop's options and load shedding, in reports, branches and the swarm.

use serde_json::json;

use dynamo_playground::sim::futures::Futures;
use dynamo_playground::sim::report;
use dynamo_playground::sim::swarm::draw;
use dynamo_playground::{Instant, Profile, Scenario, Timeline, World};
const SUCCEEDS: &str = r#"{ "outcome": { "op": "p1", "is": "ok" } }"#;

/// The put needs all three nodes, so it succeeds only if `entry` ends the partition.
fn with(entry: &str) -> String {
    format!(
        r#"{{ "version": 1, "config": {{ "nodes": 3, "w": 3 }}, "until_ms": 3000, "script": [
            {{ "at_ms": 2, {entry} }},
            {{ "at_ms": 1, "cut": {{ "from": ["A"], "to": ["B", "C"] }} }},
            {{ "at_ms": 50, "put": {{ "key": "k", "value": "v", "via": "A" }} }},
            {{ "at_ms": 2000, "expect": {SUCCEEDS} }} ] }}"#
    )
}

#[test]
fn reports_futures_and_branches_run_a_reconnect() {
    let mut timeline = Timeline::new(Scenario::from_json(&with(r#""reconnect": {}"#)).unwrap());
    for (side, is_ended) in [(json!(["A"]), true), (json!(["B"]), false), (json!(["C", "B"]), true)]
    {
        let text = with(&format!(r#""reconnect": {{ "nodes": {side} }}"#));
        let scenario = Scenario::from_json(&text).unwrap();
        timeline.turn_to(scenario.clone());
        timeline.seek(scenario.until());
        let world = timeline.world();
        assert_eq!(report::verdict(world, &scenario).is_ok(), is_ended);
        assert_eq!(report::text(world, &scenario).contains("no such network partition"), !is_ended);
        let futures = Futures::new(&text, SUCCEEDS, Instant::ZERO, scenario.until()).unwrap();
        assert_eq!(futures.holds(1), is_ended);
    }
}

#[test]
fn an_invalid_reconnect_or_disk_says_where_it_is_wrong() {
    for (entry, path) in [
        (r#""reconnect": { "nodes": [] }"#, "script[0].reconnect.nodes"),
        (r#""reconnect": { "nodes": ["A", "Z"] }"#, "script[0].reconnect.nodes[1]"),
        (r#""reconnect": { "node": "A" }"#, "script[0].reconnect.node"),
        (r#""disk": { "node": "A", "is": "slow", "reported": true }"#, "script[0].disk.reported"),
        (r#""reconnect": {}, "heal": {}"#, "script[0]"),
        (
            r#""reconnect": { "nodes": ["D"] } }, { "at_ms": 9, "join": { "name": "D" }"#,
            "script[0]",
        ),
    ] {
        assert_eq!(Scenario::from_json(&with(entry)).unwrap_err().path, path);
    }
}

#[test]
fn the_swarm_draws_the_inputs_of_real_hosts() {
    let all: String = (0..60).map(|seed| draw::json(Profile::Production, seed)).collect();
    for field in ["read_only", "reported", "greet"] {
        assert!(all.contains(&format!(r#""{field}":true"#)), "{field}");
    }
}

#[test]
fn the_swarm_draws_both_forms_of_reconnect() {
    let all: String = (0..40).map(|seed| draw::json(Profile::Paper, seed)).collect();
    assert!(all.contains(r#""reconnect":{}"#) && all.contains(r#""reconnect":{"nodes""#));
    assert!(all.contains(r#""load_shedding":true"#) && all.contains(r#""traffic""#));
    assert!((0..200).any(|seed| draw::json(Profile::Paper, seed).contains(r#""prefill":true"#)));
}

#[test]
fn a_turn_to_a_run_that_differs_only_in_one_option_equals_a_fresh_run() {
    let rush = include_str!("../../fixtures/rush.json");
    let others = [
        rush.replace(r#""load_shedding": true"#, r#""load_shedding": false"#),
        rush.replace(r#""away": 0.1"#, r#""away": 0.1, "prefill": true"#),
    ];
    let middle = Instant::from_ms_f64(5_000.0);
    let digest_of = |timeline: &mut Timeline| {
        timeline.seek(middle);
        timeline.world().digest()
    };
    for other in &others {
        let pair = [rush, other].map(|text| Scenario::from_json(text).unwrap());
        let mut timelines = pair.clone().map(Timeline::new);
        let fresh = timelines.each_mut().map(digest_of);
        assert_ne!(fresh[0], fresh[1]);
        for (from, timeline) in timelines.iter_mut().enumerate() {
            timeline.turn_to(pair[1 - from].clone());
            assert_eq!(digest_of(timeline), fresh[1 - from]);
        }
    }
}

#[test]
fn the_samples_keep_their_digests() {
    for (text, digest) in [
        (include_str!("../../fixtures/data-centres.json"), "0c8d5e9d172c7282"),
        (include_str!("../../fixtures/rush.json"), "ef321bbc41d195ee"),
        (include_str!("../../fixtures/prefill.json"), "46fbef8b5060f3ad"),
        (include_str!("../../fixtures/host-inputs.json"), "6ab3da40dfa204fa"),
    ] {
        let scenario = Scenario::from_json(text).unwrap();
        let mut world = World::from_scenario(&scenario).paranoid();
        world.run_to_end();
        assert!(report::verdict(&world, &scenario).is_ok());
        assert_eq!(format!("{:016x}", world.digest()), digest);
    }
}

#[test]
fn a_shop_fills_its_carts_at_once_only_if_prefill_is_true() {
    let digest = |field: &str| {
        let text = format!(
            r#"{{ "version": 1, "config": {{ "service_ms": 5 }}, "until_ms": 500, "script": [
                {{ "at_ms": 0, "shop": {{ "carts": 20, "requests_per_second": 10 {field} }} }}] }}"#
        );
        let mut world = World::from_scenario(&Scenario::from_json(&text).unwrap());
        world.run_to_end();
        world.digest()
    };
    assert_eq!(digest(r#", "prefill": false"#), digest(""));
    assert_ne!(digest(r#", "prefill": true"#), digest(""));
}

#[test]
fn a_crash_is_listed_by_what_becomes_of_its_disk() {
    for (disk, kind) in [("keep", "kill"), ("lose", "erase"), ("old", "restore")] {
        let crash = json!({ "at_ms": 1, "crash": { "node": "A", "disk": disk } });
        let text = json!({ "version": 1, "script": [crash], "until_ms": 1 }).to_string();
        let setup = Scenario::from_json(&text).unwrap().setup();
        assert_eq!(json!(setup.script[0].command().unwrap().action_kind()), kind);
    }
}

#[test]
fn the_swarm_switches_each_mechanism_off_and_on() {
    let all: String = (0..60).map(|seed| draw::json(Profile::Paper, seed)).collect();
    for mechanism in ["hinted_handoff", "read_repair", "anti_entropy"] {
        let times = |is_on| all.matches(&format!(r#""switch":{{"{mechanism}":{is_on}}}"#)).count();
        assert!(times(false) > 0 && times(false) == times(true), "{mechanism}");
    }
}
