//! What two members tell each other over a new link.

use super::*;
use crate::protocol::message::Message;

/// Returns the frames that a host has to send to another.
fn frames_between(ring: &mut Ring, from: usize, to: usize) -> Vec<Vec<u8>> {
    let host = ring.host(from);
    while let Some(append) = host.next_append() {
        host.durable(append.batch);
    }
    let frames = host.take_ready().frames.into_iter();
    frames.filter(|(receiver, _)| *receiver == id(to)).map(|(_, frame)| frame).collect()
}

fn message_in(frame: &[u8]) -> Message {
    match wire::decode(frame).expect("a valid frame").0.body {
        wire::Body::Node(message) => message,
        other => panic!("{other:?} is no node's message"),
    }
}

/// Links two hosts while the others stand still, and returns all that the two exchange.
fn link(ring: &mut Ring, one: usize, other: usize) -> Vec<Message> {
    let (now, directions) = (ring.clock(), [(one, other), (other, one)]);
    for (from, to) in directions {
        frames_between(ring, from, to);
        ring.host(from).on_linked(now, id(to));
    }
    let mut messages = Vec::new();
    for (from, to) in directions.into_iter().cycle().take(8) {
        for frame in frames_between(ring, from, to) {
            messages.push(message_in(&frame));
            ring.host(to).receive(now, &frame);
        }
    }
    messages
}

/// Returns a ring of five that has run without E, which has just started.
fn with_latecomer() -> Ring {
    let mut ring = Ring::founded(5, 1);
    ring.hosts[4] = None;
    ring.run(3_000);
    ring.start(4, Founding::Found, 5);
    ring
}

#[test]
fn a_new_link_costs_each_side_a_digest_a_probe_and_a_response() {
    let mut ring = with_latecomer();
    let messages = link(&mut ring, 4, 0);
    let is_expected = |message: &&Message| {
        matches!(message, Message::Digest { .. } | Message::Probe { .. } | Message::Probed { .. })
    };
    assert_eq!((messages.len(), messages.iter().filter(is_expected).count()), (6, 6));
    for (at, other) in [(0, 4), (4, 0)] {
        let own = ring.host(other).view().known_age(id(other));
        assert_eq!(ring.host(at).view().known_age(id(other)), own);
        assert!(!ring.host(at).unheard().contains(&id(other)));
    }
}

#[test]
fn a_node_that_has_lost_its_disk_outgrows_its_old_heartbeat_on_its_first_link() {
    let mut ring = Ring::founded(3, 1);
    ring.run(5_000);
    let old = ring.host(0).view().known_age(id(2));
    ring.start(2, Founding::Found, 3);
    link(&mut ring, 2, 0);
    assert!(ring.host(2).view().known_age(id(2)) > old);
}

#[test]
fn a_lost_introduction_is_repeated_but_not_in_the_next_round() {
    let mut ring = with_latecomer();
    let linked_at = ring.clock();
    ring.host(4).on_linked(linked_at, id(0));
    frames_between(&mut ring, 4, 0);
    let probes_in_a_round = [(); 2].map(|()| {
        let mut probes = 0;
        for _ in 0..1_400 {
            ring.now += Span::from_ms(1);
            let now = ring.clock();
            ring.host(4).wake(now);
            let is_probe = |frame: &&Vec<u8>| matches!(message_in(frame), Message::Probe { .. });
            probes += frames_between(&mut ring, 4, 0).iter().filter(is_probe).count();
        }
        probes
    });
    assert_eq!(probes_in_a_round, [0, 1]);
}
