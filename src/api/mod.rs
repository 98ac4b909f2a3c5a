//! The data that the engine returns to JavaScript and prints as JSON.
//!
//! Every wasm build generates `www/shared/generated/api.ts` from these types, so changing a field
//! here breaks the TypeScript that uses it. A node is identified by its name, or by its index in
//! [`Ring::nodes`].

/// Derives `Serialize` and a TypeScript declaration for each type.
macro_rules! api {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, serde::Serialize)]
        #[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(missing_as_null))]
        $item
    )*};
}

#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod actions;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod batches;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod capacity;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod check;
mod events;
mod experiments;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world", feature = "peer")), allow(dead_code))]
pub(crate) mod gossip;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod health;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod history;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world", feature = "peer")), allow(dead_code))]
pub(crate) mod incidents;
mod keys;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod news;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod observer;
mod operator;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod outcomes;
mod peer;
mod report;
mod ring;
mod search;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod traces;
mod value;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod zones;

pub use events::*;
pub use experiments::*;
pub use keys::*;
pub use operator::*;
pub use peer::*;
pub use report::*;
pub use ring::*;
pub use search::*;
pub use value::*;
