//! `shop`: shoppers who fill carts and check out. It runs as a workload that has no end.

use crate::api::actions::ShopSettings;
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::sim::grammar::bad_input::BadInput;
use crate::sim::grammar::form::object;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::grammar::scalar::{Factor, Fraction, Millis, Whole};
use crate::sim::grammar::terms::UNTIL_MS_MAX;
use crate::sim::load::{KEYS_MAX, Pace, SHOP_VALUE_BYTES};
use crate::sim::verbs::workload::{Workload, WorkloadForm};
use crate::sim::verbs::{Added, AddedActs, AddedVerb, AnyCommand, Command, Named};

const SHOPPERS: u64 = 10;
/// Half of the visits only read a cart. The others read it and then write it.
pub(super) const REQUESTS_PER_VISIT: f64 = 1.5;
pub(super) const RATE_MAX: u64 = 10_000;

object! {
    /// Starts shoppers, who put an item into every cart, and then read carts, add items and check
    /// out until the run ends. They replace any shoppers that were started before.
    #[non_exhaustive]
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

/// The fields `away` and `prefill`.
#[derive(Debug, PartialEq)]
pub(crate) struct ShopOptions {
    away: Option<f64>,
    prefill: bool,
}

impl AddedVerb for ShopOptions {
    type Form = ShopForm;

    fn path(&self) -> &'static str {
        if self.away.is_some() { "shop.away" } else { "shop.prefill" }
    }

    fn read(form: &ShopForm, _: &Resolver<'_>) -> Result<Option<ShopOptions>, BadInput> {
        let (away, prefill) = (form.away.map(|share| share.0), form.prefill == Some(true));
        Ok((away.is_some() || prefill).then_some(ShopOptions { away, prefill }))
    }

    fn act(&self, world: &mut impl AddedActs) {
        if let Some(share) = self.away {
            world.place_shoppers(Probability::from_f64(share));
        }
        if self.prefill {
            world.prefill_carts();
        }
    }

    fn tell(&self, _: &impl Named) -> String {
        let homes = self.away.map(|_| "Each cart has a home zone.");
        let fill = self.prefill.then_some("The carts are filled at once.");
        homes.into_iter().chain(fill).collect::<Vec<_>>().join(" ")
    }
}

/// Stores a `shop` entry as the workload that runs it.
pub(super) fn store(shop: ShopForm, into: &mut Option<Box<WorkloadForm>>) -> Result<(), BadInput> {
    if into.is_some() {
        return Err(BadInput::new("", "both shop and workload", "exactly one of them"));
    }
    let rate = shop.requests_per_second.0;
    *into = Some(Box::new(WorkloadForm {
        clients: Whole(SHOPPERS),
        keys: shop.carts,
        ops_per_second: Some(Factor(rate.max(1) as f64 / REQUESTS_PER_VISIT)),
        for_ms: Millis(if rate == 0 { 0.0 } else { UNTIL_MS_MAX as f64 }),
        value_bytes: Some(Whole(SHOP_VALUE_BYTES.into())),
        cart: Some(true),
        ..WorkloadForm::default()
    }));
    Ok(())
}

/// Returns whether [`store`] has made this workload.
pub(super) fn is_shop(form: &WorkloadForm) -> bool {
    form.value_bytes.is_some_and(|bytes| bytes.0 == u64::from(SHOP_VALUE_BYTES))
}

/// Returns the fields that a `shop` command was written with.
pub(crate) fn settings(command: &AnyCommand) -> Option<ShopSettings> {
    let Command::Workload(Workload(plan)) = command.released.as_deref()? else { return None };
    let rate = match plan.pace {
        Pace::Open { mean } if plan.lasts > Span::ZERO => 1_000.0 / mean.as_ms_f64(),
        _ => 0.0,
    };
    let requests_per_second = libm::round(rate * REQUESTS_PER_VISIT) as u32;
    let away = match command.added.as_deref() {
        Some(Added::ShopOptions(options)) => options.away,
        _ => None,
    };
    plan.is_shop().then_some(ShopSettings { carts: plan.keys, requests_per_second, away })
}
