//! A read (§4.5) and read repair (§5): the coordinator asks N nodes, replies after R responses, and
//! then updates the replicas that were stale.
//!
//! ```text
//!   client        coordinator       other replicas
//!     │── get ───────▶│── Fetch ─────────▶│
//!     │               │◀──────── Fetched ─│
//!     │◀─── versions ─│                   │   after R responses
//!     │               │── Repair ────────▶│   after all responses, to stale replicas only
//! ```
//!
//! Each read is a state machine, [`GetOp`], which decides when to wait, ask, reply or fail. This
//! file tells it what happens, and carries out its decisions. The functions are in the diagram's
//! order, followed by those for nodes that fail. D32 and the like are deviations from the paper,
//! which `docs/design/deviations.md` explains. One is *blocking* read repair, before the reply.

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId, RequestId};
use crate::base::time::Instant;
use crate::data::version::{Clock, Context, Record};
use crate::node::Node;
use crate::node::quorum::{Quorum, answer, refuse, watch_trip};
use crate::node::recovery::prune;
use crate::protocol::config::ReadRepair;
use crate::protocol::coordinator::get::{
    Decision, Facts, GetOp, Phase, Response, Stale, has_value,
};
use crate::protocol::coordinator::table::{Kind, Places, Running};
use crate::protocol::coordinator::tally::Tally;
use crate::protocol::message::{Cause, Mechanism, Message, Notice, Origin, Outbox, Replica, Reply};
use crate::protocol::profile::Rule;

/// What a client asks for, and until when it waits.
pub(super) struct Get {
    pub origin: Origin,
    pub deadline: Instant,
    pub key: Key,
    pub r: Option<u32>, // Overrides the ring's R.
    /// Whether the client accepts "not found" from fallback nodes alone.
    pub trusts_fallbacks: bool,
}

/// A read that this node coordinates, borrowed from its table of requests.
pub(super) struct Read<'r> {
    /// The time of the input that is being handled.
    pub now: Instant,
    pub request: RequestId,
    pub origin: Origin,
    pub deadline: Instant,
    pub key: &'r Key,
    pub partition: PartitionId,
    /// The first N nodes of the key's preference list, whether they are up or not.
    pub primaries: &'r mut Places,
    pub op: &'r mut GetOp,
}

impl Node {
    /// Asks the first N healthy nodes of the key's preference list for their versions. Any node may
    /// coordinate a read (§6.4), so none is forwarded.
    #[inline]
    pub(super) fn coordinate_get(&mut self, now: Instant, get: Get, out: &mut Outbox) {
        let Get { origin, deadline, key, r, trusts_fallbacks } = get;
        let r = r.unwrap_or(self.config.r as u32);
        if let Some(reason) = self.refusal(&key, 0, r) {
            return refuse(origin, reason, r, 0, out);
        }
        let partition = self.ring().partition_of(key.position());
        let mut quorum = self.quorum(partition, r, self.config.quorum.counts_stand_ins());
        // These fail the read if too few nodes appear to be up for R, or for a blocking repair.
        if !self.is_attainable(origin, &mut quorum, out) || !self.can_repair(origin, &quorum, out) {
            return;
        }

        let Quorum { replicas, .. } = &quorum;
        let tally = Tally::new(r as usize, self.rule_for(partition, replicas), replicas);
        let not_found_waits = self.config.follows(Rule::AwaitSlowReplicas); // D33
        let kind = Kind::Get(GetOp::new(tally, not_found_waits, trusts_fallbacks));
        let homes = self.places(partition); // The primary replicas.
        let running = Running { origin, key: key.clone(), partition, homes, deadline, kind };
        let sequence = self.begin(now, running, r, replicas, out);
        self.expire_early(sequence, origin, deadline); // If the client's timeout is shorter.
        let request = self.request_id(sequence);
        for replica in replicas.iter().filter(|replica| replica.node != self.id) {
            let (key, stands_in_for) = (key.clone(), self.asked_as(partition, replica));
            out.send(replica.node, Message::Fetch { request, key, stands_in_for });
        }
        if replicas.iter().any(|replica| replica.node == self.id) {
            self.update_read(now, request, out, Node::read_locally);
        }
    }

