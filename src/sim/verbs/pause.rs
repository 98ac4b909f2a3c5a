//! `pause`: a node handles nothing until it is resumed; what arrives waits.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, NodeOnly, Verb};

/// A script's `pause` command.
#[derive(Debug, PartialEq)]
pub struct Pause {
    pub node: NodeId,
}

/// What a pause begins, and a resume ends.
pub const PAUSED: &str = "paused";

impl Verb for Pause {
    type Form = NodeOnly;

    fn read(form: &NodeOnly, script: &Resolver<'_>) -> Result<Pause, BadInput> {
        Ok(Pause { node: script.node("node", &form.node)? })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.pause(self.node);
    }

    fn tell(&self, ring: &impl Named) -> String {
        format!("{} is paused, so its incoming messages queue up.", ring.name(self.node))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Pause)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let text = format!("{} paused", ring.name(self.node));
        changes.push(Change::Begins { kind: (PAUSED, Some(self.node)), text, lasts: None });
    }
}
