//! Nodes that restart on an old copy of their journal, or on none.

use dynamo_playground::data::version::Clock;
use dynamo_playground::host::Founding;
use dynamo_playground::protocol::message::Reply;

use super::loopback::{Loopback, start_with};

const ABC: [&str; 3] = ["A", "B", "C"];

/// Restores A from a copy that lacks two updates, writes through A at once, and reads the key.
fn values_after_restore(config: &str, is_copied_live: bool, restarted: usize) -> Vec<String> {
    let mut ring = Loopback::configured(&ABC, config);
    ring.update(0, "k", "v1");
    let copy = ring.journal(0).clone();
    if !is_copied_live {
        ring.restart(0);
    }
    ring.update(0, "k", "v2");
    ring.update(0, "k", "v3");
    (0..restarted).for_each(|at| ring.kill(at));
    *ring.journal(0) = copy;
    (0..restarted).for_each(|at| ring.open(at));
    ring.store(0, "k", "new", Clock::default());
    ring.run(25_000);
    let mut values = ring.values(1, "k").expect("the read succeeds");
    values.sort();
    values
}

#[test]
fn a_write_after_a_restore_survives_and_so_do_the_writes_that_the_copy_lacks() {
    for (is_live, restarted) in [(true, 1), (false, 1), (true, 3), (false, 3)] {
        assert_eq!(values_after_restore("{}", is_live, restarted), ["new", "v3"]);
    }
    assert_eq!(values_after_restore(r#"{ "safe_recovery": false }"#, true, 1), ["v3"]);
}

#[test]
fn a_write_after_a_restore_survives_under_the_other_versionings() {
    for versioning in ["vector-clock", "record-clock", "last-write-wins"] {
        let values =
            values_after_restore(&format!(r#"{{ "versioning": "{versioning}" }}"#), true, 3);
        assert!(values.contains(&"new".into()), "{versioning}: {values:?}");
    }
}

const FEW_PARTITIONS: &str = r#"{ "partitioning": { "strategy": 3, "partitions": 16 } }"#;

#[test]
fn a_key_keeps_one_value_and_a_bounded_clock_across_1000_restarts() {
    let mut ring = Loopback::configured(&ABC, FEW_PARTITIONS);
    let mut chained = Clock::default();
    for round in 0..1_000 {
        let (at, value) = (round % 3, round.to_string());
        ring.restart(at);
        // Contexts of reads and of writes are pruned separately.
        let context = if round < 500 { ring.context(at, "k") } else { chained };
        chained = ring.store(at, "k", &value, context);
        assert!(chained.entries().len() <= Clock::RETIRED_ACTORS_MAX + 3);
    }
    assert_eq!(ring.values(0, "k"), Some(vec!["999".into()]));
    ring.delete(0, "k", chained);
    ring.run(50);
    assert_eq!(ring.values(1, "k"), Some(vec![]));
}

#[test]
fn siblings_of_256_incarnations_can_be_merged() {
    let mut ring = Loopback::configured(&["A"], r#"{ "n": 1 }"#);
    for _ in 0..256 {
        ring.restart(0);
        ring.store(0, "k", "blind", Clock::default());
    }
    // A context has room for 255 of them.
    ring.update(0, "k", "most");
    ring.update(0, "k", "all");
    assert_eq!(ring.values(0, "k"), Some(vec!["all".into()]));
}

pub fn wipe(ring: &mut Loopback, at: usize) {
    ring.kill(at);
    ring.journal(at).clear();
    ring.open(at);
}

pub fn run_until_refilling(ring: &mut Loopback, at: usize) {
    let has_noticed = |_| {
        ring.run(1);
        ring.host(at).view().is_refilling()
    };
    assert!((0..20_000).any(has_noticed), "the node learns that it has lost its data");
}

#[test]
fn no_read_misses_a_key_while_a_node_refills() {
    let config = r#"{ "r": 1, "w": 3 }"#;
    // The founder, another member, and a member that founds a ring by mistake.
    for (at, name, founding) in
        [(0, "A", Founding::Found), (1, "B", Founding::Wait), (1, "B", Founding::Found)]
    {
        let mut ring = Loopback::configured(&["A", "B", "C", "D"], config);
        let keys = ring.fill(200);
        let stored = ring.host(at).view().store().len();
        *ring.options(at) = start_with("demo", name, founding, config);
        wipe(&mut ring, at);
        let mut reads: Vec<_> = keys[..50].iter().map(|key| (3, ring.get(3, key))).collect();
        run_until_refilling(&mut ring, at);
        reads.extend(keys[50..100].iter().map(|key| (at, ring.get(at, key))));
        reads.extend(keys[100..150].iter().map(|key| (2, ring.get(2, key))));
        ring.run(30_000);
        for (via, read) in reads {
            let reply = ring.reply(via, read);
            assert!(matches!(reply, Some(Reply::Got { siblings: Some(_), .. })), "{reply:?}");
        }
        let node = ring.host(at).view();
        assert_eq!((node.is_refilling(), node.store().len()), (false, stored));
    }
}

#[test]
fn a_refill_outlasts_a_restart_and_waits_for_the_replica_that_has_the_key() {
    let mut ring = Loopback::ring(&ABC, 1);
    ring.run(10_000);
    ring.update(0, "everywhere", "tea");
    ring.kill(0);
    ring.update(1, "k", "milk");
    ring.kill(2);
    wipe(&mut ring, 1);
    ring.open(0);
    run_until_refilling(&mut ring, 1);
    assert_eq!(ring.values(1, "everywhere"), Some(vec!["tea".into()]));
    ring.restart(1);
    ring.run(10_000);
    assert_eq!([ring.values(0, "k"), ring.values(1, "k")], [None, None], "the reads fail");
    ring.open(2);
    ring.run(10_000);
    assert!(!ring.host(1).view().is_refilling());
    assert_eq!(ring.values(1, "k"), Some(vec!["milk".into()]));
}

#[test]
fn a_key_that_no_replica_has_is_not_found_during_a_refill() {
    let mut ring = Loopback::configured(&ABC, r#"{ "r": 3 }"#);
    wipe(&mut ring, 1);
    run_until_refilling(&mut ring, 1);
    assert_eq!(ring.values(1, "missing"), Some(vec![]));
}

#[test]
fn a_stale_tombstone_and_a_refilling_replica_do_not_hide_a_newer_value() {
    let mut ring = Loopback::configured(&ABC, FEW_PARTITIONS);
    let context = ring.store(0, "k", "old", Clock::default());
    ring.delete(0, "k", context);
    ring.run(50);
    ring.kill(0);
    ring.update(1, "k", "new");
    ring.kill(2);
    wipe(&mut ring, 1);
    ring.open(0);
    run_until_refilling(&mut ring, 1);
    assert_eq!([ring.values(0, "k"), ring.values(1, "k")], [None, None], "the reads fail");
    ring.open(2);
    ring.run(10_000);
    assert_eq!(ring.values(1, "k"), Some(vec!["new".into()]));
}
