//! Inputs that only update the node's memory.

use std::rc::Rc;

use crate::base::rng::Rng;
use crate::base::time::Instant;
use crate::node::Node;
use crate::protocol::message::{Control, Origin, Switches};

impl Node {
    #[inline(never)]
    pub(super) fn on_control(&mut self, control: Control) {
        match control {
            Control::ReadOnly(is_read_only) => self.is_read_only = is_read_only,
            Control::FullNodes(full) => self.set_full_nodes(&full),
            Control::RefusalWithdrawn { by } => self.flow.links.to(by).end_backoff(),
            Control::PartialChunk { from, chunk } => self.on_partial_chunk(from, chunk),
            Control::Deadline { client, request, at } => {
                self.extended_deadlines.push((Origin::Client { client, request }, at));
            }
            Control::Limits(limits) => Rc::make_mut(&mut self.config).limits = *limits,
            Control::Reseed(seed) => self.rng = Rng::from_u64(seed),
            Control::PruneDeadlines => self.requests.drop_idle_deadlines(),
            Control::RefreshTrees => self.refresh_trees(),
            Control::Switches(switches) => self.switch(switches),
            Control::DiskLost => self.anti_entropy.compared_since_loss = Some(Vec::new()),
        }
    }

    fn switch(&mut self, switches: Switches) {
        let before = std::mem::replace(&mut self.switches, switches);
        // A timer is absent before the node's start, and if the configuration disables its task.
        let at_once = |timer: Option<Instant>| timer.map(|_| Instant::ZERO);
        if switches.hinted_handoff != before.hinted_handoff {
            // Transfers wait for the hints that can be delivered.
            self.is_replanning = true;
            self.timers.handoff = at_once(self.timers.handoff);
        }
        if switches.anti_entropy && !before.anti_entropy && self.timers.entropy.is_some() {
            self.compare_with_all_peers();
            self.timers.entropy = at_once(self.timers.entropy);
        }
        if !switches.anti_entropy {
            self.stop_comparing();
        }
        self.next_round = self.earliest_round();
    }
}
