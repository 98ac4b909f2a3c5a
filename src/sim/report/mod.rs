//! What a run came to: as JSON for programs, as text for people.

mod blame;
pub(crate) mod describe;
mod json;
mod text;

pub use json::Report;
pub use text::{Verdict, progress, text, verdict};
