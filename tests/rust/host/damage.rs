//! A disk changes what was durable. That is no torn end: the node has answered on its strength.

use dynamo_playground::host::{Founding, Host};

use super::is_accepted;
use super::loopback::{Loopback, start};

const KEYS: [&str; 3] = ["ann", "bob", "cyd"];
const HEADER_BYTES: usize = 28;

/// A ring in which one node has put a value under each key, and was killed.
fn ring_without(victim: usize) -> Loopback {
    let mut ring = Loopback::ring(&["A", "B", "C"], 21);
    for key in KEYS {
        let put = ring.put(victim, key, &format!("milk for {key}"));
        ring.run(100);
        assert!(is_accepted(ring.reply(victim, put)));
    }
    ring.kill(victim);
    ring
}

fn place_of(text: &str, journal: &[u8]) -> usize {
    journal.windows(text.len()).position(|bytes| bytes == text.as_bytes()).expect("it is there")
}

fn held(host: &Host) -> usize {
    host.view().store().records().count()
}

#[test]
fn a_turned_bit_costs_one_record_and_the_counter_in_it_is_not_used_again() {
    let mut ring = ring_without(0);
    let at = place_of("milk for ann", ring.journal(0));
    ring.journal(0)[at] ^= 1;
    ring.open(0);
    assert_eq!(held(ring.host(0)), 2, "what stands behind the damage is read");
    // Before it has written anything: the next start must find the damage too.
    ring.kill(0);
    ring.open(0);
    let put = ring.put(0, "ann", "eggs");
    ring.run(200);
    assert!(is_accepted(ring.reply(0, put)));
    let mut values = ring.values(1, "ann").expect("a get is answered");
    values.sort();
    assert_eq!(values, ["eggs", "milk for ann"]);
    ring.kill(0);
    ring.open(0);
    assert_eq!((ring.host(0).damaged_at(), held(ring.host(0))), (None, 3));
}

#[test]
fn every_changed_byte_is_damage_and_no_torn_end_is() {
    let mut ring = ring_without(0);
    ring.open(0);
    ring.run(10);
    let actor = ring.host(0).view().identity().actor;
    let (journal, now) = (ring.journal(0).clone(), ring.clock());
    let open = |bytes: &[u8]| Host::open(start("A", Founding::Found), bytes, now, 1).unwrap();
    for at in place_of("milk for ann", &journal)..journal.len() {
        let torn = open(&journal[..at]);
        assert_eq!((torn.damaged_at(), torn.view().is_refilling()), (None, false), "cut at {at}");
        let mut changed = journal.clone();
        changed[at] ^= 0x10;
        let damaged = open(&changed);
        assert!(damaged.damaged_at().is_some_and(|found| found <= at), "changed at {at}");
        assert_ne!(damaged.view().identity().actor, actor, "changed at {at}");
        assert!(damaged.view().is_refilling(), "changed at {at}");
    }
    // The power went when the file had its new length, and not yet its new bytes.
    let zeros = open(&[&journal[..], &[0; 4096]].concat());
    assert_eq!((zeros.damaged_at(), zeros.kept()), (None, journal.len()));
}

#[test]
fn wherever_a_sector_is_lost_the_ring_brings_back_what_it_held() {
    for (victim, eighths) in (0..2).flat_map(|victim| (0..8).map(move |n| (victim, n))) {
        let mut ring = ring_without(victim);
        let journal = ring.journal(victim);
        let at = HEADER_BYTES + (journal.len() - HEADER_BYTES - 600) * eighths / 7;
        journal[at..at + 512].fill(0);
        ring.open(victim);
        assert!(ring.host(victim).damaged_at().is_some(), "{victim} at {at}");
        ring.run(40_000);
        for node in 0..3 {
            let host = ring.host(node);
            assert_eq!((host.view().members().len(), held(host)), (3, 3), "{victim} at {at}");
        }
    }
}
