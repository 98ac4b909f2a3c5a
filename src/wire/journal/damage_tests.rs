//! Damage costs the records that it touches, and no others.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Actor, Clock, Content, Record, Siblings, Version};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const RING: RingId = RingId([7; 16]);
const ME: NodeId = NodeId(9);

fn stamped(seed: u64) -> Format {
    Format::Unstamped.successor(seed, RING, ME)
}

fn version(counter: u64, content: Content) -> Record {
    Siblings::record(Version::new(Clock::new([(Actor::default(), counter)]), content.into()))
}

fn value(bytes: &[u8]) -> Record {
    version(1, Content { value: bytes.into(), ..Content::default() })
}

fn put(key: u8, bytes: &[u8]) -> Write {
    Write::Record { key: Key::new(&[key]), siblings: value(bytes) }
}

fn gone(key: u8) -> Write {
    Write::RecordGone { key: Key::new(&[key]) }
}

fn sample() -> Vec<Write> {
    vec![put(1, b"a"), put(2, b"b"), put(3, b"c"), gone(1), put(2, b"d"), put(4, b"e"), gone(3)]
}

/// Returns a journal, and the offsets of its records and of its end.
fn written(format: Format, writes: &[Write]) -> (Vec<u8>, Vec<usize>) {
    let (mut bytes, mut writer) = (format.header(RING, ME), Writer::new(format));
    let mut offsets = vec![bytes.len()];
    for write in writes {
        writer.append(write, &mut bytes);
        offsets.push(bytes.len());
    }
    (bytes, offsets)
}

fn recovered(bytes: &[u8]) -> Vec<Write> {
    recover(bytes, RING, ME).expect("the journal opens").stored.writes().collect()
}

fn replayed(writes: &[Write], is_kept: impl Fn(usize) -> bool) -> Vec<Write> {
    let mut stored = Stored::default();
    (0..writes.len()).filter(|&i| is_kept(i)).for_each(|i| stored.apply(writes[i].clone()));
    stored.writes().collect()
}

fn verify(format: Format, bytes: &[u8], end: usize, chunk: usize) -> Result<bool, usize> {
    let mut verifier = Verifier::new(format, RING, ME, end);
    let mut results = bytes.chunks(chunk).chain([&[][..]]).map(|chunk| verifier.feed(chunk));
    results.find(|result| *result != Ok(true)).expect("an empty chunk ends the check")
}

#[test]
fn damage_anywhere_is_found_and_costs_only_its_own_records() {
    let (writes, format) = (sample(), stamped(1));
    let (whole, offsets) = written(format, &writes);
    for (at, width) in (0..whole.len()).flat_map(|at| [(at, 1), (at, 70)]) {
        let mut bytes = whole.clone();
        bytes[at..].iter_mut().take(width).for_each(|byte| *byte ^= 0x10);
        let is_intact = |i: usize| offsets[i + 1] <= at || offsets[i] >= at + width;
        assert_eq!(recovered(&bytes), replayed(&writes, is_intact), "{width} bytes at {at}");
        let found = recover(&bytes, RING, ME).unwrap();
        assert!(found.damaged_at.is_some_and(|first| first <= at) && found.kept == whole.len());
        let first = offsets.iter().rfind(|&&offset| offset <= at).unwrap_or(&0);
        assert_eq!(verify(format, &bytes, whole.len(), width), Err(*first));
        assert!(recover(&bytes, RING, NodeId(8)).is_err(), "another node opens it");
    }
}

#[test]
fn a_torn_end_is_no_damage_unless_the_node_knows_that_it_was_durable() {
    let (writes, format) = (sample(), stamped(1));
    let (whole, offsets) = written(format, &writes);
    for cut in 0..whole.len() {
        assert_eq!(recover(&whole[..cut], RING, ME).unwrap().damaged_at, None, "cut at {cut}");
        assert_eq!(recovered(&whole[..cut]), replayed(&writes, |i| offsets[i + 1] <= cut));
        assert!(verify(format, &whole[..cut], whole.len(), 50).is_err());
        assert_eq!(verify(format, &whole, offsets[5], cut + 1), Ok(false));
    }
}

#[test]
fn missing_repeated_and_misplaced_records_change_no_other() {
    let writes = sample();
    let (whole, offsets) = written(stamped(1), &writes);
    let orders: [&[usize]; 3] =
        [&[0, 2, 3, 4, 5, 6], &[0, 1, 2, 3, 4, 0, 1, 5, 6], &[6, 4, 3, 2, 1, 0, 5]];
    for order in orders {
        let mut bytes = whole[..offsets[0]].to_vec();
        order.iter().for_each(|&i| bytes.extend(&whole[offsets[i]..offsets[i + 1]]));
        assert_eq!(recovered(&bytes), replayed(&writes, |i| order.contains(&i)));
        assert!(verify(stamped(1), &bytes, bytes.len(), 50).is_err());
    }
}

