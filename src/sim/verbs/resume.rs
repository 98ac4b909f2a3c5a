//! `resume`: a paused node goes on with what has waited.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::pause::PAUSED;
use crate::sim::verbs::{Acts, Change, Named, NodeOnly, Verb};

/// A script's `resume` command.
#[derive(Debug, PartialEq)]
pub struct Resume {
    pub node: NodeId,
}

impl Verb for Resume {
    type Form = NodeOnly;

    const MENDS: bool = true;

    fn read(form: &NodeOnly, script: &Resolver<'_>) -> Result<Resume, BadInput> {
        Ok(Resume { node: script.node("node", &form.node)? })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.resume(self.node);
    }

    fn tell(&self, ring: &impl Named) -> String {
        format!("{} resumed.", ring.name(self.node))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Resume)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, _: &impl Named, changes: &mut Vec<Change>) {
        changes.push(Change::Ends((PAUSED, Some(self.node))));
    }
}
