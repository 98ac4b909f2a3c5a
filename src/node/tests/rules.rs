//! Each rule of the production profile has an effect, which ends when it alone is switched off.
//! Safeguards on which the paper is silent hold in both profiles.

use super::*;
use crate::data::view::Token;
use crate::protocol::config::Limits;
use crate::protocol::flow::{Kind, StepId};
use crate::protocol::profile::SWITCHED_OFF;

const E: NodeId = NodeId(4);

fn limit_siblings(bench: &mut Bench, siblings_max: usize) {
    let limits = Limits { siblings_max, ..*bench.node.view().limits() };
    bench.control(Control::Limits(limits.into()));
}

/// Makes a test of each function. The `match` fails to compile if a rule has none.
macro_rules! effects {
    ($($rule:ident: fn $name:ident() $effect:block)+) => {
        const _: fn(Rule) = |rule| match rule {
            $(Rule::$rule)|+ => {}
        };
        $(#[test]
        fn $name() {
            let effects = [Some(Rule::$rule), None].map(|rule| {
                SWITCHED_OFF.set(rule);
                $effect
            });
            assert_eq!(effects, [false, true]);
        })+
    };
}

/// Makes a test of each function, which must return true in both profiles.
macro_rules! in_both_profiles {
    ($(fn $name:ident($profile:ident) $holds:block)+) => {
        $(#[test]
        fn $name() {
            assert_eq!([Profile::Paper, Profile::Production].map(|$profile| $holds), [true; 2]);
        })+
    };
}

fn production(id: NodeId, change: fn(&mut Config)) -> Bench {
    node(Profile::Production, id, change)
}

fn node(profile: Profile, id: NodeId, change: fn(&mut Config)) -> Bench {
    let versioning = Versioning::Dotted;
    let mut config = Config { anti_entropy: false, versioning, ..profile.config() };
    change(&mut config);
    Bench::with(id, config)
}

fn version(writer: u32) -> Record {
    let version = Version::new(Clock::new([(stranger(writer), 1)]), Content::default().into());
    Siblings::record_under(Versioning::Dotted, version)
}

/// Returns D with two hints for C, which it sends one at a time.
fn with_hints(profile: Profile) -> Bench {
    let mut bench = node(profile, D, |config| config.limits.handoff_batch_max = 1);
    for key in (0u8..).map(|byte| Key::new(&[byte])) {
        let ring = bench.node.ring();
        if ring.homes(ring.partition_of(key.position())) == [A, B, C] {
            assert!(bench.node.store_hint(C, &key, &version(1), &WRITE, &mut bench.out));
        }
        if bench.node.hints.len() == 2 {
            break;
        }
    }
    bench
}

fn handoffs(sent: &[(NodeId, Message)]) -> Vec<(RequestId, Key)> {
    let handoff = |(_, message): &(_, Message)| match message {
        Message::Handoff { request, key, .. } => Some((*request, key.clone())),
        _ => None,
    };
    sent.iter().filter_map(handoff).collect()
}

/// Waits for the next handoff, responds to it, and returns its key.
fn answer_handoff(bench: &mut Bench, accepted: bool) -> Key {
    let (request, key) = (0..500).find_map(|_| handoffs(&bench.pass(10)).pop()).unwrap();
    bench.receive(C, Message::HandedOver { request, accepted });
    key
}

/// Returns whether D accepts the partition of A, B and C when B leaves.
fn accepts_offer(bench: &mut Bench) -> bool {
    bench.input(Input::Admin(Admin::Leave { node: B }));
    let ring = bench.node.ring();
    let range = ring.range(ring.partition_of(key_at(A).position()));
    bench.receive(B, Message::Offer { request: RequestId::default(), range, records: 1 });
    bench.out.sends.iter().any(|(_, it)| matches!(it, Message::Confirm { accepted: true, .. }))
}

/// Returns a node whose clients have waited so long that it throttles its background work.
fn throttled(profile: Profile) -> Bench {
    let mut bench = node(profile, A, |_| {});
    for ms in 0..=1_000 {
        bench.now = Instant::ZERO + Span::from_ms(ms);
        bench.node.admission.on_answer(bench.now, Span::from_ms(900));
    }
    bench.input(Input::Wakeup);
    assert!(!bench.node.admission.is_open());
    bench
}

/// Lets D leave while it has a hint that is never accepted. Returns how many partitions it keeps.
fn replicas_after_leaving_with_a_hint(change: fn(&mut Config)) -> usize {
    let mut bench = production(D, change);
    assert!(bench.node.store_hint(C, &key_at(A), &version(1), &WRITE, &mut bench.out));
    bench.input(Input::Admin(Admin::Leave { node: D }));
    let mut sent = std::mem::take(&mut bench.out.sends);
    while let Some((to, message)) = sent.pop() {
        if let Message::Offer { request, .. } = message {
            bench.receive(to, Message::Confirm { request, accepted: true });
            sent.append(&mut bench.out.sends);
        }
    }
    let ring = bench.node.ring();
    ring.partitions().filter(|&partition| ring.is_home(partition, D)).count()
}

