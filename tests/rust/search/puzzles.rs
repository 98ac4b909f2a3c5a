//! Each puzzle has the solution and the defence that its texts describe.

use std::fs;

use dynamo_playground::api::SearchVerdict;
use dynamo_playground::sim::search::Options;
use serde_json::{Value, json};

use super::{assert_replays, fewest, search, search_with};

/// The page must answer within seconds, on a phone too.
const RUNS_MAX: u64 = 20_000;

/// The fewest faults, and the settings that the puzzle recommends as a defence.
fn expected(name: &str) -> Option<(usize, Value)> {
    Some(match name {
        "no-quorum" => (2, json!({ "quorum": "sloppy" })),
        "one-lost-message" => (1, json!({ "r": 2, "w": 2 })),
        "two-sides" => (1, json!({ "quorum": "strict" })),
        "hinted-elsewhere" => (2, json!({ "quorum": "strict" })),
        "empty-disks" => (2, json!({ "r": 3 })),
        "the-only-copy" => (2, json!({ "w": 2 })),
        "the-coordinator" => (1, json!({ "forward_puts": false })),
        "the-write-buffer" => (3, json!({ "write_buffer": 0 })),
        "one-write-two-versions" => (2, json!({ "forward_puts": false })),
        "a-read-goes-back" => (3, json!({ "read_repair": "blocking" })),
        "the-strict-quorum" => return None,
        _ => panic!("add a row for the puzzle {name}"),
    })
}

#[test]
fn each_puzzle_has_its_score_and_its_defence_holds() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/www/content/puzzles");
    let files: Vec<_> = fs::read_dir(folder).expect("the folder exists").flatten().collect();
    assert!(files.len() >= 8);
    for path in files.iter().map(fs::DirEntry::path) {
        let stem = path.file_stem().and_then(|stem| stem.to_str()).expect("a name");
        let name = stem.split_once('-').expect("a number and a name").1;
        let text = fs::read_to_string(&path).expect("the file is readable");
        let mut puzzle: Value = serde_json::from_str(&text).expect("JSON");
        let result = search(&puzzle);
        assert!(result.runs_by_faults.iter().sum::<u64>() <= RUNS_MAX, "{name}");
        let Some((faults, defence)) = expected(name) else {
            assert_eq!(result.verdict, SearchVerdict::None, "{name}");
            continue;
        };
        assert_eq!(fewest(&result), Some(faults), "{name}");
        assert_replays(&result);
        for (setting, value) in defence.as_object().expect("an object") {
            puzzle["config"][setting] = value.clone();
        }
        let attack = Options {
            at_most: Some(faults.to_string()),
            runs_max: Some((2 * RUNS_MAX).to_string()),
            ..Options::default()
        };
        let defended = search_with(&puzzle, &attack);
        assert_eq!(defended.verdict, SearchVerdict::None, "{name}: {}", defended.summary);
    }
}
