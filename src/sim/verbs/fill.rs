//! `fill`: writes a run of numbered keys.

use std::rc::Rc;

use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::LoadPlan;
use crate::sim::load::batch::{Batch, KeyNumber};
use crate::sim::op::OpKind;
use crate::sim::verbs::{Acts, Named, Verb};

const INTERVAL: Span = Span::from_ms(4);

object! {
    /// Writes the keys `cart:FROM` to `cart:TO` once each, one every 4 ms, through random nodes.
    FillForm, "an object with from and to" {
        /// The number of the first key.
        from: KeyNumber,
        /// The number of the last key. One command writes up to 10,000 keys.
        to: KeyNumber,
    }
}

#[derive(Debug, PartialEq)]
pub struct Fill(Rc<LoadPlan>);

impl Verb for Fill {
    type Form = FillForm;

    fn read(form: &FillForm, _: &Resolver<'_>) -> Result<Fill, BadInput> {
        Ok(Fill(Batch::of(OpKind::Put, form.from, form.to)?.into_plan(INTERVAL)))
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.begin_load(self.0.clone());
    }

    fn tell(&self, _: &impl Named) -> String {
        let keys = self.0.batch.as_ref().map(Batch::keys_text).unwrap_or_default();
        format!("A client starts to write the keys {keys}.")
    }

    fn load(&self) -> Option<&LoadPlan> {
        Some(&self.0)
    }
}
