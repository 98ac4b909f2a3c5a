use super::*;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const TIMEOUT: Span = Span::from_ms(1_000);

fn at(ms: u64) -> Instant {
    Instant::ZERO + Span::from_ms(ms)
}

fn hint(sequence: u32) -> StepId {
    StepId { kind: Kind::Handoff, sequence }
}

/// Keeps a link busy for a minute. Returns the percentage of its rate that was used, and the
/// longest that another message would have queued, in milliseconds.
fn saturate(link: &mut Link, bytes_per_ms: u64, round_trip_ms: u64, size: usize) -> (u64, u64) {
    let (mut now, mut free_at, mut responses) = (at(0), at(0), VecDeque::new());
    let (mut sequence, mut carried, mut longest) = (0, 0, Span::ZERO);
    while now < at(60_000) {
        while link.has_room(now) || link.needs_measuring() {
            let (kind, size) =
                if link.has_room(now) { (Kind::Handoff, size) } else { (Kind::Probe, 0) };
            sequence += 1;
            link.on_sent(now, StepId { kind, sequence }, size, 0);
            free_at = free_at.max(now) + Span(Span::from_ms(size as u64).0 / bytes_per_ms);
            longest = longest.max(free_at - now);
            responses.push_back((
                free_at + Span::from_ms(round_trip_ms),
                StepId { kind, sequence },
                size,
            ));
        }
        let (arrival, id, size) = responses.pop_front().expect("the link never waits for nothing");
        (now, carried) = (arrival, carried + size as u64);
        link.on_response(now, id);
    }
    (carried / bytes_per_ms / 600, longest.0 / Span::from_ms(1).0)
}

#[test]
fn the_window_fills_a_link_and_keeps_its_queue_short() {
    let links = [(125, 2), (250, 20), (1_250, 2), (1_250, 300), (12_500, 50)];
    for (rate, round_trip) in links {
        for size in [4_000, 100_000] {
            let (used, queued) = saturate(&mut Link::default(), rate, round_trip, size);
            let case = format!("{rate} KB/s, {round_trip} ms, {size} bytes: {used}%, {queued} ms");
            assert!(used >= 85 && queued <= 150 + round_trip + size as u64 / rate, "{case}");
        }
    }
}

#[test]
fn a_small_step_behind_a_large_record_does_not_make_a_slow_link_look_fast() {
    const RATE: usize = 250;
    let probe = StepId { kind: Kind::Probe, sequence: 0 };
    let compare = StepId { kind: Kind::AntiEntropy, sequence: 0 };
    for delay in 0..416 {
        // The round trip is 16 ms, and the record needs 400 ms more.
        let mut link = Link::default();
        link.on_sent(at(0), probe, 0, 0);
        link.on_response(at(16), probe);
        link.on_sent(at(100), hint(0), 400 * RATE, 0);
        link.on_sent(at(100 + delay), compare, 0, 0);
        link.on_response(at(516), hint(0));
        let answered = at(516.max(116 + delay));
        link.on_response(answered, compare);
        let window = link.window(answered);
        assert!(
            window <= 116 * RATE + OVERHEAD_BYTES,
            "{window} bytes, after a delay of {delay} ms"
        );
    }
}

#[test]
fn an_idle_link_forgets_that_it_was_fast() {
    let mut link = Link::default();
    link.on_sent(at(0), hint(0), 1 << 20, 0);
    link.on_response(at(5), hint(0));
    assert_eq!([link.window(at(500)), link.window(at(1_500))], [WINDOW_MAX, WINDOW_MIN]);
}

#[test]
fn only_the_response_to_a_later_probe_shows_a_loss() {
    let mut link = Link::default();
    link.on_sent(at(0), hint(0), 100_000, 7);
    assert_eq!(link.next_lost(at(2_000), 6, TIMEOUT), None);
    assert_eq!(link.next_lost(at(20), 7, TIMEOUT), None, "they may have been reordered");
    assert_eq!(link.next_lost(at(2_000), 7, TIMEOUT), Some(hint(0)));
    assert!(link.has_room(at(2_000)));
}

#[test]
fn a_silent_peer_gets_only_probes_and_ever_fewer() {
    let mut link = Link::default();
    link.on_sent(at(0), hint(0), 10, 0);
    assert_eq!(link.next_abandoned(at(2_900), TIMEOUT), None);
    assert_eq!(link.next_abandoned(at(3_100), TIMEOUT), Some(hint(0)));
    assert!(!link.has_room(at(3_100)));
    let probes: Vec<u64> = (0..30).filter(|s| link.take_probe(at(s * 1_000), TIMEOUT)).collect();
    assert_eq!(probes, [1, 2, 3, 4, 5, 7, 9, 12, 15, 19, 23, 27]);
    link.on_response(at(30_000), hint(0));
    link.on_sent(at(30_000), hint(1), 10, 0);
    assert_eq!(link.next_abandoned(at(60_000), TIMEOUT), None, "it is known to take so long");
}

#[test]
fn a_full_peer_is_left_alone_until_it_has_room() {
    let mut link = Link::default();
    link.set_full(true);
    assert!(!link.refuses_values(at(0)), "it may have the records already");
    link.on_refused(at(0), 100_000);
    assert!(link.refuses_values(at(45_000)));
    link.set_full(false);
    assert!(link.may_retry(at(0)));
}

#[test]
fn a_replica_catches_up_from_one_source_and_prefers_handoff() {
    let [one, other] = [1, 2].map(|node| Source::Exchange(NodeId(node)));
    let mut intake = Intake::default();
    intake.on_received(at(0), one, 100);
    assert!(intake.admits(at(0), other));
    intake.on_received(at(0), one, 1 << 20);
    intake.on_received(at(0), other, 1 << 20);
    assert!(intake.admits(at(0), one) && !intake.admits(at(0), other));
    intake.on_received(at(0), Source::Handoff, 100);
    assert!(!intake.admits(at(4_000), one) && intake.admits(at(5_000), one));
}
