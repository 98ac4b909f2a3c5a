//! `reads`: reads a run of numbered keys, optionally with one hot key.

use std::rc::Rc;

use crate::base::blob::Key;
use crate::base::prose::count;
use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::Whole;
use crate::settings::terms::{Interval, KeyText};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::LoadPlan;
use crate::sim::load::batch::{Batch, KeyNumber, SIZE_MAX};
use crate::sim::op::OpKind;
use crate::sim::verbs::{Acts, Named, Verb};

object! {
    /// Reads the keys `cart:FROM` to `cart:TO` in turn, through random nodes. It ends any earlier
    /// `reads`.
    ReadsForm, "an object with from, to, requests, for_ms and hot" {
        /// The number of the first key.
        from: KeyNumber,
        /// The number of the last key. One command reads up to 10,000 keys.
        to: KeyNumber,
        /// The number of reads.
        requests: Whole<1, SIZE_MAX>,
        /// The time over which the reads are spread evenly.
        for_ms: Interval,
        /// A key that gets every second read. It may be any key.
        hot: Option<KeyText> = default,
    }
}

#[derive(Debug, PartialEq)]
pub struct Reads(Rc<LoadPlan>);

impl Verb for Reads {
    type Form = ReadsForm;

    fn read(form: &ReadsForm, _: &Resolver<'_>) -> Result<Reads, BadInput> {
        let batch = Batch {
            requests: form.requests.0 as u32,
            hot: form.hot.as_ref().map(|key| Key::new(key.0.as_bytes())),
            ..Batch::of(OpKind::Get, form.from, form.to)?
        };
        Ok(Reads(batch.into_plan(Span(Span::from_ms_f64(form.for_ms.0).0 / form.requests.0))))
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.begin_load(self.0.clone());
    }

    fn tell(&self, _: &impl Named) -> String {
        let Some(batch) = &self.0.batch else { return String::new() };
        let (reads, keys) = (count(batch.requests, "read"), batch.keys_text());
        let hot = if batch.hot.is_some() { ", every second one for a hot key" } else { "" };
        format!("A client starts to send {reads} of {keys}{hot}.")
    }

    fn load(&self) -> Option<&LoadPlan> {
        Some(&self.0)
    }
}
