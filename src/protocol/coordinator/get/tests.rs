//! The decisions of a read, without a node. R is 2, and the primary replicas are A, B and C.

use super::*;
use crate::data::version::{Actor, Clock, Content, Siblings, Version};
use crate::protocol::config::{QuorumRule, ReadRepair};
use Decision::{
    AskFallback, AskNewSuspects, AskSuccessor, BeginWriteBack, CountEmpty, End, Fail, Repair,
    Reply, Restart, Wait,
};
use Event::*;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
/// The fallback node that is asked first.
const D: NodeId = NodeId(3);
/// The successor of a former replica, or the second fallback node.
const E: NodeId = NodeId(4);

#[derive(Clone, Copy, Debug)]
enum Event {
    Value(NodeId),
    /// A value that supersedes the other.
    Newer(NodeId),
    /// A tombstone that supersedes both.
    Deleted(NodeId),
    Empty(NodeId),
    Refilling(NodeId),
    RefillingDeleted(NodeId),
    Silent(NodeId),
    NotReplica(NodeId, Option<NodeId>),
    Repaired(NodeId),
    Timeout,
}

const fn primary(node: NodeId) -> Replica {
    Replica { node, stands_in_for: None }
}

fn record(counters: &[(NodeId, u64)], content: Content) -> Option<Record> {
    let clock = Clock::new(counters.iter().map(|&(node, it)| (Actor { node, epoch: 0 }, it)));
    Some(Siblings::record(Version::new(clock, content.into())))
}

/// A read, with the least that its coordinator must do for it.
struct Read {
    op: GetOp,
    config: Config,
    primaries: [Option<NodeId>; 3],
    has_new_suspect: bool,
}

impl Read {
    /// Returns a read of the production profile that has asked these nodes.
    fn of(asked: &[Replica]) -> Read {
        let op = GetOp::new(Tally::new(2, QuorumRule::Sloppy, asked), true, false);
        let primaries = [A, B, C].map(Some);
        Read { op, config: Config::default(), primaries, has_new_suspect: false }
    }

    fn new() -> Read {
        Read::of(&[A, B, C].map(primary))
    }

    /// Returns the decisions that follow the last event.
    fn after(&mut self, events: &[Event]) -> Vec<Decision> {
        let mut decisions = Vec::new();
        for &event in events {
            self.record(event);
            decisions = vec![self.step()];
            while !matches!(decisions[decisions.len() - 1], Wait | End | Restart | Fail(_)) {
                decisions.push(self.step());
            }
        }
        decisions
    }

    fn record(&mut self, event: Event) {
        let value = |counter| record(&[(A, counter)], Content::default());
        let (op, tombstone) = (&mut self.op, record(&[(A, 3)], Content::tombstone()));
        match event {
            Value(node) => _ = op.on_response(node, Response::Versions(value(1))),
            Newer(node) => _ = op.on_response(node, Response::Versions(value(2))),
            Deleted(node) => _ = op.on_response(node, Response::Versions(tombstone)),
            Empty(node) => _ = op.on_response(node, Response::Versions(None)),
            Refilling(node) => _ = op.on_response(node, Response::Refilling(None)),
            RefillingDeleted(node) => _ = op.on_response(node, Response::Refilling(tombstone)),
            Silent(node) => _ = op.on_silence(node),
            NotReplica(node, successor) => op.on_not_replica(node, successor),
            Repaired(node) => _ = op.on_response(node, Response::Repaired),
            Timeout => op.is_overdue = true,
        }
    }

