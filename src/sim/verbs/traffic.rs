//! `traffic`: changes how often the shop's shoppers come.

use crate::base::prose::count;
use crate::base::time::Span;
use crate::sim::grammar::bad_input::BadInput;
use crate::sim::grammar::form::object;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::grammar::scalar::Whole;
use crate::sim::verbs::shop::{RATE_MAX, REQUESTS_PER_VISIT};
use crate::sim::verbs::{AddedActs, AddedVerb, Named};

object! {
    /// Changes the rate of the latest `shop`. Its carts and shoppers stay the same.
    TrafficForm, "an object with requests_per_second" {
        /// The mean rate of reads and writes together, if no read fails. 0 stops the shoppers.
        requests_per_second: Whole<0, RATE_MAX>,
    }
}

#[derive(Debug, PartialEq)]
pub(crate) struct Traffic {
    pub requests_per_second: u32,
}

impl AddedVerb for Traffic {
    type Form = TrafficForm;

    fn path(&self) -> &'static str {
        "traffic"
    }

    fn read(form: &TrafficForm, _: &Resolver<'_>) -> Result<Option<Traffic>, BadInput> {
        Ok(Some(Traffic { requests_per_second: form.requests_per_second.0 as u32 }))
    }

    fn act(&self, world: &mut impl AddedActs) {
        let visits = f64::from(self.requests_per_second) / REQUESTS_PER_VISIT;
        world.set_traffic((visits > 0.0).then(|| Span::from_ms_f64(1_000.0 / visits)));
    }

    fn tell(&self, _: &impl Named) -> String {
        match self.requests_per_second {
            0 => "The shoppers stop.".into(),
            rate => format!("The traffic changes to {} a second.", count(rate, "request")),
        }
    }
}
