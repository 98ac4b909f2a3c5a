//! `leave`: a node is to belong to the ring no more.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, NodeOnly, Verb};

/// A script's `leave` command.
#[derive(Debug, PartialEq)]
pub struct Leave {
    pub node: NodeId,
}

impl Verb for Leave {
    type Form = NodeOnly;

    fn read(form: &NodeOnly, script: &Resolver<'_>) -> Result<Leave, BadInput> {
        Ok(Leave { node: script.node("node", &form.node)? })
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.see_members_change(Some(self.node));
        world.leave(self.node, did);
    }

    fn tell(&self, ring: &impl Named) -> String {
        format!("An administrator removes {} from the ring.", ring.name(self.node))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Leave)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }
}
