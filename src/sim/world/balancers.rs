//! Connects the load balancers of a shop with `away` to the simulated machines.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::rc::Rc;

use crate::balancer::{Candidate, Pools, pick};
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
        node.index() >= self.setup.present() && self.open_nodes().any(is_unaware)
    }

    fn pools(&self) -> Pools {
        let present = self.setup.present();
        let mut nodes = Vec::from_iter(self.nodes().map(|node| Candidate {
            zone: &self.setup.nodes[node.index()].zone,
            is_founder: node.index() < present,
            is_member: self.truth().has_joined(node),
            is_ready: false,
        }));
        self.open_nodes().for_each(|node| nodes[node.index()].is_ready = !self.is_joining(node));
        Pools::new(&nodes, &|one, other| self.links.is_cut(one, other))
    }
}
