//! Routes the visits of a shop with `away`: first to a zone, then to one of that zone's nodes.
//!
//! A visit stays with its node, so no shopper crosses a partition between a read and a write.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::rng::{Probability, Rng};
use crate::sim::world::World;

#[derive(Clone, Debug, Default)]
pub(super) struct Balancers {
    /// The `away` of each workload that has one, with the workload's index.
    away: Vec<(usize, Probability)>,
    /// Computed when a visit needs them.
    pools: Option<Rc<Pools>>,
}

#[derive(Debug, PartialEq)]
struct Pools {
    /// The nodes that each zone's load balancer may pick. Zones are in the order of their nodes.
    by_zone: Vec<Vec<NodeId>>,
    /// The number of zones at the start. Only those are homes, so that a join moves no shopper.
    homes: usize,
}

impl Balancers {
    pub fn place(&mut self, load: usize, away: Probability) {
        self.away.push((load, away));
    }

    pub fn away(&self, load: usize) -> Option<Probability> {
        self.away.iter().rfind(|&&(other, _)| other == load).map(|&(_, away)| away)
    }

    /// Call it when a node's state, the membership or a partition has changed.
    pub fn invalidate(&mut self) {
        self.pools = None;
    }
}

impl Pools {
    /// Returns the pool of the cart's home zone, or of another that has a node. May be empty.
    fn for_visit(&self, cart: u32, is_away: bool, rng: &mut Rng) -> &[NodeId] {
        let home = cart as usize % self.homes;
        if !is_away && !self.by_zone[home].is_empty() {
            return &self.by_zone[home];
        }
        let others =
            (0..self.by_zone.len()).filter(|&it| it != home && !self.by_zone[it].is_empty());
        &self.by_zone[pick(others, rng).unwrap_or(home)]
    }
}

fn pick<T>(mut choices: impl Iterator<Item = T> + Clone, rng: &mut Rng) -> Option<T> {
    let count = choices.clone().count();
    choices.nth(rng.index(count.max(1)))
}

impl World {
    /// Returns the node for a new visit. Without one, each request goes to any node that is up.
    #[inline]
    pub(super) fn node_for_visit(
        &mut self,
        load: usize,
        client: usize,
        cart: u32,
    ) -> Option<NodeId> {
        let away = self.choices.balancers.away(load)?;
        self.balance(load, client, cart, away)
    }

    fn balance(
        &mut self,
        load: usize,
        client: usize,
        cart: u32,
        away: Probability,
    ) -> Option<NodeId> {
        let pools = self.choices.balancers.pools.take().unwrap_or_else(|| Rc::new(self.pools()));
        debug_assert_eq!(*pools, self.pools(), "a change did not invalidate the pools");
        self.choices.balancers.pools = Some(pools.clone());
        // One draw for each visit, so that every design gets the same shoppers at the same times.
        let rng = &mut Rng::from_u64(self.loads.all[load].rng.next_u64());
        let pool = pools.for_visit(cart, rng.chance(away), rng);
        // If all nodes are refusing, avoiding some would only flood the others.
        let has_room =
            |&node: &NodeId| !self.keeps_refusing(node) && !self.has_refused_lately(node);
        let has_choice = pool.iter().any(has_room);
        let is_usable = |node: &&NodeId| !(has_choice && self.keeps_refusing(**node));
        let any = pick(pool.iter().filter(is_usable), rng);
        let load = &self.loads.all[load];
        // A client that chooses its coordinator (§6.4) prefers a replica in its zone.
        let replica =
            load.clients[client].library.view().map(|view| view.ring()).and_then(|ring| {
                let partition =
                    ring.is_known().then(|| ring.partition_of(load.keys.key(cart).position()));
                ring.homes(partition?).iter().filter(is_usable).find(|node| pool.contains(node))
            });
        replica.or(any).copied()
    }

    /// A new node gets shoppers once the older nodes that it can reach have heard of it.
    fn is_joining(&self, node: NodeId) -> bool {
        let is_unaware = |other: NodeId| {
            let machine = self.machine(other);
            machine.up_since < self.machine(node).up_since
                && !machine.knows(node)
                && !self.links.is_cut(node, other)
        };
        node.index() >= self.setup.base.present() && self.open_nodes().any(is_unaware)
    }

    fn pools(&self) -> Pools {
        let mut zones: Vec<&str> = Vec::new();
        let mut zone_of = Vec::new();
        for node in &self.setup.base.nodes[..self.node_count()] {
            let known = zones.iter().position(|&zone| zone == node.zone);
            zone_of.push(known.unwrap_or(zones.len()));
            zones.extend(known.is_none().then_some(node.zone.as_str()));
        }
        let homes = zone_of[..self.setup.base.present()].iter().max().map_or(1, |last| last + 1);
        let mut by_zone = vec![Vec::new(); zones.len()];
        for node in self.open_nodes() {
            let zone = zone_of[node.index()];
            let others = || self.truth().joined().map(|it| it.node).filter(|&other| other != node);
            // Isolating a zone's only node cuts off that zone, which keeps its shoppers.
            let is_isolated = others().all(|other| self.links.is_cut(node, other))
                && others().any(|other| zone_of[other.index()] == zone);
            if !is_isolated && !self.is_joining(node) {
                by_zone[zone].push(node);
            }
        }
        Pools { by_zone, homes }
    }
}
