//! `heal`: ends cuts, clogs, loss and duplication, slowness, pauses, skew and bad disks, lets go
//! what is held, and restarts the crashed.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::sim::grammar::questions::Nothing;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb};

/// A script's `heal` command.
#[derive(Debug, PartialEq)]
pub struct Heal;

impl Verb for Heal {
    type Form = Nothing;

    const MENDS: bool = true;

    fn read(_: &Nothing, _: &Resolver<'_>) -> Result<Heal, BadInput> {
        Ok(Heal)
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.heal(did);
    }

    fn tell(&self, _: &impl Named) -> String {
        "All faults were healed.".into()
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Heal)
    }

    fn silences(&self, _: NodeId, _: Option<NodeId>) -> bool {
        true
    }

    fn change(&self, _: &impl Named, changes: &mut Vec<Change>) {
        changes.push(Change::AllEnds);
    }
}
