//! `clog`: what is sent between some nodes is held for a while.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::base::prose::duration;
use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::Millis;
use crate::settings::terms::Name;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb, names, side};

const CLOG_MS_MAX: u64 = 60_000;

object! {
    /// Holds up the messages between two groups of nodes. They then arrive out of order.
    ClogForm, "an object with from, to, for_ms and one_way" {
        /// The nodes on one side.
        from: Vec<Name>,
        /// The nodes on the other side.
        to: Vec<Name>,
        /// How long the link is clogged. Messages sent during this time are released at its end.
        for_ms: Millis<1, CLOG_MS_MAX>,
        /// If true, only messages from `from` to `to` are affected. Default: false.
        one_way: Option<bool> = default,
    }
}

/// What is sent between these within so long arrives only after it; or from `from` to `to` alone,
/// when it is one-way.
#[derive(Debug, PartialEq)]
pub struct Clog {
    pub from: Vec<NodeId>,
    pub to: Vec<NodeId>,
    pub one_way: bool,
    pub lasts: Span,
}

impl Verb for Clog {
    type Form = ClogForm;

    fn read(form: &ClogForm, script: &Resolver<'_>) -> Result<Clog, BadInput> {
        let (from, to) = script.sides(&form.from, &form.to)?;
        let lasts = Span::from_ms_f64(form.for_ms.0);
        Ok(Clog { from, to, one_way: form.one_way.unwrap_or(false), lasts })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.clog(&self.from, &self.to, self.one_way, self.lasts);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let (from, to) = (names(ring, &self.from), names(ring, &self.to));
        let lasts = duration(self.lasts);
        match self.one_way {
            true => format!("Messages from {from} to {to} are held up for {lasts}."),
            false => format!("Messages from {from} to {to}, and back, are held up for {lasts}."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Clog)
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.from.iter().chain(&self.to));
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let text = format!("{}–{} clogged", side(ring, &self.from), side(ring, &self.to));
        let lasts = Some(self.lasts);
        changes.push(Change::Begins { kind: ("clog", None), text, lasts });
    }
}
