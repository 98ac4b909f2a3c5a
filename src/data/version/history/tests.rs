use super::*;
use crate::base::id::NodeId;
use crate::base::time::WallTime;
use crate::data::version::Actor;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// Returns the first write of a node's `start`, by a client that has read `read`.
fn write(start: u32, read: Option<&Record>, content: Content) -> Record {
    let mut clock = read.map_or_else(Clock::default, |record| record.clock());
    clock.prune(read.map_or(&[], |record| record.versions()));
    let dot = Dot { actor: Actor { node: NodeId(0), epoch: start }, counter: 1 };
    clock.add(dot, WallTime(start.into()));
    Siblings::record_under(Versioning::Dotted, Version::made_by(dot, clock, content.into()))
}

fn joined(one: &Record, other: &Record) -> Record {
    let mut both = one.clone();
    both.join(other);
    both
}

/// Returns a replica's first record, and its record after so many starts have each updated it.
fn after_starts(starts: usize) -> (Record, Record) {
    let first = write(1, None, Content::default());
    let update =
        |held: Record, start| joined(&held, &write(start, Some(&held), Content::default()));
    (first.clone(), (2..=starts as u32).fold(first, update))
}

#[test]
fn a_record_supersedes_its_first_version_until_the_history_is_full() {
    let (first, full) = after_starts(History::ENTRIES_MAX);
    assert_eq!(full.versions()[0].clock.entries().len(), Clock::RETIRED_ACTORS_MAX + 2);
    assert_eq!((joined(&first, &full), joined(&full, &first)), (full.clone(), full.clone()));
    assert!(full.includes(&first) && !first.includes(&full) && full.survives(&first.versions()[0]));

    let beyond = joined(&full, &write(u32::MAX, Some(&full), Content::default()));
    assert_eq!(beyond.clock().entries().len(), History::ENTRIES_MAX);
    let both = joined(&beyond, &first);
    assert_eq!(both.versions().len(), 2, "the oldest version is back as a sibling");
    for other in [&first, &full, &beyond] {
        assert_eq!((joined(&both, other), joined(other, &both)), (both.clone(), both.clone()));
    }
    let encoded = postcard::to_vec(&*both).unwrap();
    assert!(encoded.len() <= both.bytes());
    assert_eq!(postcard::from_bytes::<Siblings>(&encoded).unwrap(), *both);
}

#[test]
fn a_replica_that_has_only_the_newest_version_gets_the_history_by_a_merge() {
    let (first, held) = after_starts(40);
    let delete = write(41, Some(&held), Content::tombstone());
    let (stale, intact) = (joined(&first, &delete), joined(&held, &delete));
    assert!(!stale.is_deleted() && intact.is_deleted());
    assert!(!delete.includes(&intact) && intact.includes(&delete));
    assert_eq!((joined(&stale, &intact), joined(&delete, &intact)), (intact.clone(), intact));
}

#[test]
fn a_superseded_version_still_supersedes_what_its_successor_has_forgotten() {
    let (first, missed_delete) = after_starts(Clock::RETIRED_ACTORS_MAX + 2);
    let restored = joined(&first, &write(u32::MAX, Some(&missed_delete), Content::tombstone()));
    assert!(missed_delete.history().is_none() && !restored.is_deleted());
    let both = joined(&restored, &missed_delete);
    assert!(both.is_deleted() && both == joined(&missed_delete, &restored));
}

#[test]
fn a_history_does_not_count_toward_the_size_of_the_largest_record() {
    let (_, held) = after_starts(200);
    let value = vec![0; Siblings::BYTES_MAX - 35 * ENTRY_BYTES].into();
    let largest = write(201, Some(&held), Content { value, ..Content::default() });
    assert!(held.fits_with(&largest) && joined(&held, &largest).bytes() > Siblings::BYTES_MAX);
}

#[test]
fn the_newest_tombstone_stays_and_the_others_still_supersede_their_values() {
    let values = [1, 2, 3].map(|start| write(start, None, Content::default()));
    let delete = |start, at: usize| write(start, Some(&values[at]), Content::tombstone());
    let (older, newer) = (delete(4, 0), delete(5, 1));
    let one = joined(&values[2], &older);
    assert_eq!(one.with_one_tombstone(), None);
    let kept = joined(&one, &newer).with_one_tombstone().unwrap();
    assert_eq!(kept.versions(), joined(&values[2], &newer).versions());
    for other in values.iter().chain([&older]) {
        assert_eq!((joined(&kept, other), joined(other, &kept)), (kept.clone(), kept.clone()));
    }
}

#[test]
fn a_key_stays_deleted_if_two_replicas_keep_different_tombstones() {
    let value = write(1, None, Content::default());
    let [old, middle] = [2, 4].map(|start| write(start, Some(&value), Content::tombstone()));
    let kept = joined(&old, &middle).with_one_tombstone().unwrap();
    // A node whose wall clock is behind supersedes the tombstone that was kept.
    let skewed = write(0, Some(&middle), Content::tombstone());
    let (one, other) =
        (joined(&kept, &skewed), joined(&old, &skewed).with_one_tombstone().unwrap());
    let both = joined(&one, &other);
    assert!(both.is_deleted() && both.versions().len() == 1 && both == joined(&other, &one));
    assert!([&value, &one, &other].iter().all(|record| both.includes(record)));
    let encoded = postcard::to_vec(&*both).unwrap();
    assert_eq!(postcard::from_bytes::<Siblings>(&encoded).unwrap(), *both);
    let again = write(9, None, Content::default());
    assert_eq!(joined(&both, &again).versions(), again.versions());
}
