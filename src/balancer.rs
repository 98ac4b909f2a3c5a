//! L4: the load balancers in front of a shop. The simulator and the live ring share them.
//!
//! A visit goes first to a zone, and then to one of that zone's nodes. It stays with that node, so
//! no shopper crosses a network partition between a read and a write.

use crate::base::id::NodeId;
use crate::base::rng::Rng;

/// What the load balancers know of a node.
pub struct Candidate<'z> {
    pub zone: &'z str,
    /// Only a zone with such a node is the home of carts, so that a join moves no shopper.
    pub is_founder: bool,
    pub is_member: bool,
    /// Whether it runs, and is ready for requests.
    pub is_ready: bool,
}

#[derive(Debug, PartialEq)]
pub struct Pools {
    /// The nodes that each zone's load balancer may pick. Zones are in the order of their nodes.
    by_zone: Vec<Vec<NodeId>>,
    /// How many of the first zones are the home of carts.
    homes: usize,
}

impl Pools {
    /// A node's id is its index in `nodes`. Founders come first.
    pub fn new(nodes: &[Candidate<'_>], is_cut: &dyn Fn(NodeId, NodeId) -> bool) -> Pools {
        let numbered = || (0..).map(NodeId).zip(nodes);
        let (mut zones, mut pools) = (Vec::new(), Pools { by_zone: Vec::new(), homes: 1 });
        for (id, node) in numbered() {
            let zone = zones.iter().position(|&zone| zone == node.zone).unwrap_or(zones.len());
            if zone == zones.len() {
                zones.push(node.zone);
                pools.by_zone.push(Vec::new());
            }
            if node.is_founder {
                pools.homes = pools.homes.max(zone + 1);
            }
            let others = || numbered().filter(|&(other, it)| it.is_member && other != id);
            // Isolating a zone's only node cuts off that zone, which keeps its shoppers.
            let is_isolated = || {
                others().all(|(other, _)| is_cut(id, other))
                    && others().any(|(_, other)| other.zone == node.zone)
            };
            if node.is_ready && !is_isolated() {
                pools.by_zone[zone].push(id);
            }
        }
        pools
    }

    /// Returns the pool of the cart's home zone, or of another that has a node. May be empty.
    pub fn for_visit(&self, cart: u32, is_away: bool, rng: &mut Rng) -> &[NodeId] {
        let home = cart as usize % self.homes;
        let has_node = |zone: usize| self.by_zone.get(zone).is_some_and(|pool| !pool.is_empty());
        let others = (0..self.by_zone.len()).filter(|&zone| zone != home && has_node(zone));
        let zone = if is_away || !has_node(home) { pick(others, rng) } else { None };
        self.by_zone.get(zone.unwrap_or(home)).map_or(&[], Vec::as_slice)
    }
}

/// Draws one number, even if there is no choice.
pub fn pick<T>(mut choices: impl Iterator<Item = T> + Clone, rng: &mut Rng) -> Option<T> {
    let count = choices.clone().count();
    choices.nth(rng.index(count.max(1)))
}
