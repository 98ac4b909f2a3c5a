//! Values, versions and the containers that the other types are built from.

use std::fmt;

use base64ct::{Base64, Encoding as _};
use serde::{Serialize, Serializer};

api! {
    /// Bytes: as text if they are UTF-8, otherwise in base64.
    #[serde(untagged)]
    pub enum Value {
        Text(String),
        Binary { base64: String },
    }

    /// One version of a key: a value or a tombstone.
    pub struct Version {
        #[serde(skip_serializing_if = "Option::is_none")]
        pub value: Option<Value>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub deleted: Option<bool>,
        /// The highest counter of each actor, for display. It omits the gaps of a dotted clock.
        pub clock: Entries<u64>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub metadata: Option<Entries<String>>,
        /// Only under last write wins: when it was written, by its coordinator's clock.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub timestamp_ms: Option<f64>,
        /// Identifies the version on every node, as 16 hex digits. No merge changes it.
        pub id: String,
    }
}

/// Formats a version's id as 16 hex digits, because a JavaScript number cannot hold it.
pub(crate) fn id_text(id: u64) -> String {
    format!("{id:016x}")
}

impl From<&[u8]> for Value {
    fn from(bytes: &[u8]) -> Value {
        match std::str::from_utf8(bytes) {
            Ok(text) => Value::Text(text.to_owned()),
            Err(_) => Value::Binary { base64: Base64::encode_string(bytes) },
        }
    }
}

/// The declarations of the types below, which implement `Serialize` by hand.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen(typescript_custom_section)]
const DECLARATIONS: &str = "
export type Bytes = Uint8Array;
export type Decimal = number;
export type Entries<V> = Record<string, V>;
export type LazyEntries<V> = Record<string, V>;
";

/// Bytes that JavaScript receives as a `Uint8Array`.
#[derive(Clone, Copy, Debug)]
pub struct Bytes<'a>(pub &'a [u8]);

impl Serialize for Bytes<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(self.0)
    }
}

/// A non-negative number that is written without a decimal point if it is whole.
#[derive(Clone, Copy, Debug)]
pub struct Decimal(pub f64);

impl Serialize for Decimal {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        if self.0.fract() == 0.0 {
            to.serialize_u64(self.0 as u64)
        } else {
            to.serialize_f64(self.0)
        }
    }
}

/// A JSON object whose entries keep their order.
#[derive(Clone, Debug)]
pub struct Entries<V>(pub Vec<(String, V)>);

impl<V> Entries<V> {
    /// Names entries by their keys. Of invalid UTF-8 keys that decode alike, the last one wins.
    pub fn by_key<'k>(entries: impl Iterator<Item = (&'k [u8], V)>) -> Entries<V> {
        let mut named: Vec<(String, V)> = Vec::new();
        for (key, value) in entries {
            let name = String::from_utf8_lossy(key);
            if name.contains(char::REPLACEMENT_CHARACTER)
                && let Some(entry) = named.iter_mut().find(|(other, _)| *other == name)
            {
                entry.1 = value;
            } else {
                named.push((name.into_owned(), value));
            }
        }
        Entries(named)
    }
}

impl<V: Serialize> Serialize for Entries<V> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

/// A JSON object that builds each entry as it is written, so that only one is in memory at a time.
#[derive(Clone)]
pub struct LazyEntries<'a, V> {
    pub len: usize,
    pub entry: &'a dyn Fn(usize) -> (&'a str, V),
}

impl<V: Serialize> Serialize for LazyEntries<'_, V> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map((0..self.len).map(self.entry))
    }
}

impl<V: fmt::Debug> fmt::Debug for LazyEntries<'_, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries((0..self.len).map(self.entry)).finish()
    }
}
