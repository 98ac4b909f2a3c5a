//! What small searches report: their sentences, and how many runs each kind of fault gives.
//!
//! `GOLDEN=write cargo test --test native search::reports::` rewrites `reports.txt`. Review the
//! difference.

use std::fmt::Write as _;
use std::fs;

use dynamo_playground::sim::search::{Options, Search, text};
use serde_json::{Value, json};

use super::{question, search_with};

/// The words of a question, and entries to add to its script.
const CASES: &[(&str, &str)] = &[
    ("fresh 3 strict r2w2 crash 1", ""),
    ("fresh 3 strict r2w2 wipe 1", ""),
    ("fresh 3 strict r2w2 cut 2", ""),
    ("fresh 3 strict r2w2 drop 2", ""),
    ("fresh 3 strict r2w2 crash+cut+drop 2 put_via=A get_via=B", ""),
    ("fresh 3 strict r2w2 crash 1 put_via=A get=101", ""),
    ("fresh 3 strict r2w2 crash 1 put_via=A get=105", ""),
    ("fresh 3 strict r2w2 crash 1 put_via=A get=106", ""),
    ("fresh 3 strict r2w2 crash 0 put_via=A get=110", ""),
    ("fresh 3 strict r2w2 crash 1 write_buffer=5", ""),
    ("fresh 3 strict r2w2 crash 1 disk_latency_ms=[1,1]", ""),
    ("fresh 3 strict r1w1 crash 1", ""),
    ("fresh 3 strict r1w1 cut 1", ""),
    ("fresh 3 strict r1w1 wipe 1", ""),
    ("fresh 3 strict r1w1 crash 0 get=101", ""),
    (r#"fresh 3 strict r2w1 drop+cut 2 network={"latency_ms":[1,10]}"#, ""),
    ("single 5 sloppy r2w2 drop 2", ""),
    ("single 3 strict r2w2 crash 1 put_via=A", ""),
    ("kept 3 strict r2w1 crash+wipe 2 put_via=A", ""),
    ("kept 3 strict r2w1 wipe+drop 3 put_via=A", ""),
    ("kept 3 strict r2w3 crash+drop 1 put_via=A gossip_interval_ms=100", ""),
    ("kept 3 strict r2w3 crash+drop 1 put_via=A anti_entropy_interval_ms=500", ""),
    ("kept 3 strict r2w2 wipe 1 put_via=A service_ms=1", ""),
    ("writable 3 strict r2w2 crash+drop 2", ""),
    ("kept 3 strict r2w2 crash 2 put_via=A replica_timeout_ms=7", ""),
    ("fresh 3 strict r2w2 crash 2 put_via=A get_via=B replica_timeout_ms=7", ""),
    (r#"writable 3 strict r2w3 crash 1 network={"latency_ms":[5.06,5.06]}"#, ""),
    ("writable 3 strict r2w2 crash 2", ""),
    ("writable 3 strict r2w3 drop 1", ""),
    (
        "fresh 3 strict r2w2 crash 2 put_via=A get_via=B",
        r#"{ "at_ms": 107, "pause": { "node": "C" } }, { "at_ms": 112, "heal": {} },
           { "at_ms": 403, "crash": { "node": "A" } }"#,
    ),
    (
        "fresh 3 strict r2w2 drop 2 put_via=A get_via=B",
        r#"{ "at_ms": 100, "put": { "key": "other", "value": "x", "via": "A" } }"#,
    ),
    (
        "fresh 3 strict r1w1 drop 1 put_via=A",
        r#"{ "at_ms": 200, "get": { "as": "seen", "key": "key-0", "via": "A", "r": 1 } },
           { "at_ms": 300, "delete": { "key": "key-0", "context": "seen" } }"#,
    ),
    (
        "fresh 3 strict r2w2 crash 1 put_via=A get_via=B",
        r#"{ "at_ms": 10, "put": { "key": "early", "value": "x", "via": "A" } }"#,
    ),
];

fn scenario(words: &str, entries: &str) -> Value {
    let mut scenario = question(words);
    let entries: Vec<Value> = serde_json::from_str(&format!("[{entries}]")).expect("JSON");
    scenario["script"].as_array_mut().expect("a list").extend(entries);
    scenario
}

fn report(scenario: &Value, options: &Options) -> String {
    let result = search_with(scenario, options);
    let mut report = text(&result);
    _ = writeln!(report, "runs {:?}, complete {:?}", result.runs_by_faults, result.complete_up_to);
    if let Some(found) = &result.found {
        let steps = found.scenario["guide"].as_array().expect("a guide");
        let times: Value = steps.iter().map(|step| step["at_ms"].clone()).collect();
        let script = found.scenario["script"].as_array().expect("a script");
        _ = writeln!(report, "steps {times}, {}", script[script.len() - 1]);
    }
    report
}

#[test]
fn small_searches_give_the_recorded_reports() {
    let mut all = String::new();
    for (words, entries) in CASES {
        let mut scenario = scenario(words, entries);
        _ = writeln!(all, "# {words}\n{}", report(&scenario, &Options::default()));
        if words.contains("r2w2 crash 1") {
            scenario["until_ms"] = 450.into();
            let unpruned = Options { unpruned: true, ..Options::default() };
            _ = writeln!(all, "# the same, unpruned\n{}", report(&scenario, &unpruned));
        }
    }
    for runs in ["5", "20"] {
        let options = Options { runs_max: Some(runs.into()), ..Options::default() };
        _ = writeln!(all, "# {runs} runs\n{}", report(&question(CASES[0].0), &options));
    }
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/rust/search/reports.txt");
    if std::env::var("GOLDEN").is_ok_and(|value| value == "write") {
        fs::write(path, &all).expect("the file is writable");
    }
    let recorded = fs::read_to_string(path).expect("the file is readable");
    all.lines().zip(recorded.lines()).for_each(|(line, recorded)| assert_eq!(line, recorded));
    assert_eq!(all.lines().count(), recorded.lines().count());
}

#[test]
fn progress_counts_the_units_of_the_current_level() {
    let scenario = question("fresh 5 strict r2w2 drop 1").to_string();
    let mut search = Search::new(&scenario, &Options::default()).expect("a valid question");
    let mut ledger = search.ledger();
    let mut texts = Vec::new();
    while let Some(job) = ledger.next_job() {
        ledger.record(search.work(job));
        texts.push(ledger.progress().text);
    }
    assert_eq!(texts[0], "Trying 0 faults: 64% done, 16 runs so far");
    assert_eq!(texts[1], "Trying 1 fault: 0% done, 25 runs so far");
}

#[test]
fn a_write_counts_only_while_its_entry_node_is_up() {
    // B and C are down, so the write through A times out at 1,100 ms.
    for (commands, is_found) in [
        ("", true),
        ("crash@50", false),
        ("pause@50", false),
        ("crash@200", false),
        ("pause@200", false),
        ("crash@1150", true),
        ("crash@50 restart@60", true),
        ("pause@50 resume@60", true),
        ("pause@50 crash@55 restart@60", true),
        ("crash@10 heal@20", true),
        ("crash@50 restart:B@60", false),
    ] {
        let mut scenario = question("writable 3 strict r2w3 crash 0 put_via=A");
        let script = scenario["script"].as_array_mut().expect("a list");
        for command in commands.split_whitespace().chain(["crash:B@30", "crash:C@30"]) {
            let (verb, at_ms) = command.split_once('@').expect("verb@time");
            let (verb, node) = verb.split_once(':').unwrap_or((verb, "A"));
            let body = if verb == "heal" { json!({}) } else { json!({ "node": node }) };
            script.push(json!({ "at_ms": at_ms.parse::<u64>().expect("a number"), verb: body }));
        }
        let result = search_with(&scenario, &Options::default());
        assert_eq!(result.found.is_some(), is_found, "{commands}");
    }
}

#[test]
fn a_refused_write_is_reported_with_its_reason() {
    let mut scenario = question("writable 3 strict r2w3 crash 0 put_via=A");
    scenario["script"] = json!([
        { "at_ms": 1, "crash": { "node": "C" } },
        { "at_ms": 20_000, "put": { "key": "k", "value": "x", "via": "A" } },
    ]);
    (scenario["search"]["from_ms"], scenario["until_ms"]) = (19_999.into(), 21_000.into());
    let report = report(&scenario, &Options::default());
    assert!(report.contains("The write through A is refused: "), "{report}");
}

#[test]
fn a_counterexample_drops_the_question_and_the_expects_that_its_faults_may_break() {
    let expects = [98, 99, 100].map(|at_ms| {
        json!({ "at_ms": at_ms, "expect": { "counter": { "name": "stale_reads", "at_most": 0 } } })
    });
    let mut scenario = question("writable 3 strict r2w3 drop 1");
    scenario["script"].as_array_mut().expect("a list").extend(expects);
    scenario["note"] = "About the question".into();
    let found = search_with(&scenario, &Options::default()).found.expect("a counterexample");
    let script = found.scenario["script"].as_array().expect("a script");
    let expects = script.iter().filter(|entry| entry.get("expect").is_some());
    assert_eq!(expects.map(|entry| entry["at_ms"].clone()).collect::<Value>(), json!([98, 1200.0]));
    assert_eq!([found.scenario.get("search"), found.scenario.get("note")], [None, None]);
}
