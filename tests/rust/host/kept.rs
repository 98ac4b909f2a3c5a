//! Journals of the first release, which kept plain vector clocks, open in a ring of today.

use dynamo_playground::Key;
use dynamo_playground::data::version::Versioning;
use dynamo_playground::host::{BadStart, Founding, Host, Start};
use dynamo_playground::protocol::message::Reply;

use super::loopback::{Loopback, start_with};

/// The ring of `tests/fixtures/released/journals`, whose README says what it holds.
fn kept() -> Loopback {
    kept_in(".")
}

fn kept_in(folder: &str) -> Loopback {
    let places = ["A", "B", "C"].map(|name| {
        let journal =
            std::fs::read(format!("tests/fixtures/released/journals/{folder}/node-{name}.journal"));
        (kept_start(name, "{}"), journal.expect("the sample exists"))
    });
    let mut ring = Loopback::of(places.into(), 8);
    ring.run(3_000);
    ring
}

fn kept_start(name: &str, config: &str) -> Start {
    start_with("kept", name, Founding::Wait, config)
}

#[test]
fn the_journals_of_every_release_open_whole_and_every_node_gives_every_key() {
    [
        ".", "dotted", "settings", "c9286ce", "5d2960c", "5231e89", "68ead2f", "format-2",
        "f505fc1", "31ccc51", "8a4de52", "b383f9d", "0826de5", "906b491", "9845da1", "371f6d3",
    ]
    .map(kept_in)
    .into_iter()
    .for_each(assert_whole);
}

