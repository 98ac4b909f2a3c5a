//! `traffic`: changes how often the shop's shoppers come.

use crate::api::actions::ActionKind;
use crate::base::prose::count;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::Whole;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::shop::{RATE_MAX, visit_interval};
use crate::sim::verbs::{Acts, Named, Verb};

object! {
    /// Changes the rate of the latest `shop`. Its carts and shoppers stay the same.
    TrafficForm, "an object with requests_per_second" {
        /// The mean rate of reads and writes together, if no read fails. 0 stops the shoppers.
        requests_per_second: Whole<0, RATE_MAX>,
    }
}

#[derive(Debug, PartialEq)]
pub struct Traffic {
    pub requests_per_second: u32,
}

impl Verb for Traffic {
    type Form = TrafficForm;

    fn read(form: &TrafficForm, _: &Resolver<'_>) -> Result<Traffic, BadInput> {
        Ok(Traffic { requests_per_second: form.requests_per_second.0 as u32 })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        let rate = self.requests_per_second;
        world.set_traffic((rate > 0).then(|| visit_interval(rate)));
    }

    fn tell(&self, _: &impl Named) -> String {
        match self.requests_per_second {
            0 => "The shoppers stop.".into(),
            rate => format!("The traffic changes to {} a second.", count(rate, "request")),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Traffic)
    }
}
