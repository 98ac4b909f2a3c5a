//! Removals that operators request at the same time.

use super::*;
use crate::data::view::View;
use crate::wire::removal::RemovalMessage;
use crate::wire::{Body, Frame};

fn remove(ring: &mut Ring, via: usize, node: usize) {
    let now = ring.clock();
    ring.host(via).queue_removal(now, id(node)).expect("the removal begins");
}

/// Returns the node that goes first, and the node that goes last.
fn by_priority(count: usize) -> (usize, usize) {
    let mut all: Vec<usize> = (0..count).collect();
    all.sort_by_key(|&at| id(at));
    (all[0], all[count - 1])
}

#[test]
fn concurrent_removals_through_any_nodes_leave_exactly_a_quorum() {
    for seed in 0..100 {
        let mut ring = Ring::founded(5, seed);
        let mut begun = 0;
        for node in 0..5 {
            let (via, now) = (ring.rng.index(5), ring.clock());
            begun += usize::from(ring.host(via).queue_removal(now, id(node)).is_ok());
            let pause = ring.rng.index(if seed % 2 == 0 { 2 } else { 15 });
            ring.run(pause as u64);
        }
        ring.run(300);
        let removed = ring.removals.iter().filter(|result| result.is_ok()).count();
        assert_eq!(ring.removals.len(), begun, "seed {seed}: none waits for a timeout");
        let is_sent_on = begun < 5 || ring.removals.contains(&Err(RemovalError::NotAMember));
        assert!(removed == 3 || removed < 3 && is_sent_on, "seed {seed}: {:?}", ring.removals);
    }
}

#[test]
fn a_dead_node_is_removed_before_it_is_suspected() {
    let mut ring = Ring::founded(3, 1);
    ring.hosts[2] = None;
    remove(&mut ring, 0, 2);
    remove(&mut ring, 0, 2);
    remove(&mut ring, 0, 1);
    ring.run(2_900);
    assert_eq!(ring.removals, []);
    ring.run(200);
    assert_eq!(ring.removals, [Ok(()), Ok(()), Err(RemovalError::BelowQuorum)]);
}

#[test]
fn a_removal_names_the_host_that_went_first_and_never_finished() {
    let (mut ring, (first, last)) = (Ring::founded(3, 1), by_priority(3));
    ring.hosts[3 - first - last] = None;
    remove(&mut ring, first, last);
    remove(&mut ring, last, first);
    ring.run(100);
    ring.hosts[first] = None;
    ring.run(10_000);
    assert_eq!(ring.removals, [Err(RemovalError::WaitsFor(id(first)))]);
}

#[test]
fn a_host_limits_its_removals() {
    let mut ring = Ring::founded(3, 1);
    (0..16).for_each(|_| remove(&mut ring, 0, 2));
    let now = ring.clock();
    assert_eq!(ring.host(0).remove(now, id(2)), Err(RemovalError::Busy));
}

#[test]
fn a_removal_waits_for_a_host_that_began_first_and_is_slow() {
    let (mut ring, (first, last)) = (Ring::founded(3, 1), by_priority(3));
    let dead = 3 - first - last;
    ring.hosts[dead] = None;
    // The request of `first` is granted before `last` begins, so only a deferral tells `last`.
    remove(&mut ring, first, dead);
    ring.run(100);
    remove(&mut ring, last, first);
    ring.run(100);
    ring.hosts[first] = None;
    ring.run(10_000);
    assert_eq!(ring.removals, [Err(RemovalError::WaitsFor(id(first)))]);
}

#[test]
fn removals_keep_a_quorum_whichever_frames_are_lost() {
    let mut removed = 0;
    for seed in 0..60 {
        let count = 3 + seed as usize % 3;
        let mut ring = Ring::founded(count, seed);
        ring.loss = [0, 30][ring.rng.index(2)];
        for _ in 0..6 {
            let pairs = (0..count).flat_map(|a| (0..a).map(move |b| (id(a), id(b))));
            let cut: Vec<_> = pairs.filter(|_| ring.rng.index(3) == 0).collect();
            ring.blocked = cut.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect();
            for _ in 0..3 {
                let (via, node, now) = (ring.rng.index(count), ring.rng.index(count), ring.clock());
                ring.host(via).queue_removal(now, id(node)).ok();
            }
            let pause = ring.rng.index(4_000);
            ring.run(pause as u64);
        }
        let is_member = |&node: &usize| {
            ring.hosts.iter().flatten().all(|host| host.view().membership().has_joined(id(node)))
        };
        let remaining = (0..count).filter(is_member).count();
        assert!(remaining >= 2, "seed {seed}: {:?}", ring.removals);
        removed += count - remaining;
    }
    assert!(removed >= 60, "only {removed} removals succeeded");
}

#[test]
fn a_removal_succeeds_although_its_first_requests_are_lost() {
    let mut ring = Ring::founded(3, 1);
    ring.loss = 100;
    remove(&mut ring, 0, 2);
    ring.run(500);
    ring.loss = 0;
    ring.run(2_000);
    assert_eq!(ring.removals, [Ok(())]);
}

#[test]
fn half_of_the_members_cannot_remove_one() {
    let mut ring = Ring::founded(4, 1);
    (ring.hosts[2], ring.hosts[3]) = (None, None);
    remove(&mut ring, 0, 3);
    ring.run(3_100);
    assert_eq!(ring.removals, [Err(RemovalError::NoMajority { responded: 2, members: 4 })]);
}

