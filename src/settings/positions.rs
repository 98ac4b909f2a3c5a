//! The numbers of a hash space, as a scenario writes them.

use super::bad_input::BadInput;
use super::form::{Form, list, refused};
use super::json::Json;
use super::scalar::number;
use crate::data::hash_space::GIVEN_TOKENS_MAX;
use crate::data::limits::POSITIONS_MAX;

/// The largest magnitude of a position.
pub(crate) const POSITION_MAX: f64 = 1e9;

/// A position in the hash space: a whole number, which may be negative.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PositionForm(pub(crate) i64);

/// `[low, high]`, both included.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HashSpaceForm(pub(crate) i64, pub(crate) i64);

/// The positions of one node's tokens.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TokensForm(pub(crate) Vec<PositionForm>);

impl Form for PositionForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let position = number(json, "a whole number", -POSITION_MAX, POSITION_MAX)?;
        if position.fract() != 0.0 {
            return refused(json, "a whole number");
        }
        self.0 = position as i64;
        Ok(())
    }
}

impl Form for HashSpaceForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("[low, high] with low < high, and up to {POSITIONS_MAX} positions");
        let found = match *list(json, &allowed)?.as_slice() {
            [PositionForm(low), PositionForm(high)] if low >= high => format!("[{low}, {high}]"),
            [PositionForm(low), PositionForm(high)] if high - low >= POSITIONS_MAX.into() => {
                format!("{} positions", high - low + 1)
            }
            [PositionForm(low), PositionForm(high)] => {
                *self = HashSpaceForm(low, high);
                return Ok(());
            }
            ref other => format!("a list of {}", other.len()),
        };
        Err(BadInput::new("", found, allowed))
    }
}

impl Form for TokensForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("a list of 1 to {GIVEN_TOKENS_MAX} positions");
        self.0 = list(json, &allowed)?;
        match self.0.len() {
            1..=GIVEN_TOKENS_MAX => Ok(()),
            length => Err(BadInput::new("", format!("a list of {length}"), allowed)),
        }
    }
}
