//! `skew`: a node's clock on the wall is moved. Its timers do not notice.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::base::prose::duration;
use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::SignedMillis;
use crate::settings::terms::Name;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb};

object! {
    /// Skews a node's wall clock. Its timers are not affected.
    SkewForm, "an object with node and ms" {
        /// The name of the node.
        node: Name,
        /// How far the wall clock jumps: forward if positive, back if negative.
        ms: SignedMillis,
    }
}

/// A script's `skew` command.
#[derive(Debug, PartialEq)]
pub struct Skew {
    pub node: NodeId,
    pub nanoseconds: i64,
}

impl Verb for Skew {
    type Form = SkewForm;

    fn read(form: &SkewForm, script: &Resolver<'_>) -> Result<Skew, BadInput> {
        let nanoseconds = (form.ms.0 * 1e6) as i64;
        Ok(Skew { node: script.node("node", &form.node)?, nanoseconds })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.skew(self.node, self.nanoseconds);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let way = if self.nanoseconds < 0 { "back" } else { "forward" };
        let time = duration(Span(self.nanoseconds.unsigned_abs()));
        format!("{}'s wall clock jumped {way} by {time}.", ring.name(self.node))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Skew)
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn silences(&self, _: NodeId, _: Option<NodeId>) -> bool {
        false
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let text = format!("{}'s clock skewed", ring.name(self.node));
        changes.push(Change::Begins { kind: ("clock", Some(self.node)), text, lasts: None });
    }
}
