//! `run` of the command line, for whoever has the packed playground and no Rust. It is in the
//! module that no reader of the page waits for.

use wasm_bindgen::prelude::*;

use crate::sim::report::{self, Report};
use crate::sim::scenario::Scenario;
use crate::sim::world::World;
use crate::wasm::said;

/// A scenario that is played to its end.
#[wasm_bindgen]
pub struct Run {
    scenario: Scenario,
    world: World,
}

#[wasm_bindgen]
impl Run {
    /// Throws what is wrong with the scenario.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str) -> Result<Run, JsError> {
        let scenario = Scenario::from_json(scenario).map_err(said)?;
        let world = World::without_log(scenario.setup());
        Ok(Run { scenario, world })
    }

    /// Describes how far the run is.
    pub fn progress(&self) -> String {
        report::progress(&self.world)
    }

    /// Plays so many events at most; true at the end.
    pub fn play(&mut self, events: u32) -> bool {
        let until = self.world.setup().until;
        self.world.run_to(until, u64::from(events))
    }

    /// What came of it, for people.
    pub fn text(&self) -> String {
        report::text(&self.world, &self.scenario)
    }

    /// The same for programs.
    pub fn json(&self) -> String {
        Report::new(&self.world).to_json()
    }

    /// Returns the JSON result as a line of UTF-8, which may be longer than a JavaScript string.
    #[wasm_bindgen(js_name = jsonLine)]
    pub fn json_line(&self) -> Vec<u8> {
        (self.json() + "\n").into_bytes()
    }

    /// Returns what is valid in the scenario, but probably unintended.
    pub fn warnings(&self) -> Vec<String> {
        [self.scenario.warnings(), self.scenario.check_predictions()].concat()
    }

    /// What did not hold; nothing when all is well.
    pub fn complaints(&self) -> Vec<String> {
        report::verdict(&self.world, &self.scenario).complaints
    }
}
