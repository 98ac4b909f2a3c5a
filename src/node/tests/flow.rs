//! Background work for a node whose acknowledgements are late, lost or negative.

use std::collections::VecDeque;

use super::*;
use crate::data::version::Actor;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// Gives A a hint for B, with this counter in its clock.
fn store_hint(bench: &mut Bench, counter: u64) {
    let clock = Clock::new([(Actor { node: C, epoch: 0 }, counter)]);
    let siblings = Siblings::record(Version::new(clock, Content::default().into()));
    assert!(bench.node.store_hint(B, &key_at(B), &siblings, &WRITE, &mut bench.out));
}

/// Lets time pass, and returns the handoffs and the probes that B was sent.
fn sent(bench: &mut Bench, ms: u64) -> [Vec<RequestId>; 2] {
    let [mut handoffs, mut probes] = [vec![], vec![]];
    for one in bench.pass(ms) {
        match one {
            (B, Message::Handoff { request, .. }) => handoffs.push(request),
            (B, Message::Probe { request }) => probes.push(request),
            _ => {}
        }
    }
    [handoffs, probes]
}

#[test]
fn a_late_acknowledgement_deletes_the_hint_that_was_sent_but_never_a_newer_one() {
    for (counter, hints) in [(1, 0), (2, 1)] {
        let mut bench = Bench::with(A, Config { anti_entropy: false, ..Config::default() });
        store_hint(&mut bench, 1);
        let [first, _] = sent(&mut bench, 1_000);
        store_hint(&mut bench, counter);
        assert_eq!(sent(&mut bench, 1_000)[0].len(), 1, "it is sent again");
        bench.receive(B, Message::HandedOver { request: first[0], accepted: true });
        assert_eq!(bench.node.hints.len(), hints);
        assert!(bench.node.flow.is_on, "the resend was in vain");
    }
}

#[test]
fn a_hint_is_sent_again_only_when_a_probe_has_overtaken_it() {
    let mut bench = Bench::of(A);
    bench.node.flow.is_on = true;
    store_hint(&mut bench, 1);
    let [handoffs, probes] = sent(&mut bench, 8_000);
    assert_eq!(handoffs.len(), 1);
    let beat = Bench::of(B).node.membership.own_beat();
    bench.receive(B, Message::Probed { request: probes[probes.len() - 1], beat });
    let is_handoff = |(_, message): &&(_, Message)| matches!(message, Message::Handoff { .. });
    let at_once = bench.out.sends.iter().filter(is_handoff).count();
    assert_eq!(at_once + sent(&mut bench, 1_000)[0].len(), 1);
}

/// Returns a record of 200 KB, which fills a link's first window.
fn large() -> Record {
    let content = Content { value: vec![0; 200_000].into(), ..Content::default() };
    let clock = Clock::new([(Actor { node: C, epoch: 0 }, 1)]);
    Siblings::record(Version::new(clock, content.into()))
}

#[test]
fn a_chunk_that_is_refused_is_sent_again_only_after_a_back_off() {
    let mut bench = Bench::with(A, Config { anti_entropy: false, ..Config::default() });
    bench.node.flow.is_on = true;
    assert!(bench.node.store_own(&key_at(A), &large(), &WRITE, &mut bench.out));
    bench.input(Input::Admin(Admin::Leave { node: A }));
    let mut sent = std::mem::take(&mut bench.out.sends);
    let mut refused_at = Vec::new();
    while refused_at.len() < 2 && bench.now < Instant::ZERO + Span::from_ms(60_000) {
        let Some((to, message)) = sent.pop() else {
            sent = bench.pass(10);
            continue;
        };
        let response = match message {
            Message::Offer { request, .. } => Message::Confirm { request, accepted: true },
            Message::Transfer { request, records, .. } => {
                refused_at.extend(records.first().map(|_| bench.now));
                Message::Transferred { request, accepted: records.is_empty() }
            }
            // Any message keeps its sender from being suspected.
            _ => Message::Repaired { request: RequestId::default() },
        };
        bench.receive(to, response);
        sent.append(&mut bench.out.sends);
    }
    // That is how long the slowest link needs for the record.
    assert!(refused_at[1] - refused_at[0] >= Span::from_ms(6_000), "{refused_at:?}");
}

#[test]
fn hints_and_a_transfer_take_turns_in_their_window() {
    let versioning = Config::default().versioning;
    let config = Config { anti_entropy: false, versioning, ..Profile::Production.config() };
    let mut bench = Bench::with(A, config);
    let (ring, record) = (&bench.node.ring().clone(), large());
    let keys_at = |node| {
        let all = (0u32..).map(|n| Key::new(&n.to_be_bytes()));
        all.filter(move |key| ring.homes(ring.partition_of(key.position()))[0] == node).take(50)
    };
    // When A leaves, B takes over from it as a replica of the keys that begin at D.
    for (hinted, own) in keys_at(B).zip(keys_at(D)) {
        assert!(bench.node.store_hint(B, &hinted, &record, &WRITE, &mut bench.out));
        assert!(bench.node.store_own(&own, &record, &WRITE, &mut bench.out));
    }
    let mut in_flight = VecDeque::new();
    while !in_flight.iter().any(|(_, message)| matches!(message, Message::Handoff { .. })) {
        in_flight.extend(bench.pass(1));
    }
    bench.input(Input::Admin(Admin::Leave { node: A }));
    let mut chunks = 0;
    while !bench.node.hints.is_empty() {
        in_flight.extend(bench.out.sends.drain(..));
        let (to, message) = in_flight.pop_front().expect("a hint is on its way");
        let response = match message {
            Message::Offer { request, .. } => Message::Confirm { request, accepted: true },
            Message::Transfer { request, .. } => {
                chunks += usize::from(to == B);
                Message::Transferred { request, accepted: true }
            }
            Message::Handoff { request, .. } => Message::HandedOver { request, accepted: true },
            _ => continue,
        };
        bench.receive(to, response);
    }
    assert!(chunks >= 2, "only {chunks} chunks have crossed between 50 hints");
}
