//! Whatever a power failure leaves of a journal covers everything that was flushed.

use dynamo_playground::base::id::NodeId;
use dynamo_playground::data::store::HintStore;
use dynamo_playground::protocol::message::{Stored, Write};
use dynamo_playground::wire::{RingId, journal};
use proptest::prelude::*;

use super::draw::write;

const RING: RingId = RingId([7; 16]);
const ME: NodeId = NodeId(9);

fn stored_of(writes: &[Write]) -> Stored {
    let mut stored = Stored::default();
    writes.iter().for_each(|write| stored.apply(write.clone()));
    stored
}

/// Compares every field directly. `Stored::writes` is under test, because compaction uses it.
fn is_same(one: &Stored, other: &Stored) -> bool {
    let Stored { identity, records, hints, graves, floors, view, is_refilling, replication } = one;
    let hints_in = |hints: &HintStore| -> Vec<_> {
        let all = hints.targets().flat_map(|(to, held)| held.iter().map(move |hint| (to, hint)));
        all.map(|(to, (key, record))| (to, key.clone(), record.clone())).collect()
    };
    (identity, view, is_refilling) == (&other.identity, &other.view, &other.is_refilling)
        && *replication == other.replication
        && records.iter().eq(other.records.iter())
        && graves.iter().eq(other.graves.iter())
        && floors.iter().eq(other.floors.iter())
        && hints_in(hints) == hints_in(&other.hints)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn a_compacted_journal_has_all_that_was_stored(writes in prop::collection::vec(write(), 0..40)) {
        let stored = stored_of(&writes);
        let mut bytes = Vec::new();
        journal::begin(RING, ME, &mut bytes);
        stored.writes().for_each(|write| journal::append(&write, &mut bytes));
        let read = journal::read(&bytes, RING, ME).expect("the journal is whole");
        prop_assert!(is_same(&stored, &read.stored));
    }

    /// At every cut: what is read is a beginning of the writes, and at least all whose flush, and
    /// with it whatever was acknowledged on the strength of it, had ended by there.
    #[test]
    fn any_prefix_with_a_torn_tail_covers_every_flushed_acknowledgement(
        flushes in prop::collection::vec(prop::collection::vec(write(), 1..4), 1..5),
        garbage in any::<[u8; 12]>(),
    ) {
        let mut bytes = Vec::new();
        journal::begin(RING, ME, &mut bytes);
        // Where each flush had ended, and how many writes were durable then.
        let mut flushed = vec![(0, 0)];
        let mut writes = Vec::new();
        for flush in flushes {
            for write in flush {
                journal::append(&write, &mut bytes);
                writes.push(write);
            }
            flushed.push((bytes.len(), writes.len()));
        }
        let states: Vec<Stored> = (0..=writes.len()).map(|n| stored_of(&writes[..n])).collect();
        for cut in 0..=bytes.len() {
            let read = journal::read(&bytes[..cut], RING, ME).expect("a prefix is a journal");
            let owed = flushed.iter().rev().find(|(end, _)| *end <= cut).map_or(0, |&(_, n)| n);
            let of_a_beginning = |state: &Stored| is_same(state, &read.stored);
            prop_assert!(states[owed..].iter().any(of_a_beginning), "cut at {}", cut);
            prop_assert!(read.kept <= cut);
        }
        // A tail of anything is torn as well: it is cut off, and what was flushed stays.
        let whole = bytes.len();
        bytes.extend_from_slice(&garbage);
        let read = journal::read(&bytes, RING, ME).expect("a torn tail is no other journal");
        prop_assert_eq!(read.kept, whole);
        prop_assert!(is_same(&read.stored, &states[writes.len()]));
    }
}