#[test]
fn without_handoff_a_hint_does_not_keep_a_leaving_node() {
    assert_eq!(replicas_after_leaving_with_a_hint(|config| config.hinted_handoff = false), 0);
}

effects! {
    AdaptTimeouts: fn a_slow_replica_gets_more_time() {
        let mut bench = production(A, |_| {});
        bench.put(1, &key_at(A));
        let request = bench.stores()[0].2;
        bench.pass(90);
        bench.receive(B, Message::Stored { request, refused: None });
        bench.node.patience(B) > Span::from_ms(100)
    }

    TrustBusyNodes: fn a_node_that_has_just_responded_may_miss_requests() {
        let mut bench = production(A, |_| {});
        bench.receive(B, Message::Repaired { request: RequestId::default() });
        for request in 1..4 {
            bench.put(request, &key_at(A));
            bench.pass(150);
        }
        !bench.node.is_suspected(B)
    }

    AwaitSlowReplicas: fn fallback_nodes_alone_do_not_report_a_key_as_missing() {
        let mut bench = production(A, |_| {});
        let op = Op::Get { key: key_at(B), r: Some(1) };
        bench.input(Input::Request { client: ClientId(0), request: 1, op });
        bench.now += Span::from_ms(100);
        bench.input(Input::Wakeup);
        bench.out.replies.is_empty()
    }

    HideTombstones: fn a_value_beside_a_tombstone_is_one_value() {
        let (mut bench, key) = (production(A, |_| {}), key_at(A));
        let tombstone = Version::new(Clock::new([(stranger(2), 1)]), Content::tombstone().into());
        for record in [version(1), Siblings::record_under(Versioning::Dotted, tombstone)] {
            assert!(bench.node.store_own(&key, &record, &WRITE, &mut bench.out));
        }
        let op = Op::Get { key, r: Some(1) };
        bench.input(Input::Request { client: ClientId(0), request: 1, op });
        let reply = &*bench.out.replies[0].reply;
        assert!(matches!(reply, Reply::Got { context, .. } if context.clock.entries().len() == 2));
        reply.versions().len() == 1
    }

    GreetMembers: fn a_node_greets_the_members_until_they_respond() {
        let mut bench = production(A, |_| {});
        bench.receive(B, Message::Repaired { request: RequestId::default() });
        let sent = bench.pass(1_999);
        let probes = sent.iter().filter(|(_, message)| matches!(message, Message::Probe { .. }));
        probes.map(|&(to, _)| to).eq([C, D, E])
    }

    DrainHints: fn the_next_hint_follows_an_accepted_one_at_once() {
        let mut bench = with_hints(Profile::Production);
        answer_handoff(&mut bench, true);
        handoffs(&bench.out.sends).len() == 1
    }

    NeverStartPartitionsEmpty: fn the_last_node_does_not_take_over_what_only_dead_ones_have() {
        let mut bench = production(D, |_| {});
        bench.pass(12_000);
        [A, B, C, E].into_iter().for_each(|node| bench.input(Input::Admin(Admin::Leave { node })));
        bench.pass(12_000);
        !bench.node.is_home_of(&key_at(A))
    }

    KeepLastPartition: fn a_leaving_node_with_a_hint_remains_a_replica() {
        replicas_after_leaving_with_a_hint(|_| {}) == 1
    }

    BalanceReplicas: fn an_uneven_ring_is_balanced() {
        let mut bench = production(A, |_| {});
        bench.pass(2_000);
        let mut entries = bench.node.view().membership().entries().clone();
        let token = entries.tokens.iter_mut().find(|token| token.owner == E).unwrap();
        *token = Token { version: token.version + 1, owner: D };
        let view = View::of(entries).unwrap().into();
        bench.receive(C, Message::View { view, asks: Asks::Nothing });
        bench.pass(2_000);
        bench.node.ring().tokens_of(E) == 1
    }

    ControlFlow: fn a_timeout_alone_resends_no_hint() {
        handoffs(&with_hints(Profile::Production).pass(2_500)).len() == 1
    }
}