fn assert_whole(mut ring: Loopback) {
    for at in 0..3 {
        for n in 1..30 {
            let found = ring.values(at, &format!("key-{n}"));
            assert_eq!(found, Some(vec![format!("value {n}")]), "key-{n} through {at}");
        }
        assert_eq!(ring.values(at, "key-30"), Some(vec![]), "it was deleted");
        let mut both = ring.values(at, "both").expect("a get is answered");
        both.sort();
        assert_eq!(both, ["one", "two"]);
        let get = ring.get(at, "cart:ann");
        ring.run(200);
        let Some(Reply::Got { siblings: Some(held), .. }) = ring.reply(at, get) else {
            panic!("the cart is there");
        };
        let content = &held.versions()[0].content;
        assert_eq!(&content.value[..], br#"{"milk":1}"#);
        let metadata = format!("{:?}", content.metadata);
        assert!(metadata.contains(r#"("owner", "ann")"#), "{metadata}");
        assert!(metadata.contains("application/json"), "{metadata}");
    }
}

#[test]
fn graves_become_tombstones_on_their_replicas_and_outlast_an_older_backup() {
    let config = r#"{ "partitioning": { "strategy": 3, "partitions": 16 } }"#;
    let read = |file: &str| {
        std::fs::read(format!("tests/fixtures/released/journals/graves/{file}.journal")).unwrap()
    };
    let place = |name| (kept_start(name, config), read(&format!("node-{name}")));
    let mut ring = Loopback::of(["A", "B", "C", "D"].map(place).into(), 8);
    for _ in 0..2 {
        let stores = (0..4).map(|at| ring.host(at).view().store().clone());
        let counts = stores.fold((0, 0), |sum, it| (sum.0 + it.len(), sum.1 + it.deleted()));
        assert_eq!(counts, (3 * 12, 3 * 10), "each key is on three nodes, before any message");
        assert_eq!(ring.host(0).view().floor(&Key::new(b"key-001")), 2);
        ring.run(3_000);
        (0..4).for_each(|at| ring.restart(at));
    }
    ring.kill(0);
    *ring.journal(0) = read("node-A.before");
    ring.open(0);
    ring.run(35_000);
    for n in 0..12 {
        let expected = match n {
            0 => vec!["again".into()],
            11 => vec!["key-011".into()],
            _ => vec![],
        };
        assert_eq!(ring.values(0, &format!("key-{n:03}")), Some(expected), "key {n}");
    }
}

/// A ring of one node, which has updated `cart` in 40 starts, and has twice deleted `lock`.
#[test]
fn a_journal_with_histories_opens() {
    let journal = include_bytes!("../../fixtures/histories.journal").to_vec();
    let mut ring = Loopback::of(vec![(kept_start("A", r#"{ "n": 1 }"#), journal)], 1);
    let records = ring.host(0).view().store().records();
    let mut sizes: Vec<_> =
        records.map(|(_, it)| (it.versions().len(), it.clock().entries().len())).collect();
    sizes.sort();
    assert_eq!(sizes, [(1, 1), (1, 40)]);
    assert_eq!(ring.values(0, "cart"), Some(vec!["v39".into()]));
    assert_eq!(ring.values(0, "lock"), Some(vec![]));
}

#[test]
fn format_1_migrates_in_one_replacement_once_the_disk_has_room() {
    let mut bytes =
        include_bytes!("../../fixtures/released/journals/68ead2f/node-A.journal").to_vec();
    let now = kept().clock();
    let open = |bytes: &[u8]| Host::open(kept_start("A", "{}"), bytes, now, 1).unwrap();
    let mut host = open(&bytes);
    host.disk(true);
    let append = host.next_append().expect("a start is recorded");
    assert!(!append.replace);
    bytes.extend(append.bytes);
    host.durable(append.batch);
    host.disk(false);
    let migrated = host.next_append().expect("the migration is due");
    assert!(migrated.replace);
    // A crash leaves one file or the other.
    for (journal, migrates) in [(bytes, true), (migrated.bytes, false)] {
        let mut again = open(&journal);
        assert_eq!(
            (again.damaged_at(), again.view().store().len()),
            (None, host.view().store().len())
        );
        assert_eq!(again.next_append().unwrap().replace, migrates);
    }
}

#[test]
fn a_put_that_has_seen_nothing_stands_beside_what_the_first_release_kept() {
    let mut ring = kept();
    for at in 0..3 {
        ring.put(at, "key-1", &format!("new {at}"));
        ring.run(200);
    }
    let all = ["new 0", "new 1", "new 2", "value 1"];
    for at in 0..3 {
        let mut found = ring.values(at, "key-1").expect("a get is answered");
        found.sort();
        assert_eq!(found, all, "through {at}");
    }
}

#[test]
fn a_journal_is_refused_under_settings_with_which_puts_to_its_keys_would_vanish() {
    let mut ring = kept();
    ring.put(0, "key-1", "new");
    ring.run(200);
    let journal = ring.journal(0).clone();
    let open = |config: &str| {
        let start = kept_start("A", &format!(r#"{{ "versioning": "{config}" }}"#));
        Host::open(start, &journal, ring.clock(), 1)
    };
    assert!(open("dotted").is_ok());
    let (found, kept) = (Versioning::VectorClock, Versioning::Dotted);
    let refused = open("vector-clock").unwrap_err();
    assert_eq!(refused, BadStart::Versioning { found, kept });
}

#[test]
fn a_ring_that_names_its_versioning_keeps_it() {
    let journal = include_bytes!("../../fixtures/released/journals/node-A.journal");
    let start = kept_start("A", r#"{ "versioning": "vector-clock" }"#);
    let mut ring = Loopback::of(vec![(start, journal.to_vec())], 9);
    let records = ring.host(0).view().store().records();
    let kept: Vec<Versioning> = records.map(|(_, record)| record.versioning()).collect();
    assert!(kept.len() > 30 && kept.iter().all(|&one| one == Versioning::VectorClock));
}

#[test]
fn two_clients_that_have_read_one_version_and_both_put_are_both_heard() {
    for names in [&["A", "B", "C"][..], &["A", "B", "C", "D", "E"]] {
        let mut ring = Loopback::ring(names, 10);
        ring.put(0, "cart", "empty");
        ring.run(200);
        let seen = ring.context(0, "cart");
        for who in ["ann: milk", "bob: bread"] {
            ring.put_on(0, "cart", who, seen.clone());
            ring.run(200);
        }
        for at in 0..names.len() {
            let mut found = ring.values(at, "cart").expect("a get is answered");
            found.sort();
            assert_eq!(found, ["ann: milk", "bob: bread"], "through {at} of {}", names.len());
        }
    }
}
