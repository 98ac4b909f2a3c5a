//! `join`: a node is to belong to the ring.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::data::view::WEIGHT_ONE;
use crate::settings::bad_input::{BadInput, quoted};
use crate::settings::form::object;
use crate::settings::positions::TokensForm;
use crate::settings::scalar::{Factor, thousandths};
use crate::settings::terms::{Name, ZoneText};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, Verb};

object! {
    /// Adds a node to the ring: a new node, or an existing one that is not a member.
    JoinForm, "an object with name, via, weight, zone, seed_node, tokens" {
        /// The name of the node.
        name: Name,
        /// The member that records the join. Default: the new node itself, which knows only the
        /// seed nodes.
        via: Option<Name> = default,
        /// The node's relative share of the tokens: weight 2 gets twice as many as weight 1.
        /// Default: 1.
        weight: Option<Factor> = default,
        /// The data centre of a new node.
        zone: Option<ZoneText> = default,
        /// Whether the new node is a seed for nodes that start after it.
        seed_node: Option<bool> = default,
        /// The positions of a new node's tokens in `hash_space`. Default: the middle of the widest
        /// range.
        tokens: Option<TokensForm> = default,
    }
}

/// The node is started, if it is not running.
#[derive(Debug, PartialEq)]
pub struct JoinCommand {
    pub node: NodeId,
    /// The member that is told; left out, the node itself, which knows the seeds alone.
    pub via: Option<NodeId>,
    /// Its share of tokens against the others', in thousandths.
    pub weight: u32,
}

impl Verb for JoinCommand {
    type Form = JoinForm;

    const MENDS: bool = true;

    fn read(form: &JoinForm, script: &Resolver<'_>) -> Result<JoinCommand, BadInput> {
        let node = script.node("name", &form.name)?;
        let via = script.via(&form.via)?;
        if via == Some(node) {
            let allowed = "another node, or no via";
            return Err(BadInput::new("via", quoted(&form.name.0), allowed));
        }
        let weight = form.weight.map_or(WEIGHT_ONE, |weight| thousandths(weight.0));
        Ok(JoinCommand { node, via, weight })
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.see_members_change(None);
        world.join(self, did);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let node = ring.name(self.node);
        match self.via {
            Some(via) => {
                format!("An administrator asks {} to add {node} to the ring.", ring.name(via))
            }
            None => format!("An administrator asks {node} to join the ring."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Join)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.via);
    }
}
