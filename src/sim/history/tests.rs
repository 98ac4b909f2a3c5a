use super::guarantees::LOOK_BACK_MAX;
use super::*;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// Parses requests such as `Ann put a 1 4`: client, verb, values, start and end. `-` is no value.
/// In place of the end, `?` is a timeout and `!` a refusal. A sixth word is when a write is
/// sent again, or `stale` for a read whose versions do not supersede an acknowledged write.
fn history(text: &str) -> Vec<Request> {
    let request = |(number, line): (usize, &str)| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [client, verb, values, start, end, ref more @ ..] = words[..] else { panic!("{line}") };
        let stamp = |text: &str| text.parse().ok().map(|event| Stamp { at: Instant(event), event });
        let value = |text: &str| match text {
            "-" => Value::Empty,
            text => Value::of_bytes(text.as_bytes()),
        };
        Request {
            number,
            client: Some(client.into()),
            kind: match (verb, values) {
                ("get", _) => OpKind::Get,
                (_, "-") => OpKind::Delete,
                _ => OpKind::Put,
            },
            outcome: match end {
                "?" => Outcome::Timeout,
                "!" => Outcome::Refused,
                _ => Outcome::Ok,
            },
            start: stamp(start).unwrap(),
            end: stamp(end).or(stamp(start)),
            resent: more.first().and_then(|word| stamp(word)),
            is_stale: more == ["stale"],
            values: values.split('+').map(value).collect(),
            versions: SmallVec::new(),
            replicas: SmallVec::new(),
        }
    };
    text.split(';').enumerate().map(request).collect()
}

fn sentences(text: &str) -> Vec<String> {
    let requests = history(text);
    let verdict = check(&requests);
    assert_eq!(verdict.undecided, None);
    let violations = verdict.findings.iter().filter(|finding| finding.is_violation());
    violations.map(|violation| violation.sentence(&requests)).collect()
}

#[test]
fn these_histories_are_linearizable() {
    for text in [
        "Ann get - 1 2",
        "Ann put a 1 9; Bob get - 2 3; Bob get a 4 5",
        "Ann put a 1 6; Bob put b 2 7; Cy get b 3 4; Cy get a 8 9",
        "Ann put a 1 2; Ann put b 3 ?; Bob get a 5 6; Bob get b 7 8",
        "Ann put a 1 ?; Ann put b 3 4; Bob get a 5 6",
        "Ann put a 1 2; Ann put - 3 4; Bob get - 5 6",
        "Ann put a 1 2; Ann put b 3 4; Ann put a 5 6; Bob get a 7 8",
        "Ann put a 1 2; Bob get a+a 3 4",
        "Ann put a 1 2; Bob get a+a 3 4; Cy put a 5 6",
        "Ann put a 1 ! 3; Bob get - 4 5; Bob get a 6 7",
        "Ann put a 1 2 5; Bob put b 3 4; Cy get a 6 7",
    ] {
        assert_eq!(sentences(text), [""; 0], "{text}");
    }
}

