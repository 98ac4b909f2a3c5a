//! Handoff to a node whose acknowledgements are late or lost.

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
