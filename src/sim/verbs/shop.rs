//! `shop`: shoppers who fill carts and check out. They are a load that has no end.

use std::rc::Rc;

use crate::api::actions::{ActionKind, ShopSettings};
use crate::base::prose::count;
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::{Fraction, Whole};
use crate::settings::terms::UNTIL_MS_MAX;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::{KEYS_MAX, LoadPlan, Pace};
use crate::sim::verbs::{Acts, Named, Verb};

const SHOPPERS: u32 = 10;
/// Half of the visits only read a cart. The others read it and then write it.
const REQUESTS_PER_VISIT: f64 = 1.5;
pub(super) const RATE_MAX: u64 = 10_000;

object! {
    /// Starts shoppers, who put an item into every cart, and then read carts, add items and check
    /// out until the run ends. They replace any shoppers that were started before.
    ShopForm, "an object with carts and requests_per_second" {
        /// The number of carts. Their keys are cart-0, cart-1 and so on.
        carts: Whole<1, KEYS_MAX>,
        /// The mean rate of reads and writes together. 0 stops the shoppers.
        requests_per_second: Whole<0, RATE_MAX>,
        /// Gives each cart a home zone. This share of its visits comes through another zone, as from
        /// a second device. If omitted, each request goes to a random node.
        away: Option<Fraction> = default,
        /// Fills the carts at once: machines need no service time until every cart has an item.
        prefill: Option<bool> = default,
    }
}

/// A script's `shop` command.
#[derive(Debug, PartialEq)]
pub struct Shop {
    pub plan: Rc<LoadPlan>,
    requests_per_second: u32,
    /// The share of a cart's visits that come through another zone than its home zone.
    pub away: Option<f64>,
    pub prefill: bool,
}

impl Shop {
    pub(crate) fn settings(&self) -> ShopSettings {
        let Shop { requests_per_second, away, .. } = *self;
        ShopSettings { carts: self.plan.keys, requests_per_second, away }
    }
}

/// Returns the mean time between two visits, for a rate that is not zero.
pub(super) fn visit_interval(requests_per_second: u32) -> Span {
    let visits_per_second = f64::from(requests_per_second) / REQUESTS_PER_VISIT;
    Span::from_ms_f64(1_000.0 / visits_per_second)
}

impl Verb for Shop {
    type Form = ShopForm;

    fn read(form: &ShopForm, _: &Resolver<'_>) -> Result<Shop, BadInput> {
        let requests_per_second = form.requests_per_second.0 as u32;
        let plan = LoadPlan {
            clients: SHOPPERS,
            keys: form.carts.0 as u32,
            reads: Probability::from_f64(0.5),
            deletes: Probability::from_f64(0.0),
            pace: Pace::Open { mean: visit_interval(requests_per_second.max(1)) },
            lasts: if requests_per_second == 0 { Span::ZERO } else { Span::from_ms(UNTIL_MS_MAX) },
            zipf: 0.0,
            value_bytes: 0,
            via: None,
            is_cart: true,
            is_shop: true,
            reads_back: false,
            batch: None,
        };
        Ok(Shop {
            plan: Rc::new(plan),
            requests_per_second,
            away: form.away.map(|share| share.0),
            prefill: form.prefill.unwrap_or(false),
        })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.begin_shop(self);
    }

    fn tell(&self, _: &impl Named) -> String {
        let mut text = match self.requests_per_second {
            0 => "The shoppers stop.".into(),
            _ => format!("Shoppers start to use {}.", count(self.plan.keys, "cart")),
        };
        if self.away.is_some() {
            text += " Each cart has a home zone.";
        }
        if self.prefill {
            text += " The carts are filled at once.";
        }
        text
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Shop)
    }

    fn load(&self) -> Option<&LoadPlan> {
        Some(&self.plan)
    }
}
