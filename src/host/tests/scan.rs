//! What a scan lists of deleted keys, and of former members.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::host::{Page, ScanError, ScanQuery};
use crate::protocol::message::{Op, Put};

fn write(ring: &mut Ring, at: usize, key: &Key, content: Content) {
    let (key, content) = (key.clone(), content.into());
    let put = Put { key, content, context: Clock::default(), reader: None, w: Some(1) };
    let now = ring.clock();
    ring.host(at).request(now, Op::Put(put.into()));
}

/// Lists the ring through A.
fn pages(ring: &mut Ring, mut query: ScanQuery) -> Result<Vec<Page>, ScanError> {
    let mut pages = Vec::new();
    loop {
        let now = ring.clock();
        ring.host(0).scan(now, query.clone())?;
        let poll = |_| {
            ring.run(25);
            let now = ring.clock();
            ring.host(0).next_page(now)
        };
        let page = (0..300).find_map(poll).expect("a scan ends").1?;
        query.after.clone_from(&page.next);
        pages.push(page);
        if query.after.is_none() {
            return Ok(pages);
        }
    }
}

fn query(limit: u32, connected: &[usize]) -> ScanQuery {
    let connected = connected.iter().copied().map(id).collect();
    ScanQuery { after: None, limit, allow_down: false, connected }
}

fn values(pages: &[Page]) -> Vec<Key> {
    pages.iter().flat_map(|page| &page.records).map(|(key, _)| key.clone()).collect()
}

#[test]
fn deleted_keys_are_listed_apart_and_do_not_count_toward_the_limit() {
    let mut ring = Ring::founded(4, 1);
    ring.run(100);
    let mut keys: Vec<Key> = (0..1_500_u16).map(|i| Key::new(&i.to_be_bytes())).collect();
    keys.sort();
    let live: Vec<Key> = [3, 4, 5, 1_200, 1_490].map(|at| keys[at].clone()).into();
    let deleted: Vec<Key> = keys.into_iter().filter(|key| !live.contains(key)).collect();
    live.iter().for_each(|key| write(&mut ring, 0, key, Content::default()));
    deleted.iter().for_each(|key| write(&mut ring, 0, key, Content::tombstone()));
    ring.run(200);
    for limit in [1, 2, 999, 1_000] {
        let pages = pages(&mut ring, query(limit, &[])).unwrap();
        assert_eq!(values(&pages), live);
        assert!(pages.iter().flat_map(|page| &page.tombstones).eq(&deleted));
        assert!(pages.iter().all(|page| page.records.len() <= limit as usize));
        assert!(pages.iter().all(|page| page.records.len() + page.tombstones.len() <= 1_000));
        assert!(pages.len() <= 2 * live.len(), "{} pages with limit {limit}", pages.len());
    }
}

/// Returns a ring from which D was removed while it was down, and a key that only D has. D runs
/// again, but the members are full, and refuse the key.
fn ring_with_former_member() -> (Ring, Key) {
    let mut ring = Ring::founded(4, 1);
    ring.run(100);
    let mut keys = (0..=u8::MAX).map(|byte| Key::new(&[byte]));
    let key = keys.find(|key| ring.host(0).replicas_of(key).contains(&id(3))).unwrap();
    ring.blocked = (0..3).map(|at| (id(3), id(at))).collect();
    write(&mut ring, 3, &key, Content::default());
    ring.run(100);
    let former = ring.hosts[3].take();
    ring.run(12_000);
    let now = ring.clock();
    ring.host(0).leave(now, id(3));
    ring.run(10_000);
    assert_eq!(ring.host(0).view().membership().roster().len(), 3);
    (0..3).for_each(|at| ring.host(at).disk(true));
    ring.blocked.clear();
    ring.hosts[3] = former;
    ring.run(5_000);
    (ring, key)
}

#[test]
fn a_former_member_is_asked_if_it_is_connected() {
    let (mut ring, key) = ring_with_former_member();
    assert_eq!(values(&pages(&mut ring, query(9, &[1, 2])).unwrap()), []);
    // E is connected too, but has never been a member.
    assert_eq!(values(&pages(&mut ring, query(9, &[1, 2, 3, 4])).unwrap()), [key]);
}

#[test]
fn a_connected_former_member_that_is_silent_counts_as_down() {
    let (mut ring, _) = ring_with_former_member();
    ring.hosts[3] = None;
    assert_eq!(pages(&mut ring, query(9, &[3])), Err(ScanError::Down(vec![id(3)])));
    let skipping = ScanQuery { allow_down: true, ..query(9, &[3]) };
    assert_eq!(pages(&mut ring, skipping).unwrap()[0].skipped, [id(3)]);
}

#[test]
fn a_former_member_that_has_lost_its_disk_does_not_stop_a_scan() {
    let (mut ring, _) = ring_with_former_member();
    ring.start(3, Founding::Wait, 0);
    assert_eq!(values(&pages(&mut ring, query(9, &[3])).unwrap()), []);
}
