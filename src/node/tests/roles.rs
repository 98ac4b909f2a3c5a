//! Which requests a node accepts in which role, and whom a coordinator asks next.

use super::*;
use crate::data::partitioning::Partitioning;
use crate::data::view::{Home, Token};
use crate::protocol::config::{Limits, QuorumRule};
use crate::protocol::message::Failure;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const E: NodeId = NodeId(4);

fn ask(bench: &mut Bench, op: Op) {
    bench.input(Input::Request { client: ClientId(0), request: 1, op });
}

fn fetches(sent: &[(NodeId, Message)]) -> Vec<(NodeId, Option<NodeId>, RequestId)> {
    let fetch = |(to, message): &(NodeId, Message)| match message {
        Message::Fetch { request, stands_in_for, .. } => Some((*to, *stands_in_for, *request)),
        _ => None,
    };
    sent.iter().filter_map(fetch).collect()
}

/// Returns the `Store` that A sends for a key of which A, B and C are the replicas.
fn store(config: Config, fallback_for: Option<NodeId>) -> Message {
    let mut coordinator = Bench::with(A, config);
    coordinator.put(1, &key_at(A));
    let mut message = coordinator.out.sends.remove(0).1;
    let Message::Store { stands_in_for, .. } = &mut message else { panic!("{message:?}") };
    *stands_in_for = fallback_for;
    message
}

fn fetch(stands_in_for: Option<NodeId>) -> Message {
    Message::Fetch { request: RequestId::default(), key: key_at(A), stands_in_for }
}

#[test]
fn a_key_or_value_is_refused_exactly_beyond_its_limit() {
    let limits = Limits { key_bytes_max: 8, value_bytes_max: 32, ..Config::default().limits };
    let empty_names = vec![(String::new(), String::new()); Content::NAMES_MAX + 1];
    for (key, value, metadata, is_refused) in [
        (7, 31, vec![], false),
        (8, 32, vec![], false),
        (9, 1, vec![], true),
        (10, 1, vec![], true),
        (1, 33, vec![], true),
        (1, 34, vec![], true),
        (1, 1, empty_names, true),
    ] {
        let mut bench = Bench::with(A, Config { limits, ..Config::default() });
        let mut put = (*blind_put(&Key::new(&vec![b'k'; key]))).clone();
        put.content =
            Content { value: vec![0; value].into(), metadata, is_tombstone: false }.into();
        ask(&mut bench, Op::Put(put.into()));
        let expected = is_refused.then_some(FailureReason::TooLarge);
        assert_eq!(failure(&bench.out.replies), expected, "{key} and {value} bytes");
    }
}

#[test]
fn every_forwarding_of_a_put_counts_one_hop_and_so_does_its_retry() {
    let hops_of = |sent: &[(NodeId, Message)]| {
        sent.iter().find_map(|(_, message)| match message {
            Message::Forward { hops, .. } => Some(*hops),
            _ => None,
        })
    };
    for hops in 0..FORWARD_HOPS_MAX {
        let (mut bench, request) = (Bench::of(E), RequestId::default());
        bench.receive(D, Message::Forward { request, put: blind_put(&key_at(A)), hops });
        assert_eq!(hops_of(&bench.out.sends), Some(hops + 1));
        assert_eq!(hops_of(&bench.pass(100)), Some(hops + 1));
    }
}

#[test]
fn a_node_serves_a_key_only_as_its_replica_or_as_a_fallback() {
    for (node, fallback_for, serves) in [(B, None, true), (D, Some(C), true), (D, None, false)] {
        let mut bench = Bench::of(node);
        for message in [store(Config::default(), fallback_for), fetch(fallback_for)] {
            bench.receive(A, message);
            let is_refused = matches!(bench.out.sends[..], [(A, Message::NotHome { .. })]);
            assert_eq!(is_refused, !serves, "{node:?} for {fallback_for:?}");
        }
    }
}

#[test]
fn a_fallback_node_refuses_a_record_of_another_versioning() {
    let mut bench = Bench::of(D);
    let dotted = Config { versioning: Versioning::Dotted, ..Config::default() };
    bench.receive(A, store(dotted, Some(C)));
    assert!(bench.node.view().hints().is_empty());
}

/// Returns the view in which `to` has succeeded B as a replica of `key_at(A)`.
fn with_successor(bench: &Bench, to: NodeId) -> Rc<View> {
    let view = bench.node.view().membership().clone();
    let first = 3 * view.ring().partition_of(key_at(A).position()).0 as usize;
    let mut entries = view.entries().clone();
    let slot = entries.homes[first..].iter_mut().find(|home| home.node == Some(B)).unwrap();
    *slot = Home { version: slot.version + 1, node: Some(to) };
    Rc::new(View::of(entries).unwrap())
}