    fn step(&mut self) -> Decision {
        let Read { op, config, primaries, has_new_suspect } = self;
        let decision =
            op.decide(&Facts { config, primaries, has_new_suspects: &|| *has_new_suspect });
        match decision {
            Wait | End | Restart | Fail(_) => {}
            Reply => op.phase = Phase::Replied,
            Repair => _ = op.take_stale(),
            AskFallback(failed) => {
                let node = if op.tally.is_asked(D) { E } else { D };
                op.on_replaced(Some(Replica { node, stands_in_for: Some(failed.node) }));
            }
            AskSuccessor(_, node) => op.on_replaced(Some(primary(node))),
            AskNewSuspects => {
                *has_new_suspect = false;
                op.tally.ask(primary(C));
            }
            CountEmpty(node) => _ = op.count(node, None),
            BeginWriteBack => {
                let (result, read) = (op.merged.clone().unwrap(), op.responders().collect());
                op.phase = Phase::Repairing(Box::new(WriteBack::new(result, read, 0)));
            }
            Decision::WriteBack => _ = op.take_unwritten(&[A, B, C]),
        }
        decision
    }
}

#[test]
fn each_kind_of_response_has_its_decisions_in_each_phase() {
    const FALLBACK: Decision = AskFallback(primary(C));
    const SUCCESSOR: &[Decision] = &[AskSuccessor(primary(C), E), Wait];
    const WAIT: &[Decision] = &[Wait];
    const REPLY: &[Decision] = &[Reply, Wait];
    const FINISH: &[Decision] = &[Reply, Repair, End];
    const WRITE_BACK: &[Decision] = &[Decision::WriteBack, Wait];
    const REPAIR: &[Decision] = &[Repair, End];
    let late = [timeout(2, 1)];
    #[rustfmt::skip]
    let table: [(Event, [&[Decision]; 4]); 14] = [
        // event                  Collecting  AwaitingPrimaries  Repairing  Replied
        (Value(C),               [REPLY, FINISH, WRITE_BACK, REPAIR]),
        (Newer(C),               [REPLY, FINISH, WRITE_BACK, REPAIR]),
        (Deleted(C),             [WAIT, FINISH, WRITE_BACK, REPAIR]),
        (Empty(C),               [REPLY, FINISH, WRITE_BACK, REPAIR]),
        (Value(D),               [REPLY, &[Reply, Repair, Wait], WRITE_BACK, &[Repair, Wait]]),
        (Empty(D),               [REPLY, WAIT, WRITE_BACK, &[Repair, Wait]]),
        (Refilling(C),           [&[CountEmpty(C), Reply, Wait], &[CountEmpty(C), Reply, Repair, End],
                                  &[CountEmpty(C), Decision::WriteBack, Wait], &[CountEmpty(C), Repair, End]]),
        (RefillingDeleted(C),    [WAIT, FINISH, WRITE_BACK, REPAIR]),
        // A has responded already.
        (Newer(A),               [WAIT, WAIT, WAIT, WAIT]),
        (Silent(C),              [&[FALLBACK, Wait], &[FALLBACK, Wait], WAIT, &[Repair, Wait]]),
        (NotReplica(C, None),    [&[FALLBACK, Wait], &[FALLBACK, Reply, Wait], WAIT, &[Repair, Wait]]),
        (NotReplica(C, Some(E)), [SUCCESSOR, SUCCESSOR, SUCCESSOR, SUCCESSOR]),
        (Repaired(B),            [WAIT, WAIT, REPLY, WAIT]),
        (Timeout,                [&late, &[Reply, End], &late, &[End]]),
    ];
    let phases: [(&str, ReadRepair, &[Event]); 4] = [
        ("Collecting", ReadRepair::On, &[Value(A)]),
        ("AwaitingPrimaries", ReadRepair::On, &[Empty(A), Empty(B)]),
        ("Repairing", ReadRepair::Blocking, &[Value(A), Empty(B)]),
        ("Replied", ReadRepair::On, &[Value(A), Value(B)]),
    ];
    for (event, row) in table {
        for ((phase, read_repair, before), expected) in phases.into_iter().zip(row) {
            let mut read = Read::new();
            read.config.read_repair = read_repair;
            if matches!(event, Value(D) | Empty(D)) {
                read.after(&[Silent(C)]);
            }
            read.after(before);
            assert!(format!("{:?}", read.op.phase).starts_with(phase), "{:?}", read.op.phase);
            assert_eq!(read.after(&[event]), expected, "{event:?} in {phase}");
        }
    }
}