#[test]
fn each_violation_is_explained() {
    for (text, sentence) in [
        (
            "Cy put a 1 2; Cy put b 3 9; Bob get b 4 5; Ann get a 6 7",
            r#"Ann's read started after Bob's read had returned "b", but returned the older "a"."#,
        ),
        (
            "Cy put a 1 2; Ann get - 3 4",
            r#"Ann's read started after Cy's write of "a" was acknowledged, but returned nothing."#,
        ),
        ("ann put a 1 2; ann get - 3 4", r#"ann wrote "a", and then read nothing."#),
        ("Cy put a 1 ?; Ann get a 2 3; Ann get - 4 5", r#"Ann read "a", and then read nothing."#),
        (
            "Ann put a 1 2; Ann put - 3 4; Ann get a 5 6",
            r#"Ann deleted the key, and then read the older "a"."#,
        ),
        (
            "Ann put a 1 3; Bob put b 2 4; Cy get a+b 5 6",
            r#"Cy's read returned "a" and "b" as siblings, but one copy has one value."#,
        ),
        (
            "Ann put a 1 3; Bob put a 2 4; Cy get a+a 5 6",
            r#"Cy's read returned "a" and "a" as siblings, but one copy has one value."#,
        ),
        (
            "Bob get a+a 1 9; Ann put a 2 3; Cy put a 4 5",
            r#"Bob's read returned "a" and "a" as siblings, but one copy has one value."#,
        ),
        (
            "Ann put a 1 3; Bob put b 2 4; Ann put c 5 6; Ann get a+b 7 8",
            concat!(
                r#"Ann's read returned "a" and "b" as siblings, but one copy has one value. "#,
                r#"It also missed Ann's write of "c"."#
            ),
        ),
        (
            "Ann put a 1 3; Bob put b 2 4; Cy get a 5 6 stale",
            r#"Cy's read returned "a", and missed an acknowledged write."#,
        ),
        (
            "Ann put a 1 ! 5; Bob get a 3 4",
            r#"No order of the requests lets Bob's read return "a"."#,
        ),
        ("Ann put a 1 !; Bob get a 3 4", r#"No order of the requests lets Bob's read return "a"."#),
    ] {
        assert_eq!(sentences(text), [sentence], "{text}");
    }
}

/// Returns the status of the last read for stale reads, read-your-writes and monotonic reads.
fn statuses(text: &str) -> [Status; 3] {
    let requests = history(text);
    let last = check(&requests).findings.into_iter().find(|it| it.read == requests.len() - 1);
    let it = last.unwrap_or_default();
    [it.no_stale_reads, it.read_your_writes, it.monotonic_reads]
}

#[test]
fn each_guarantee_is_met_broken_or_not_checked() {
    use Status::{Broken, Met, NotChecked};
    for (text, expected) in [
        ("Ann put a 1 2; Ann get - 3 4", [Broken, Broken, Met]),
        ("Bob put a 1 2; Ann get - 3 4", [Broken, Met, Met]),
        ("Bob put a 1 9; Ann get a 2 3; Ann get - 4 5", [Met, Met, Broken]),
        ("Cy put a 1 3; Ann get b 2 5; Cy put b 4 9; Ann get a 6 7", [Met, Met, Broken]),
        ("Bob put a 1 9; Cy get a 2 3; Ann get - 4 5", [Met, Met, Met]),
        ("Ann put a 1 2; Bob put b 3 4; Ann get a 5 6", [Broken, Met, Met]),
        ("Ann put a 1 2; Ann get a 3 4; Ann get - 5 6", [Broken, Broken, Broken]),
        ("Ann put a 1 2 9; Ann put b 3 4; Ann get a 5 6", [Broken, Broken, Met]),
        ("Ann put a 1 3; Bob put b 2 4; Ann get a+b 7 8", [Met, Met, Met]),
        ("Ann put a 1 3; Bob put b 2 4; Ann put c 5 6; Ann get a+b 7 8", [Broken, Broken, Met]),
        ("Ann put a 1 2; Bob put b 3 ?; Cy get a+b 4 5; Cy get a 6 7", [Met, Met, Broken]),
        ("Ann put a 1 ?; Bob put b 2 ?; Cy get a+b 4 5; Cy get a 6 7", [Met, Met, NotChecked]),
        ("Ann put a 1 2; Bob put b 3 4; Ann get b 5 6 stale", [Broken, NotChecked, Met]),
        ("Ann put b 1 3; Bob put a 2 6; Cy put a 4 5; Ann get b 7 8", [Broken, Met, Met]),
        (
            "Ann put b 1 5; Bob put a 2 3; Bob put - 4 6; Bob get - 7 8 stale",
            [Broken, NotChecked, Met],
        ),
        ("Ann put - 1 3; Ann put a 2 4; Ann get - 5 6", [Met, Met, Met]),
        ("Ann get - 1 2; Bob put a 3 9; Ann get a 4 5 stale", [Broken, Met, Met]),
        ("Ann put - 1 2; Bob get a 3 4", [NotChecked, Met, Met]),
        // The first read is the wrong one, so the second does not go back.
        (
            "Cy put a 1 2; Cy put b 3 4; Ann get a 5 6; Cy put c 7 8; Ann get b 9 10",
            [Broken, Met, Met],
        ),
    ] {
        assert_eq!(statuses(text), expected, "{text}");
    }
}

#[test]
fn requests_without_a_client_form_no_session() {
    for text in ["Ann put a 1 2; Ann get - 3 4", "Ann put a 1 9; Ann get a 2 3; Ann get - 4 5"] {
        let mut requests = history(text);
        requests.iter_mut().for_each(|request| request.client = None);
        let finding = check(&requests).findings.pop().unwrap();
        assert_eq!([finding.read_your_writes, finding.monotonic_reads], [Status::Met; 2], "{text}");
        assert!(finding.sentence(&requests).starts_with("A read started after a "), "{text}");
    }
}

#[test]
fn a_missed_write_is_found_however_many_requests_ago_it_was() {
    let reads = (0..2 * LOOK_BACK_MAX).map(|n| format!("Bob get a {} {};", 2 * n + 3, 2 * n + 4));
    let text = format!("Ann put a 1 2; {} Ann get - 9000 9001", reads.collect::<String>());
    assert_eq!(statuses(&text), [Status::Broken, Status::Broken, Status::Met]);
}

#[test]
fn a_read_is_not_checked_against_more_concurrent_writes_than_the_limit() {
    for (count, status) in [(LOOK_BACK_MAX, Status::Met), (LOOK_BACK_MAX + 1, Status::NotChecked)] {
        let writes = (1..=count).map(|n| format!("Ann put v{n} {n} {};", n + 2_000));
        let text = format!("{} Ann get v1+v2 9000 9001", writes.collect::<String>());
        assert_eq!(statuses(&text), [status, status, Status::Met]);
    }
}

#[test]
fn every_bad_read_is_marked_and_no_good_one() {
    let text = "Ann put a 1 2; Ann put b 3 4; Bob get a 5 6; Bob get b 7 8; Cy get - 9 10";
    let reads: Vec<_> = check(&history(text)).nonlinearizable().map(|it| it.read).collect();
    assert_eq!(reads, [2, 4]);
    assert_eq!(check(&history(text)).findings.len(), 2);
}

#[test]
fn too_many_overlapping_requests_are_undecided_unless_one_is_already_wrong() {
    let writes = |count| (0..count).map(|n| format!("Ann put v{n} {} 999", n + 5));
    let verdict = |first: &str, count| {
        let lines: Vec<_> = [first.to_owned()].into_iter().chain(writes(count)).collect();
        check(&history(&lines.join(";"))).is_linearizable()
    };
    assert_eq!(verdict("Bob get - 1 2", OVERLAP_MAX), Some(true));
    assert_eq!(verdict("Bob get - 1 2", OVERLAP_MAX + 1), None);
    assert_eq!(verdict("Bob get x 1 2", OVERLAP_MAX + 1), Some(false));
}

#[test]
fn a_history_is_checked_up_to_the_limit_of_requests() {
    for (count, verdict) in [(REQUESTS_MAX, Some(true)), (REQUESTS_MAX + 2, None)] {
        let requests = vec![history("Ann put a 1 !").remove(0); count];
        assert_eq!(check(&requests).is_linearizable(), verdict);
    }
}

#[test]
fn a_request_is_pending_until_the_event_after_its_end() {
    let request = &history("Ann get a 1 5")[0];
    let outcomes = [5, 6].map(|next| request.before(next).outcome);
    assert_eq!(outcomes, [Outcome::Pending, Outcome::Ok]);
}

#[test]
fn a_value_of_a_workload_is_labelled_by_its_number() {
    let text = format!("{}...", FIRST_NUMBER + 11);
    assert_eq!(Value::of_bytes(text.as_bytes()).label(), Some("#12"));
}

#[test]
fn siblings_are_explained_with_the_delete_or_write_that_they_missed() {
    let concurrent = "Ann put a 1 4; Bob put b 2 3";
    for (rest, end) in [
        ("Cy put - 5 6; Di get a+b 7 8", "It also missed Cy's delete."),
        ("Di get a+b 7 8 stale", "It also missed an acknowledged write."),
    ] {
        let found = sentences(&format!("{concurrent}; {rest}"));
        assert!(found[0].ends_with(end), "{found:?}");
    }
}
