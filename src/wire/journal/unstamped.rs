//! Reads on after damage in a journal of format 1, whose records have no stamp.

use super::{MODES_KIND, PREFIX_BYTES, RECORD_BYTES_MAX, REPLICATION_KIND};
use super::{announced, check, record};
use crate::wire::{self, DecodeError, FRAME_BYTES_MAX};

/// The search for the next record gives up after it has hashed this many bytes.
const SEARCH_BYTES_MAX: usize = 16 * RECORD_BYTES_MAX;

/// Takes the bytes from the first invalid record on. Returns the bodies of the intact records in
/// them, or `None` if they are only a torn end.
pub(super) fn salvage(bytes: &[u8]) -> Option<Vec<&[u8]>> {
    let (mut rest, mut bodies) = (bytes, Vec::new());
    loop {
        if let Some((body, after)) = record(rest).or_else(|| with_wrong_length(rest)) {
            bodies.push(body);
            rest = after;
        } else if let Some(after) = after_wrong_body(rest).or_else(|| next_run(rest)) {
            rest = after;
        } else {
            let is_damaged = rest.len() < bytes.len() || announced(bytes).is_some();
            return (is_damaged || may_hide_a_record(bytes)).then_some(bodies);
        }
    }
}

/// Reads a record of which only the length is damaged: a write's encoding says where it ends.
fn with_wrong_length(bytes: &[u8]) -> Option<(&[u8], &[u8])> {
    let (prefix, rest) = bytes.split_at_checked(PREFIX_BYTES)?;
    let Err(DecodeError::Trailing { extra }) = wire::decode_write(rest) else { return None };
    let (body, after) = rest.split_at(rest.len() - extra);
    (check(body) == prefix[4..]).then_some((body, after))
}

/// Skips a record whose length leads to an intact one, or to the end.
fn after_wrong_body(bytes: &[u8]) -> Option<&[u8]> {
    let after = &bytes[announced(bytes)?..];
    (after.is_empty() || record(after).is_some()).then_some(after)
}

/// Finds a run of intact records that cannot lie within a value, because it ends exactly where
/// the journal does, or is longer than any value.
fn next_run(bytes: &[u8]) -> Option<&[u8]> {
    let (mut at, mut hashed) = (if is_torn(bytes) { bytes.len() } else { 1 }, 0);
    while at < bytes.len() && hashed < SEARCH_BYTES_MAX {
        let mut end = at;
        while let Some(length) = announced(&bytes[end..])
            && matches!(bytes[end + PREFIX_BYTES], 0..=REPLICATION_KIND | MODES_KIND)
        {
            hashed += length;
            if record(&bytes[end..]).is_none() {
                break;
            }
            end += length;
            if end == bytes.len() || end - at > FRAME_BYTES_MAX {
                return Some(&bytes[at..]);
            }
        }
        at = end + 1;
    }
    None
}

/// Returns whether the bytes are the beginning of one write, which may end within a value.
fn is_torn(bytes: &[u8]) -> bool {
    let body = bytes.get(PREFIX_BYTES..).unwrap_or_default();
    announced(bytes).is_none() && wire::decode_write(body) == Err(DecodeError::BodyEndsEarly)
}

/// Looks for a whole record where the length before it is damaged. What it finds is not read: it
/// may be a part of somebody's value. When the search would take long, the answer is yes.
fn may_hide_a_record(bytes: &[u8]) -> bool {
    let is_last = |(prefix, body): (&[u8], &[u8])| check(body) == prefix[4..];
    let mut hashed = 0;
    let begins_at = |at| {
        announced(&bytes[at..]).is_some_and(|length| {
            hashed += length;
            hashed > RECORD_BYTES_MAX || record(&bytes[at..]).is_some()
        })
    };
    (1..bytes.len()).any(begins_at) || bytes.split_at_checked(PREFIX_BYTES).is_some_and(is_last)
}