    /// Sends a coordinator this node's versions of a key, including its hinted replicas. A fallback
    /// node is told which replica it `stands_in_for` (§4.6).
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn on_fetch(
        &self,
        from: NodeId,
        request: RequestId,
        key: &Key,
        stands_in_for: Option<NodeId>,
        out: &mut Outbox,
    ) {
        if !self.is_wiped_replica(stands_in_for) && !self.may_serve(key, stands_in_for) {
            // The coordinator's ring is out of date. A node that has lost its disk cannot tell.
            return self.say_not_home(from, request, out);
        }
        let siblings = self.sendable(key);
        let response = match !has_value(&siblings) && self.may_have_lost_keys(stands_in_for) {
            false => Message::Fetched { request, siblings },
            // This node is refilling a lost disk, so the key may well exist (D30).
            true => Message::Refilling { request, deleted: siblings },
        };
        out.send(from, response);
        self.flush_for_blocking_read(out);
    }

    /// Adds the coordinator's own versions to its read, like any other response.
    #[inline]
    fn read_locally(&mut self, read: &mut Read, out: &mut Outbox) {
        self.flush_for_blocking_read(out);
        let response = match self.held(read.key) {
            held if self.view().is_refilling() && !has_value(&held) => Response::Refilling(held),
            held => Response::Versions(held),
        };
        let counted = read.op.on_response(self.id, response);
        self.note_counted(read, counted, out);
    }

    /// Adds another node's response to its read.
    pub(super) fn count_fetched(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        response: Response,
        out: &mut Outbox,
    ) {
        self.update_read(now, request, out, |node, read, out| {
            let counted = read.op.on_response(from, response);
            node.note_counted(read, counted, out);
        });
    }

    /// Carries out the read's decisions until it must wait or is over. Returns the last decision.
    fn advance(&mut self, read: &mut Read, out: &mut Outbox) -> Decision {
        loop {
            let has_new_suspects = &|| !self.new_suspects(read).is_empty();
            let facts = Facts { config: &self.config, primaries: read.primaries, has_new_suspects };
            match read.op.decide(&facts) {
                Decision::Reply => self.reply(read, out),
                Decision::Repair => self.repair(read, out),
                last @ (Decision::Wait | Decision::End | Decision::Restart) => return last,
                Decision::Fail(failure) => {
                    self.note_silent_replicas(read);
                    self.watch_answer(read.now, read.origin, read.deadline, out);
                    answer(read.origin, Reply::Failed(failure).into(), out);
                    return Decision::End;
                }
                Decision::AskFallback(failed) => self.ask_fallback(read, failed, out),
                Decision::AskSuccessor(old, new) => self.ask_successor(read, old, new, out),
                Decision::AskNewSuspects => self.ask_new_suspects(read, out),
                Decision::CountEmpty(node) => {
                    let counted = read.op.count(node, None);
                    self.note_counted(read, counted, out);
                }
                Decision::BeginWriteBack => self.begin_write_back(read), // A blocking repair.
                Decision::WriteBack => self.write_back(read, out),
            }
        }
    }

    /// Replies with every version that no other supersedes. The context covers them all, so the
    /// client's next write will supersede them (§4.4).
    #[inline]
    fn reply(&mut self, read: &mut Read, out: &mut Outbox) {
        let result = read.op.result();
        let clock = result.map_or_else(Clock::default, |result| result.clock());
        // The client's next write goes to the node that responded fastest (§5).
        let reader = read.op.responders().next();
        let mut context = Context { key: read.key.clone(), clock, reader };
        prune(&self.config, &mut context, result.map_or(&[], |result| result.versions()), out);
        let mut siblings = result.filter(|result| !result.is_deleted()).cloned();
        if self.config.follows(Rule::HideTombstones) {
            siblings = siblings.map(|all| all.without_tombstones().unwrap_or(all));
        }
        read.op.phase = Phase::Replied;
        self.watch_answer(read.now, read.origin, read.deadline, out);
        answer(read.origin, Reply::Got { siblings, context }.into(), out);
    }

    /// Read repair (§5): sends the merged versions to the primary replicas that were stale.
    /// Fallback nodes are left out, because they hold a key only until they have handed it off.
    #[inline]
    fn repair(&mut self, read: &mut Read, out: &mut Outbox) {
        let stale = read.op.take_stale();
        let Some(merged) = &read.op.merged else { return };
        if !merged.fits() {
            // No message could carry it, so the key is reported to the operator instead.
            if self.is_home_of(read.key) {
                self.note_refusal(read.key);
            }
            return;
        }
        let is_on = self.config.read_repair != ReadRepair::Off && self.switches.read_repair;
        for &stale in &stale {
            if is_on && self.ring().is_home(read.partition, stale.node) {
                self.send_repair(read, stale, merged, out);
            }
        }
    }

