//! How a step of a guide ends: the run plays on until something is so. The question is asked in the
//! world itself, so that no speed of playback changes the answer.

use crate::base::time::{Instant, Span};
use crate::sim::expect::Predicate;
use crate::sim::timeline::Timeline;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reached {
    /// The goal is met, by the last event.
    Goal,
    /// The moment has come without it.
    Moment,
    /// Neither, after so many events.
    Budget,
}

/// What looks at every record of every node is asked so often only, at whole multiples of this.
const COSTLY_EVERY: Span = Span::from_ms(100);

/// Plays on until the goal is met, and no further than to a moment.
pub fn play_until(
    timeline: &mut Timeline,
    goal: &Predicate,
    to: Instant,
    max_events: u64,
) -> Reached {
    let is_costly = goal.is_costly();
    let last_event = timeline.world().events().saturating_add(max_events);
    loop {
        let left = last_event.saturating_sub(timeline.world().events());
        if left == 0 {
            return Reached::Budget;
        }
        // Asked after an event or at a round moment, never where a slice of playback ends.
        let (is_there, is_asked) = if is_costly {
            let round = next_round(timeline.world().now());
            let is_there = timeline.advance(to.min(round), left);
            (is_there && round >= to, is_there && round <= to)
        } else {
            let is_there = timeline.advance(to, 1);
            (is_there, !is_there)
        };
        if is_asked && timeline.holds(goal) {
            return Reached::Goal;
        }
        if is_there {
            return Reached::Moment;
        }
    }
}

fn next_round(now: Instant) -> Instant {
    Instant((now.0 / COSTLY_EVERY.0 + 1) * COSTLY_EVERY.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::expect::Since;
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn timeline() -> Timeline {
        let text = r#"{ "version": 1, "seed": "mallard-42", "script": [
            { "at_ms": 200, "put": { "as": "milk", "key": "cart:ann", "value": "milk" } },
            { "at_ms": 900, "crash": { "node": "B" } },
            { "at_ms": 2000, "join": { "name": "G", "via": "A" } } ], "until_ms": 60000 }"#;
        Timeline::new(Scenario::from_json(text).expect("the scenario is good"))
    }

    fn at(ms: u64) -> Instant {
        Instant::ZERO + Span::from_ms(ms)
    }

    /// When the goal is met after `from`, in slices of so many events.
    fn met(timeline: &mut Timeline, goal: &str, slice: u64) -> Option<Instant> {
        let since = Since::now(timeline.world());
        let goal = timeline.scenario().goal(goal, &since).expect("the question is good");
        loop {
            match play_until(timeline, &goal, at(10_000), slice) {
                Reached::Goal => return Some(timeline.world().now()),
                Reached::Moment => return None,
                Reached::Budget => {}
            }
        }
    }

    #[test]
    fn the_run_stops_at_the_event_that_meets_the_goal_whatever_the_slices() {
        let goal = r#"{ "outcome": { "op": "milk", "is": "ok" } }"#;
        let stopped: Vec<_> =
            [1, 7, u64::MAX].map(|slice| met(&mut timeline(), goal, slice)).into();
        let finished = |mut timeline: Timeline| {
            timeline.advance(at(5_000), u64::MAX);
            timeline.world().op("milk").and_then(|op| op.finished)
        };
        assert_eq!(stopped, [finished(timeline()); 3]);
        assert!(stopped[0].is_some());
    }

    #[test]
    fn counters_and_the_last_operation_count_from_where_the_step_began() {
        let mut timeline = timeline();
        timeline.advance(at(1_000), u64::MAX);
        let crashed = r#"{ "counter": { "name": "crashes", "at_least": 1 } }"#;
        assert_eq!(met(&mut timeline.clone(), crashed, 100), None, "that crash was before");
        let put = r#"{ "outcome": { "op": { "last": "put" }, "is": "ok" } }"#;
        assert_eq!(met(&mut timeline.clone(), put, 100), None, "that put was before");
        timeline
            .command(r#"{ "put": { "key": "cart:bob", "value": "tea" } }"#)
            .expect("it is good");
        let other = r#"{ "outcome": { "op": { "last": "put", "key": "x" }, "is": "ok" } }"#;
        assert_eq!(met(&mut timeline.clone(), other, 100), None, "another key");
    }

    #[test]
    fn a_node_that_has_not_come_yet_may_be_asked_about() {
        let knows = |names: &str| format!(r#"{{ "members": {{ "equals": [{names}] }} }}"#);
        let goal = knows(r#""A", "C", "D", "E", "F", "G", "B""#);
        let when = met(&mut timeline(), &goal, u64::MAX).expect("all hear of G");
        assert!(when > at(2_000) && when.0.is_multiple_of(COSTLY_EVERY.0), "{when}");
        assert_eq!(met(&mut timeline(), &knows(r#""A", "Zoe""#), u64::MAX), None);
    }
}
