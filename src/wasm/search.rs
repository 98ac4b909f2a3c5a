//! The counterexample search, for the page's workers and the npm package's command line.

use wasm_bindgen::prelude::*;

use crate::sim::search::{self, Ledger};
use crate::wasm::{said, to_js};

/// One worker's copy of a search. Jobs and tallies are opaque text that is passed between the
/// copies; only the copy that leads the search uses its ledger.
#[wasm_bindgen]
pub struct Search {
    search: search::Search,
    ledger: Ledger,
}

#[wasm_bindgen]
impl Search {
    /// `options` is the JSON of the command line's flags. Throws if the input is invalid.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str, options: &str) -> Result<Search, JsError> {
        let options = serde_json::from_str(options).map_err(said)?;
        let search = search::Search::new(scenario, &options).map_err(said)?;
        Ok(Search { ledger: search.ledger(), search })
    }

    /// Returns nothing if the search is finished, or must first hear from a job under way.
    #[wasm_bindgen(js_name = nextJob)]
    pub fn next_job(&mut self) -> Result<Option<String>, JsError> {
        self.ledger.next_job().map(|job| serde_json::to_string(&job).map_err(said)).transpose()
    }

    /// Runs a job and returns its tally.
    pub fn work(&mut self, job: &str) -> Result<String, JsError> {
        let tally = self.search.work(serde_json::from_str(job).map_err(said)?);
        serde_json::to_string(&tally).map_err(said)
    }

    pub fn record(&mut self, tally: &str) -> Result<(), JsError> {
        self.ledger.record(serde_json::from_str(tally).map_err(said)?);
        Ok(())
    }

    #[wasm_bindgen(unchecked_return_type = "SearchProgress")]
    pub fn progress(&self) -> Result<JsValue, JsError> {
        to_js(&self.ledger.progress())
    }

    /// Returns what is known so far: the JSON of a `SearchResult`, and the same as text.
    #[wasm_bindgen(unchecked_return_type = "[json: string, text: string]")]
    pub fn result(&mut self) -> Result<JsValue, JsError> {
        let result = self.search.result(&self.ledger);
        to_js(&[serde_json::to_string(&result).map_err(said)?, search::text(&result)])
    }
}
