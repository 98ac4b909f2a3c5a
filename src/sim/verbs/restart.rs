//! `restart`: a crashed node starts again with what its disk holds.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::crash::CRASHED;
use crate::sim::verbs::{Acts, Change, Named, NodeOnly, Verb};

/// A script's `restart` command.
#[derive(Debug, PartialEq)]
pub struct Restart {
    pub node: NodeId,
}

impl Verb for Restart {
    type Form = NodeOnly;

    const MENDS: bool = true;

    fn read(form: &NodeOnly, script: &Resolver<'_>) -> Result<Restart, BadInput> {
        Ok(Restart { node: script.node("node", &form.node)? })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.restart(self.node);
    }

    fn tell(&self, ring: &impl Named) -> String {
        format!("{} restarted.", ring.name(self.node))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Restart)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, _: &impl Named, changes: &mut Vec<Change>) {
        changes.push(Change::Ends((CRASHED, Some(self.node))));
    }
}
