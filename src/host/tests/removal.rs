//! Removals that operators request at the same time.

use super::*;

fn remove(ring: &mut Ring, via: usize, node: usize) {
    let now = ring.clock();
    ring.host(via).remove(now, id(node)).expect("the removal begins");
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
            begun += usize::from(ring.host(via).remove(now, id(node)).is_ok());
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
                ring.host(via).remove(now, id(node)).ok();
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
