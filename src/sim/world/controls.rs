//! What a real host tells its node besides messages and requests.

use crate::base::id::NodeId;
use crate::protocol::config::ReadRepair;
use crate::protocol::message::{Control, Input, Outbox, Switches};
use crate::sim::disk::WhenFull;
use crate::sim::verbs::reconnect::Reconnect;
use crate::sim::world::World;

/// The most nodes on each side of a cut that greet the other side. Greetings grow quadratically.
const GREETERS_MAX: usize = 100;

impl World {
    /// Passes a control input to a node, if it runs. That takes no time and has no output, so it is
    /// not an event of the run.
    pub(super) fn control(&mut self, id: NodeId, control: Control) {
        let machine = &mut self.machines[id.index()];
        let now = machine.now(self.now);
        if let Some(node) = &mut machine.node {
            node.handle(now, Input::Control(control), &mut Outbox::default());
        }
    }

    /// Tells a node whether its disk is read-only, and all nodes whether it is reported full.
    pub(super) fn set_when_full(&mut self, id: NodeId, when_full: WhenFull) {
        let before = std::mem::replace(&mut self.machines[id.index()].disk.when_full, when_full);
        self.control(id, Control::ReadOnly(when_full.is_read_only));
        if when_full.is_reported != before.is_reported {
            let mut full = self.full_nodes.take().unwrap_or_default();
            full.retain(|&node| node != id);
            full.extend(when_full.is_reported.then_some(id));
            for index in 0..self.machines.len() {
                self.control(NodeId(index as u32), Control::FullNodes(full.clone()));
            }
            self.full_nodes = Some(full);
        }
    }

    pub(super) fn set_switches(&mut self, switches: Switches) {
        self.switches = switches;
        // What is checked some time after a heal needs that time with these mechanisms.
        self.seen.healed_at = self.seen.healed_at.map(|_| self.now);
        for index in 0..self.machines.len() {
            self.control(NodeId(index as u32), Control::Switches(switches));
            self.set_wakeup(NodeId(index as u32));
        }
    }

    pub(crate) fn switches(&self) -> Switches {
        self.switches
    }

    /// Returns the repair mechanisms that the settings enable, and that are not switched off.
    pub(crate) fn repairs(&self) -> Switches {
        let (config, switches) = (&self.setup.config, self.switches);
        Switches {
            hinted_handoff: config.hinted_handoff && switches.hinted_handoff,
            read_repair: config.read_repair != ReadRepair::Off && switches.read_repair
                || config.is_repair_blocking(),
            anti_entropy: config.anti_entropy && switches.anti_entropy,
        }
    }

    /// Tells a node that has just started about its lost disk, the switches and the full disks.
    pub(super) fn repeat_controls(&mut self, id: NodeId) {
        let config = &self.setup.config;
        if self.machines[id.index()].is_disk_lost && config.anti_entropy && !config.safe_recovery {
            self.control(id, Control::DiskLost);
        }
        self.control(id, Control::Switches(self.switches));
        self.control(id, Control::ReadOnly(self.machines[id.index()].disk.when_full.is_read_only));
        if let Some(full) = self.full_nodes.clone() {
            self.control(id, Control::FullNodes(full));
        }
    }

    /// Returns both directions of the links across the cuts that a command ends.
    pub(super) fn links_restored_by(&self, command: &Reconnect) -> Vec<(NodeId, NodeId)> {
        let mut links = Vec::new();
        for cut in self.links.cuts() {
            let (from, to) = (Vec::from_iter(cut.from()), Vec::from_iter(cut.to()));
            if command.ends(&from, &to) {
                for &one in from.iter().take(GREETERS_MAX) {
                    for &other in to.iter().take(GREETERS_MAX) {
                        links.extend([(one, other), (other, one)]);
                    }
                }
            }
        }
        links
    }

    /// Hosts send this just before the chunk's response. It takes effect only if that arrives.
    #[cold]
    pub(super) fn report_partial_chunk(&mut self, from: NodeId, out: &mut Outbox) {
        if let Some((sender, chunk)) = out.partial_chunk.take() {
            self.control(sender, Control::PartialChunk { from, chunk });
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
