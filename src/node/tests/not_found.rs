//! Reads that find no value, while primary replicas are slow, refilling or suspected.

use super::*;
use crate::protocol::message::Failure;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const E: NodeId = NodeId(4);
const ORIGIN: Origin = Origin::Client { client: ClientId(0), request: 1 };

/// A read at A of a key of B, C and D, after all three have missed the replica timeout. The
/// fallback nodes are E and A itself, which has no version.
struct SlowRead {
    bench: Bench,
    request: RequestId,
    /// Whether each reply to the client had a value. `None` is a failure.
    replies: Vec<Option<bool>>,
}

fn coordinator(profile: Profile) -> Bench {
    Bench::with(A, Config { profile, safe_recovery: true, ..Config::default() })
}

impl SlowRead {
    fn new(r: u32, profile: Profile) -> SlowRead {
        SlowRead::at(coordinator(profile), r)
    }

    fn at(mut bench: Bench, r: u32) -> SlowRead {
        let op = Op::Get { key: key_at(B), r: Some(r) };
        bench.input(Input::Request { client: ClientId(0), request: 1, op });
        let (_, Message::Fetch { request, .. }) = bench.out.sends[0] else { panic!("it reads") };
        let mut read = SlowRead { bench, request, replies: vec![] };
        read.wake_at(100);
        read
    }

    fn wake_at(&mut self, ms: u64) {
        self.bench.now = Instant::ZERO + Span::from_ms(ms);
        self.input(Input::Wakeup);
    }

    fn respond(&mut self, from: NodeId, has_key: bool) {
        let version = Version::new(Clock::default(), Content::default().into());
        let siblings = has_key.then(|| Siblings::record(version));
        let message = Message::Fetched { request: self.request, siblings };
        self.input(Input::Receive { from, message });
    }

    fn input(&mut self, input: Input) {
        self.bench.input(input);
        self.replies.extend(self.bench.out.replies.iter().map(|one| match &*one.reply {
            Reply::Got { siblings, .. } => Some(siblings.is_some()),
            _ => None,
        }));
    }
}

#[test]
fn a_read_reports_a_missing_key_only_when_all_primary_replicas_lack_it() {
    // Every order of the four other nodes, and every set of primary replicas that have the key.
    let orders = (0..256u32).map(|n| [0, 2, 4, 6].map(|shift| NodeId(1 + (n >> shift) % 4)));
    for order in orders.filter(|order| [B, C, D, E].iter().all(|node| order.contains(node))) {
        for (r, holders) in (1..=3).flat_map(|r| (0..8u32).map(move |holders| (r, holders))) {
            let mut read = SlowRead::new(r, Profile::Production);
            let (mut responses, mut lacking, mut is_found) = (1, 0, false);
            let mut expected = None;
            for node in order {
                let has_key = node != E && (holders >> (node.0 - 1)) % 2 == 1;
                read.respond(node, has_key);
                responses += 1;
                lacking += u32::from(node != E && !has_key);
                is_found |= has_key;
                if expected.is_none() && (is_found && responses >= r || lacking == 3) {
                    expected = Some(Some(is_found));
                }
                let case = format!("R = {r}, holders {holders:03b}, {order:?} up to {node:?}");
                assert_eq!(read.replies, expected.as_slice(), "{case}");
            }
            assert!(read.bench.node.requests.is_empty(), "the request has ended");
        }
    }
}

#[test]
fn a_read_fails_at_the_request_timeout_if_only_fallback_nodes_have_responded() {
    for r in 1..=3 {
        let mut read = SlowRead::new(r, Profile::Production);
        read.respond(E, false);
        read.respond(E, false);
        read.wake_at(999);
        assert_eq!(read.replies, []);
        read.wake_at(1_000);
        assert_eq!(read.replies, [None], "R = {r}");
        assert_eq!(read.bench.node.view().silent_replicas(ORIGIN), [B, C, D]);
    }
}