#[test]
fn a_coordinator_asks_the_successor_of_a_former_replica_and_nobody_twice() {
    let mut bench = Bench::of(A);
    ask(&mut bench, Op::Get { key: key_at(A), r: Some(3) });
    let request = fetches(&bench.out.sends)[0].2;
    bench.receive(B, Message::NotHome { request, view: with_successor(&bench, E) });
    assert_eq!(fetches(&bench.out.sends), [(E, None, request)]);

    let mut bench = Bench::of(A);
    bench.put(1, &key_at(A));
    let request = bench.stores()[0].2;
    bench.receive(C, Message::Stored { request, refused: Some(FailureReason::DiskFull) });
    assert_eq!(bench.stores(), [(D, Some(C), request)]);
    bench.receive(B, Message::NotHome { request, view: with_successor(&bench, D) });
    assert!(bench.stores().iter().all(|&(to, ..)| to != D), "{:?}", bench.stores());
}

#[test]
fn a_node_that_refuses_by_an_older_view_receives_the_newer_one() {
    let mut bench = Bench::of(A);
    let (old, new) = (bench.node.view().membership().clone(), with_successor(&bench, E));
    for (view, is_sent) in [(new, false), (old, true)] {
        bench.receive(B, Message::NotHome { request: RequestId::default(), view });
        let has_view = |(to, message): &_| *to == B && matches!(message, Message::View { .. });
        assert_eq!(bench.out.sends.iter().any(has_view), is_sent);
    }
}

#[test]
fn a_real_node_waits_longer_for_a_slow_replica_up_to_half_of_the_timeout() {
    for (profile, ms) in [(Profile::Production, 500), (Profile::Paper, 100)] {
        let mut bench = Bench::with(A, Config { profile, ..Config::default() });
        bench.put(1, &key_at(A));
        let request = bench.stores()[0].2;
        bench.pass(400);
        for from in [B, D] {
            bench.receive(from, Message::Stored { request, refused: None });
        }
        assert_eq!(bench.node.patience(B), Span::from_ms(ms));
        assert_eq!(bench.node.patience(D), Span::from_ms(100), "a fallback was asked later");
    }
}

#[test]
fn only_a_response_ends_a_suspicion() {
    let mut bench = Bench::of(A);
    bench.pass(11_000);
    bench.receive(B, fetch(None));
    assert!(bench.node.view().is_suspected(B), "a request does not show that B receives");
    bench.receive(B, Message::Repaired { request: RequestId::default() });
    assert!(!bench.node.view().is_suspected(B));
}

#[test]
fn a_replica_flushes_before_it_responds_only_for_a_blocking_read_with_a_write_buffer() {
    for (is_blocking, write_buffer) in [(true, 9), (true, 0), (false, 9)] {
        let read_repair = if is_blocking { ReadRepair::Blocking } else { ReadRepair::On };
        let mut bench = Bench::with(B, Config { write_buffer, read_repair, ..Config::default() });
        bench.receive(A, fetch(None));
        let flushes = bench.out.durability == Durability::Everything;
        assert_eq!(flushes, is_blocking && write_buffer > 0);
    }
}

#[test]
fn a_blocking_read_needs_more_than_r_replicas_only_if_the_quorums_overlap() {
    for (w, expected) in [(2, None), (3, Some(FailureReason::TooFewHealthy))] {
        let config = Config { quorum: QuorumRule::Strict, r: 1, w, ..Config::default() };
        let mut bench = Bench::with(A, Config { read_repair: ReadRepair::Blocking, ..config });
        bench.pass(11_000);
        ask(&mut bench, Op::Get { key: key_at(A), r: None });
        assert_eq!((bench.out.replies.len(), failure(&bench.out.replies)), (1, expected));
    }
}

#[test]
fn a_wiped_node_that_is_asked_as_a_replica_says_that_it_is_refilling() {
    let blank = Rc::new(View::blank(Partitioning::Equal { partitions: 5 }, 3));
    for (safe_recovery, role, is_refilling) in
        [(true, None, true), (true, Some(B), true), (true, Some(C), false), (false, None, false)]
    {
        let mut bench = Bench::of(B);
        let config = Rc::new(Config { safe_recovery, ..Config::default() });
        bench.node = Node::new(B, config, Recovered::empty(blank.clone()), 7);
        bench.receive(A, fetch(role));
        let says = |(_, message): &_| matches!(message, Message::Refilling { .. });
        assert_eq!(bench.out.sends.iter().any(says), is_refilling, "{safe_recovery} {role:?}");
    }
}

