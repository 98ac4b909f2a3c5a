//! A command costs the same however many came before it, and an oversized list is not kept.

use dynamo_playground::base::time::Span;
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::timeline::Timeline;

use crate::{allocations, most_held};

fn allocations_of_puts(puts: u32) -> u64 {
    let scenario = Scenario::from_json(r#"{ "version": 1, "until_ms": 3600000 }"#);
    let mut timeline = Timeline::new(scenario.expect("it is valid"));
    allocations(|| {
        for number in 0..puts {
            let put = format!(r#"{{ "put": {{ "key": "k{number}", "value": "v" }} }}"#);
            timeline.command(&put).expect("it is valid");
            timeline.advance(timeline.world().now() + Span::from_ms(50), u64::MAX);
        }
    })
}

#[test]
fn ten_times_the_commands_allocate_at_most_fifteen_times_as_often() {
    let [few, many] = [100, 1_000].map(allocations_of_puts);
    assert!(many <= 15 * few, "{few}, then {many}");
}

#[test]
fn predicates_beyond_the_limit_take_no_more_memory_than_their_text() {
    let [just_over, far_over] = [100_001, 300_000].map(|count| {
        let all = vec![r#"{"kept":{}}"#; count].join(",");
        let script = format!(r#"[{{ "at_ms": 0, "expect": {{ "all": [{all}] }} }}]"#);
        let text = format!(r#"{{ "version": 1, "until_ms": 1, "script": {script} }}"#);
        let held = most_held(|| {
            let refusal = Scenario::from_json(&text).expect_err("it is too long");
            assert_eq!(refusal.path, "script[0].expect.all");
            assert_eq!(refusal.found, format!("a list of {count}"));
        });
        held - text.len() as u64
    });
    assert!(far_over <= just_over + just_over / 10, "{just_over}, then {far_over}");
}
