//! `switch`: turns hinted handoff, read repair or anti-entropy off or on, on all nodes at once.

use crate::api::actions::ActionKind;
use crate::base::prose::list;
use crate::protocol::message::Switches;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, Verb};

object! {
    /// Switches repair mechanisms off or on, also for nodes that restart or join later. It is no
    /// fault, so `heal` leaves it alone. It cannot enable what `config` disables.
    #[cfg_attr(all(test, not(target_arch = "wasm32")), schemars(extend("minProperties" = 1)))]
    SwitchForm, "an object with hinted_handoff, read_repair or anti_entropy" {
        /// While it is off, fallback nodes keep their hints. Switching it on starts it now.
        hinted_handoff: Option<bool> = default,
        /// Whether a coordinator updates stale replicas after its reply.
        read_repair: Option<bool> = default,
        /// Refills go on while it is off. Switching it on makes each node compare with all its peers.
        anti_entropy: Option<bool> = default,
    }
}

/// A mechanism without a value keeps its state.
#[derive(Debug, PartialEq)]
pub struct Switch {
    hinted_handoff: Option<bool>,
    read_repair: Option<bool>,
    anti_entropy: Option<bool>,
}

impl Switch {
    pub fn applied_to(&self, before: Switches) -> Switches {
        Switches {
            hinted_handoff: self.hinted_handoff.unwrap_or(before.hinted_handoff),
            read_repair: self.read_repair.unwrap_or(before.read_repair),
            anti_entropy: self.anti_entropy.unwrap_or(before.anti_entropy),
        }
    }
}

impl Verb for Switch {
    type Form = SwitchForm;

    fn read(form: &SwitchForm, _: &Resolver<'_>) -> Result<Switch, BadInput> {
        let &SwitchForm { hinted_handoff, read_repair, anti_entropy } = form;
        if hinted_handoff.or(read_repair).or(anti_entropy).is_none() {
            let allowed = "at least one of hinted_handoff, read_repair and anti_entropy";
            return Err(BadInput::new("", "no mechanism", allowed));
        }
        Ok(Switch { hinted_handoff, read_repair, anti_entropy })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.switch(self);
    }

    fn tell(&self, _: &impl Named) -> String {
        let states = [
            ("hinted handoff", self.hinted_handoff),
            ("read repair", self.read_repair),
            ("anti-entropy", self.anti_entropy),
        ];
        let text = |(name, is_on): (&str, Option<bool>)| {
            Some(format!("{name} {}", if is_on? { "on" } else { "off" }))
        };
        let changes: Vec<String> = states.into_iter().filter_map(text).collect();
        format!("The nodes switch {}.", list(&changes))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Switch)
    }
}
