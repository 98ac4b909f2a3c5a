//! `search` on the command line: output and exit status.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use super::question;

/// Returns the exit status and standard output.
fn command(arguments: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_dynamo-playground"));
    let output = command.args(arguments).current_dir(env!("CARGO_TARGET_TMPDIR")).output();
    let output = output.expect("the binary runs");
    (output.status.code(), String::from_utf8(output.stdout).expect("text"))
}

fn save(name: &str, words: &str) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(path, question(words).to_string()).expect("the file can be written");
}

#[test]
fn each_verdict_has_its_exit_status_and_states_its_bounds() {
    save("strict.json", "fresh 3 strict r2w2 drop 2");
    for (flags, status, beginning) in [
        ("--at-most 1", 0, "No counterexample found with up to 1 dropped message, for these"),
        ("--faults wipe", 1, "2 lost disks are enough to make a read miss an acknowledged write."),
        ("--at-most 9", 2, ""),
        ("--runs-max 100", 3, "No counterexample found with up to 1 dropped message, for these"),
        ("--from-ms 500", 3, "The claim was not tested"),
    ] {
        let arguments: Vec<&str> =
            ["search", "strict.json"].into_iter().chain(flags.split(' ')).collect();
        let (found, text) = command(&arguments);
        assert_eq!(found, Some(status), "{flags}: {text}");
        assert!(text.starts_with(beginning) && text.is_empty() == beginning.is_empty(), "{text}");
    }
}

#[test]
fn the_saved_counterexample_runs_and_any_number_of_threads_finds_it() {
    save("sloppy.json", "fresh 5 sloppy r2w2 crash 2");
    let search =
        |jobs| command(&["search", "sloppy.json", "--json", "--out", "out.json", "--jobs", jobs]);
    let (status, text) = search("1");
    assert_eq!((status, &text), (Some(1), &search("5").1));
    let result: Value = serde_json::from_str(&text).expect("one JSON object");
    assert_eq!((&result["verdict"], &result["complete_up_to"]), (&"found".into(), &1.into()));
    let (status, text) = command(&["run", "out.json", "--json"]);
    let run: Value = serde_json::from_str(&text).expect("one JSON object");
    assert_eq!((status, &run["digest"]), (Some(0), &result["digest"]));
}
