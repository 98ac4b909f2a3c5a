//! Minima that an independent prototype found by driving the `run` command.

use dynamo_playground::api::SearchVerdict;

use super::{assert_replays, fewest, question, search};

/// Each row is a question and its fewest faults; `None` if there is no counterexample.
fn check(rows: &[(&str, Option<usize>)]) {
    for &(words, expected) in rows {
        let result = search(&question(words));
        assert_eq!(fewest(&result), expected, "{words}: {:#?}", result.found);
        match expected {
            Some(_) => assert_replays(&result),
            None => assert_eq!(result.verdict, SearchVerdict::None, "{words}"),
        }
    }
}

#[test]
fn three_nodes_give_the_same_answers_under_every_quorum() {
    for quorum in ["sloppy", "strict", "primaries"] {
        for (rest, expected) in [
            ("r1w1 drop 3", Some(1)),
            ("r1w2 drop 3", Some(1)),
            ("r2w1 drop 3", Some(2)),
            ("r1w3 drop 3", None),
            ("r2w2 drop 3", None),
            ("r3w1 drop 3", None),
            ("r2w2 cut 1", None),
        ] {
            check(&[(&format!("fresh 3 {quorum} {rest}"), expected)]);
        }
    }
}

#[test]
fn stale_reads_on_three_nodes() {
    check(&[
        ("fresh 3 sloppy r2w2 crash 3", None),
        ("fresh 3 strict r1w1 drop 3 get=101", Some(0)),
        ("fresh 3 strict r1w2 drop 3 get=111", Some(1)),
        ("fresh 3 strict r2w2 drop+crash+cut 2", None),
        ("fresh 3 strict r2w2 drop+wipe 3", Some(2)),
        ("fresh 3 strict r2w2 wipe 3", Some(2)),
        (r#"fresh 3 strict r2w2 wipe 3 network={"latency_ms":[1,10]}"#, Some(2)),
    ]);
}

#[test]
fn stale_reads_under_a_sloppy_quorum() {
    check(&[
        ("fresh 5 sloppy r1w3 cut 1", Some(1)),
        ("fresh 5 sloppy r2w2 crash 3", Some(2)),
        ("fresh 5 sloppy r2w2 cut 1", Some(1)),
        ("fresh 5 sloppy r2w2 drop 3", Some(3)),
        ("fresh 5 sloppy r2w2 drop 3 get=221", Some(2)),
        ("fresh 5 sloppy r2w2 wipe 3", Some(2)),
        ("fresh 5 sloppy r3w1 cut 1", Some(1)),
        ("fresh 5 sloppy r3w3 cut 1", None),
        ("fresh 5 sloppy r3w3 drop 2", None),
    ]);
}

#[test]
fn no_stale_reads_under_a_strict_quorum() {
    check(&[
        ("fresh 5 primaries r2w2 cut 1", None),
        ("fresh 5 primaries r2w2 drop 3", None),
        ("fresh 5 strict r1w3 cut 1", None),
        ("fresh 5 strict r2w2 cut 1", None),
        ("fresh 5 strict r2w2 drop 3", None),
        ("fresh 5 strict r2w2 drop+crash+cut 3 put_via=A get_via=B", None),
        ("fresh 5 strict r3w1 cut 1", None),
        ("fresh 5 strict r3w3 cut 1", None),
    ]);
}

#[test]
fn lost_writes() {
    check(&[
        ("kept 3 strict r2w1 cut+wipe 3", Some(2)),
        ("kept 3 strict r2w1 drop+wipe 3", Some(3)),
        ("kept 3 strict r2w1 wipe 3", Some(3)),
        ("kept 3 strict r2w2 cut+wipe 3", Some(3)),
        ("kept 3 strict r2w2 drop+wipe 3", Some(3)),
        ("kept 3 strict r2w2 wipe 3", Some(3)),
        ("kept 3 strict r2w3 drop+wipe 3", Some(3)),
        ("kept 3 strict r2w3 wipe 3", Some(3)),
        ("kept 5 sloppy r2w2 crash 3", None),
        ("kept 5 sloppy r2w2 drop+crash 2", None),
        ("kept 5 sloppy r2w2 wipe 3", Some(3)),
    ]);
}

/// Crashes only before messages would find nothing here.
#[test]
fn a_write_buffer_is_lost_by_crashes_after_events() {
    check(&[
        ("kept 3 sloppy r2w2 crash 3 write_buffer=10", Some(3)),
        ("kept 3 sloppy r2w2 crash 3 write_buffer=10 durable_replica=true", Some(3)),
        ("kept 3 sloppy r2w3 crash 3 write_buffer=10 durable_replica=true", None),
    ]);
}

#[test]
fn siblings_from_one_write() {
    check(&[
        ("single 3 sloppy r2w2 drop 3", None),
        ("single 5 sloppy r2w2 cut 1", None),
        ("single 5 sloppy r2w2 drop 3", Some(2)),
        (r#"single 5 sloppy r2w2 drop 3 versioning="dotted""#, Some(2)),
    ]);
}

#[test]
fn failed_writes() {
    check(&[
        ("writable 5 primaries r2w2 crash 4", Some(1)),
        ("writable 5 primaries r2w2 crash 4 put_via=A", Some(2)),
        ("writable 5 sloppy r2w2 crash 4", Some(1)),
        ("writable 5 sloppy r2w2 crash 4 put_via=A", Some(4)),
        ("writable 5 sloppy r2w2 cut 1", Some(1)),
        ("writable 5 sloppy r2w2 drop 3", Some(1)),
        ("writable 5 strict r2w2 crash 4", Some(1)),
        ("writable 5 strict r2w2 crash 4 put_via=A", Some(2)),
    ]);
}

/// A sloppy quorum accepts a write while W nodes are up, whatever the size of the ring.
#[test]
fn other_ring_sizes_follow_the_arithmetic() {
    for nodes in 3..=6 {
        let words = format!("writable {nodes} sloppy r2w3 crash 4 put_via=A forward_puts=false");
        check(&[(&words, Some(nodes - 2))]);
    }
}

/// The prototype had no profiles. A miss now takes all three disks, where the paper's takes two, and
/// a put that is not forwarded makes one version. A sloppy quorum still misses a write that only
/// hints hold. That takes all three replicas, because a read without a value waits for each.
#[test]
fn the_production_profile_needs_more_faults() {
    for (words, expected) in [
        ("fresh 3 strict r2w2 wipe 3", Some(3)),
        ("fresh 3 strict r2w2 drop+wipe 2", None),
        ("fresh 5 sloppy r2w2 crash 3", Some(3)),
        ("fresh 5 strict r2w2 drop+crash 2", None),
        ("single 5 sloppy r2w2 drop 3", None),
        ("kept 5 sloppy r2w2 drop+crash 2", None),
    ] {
        check(&[(&format!(r#"{words} profile="production""#), expected)]);
    }
}