in_both_profiles! {
    fn a_put_fails_when_the_last_replica_has_refused_it(profile) {
        let mut bench = node(profile, A, |_| {});
        bench.put(1, &key_at(A));
        for (from, _, request) in bench.stores() {
            let refused = Some(FailureReason::TooManySiblings);
            bench.receive(from, Message::Stored { request, refused });
        }
        failure(&bench.out.replies) == Some(FailureReason::Timeout)
    }

    fn a_refused_hint_does_not_starve_the_next(profile) {
        let mut bench = with_hints(profile);
        answer_handoff(&mut bench, false) != answer_handoff(&mut bench, false)
    }

    fn refused_hints_block_no_transfer(profile) {
        let mut bench = with_hints(profile);
        (0..2).for_each(|_| _ = answer_handoff(&mut bench, false));
        accepts_offer(&mut bench)
    }

    fn a_stray_hint_is_stored_once_its_key_has_room(profile) {
        let (mut bench, key) = (node(profile, A, |_| {}), key_at(A));
        limit_siblings(&mut bench, 1);
        assert!(bench.node.store_own(&key, &version(1), &WRITE, &mut bench.out));
        assert!(bench.node.store_hint(D, &key, &version(2), &WRITE, &mut bench.out));
        bench.input(Input::Wakeup);
        limit_siblings(&mut bench, 2);
        bench.pass(1_000);
        bench.node.hints.get(D, &key).is_none()
    }

    fn without_handoff_hints_block_no_transfer(profile) {
        let mut bench = node(profile, D, |config| config.hinted_handoff = false);
        assert!(bench.node.store_hint(C, &key_at(A), &version(1), &WRITE, &mut bench.out));
        accepts_offer(&mut bench)
    }

    fn a_refilling_node_offers_no_partition(profile) {
        let mut bench = node(profile, A, |_| {});
        bench.node.begin_refill(&mut bench.out);
        bench.input(Input::Admin(Admin::Leave { node: A }));
        !bench.out.sends.iter().any(|(_, message)| matches!(message, Message::Offer { .. }))
    }

    fn a_receiver_names_the_keys_that_it_cannot_merge(profile) {
        let (mut bench, key) = (node(profile, D, |_| {}), key_at(A));
        assert!(accepts_offer(&mut bench));
        limit_siblings(&mut bench, 1);
        let range = bench.node.ring().range(bench.node.ring().partition_of(key.position()));
        for writer in [1, 2] {
            let records = Rc::new(vec![(key.clone(), version(writer))]);
            bench.receive(B, Message::Transfer { request: RequestId::default(), range, records });
        }
        bench.out.partial_chunk.is_some_and(|(_, chunk)| chunk.refused == [key])
    }

    fn a_replica_passes_to_a_node_of_its_own_zone(profile) {
        let mut bench = node(profile, B, |_| {});
        let mut entries = bench.node.view().membership().entries().clone();
        for member in &mut entries.members {
            member.zone = if [B, E].contains(&member.node) { "East" } else { "West" }.into();
        }
        // The first partition moves from A, B and C to A, D and E.
        entries.tokens = [A, D, E, B, C].map(|owner| Token { version: 2, owner }).into();
        let view = View::of(entries).unwrap().into();
        bench.receive(C, Message::View { view, asks: Asks::Nothing });
        let duty = bench.node.moving.duties[0].clone();
        bench.node.abandon(bench.now, &[(duty.partition, B)], &mut bench.out);
        assert!(bench.node.ring().is_home(duty.partition, duty.receivers[0]));
        duty.receivers == [E]
    }

    fn an_idle_node_stops_throttling(profile) {
        let mut bench = throttled(profile);
        bench.pass(2_000);
        bench.node.admission.is_open()
    }

    fn a_saturated_link_ends_the_throttling(profile) {
        let mut bench = throttled(profile);
        bench.node.flow.is_on = true;
        bench.node.on_step_sent(bench.now, B, StepId { kind: Kind::Handoff, sequence: 7 }, 1 << 16);
        bench.now += Span::from_ms(500);
        bench.receive(B, Message::HandedOver { request: bench.node.request_id(7), accepted: true });
        bench.node.admission.is_open()
    }
}

#[test]
fn a_read_omits_the_tombstones_of_several_concurrent_deletes() {
    let (mut bench, key) = (production(A, |_| {}), key_at(A));
    assert!(bench.node.store_own(&key, &version(1), &WRITE, &mut bench.out));
    let op = Op::Get { key, r: Some(3) };
    bench.input(Input::Request { client: ClientId(0), request: 1, op });
    let (_, Message::Fetch { request, .. }) = bench.out.sends[0] else { panic!("nobody is asked") };
    for (from, writer) in [(B, 2), (C, 3)] {
        let clock = Clock::new([(stranger(writer), 1)]);
        let tombstone = Version::new(clock, Content::tombstone().into());
        let siblings = Some(Siblings::record_under(Versioning::Dotted, tombstone));
        bench.receive(from, Message::Fetched { request, siblings });
    }
    assert_eq!(bench.out.replies[0].reply.versions().len(), 1);
}
