//! A node that refills its storage.

use super::*;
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
        bench.node.entropy_round();
        bench.input(Input::Wakeup);
        answer(bench)
    };
    let finish_earlier = begin_exchange(&mut bench);
    bench.node.begin_refill(&mut bench.out);
    bench.input(Input::Wakeup);
    finish_earlier(&mut bench);
    assert_eq!(bench.node.refilled_from, Some(vec![]));
    begin_exchange(&mut bench)(&mut bench);
    assert_eq!(bench.node.refilled_from.map(|peers| peers.len()), Some(1));
}
