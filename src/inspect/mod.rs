//! L6: read-only queries that describe a simulated world or a real node in [`api`](crate::api)
//! types.

pub mod beliefs;
pub mod lineage;
pub mod message;
mod operator;
pub mod peer;
pub mod placement;
pub mod sequence;
pub mod trees;
pub mod views;
