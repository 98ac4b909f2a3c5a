//! Journals that have lost their end since a clean stop.

use super::scrub::flush;
use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::protocol::config::Config;
use crate::protocol::message::{Op, Put};
use crate::wire::journal::JournalEnd;

/// The header, and the record with the salt.
const SALTED_BYTES: usize = 45;

fn open(journal: &[u8], seed: u64, note: &str) -> Host {
    let config = Rc::new(Config { n: 1, r: 1, w: 1, ..Profile::Production.config() });
    let start = Start { config, ..options(0, Founding::Found) };
    let now = Ring::founded(0, 1).clock();
    Host::open_with_founders(start, "", journal, now, seed, &[], JournalEnd::parse(note)).unwrap()
}

/// Returns the journal of a node that has stored some keys, and the note of its clean stop.
fn stopped(seed: u64) -> (Vec<u8>, String) {
    let mut host = open(&[], seed, "");
    let mut journal = Vec::new();
    for key in 0..3 {
        let (content, context) = (Content::default().into(), Clock::default());
        let put = Put { key: Key::new(&[key]), content, context, reader: None, w: None };
        host.request(Ring::founded(0, 1).clock(), Op::Put(put.into()));
        flush(&mut host, &mut journal);
    }
    (journal, host.journal_end().unwrap().to_string())
}

#[test]
fn every_lost_or_zeroed_end_is_damage_until_the_journal_is_replaced() {
    let (journal, note) = stopped(1);
    assert!(note.ends_with(&format!(" {}", journal.len())));
    for length in SALTED_BYTES..journal.len() {
        let mut zeroed = journal.clone();
        zeroed[length..].fill(0);
        for mut bytes in [journal[..length].to_vec(), zeroed] {
            let Some(lost) = (0..journal.len()).find(|&at| bytes.get(at) != journal.get(at)) else {
                continue;
            };
            let mut host = open(&bytes, 2, &note);
            assert!(host.damaged_at().is_some_and(|at| at <= lost), "from byte {lost}");
            assert_eq!((host.kept(), host.journal_end()), (bytes.len(), None));
            assert!(flush(&mut host, &mut bytes));
            assert_eq!(open(&bytes, 3, &note).damaged_at(), None);
        }
    }
}

#[test]
fn a_whole_or_longer_journal_is_not_damaged() {
    let (mut journal, note) = stopped(1);
    let mut host = open(&journal, 2, &note);
    assert_eq!(host.damaged_at(), None);
    flush(&mut host, &mut journal);
    journal.pop();
    assert_eq!(open(&journal, 3, &note).damaged_at(), None);
}

#[test]
fn a_missing_or_unreadable_note_or_another_salt_proves_nothing() {
    let (journal, note) = stopped(1);
    let short = &journal[..journal.len() / 2];
    assert!(open(short, 2, &note).damaged_at().is_some());
    for other in ["", "nonsense", "\0\0 \0", &stopped(7).1] {
        assert_eq!(open(short, 2, other).damaged_at(), None, "{other:?}");
    }
}