#[test]
fn a_block_of_the_file_before_a_compaction_is_not_read() {
    let (old, offsets) = written(stamped(1), &[put(7, b"x"), put(8, b"y")]);
    let (mut bytes, _) = written(stamped(1).successor(1, RING, ME), &sample());
    bytes[offsets[1]..offsets[2]].copy_from_slice(&old[offsets[1]..]);
    assert_eq!(recovered(&bytes), replayed(&sample(), |i| i != 1));
    bytes[..offsets[1]].fill(0);
    assert_eq!(recovered(&bytes), replayed(&sample(), |i| i > 1));
}

#[test]
fn a_journal_within_a_value_is_not_read() {
    for format in [Format::Unstamped, stamped(1)] {
        let own = written(format, &[put(1, b"a")]).0;
        let foreign = [Format::Unstamped, stamped(2)].map(|it| written(it, &sample()).0);
        for inner in foreign.into_iter().chain([own]) {
            let writes = [put(1, b"a"), gone(1), put(8, &inner), put(9, b"z")];
            let (whole, offsets) = written(format, &writes);
            for at in offsets[2] + PREFIX_BYTES..offsets[3] {
                assert_eq!(recovered(&whole[..at]), [], "cut at {at}");
                let mut bytes = whole.clone();
                bytes[offsets[2]..at].fill(0);
                assert_eq!(recovered(&bytes), [put(9, b"z")], "zeros up to {at}");
            }
        }
    }
}

#[test]
fn format_1_is_read_on_after_a_damaged_length_body_or_sector() {
    let writes = sample();
    let (mut bytes, offsets) = written(Format::Unstamped, &writes);
    bytes[offsets[1] + 2] ^= 1;
    assert_eq!(recovered(&bytes), replayed(&writes, |_| true));
    bytes[offsets[2] + 12] ^= 1;
    bytes[offsets[4] + 3..offsets[5] + 9].fill(0);
    assert_eq!(recovered(&bytes), [put(2, b"b")]);
}

#[test]
fn a_collected_tombstone_supersedes_a_hint_or_replica_whose_removal_is_lost() {
    let (key, target, tombstone) = (Key::new(&[1]), NodeId(3), version(2, Content::tombstone()));
    let writes = [
        put(1, b"a"),
        Write::Hint { target, key: key.clone(), siblings: value(b"a") },
        Write::HintGone { target, key: key.clone() },
        gone(1),
        Write::Grave { key: key.clone(), tombstone: tombstone.clone() },
        Write::GraveGone { key: key.clone() },
    ];
    let (mut bytes, offsets) = written(stamped(1), &writes);
    bytes[offsets[2]..offsets[4]].fill(0);
    assert_eq!(recovered(&bytes), [Write::Record { key, siblings: tombstone }]);
}

#[test]
fn a_key_that_was_written_again_after_its_deletion_survives_damage_to_a_compacted_journal() {
    let (key, siblings) = (Key::new(&[1]), version(3, Content::default()));
    let writes = [
        Write::Grave { key: key.clone(), tombstone: version(2, Content::tombstone()) },
        Write::Record { key: key.clone(), siblings: siblings.clone() },
        Write::Hint { target: NodeId(3), key, siblings },
    ];
    let compacted = replayed(&writes, |_| true);
    let (mut bytes, offsets) = written(stamped(1), &[&[put(9, b"z")], &compacted[..]].concat());
    bytes[offsets[0]] ^= 1;
    assert_eq!(recovered(&bytes), compacted);
}

#[test]
fn a_change_to_dotted_versions_survives_the_loss_of_its_record_and_can_be_undone() {
    let [plain, dotted] = [Versioning::VectorClock, Versioning::Dotted]
        .map(|versioning| Modes { versioning, ..Modes::default() });
    let (mut bytes, mut writer) = (stamped(1).header(RING, ME), Writer::new(stamped(1)));
    writer.append_modes(plain, &mut bytes);
    writer.append(&put(1, b"a"), &mut bytes);
    assert_eq!(modes(&bytes), plain);
    writer.append_modes(dotted, &mut bytes);
    *bytes.last_mut().unwrap() ^= 1;
    let mut siblings = value(b"b");
    siblings.make_mut().tag(Versioning::Dotted);
    writer.append(&Write::Record { key: Key::new(&[2]), siblings }, &mut bytes);
    assert_eq!(modes(&bytes), dotted);
    writer.append(&gone(2), &mut bytes);
    writer.append_modes(plain, &mut bytes);
    assert_eq!(modes(&bytes), plain);
}
