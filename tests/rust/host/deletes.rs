//! A deleted key stays deleted, and its tombstones stay small and out of sight.

use std::ops::Range;

use dynamo_playground::host::{Founding, Start};
use dynamo_playground::wire::{self, journal};
use dynamo_playground::{Clock, Context, Key, Record, Reply, Write};

use super::is_accepted;
use super::loopback::{Loopback, start_with};

const NODES: Range<usize> = 0..3;

/// Returns the records that the nodes store of a key.
fn records(ring: &mut Loopback, nodes: Range<usize>, key: &str) -> Vec<Record> {
    let key = Key::new(key.as_bytes());
    let stored = |at| {
        let view = ring.host(at).view();
        view.store().get(view.ring().partition_of(key.position()), &key).cloned()
    };
    nodes.filter_map(stored).collect()
}

/// Returns a node of five that is no replica of the key.
fn outsider(ring: &mut Loopback, key: &str) -> usize {
    let position = Key::new(key.as_bytes()).position();
    let is_outsider = |at: &usize| {
        let host = ring.host(*at);
        !host.view().ring().is_home(host.view().ring().partition_of(position), host.id())
    };
    (0..5).find(is_outsider).expect("N is 3")
}

fn delete(ring: &mut Loopback, at: usize, key: &str, context: Clock) {
    let request = ring.delete(at, key, context);
    ring.run(50);
    assert!(is_accepted(ring.reply(at, request)), "{:?}", ring.reply(at, request));
}

/// Through the first node.
fn put_and_delete(ring: &mut Loopback, numbers: Range<usize>) {
    let keys: Vec<String> = numbers.map(|n| format!("session-{n}")).collect();
    let puts: Vec<u64> = keys.iter().map(|key| ring.put(0, key, "milk")).collect();
    ring.run(100);
    for (key, put) in keys.iter().zip(puts) {
        let Some(Reply::Put { context, .. }) = ring.reply(0, put).cloned() else {
            panic!("the put of {key} is answered {:?}", ring.reply(0, put));
        };
        ring.delete(0, key, context.clock);
    }
}

fn held(ring: &mut Loopback, at: usize, table: &str) -> usize {
    ring.host(at).view().tables().iter().find(|one| one.name == table).expect("a table").held
}

