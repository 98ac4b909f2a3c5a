//! `backup`: keeps what is durable on a node's disk now, apart from it.

use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, NodeOnly, Verb};

/// A script's `backup` command.
#[derive(Debug, PartialEq)]
pub struct Backup {
    pub node: NodeId,
}

impl Verb for Backup {
    type Form = NodeOnly;

    fn read(form: &NodeOnly, script: &Resolver<'_>) -> Result<Backup, BadInput> {
        Ok(Backup { node: script.node("node", &form.node)? })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.back_up(self.node);
    }

    fn tell(&self, ring: &impl Named) -> String {
        format!("{}'s disk was backed up.", ring.name(self.node))
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }
}
