//! What the commands of a script have in common with the rest of the scenario format: names and
//! questions, and the forms and errors of `settings`. The module `scenario` reads a whole file.

pub mod names;
pub mod questions;
pub mod resolver;
pub mod search;

pub(crate) use crate::settings::positions;
pub use crate::settings::{bad_input, form, scalar, terms, word};
