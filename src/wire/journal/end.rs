//! Where a journal ended when its node stopped cleanly.
//!
//! A journal that has lost its end looks like one that a crash has torn. After a clean stop there
//! was no crash, so the length, stored beside the journal, tells the two apart.
#![cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]

use std::fmt;

use super::Recovery;
use super::format::{Format, Salt};

/// A journal's salt and durable length. As text: the salt in hex, a space, and the length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct JournalEnd {
    salt: Salt,
    length: usize,
}

impl JournalEnd {
    /// Returns `None` for a journal of format 1, which has no salt.
    pub fn new(format: Format, length: usize) -> Option<JournalEnd> {
        let Format::Stamped(salt) = format else { return None };
        Some(JournalEnd { salt, length })
    }

    /// Returns `None` for any other text, which proves nothing about the journal.
    pub fn parse(text: &str) -> Option<JournalEnd> {
        let (salt, length) = text.trim().split_once(' ')?;
        let salt = u64::from_str_radix(salt, 16).ok()?.to_be_bytes();
        Some(JournalEnd { salt, length: length.parse().ok()? })
    }

    /// Returns whether this is the same journal, and its intact records end earlier.
    pub fn is_missing_from(self, journal: &Recovery) -> bool {
        journal.format == Format::Stamped(self.salt) && journal.kept < self.length
    }
}

impl fmt::Display for JournalEnd {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x} {}", u64::from_be_bytes(self.salt), self.length)
    }
}
