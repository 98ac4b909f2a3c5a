//! Counts the accepted cart changes that a strict quorum would have refused (§4.6).
//!
//! A change reads its cart and then writes it, so it needs both R and W reachable replicas.

use super::Assessment;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::rng::Probability;
use crate::sim::load::Flight;
use crate::sim::machine::MachineState;
use crate::sim::world::World;

impl World {
    pub(in crate::sim::world) fn monitor_accepted_change(&mut self, write: &Flight) {
        let (Some(via), Some(_)) = (write.via, &self.seen.monitor) else { return };
        let is_refused = self.strict_refuses(via, self.loads.all[write.load].keys.key(write.key));
        let Some(monitor) = &mut self.seen.monitor else { return };
        let count = &mut monitor.requests.saved_changes;
        *count = count.zip(is_refused).map(|(count, is_refused)| count + u32::from(is_refused));
    }

    pub(in crate::sim::world) fn reachable_replicas(&self, via: NodeId, key: &Key) -> usize {
        self.replicas_of(key).iter().filter(|&&replica| self.can_reach(via, replica)).count()
    }

    /// Returns nothing unless kills and two-way partitions alone decide which replicas respond.
    fn strict_refuses(&self, via: NodeId, key: &Key) -> Option<bool> {
        let (config, network) = (&self.setup.base.config, self.links.now());
        let replicas = self.replicas_of(key);
        let is_uncertain = [network.loss, network.corrupt] != [Probability::NEVER; 2]
            || self.cuts().iter().any(|cut| cut.one_way)
            || self.links.clogs(self.now).next().is_some()
            || replicas.iter().any(|&node| self.machine(node).state == MachineState::Paused);
        let reachable = self.reachable_replicas(via, key);
        let is_short = reachable < config.r.max(config.w).min(replicas.len());
        // In a partial partition, a write may be forwarded to a replica that reaches more of them.
        let reaches_more = |&node: &NodeId| {
            self.can_reach(via, node) && self.reachable_replicas(node, key) > reachable
        };
        let has_detour = is_short && reachable >= config.r && replicas.iter().any(reaches_more);
        (!is_uncertain && !has_detour).then_some(is_short)
    }
}

impl Assessment<'_> {
    /// Returns the count since the latest incident began, if it is known and the quorum is sloppy.
    pub fn saved_changes(&self) -> Option<u32> {
        let is_sloppy = self.world.setup.base.config.quorum.counts_stand_ins();
        self.monitor.requests.saved_changes.filter(|_| is_sloppy)
    }
}
