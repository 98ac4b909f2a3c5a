//! Builds and runs the questions of a search.

use dynamo_playground::api::SearchResult;
use dynamo_playground::sim::search::{Options, Search};
use serde_json::{Value, json};

/// Builds a question from words, such as "fresh 5 sloppy r2w2 crash+cut 2 get=221": claim, nodes,
/// quorum, R and W, kinds of fault, their number, and variants. The key's replicas are A, B and C.
pub fn question(words: &str) -> Value {
    let words: Vec<&str> = words.split(' ').collect();
    let [claim, nodes, quorum, rw, faults, at_most, variants @ ..] = &words[..] else {
        panic!("too few words: {words:?}")
    };
    let number = |text: &str| text.parse::<u64>().expect("a number");
    let key = if *nodes == "5" { "key-3" } else { "key-0" };
    let mut script =
        vec![json!({ "at_ms": 100, "put": { "as": "p", "key": key, "value": "milk" } })];
    if matches!(*claim, "fresh" | "single") {
        script.push(json!({ "at_ms": 400, "get": { "as": "g", "key": key } }));
    }
    if *claim == "linearizable" {
        script.extend([200, 300].map(|at_ms| json!({ "at_ms": at_ms, "get": { "key": key } })));
    }
    let mut scenario = json!({
        "version": 1, "seed": "mallard-42", "until_ms": if script.len() > 1 { 1500 } else { 1200 },
        "config": {
            "nodes": number(nodes), "quorum": quorum, "r": number(&rw[1..2]), "w": number(&rw[3..]),
            "disk_latency_ms": [0, 0], "network": { "latency_ms": [5, 5] },
        },
        "script": script,
        "search": {
            "claim": claim, "faults": faults.split('+').collect::<Vec<_>>(),
            "at_most": number(at_most), "from_ms": 99,
        },
    });
    for variant in variants {
        match variant.split_once('=').expect("name=value") {
            ("get", ms) => scenario["script"][1]["at_ms"] = number(ms).into(),
            ("put_via", node) => scenario["script"][0]["put"]["via"] = node.into(),
            ("get_via", node) => scenario["script"][1]["get"]["via"] = node.into(),
            (name, value) => scenario["config"][name] = serde_json::from_str(value).expect("JSON"),
        }
    }
    scenario
}

pub fn search_with(scenario: &Value, options: &Options) -> SearchResult {
    Search::new(&scenario.to_string(), options).expect("a valid question").run()
}

pub fn search(scenario: &Value) -> SearchResult {
    search_with(scenario, &Options::default())
}