#[test]
fn tombstones_stay_whatever_the_settings_say_and_are_counted_apart() {
    let place = |(name, founding)| {
        let start = start_with("demo", name, founding, r#"{ "reap_after_ms": 1000 }"#);
        let mut config = (*start.config).clone();
        config.limits.tombstones_max = 10;
        Start { config: config.into(), ..start }
    };
    let starts = [("A", Founding::Found), ("B", Founding::Wait), ("C", Founding::Wait)].map(place);
    let mut ring = Loopback::joined(starts.into(), 5);
    put_and_delete(&mut ring, 0..200);
    ring.run(100);
    ring.update(1, "session-7", "again");
    ring.restart(2);
    ring.run(8_000);
    for at in NODES {
        let store = ring.host(at).view().store();
        assert_eq!((store.len(), store.deleted()), (200, 199));
    }
}

#[test]
fn a_value_beside_a_tombstone_is_one_value_whose_context_covers_both() {
    for versioning in ["dotted", "vector-clock", "record-clock"] {
        let config = format!(r#"{{ "versioning": "{versioning}" }}"#);
        let mut ring = Loopback::configured(&["A", "B", "C"], &config);
        let context = ring.store(0, "cart", "milk", Clock::default());
        delete(&mut ring, 0, "cart", context);
        ring.store(1, "cart", "eggs", Clock::default());
        assert_eq!(records(&mut ring, NODES, "cart")[0].versions().len(), 2);
        assert_eq!(ring.values(2, "cart"), Some(vec!["eggs".into()]), "{versioning}");
        ring.update(2, "cart", "jam");
        assert_eq!(records(&mut ring, NODES, "cart")[0].versions().len(), 1, "{versioning}");
    }
}

#[test]
fn a_full_node_takes_the_delete_of_a_value_that_stands_beside_a_tombstone() {
    let mut ring = Loopback::configured(&["A"], r#"{ "n": 1 }"#);
    for round in 0..3 {
        let context = ring.store(0, "cart", "milk", Clock::default());
        ring.host(0).disk(round > 0);
        delete(&mut ring, 0, "cart", context);
        ring.host(0).disk(false);
    }
    assert_eq!(ring.values(0, "cart"), Some(vec![]));
}

#[test]
fn a_thousand_blind_puts_and_their_deletes_leave_a_small_record() {
    let mut ring = Loopback::configured(&["A", "B", "C", "D", "E"], "{}");
    // The coordinator has no copy. In the second half, a fallback node collects the tombstones too.
    let via = outsider(&mut ring, "lock");
    for round in 0..1_000 {
        if round == 500 {
            let replica = (0..5).find(|&at| !records(&mut ring, at..at + 1, "lock").is_empty());
            ring.kill(replica.expect("the key is stored"));
        }
        let context = ring.store(via, "lock", "mine", Clock::default());
        delete(&mut ring, via, "lock", context);
    }
    (0..5).for_each(|at| ring.restart(at));
    ring.run(5_000);
    let stored = records(&mut ring, 0..5, "lock");
    assert_eq!(stored.len(), 3);
    for record in &stored {
        assert!(record.is_deleted() && record.bytes() <= 108 && *record == stored[0], "{record:?}");
    }
}

/// Restarts a key's coordinator so often, and updates the key each time. One replica is off
/// meanwhile, or is restored from an old copy afterwards.
/// Returns the bytes of the deleted key's record, and the characters of the longest context.
fn delete_after_restarts(restarts: usize, is_restored: bool) -> (usize, usize) {
    let mut ring = Loopback::configured(&["A", "B", "C", "D", "E"], "{}");
    ring.store(0, "cart", "old", Clock::default());
    ring.run(100);
    let via = outsider(&mut ring, "cart");
    let stale = (0..5).find(|&at| !records(&mut ring, at..at + 1, "cart").is_empty()).unwrap();
    let copy = ring.journal(stale).clone();
    if !is_restored {
        ring.kill(stale);
    }
    let mut longest = 0;
    for round in 0..restarts {
        ring.restart(via);
        ring.run(30);
        let clock = ring.context(via, "cart");
        let context = Context { key: Key::new(b"cart"), clock: clock.clone(), reader: None };
        longest = longest.max(wire::context_to_text(&context, None).len());
        ring.store(via, "cart", &format!("v{round}"), clock);
    }
    let context = ring.context(via, "cart");
    delete(&mut ring, via, "cart", context);
    ring.kill(stale);
    *ring.journal(stale) = copy;
    ring.open(stale);
    ring.run(45_000);
    let stored = records(&mut ring, 0..5, "cart");
    assert!(stored.len() == 3 && stored.iter().all(|it| it.is_deleted() && *it == stored[0]));
    assert_eq!(ring.values(stale, "cart"), Some(vec![]));
    let mut entry = Vec::new();
    journal::append(
        &Write::Record { key: Key::new(b"cart"), siblings: stored[0].clone() },
        &mut entry,
    );
    (entry.len(), longest)
}

#[test]
fn restarts_revive_no_deleted_key_and_contexts_stay_short() {
    for (restarts, is_restored) in [(100, false), (100, true)] {
        let (record, context) = delete_after_restarts(restarts, is_restored);
        assert!(record < 1_000 + 24 * restarts && context < 1_100, "{record}, {context}");
    }
}

#[test]
#[ignore = "takes a minute; prints the sizes that the manual states"]
fn thousands_of_restarts_revive_no_deleted_key() {
    for (restarts, is_restored) in [(500, false), (500, true), (2_000, true)] {
        let (record, context) = delete_after_restarts(restarts, is_restored);
        println!("{restarts} restarts: a record of {record} bytes, a context of {context}");
    }
}

#[test]
fn floors_never_fill_a_node_and_no_counter_comes_twice() {
    // With N = 1, A coordinates many keys of which it has no copy, and so remembers its counters.
    let mut ring = Loopback::configured(&["A", "B", "C"], r#"{ "n": 1 }"#);
    let mut config = (*ring.options(0).config).clone();
    config.limits.floors_max = 50;
    ring.options(0).config = config.into();
    ring.restart(0);
    ring.run(100);
    let stale = ring.store(0, "ann", "milk", Clock::default());
    delete(&mut ring, 0, "ann", stale.clone());
    let first = ring.host(0).view().identity().actor;
    for round in 0..5 {
        put_and_delete(&mut ring, round * 40..(round + 1) * 40);
        ring.run(200);
        assert!(held(&mut ring, 0, "floors") < 50);
    }
    assert_ne!(ring.host(0).view().identity().actor, first);
    let before = held(&mut ring, 0, "floors");
    ring.restart(0);
    ring.run(100);
    assert_eq!(held(&mut ring, 0, "floors"), before, "the journal says the same");
    // A client that read before the delete has not seen what was put after it.
    let puts = [ring.put(0, "ann", "eggs"), ring.put_on(1, "ann", "tea", stale)];
    ring.run(100);
    assert!(is_accepted(ring.reply(0, puts[0])) && is_accepted(ring.reply(1, puts[1])));
    let mut values = ring.values(2, "ann").expect("a get is answered");
    values.sort();
    assert_eq!(values, ["eggs", "tea"]);
}
