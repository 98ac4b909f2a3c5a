//! Determines the ring's status from its members, its network and the states of its keys.

use super::census::Census;
use super::key::Obstacle;
use crate::api::health::{HealthStatus, Outstanding, RingHealth};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::rng::Probability;
use crate::base::time::Instant;
use crate::data::store::HintStore;
use crate::protocol::profile::Rule;
use crate::sim::disk::Health;
use crate::sim::network::Cut;
use crate::sim::world::World;

/// The most refused keys that are named.
const REFUSED_MAX: usize = 5;

impl World {
    /// Returns the ring's health. Its count of replicated keys is left at zero.
    pub(super) fn assess_ring(&self, census: &Census, at: Instant) -> RingHealth {
        let (config, ring) = (&self.setup.config, self.ring());
        let mut outstanding = Outstanding {
            is_partitioned: self.is_partitioned(at),
            missing_members: config.n.saturating_sub(self.truth().joined().count()) as u32,
            ..Outstanding::default()
        };
        let (mut hints, mut is_leaving) = (0, false);
        for node in self.participants() {
            self.assess_node(node, &mut outstanding);
            hints += self.hint_store(node).len() as u32;
            let has_records = self.view(node).is_some_and(|view| !view.store().is_empty());
            is_leaving |= has_records && !self.truth().has_joined(node);
        }
        if ring.is_moving() {
            let moving = ring.partitions().filter(|&it| ring.homes(it) != ring.targets(it));
            outstanding.moving = moving.count() as u32;
        }
        let totals = census.impaired.totals;
        for (key, health) in census.impaired.notable() {
            match health.obstacle {
                Some(Obstacle::OnlyInHints) => outstanding.need_handoff += 1,
                Some(_) if self.is_repaired_by_reads(key, at) => {}
                Some(Obstacle::NoHandoff) => outstanding.need_handoff += 1,
                Some(Obstacle::NoAntiEntropy) => outstanding.need_anti_entropy += 1,
                None => {}
            }
        }

        // Hints that are never delivered do not count once every key is replicated.
        let has_hints = hints > 0 && self.repairs().hinted_handoff;
        let has_work = totals.lacking > 0 || is_leaving || has_hints || ring.is_moving();
        if !has_work {
            outstanding.refused.clear();
        }
        let is_stuck = totals.offline > 0 || self.is_removal_stuck();
        let status = if is_stuck { HealthStatus::Degraded } else { outstanding.status(has_work) };
        let (keys, discarded) = (totals.by_state, census.lost_writes.losses.discards());
        RingHealth { status, keys, hints, discarded, outstanding }
    }

    /// Returns whether a fault lasts that slows or disturbs the ring without blocking it.
    pub(super) fn is_impaired(&self) -> bool {
        let mut members = self.truth().joined().map(|member| self.machine(member.node));
        members.any(|machine| machine.slowness > 1.0 || machine.disk.health != Health::Well)
            || *self.links.now() != self.setup.network
    }

    /// Returns whether a removal waits, because some partition has only removed replicas that are down.
    fn is_removal_stuck(&self) -> bool {
        let ring = self.ring();
        let is_stranded = |it| !ring.homes(it).iter().any(|&node| self.is_participant(node));
        self.setup.config.follows(Rule::NeverStartPartitionsEmpty)
            && ring.is_moving()
            && ring.partitions().any(is_stranded)
    }

    fn assess_node(&self, node: NodeId, outstanding: &mut Outstanding) {
        let (machine, name) = (self.machine(node), || self.setup.name(node).to_owned());
        let Some(running) = machine.node.as_ref().filter(|_| machine.is_up()) else {
            return outstanding.down.push(name());
        };
        let view = running.view();
        let is_running = |other| self.truth().has_joined(other) && self.machine(other).is_up();
        outstanding.suspicious += u32::from(view.suspects().any(|(other, ..)| is_running(other)));
        outstanding.stale_views += u32::from(view.membership().digest() != self.truth().digest());
        let records_max = self.setup.config.limits.records_max;
        if machine.disk.health == Health::Full || view.store().len() >= records_max {
            outstanding.full.push(name());
        }
        for key in view.refused_keys().take(REFUSED_MAX) {
            let key = String::from_utf8_lossy(key.bytes()).into_owned();
            if outstanding.refused.len() < REFUSED_MAX && !outstanding.refused.contains(&key) {
                outstanding.refused.push(key);
            }
        }
    }

    /// Returns the members, and the former members that are still handing their data over.
    pub(crate) fn participants(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.nodes().filter(|&node| self.is_participant(node))
    }

    pub(super) fn is_participant(&self, node: NodeId) -> bool {
        let truth = self.truth();
        truth.has_joined(node) || self.machine(node).node.is_some() && truth.member(node).is_some()
    }

    /// Returns the first N nodes of the key's preference list.
    pub(crate) fn replicas_of(&self, key: &Key) -> &[NodeId] {
        self.ring().homes(self.ring().partition_of(key.position()))
    }

    /// Returns the hints in a node's memory or, if it has crashed, on its disk.
    pub(crate) fn hint_store(&self, node: NodeId) -> &HintStore {
        self.view(node).map_or(&self.machine(node).disk.stored.hints, |view| view.hints())
    }

    /// Returns whether a request and its response would both get through now.
    pub(crate) fn can_reach(&self, from: NodeId, to: NodeId) -> bool {
        let is_open = |from, to| self.links.is_open(self.now, from, to);
        self.machine(to).is_up() && (from == to || is_open(from, to) && is_open(to, from))
    }

    fn is_partitioned(&self, at: Instant) -> bool {
        let takes_part = |node| self.is_participant(node);
        let divides = |cut: &Cut| cut.from().any(takes_part) && cut.to().any(takes_part);
        let network = self.links.now();
        let loses_all = [network.loss, network.corrupt].contains(&Probability::from_f64(1.0));
        loses_all && self.participants().nth(1).is_some()
            || self.cuts().iter().chain(self.links.clogs(at).map(|(link, _)| link)).any(divides)
    }

    /// Returns whether read repair is enabled, and a running workload reads the key.
    fn is_repaired_by_reads(&self, key: &Key, at: Instant) -> bool {
        self.repairs().read_repair
            && self.loads.all.iter().enumerate().any(|(index, load)| {
                let reads = load.plan.is_cart || load.plan.reads != Probability::NEVER;
                reads && !load.is_over(at) && !self.is_stopped(index) && load.keys.contains(key)
            })
    }
}
