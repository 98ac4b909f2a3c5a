//! The `experiment` command of the npm package.

use js_sys::Function;
use wasm_bindgen::prelude::*;

use crate::sim::experiment::runner::{self, Executor, Options};
use crate::sim::experiment::staleness::ENVIRONMENTS;
use crate::wasm::said;

/// An experiment's flags, which the caller has validated.
#[wasm_bindgen]
pub struct Experiment(Options);

#[wasm_bindgen]
impl Experiment {
    #[wasm_bindgen(constructor)]
    pub fn new(rings: u32, hours: u32, puts: u32, network: Option<String>, nodes: u32) -> Self {
        Experiment(Options { rings, hours, puts, network, nodes })
    }

    /// Returns the values that `network` may have.
    pub fn networks() -> Vec<String> {
        ENVIRONMENTS.iter().map(|environment| environment.name.to_owned()).collect()
    }

    /// Runs the experiment and returns the command's output.
    pub fn run(
        &self,
        name: &str,
        is_json: bool,
        #[wasm_bindgen(unchecked_param_type = "(line: string) => void")] progress: Function,
    ) -> Result<String, JsError> {
        let table = runner::run(name, &self.0, &Sequential(progress));
        table.map(|table| table.output(is_json)).ok_or_else(|| said("no such experiment"))
    }
}

/// Runs one task at a time, and passes progress to a JavaScript function.
struct Sequential(Function);

impl Executor for Sequential {
    fn map<T: Sync, R: Send>(
        &self,
        tasks: &[T],
        what: &str,
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R> {
        let run = |(done, task)| {
            self.report(&format!("{done} of {} {what}", tasks.len()));
            work(task)
        };
        tasks.iter().enumerate().map(run).collect()
    }

    fn report(&self, line: &str) {
        // A failure to show progress must not end the experiment.
        let _ = self.0.call1(&JsValue::NULL, &line.into());
    }
}
