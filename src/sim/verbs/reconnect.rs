//! `reconnect`: ends network partitions, and no other fault.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::terms::Name;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, Verb, names};

object! {
    /// Ends network partitions, and no other fault. `{}` ends all of them.
    ReconnectForm, "an object, with or without nodes" {
        /// Ends only the cuts of which exactly these nodes were one side. A link that another cut
        /// covers stays cut.
        nodes: Option<Vec<Name>> = default,
        /// If true, the first 100 nodes of each side greet those of the other at once, as real
        /// nodes do over a new link. Default: false.
        greet: Option<bool> = default,
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Reconnect {
    side: Option<Vec<NodeId>>,
    pub greets: bool,
}

impl Reconnect {
    /// Returns whether it ends the cut between two sides.
    pub fn ends(&self, from: &[NodeId], to: &[NodeId]) -> bool {
        self.side.as_ref().is_none_or(|side| is_same_set(side, from) || is_same_set(side, to))
    }
}

/// Compares two lists that have no duplicates, in any order.
pub(crate) fn is_same_set(one: &[NodeId], other: &[NodeId]) -> bool {
    one.len() == other.len() && (one == other || one.iter().all(|node| other.contains(node)))
}

impl Verb for Reconnect {
    type Form = ReconnectForm;

    fn read(form: &ReconnectForm, script: &Resolver<'_>) -> Result<Reconnect, BadInput> {
        if form.nodes.as_ref().is_some_and(Vec::is_empty) {
            let allowed = "at least one node, or no list to end all partitions";
            return Err(BadInput::new("nodes", "an empty list", allowed));
        }
        let side = form.nodes.as_ref().map(|nodes| script.names.find_all(nodes)).transpose();
        let side = side.map_err(|error| error.under("nodes"))?;
        Ok(Reconnect { side, greets: form.greet.unwrap_or(false) })
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.reconnect(self, did);
    }

    fn tell(&self, ring: &impl Named) -> String {
        match &self.side {
            None => "All network partitions end.".into(),
            Some(side) => format!("Network partitions around {} end.", names(ring, side)),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Reconnect)
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.side.iter().flatten());
    }
}
