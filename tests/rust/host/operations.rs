//! Stored settings, new addresses, a mistaken founder, and scans of the whole ring.

use dynamo_playground::base::time::Span;
use dynamo_playground::data::version::Clock;
use dynamo_playground::host::{BadStart, Founding, Host, ScanError, ScanQuery};
use dynamo_playground::protocol::message::Replication;
use dynamo_playground::wire::journal;

use super::loopback::{Loopback, start, start_with};
use super::restore::{run_until_refilling, wipe};

#[test]
fn a_journal_stores_n_r_and_w_and_refuses_another_n_or_partitioning() {
    let mut ring = Loopback::configured(&["A", "B"], r#"{ "n": 2, "r": 1 }"#);
    let (bytes, now) = (ring.journal(1).clone(), ring.clock());
    assert_eq!(journal::replication(&bytes), Some(Replication { n: 2, r: 1, w: 2 }));
    let open = |config| Host::open(start_with("demo", "B", Founding::Wait, config), &bytes, now, 1);
    assert_eq!(open(r#"{ "n": 3 }"#).err(), Some(BadStart::OtherN { found: 3, stored: 2 }));
    let other = r#"{ "n": 2, "partitioning": { "strategy": 3, "partitions": 16 } }"#;
    assert_eq!(open(other).err(), Some(BadStart::OtherPartitioning));
    let released = include_bytes!("../../fixtures/released/journals/node-B.journal");
    assert_eq!(journal::replication(released), Some(Replication { n: 3, r: 2, w: 2 }));
}

#[test]
fn a_host_refuses_the_papers_profile_and_says_what_to_use() {
    let now = Loopback::of(Vec::new(), 1).clock();
    let mut options = start("A", Founding::Found);
    options.config = dynamo_playground::Config::default().into();
    let error = Host::open(options, &[], now, 1).unwrap_err().to_string();
    assert!(error.contains("Profile::Production.config()"), "{error}");
}

#[test]
fn a_node_that_has_not_joined_may_try_another_n() {
    let mut ring = Loopback::of(vec![(start("B", Founding::Wait), Vec::new())], 1);
    ring.run(100);
    assert_eq!(journal::replication(ring.journal(0)), None);
    *ring.options(0) = start_with("demo", "B", Founding::Wait, r#"{ "n": 2 }"#);
    ring.restart(0);
    assert_eq!(ring.host(0).view().membership().n(), 2);
}

#[test]
fn a_new_address_spreads_even_from_an_old_journal_and_does_not_undo_a_removal() {
    let mut ring = Loopback::configured(&["A", "B", "C", "D"], "{}");
    let (id, copy) = (ring.host(1).id(), ring.journal(1).clone());
    for address in ["ws://c", "ws://b", "ws://a"] {
        ring.kill(1);
        *ring.journal(1) = copy.clone();
        ring.options(1).address = address.into();
        ring.open(1);
        ring.run(10_000);
        assert_eq!(&*ring.host(2).view().membership().member(id).unwrap().address, address);
    }
    let now = ring.clock();
    ring.host(0).leave(now, id);
    for address in ["ws://x", "ws://y"] {
        ring.options(1).address = address.into();
        ring.restart(1);
        ring.run(10);
    }
    ring.run(10_000);
    assert!((0..4).all(|at| !ring.host(at).view().membership().has_joined(id)));
}

#[test]
fn a_mistaken_founder_joins_only_if_it_is_empty() {
    for is_empty in [true, false] {
        let founder = |name| (start_with("demo", name, Founding::Found, r#"{ "n": 1 }"#), vec![]);
        let mut ring = Loopback::of(vec![founder("A"), founder("D")], 1);
        let keys = ring.fill(30);
        if !is_empty {
            ring.update(1, "own", "data");
        }
        let (now, via) = (ring.clock(), ring.host(0).id());
        ring.host(1).join(now, via);
        for key in &keys {
            assert_eq!(ring.values(0, key), Some(vec![key.clone()]));
        }
        let members = [0, 1].map(|at| ring.host(at).view().members().len());
        assert_eq!(members, if is_empty { [2, 2] } else { [1, 1] });
    }
}

/// Lists the ring through A. Returns the sorted keys, each once per sibling.
fn scan(ring: &mut Loopback, limit: u32, allow_down: bool) -> Result<Vec<String>, ScanError> {
    let (mut keys, mut after) = (Vec::new(), None);
    loop {
        let now = ring.clock();
        ring.host(0).scan(now, ScanQuery { after, limit, allow_down, connected: Vec::new() })?;
        let poll = |_| {
            ring.run(20);
            let now = ring.clock();
            ring.host(0).next_page(now)
        };
        let page = (0..300).find_map(poll).expect("a scan ends").1?;
        assert!(page.records.len() <= limit as usize);
        for (key, record) in &page.records {
            let key = String::from_utf8_lossy(key.bytes()).into_owned();
            keys.extend(vec![key; record.versions().len()]);
        }
        after = page.next;
        if after.is_none() {
            keys.sort();
            return Ok(keys);
        }
    }
}

#[test]
fn a_scan_lists_every_sibling_once_and_no_deleted_key() {
    let by_token = r#"{ "n": 2, "partitioning": { "strategy": 1, "tokens_per_node": 2 } }"#;
    for config in [r#"{ "n": 2 }"#, by_token] {
        let mut ring = Loopback::configured(&["A", "B", "C", "D"], config);
        let mut keys = ring.fill(60);
        let deleted = keys.remove(0);
        let context = ring.context(0, &deleted);
        ring.delete(0, &deleted, context);
        keys.extend_from_within(..4);
        for key in &keys[..4] {
            ring.store(1, key, &"large".repeat(60_000), Clock::default());
        }
        keys.sort();
        for limit in [1, 7, 1_000] {
            assert_eq!(scan(&mut ring, limit, false).as_ref(), Ok(&keys));
        }
    }
}

#[test]
fn a_scan_includes_writes_that_exist_only_as_hinted_replicas() {
    let mut ring = Loopback::configured(&["A", "B"], r#"{ "n": 1, "hinted_handoff": false }"#);
    ring.kill(1);
    ring.run(15_000);
    let keys = ring.fill(20);
    ring.open(1);
    ring.run(3_000);
    assert!(!ring.host(0).view().hints().is_empty());
    assert_eq!(scan(&mut ring, 3, false), Ok(keys));
}

#[test]
fn a_scan_fails_if_it_may_be_incomplete() {
    let mut ring = Loopback::configured(&["A", "B", "C"], r#"{ "n": 2 }"#);
    let (keys, c) = (ring.fill(30), ring.host(2).id());
    ring.kill(2);
    assert_eq!(scan(&mut ring, 100, false), Err(ScanError::Down(vec![c])));
    assert_eq!(scan(&mut ring, 100, true), Ok(keys));
    ring.kill(1);
    assert!(matches!(scan(&mut ring, 100, true), Err(ScanError::NoReplica(_))));
}

#[test]
fn a_scan_fails_while_members_have_different_views() {
    let mut ring = Loopback::configured(&["A", "B", "C"], r#"{ "n": 2 }"#);
    let (keys, c, now) = (ring.fill(30), ring.host(2).id(), ring.clock());
    ring.host(0).leave(now, c);
    assert_eq!(scan(&mut ring, 100, false), Err(ScanError::Rebalancing));
    ring.run(15_000);
    assert_eq!(scan(&mut ring, 100, false), Ok(keys));
}

#[test]
fn a_scan_does_not_count_a_refilling_member_as_a_replica() {
    let mut ring = Loopback::configured(&["A", "B", "C"], r#"{ "n": 2 }"#);
    let c = ring.host(2).id();
    ring.kill(2);
    wipe(&mut ring, 1);
    run_until_refilling(&mut ring, 1);
    ring.run(15_000);
    assert_eq!(scan(&mut ring, 100, true), Err(ScanError::NoReplica(vec![c])));
}

#[test]
fn a_scan_waits_five_seconds_for_a_member_that_is_not_suspected_yet() {
    let mut ring = Loopback::configured(&["A", "B", "C"], r#"{ "n": 2 }"#);
    ring.kill(2);
    let mut now = ring.clock();
    let query = ScanQuery { after: None, limit: 1, allow_down: true, connected: Vec::new() };
    ring.host(0).scan(now, query).expect("the scan begins");
    ring.run(100);
    let is_over = [4_999, 1].map(|ms| {
        now.monotonic += Span::from_ms(ms);
        ring.host(0).next_page(now).is_some()
    });
    assert_eq!(is_over, [false, true]);
}

#[test]
fn a_page_holds_at_most_256_kib_of_keys_and_records() {
    let first_page = |value_bytes: usize| {
        let mut ring = Loopback::configured(&["A"], r#"{ "n": 1 }"#);
        for key in ["k1", "k2", "k3"] {
            ring.store(0, key, &"x".repeat(value_bytes), Clock::default());
        }
        let now = ring.clock();
        let query = ScanQuery { after: None, limit: 9, allow_down: false, connected: Vec::new() };
        ring.host(0).scan(now, query).expect("the scan begins");
        ring.host(0).next_page(now).and_then(|(_, page)| page.ok()).expect("a page").records
    };
    let overhead = first_page(0)[0].1.bytes() + "k1".len();
    let half = (128 << 10) - overhead;
    assert_eq!([0, half, half + 1].map(|bytes| first_page(bytes).len()), [3, 2, 1]);
}
