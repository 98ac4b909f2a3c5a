//! Writes and verifies the stamps of a journal's records.

use super::{HEADER_BYTES, MODES_KIND, PREFIX_BYTES, RECORD_BYTES_MAX, ZONES_KIND};
use super::{announced, append_record, begin, record};
use crate::base::digest::md5_of;
use crate::base::id::NodeId;
use crate::data::zones::has_zones;
use crate::protocol::message::Write;
use crate::protocol::modes::Modes;
use crate::wire::{self, RingId};

/// The first byte of the format record. Releases up to 0.6.0 refuse a journal that has one.
pub(super) const FORMAT_KIND: u8 = 101;
const SALT_BYTES: usize = 8;
pub(super) const STAMP_BYTES: usize = SALT_BYTES + 4;

/// Four random bytes, and four of their hash with the ring and the node. So every record names
/// its owner, even if the header is lost.
pub(super) type Salt = [u8; SALT_BYTES];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Format {
    /// Format 1.
    #[default]
    Unstamped,
    /// Format 2.
    Stamped(Salt),
}

fn salt(nonce: &[u8], ring: RingId, node: NodeId) -> Salt {
    let owner = md5_of(&[&nonce[..4], &ring.0, &node.0.to_be_bytes()]);
    std::array::from_fn(|i| if i < 4 { nonce[i] } else { owner[i - 4] })
}

/// Reads the stamp of the record that `bytes` begin with: its salt, and its offset modulo 2³².
pub(super) fn stamp(bytes: &[u8]) -> Option<(Salt, u32)> {
    let (salt, rest) = bytes.get(PREFIX_BYTES..)?.split_first_chunk()?;
    Some((*salt, u32::from_le_bytes(*rest.first_chunk()?)))
}

impl Format {
    /// Returns the format for a new file. Its salt differs, so that no stale block passes for new.
    pub fn successor(self, seed: u64, ring: RingId, node: NodeId) -> Format {
        let old = if let Format::Stamped(salt) = self { salt } else { Salt::default() };
        Format::Stamped(salt(&md5_of(&[&seed.to_le_bytes(), &old]), ring, node))
    }

    /// Returns all that precedes the first write.
    pub fn header(self, ring: RingId, node: NodeId) -> Vec<u8> {
        let mut bytes = Vec::new();
        begin(ring, node, &mut bytes);
        if let Format::Stamped(salt) = self {
            append_record(&mut bytes, |body| {
                body.push(FORMAT_KIND);
                body.extend_from_slice(&salt);
            });
        }
        bytes
    }

    pub fn header_bytes(self) -> usize {
        HEADER_BYTES + if self == Format::Unstamped { 0 } else { PREFIX_BYTES + 1 + SALT_BYTES }
    }

    /// Returns where the payload begins in a record.
    pub(super) fn payload_at(self) -> usize {
        PREFIX_BYTES + if self == Format::Unstamped { 0 } else { STAMP_BYTES }
    }

    /// Returns `None` if the records do not say whose they are.
    pub(super) fn belongs_to(self, ring: RingId, node: NodeId) -> Option<bool> {
        let Format::Stamped(own) = self else { return None };
        Some(own == salt(&own, ring, node))
    }

    /// Returns whether a record has the stamp that belongs at this offset.
    pub(super) fn is_in_place(self, record: &[u8], at: usize) -> bool {
        let Format::Stamped(salt) = self else { return true };
        stamp(record) == Some((salt, at as u32))
    }
}

/// Encodes records, all of which must reach the journal in the same order.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Writer {
    pub format: Format,
    /// The offset of the next record.
    pub at: usize,
}

impl Writer {
    /// Returns a writer for a journal that has only its header.
    pub fn new(format: Format) -> Writer {
        Writer { format, at: format.header_bytes() }
    }

    pub fn append(&mut self, write: &Write, into: &mut Vec<u8>) {
        if matches!(write, Write::View(view) if has_zones(view)) {
            self.append_payload(into, &|into| into.push(ZONES_KIND));
        }
        self.append_payload(into, &|into| wire::encode_write(write, into));
    }

    /// Appends a record with the ring's modes. It replaces any earlier one.
    pub fn append_modes(&mut self, modes: Modes, into: &mut Vec<u8>) {
        self.append_payload(into, &|into| {
            into.push(MODES_KIND);
            into.extend_from_slice(&modes.encode());
        });
    }

    fn append_payload(&mut self, into: &mut Vec<u8>, encode: &dyn Fn(&mut Vec<u8>)) {
        let start = into.len();
        append_record(into, |into| {
            if let Format::Stamped(salt) = self.format {
                into.extend_from_slice(&salt);
                into.extend_from_slice(&(self.at as u32).to_le_bytes());
            }
            encode(into);
        });
        self.at += into.len() - start;
    }
}

/// Checks the first `end` bytes of a journal, chunk by chunk.
#[derive(Debug)]
pub(crate) struct Verifier {
    format: Format,
    header: Vec<u8>,
    end: usize,
    /// The offset of `pending`. All before it is intact.
    at: usize,
    pending: Vec<u8>,
}

impl Verifier {
    pub fn new(format: Format, ring: RingId, node: NodeId, end: usize) -> Verifier {
        Verifier { format, header: format.header(ring, node), end, at: 0, pending: Vec::new() }
    }

    /// Takes the next chunk, which is empty if no more can be read. Returns whether it needs
    /// another, or the offset of a damaged record.
    pub fn feed(&mut self, chunk: &[u8]) -> Result<bool, usize> {
        let missing = self.end - self.at - self.pending.len();
        self.pending.extend_from_slice(&chunk[..chunk.len().min(missing)]);
        let mut rest = &self.pending[..];
        if self.at == 0 && rest.len() >= self.header.len() {
            rest = rest.strip_prefix(&self.header[..]).ok_or(self.at)?;
            self.at = self.header.len();
        }
        while let Some(length) = announced(rest).filter(|_| self.at > 0) {
            if !self.format.is_in_place(rest, self.at) || record(rest).is_none() {
                return Err(self.at);
            }
            (rest, self.at) = (&rest[length..], self.at + length);
        }
        self.pending = rest.to_vec();
        let has_more = (1..missing).contains(&chunk.len());
        let may_complete = has_more && self.pending.len() < PREFIX_BYTES + RECORD_BYTES_MAX;
        if may_complete || self.at == self.end { Ok(has_more) } else { Err(self.at) }
    }
}
