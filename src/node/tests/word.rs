//! What a node must not do in one call, whatever comes of it later. Seeds of the swarm seldom show
//! these faults, or show them as something else, so each has a check that sees it at once.

use super::*;
use crate::protocol::config::Limits;
use crate::protocol::message::Durability;

/// Two versions of which none has seen the other, each of another node.
fn siblings() -> [Record; 2] {
    [8, 9].map(|node| record([Clock::new([(stranger(node), 1)])]))
}

fn is_kept(writes: &[Write]) -> bool {
    writes.iter().any(|write| matches!(write, Write::Record { .. } | Write::Hint { .. }))
}

#[test]
fn an_answer_that_comes_twice_counts_once() {
    let mut bench = Bench::with(A, Config { w: 3, ..Config::default() });
    bench.put(1, &key_at(A));
    let request = bench.stores()[0].2;
    for _ in 0..3 {
        bench.receive(B, Message::Stored { request, refused: None });
        assert!(bench.out.replies.is_empty(), "two nodes have it, and W is 3");
    }
    bench.receive(C, Message::Stored { request, refused: None });
    assert_eq!(bench.out.replies.len(), 1);
}

#[test]
fn a_put_that_is_refused_is_on_no_disk() {
    let limits = Limits { records_max: 1, hints_max: 1, ..Limits::default() };
    let config = Config { limits, ..Config::default() };
    let mut bench = Bench::with(A, config.clone());
    bench.put(1, &key_at(A));
    assert!(is_kept(&bench.out.writes), "there is room for one");
    let other = key_at(NodeId(4));
    bench.put(2, &other);
    assert!(failure(&bench.out.replies).is_some());
    assert!(!is_kept(&bench.out.writes), "its client was told that nothing was written");

    // The same of a copy, as a home and as a stand-in.
    for (node, absent, keys) in [(A, None, [key_at(A), other.clone()]), (D, Some(A), two_at_a())] {
        let mut bench = Bench::with(node, config.clone());
        for (key, has_room) in keys.into_iter().zip([true, false]) {
            let [siblings, _] = siblings();
            let (request, is_durable) = (RequestId::default(), false);
            let store =
                Message::Store { request, key, siblings, stands_in_for: absent, is_durable };
            bench.receive(B, store);
            let [(B, Message::Stored { refused, .. })] = &bench.out.sends[..] else {
                panic!("{:?}", bench.out.sends)
            };
            assert_eq!((refused.is_none(), is_kept(&bench.out.writes)), (has_room, has_room));
        }
    }
}

fn two_at_a() -> [Key; 2] {
    let ring = Ring::new((0..5).map(NodeId).collect(), 3);
    let keys = (0u32..).map(|n| Key::new(&n.to_be_bytes()));
    let mut keys = keys.filter(|key| ring.homes(ring.partition_of(key.position()))[0] == A);
    [keys.next(), keys.next()].map(|key| key.expect("some keys fall to every node"))
}

#[test]
fn read_repair_brings_all_siblings() {
    let mut bench = Bench::of(A);
    let key = key_at(A);
    let op = Op::Get { key: key.clone(), r: None };
    bench.input(Input::Request { client: ClientId(0), request: 1, op });
    let Some((_, Message::Fetch { request, .. })) = bench.out.sends.first().cloned() else {
        panic!("a get asks the other homes")
    };
    let [one, other] = siblings();
    bench.receive(B, Message::Fetched { request, siblings: Some(one) });
    bench.receive(C, Message::Fetched { request, siblings: Some(other) });
    let repaired = bench.out.sends.iter().filter_map(|(to, message)| match message {
        Message::Repair { siblings, .. } => Some((*to, siblings.versions().len())),
        _ => None,
    });
    assert_eq!(repaired.collect::<Vec<_>>(), [(B, 2), (C, 2)]);
    assert_eq!(bench.node.held(&key).map(|held| held.versions().len()), Some(2));
}

#[test]
fn what_is_confirmed_to_a_giver_is_durable_before() {
    let mut bench =
        Bench::with(A, Config { n: 5, r: 3, w: 3, write_buffer: 9, ..Config::default() });
    let (key, request) = (key_at(A), RequestId::default());
    bench.input(Input::Admin(Admin::Leave { node: B }));
    let partition = bench.node.ring().partition_of(key.position());
    let range = bench.node.ring().range(partition);
    bench.receive(B, Message::Offer { request, range, records: 1 });
    let [siblings, more] = siblings();
    let records = Rc::new(vec![(key.clone(), siblings)]);
    bench.receive(B, Message::Transfer { request, range, records });
    assert!(matches!(bench.out.sends[..], [(B, Message::Transferred { accepted: true, .. })]));
    // Whoever gave it deletes its own copy as soon as it hears this.
    assert_eq!(bench.out.durability, Durability::Everything);
    bench.receive(B, Message::Handoff { request, key, siblings: more });
    assert!(matches!(bench.out.sends[..], [(B, Message::HandedOver { accepted: true, .. })]));
    assert_eq!(bench.out.durability, Durability::Everything);
}

#[test]
fn a_hint_goes_home_to_a_home_alone() {
    for (node, is_home) in [(C, true), (D, false)] {
        let mut bench = Bench::of(node);
        let [siblings, _] = siblings();
        let request = RequestId::default();
        bench.receive(B, Message::Handoff { request, key: key_at(A), siblings });
        let is_taken = |(_, message): &(NodeId, Message)| {
            matches!(message, Message::HandedOver { accepted: true, .. })
        };
        assert_eq!(bench.out.sends.iter().any(is_taken), is_home, "{node:?}");
        assert_eq!(is_kept(&bench.out.writes), is_home, "{node:?}");
    }
}

#[test]
fn each_silent_home_has_a_stand_in_of_its_own() {
    let mut bench = Bench::of(A);
    bench.put(1, &key_at(A));
    let mut hints: Vec<(NodeId, Option<NodeId>)> = Vec::new();
    for (to, message) in bench.pass(100) {
        if let Message::Store { stands_in_for, .. } = message {
            hints.push((to, stands_in_for));
        }
    }
    assert_eq!(hints, [(D, Some(B)), (NodeId(4), Some(C))]);
}
