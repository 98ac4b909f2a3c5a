//! A look into a node, for the page, the checkers and the tests. Read-only.

use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::base::time::{Instant, Span};
use crate::data::merkle::Trees;
use crate::data::ring::Ring;
use crate::data::roster::Roster;
use crate::data::store::{HintStore, Store};
use crate::data::view::View;
use crate::node::Node;
use crate::protocol::admission::Admission;
use crate::protocol::config::Limits;
use crate::protocol::message::{Identity, Suspicion};

/// Read-only access to a node's state.
#[derive(Clone, Copy)]
pub struct NodeView<'n> {
    node: &'n Node,
}

impl<'n> NodeView<'n> {
    pub(super) fn of(node: &'n Node) -> NodeView<'n> {
        NodeView { node }
    }

    /// For what lies beside this file.
    pub(super) fn node(&self) -> &'n Node {
        self.node
    }

    pub fn identity(&self) -> Identity {
        self.node.identity
    }

    pub fn limits(&self) -> &'n Limits {
        &self.node.config.limits
    }

    pub fn ring(&self) -> &'n Ring {
        self.node.ring()
    }

    pub fn store(&self) -> &'n Store {
        &self.node.store
    }

    pub fn hints(&self) -> &'n HintStore {
        &self.node.hints
    }

    /// What it knows of members and tokens.
    pub fn membership(&self) -> &'n Rc<View> {
        self.node.membership.view()
    }

    /// The members as it knows them, in order. One that knows no token map yet knows itself and
    /// the seeds.
    pub fn members(&self) -> Vec<NodeId> {
        let view = self.membership();
        let joined = view.joined().map(|member| member.node);
        if view.ring().is_known() {
            return joined.collect();
        }
        let known = self.node.seeds.iter().copied().chain([self.node.id]);
        Roster::new(joined.chain(known)).nodes().to_vec()
    }

    /// Whether it belongs to the ring, by what it knows.
    pub fn is_member(&self) -> bool {
        self.membership().has_joined(self.node.id)
    }

    /// Returns whether the node is still fetching data that its storage has lost.
    pub fn is_refilling(&self) -> bool {
        self.node.recovery.refilled_from.is_some()
    }

    /// Whether it fetches the data of a lost disk, with safe recovery or by anti-entropy alone.
    pub(crate) fn is_restoring_disk(&self) -> bool {
        self.is_refilling() || self.node.anti_entropy.compared_since_loss.is_some()
    }

    /// Whether it has left and nothing is left for it to do: whatever it held is with others.
    pub fn is_gone(&self) -> bool {
        self.node.membership.own_row().is_none()
            && self.store().is_empty()
            && self.hints().is_empty()
            && !self.node.awaits_senders()
            && self.membership().member(self.node.id).is_some()
            && self.node.members.told == Some(self.membership().digest())
    }

    /// Whom this node takes for failed, on what evidence, since when.
    pub fn suspects(&self) -> impl Iterator<Item = (NodeId, Suspicion, Instant)> + use<'n> {
        let members = self.node.membership.roster().nodes();
        self.node.detector.suspects().map(move |(row, why, since)| (members[row], why, since))
    }

    /// How suspicious the silence of each other node is, in thousandths of phi; none where phi is
    /// not asked for.
    pub fn phis(&self, now: Instant) -> impl Iterator<Item = (NodeId, u32)> + use<'n> {
        let (detector, roster) = (&self.node.detector, self.node.membership.roster());
        let rows = (0..).zip(roster.nodes());
        rows.filter_map(move |(row, &node)| Some((node, detector.phi(row, now)?)))
    }

    /// How long nothing has been heard of each node that it knows.
    pub fn unheard(&self, now: Instant) -> impl Iterator<Item = (NodeId, Span)> + use<'n> {
        let (detector, roster) = (&self.node.detector, self.node.membership.roster());
        (0..).zip(roster.nodes()).map(move |(row, &node)| (node, detector.unheard(row, now)))
    }

    /// The age of the newest heartbeat of a member that it knows.
    pub fn known_age(&self, node: NodeId) -> u64 {
        self.node.membership.known_age(node)
    }

    /// When it gossips next.
    pub fn gossips_at(&self) -> Option<Instant> {
        self.node.timers.gossip
    }

    pub fn is_suspected(&self, node: NodeId) -> bool {
        self.node.is_suspected(node)
    }

    /// Requests it coordinates or has passed on.
    pub fn requests(&self) -> usize {
        self.node.requests.len()
    }

    /// What background work may take (§6.5).
    #[doc(hidden)]
    pub fn admission(&self) -> &'n Admission {
        &self.node.admission
    }

    /// The trees that it has made, as far as they were brought up to date.
    #[doc(hidden)]
    pub fn trees(&self) -> &'n Trees {
        &self.node.anti_entropy.trees
    }

    /// Returns a function from a partition and a branch to its Merkle hash. Branch 0 is the root.
    /// It brings outdated trees up to date in a copy, which shares the others with the node.
    pub(crate) fn merkle_hashes(&self) -> impl FnMut(PartitionId, usize) -> u64 + use<'n> {
        let (mut trees, store) = (self.trees().clone(), self.store());
        move |partition, branch| trees.hash(partition, store.partition(partition), branch)
    }

    /// The highest own counter remembered for a key without a record.
    pub fn floor(&self, key: &Key) -> u64 {
        self.node.floors.get(key).copied().unwrap_or(self.node.identity.counter_floor)
    }
}
