//! What a node sends before it knows whether it has been removed.

use super::*;
use crate::node::late_return::DEFERRED_MAX;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// Node A, which has just started with one key, driven as a host drives it.
struct Guarded {
    bench: Bench,
    wall: WallTime,
    requests: u64,
}

impl Guarded {
    fn new(versioning: Versioning) -> Guarded {
        let mut bench = Bench::with(
            A,
            Config { versioning, read_repair: ReadRepair::Blocking, ..Config::default() },
        );
        bench.put(0, &key_at(A));
        bench.node.guard_late_return(WallTime(0));
        Guarded { bench, wall: WallTime(0), requests: 0 }
    }

    /// Returns the messages for B.
    fn input(&mut self, input: Input) -> Vec<Message> {
        let Bench { node, out, now } = &mut self.bench;
        out.clear();
        node.check_absence(self.wall);
        node.handle(Now { monotonic: *now, wall: self.wall }, input, out);
        node.defer_stored_versions(*now, out);
        out.sends.drain(..).filter(|it| it.0 == B).map(|it| it.1).collect()
    }

    fn receive(&mut self, message: Message) -> Vec<Message> {
        self.input(Input::Receive { from: B, message })
    }

    fn request(&mut self, op: Op) -> Vec<Message> {
        self.requests += 1;
        self.input(Input::Request { client: ClientId(0), request: self.requests, op })
    }

    /// Reads the key, which B lacks.
    fn read(&mut self) -> Vec<Message> {
        let sent = self.request(Op::Get { key: key_at(A), r: None });
        let [Message::Fetch { request, .. }] = sent[..] else { panic!("{sent:?}") };
        self.receive(Message::Fetched { request, siblings: None })
    }

    /// Delivers one message to B, and B's one response to A.
    fn exchange(&mut self, member: &mut Bench, mut sent: Vec<Message>) -> Vec<Message> {
        assert_eq!(sent.len(), 1, "{sent:?}");
        member.receive(A, sent.remove(0));
        self.receive(member.out.sends.remove(0).1)
    }

    fn receive_digest(&mut self, is_equal: bool) -> Vec<Message> {
        let membership = &mut self.bench.node.membership;
        let view = membership.view().digest() ^ u64::from(!is_equal);
        let beats = membership.digest();
        self.receive(Message::Digest { beats, view })
    }

    fn suspend(&mut self) {
        self.wall.0 += self.bench.node.config.reap_after.0 as i64 + 1;
    }
}

fn repairs(sent: &[Message]) -> usize {
    sent.iter().filter(|it| matches!(it, Message::Repair { .. })).count()
}

#[test]
fn a_blocking_read_repair_waits_for_the_view_of_its_receiver_and_then_succeeds() {
    let (mut a, mut b) = (Guarded::new(Versioning::Dotted), member(Versioning::Dotted));
    let probe = a.read();
    let view = a.exchange(&mut b, probe);
    assert!(matches!(view[..], [Message::View { .. }]), "a probe's response confirms nothing");
    let repair = a.exchange(&mut b, view);
    assert_eq!(repairs(&repair), 1);
    a.exchange(&mut b, repair);
    assert!(matches!(*a.bench.out.replies[0].reply, Reply::Got { siblings: Some(_), .. }));
}

fn member(versioning: Versioning) -> Bench {
    Bench::with(B, Config { versioning, ..Config::default() })
}

#[test]
fn only_the_digest_of_an_equal_view_confirms_a_member() {
    let mut a = Guarded::new(Versioning::Dotted);
    a.read();
    assert_eq!(repairs(&a.receive_digest(false)), 0);
    assert_eq!(repairs(&a.receive_digest(true)), 1);
}

#[test]
fn a_put_waits_only_if_it_carries_stored_siblings() {
    for (versioning, waits) in [(Versioning::Dotted, false), (Versioning::RecordClock, true)] {
        let mut a = Guarded::new(versioning);
        let stores = |sent: Vec<Message>| sent.iter().any(|it| matches!(it, Message::Store { .. }));
        assert_eq!(stores(a.request(Op::Put(blind_put(&key_at(A))))), !waits);
        assert_eq!(stores(a.receive_digest(true)), waits);
    }
}

#[test]
fn messages_from_before_a_suspension_confirm_no_member() {
    let (mut a, mut b) = (Guarded::new(Versioning::Dotted), member(Versioning::Dotted));
    let old_probe = a.read();
    assert_eq!(repairs(&a.receive_digest(true)), 1);
    a.suspend();
    let probe = a.read();
    assert!(a.exchange(&mut b, old_probe).is_empty());
    assert_eq!(repairs(&a.receive_digest(true)), 0);
    let view = a.exchange(&mut b, probe);
    assert_eq!(repairs(&a.exchange(&mut b, view)), 1);
}

#[test]
fn a_node_that_turns_out_to_be_late_drops_what_it_has_deferred() {
    let (mut a, mut b) = (Guarded::new(Versioning::Dotted), member(Versioning::Dotted));
    b.input(Input::Admin(Admin::Leave { node: A }));
    let mut entries = b.node.membership.view().entries().clone();
    let ring = b.node.ring();
    for partition in ring.partitions().filter(|&it| ring.is_home(it, A)) {
        let to = ring.targets(partition).iter().find(|&&it| !ring.is_home(partition, it));
        entries.pass_home(partition, Some(A), to.copied());
    }
    let view = Rc::new(View::of(entries).expect("the passes are valid"));
    a.suspend();
    let probe = a.read();
    a.exchange(&mut b, probe);
    assert_eq!(repairs(&a.receive(Message::View { view, asks: Asks::Nothing })), 0);
    assert!(a.bench.node.is_withholding());
}

#[test]
fn deferred_messages_are_limited_and_expire() {
    for (waited, expected) in [(Span(0), DEFERRED_MAX), (Span(1), 0)] {
        let mut a = Guarded::new(Versioning::Dotted);
        let Bench { node, out, now } = &mut a.bench;
        let (request, key) = (RequestId::default(), key_at(A));
        let siblings = node.held(&key).expect("it was put");
        out.sends = vec![(B, Message::Repair { request, key, siblings }); DEFERRED_MAX + 1];
        node.defer_stored_versions(*now, out);
        assert!(matches!(out.sends[..], [(B, Message::Probe { .. })]));
        *now = *now + node.config.request_timeout + waited;
        assert_eq!(repairs(&a.receive_digest(true)), expected);
    }
}
