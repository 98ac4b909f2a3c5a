//! The methods of [`RingObserver`] for the page's table of short actor names.

use wasm_bindgen::prelude::*;

use super::RingObserver;

#[wasm_bindgen]
impl RingObserver {
    /// Returns the page's name, such as `B~2`, for an actor that nodes call `B~5f0c93e1`. A new
    /// actor gets the next number of its node.
    #[wasm_bindgen(js_name = shortActorName)]
    pub fn short_actor_name(&mut self, full_name: &str) -> String {
        self.reports.actors.shorten(full_name)
    }

    /// Returns how many actors have a short name.
    #[wasm_bindgen(js_name = actorCount)]
    pub fn actor_count(&self) -> usize {
        self.reports.actors.count()
    }

    /// Returns their full names. Passing these to `shortActorName` in order restores the table.
    #[wasm_bindgen(js_name = fullActorNames)]
    pub fn full_actor_names(&self) -> Vec<String> {
        self.reports.actors.full_names()
    }
}
