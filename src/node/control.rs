//! Inputs that only update the node's memory.

use std::rc::Rc;

use crate::base::rng::Rng;
use crate::node::Node;
use crate::protocol::message::{Control, Origin};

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
        }
    }
}
