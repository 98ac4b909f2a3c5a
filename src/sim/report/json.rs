//! The result as one JSON object, written node by node and operation by operation: a large one
//! never stands in memory twice.

use serde::ser::{Serialize, Serializer};

use super::describe;
use crate::api::{self, Decimal, Entries, LazyEntries};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::pool::Pooled;
use crate::base::time::Span;
use crate::data::version::Siblings;
use crate::describe::versions::versions;
use crate::sim::machine::MachineState;
use crate::sim::op::{Acknowledged, OpRecord, Outcome};
use crate::sim::oracle::{Check, CheckClass};
use crate::sim::world::World;

/// The result of a world as it stands now.
pub struct Report<'w> {
    world: &'w World,
    /// The nodes in the order of names, and each node's place in it.
    by_name: Vec<NodeId>,
    ranks: Vec<usize>,
    /// How many tokens each node owns by the true map.
    tokens: Vec<usize>,
    has_beliefs: bool,
}

impl<'w> Report<'w> {
    pub fn new(world: &'w World) -> Report<'w> {
        let count = world.node_count();
        let mut by_name: Vec<NodeId> = world.nodes().collect();
        by_name.sort_by(|&a, &b| world.setup().name(a).cmp(world.setup().name(b)));
        let mut ranks = vec![0; count];
        by_name.iter().enumerate().for_each(|(rank, node)| ranks[node.index()] = rank);
        let mut tokens = vec![0; count];
        let ring = world.ring();
        for owner in ring.token_owners().iter().flatten() {
            tokens[owner.index()] += 1;
        }
        Report { world, by_name, ranks, tokens, has_beliefs: true }
    }

    /// Not what each node believes of each other: in a ring of a thousand that is a million names.
    pub fn at_a_glance(self) -> Report<'w> {
        Report { has_beliefs: false, ..self }
    }

    /// One line, as everything else that is for programs.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a report has text for keys and finite numbers")
    }

    fn name(&self, node: NodeId) -> &'w str {
        self.world.setup().name(node)
    }

    /// As they are written: in a large ring these lists are most of the report.
    fn in_order_of_names(&self, nodes: &[NodeId]) -> Vec<&'w str> {
        let mut is_listed = vec![false; self.ranks.len()];
        nodes.iter().for_each(|node| is_listed[node.index()] = true);
        let listed = self.by_name.iter().filter(|node| is_listed[node.index()]);
        listed.map(|&node| self.name(node)).collect()
    }
}

impl Serialize for Report<'_> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let world = self.world;
        let expects = world.expects().iter().map(|expected| api::Expectation {
            at_ms: Decimal(expected.at.as_ms_f64()),
            ok: expected.ok,
            why: &expected.why,
        });
        let ignored = world.idle().iter().map(|idle| api::IgnoredCommand {
            at_ms: Decimal(idle.at.as_ms_f64()),
            why: &idle.why,
        });
        let checks = world.checks();
        api::WorldState {
            digest: format!("{:016x}", world.digest()),
            now_ms: Decimal(world.now().as_ms_f64()),
            events: world.events(),
            ops: LazyEntries { len: world.ops().len(), entry: &|index| self.op(index) },
            nodes: LazyEntries { len: world.node_count(), entry: &|index| self.node(index) },
            counters: Entries(world.counters().iter().map(|(name, n)| (name.into(), n)).collect()),
            load: world.load().view(world.now()),
            without_effect: (!world.idle().is_empty()).then(|| ignored.collect()),
            invariants: checks.iter().map(invariant).collect(),
            expects: expects.collect(),
        }
        .serialize(to)
    }
}

impl<'w> Report<'w> {
    fn node(&self, index: usize) -> (&'w str, api::WorldNode<'w>) {
        let (world, node) = (self.world, NodeId(index as u32));
        let replicas = world.replicas(node).into_iter();
        let keys = replicas.map(|(key, held)| (key.bytes(), versions(world, held.versions())));
        let has_phi = self.has_beliefs && world.setup().config.suspect_phi.is_some();
        let view = api::WorldNode {
            state: world.machine_state(node).into(),
            keys: Entries::by_key(keys),
            hints: self.hints(node),
            members: self.has_beliefs.then(|| self.in_order_of_names(&world.members(node))),
            suspects: self.has_beliefs.then(|| self.in_order_of_names(&world.suspects(node))),
            partitions: self.tokens_of(node),
            merkle_root: Some(format!("{:016x}", world.merkle_root(node))),
            queue: (world.setup().service > Span::ZERO).then(|| world.machine(node).inbox.len()),
            phi: has_phi.then(|| describe::phis(world, node)),
        };
        (self.name(node), view)
    }

