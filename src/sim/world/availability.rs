//! Follows each scripted request, and records which nodes its coordinator could reach meanwhile.
//! [`Situation`] then says which outcome the request was entitled to.
//!
//! A request is not judged if its coordinator is unhealthy or changes its belief about the key's
//! nodes, if a forwarded put changes coordinators or the client chooses one, or if the run has
//! processing times or latency distributions.

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::protocol::message::{FailureReason, Notice};
use crate::sim::disk::Health;
use crate::sim::machine::MachineState;
use crate::sim::op::{OpKind, Outcome};
use crate::sim::oracle::availability::{Placement, Situation};
use crate::sim::setup::Coordination;
use crate::sim::verbs::Command;
use crate::sim::world::World;

/// Bounds the cost of a request in a large ring. Fallback nodes beyond these are not considered.
const FALLBACKS_MAX: usize = 64;

/// Every notice is compared with each request that is followed, so further ones are not judged.
const OPEN_MAX: usize = 256;

/// Only the swarm reads the verdict.
const IS_ENABLED: bool = cfg!(any(not(target_arch = "wasm32"), feature = "swarm"));

/// A request that is still being followed.
#[derive(Clone, Debug)]
pub(super) struct OpenRequest {
    op: usize,
    /// The nodes that have forwarded it, and then its coordinator.
    path: Vec<NodeId>,
    situation: Situation,
}

impl OpenRequest {
    fn coordinator(&self) -> NodeId {
        self.path[self.path.len() - 1]
    }

    /// Records that `from` cannot count on `to`. Returns whether the request can still be judged.
    fn disconnect(&mut self, from: NodeId, to: NodeId) -> bool {
        if from == self.coordinator() {
            self.situation.reachable.retain(|&node| node != to);
        }
        !self.path.windows(2).any(|hop| hop == [from, to])
    }
}

impl World {
    /// The functions after `follow_request` need to be called only if this is true.
    #[inline]
    pub(super) fn has_open_requests(&self) -> bool {
        IS_ENABLED && !self.seen.open_requests.is_empty()
    }

    /// Starts to follow a request, just before its first node receives it.
    pub(super) fn follow_request(&mut self, op: usize, via: NodeId, is_chosen: bool) {
        let may_ask_another = is_chosen && self.setup.coordination != Coordination::Server;
        if !IS_ENABLED || self.seen.is_blind || may_ask_another || self.setup.service != Span::ZERO
        {
            return;
        }
        if self.seen.open_requests.len() >= OPEN_MAX {
            return;
        }
        let Some(request) = self.open_request(op, vec![via]) else { return };
        self.seen.open_requests.push(request);
    }

    fn open_request(&self, op: usize, path: Vec<NodeId>) -> Option<OpenRequest> {
        let (record, view) = (&self.seen.ops[op], self.view(*path.last()?)?);
        let placement = self.placement(*path.last()?, &record.key)?;
        let fallbacks = self.fallbacks(*path.last()?, &record.key);
        let all =
            || placement.primaries.iter().chain(&placement.pending).chain(&fallbacks).copied();
        let is_new = |since| self.now < since + self.setup.config.request_timeout;
        let mut suspects = view.suspects().filter(|it| placement.primaries.contains(&it.0));
        let situation = Situation {
            has_new_suspect: suspects.any(|(.., since)| is_new(since)),
            is_read: record.kind == OpKind::Get,
            need: record.need as usize,
            is_repair_blocking: self.setup.config.is_repair_blocking(),
            suspected: all().filter(|&node| view.is_suspected(node)).collect(),
            reachable: all().filter(|&node| !view.is_suspected(node)).collect(),
            down: all().collect(),
            placement,
            fallbacks,
            ..Situation::default()
        };
        let mut request = OpenRequest { op, path, situation };
        self.sample(&mut request).then_some(request)
    }

    fn placement(&self, node: NodeId, key: &Key) -> Option<Placement> {
        let ring = self.view(node)?.ring();
        let partition = ring.partition_of(key.position());
        let primaries = ring.homes(partition).to_vec();
        let pending = ring.targets(partition).iter().filter(|node| !primaries.contains(node));
        Some(Placement { pending: pending.copied().collect(), primaries })
    }

    fn fallbacks(&self, node: NodeId, key: &Key) -> Vec<NodeId> {
        let Some(ring) = self.view(node).map(|view| view.ring()) else { return Vec::new() };
        let partition = ring.partition_of(key.position());
        let others = ring.distinct_nodes(partition).filter(|&node| !ring.concerns(partition, node));
        others.take(FALLBACKS_MAX).collect()
    }

