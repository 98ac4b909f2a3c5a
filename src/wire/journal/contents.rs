//! Finds the intact records of a journal, before and after any damage.

use super::format::{FORMAT_KIND, Format, STAMP_BYTES, Salt, stamp};
use super::{HEADER_BYTES, PREFIX_BYTES, RECORD_BYTES_MAX, announced, check, record, unstamped};
use crate::wire;

pub(super) struct Contents<'b> {
    bytes: &'b [u8],
    pub format: Format,
    /// The offset of the first record that is torn or damaged, or else the journal's length.
    pub sound_end: usize,
    /// If there is damage: the payloads after it, in the order in which they were written.
    pub salvaged: Option<Vec<&'b [u8]>>,
}

impl<'b> Contents<'b> {
    /// With `kinds`, the checksums of other records are verified only if something else is wrong.
    pub fn of(bytes: &'b [u8], kinds: Option<&[u8]>) -> Contents<'b> {
        let declared = declared_format(bytes);
        let format = declared.unwrap_or_else(|| prevailing_format(bytes));
        let mut at = declared.map_or(HEADER_BYTES, Format::header_bytes).min(bytes.len());
        let is_unwanted = |kind| kinds.is_some_and(|kinds| !kinds.contains(kind));
        loop {
            let rest = &bytes[at..];
            let length = match rest.get(format.payload_at()).is_some_and(is_unwanted) {
                true => announced(rest),
                false => record(rest).map(|(body, _)| PREFIX_BYTES + body.len()),
            };
            match length {
                Some(length) if format.is_in_place(&rest[..length], at) => at += length,
                _ => break,
            }
        }
        let salvaged = match format {
            _ if at == bytes.len() => None,
            _ if kinds.is_some() => return Contents::of(bytes, None),
            Format::Unstamped => unstamped::salvage(&bytes[at..]),
            Format::Stamped(salt) => Some(salvage(bytes, at, salt))
                .filter(|found| !found.is_empty() || !is_torn(&bytes[at..], at, format)),
        };
        Contents { bytes, format, sound_end: at, salvaged }
    }

    /// Returns the payloads before `sound_end`.
    pub fn sound(&self) -> impl Iterator<Item = &'b [u8]> {
        let format = self.format;
        let mut rest = self.bytes.get(format.header_bytes()..self.sound_end).unwrap_or_default();
        std::iter::from_fn(move || rest.split_off(..announced(rest)?)?.get(format.payload_at()..))
    }
}

/// Returns the format that the first record shows, if that is intact.
fn declared_format(bytes: &[u8]) -> Option<Format> {
    match record(bytes.get(HEADER_BYTES..)?)?.0 {
        [FORMAT_KIND, salt @ ..] => salt.try_into().ok().map(Format::Stamped),
        body => wire::decode_write(body).ok().map(|_| Format::Unstamped),
    }
}

/// Recovers a lost salt by a majority vote (Boyer and Moore) over the bytes of the records that
/// lie at their own offsets. Those of a journal that is stored as a value do not.
fn prevailing_format(bytes: &[u8]) -> Format {
    let (mut leader, mut lead, mut at) = (Format::Unstamped, 0, HEADER_BYTES);
    while let Some((salt, offset)) = bytes.get(at..).and_then(stamp) {
        if offset == at as u32
            && let Some((body, _)) = record(&bytes[at..])
        {
            (leader, lead) = match Format::Stamped(salt) {
                same if same == leader => (same, lead + body.len()),
                other if body.len() > lead => (other, body.len() - lead),
                _ => (leader, lead - body.len()),
            };
            at += PREFIX_BYTES + body.len();
        } else {
            at += 1;
        }
    }
    leader
}

/// Returns the payloads of the records with this salt that were written at `from` or later.
///
/// They are ordered by their stamps, not by where they lie. So a misdirected write, or a copy of
/// this journal within a value, cannot put an old version after a newer one.
fn salvage(bytes: &[u8], from: usize, salt: Salt) -> Vec<&[u8]> {
    let (mut found, mut at) = (Vec::<(usize, &[u8])>::new(), from);
    while let Some((its_salt, offset)) = stamp(&bytes[at..]) {
        if its_salt == salt
            && let Some((body, _)) = record(&bytes[at..])
            && let Some(payload) = body.get(STAMP_BYTES..)
        {
            let shift = offset.wrapping_sub(at as u32).cast_signed();
            let written_at = at.wrapping_add_signed(shift as isize);
            if let Err(index) = found.binary_search_by_key(&written_at, |entry| entry.0)
                && written_at >= from
            {
                found.insert(index, (written_at, payload));
            }
            at += PREFIX_BYTES + body.len();
        } else {
            at += 1;
        }
    }
    found.iter().map(|entry| entry.1).collect()
}

/// Returns whether a crash can have left this end: a part of one record, or only zeros.
fn is_torn(end: &[u8], at: usize, format: Format) -> bool {
    if end.len() < format.payload_at() || end.iter().all(|&byte| byte == 0) {
        return true;
    }
    let (prefix, body) = end.split_at(PREFIX_BYTES);
    let length = u32::from_le_bytes([prefix[0], prefix[1], prefix[2], prefix[3]]) as usize;
    let is_short = (body.len() + 1..=RECORD_BYTES_MAX).contains(&length);
    is_short && format.is_in_place(end, at) && check(body) != prefix[4..]
}
