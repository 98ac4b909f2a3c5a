//! Which settings may change between two starts of a node, and how its records follow.
//!
//! | setting | permitted change |
//! |---|---|
//! | R, W, quorum, read repair | any: no stored data depends on them |
//! | versioning | `vector-clock` to `dotted`: a plain vector clock is a valid dotted one |
//! | N, partitioning | none: they decide where the data is |

use crate::base::id::NodeId;
use crate::data::version::Record;
use crate::data::version::Versioning::{self, Dotted, LastWriteWins, RecordClock, VectorClock};
use crate::host::start::{BadStart, Start};
use crate::protocol::message::{Stored, Write};
use crate::wire::journal;

/// Checks the settings of `start` against what `journal` adds up to, and converts its records.
///
/// # Errors
/// When a setting has changed in a way that is not permitted.
pub(super) fn apply(start: &Start, stored: Stored, journal: &[u8]) -> Result<Stored, BadStart> {
    if let Some(view) = &stored.view {
        if start.config.n != view.n() {
            return Err(BadStart::OtherN { found: start.config.n, stored: view.n() });
        }
        if start.partitioning != view.entries().partitioning {
            return Err(BadStart::OtherPartitioning);
        }
    }
    let found = start.config.versioning;
    let mut versionings: Vec<Versioning> =
        stored.writes().filter_map(|mut write| Some(record_in(&mut write)?.versioning())).collect();
    versionings.dedup();
    // This also lets a node undo a change, as long as it has stored no newer record.
    if versionings == [found] {
        return Ok(stored);
    }
    let is_unused = versionings.is_empty()
        && stored.view.as_ref().is_none_or(|view| view.sole_founder().is_some());
    let kept = journal::stored_modes(journal).map(|modes| modes.versioning);
    match kept.or_else(|| journal::latest_versioning(journal)) {
        Some(kept) if !is_unused && kept != found && (kept, found) != (VectorClock, Dotted) => {
            Err(BadStart::Versioning { found, kept })
        }
        _ => converted(&stored, found),
    }
}

/// Turns the graves that releases up to 0.13.0 stored back into tombstones, on the keys' replicas.
/// Every member stored every grave, so the others drop theirs.
pub(super) fn restore_tombstones(stored: &mut Stored, own: NodeId) {
    let ring = stored.view.as_ref().map(|view| view.ring());
    for (key, tombstone) in std::mem::take(&mut stored.graves).iter() {
        if ring.is_none_or(|ring| ring.concerns(ring.partition_of(key.position()), own)) {
            let mut record = stored.records.get(key).unwrap_or(tombstone).clone();
            record.join(tombstone);
            stored.records.insert(key.clone(), record);
        }
    }
}

fn converted(stored: &Stored, versioning: Versioning) -> Result<Stored, BadStart> {
    let mut all = Stored::default();
    for mut write in stored.writes() {
        if let Some(record) = record_in(&mut write) {
            convert(record, versioning)?;
        }
        all.apply(write);
    }
    Ok(all)
}

/// Releases up to 0.5.0 permitted more changes, so their journals may mix versionings.
fn convert(record: &mut Record, to: Versioning) -> Result<(), BadStart> {
    match (record.versioning(), to) {
        (from, to) if from == to => {}
        (VectorClock | LastWriteWins, Dotted) => record.make_mut().tag(Dotted),
        (VectorClock, RecordClock) => record.make_mut().share_clock(),
        // A conversion would drop siblings. They stay until the key's next write.
        (_, LastWriteWins) => {}
        (kept, found) => return Err(BadStart::Versioning { found, kept }),
    }
    Ok(())
}

fn record_in(write: &mut Write) -> Option<&mut Record> {
    match write {
        Write::Record { siblings: record, .. }
        | Write::Hint { siblings: record, .. }
        | Write::Grave { tombstone: record, .. } => Some(record),
        _ => None,
    }
}
