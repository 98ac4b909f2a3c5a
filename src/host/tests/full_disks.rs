//! A put with a long timeout fails as soon as full nodes have refused it, and names them.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::protocol::message::{Op, Put};

/// Sends a put through A that may wait for eight seconds.
fn put(ring: &mut Ring, key: Key) -> u64 {
    let content = Content::default().into();
    let put = Put { key, content, context: Clock::default(), reader: None, w: None };
    let now = ring.clock();
    ring.host(0).request_within(now, Op::Put(put.into()), Span::from_ms(8_000))
}

fn ring_with_full(count: usize, full: &[usize]) -> (Ring, FailureCause) {
    let mut ring = Ring::founded(count, 1);
    full.iter().for_each(|&at| ring.host(at).disk(true));
    ring.run(2_000);
    let cause = FailureCause::FullDisks(ring.host(0).full_nodes());
    (ring, cause)
}

#[test]
fn refusals_that_come_after_the_replica_timeout_end_a_put() {
    let (mut ring, cause) = ring_with_full(3, &[1, 2]);
    put(&mut ring, Key::new(b"k"));
    ring.run(1);
    ring.in_flight.iter_mut().for_each(|(at, ..)| *at += Span::from_ms(700));
    ring.run(800);
    assert!(matches!(ring.replies[..], [Reply::Failed(_)]));
    assert_eq!(ring.causes, [cause]);
}

#[test]
fn a_full_coordinator_does_not_wait_for_itself_as_a_fallback_node() {
    let (mut ring, cause) = ring_with_full(4, &[0, 1, 2, 3]);
    let mut keys = (0..=u8::MAX).map(|byte| Key::new(&[byte]));
    let key = keys.find(|key| !ring.host(0).replicas_of(key).contains(&id(0))).unwrap();
    put(&mut ring, key);
    ring.run(100);
    assert!(matches!(&ring.replies[..], [Reply::Failed(failure)] if failure.is_definite()));
    assert_eq!(ring.causes, [cause]);
}

#[test]
fn a_write_that_waits_for_a_silent_replica_names_the_full_one() {
    let (mut ring, cause) = ring_with_full(3, &[1]);
    ring.hosts[2] = None;
    let request = put(&mut ring, Key::new(b"k"));
    ring.run(100);
    assert!(ring.replies.is_empty());
    ring.host(0).explain_pending_write(request);
    assert_eq!(ring.host(0).failure_cause(request), Some(&cause));
}
