//! L1: what a node holds. Values with laws, no messages, no time.

pub(crate) mod balance;
pub(crate) mod hash_space;
#[doc(hidden)]
pub mod limits;
pub mod merkle;
pub mod partitioning;
pub mod plan;
pub mod ring;
pub mod roster;
pub mod store;
pub mod version;
pub mod view;
pub(crate) mod zones;