#[test]
fn a_host_whose_report_of_the_end_was_lost_does_not_block_later_removals() {
    let mut ring = Ring::founded(5, 1);
    remove(&mut ring, 0, 4);
    ring.run(1);
    ring.blocked = (1..5).map(|to| (id(0), id(to))).collect();
    ring.run(100);
    ring.blocked.clear();
    ring.run(3_000);
    ring.hosts[0] = None;
    remove(&mut ring, 1, 0);
    ring.run(3_100);
    assert_eq!(ring.removals, [Ok(()), Ok(())]);
}

#[test]
fn a_node_that_resists_removal_leaves_only_by_itself() {
    let mut ring = Ring::founded(4, 1);
    ring.host(0).resist_removal();
    for (via, stays) in [(1, true), (2, true), (0, false)] {
        let now = ring.clock();
        ring.host(via).leave(now, id(0));
        ring.run(8_000);
        assert!((0..4).all(|at| ring.host(at).view().membership().has_joined(id(0)) == stays));
    }
}

#[test]
fn three_of_five_members_can_remove_one() {
    let mut ring = Ring::founded(5, 1);
    (ring.hosts[3], ring.hosts[4]) = (None, None);
    remove(&mut ring, 0, 4);
    ring.run(3_100);
    assert_eq!(ring.removals, [Ok(())]);
}

/// Plays the other members of a ring of three, for a host that has begun to remove one of them.
struct Others {
    ring: Ring,
    me: usize,
    /// It has a lower priority than the host.
    other: usize,
    round: u32,
}

impl Others {
    fn new() -> Others {
        let (mut ring, (me, other)) = (Ring::founded(3, 1), by_priority(3));
        (ring.hosts[other], ring.hosts[3 - me - other]) = (None, None);
        remove(&mut ring, me, 3 - me - other);
        let mut others = Others { ring, me, other, round: 0 };
        let [RemovalMessage::Request { round }] = others.received()[..] else { panic!() };
        Others { round, ..others }
    }

    fn frame(&self, message: &RemovalMessage) -> Vec<u8> {
        let Start { ring, secret, .. } = options(self.me, Founding::Found);
        let (ring, body) = (wire::RingId::of(&ring, &secret), Body::Removal(message.clone()));
        let mut packet = Vec::new();
        wire::encode(&Frame { ring, from: id(self.other), to: id(self.me), body }, &mut packet)
            .unwrap();
        packet
    }

    fn send(&mut self, message: RemovalMessage) -> Vec<RemovalMessage> {
        let (frame, now) = (self.frame(&message), self.ring.clock());
        self.ring.host(self.me).receive(now, &frame);
        self.received()
    }

    /// Returns the removal messages that the host sends to `other` in the next millisecond.
    fn received(&mut self) -> Vec<RemovalMessage> {
        self.ring.in_flight.clear();
        self.ring.run(1);
        let own = self.ring.in_flight.iter().filter(|(_, to, _)| *to == id(self.other));
        let removal = |frame: &[u8]| match wire::decode(frame).unwrap().0.body {
            Body::Removal(message) => Some(message),
            _ => None,
        };
        own.filter_map(|(.., frame)| removal(frame)).collect()
    }

    fn view(&mut self) -> Rc<View> {
        self.ring.host(self.me).view().membership().clone()
    }
}

#[test]
fn a_grant_or_deferral_counts_only_in_its_own_round() {
    let alone = Err(RemovalError::NoMajority { responded: 1, members: 3 });
    for (is_grant, age) in [(true, 0), (true, 1), (false, 0), (false, 1)] {
        let mut others = Others::new();
        let (round, view) = (others.round.wrapping_sub(age), others.view());
        others.send(match is_grant {
            true => RemovalMessage::Grant { round, view, permitted: Default::default() },
            false => RemovalMessage::Defer { round },
        });
        others.ring.run(12_000);
        let expected = match (is_grant, age) {
            (true, 0) => Ok(()),
            (false, 0) => Err(RemovalError::WaitsFor(id(others.other))),
            _ => alone.clone(),
        };
        assert_eq!(others.ring.removals, [expected]);
    }
}

#[test]
fn a_host_reports_the_end_of_its_removals_only_after_it() {
    let mut others = Others::new();
    let (round, view) = (others.round, others.view());
    assert!(others.send(RemovalMessage::Query { round }).is_empty());
    let end = RemovalMessage::End { round: 9, view };
    assert!(matches!(others.send(end.clone())[..], [RemovalMessage::Request { .. }]));
    others.ring.run(4_000);
    assert!(matches!(
        others.send(RemovalMessage::Query { round })[..],
        [RemovalMessage::End { .. }]
    ));
    assert!(others.send(end).is_empty(), "it needs no permission any more");
}

#[test]
fn a_host_asks_about_a_removal_that_it_permitted_until_that_host_has_left() {
    let mut others = Others::new();
    others.ring.run(4_000);
    others.send(RemovalMessage::Request { round: 5 });
    let is_asked = |others: &mut Others| (0..2_000).any(|_| !others.received().is_empty());
    assert!(is_asked(&mut others));
    let now = others.ring.clock();
    others.ring.host(others.me).leave(now, id(others.other));
    assert!(!is_asked(&mut others));
}
