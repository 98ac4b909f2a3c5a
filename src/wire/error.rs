//! What is wrong with bytes that came in.

use std::fmt;

use crate::base::prose::count;
use crate::wire::{FORMAT_VERSION, FRAME_BYTES_MAX};

/// Why bytes are no frame, no hello or no write. Nothing was taken from them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodeError {
    /// They begin with something else.
    WrongMagic,
    /// They are of another format.
    OtherVersion { found: u16 },
    /// They end before what they announce.
    Truncated { needed: usize, found: usize },
    /// They are not what was sent: their check says something else.
    Damaged,
    /// They announce more than is ever sent.
    TooLong { found: usize, allowed: usize },
    /// The body ends in the middle of a value.
    BodyEndsEarly,
    /// At this byte of the body: no number, no text, no kind of message that there is, or a value
    /// that breaks a law of its type (an unsorted clock, siblings that cover each other).
    Mangled { at: usize },
    /// The body goes on after its value.
    Trailing { extra: usize },
    /// The body says what it says in another way than it is ever written.
    NotCanonical,
    /// A field of a hello that no node would send.
    BadField { field: &'static str },
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        use DecodeError::*;
        match self {
            WrongMagic => f.write_str("the data is not in this program's wire format"),
            OtherVersion { found } => write!(
                f,
                "the data has format version {found}; this node uses version {FORMAT_VERSION}"
            ),
            Truncated { needed, found } => {
                write!(f, "the data is truncated: expected {needed} bytes, but got {found}")
            }
            Damaged => f.write_str("the data is corrupted: its checksum does not match"),
            TooLong { found, allowed } => {
                write!(f, "the header announces {found} bytes; the limit is {allowed}")
            }
            BodyEndsEarly => f.write_str("the body ends in the middle of a value"),
            Mangled { at } => {
                write!(f, "the body has an unknown or invalid value that ends at byte {at}")
            }
            Trailing { extra } => {
                write!(f, "the body has {} after its value", count(extra, "extra byte"))
            }
            NotCanonical => f.write_str("the body is not in canonical form"),
            BadField { field } => write!(f, "the handshake has an invalid {field}"),
        }
    }
}

impl std::error::Error for DecodeError {}

/// A frame of this message would be longer than any node accepts; nothing was written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLong;

impl fmt::Display for TooLong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the message exceeds the frame limit of {FRAME_BYTES_MAX} bytes")
    }
}

impl std::error::Error for TooLong {}
