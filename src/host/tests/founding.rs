//! Nodes that found a ring together, and do so again after they have all lost their storage.

use super::*;
use crate::base::blob::Key;
use crate::data::version::{Clock, Content};
use crate::protocol::message::{Op, Put};

fn join(ring: &mut Ring, at: usize) {
    ring.start(at, Founding::Wait, 0);
    let now = ring.clock();
    ring.host(at).join(now, id(0));
}

fn keys() -> impl Iterator<Item = Key> {
    (0..30u8).map(|n| Key::new(&[n]))
}

#[test]
fn wiped_founders_refill_as_soon_as_one_of_them_hears_from_the_old_ring() {
    for was_founded_together in [true, false] {
        let mut ring = Ring::founded(if was_founded_together { 3 } else { 1 }, 1);
        let first = if was_founded_together { 3 } else { 1 };
        (first..4).for_each(|at| join(&mut ring, at));
        ring.run(4_000);
        let now = ring.clock();
        ring.host(0).leave(now, id(2));
        ring.run(4_000);
        for key in keys() {
            let (content, context) = (Content::default().into(), Clock::default());
            let put = Put { key, content, context, reader: None, w: Some(3) };
            let now = ring.clock();
            ring.host(0).request(now, Op::Put(Rc::new(put)));
        }
        ring.run(100);
        let survivor = ring.hosts[3].take();
        (0..3).for_each(|at| ring.start(at, Founding::Found, 3));
        // By now their heartbeats are higher than those that the survivor remembers.
        ring.run(12_000);
        ring.hosts[3] = survivor;
        let view = ring.host(3).view().membership().clone();
        let is_noticed = |_| {
            ring.run(1);
            (0..3).any(|at| ring.host(at).view().membership().has_joined(id(3)))
        };
        assert!((0..5_000).any(is_noticed));
        ring.run(15);
        ring.replies.clear();
        for (at, key) in (0..2).flat_map(|at| keys().map(move |key| (at, key))) {
            let now = ring.clock();
            ring.host(at).request(now, Op::Get { key, r: None });
        }
        ring.run(10_000);
        let is_found = |reply: &&Reply| matches!(reply, Reply::Got { siblings: Some(_), .. });
        assert_eq!(ring.replies.iter().filter(is_found).count(), 60);
        for at in [0, 1, 3] {
            let node = ring.host(at).view();
            assert_eq!((node.store().len(), node.is_refilling()), (30, false));
            assert_eq!(node.membership(), &view);
        }
    }
}

#[test]
fn founders_do_not_refill_when_a_node_joins_their_new_ring() {
    let mut ring = Ring::founded(3, 1);
    ring.run(10);
    join(&mut ring, 3);
    for _ in 0..4_000 {
        ring.run(1);
        assert!((0..3).all(|at| !ring.host(at).view().is_refilling()));
    }
    assert!((0..3).all(|at| ring.host(at).view().members().len() == 4));
}

#[test]
fn a_node_that_is_removed_right_after_its_join_stays_removed() {
    for (delay_ms, via) in [30, 100, 400, 900].into_iter().flat_map(|ms| [(ms, 0), (ms, 3)]) {
        let mut ring = Ring::founded(3, delay_ms);
        join(&mut ring, 3);
        ring.run(delay_ms);
        assert!(ring.host(3).is_member());
        let now = ring.clock();
        ring.host(via).leave(now, id(3));
        ring.run(4_000);
        for at in 0..4 {
            let is_member = ring.host(at).view().membership().has_joined(id(3));
            assert!(!is_member, "removed through {via} after {delay_ms} ms, as {at} sees it");
        }
    }
}

#[test]
fn a_ring_is_founded_again_only_when_every_former_member_has_lost_its_disk() {
    for survives in [true, false] {
        let mut ring = Ring::founded(3, 1);
        join(&mut ring, 3);
        ring.run(4_000);
        let survivor = ring.hosts[3].take();
        let wipe = |ring: &mut Ring, at| {
            ring.start(at, Founding::Wait, 0);
            ring.host(at).set_former_members(unzoned(&NAMES[..4]));
        };
        (0..3).for_each(|at| wipe(&mut ring, at));
        ring.run(10_000);
        assert!((0..3).all(|at| !ring.host(at).is_member()));
        let old = survivor.as_ref().map(|host| host.view().membership().clone());
        match survives {
            true => ring.hosts[3] = survivor,
            false => wipe(&mut ring, 3),
        }
        ring.run(10_000);
        for at in 0..4 {
            let node = ring.host(at).view();
            assert_eq!((node.members().len(), node.is_refilling()), (4, false));
            assert_eq!(Some(node.membership()) == old.as_ref(), survives);
        }
    }
}

#[test]
fn a_node_that_joins_founders_stores_only_its_share() {
    let mut ring = Ring::founded(4, 1);
    join(&mut ring, 4);
    ring.run(4_000);
    let nodes = ring.host(0).view().ring();
    for node in (0..5).map(id) {
        let load = nodes.partitions().filter(|&p| nodes.is_home(p, node)).count();
        assert!((1..=12).contains(&load), "{load} of 16 partitions, where the mean is 9.6");
    }
}

#[test]
fn founders_share_a_ring_only_if_each_gets_a_partition_and_they_are_to_found_it() {
    let founders = unzoned(&NAMES[..3]);
    for (partitions, founding, members) in [
        (4, Founding::Found, 3),
        (3, Founding::Found, 3),
        (2, Founding::Found, 1),
        (4, Founding::Wait, 0),
    ] {
        let start =
            Start { partitioning: Partitioning::Equal { partitions }, ..options(0, founding) };
        let now = Ring::founded(0, 1).clock();
        let host = Host::open_with_founders(start, "", &[], now, 1, &founders, None).unwrap();
        assert_eq!(host.view().membership().joined().count(), members, "{partitions} partitions");
    }
}

#[test]
fn the_first_former_member_founds_a_ring_that_cannot_be_founded_together() {
    let mut ring = Ring::founded(0, 1);
    for at in 0..2 {
        let partitioning = Partitioning::Equal { partitions: 1 };
        let start = Start { partitioning, ..options(at, Founding::Wait) };
        ring.hosts[at] = Some(Host::open(start, &[], ring.clock(), 1).unwrap());
        ring.host(at).set_former_members(unzoned(&["B", "A"]));
    }
    ring.run(2_000);
    assert!(ring.host(0).is_member() && !ring.host(1).is_member());
}

#[test]
fn waiting_nodes_have_no_ring_until_one_of_them_is_told_to_found_it() {
    for founders in [0, 3] {
        let mut ring = Ring::founded(0, 1);
        ring.start(0, Founding::Wait, 0);
        (1..3).for_each(|at| join(&mut ring, at));
        ring.run(20_000);
        assert!((0..3).all(|at| !ring.host(at).has_ring()));
        let now = ring.clock();
        ring.host(0).found(now, &unzoned(&NAMES[..founders])).unwrap();
        // The other founders are told at once. A joiner asks again in its next gossip round.
        ring.run(if founders > 0 { 11 } else { 4_000 });
        assert!((0..3).all(|at| ring.host(at).is_member()), "{founders} founders");
        ring.run(6_000);
        let view = ring.host(0).view().membership().clone();
        for at in 0..3 {
            assert!(!ring.host(at).view().is_refilling());
            let now = ring.clock();
            ring.host(at).found(now, &unzoned(&NAMES)).unwrap();
            assert_eq!(ring.host(at).view().membership(), &view);
        }
    }
}
