//! Which nodes complete a quorum while a ring grows from one node.

use super::*;
use crate::data::view::{Home, Token};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
fn a_node_is_no_pending_replica_of_a_complete_partition_or_without_safe_recovery() {
    let serves = |safe_recovery, owner, stands_in_for| {
        let bench = Bench::with(A, Config { safe_recovery, ..Config::default() });
        bench.node.serves_as_pending(&key_at(owner), stands_in_for)
    };
    assert!(serves(true, A, Some(A)));
    assert!(!serves(true, B, Some(A)), "B, C and D store that key");
    assert!(!serves(true, A, Some(B)));
    assert!(!serves(false, A, Some(A)));
}

/// Returns a ring of one partition with one replica, whose tokens name `targets` as its replicas.
fn growing(replica: NodeId, targets: [NodeId; 3], version: u32) -> Rc<View> {
    let mut entries =
        View::of_owners(&Ring::new((0..5).map(NodeId).collect(), 3), 3).entries().clone();
    for (token, owner) in entries.tokens.iter_mut().zip(targets.into_iter().cycle()) {
        *token = Token { version, owner };
    }
    for (home, node) in
        entries.homes.iter_mut().zip([Some(replica), None, None].into_iter().cycle())
    {
        *home = Home { version, node };
    }
    Rc::new(View::of(entries).expect("the entries are valid"))
}

#[test]
fn the_coordinators_own_copy_stops_counting_when_a_newer_view_does_not_list_it() {
    const E: NodeId = NodeId(4);
    let mut bench =
        Bench::with(A, Config { safe_recovery: true, forward_puts: false, ..Config::default() });
    bench.receive(B, Message::View { view: growing(B, [A, B, C], 2), asks: Asks::Nothing });
    bench.put(1, &key_at(A));
    let [(B, _, request)] = bench.stores()[..] else { panic!("{:?}", bench.stores()) };
    bench.receive(B, Message::NotHome { request, view: growing(D, [C, D, E], 3) });
    let [(D, ..), (pending, ..)] = bench.stores()[..] else { panic!("{:?}", bench.stores()) };
    bench.receive(D, Message::Stored { request, refused: None });
    assert!(bench.out.replies.is_empty(), "one replica is not W = 2");
    bench.receive(pending, Message::Stored { request, refused: None });
    assert!(matches!(*bench.out.replies[0].reply, Reply::Put { .. }));
}

#[test]
fn only_safe_recovery_lets_a_pending_replica_complete_a_quorum() {
    for safe_recovery in [true, false] {
        let mut bench = Bench::with(B, Config { safe_recovery, ..Config::default() });
        bench.receive(A, Message::View { view: growing(B, [A, B, C], 2), asks: Asks::Nothing });
        let partition = bench.node.ring().partition_of(key_at(A).position());
        assert_eq!(bench.node.with_pending(partition, 2).is_some(), safe_recovery);
    }
}

#[test]
fn a_read_that_starts_again_keeps_the_r_of_its_client() {
    const E: NodeId = NodeId(4);
    let mut bench = Bench::with(A, Config { safe_recovery: true, ..Config::default() });
    let fetches = |bench: &Bench| -> Vec<_> {
        let fetch = |(to, message): &(NodeId, Message)| match message {
            Message::Fetch { request, .. } => Some((*to, *request)),
            _ => None,
        };
        bench.out.sends.iter().filter_map(fetch).collect()
    };
    bench.receive(B, Message::View { view: growing(B, [B, C, D], 2), asks: Asks::Nothing });
    let op = Op::Get { key: key_at(A), r: Some(3) };
    bench.input(Input::Request { client: ClientId(0), request: 1, op });
    let (_, first) = fetches(&bench)[0];
    bench.receive(B, Message::NotHome { request: first, view: growing(D, [C, D, E], 3) });
    let again = fetches(&bench);
    assert!(again.len() == 3 && again[0].1 != first, "{again:?}");
}
