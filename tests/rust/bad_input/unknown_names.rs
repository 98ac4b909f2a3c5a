//! A guide that names an unknown request or node is valid, and gets a warning.

use dynamo_playground::sim::scenario::Scenario;

/// Returns the warnings of a guide, on nodes A to C and with the request `ann-read`.
fn warnings(steps: &str) -> Vec<String> {
    let text = format!(
        r#"{{ "version": 1, "until_ms": 1000, "config": {{ "nodes": 3 }}, "guide": [{steps}],
             "script": [{{ "at_ms": 1, "get": {{ "as": "ann-read", "key": "k" }} }}] }}"#
    );
    Scenario::from_json(&text).expect("a valid scenario").warnings()
}

fn until(predicate: &str) -> String {
    format!(r#"{{ "say": "Look.", "until": {predicate} }}"#)
}

fn task(fields: &str) -> String {
    let task = format!(r#"{{ "task": "A.", "hint": "B."{fields} }}"#);
    format!(r#"{{ "say": "Act.", "until": {{ "converged": {{}} }}, "do": {task} }}"#)
}

fn succeeds(op: &str) -> String {
    until(&format!(r#"{{ "outcome": {{ "op": "{op}", "is": "ok" }} }}"#))
}

#[test]
fn each_unknown_name_is_reported_at_its_path() {
    let rows = [
        (succeeds("bob-read"), "until.outcome.op", r#"request "bob-read""#),
        (succeeds("g1"), "until.outcome.op", r#"request "g1""#),
        (
            until(r#"{ "not": { "members": { "equals": ["A", "Q"] } } }"#),
            "until.not.members.equals[1]",
            r#"node "Q""#,
        ),
        (until(r#"{ "hints": { "for": "Q", "count": 0 } }"#), "until.hints.for", r#"node "Q""#),
        (
            r#"{ "say": "A.", "after": [{ "say": "B.", "look": { "node": "Q" } }] }"#.into(),
            "after[0].look.node",
            r#"node "Q""#,
        ),
        (
            task(r#", "solution": [{ "at_ms": 5, "restart": { "node": "D" } }]"#),
            "do.solution[0].restart.node",
            r#"node "D""#,
        ),
        (
            task(r#", "controls": [{ "action": "get", "say": "Read.", "via": ["Q"] }]"#),
            "do.controls[0].via[0]",
            r#"node "Q""#,
        ),
    ];
    for (step, path, name) in rows {
        let found = warnings(&step);
        let wanted = format!("guide[0].{path}: found the unknown {name}, allowed ");
        assert!(found.len() == 1 && found[0].starts_with(&wanted), "{step}: {found:?}");
    }
}

#[test]
fn what_a_task_or_a_setting_will_create_is_known() {
    let has_keys = |node| until(&format!(r#"{{ "keys": {{ "node": "{node}", "at_least": 1 }} }}"#));
    let rows = [
        (
            task(r#", "solution": [{ "at_ms": 5, "get": { "as": "own", "key": "k" } }]"#),
            succeeds("own"),
        ),
        (task(""), succeeds("p1")),
        (task(""), has_keys("D")),
        (task(r#", "solution": [{ "at_ms": 5, "join": { "name": "X" } }]"#), has_keys("X")),
        (
            task(r#", "controls": [{ "action": "join", "say": "Add.", "name": "X" }]"#),
            has_keys("X"),
        ),
        (r#"{ "say": "More.", "with": { "nodes": 5 } }"#.into(), has_keys("E")),
        (succeeds("ann-read"), until(r#"{ "value": { "op": "ann-read", "equals": "Q" } }"#)),
    ];
    for (first, second) in rows {
        assert_eq!(warnings(&format!("{first}, {second}")), [""; 0], "{first}, {second}");
    }
}
