//! What the commands of a script have in common with the rest of the scenario format: names and
//! questions. The module `scenario` reads a whole file.

pub mod names;
pub mod questions;
pub mod resolver;
pub mod search;
