//! Tells `outcomes::saved` which replicas an accepted cart change could reach.

use super::Assessment;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::rng::Probability;
use crate::outcomes::saved::Change;
use crate::sim::load::Flight;
use crate::sim::machine::MachineState;
use crate::sim::world::World;

impl World {
    pub(in crate::sim::world) fn monitor_accepted_change(&mut self, write: &Flight) {
        let (Some(via), Some(_)) = (write.via, &self.seen.monitor) else { return };
        let is_refused = self.strict_refuses(via, self.loads.all[write.load].keys.key(write.key));
        let Some(monitor) = &mut self.seen.monitor else { return };
        monitor.requests.saved_changes.add(is_refused);
    }

    pub(in crate::sim::world) fn reachable_replicas(&self, via: NodeId, key: &Key) -> usize {
        self.replicas_of(key).iter().filter(|&&replica| self.can_reach(via, replica)).count()
    }

    /// Only kills and two-way partitions decide for certain which replicas respond.
    fn strict_refuses(&self, via: NodeId, key: &Key) -> Option<bool> {
        let (config, network) = (&self.setup.config, self.links.now());
        let is_uncertain = [network.loss, network.corrupt] != [Probability::NEVER; 2]
            || self.cuts().iter().any(|cut| cut.one_way)
            || self.links.clogs(self.now).next().is_some();
        let reaches = |from, to| {
            let is_paused = self.machine(to).state == MachineState::Paused;
            (!is_uncertain && !is_paused).then(|| self.can_reach(from, to))
        };
        let replicas = self.replicas_of(key);
        Change { via, replicas, r: config.r, w: config.w, reaches: &reaches }
            .is_refused_by_strict_quorum()
    }
}

impl Assessment<'_> {
    /// Returns the count since the latest incident began, if it is known and the quorum is sloppy.
    pub fn saved_changes(&self) -> Option<u32> {
        let is_sloppy = self.world.setup.config.quorum.counts_stand_ins();
        self.monitor.requests.saved_changes.count().filter(|_| is_sloppy)
    }
}
