//! L4: descriptions of what a node stores, sends and reports. The simulator and real nodes share them.

pub mod captions;
pub mod failure;
pub mod kind;
pub mod notice;
mod settings;
pub mod versions;
pub(crate) mod zones;