#[test]
fn a_read_with_an_extended_deadline_waits_exactly_that_long() {
    let mut bench = coordinator(Profile::Production);
    let at = Instant::ZERO + Span::from_ms(2_500);
    bench.control(Control::Deadline { client: ClientId(0), request: 1, at });
    let mut read = SlowRead::at(bench, 2);
    [1_000, 2_000, 2_499].into_iter().for_each(|ms| read.wake_at(ms));
    assert_eq!(read.replies, []);
    read.wake_at(2_500);
    assert!(read.bench.node.extended_deadlines.is_empty());
    assert_eq!(read.replies, [None]);
}

#[test]
fn a_version_on_a_fallback_node_is_returned_at_once() {
    let mut read = SlowRead::new(2, Profile::Production);
    read.respond(E, true);
    assert_eq!(read.replies, [Some(true)]);
}

#[test]
fn a_read_without_a_value_asks_a_suspected_replica_only_while_the_suspicion_is_new() {
    for (age_ms, expected) in [(999, Some(true)), (1_000, Some(false))] {
        let mut bench = coordinator(Profile::Production);
        while !bench.node.is_suspected(D) {
            bench.node.detector.on_silence(D.0 as usize, Instant::ZERO);
        }
        bench.pass(age_ms);
        let op = Op::Get { key: key_at(B), r: None };
        bench.input(Input::Request { client: ClientId(0), request: 1, op });
        let (_, Message::Fetch { request, .. }) = bench.out.sends[0] else { panic!("it reads") };
        let mut read = SlowRead { bench, request, replies: vec![] };
        read.respond(B, false);
        read.respond(E, false);
        assert_eq!(read.replies, []);
        read.input(Input::Receive {
            from: C,
            message: Message::Refilling { request, deleted: None },
        });
        let is_asked = read.bench.out.sends.iter().any(|(to, _)| *to == D);
        assert_eq!(is_asked, age_ms < 1_000);
        read.respond(D, true);
        assert_eq!(read.replies, [expected]);
    }
}

#[test]
fn a_simulated_node_counts_fallback_nodes_at_once_as_in_the_paper() {
    let mut read = SlowRead::new(2, Profile::Paper);
    read.respond(E, false);
    assert_eq!(read.replies, [Some(false)]);
}

/// What a primary replica does about a read.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Primary {
    Suspected,
    Silent,
    Empty,
    Refilling,
    Deleted,
    RefillingDeleted,
    Stored,
}

/// Returns the reply to a read at A, as whether it has a value, and whether it came at the timeout.
/// The fallback nodes have nothing.
fn outcome(primaries: [Primary; 3], op: Op) -> (Result<bool, FailureReason>, bool) {
    let mut bench = Bench::with(A, Profile::Production.config());
    let start = Instant::ZERO + Span::from_ms(1_000);
    let of = |node: NodeId| primaries.get(node.index() - 1).copied().unwrap_or(Primary::Empty);
    for node in [B, C, D].into_iter().filter(|&node| of(node) == Primary::Suspected) {
        while !bench.node.is_suspected(node) {
            bench.node.detector.on_silence(node.index(), Instant::ZERO);
        }
    }
    bench.pass(1_000);
    let record = |counter, content: Content| {
        let clock = Clock::new([(Actor::default(), counter)]);
        Some(Siblings::record_under(Versioning::Dotted, Version::new(clock, content.into())))
    };
    let mut inputs = vec![Input::Request { client: ClientId(0), request: 1, op }];
    loop {
        let input = inputs.pop().unwrap_or_else(|| {
            bench.now = bench.node.next_wakeup().expect("the read has a deadline");
            Input::Wakeup
        });
        bench.input(input);
        let is_late = bench.now >= start + Span::from_ms(1_000);
        match bench.out.replies.first().map(|one| &*one.reply) {
            Some(Reply::Got { siblings, .. }) => return (Ok(siblings.is_some()), is_late),
            Some(&Reply::Failed(Failure { reason, .. })) => return (Err(reason), is_late),
            _ => assert!(bench.now < start + Span::from_ms(2_000), "it never replies"),
        }
        for &(from, ref message) in &bench.out.sends {
            let Message::Fetch { request, .. } = *message else { continue };
            let fetched = |siblings| Message::Fetched { request, siblings };
            let message = match of(from) {
                Primary::Suspected | Primary::Silent => continue,
                Primary::Empty => fetched(None),
                Primary::Refilling => Message::Refilling { request, deleted: None },
                Primary::RefillingDeleted => {
                    Message::Refilling { request, deleted: record(1, Content::tombstone()) }
                }
                Primary::Deleted => fetched(record(1, Content::tombstone())),
                Primary::Stored => fetched(record(2, Content::default())),
            };
            inputs.push(Input::Receive { from, message });
        }
    }
}