    /// Narrows the situation by the present state. Returns whether the request can still be judged.
    fn sample(&self, request: &mut OpenRequest) -> bool {
        let (coordinator, key) = (request.coordinator(), &self.seen.ops[request.op].key);
        let OpenRequest { path, situation, .. } = request;
        let Situation { placement, reachable, down, is_read, .. } = situation;
        let agrees = |node: NodeId| self.placement(node, key).as_ref() == Some(&*placement);
        reachable.retain(|&node| {
            let is_refilling = *is_read && self.view(node).is_some_and(|it| it.is_refilling());
            self.is_connected(coordinator, node) && agrees(node) && !is_refilling
        });
        down.retain(|&node| self.machine_state(node) == MachineState::Crashed);

        let network = self.links.now();
        // A node may wait for the flush that is under way, and then for its own.
        let hop = network.latency.1.0 + network.between_zones.0 + 2 * self.setup.disk_latency.1.0;
        let round_trips =
            path.len() + usize::from(*is_read && self.setup.config.is_repair_blocking());
        let transit = Span(hop * (2 * round_trips as u64 + 1));
        let is_stable =
            agrees(coordinator) && self.fallbacks(coordinator, key) == situation.fallbacks;
        situation.transit = situation.transit.max(transit);
        is_stable
            && network.legs.iter().all(|latencies| latencies.is_empty())
            && self.is_healthy(coordinator)
            && path.windows(2).all(|hop| self.is_connected(hop[0], hop[1]))
    }

    fn is_healthy(&self, node: NodeId) -> bool {
        let machine = self.machine(node);
        machine.is_up()
            && machine.slowness <= 1.0
            && machine.disk.health == Health::Well
            && !machine.disk.is_flushing_at(self.now + self.setup.disk_latency.1)
            && self.view(node).is_some_and(|view| view.is_member())
    }

    fn is_connected(&self, one: NodeId, other: NodeId) -> bool {
        let is_open = |from, to| from == to || self.links.is_open(self.now, from, to);
        self.is_healthy(one) && self.is_healthy(other) && is_open(one, other) && is_open(other, one)
    }

    pub(super) fn follow_command(&mut self, command: &Command) {
        let is_message = matches!(command, Command::Message(_));
        let mut open = std::mem::take(&mut self.seen.open_requests);
        open.retain_mut(|request| !is_message && self.sample(request));
        self.seen.open_requests = open;
    }

    pub(super) fn follow_loss(&mut self, from: NodeId, to: NodeId) {
        let open = &mut self.seen.open_requests;
        open.retain_mut(|request| request.disconnect(from, to) && request.disconnect(to, from));
    }

    #[inline(never)]
    pub(super) fn follow_notice(&mut self, at: NodeId, notice: &Notice) {
        let op = notice.request().and_then(|request| self.op_served(at, request));
        let mut open = std::mem::take(&mut self.seen.open_requests);
        open.retain_mut(|request| match *notice {
            Notice::Suspects { node, .. } => request.disconnect(at, node),
            Notice::Trusts { node, .. } => {
                let is_coordinator = at == request.coordinator();
                request.situation.suspected.retain(|&other| !is_coordinator || other != node);
                true
            }
            Notice::Overloaded { ref key } => *key != self.seen.ops[request.op].key,
            _ if op != Some(request.op) => true,
            Notice::Acknowledged { replica, .. } => {
                request.situation.responders.push(replica.node);
                true
            }
            Notice::Forwards { to, .. } => {
                let forwarded = self.open_request(request.op, [&request.path, &[to][..]].concat());
                let is_on_path = at == request.coordinator();
                forwarded.filter(|_| is_on_path).map(|next| *request = next).is_some()
            }
            // A second coordinator may fail before the first one succeeds.
            Notice::Replaced { .. } => at == request.coordinator(),
            _ => true,
        });
        self.seen.open_requests = open;
    }

    /// A request that is too large or finds a table full says nothing about availability.
    pub(super) fn follow_failure(&mut self, op: usize, reason: FailureReason) {
        use FailureReason::{NoPrimary, Timeout, TooFewHealthy};
        self.seen.open_requests.retain_mut(|request| {
            request.situation.has_heard_failure |= request.op == op;
            request.op != op || matches!(reason, TooFewHealthy | Timeout | NoPrimary)
        });
    }

    pub(super) fn judge_request(&mut self, op: usize) {
        let open = &mut self.seen.open_requests;
        let Some(index) = open.iter().position(|request| request.op == op) else { return };
        let mut request = open.swap_remove(index);
        if !self.sample(&mut request) {
            return;
        }
        let (record, config) = (&self.seen.ops[op], &self.setup.config);
        let situation = &request.situation;
        let (is_kept, expected) = if situation.must_succeed(config) {
            (record.outcome == Outcome::Ok, "enough nodes were reachable")
        } else if request.path.len() == 1
            && situation.fallbacks.len() < FALLBACKS_MAX
            && situation.transit < config.request_timeout
            && situation.is_hopeless(config)
        {
            // Even a refusal waits for the coordinator's earlier writes.
            let is_prompt = (self.now - record.started).0 <= 2 * self.setup.disk_latency.1.0;
            let is_refused = matches!(record.outcome, Outcome::Refused(_));
            (is_refused && is_prompt, "its coordinator knew that too few nodes were up")
        } else {
            return;
        };
        let taken = self.now - record.started;
        let what = || {
            format!(
                "{} ended after {taken} ms with {:?}, but {expected}",
                record.name, record.outcome
            )
        };
        let moment = self.moment();
        self.seen.oracle.conduct_mut().on_request_judged(moment, is_kept, what);
    }
}
