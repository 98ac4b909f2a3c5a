//! L4: the JSON in which simulated and real rings are configured, and the errors that it can have.
//!
//! `text` parses it, `form` gives it types, and `config` turns those into a node's settings. The
//! scenario format builds on the same parts.

pub mod bad_input;
pub mod config;
pub mod config_form;
pub mod form;
pub mod hand;
pub mod json;
pub mod peer;
pub mod positions;
pub mod scalar;
mod suggest;
pub mod terms;
pub mod text;
pub mod word;
