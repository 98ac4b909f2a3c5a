//! `slow`: everything a node does takes so many times as long.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::{BadInput, plain};
use crate::settings::form::object;
use crate::settings::scalar::Factor;
use crate::settings::terms::Name;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb};

object! {
    /// Slows a node down.
    SlowForm, "an object with node and factor" {
        /// The name of the node.
        node: Name,
        /// The slowdown: 2 means that everything takes twice as long, and 1 is normal speed.
        factor: Factor,
    }
}

/// A script's `slow` command.
#[derive(Debug, PartialEq)]
pub struct Slow {
    pub node: NodeId,
    pub factor: f64,
}

impl Verb for Slow {
    type Form = SlowForm;

    fn read(form: &SlowForm, script: &Resolver<'_>) -> Result<Slow, BadInput> {
        Ok(Slow { node: script.node("node", &form.node)?, factor: form.factor.0 })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.set_slowness(self.node, self.factor);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let node = ring.name(self.node);
        match plain(self.factor).as_str() {
            "1" => format!("{node} runs at normal speed."),
            factor => format!("{node} now takes {factor} times as long to do anything."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Slow)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let kind = ("slow", Some(self.node));
        changes.push(Change::Ends(kind));
        if self.factor > 1.0 {
            let text = format!("{} slow", ring.name(self.node));
            changes.push(Change::Begins { kind, text, lasts: None });
        }
    }
}
