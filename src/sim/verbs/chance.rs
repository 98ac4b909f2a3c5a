//! `chance`: draws chance anew from here on. A future of a run is the run with this one line more.

use crate::settings::bad_input::{BadInput, quoted};
use crate::settings::terms::ChanceWord;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, Verb};

/// The word names the future: the same word at the same moment draws the same.
#[derive(Debug, PartialEq)]
pub struct Chance(pub String);

impl Verb for Chance {
    type Form = ChanceWord;

    fn read(form: &ChanceWord, _: &Resolver<'_>) -> Result<Chance, BadInput> {
        Ok(Chance(form.0.clone()))
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.draw_anew(&self.0);
    }

    fn tell(&self, _: &impl Named) -> String {
        format!("The run was reseeded with {}.", quoted(&self.0))
    }
}

#[cfg(test)]
mod tests {
    use crate::base::time::Instant;
    use crate::sim::scenario::Scenario;
    use crate::sim::world::World;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// The digests at 2 s, where chance may be drawn anew, and at the end.
    fn digests(line: &str) -> [u64; 2] {
        let load = r#"{ "at_ms": 100, "workload": { "clients": 3, "keys": 5, "for_ms": 4000 } }"#;
        let script = format!(r#"{{ "version": 1, "script": [{load}{line}], "until_ms": 5000 }}"#);
        let mut world =
            World::from_scenario(&Scenario::from_json(&script).expect("a good scenario"));
        [1_999.0, 5_000.0].map(|ms| {
            world.run_to(Instant::from_ms_f64(ms), u64::MAX);
            world.digest()
        })
    }

    #[test]
    fn a_word_names_one_future_and_the_past_stays() {
        let [past, future] = digests("");
        let drawn = |word: &str| digests(&format!(r#", {{ "at_ms": 2000, "chance": "{word}" }}"#));
        let [first, second] = [drawn("1"), drawn("2")];
        assert_eq!([first[0], second[0]], [past, past]);
        assert_eq!(drawn("1"), first, "the same word draws the same");
        assert!(first[1] != future && second[1] != future && first[1] != second[1]);
    }
}