    fn op(&self, index: usize) -> (&'w str, api::WorldOp<'w>) {
        let (world, op) = (self.world, &self.world.ops()[index]);
        let replica = |Acknowledged { replica, .. }| api::WorldReplica {
            node: self.name(replica.node),
            stands_in_for: replica.stands_in_for.map(|node| self.name(node)),
        };
        let (error, definite) = describe::failure(&op.outcome).unzip();
        let view = api::WorldOp {
            outcome: (&op.outcome).into(),
            key: op.key.bytes().into(),
            coordinator: op.coordinator.map(|node| self.name(node)),
            started_ms: Some(op.started.as_ms_f64()),
            latency_ms: op.finished.map(|finished| (finished - op.started).as_ms_f64()),
            versions: (op.outcome == Outcome::Ok).then(|| versions(world, &op.versions)),
            replicas: Some(in_list_order(world, op).into_iter().map(replica).collect()),
            error,
            definite,
        };
        (&op.name, view)
    }

    /// The tokens that a node owns, as it knows the ring while it runs: of rings that never heard
    /// of each other each has a map of its own. The true map is counted once for all.
    fn tokens_of(&self, node: NodeId) -> usize {
        let known = self.world.view(node).map(|view| view.membership());
        match known.filter(|known| known.digest() != self.world.truth().digest()) {
            Some(known) => known.ring().tokens_of(node),
            None => self.tokens[node.index()],
        }
    }

    fn hints(&self, node: NodeId) -> Vec<api::WorldHint<'w>> {
        let mut hints = self.world.hints(node);
        hints.sort_by_key(|(target, ..)| self.ranks[target.index()]);
        let hint = |(target, key, _): (NodeId, &Key, &Pooled<Siblings>)| api::WorldHint {
            target: self.name(target),
            key: key.bytes().into(),
        };
        hints.into_iter().map(hint).collect()
    }
}

/// `ok`, `refused`, `timeout`, or `pending` for what had no answer when the run ended.
pub fn outcome_word(outcome: &Outcome) -> &'static str {
    match outcome {
        Outcome::Pending => "pending",
        Outcome::Ok => "ok",
        Outcome::Refused(_) => "refused",
        Outcome::Timeout(_) => "timeout",
    }
}

/// Who acknowledged, each once, in the order of the key's preference list.
pub fn in_list_order(world: &World, op: &OpRecord) -> Vec<Acknowledged> {
    let mut seen: Vec<Acknowledged> = Vec::with_capacity(op.acknowledged.len());
    for acknowledged in &op.acknowledged {
        if seen.iter().all(|other| other.replica != acknowledged.replica) {
            seen.push(*acknowledged);
        }
    }
    let ring = world.ring();
    let list: Vec<NodeId> = ring.distinct_nodes(ring.partition_of(op.key.position())).collect();
    let place = |node: NodeId| list.iter().position(|&other| other == node);
    seen.sort_by_key(|acknowledged| place(acknowledged.replica.node));
    seen
}

pub fn state_word(state: MachineState) -> &'static str {
    match state {
        MachineState::Up => "up",
        MachineState::Crashed => "crashed",
        MachineState::Paused => "paused",
        MachineState::Left => "left",
    }
}

fn invariant(check: &Check) -> api::Invariant<'_> {
    api::Invariant {
        name: check.name,
        class: class_word(check.class),
        paper: check.paper,
        ok: check.ok,
        armed_since_ms: check.armed_since.map(|since| Decimal(since.as_ms_f64())),
        count: check.count,
        broken: check.broken.as_ref().map(|broken| api::Violation {
            at_ms: Decimal(broken.at.as_ms_f64()),
            event: broken.event,
            what: &broken.what,
        }),
    }
}

pub fn class_word(class: CheckClass) -> &'static str {
    match class {
        CheckClass::Always => "always",
        CheckClass::Eventually => "eventually",
        CheckClass::NotPromised => "not promised",
    }
}
