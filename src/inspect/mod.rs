//! L7: read-only queries that describe a simulated world or a real node in [`api`](crate::api)
//! types.

#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod actions;
pub mod beliefs;
mod failures;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod gossip;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod health;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod history;
pub mod lineage;
pub mod message;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod observer;
mod operator;
pub mod peer;
pub mod placement;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod requests;
pub mod sequence;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod settings;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
mod stranded;
pub mod trees;
pub mod views;