#[test]
fn a_read_without_a_value_says_not_found_only_if_it_knows_or_trusts_fallback_nodes() {
    let no_primary = Fail(Failure { reason: FailureReason::NoPrimary, needed: 1, reached: 0 });
    let fallback = |node, absent| Replica { node, stands_in_for: Some(absent) };
    let all = [A, B, C].map(primary);
    let none = [fallback(D, A), fallback(E, B), fallback(NodeId(5), C)];
    let table: [(&[Replica], &[Event], Decision); 6] = [
        (&all, &[Empty(A), Empty(B), Empty(C)], Reply),
        (&all, &[Empty(A), Empty(B), Timeout], Reply),
        (&all, &[Empty(A), RefillingDeleted(B), Timeout], timeout(2, 2)),
        (&none, &[Empty(D), Empty(E)], Wait),
        (&none, &[Empty(D), Empty(E), Timeout], no_primary),
        (&none[..2], &[Empty(D), Empty(E)], no_primary),
    ];
    for (asked, events, expected) in table {
        assert_eq!(Read::of(asked).after(events)[0], expected, "{events:?}");
        let mut trusting = Read::of(asked);
        trusting.op.trusts_fallbacks = true;
        trusting.after(events);
        assert!(matches!(trusting.op.phase, Phase::Replied), "{events:?}");
    }
}

#[test]
fn in_the_papers_profile_not_found_counts_toward_r_like_any_response() {
    let mut read = Read::new();
    read.op.needs_primaries = false;
    assert_eq!(read.after(&[Silent(C), Empty(D), Empty(A)]), [Reply, Wait]);
}

#[test]
fn a_fallback_nodes_not_found_counts_once_the_key_is_found_and_does_not_time_out() {
    let mut read = Read::new();
    assert_eq!(read.after(&[Silent(C), Empty(D), Silent(D)]), [Wait]);
    assert_eq!(read.after(&[Value(A)]), [CountEmpty(D), Reply, Wait]);
}

#[test]
fn a_replica_that_has_just_become_suspect_is_asked_before_the_read_says_not_found() {
    let mut read = Read::of(&[primary(A), primary(B)]);
    read.has_new_suspect = true;
    assert_eq!(read.after(&[Empty(A), Empty(B)]), [AskNewSuspects, Wait]);
    assert_eq!(read.after(&[Value(C)]), [Reply, Repair, End]);
}

#[test]
fn a_read_with_pending_replicas_restarts_when_its_view_is_out_of_date() {
    let mut read = Read::of(&[primary(A), primary(B)]);
    read.primaries = [Some(A), None, None];
    assert_eq!(read.after(&[NotReplica(B, None)]), [Restart]);
}

#[test]
fn a_blocking_read_returns_its_fixed_result_whatever_arrives_later() {
    let mut read = Read::new();
    read.config.read_repair = ReadRepair::Blocking;
    assert_eq!(read.after(&[Value(A), Empty(B)]), [BeginWriteBack, Decision::WriteBack, Wait]);
    read.after(&[Newer(C)]);
    assert_eq!(read.op.result(), record(&[(A, 1)], Content::default()).as_ref());
}

#[test]
fn the_result_has_every_version_that_no_other_supersedes() {
    let mut op = Read::new().op;
    op.count(A, record(&[(A, 1)], Content::default()));
    op.count(B, record(&[(A, 2)], Content::default()));
    op.count(C, record(&[(A, 1), (B, 1)], Content::default()));
    assert_eq!(op.result().map(|result| result.versions().len()), Some(2));
}

#[test]
fn each_stale_node_is_repaired_once_however_late_it_responds() {
    let mut read = Read::new();
    [Value(A), Newer(B)].into_iter().for_each(|event| read.record(event));
    assert_eq!(read.op.take_stale()[..], [Stale { node: A, source: Some(B) }]);
    read.record(Empty(C));
    assert_eq!(read.op.take_stale()[..], [Stale { node: C, source: Some(A) }]);
    assert!(read.op.take_stale().is_empty());
}
