//! A node that recovers from a restored or a lost disk.

use super::*;
use crate::data::version::{Actor, Context, Dot};
use crate::node::recovery::prune;
use crate::protocol::message::Branches;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
fn an_exchange_that_began_before_a_refill_does_not_count_toward_it() {
    let mut bench = Bench::with(A, Config { safe_recovery: true, ..Config::default() });
    let answer = |bench: &mut Bench| {
        let Some((peer, Message::Compare { request, .. })) = bench.out.sends.pop() else {
            panic!("the node compares roots");
        };
        let branches = Branches::new().into();
        move |bench: &mut Bench| {
            bench.receive(peer, Message::Differing { request, branches, is_comparable: true });
        }
    };
    let begin_exchange = |bench: &mut Bench| {
        bench.node.anti_entropy_round();
        bench.input(Input::Wakeup);
        answer(bench)
    };
    let finish_earlier = begin_exchange(&mut bench);
    bench.node.begin_refill(&mut bench.out);
    bench.input(Input::Wakeup);
    finish_earlier(&mut bench);
    assert_eq!(bench.node.recovery.refilled_from, Some(vec![]));
    begin_exchange(&mut bench)(&mut bench);
    assert_eq!(bench.node.recovery.refilled_from.map(|peers| peers.len()), Some(1));
}

#[test]
fn counters_skip_to_the_wall_clock_in_microseconds_and_leave_room_to_count() {
    let floor_at = |nanoseconds| {
        let mut node = Bench::of(A).node;
        node.wall = WallTime(nanoseconds);
        node.skip_used_counters();
        node.identity.counter_floor
    };
    assert_eq!([floor_at(5_000_000), floor_at(i64::MAX)], [5_000, Clock::COUNTER_MAX / 2]);
}

#[test]
fn contexts_are_pruned_only_with_safe_recovery_and_dotted_versions() {
    let entries_left = |safe_recovery, versioning| {
        let mut context = Context { key: key_at(A), clock: Clock::default(), reader: None };
        for epoch in 0..40 {
            let dot = Dot { actor: Actor { node: A, epoch }, counter: 1 };
            context.clock.add(dot, WallTime(epoch.into()));
        }
        let config = Config { safe_recovery, versioning, ..Config::default() };
        prune(&config, &mut context, &[], &mut Outbox::default());
        context.clock.entries().len()
    };
    assert_eq!(entries_left(true, Versioning::Dotted), Clock::RETIRED_ACTORS_MAX + 1);
    assert_eq!(entries_left(false, Versioning::Dotted), 40);
    assert_eq!(entries_left(true, Versioning::VectorClock), 40);
}

#[test]
fn a_sole_founder_adopts_only_a_ring_of_its_own_shape_that_lists_it() {
    let view = |owners: [NodeId; 3], n| Rc::new(View::of_owners(&Ring::new(owners.into(), n), n));
    let adopts = |theirs: Rc<View>| {
        let config = Rc::new(Config { safe_recovery: true, ..Config::default() });
        let mut node = Node::new(A, config, Recovered::empty(view([A; 3], 3)), 7);
        node.reconcile_founding(Instant::ZERO, &theirs, &mut Outbox::default());
        assert_eq!(node.view().is_refilling(), node.membership.view() == &theirs);
        node.view().is_refilling()
    };
    let rings = [view([A, B, C], 3), view([B, C, D], 3), view([A, B, C], 2)];
    assert_eq!(rings.map(adopts), [true, false, false]);
}

#[test]
fn a_founder_that_hears_of_a_change_from_before_its_start_tells_the_other_founders() {
    let mut survivor = Bench::of(B);
    let left_at = Now { monotonic: Instant::ZERO, wall: WallTime(5) };
    let leave = Input::Admin(Admin::Leave { node: D });
    survivor.node.handle(left_at, leave, &mut survivor.out);
    let informed_by_founder_since = |started_at| {
        let Bench { mut node, now, .. } = Bench::of(A);
        (node.recovery.is_reborn, node.recovery.started_at) = (true, WallTime(started_at));
        let mut out = Outbox::default();
        node.reconcile_founding(now, survivor.node.membership.view(), &mut out);
        out.sends.iter().map(|&(to, _)| to).collect::<Vec<_>>()
    };
    assert_eq!(informed_by_founder_since(6), [B, C, NodeId(4)]);
    assert_eq!(informed_by_founder_since(5), []);
}