#[test]
fn a_refilling_node_answers_as_a_fallback_but_not_as_a_replica() {
    let mut bench = Bench::with(B, Config { safe_recovery: true, ..Config::default() });
    bench.node.recovery.refilled_from = Some(Default::default());
    assert!(bench.node.may_have_lost_keys(Some(B)) && !bench.node.may_have_lost_keys(Some(C)));
}

#[test]
fn only_the_first_member_that_is_up_balances_an_uneven_ring() {
    for (node, ms, balances) in [(A, 2_000, true), (B, 2_000, false), (B, 13_000, true)] {
        let mut bench = Bench::with(node, crate::protocol::config::Profile::Production.config());
        let mut entries = bench.node.view().membership().entries().clone();
        let other = entries.tokens.iter_mut().find(|token| token.owner == E).unwrap();
        *other = Token { version: other.version + 1, owner: D };
        bench.receive(
            C,
            Message::View { view: View::of(entries).unwrap().into(), asks: Asks::Nothing },
        );
        bench.pass(ms);
        assert_eq!(bench.node.ring().tokens_of(E) == 1, balances, "{node:?} after {ms} ms");
    }
}

#[test]
fn a_control_input_starts_no_work_even_when_a_round_is_due() {
    let mut bench = Bench::of(A);
    bench.now = bench.node.next_wakeup().unwrap();
    bench.control(Control::PruneDeadlines);
    assert!(bench.out.is_empty());
    assert_eq!(bench.node.next_wakeup(), Some(bench.now));
}

#[test]
fn a_hint_for_a_node_that_is_no_replica_goes_to_the_replicas() {
    let mut bench = Bench::of(D);
    bench.receive(A, store(Config::default(), Some(E)));
    let targets: Vec<_> = bench.node.hints.targets().map(|(node, _)| node).collect();
    assert_eq!(targets, [A, B, C]);
}

#[test]
fn only_a_member_tells_a_client_the_ring() {
    for (node, expected) in [(A, None), (NodeId(9), Some(FailureReason::NotAMember))] {
        let mut bench = Bench::of(node);
        ask(&mut bench, Op::View);
        assert_eq!(failure(&bench.out.replies), expected);
    }
}

#[test]
fn a_member_without_tokens_takes_its_share_when_it_receives_a_view() {
    let mut bench = Bench::of(E);
    let mut entries = bench.node.view().membership().entries().clone();
    entries.tokens.iter_mut().for_each(|token| *token = Token { version: 9, owner: A });
    bench
        .receive(A, Message::View { view: View::of(entries).unwrap().into(), asks: Asks::Nothing });
    assert_eq!(bench.node.ring().tokens_of(E), 1);
}

#[test]
fn a_refusal_is_definite_only_if_no_other_node_may_still_coordinate_the_put() {
    let refusal = Failure { reason: FailureReason::TooFewHealthy, needed: 2, reached: 1 };
    for (ms, expected) in [(0, refusal.reason), (100, FailureReason::Timeout)] {
        // The reply of every node that was tried counts, however late it is.
        for from in [A, B, C, D] {
            let mut bench = Bench::of(E);
            bench.put(1, &key_at(A));
            let sent = [bench.out.sends.clone(), bench.pass(ms)].concat();
            let forwards = sent.iter().filter_map(|(to, message)| match message {
                Message::Forward { request, .. } => Some((*to, *request)),
                _ => None,
            });
            let (tried, requests): (Vec<_>, Vec<_>) = forwards.unzip();
            assert_eq!(tried.len() > 1, ms > 0);
            let reply = Reply::Failed(refusal).into();
            bench.receive(from, Message::Forwarded { request: requests[0], reply });
            let expected = tried.contains(&from).then_some(expected);
            assert_eq!(failure(&bench.out.replies), expected, "from {from:?} after {ms} ms");
        }
    }
}

#[test]
fn a_node_that_takes_a_forwarded_put_back_cannot_refuse_it_definitely() {
    let mut bench = Bench::with(D, Config { quorum: QuorumRule::Strict, ..Config::default() });
    bench.put(1, &key_at(A));
    let failed = (0..1_000).find_map(|_| {
        bench.pass(1);
        failure(&bench.out.replies)
    });
    assert_eq!(failed, Some(FailureReason::Timeout));
}
