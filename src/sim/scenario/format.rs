//! The scenario format, type by type as it stands in the JSON. Names are still text here;
//! the module `script` gives them meaning.

use super::board::BoardForm;
use super::guide::GuideForm;
use super::labels::Labels;
use crate::settings::bad_input::BadInput;
use crate::settings::config_form::ConfigForm;
use crate::settings::form::{Form, list, object};
use crate::settings::json::Json;
use crate::settings::scalar::{Seed, Text};
use crate::settings::terms::Moment;
use crate::settings::text::LIST_MAX;
use crate::settings::word::fixed;
use crate::sim::grammar::search::SearchForm;
use crate::sim::verbs::EntryForm;

pub const SCRIPT_MAX: usize = LIST_MAX;

object! {
    /// A scenario: a ring's settings, a script of commands, and the expected results.
    ScenarioForm, "an object with version, title, note, seed, config, script, until_ms" {
        /// The version of the scenario format: 1.
        version: FormatVersion,
        /// A short title that says what the scenario shows.
        title: Option<Text<0, 1_024>> = default,
        /// A longer explanation. It does not affect the run.
        note: Option<Text<0, 4_096>> = default,
        /// The random seed. The same seed and script always produce the same run.
        seed: Option<Seed> = default,
        config: ConfigForm = default,
        /// Commands and expectations, in any order. Entries with the same time run in the order
        /// listed.
        script: Script = default,
        /// When the run ends, in virtual milliseconds. Events at exactly this time still happen.
        until_ms: Moment,
        /// A step-by-step guide with explanations, questions and tasks. It does not affect the run.
        guide: Option<GuideForm> = default,
        /// The question for the counterexample search. It does not change the run.
        search: Option<SearchForm> = default,
        /// The location of this JSON Schema, for editors. The simulator ignores it.
        schema as "$schema": Option<String> = default,
        /// Whether a reader's fault or request outside a task of the guide is a detour, which the
        /// page explains and then undoes. Default: false, so that it becomes part of the run.
        detours: Option<bool> = default,
        /// The numbers to show in place of positions of `hash_space`, such as {"512": "1/8"}.
        /// They do not affect the run.
        position_labels: Option<Labels> = default,
        /// The state of the whiteboard from which the run was saved. The simulator ignores it.
        board: Option<BoardForm> = default,
    }
}

fixed!(FormatVersion, 1.0);

/// The entries, up to [`SCRIPT_MAX`] of them. The parser checks that.
#[derive(Clone, Debug, Default)]
pub struct Script(pub Vec<EntryForm>);

impl Form for Script {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("a list of up to {SCRIPT_MAX} entries");
        self.0 = list(json, &allowed)?;
        Ok(())
    }
}