#[test]
fn not_found_needs_every_primary_that_was_asked_or_r_complete_ones_at_the_timeout() {
    use Primary::*;
    let all = [Suspected, Silent, Empty, Refilling, Deleted, RefillingDeleted, Stored];
    for (case, r) in (0..7 * 7 * 7).flat_map(|case| [1, 2].map(|r| (case, r))) {
        let primaries = [case % 7, case / 7 % 7, case / 49].map(|at| all[at]);
        let count = |kinds: &[Primary]| primaries.iter().filter(|it| kinds.contains(it)).count();
        let (complete, silent) = (count(&[Empty, Deleted]), count(&[Silent]));
        let tombstones = count(&[Deleted, RefillingDeleted]);
        let (key, case) = (key_at(B), format!("{primaries:?}, R = {r}"));
        let (reply, is_late) = outcome(primaries, Op::Get { key: key.clone(), r: Some(r) });
        let trusting = outcome(primaries, Op::GetTrustingFallbacks { key, r: Some(r) }).0;
        if count(&[Stored]) > 0 {
            assert_eq!((reply, trusting, is_late), (Ok(true), Ok(true), false), "{case}");
        } else if count(&[Suspected]) == 3 {
            assert_eq!((reply, is_late), (Err(FailureReason::NoPrimary), false), "{case}");
            assert_eq!(trusting, Ok(false), "{case}");
        } else if silent > 0 {
            let expected =
                if complete >= r as usize { Ok(false) } else { Err(FailureReason::Timeout) };
            assert_eq!((reply, is_late), (expected, true), "{case}");
            // Without a tombstone, the fallback nodes' responses do not count toward R.
            assert!(tombstones > 0 || trusting == reply, "{case}");
            assert!(tombstones == 0 || trusting == Ok(false), "{case}");
        } else if complete + tombstones > 0 || count(&[Refilling]) == 3 {
            assert_eq!((reply, trusting, is_late), (Ok(false), Ok(false), false), "{case}");
        } else {
            assert!(reply.is_err(), "only refilling replicas have responded: {case}");
        }
    }
}

#[test]
fn a_read_decides_at_its_clients_timeout_if_that_is_shorter() {
    let mut bench = coordinator(Profile::Production);
    let at = Instant::ZERO + Span::from_ms(300);
    bench.control(Control::Deadline { client: ClientId(0), request: 1, at });
    let mut read = SlowRead::at(bench, 2);
    read.respond(B, false);
    read.respond(C, false);
    read.wake_at(299);
    assert_eq!(read.replies, []);
    read.wake_at(300);
    assert_eq!(read.replies, [Some(false)]);
}

#[test]
fn a_refilling_replica_says_so_if_it_has_only_tombstones() {
    let (mut bench, key) = (Bench::with(A, Profile::Production.config()), key_at(A));
    let tombstone = Version::new(Clock::new([(Actor::default(), 1)]), Content::tombstone().into());
    let tombstone = Siblings::record_under(Versioning::Dotted, tombstone);
    assert!(bench.node.store_own(&key, &tombstone, &WRITE, &mut bench.out));
    bench.node.begin_refill(&mut bench.out);
    let request = RequestId::default();
    bench.receive(B, Message::Fetch { request, key, stands_in_for: None });
    assert_eq!(bench.out.sends, [(B, Message::Refilling { request, deleted: Some(tombstone) })]);
}
