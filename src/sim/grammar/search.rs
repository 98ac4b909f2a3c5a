//! The `search` field of a scenario: the question for the counterexample search.

use super::questions::PredicateForm;
use crate::settings::bad_input::BadInput;
use crate::settings::form::{self, Form, object};
use crate::settings::json::Json;
use crate::settings::scalar::{Text, Whole};
use crate::settings::terms::Moment;
use crate::settings::word::words;

pub const FAULTS_MAX: u64 = 4;

words!(ClaimWord {
    Fresh = "fresh",
    Kept = "kept",
    Single = "single",
    Writable = "writable",
    Linearizable = "linearizable",
});
words!(FaultKind { Crash = "crash", Wipe = "wipe", Cut = "cut", Drop = "drop", Delay = "delay" });

type Sentence = Text<1, 1_024>;

object! {
    SearchForm, "an object with claim, faults, at_most and from_ms" {
        /// What the search tries to break; "fresh" if left out.
        claim: Option<ClaimForm> = default,
        /// The kinds of fault to try; crashes if left out.
        faults: Option<Vec<FaultKind>> = default,
        /// The most faults in one run; 2 if left out.
        at_most: Option<Whole<0, FAULTS_MAX>> = default,
        /// Faults start at this time; 1 ms before the first request if left out.
        from_ms: Option<Moment> = default,
        puzzle: Option<PuzzleForm> = default,
    }

    /// The texts with which the page presents the question as a puzzle.
    PuzzleForm, "an object with goal, hint, explanation and defence" {
        goal: Sentence,
        hint: Sentence,
        /// Shown once the puzzle is solved.
        explanation: Sentence,
        /// Which setting defends the ring, and what it costs.
        defence: Option<Sentence> = default,
    }
}

/// A named claim, or a predicate that must hold at `until_ms`.
#[derive(Clone, Debug)]
#[cfg_attr(
    all(test, not(target_arch = "wasm32")),
    derive(schemars::JsonSchema),
    schemars(untagged)
)]
pub enum ClaimForm {
    Named(ClaimWord),
    Predicate(Box<PredicateForm>),
}

impl Default for ClaimForm {
    fn default() -> ClaimForm {
        ClaimForm::Named(ClaimWord::default())
    }
}

impl Form for ClaimForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        *self = match json {
            Json::Object(_) => ClaimForm::Predicate(form::read(json)?),
            json => ClaimForm::Named(form::read(json).map_err(|error| error.or("a predicate"))?),
        };
        Ok(())
    }
}
