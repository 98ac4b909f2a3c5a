//! The scrub of a journal that changes while it is being read.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::protocol::config::Config;
use crate::protocol::message::{Op, Put};

/// Writes all batches to `journal`, and returns whether one of them has replaced it.
pub(super) fn flush(host: &mut Host, journal: &mut Vec<u8>) -> bool {
    let mut was_replaced = false;
    while let Some(append) = host.next_append() {
        if append.replace {
            journal.clear();
            was_replaced = true;
        }
        journal.extend(&append.bytes);
        host.durable(append.batch);
    }
    was_replaced
}

#[test]
fn a_compaction_during_a_scrub_is_not_taken_for_damage() {
    let config = Rc::new(Config { n: 1, r: 1, w: 1, ..Profile::Production.config() });
    let start = Start { config, ..options(0, Founding::Found) };
    let now = Ring::founded(0, 1).clock();
    let mut host =
        Host::open_with_founders(start, "", &[], now, 1, &unzoned(&["A"]), None).unwrap();
    let mut journal = Vec::new();
    host.wake(now);
    flush(&mut host, &mut journal);
    assert!(host.begin_scrub());
    let half = journal.len() / 2;
    assert!(host.scrub(&journal[..half]));

    let mut context = Clock::default();
    let was_compacted = (0..100).any(|_| {
        let content = Content { value: vec![7; 50_000].into(), ..Content::default() }.into();
        let put =
            Put { key: Key::new(b"k"), content, context: context.clone(), reader: None, w: None };
        host.request(now, Op::Put(put.into()));
        let was_replaced = flush(&mut host, &mut journal);
        match &*host.take_ready().replies[0].reply {
            Reply::Put { context: next, .. } => context = next.clock.clone(),
            other => panic!("the put has failed: {other:?}"),
        }
        was_replaced
    });
    assert!(was_compacted);

    // The driver continues at its offset, which is now in another file.
    assert!(!host.scrub(&journal[half..]));
    assert!(host.journal_damage().is_none());
    assert!(host.begin_scrub());
    assert!(!host.scrub(&journal));
    assert!(host.journal_damage().is_none());
}