    /// Repairs one replica. Returns true if that is the coordinator itself, and now has the record.
    pub(super) fn send_repair(
        &mut self,
        &Read { request, key, .. }: &Read,
        Stale { node, source }: Stale,
        record: &Record,
        out: &mut Outbox,
    ) -> bool {
        let cause = Cause::own(Mechanism::ReadRepair, request);
        out.hands_on(key, node, Cause { peer: source, ..cause });
        out.notice(|| Notice::ReadRepair { request, key: key.clone(), node });
        if node == self.id {
            return self.store_own(key, record, &cause, out);
        }
        out.send(node, Message::Repair { request, key: key.clone(), siblings: record.clone() });
        false
    }

    /// Stores a read repair.
    pub(super) fn on_repair(
        &mut self,
        from: NodeId,
        request: RequestId,
        (key, record): (&Key, &Record),
        out: &mut Outbox,
    ) {
        let cause = Cause::message(Mechanism::ReadRepair, request, from);
        let is_stored = self.is_home_of(key) && self.store_own(key, record, &cause, out);
        if self.may_acknowledge(is_stored, out) {
            out.send(from, Message::Repaired { request });
        }
    }

    /// Asks the next healthy node of the preference list in place of one that has failed (§4.6).
    #[cold]
    fn ask_fallback(&mut self, read: &mut Read, failed: Replica, out: &mut Outbox) {
        let uses_fallbacks = self.config.quorum.counts_stand_ins();
        let is_asked = |node| read.op.tally.is_asked(node);
        let primaries = Some(&**read.primaries);
        match self.next_healthy(read.partition, primaries, uses_fallbacks, failed, &is_asked) {
            Some(next) => self.fetch_instead(read, failed, next, out),
            None => read.op.on_replaced(None),
        }
    }

    /// Asks the node that has become a primary replica in place of a former one (§4.9).
    #[cold]
    fn ask_successor(&mut self, read: &mut Read, old: Replica, node: NodeId, out: &mut Outbox) {
        let slot = read.primaries.iter_mut().find(|slot| **slot == Some(old.node));
        *slot.expect("only a primary replica has a successor") = Some(node);
        self.fetch_instead(read, old, Replica { node, stands_in_for: None }, out);
    }

    fn fetch_instead(&mut self, read: &mut Read, failed: Replica, next: Replica, out: &mut Outbox) {
        let request = read.request;
        out.notice(|| Notice::Replaced { request, silent: failed.node, by: next });
        read.op.on_replaced(Some(next));
        if next.node == self.id {
            return self.read_locally(read, out);
        }
        self.requests.wait_for(request.sequence, next.node, read.now + self.patience(next.node));
        let stands_in_for = self.asked_as(read.partition, &next);
        out.send(next.node, Message::Fetch { request, key: read.key.clone(), stands_in_for });
    }

    /// Measures the round trip of a response that counts, and reports it to observers.
    #[inline]
    fn note_counted(&mut self, read: &Read, node: Option<Replica>, out: &mut Outbox) {
        if let Some(replica) = node {
            watch_trip(&self.config, &mut self.trips, replica, read.deadline, read.now);
            out.notice(|| Notice::Acknowledged { request: read.request, replica });
        }
    }

    /// Looks a read up, lets `update` record what has happened to it, and advances it. Returns
    /// false if the request is not a read that this node still coordinates.
    #[inline]
    pub(super) fn update_read(
        &mut self,
        now: Instant,
        request: RequestId,
        out: &mut Outbox,
        update: impl FnOnce(&mut Node, &mut Read, &mut Outbox),
    ) -> bool {
        let Some(sequence) = self.own_sequence(request) else { return false };
        // The running requests are lent out, so that the node and the read can both be changed.
        let mut lent = self.requests.lend();
        let (mut last, mut again) = (None, None);
        if let Some(running) = lent.get_mut(lent.number_of(sequence))
            && let Running { origin, deadline, partition, .. } = *running
            && let Running { kind: Kind::Get(op), key, homes: primaries, .. } = running
        {
            let mut read = Read { now, request, origin, deadline, key, partition, primaries, op };
            update(self, &mut read, out);
            last = Some(self.advance(&mut read, out));
            if last == Some(Decision::Restart) {
                let (r, trusts_fallbacks) = (Some(op.tally.need() as u32), op.trusts_fallbacks);
                again = Some(Get { origin, deadline, key: key.clone(), r, trusts_fallbacks });
            }
        }
        self.requests.take_back(lent);
        if matches!(last, Some(Decision::End | Decision::Restart)) {
            self.requests.end(sequence);
        }
        if let Some(get) = again {
            self.coordinate_get(now, get, out);
        }
        last.is_some()
    }
}
