//! What a host decides about the requests of clients and operators.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::protocol::message::{Failure, FailureReason, Op, Put};

/// Returns a ring of five, and a key whose replicas are A, B and C.
fn ring_and_key() -> (Ring, Key) {
    let mut ring = Ring::founded(5, 1);
    ring.run(100);
    let mut keys = (0..=u8::MAX).map(|byte| Key::new(&[byte]));
    let key = keys.find(|key| ring.host(0).replicas_of(key) == [0, 1, 2].map(id)).unwrap();
    (ring, key)
}

/// Sends a request to E, and returns the cause of its failure.
fn cause(ring: &mut Ring, op: Op) -> Option<FailureCause> {
    let now = ring.clock();
    ring.host(4).request(now, op);
    ring.run(1_100);
    let has_failed = matches!(ring.replies.pop().unwrap(), Reply::Failed(_));
    assert_eq!(has_failed, !ring.causes.is_empty());
    ring.causes.pop()
}

fn get(key: &Key, r: u32) -> Op {
    Op::Get { key: key.clone(), r: Some(r) }
}

/// Lets a node greet E with E's settings, or with others.
fn greet(ring: &mut Ring, from: usize, agrees: bool) {
    let mut hello = ring.host(from).hello();
    hello.settings ^= u64::from(!agrees);
    assert_eq!(ring.host(4).greet(&hello.encode()).is_ok(), agrees);
}

#[test]
fn conflicts_first_cast_doubt_on_not_found_and_then_stop_the_node() {
    let (mut ring, key) = ring_and_key();
    greet(&mut ring, 0, false);
    assert_eq!(cause(&mut ring, get(&key, 2)), None);
    greet(&mut ring, 1, false);
    let doubt = cause(&mut ring, get(&key, 2));
    assert!(matches!(doubt, Some(FailureCause::ConflictingReplicas(all)) if all.len() == 2));
    greet(&mut ring, 3, false);
    assert!(matches!(cause(&mut ring, Op::View), Some(FailureCause::CutOff(_))));
    greet(&mut ring, 0, true);
    assert_eq!(cause(&mut ring, get(&key, 2)), None);
    ring.run(9_000);
    assert_eq!(ring.host(4).conflicts().count(), 0);
}

#[test]
fn a_node_is_cut_off_by_exactly_half_of_the_running_members() {
    let (mut ring, _) = ring_and_key();
    ring.hosts[3] = None;
    ring.run(15_000);
    for (node, is_cut_off) in [(0, false), (1, true)] {
        let now = ring.clock();
        ring.host(4).on_conflict(now, id(node), "any words");
        assert_eq!(ring.host(4).is_cut_off(), is_cut_off);
    }
}

#[test]
fn not_found_fails_if_a_fallback_node_made_up_for_a_congested_replica() {
    let (mut ring, key) = ring_and_key();
    (ring.hosts[0], ring.hosts[1]) = (None, None);
    ring.run(15_000);
    for (congested, r, fails) in [(1, 2, true), (1, 1, false), (2, 2, false)] {
        ring.host(4).set_congested(vec![id(congested)]);
        let expected = fails.then(|| FailureCause::CongestedReplicas(vec![id(1)]));
        assert_eq!(cause(&mut ring, get(&key, r)), expected);
    }
}

#[test]
fn a_failed_write_names_the_full_disks_of_its_replicas_only() {
    let (mut ring, key) = ring_and_key();
    [0, 1, 3].into_iter().for_each(|node| ring.host(node).disk(true));
    ring.run(2_000);
    let (content, context) = (Content::default().into(), Clock::default());
    let put = Put { key, content, context, reader: None, w: Some(3) };
    let full = vec![id(0).min(id(1)), id(0).max(id(1))];
    assert_eq!(cause(&mut ring, Op::Put(put.into())), Some(FailureCause::FullDisks(full)));
}

#[test]
fn a_node_refuses_deletes_until_the_batch_that_found_no_room_is_durable() {
    let (mut ring, key) = ring_and_key();
    let put = |content: Content, context: &Clock| {
        let (key, content, context) = (key.clone(), content.into(), context.clone());
        Op::Put(Put { key, content, context, reader: None, w: Some(1) }.into())
    };
    let ask_a = |ring: &mut Ring, op: Op| {
        let now = ring.clock();
        ring.host(0).request(now, op);
        ring.run(100);
        ring.replies.pop().unwrap()
    };
    let Reply::Put { context, .. } = ask_a(&mut ring, put(Content::default(), &Clock::default()))
    else {
        panic!("the first put has failed");
    };
    let now = ring.clock();
    ring.host(0).request(now, put(Content::default(), &context.clock));
    let stuck = ring.host(0).next_append().unwrap();
    assert!(ring.host(0).suspend_writes(now));

    let Reply::Got { context, .. } = ask_a(&mut ring, get(&key, 3)) else {
        panic!("a read-only node must serve reads");
    };
    let delete = || put(Content::tombstone(), &context.clock);
    let reply = ask_a(&mut ring, delete());
    let is_refused =
        matches!(reply, Reply::Failed(Failure { reason: FailureReason::DiskFull, .. }));
    assert!(is_refused, "{reply:?}");
    assert!(matches!(ask_a(&mut ring, get(&key, 3)), Reply::Got { siblings: Some(_), .. }));

    ring.host(0).durable(stuck.batch);
    assert!(matches!(ask_a(&mut ring, delete()), Reply::Put { .. }));
}

#[test]
fn a_removal_needs_another_member_and_a_replica_of_every_key() {
    let remove_a = |mut ring: Ring, via: usize| {
        let now = ring.clock();
        ring.host(via).remove(now, id(0)).unwrap();
        let later = Now { monotonic: now.monotonic + Span::from_ms(60_000), ..now };
        assert!(ring.host(via).next_page(later).is_none(), "its scan is no listing");
        ring.run(7_000);
        ring.removals.pop().unwrap()
    };
    assert_eq!(remove_a(Ring::founded(5, 1), 4), Ok(()));
    assert_eq!(remove_a(Ring::founded(1, 1), 0), Err(RemovalError::LastMember));
    let mut ring = Ring::founded(3, 1);
    ring.start(4, Founding::Wait, 0);
    assert_eq!(remove_a(ring, 4), Err(RemovalError::NotJoined));
    let mut ring = Ring::founded(5, 1);
    ring.hosts[..3].fill_with(|| None);
    assert!(matches!(remove_a(ring, 4), Err(RemovalError::NoReplica(down)) if down.len() == 3));
}
