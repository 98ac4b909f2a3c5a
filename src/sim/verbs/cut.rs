//! `cut`: nothing passes between two groups of nodes, or one way only.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::terms::Name;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb, names, side};

object! {
    /// Starts a network partition between two groups of nodes. `reconnect` or `heal` ends it.
    CutForm, "an object with from, to and one_way" {
        /// The nodes on one side.
        from: Vec<Name>,
        /// The nodes on the other side.
        to: Vec<Name>,
        /// If true, only messages from `from` to `to` are affected. Default: false.
        one_way: Option<bool> = default,
    }
}

/// Nothing passes from `from` to `to`; nor back, unless it is one-way.
#[derive(Debug, PartialEq)]
pub struct Cut {
    pub from: Vec<NodeId>,
    pub to: Vec<NodeId>,
    pub one_way: bool,
}

impl Verb for Cut {
    type Form = CutForm;

    fn read(form: &CutForm, script: &Resolver<'_>) -> Result<Cut, BadInput> {
        let (from, to) = script.sides(&form.from, &form.to)?;
        Ok(Cut { from, to, one_way: form.one_way.unwrap_or(false) })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.cut(&self.from, &self.to, self.one_way);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let (from, to) = (names(ring, &self.from), names(ring, &self.to));
        match self.one_way {
            true => format!("A one-way network partition blocks messages from {from} to {to}."),
            false => format!("A network partition separates {from} from {to}."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Cut)
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.from.iter().chain(&self.to));
    }

    fn silences(&self, node: NodeId, other: Option<NodeId>) -> bool {
        let apart = |one: NodeId, two: NodeId| self.from.contains(&one) && self.to.contains(&two);
        match other {
            Some(other) => apart(node, other) || apart(other, node),
            None => self.from.contains(&node) || self.to.contains(&node),
        }
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let text = format!("{} | {}", side(ring, &self.from), side(ring, &self.to));
        changes.push(Change::Begins { kind: ("cut", None), text, lasts: None });
    }
}
