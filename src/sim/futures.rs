//! The futures of a run from one moment on, and one question that is asked of each.
//!
//! Future number k is the run with one line more, `{ "at_ms": …, "chance": "k" }`, so each can be
//! opened as a scenario like any other.

use crate::base::time::{Instant, Span};
use crate::settings::bad_input::{BadInput, plain};
use crate::sim::scenario::Scenario;
use crate::sim::world::World;

/// The question that asks for the scenario's own `expect` entries, each at its own time.
const OWN_EXPECTS: &str = "expects";

/// A world that stands just before the moment from which on chance is drawn anew.
pub struct Futures {
    /// With the question at its end.
    scenario: Scenario,
    world: World,
    from: Instant,
    asked_at: Instant,
    asks_own_expects: bool,
}

impl Futures {
    /// Plays the scenario up to `from`. `predicate` is one of the format, asked at `asked_at`.
    /// The word `expects` asks instead whether all of the script's expectations from `from` to
    /// `asked_at` hold.
    pub fn new(
        scenario: &str,
        predicate: &str,
        from: Instant,
        asked_at: Instant,
    ) -> Result<Futures, BadInput> {
        let mut scenario = Scenario::from_json(scenario)?;
        if asked_at <= from {
            let allowed = format!("a time after {} ms", plain(from.as_ms_f64()));
            return Err(BadInput::new("at-ms", plain(asked_at.as_ms_f64()), allowed));
        }
        let asks_own_expects = predicate == OWN_EXPECTS;
        if asks_own_expects {
            check_has_expects(&scenario, from, asked_at)?;
        } else {
            let question = format!(r#"{{ "expect": {predicate} }}"#);
            scenario.add(&question, asked_at).map_err(|refusal| {
                let path = refusal.path.replacen("expect", "ask", 1);
                BadInput::new(&path, refusal.found.clone(), refusal.allowed.clone())
            })?;
        }
        let mut world = World::without_log(scenario.setup());
        if let Some(before) = from.0.checked_sub(1) {
            world.run_to(Instant::ZERO + Span(before), u64::MAX);
        }
        Ok(Futures { scenario, world, from, asked_at, asks_own_expects })
    }

    /// Whether the predicate holds in future number `number`, which counts from 1.
    pub fn holds(&self, number: u32) -> bool {
        let mut scenario = self.scenario.clone();
        let line = format!(r#"{{ "chance": "{number}" }}"#);
        scenario.add(&line, self.from).expect("a number is a word that chance may have");
        let mut world = self.world.clone();
        world.set_setup(scenario.setup());
        world.run_to(self.asked_at, u64::MAX);
        if self.asks_own_expects {
            return world.expects().iter().all(|expected| expected.ok || expected.at < self.from);
        }
        // Of what is asked at that moment the question was added last.
        world.expects().last().is_some_and(|expected| expected.ok)
    }

    /// Returns what the command prints. `holding` lists, in order, the futures among the first
    /// `runs` in which the predicate holds.
    pub fn summary(&self, holding: &[u32], runs: u32, is_json: bool) -> String {
        let failing = (1..=runs).find(|number| holding.binary_search(number).is_err());
        let (count, from_ms) = (holding.len(), self.from.as_ms_f64());
        if is_json {
            let result = serde_json::json!({
                "runs": runs,
                "holds": count,
                "from_ms": from_ms,
                "at_ms": self.asked_at.as_ms_f64(),
                "for_example": { "holds": holding.first(), "fails": failing },
            });
            return format!("{result}\n");
        }
        let share = 100.0 * count as f64 / f64::from(runs);
        let mut text = format!("The predicate holds in {count} of {runs} futures ({share:.1}%).\n");
        for (what, number) in [("It holds", holding.first().copied()), ("It fails", failing)] {
            if let Some(number) = number {
                let entry = format!(r#"{{ "at_ms": {from_ms}, "chance": "{number}" }}"#);
                text += &format!("{what} if you append {entry} to the script.\n");
            }
        }
        text
    }
}

fn check_has_expects(scenario: &Scenario, from: Instant, to: Instant) -> Result<(), BadInput> {
    let setup = scenario.setup();
    if setup
        .script
        .iter()
        .any(|entry| entry.expectation().is_some() && (from..=to).contains(&entry.at))
    {
        return Ok(());
    }
    let allowed = "a predicate, because the script expects nothing between from-ms and at-ms";
    Err(BadInput::new("ask", OWN_EXPECTS.to_owned(), allowed.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    const RACE: &str = r#"{ "version": 1, "seed": "mallard-42", "until_ms": 3000,
        "config": { "r": 1, "w": 1, "read_repair": false }, "script": [
        { "at_ms": 1000, "put": { "as": "old", "key": "cart:ann", "value": "milk", "via": "A" } },
        { "at_ms": 2000, "put": { "as": "new", "key": "cart:ann", "value": "eggs",
            "context": "old", "via": "A" } },
        { "at_ms": 2003, "get": { "as": "quick", "key": "cart:ann", "via": "B" } }] }"#;
    const FRESH: &str = r#"{ "value": { "op": "quick", "equals": "eggs" } }"#;

    fn ms(ms: f64) -> Instant {
        Instant::from_ms_f64(ms)
    }

    #[test]
    fn each_future_is_the_scenario_with_one_line_more() {
        let futures = Futures::new(RACE, FRESH, ms(2000.0), ms(2500.0)).expect("good input");
        let alone = |number: u32| {
            let mut scenario = Scenario::from_json(RACE).expect("a good scenario");
            let line = format!(r#"{{ "chance": "{number}" }}"#);
            scenario.add(&line, ms(2000.0)).expect("a good line");
            let expect = format!(r#"{{ "expect": {FRESH} }}"#);
            scenario.add(&expect, ms(2500.0)).expect("a good question");
            let mut world = World::from_scenario(&scenario);
            world.run_to(ms(2500.0), u64::MAX);
            world.expects()[0].ok
        };
        let found: Vec<bool> = (1..=20).map(|number| futures.holds(number)).collect();
        assert_eq!(found, (1..=20).map(alone).collect::<Vec<_>>());
        assert!(found.contains(&true) && found.contains(&false), "chance decides: {found:?}");
    }

    #[test]
    fn the_scripts_own_expectations_are_each_tested_at_their_own_time() {
        let expect = |at_ms, value| {
            let predicate = format!(r#"{{ "value": {{ "op": "old", "equals": "{value}" }} }}"#);
            format!(r#", {{ "at_ms": {at_ms}, "expect": {predicate} }}"#)
        };
        let with = |entries: &str| format!("{}{entries}] }}", RACE.trim_end_matches("] }"));
        let results = |scenario: &str, ask: &str| {
            let futures = Futures::new(scenario, ask, ms(2000.0), ms(2900.0)).expect("good input");
            (1..=20).map(|number| futures.holds(number)).collect::<Vec<_>>()
        };
        let is_spreading = r#"{ "not": { "converged": {} } }"#;
        let entries = format!(
            r#"{}, {{ "at_ms": 2001, "expect": {is_spreading} }},
            {{ "at_ms": 2900, "expect": {FRESH} }}"#,
            expect(1500, "false, but in the past"),
        );
        assert_eq!(results(&with(&entries), "expects"), results(RACE, FRESH));
        let refused = Futures::new(&with(&expect(1500, "milk")), "expects", ms(2000.0), ms(2900.0));
        assert_eq!(refused.err().expect("bad input").path, "ask");
    }

    #[test]
    fn a_question_that_cannot_be_asked_is_refused_with_its_path() {
        let refusal = |predicate: &str, at: f64| {
            let refused = Futures::new(RACE, predicate, ms(2000.0), ms(at));
            refused.err().expect("bad input").path.clone()
        };
        let stranger = r#"{ "value": { "op": "q", "equals": "" } }"#;
        assert_eq!(refusal(stranger, 2500.0), "ask.value.op");
        assert_eq!(refusal(FRESH, 1999.0), "at-ms");
    }
}
