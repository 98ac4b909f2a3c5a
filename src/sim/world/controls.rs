//! What a real host tells its node besides messages and requests.

use crate::base::id::NodeId;
use crate::protocol::message::{Control, Input, Outbox};
use crate::sim::world::World;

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

    /// Hosts send this just before the chunk's response. It takes effect only if that arrives.
    #[cold]
    pub(super) fn report_partial_chunk(&mut self, from: NodeId, out: &mut Outbox) {
        if let Some((sender, chunk)) = out.partial_chunk.take() {
            self.control(sender, Control::PartialChunk { from, chunk });
        }
    }
}
