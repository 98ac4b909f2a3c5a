//! L8: the module's face to JavaScript. Narrow, and pulled from outside: Rust never calls into
//! JavaScript with what happens.
//!
//! Results are [`api`](crate::api) types, built by [`inspect`](crate::inspect).

#[cfg(all(target_arch = "wasm32", any(feature = "world", feature = "swarm")))]
pub mod bench;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
pub mod channel;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
mod clock;
#[cfg(all(target_arch = "wasm32", feature = "swarm"))]
pub mod experiment;
pub mod frame;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
pub mod handshake;
#[cfg(all(target_arch = "wasm32", any(feature = "world", feature = "peer", feature = "swarm")))]
mod heap;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
mod inbox;
#[cfg(all(target_arch = "wasm32", feature = "swarm"))]
pub mod measured;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
pub mod peer;
#[cfg(any(not(target_arch = "wasm32"), feature = "peer"))]
mod peer_views;
#[cfg(all(target_arch = "wasm32", feature = "swarm"))]
pub mod run;
#[cfg(all(target_arch = "wasm32", feature = "swarm"))]
pub mod search;
#[cfg(all(target_arch = "wasm32", feature = "world"))]
pub mod sim;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
pub mod socket;
#[cfg(all(target_arch = "wasm32", feature = "swarm"))]
pub mod swarm;
#[cfg(all(test, target_arch = "wasm32"))]
mod tests;
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
pub mod traffic;

#[cfg(all(
    target_arch = "wasm32",
    any(feature = "world", feature = "peer", feature = "swarm")
))]
use wasm_bindgen::{JsError, JsValue};

/// A value as plain JavaScript.
#[cfg(all(target_arch = "wasm32", any(feature = "world", feature = "peer", feature = "swarm")))]
fn to_js(value: &impl serde::Serialize) -> Result<JsValue, JsError> {
    let serializer = serde_wasm_bindgen::Serializer::json_compatible();
    value.serialize(&serializer.serialize_bytes_as_arrays(false)).map_err(said)
}

/// An error with these words.
#[cfg(all(target_arch = "wasm32", any(feature = "world", feature = "peer", feature = "swarm")))]
fn said(error: impl std::fmt::Display) -> JsError {
    JsError::new(&error.to_string())
}

/// Parses a ring's secret. The error does not quote it.
#[cfg(all(target_arch = "wasm32", feature = "peer"))]
fn secret_from(text: &str) -> Result<crate::wire::Secret, JsError> {
    let refusal = || format!("secret: found {} bytes, allowed 32 hex digits", text.len());
    crate::wire::Secret::from_hex(text).ok_or_else(|| said(refusal()))
}

/// A panic is a bug: its message goes to the console before the module traps.
#[cfg(all(target_arch = "wasm32", any(feature = "world", feature = "peer", feature = "swarm")))]
#[wasm_bindgen::prelude::wasm_bindgen(start)]
fn start() {
    console_error_panic_hook::set_once();
}
