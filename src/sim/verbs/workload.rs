//! `workload`: clients that keep asking.

use std::rc::Rc;

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::base::prose::{count, duration};
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::{Between, Factor, Fraction, Whole, spans};
use crate::settings::terms::{Exponent, Interval, Name};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::{CLIENTS_MAX, KEYS_MAX, LoadPlan, Pace};
use crate::sim::verbs::{Acts, Named, Verb};

const VALUE_BYTES_MAX: u64 = 65_536;
/// What values take, where nothing is said.
const VALUE_BYTES: u32 = 16;

object! {
    /// Starts clients that send requests continuously. Clients × keys, summed over all workloads,
    /// must not exceed 1,000,000.
    WorkloadForm, "an object with clients, keys, read_fraction, ops_per_second, for_ms and others" {
        /// The number of clients.
        clients: Whole<1, CLIENTS_MAX>,
        /// The number of keys. All workloads share the names key-0, key-1 and so on (cart-0 and so
        /// on with `cart`).
        keys: Whole<1, KEYS_MAX>,
        /// The fraction of requests that are reads. Default: 0.5.
        read_fraction: Option<Fraction> = default,
        /// The fraction of writes that are deletes. Default: 0.
        delete_fraction: Option<Fraction> = default,
        /// The total request rate, regardless of pending responses. If omitted, each client waits
        /// for a response before it sends its next request.
        ops_per_second: Option<Factor> = default,
        /// The range of a client's pause between a response and its next request.
        think_ms: Option<Between> = default,
        /// How long the clients keep sending requests.
        for_ms: Interval,
        /// The exponent of a Zipf distribution of key popularity. Default: 0, which is uniform.
        zipf: Option<Exponent> = default,
        /// The size of each value. Default: 16.
        value_bytes: Option<Whole<1, VALUE_BYTES_MAX>> = default,
        /// The node that all clients contact. Default: a random node for each request.
        via: Option<Name> = default,
        /// If true, values are shopping carts: a client reads one, merges its siblings, adds or
        /// removes an item, and writes it back.
        cart: Option<bool> = default,
        /// If true, a client reads each key right after writing it. Reads that miss the write are
        /// counted.
        read_back: Option<bool> = default,
    }
}

/// A script's `workload` command.
#[derive(Debug, PartialEq)]
pub struct Workload(pub Rc<LoadPlan>);

impl Verb for Workload {
    type Form = WorkloadForm;

    fn read(form: &WorkloadForm, script: &Resolver<'_>) -> Result<Workload, BadInput> {
        let is_cart = form.cart.unwrap_or(false);
        let refused = |field: &str, found: &str, allowed: &str| {
            Err(BadInput::new(field, found.to_owned(), allowed.to_owned()))
        };
        if form.ops_per_second.is_some() && form.think_ms.is_some() {
            let found = "both think_ms and ops_per_second";
            return refused(
                "think_ms",
                found,
                "only one of them, because clients do not wait at a fixed request rate",
            );
        }
        if is_cart && form.value_bytes.is_some() {
            return refused(
                "value_bytes",
                "a size",
                "no value with cart, because a cart's size depends on its items",
            );
        }
        let reads_back = form.read_back.unwrap_or(false);
        if is_cart && reads_back {
            return refused(
                "read_back",
                "true",
                "false with cart, because a client already reads a cart before changing it",
            );
        }
        let fraction = |given: Option<Fraction>, default| {
            Probability::from_f64(given.map_or(default, |given| given.0))
        };
        let pace = match form.ops_per_second {
            Some(rate) => Pace::Open { mean: Span::from_ms_f64(1_000.0 / rate.0) },
            None => Pace::Closed { think: spans(form.think_ms.unwrap_or_default()) },
        };
        Ok(Workload(Rc::new(LoadPlan {
            clients: form.clients.0 as u32,
            keys: form.keys.0 as u32,
            reads: fraction(form.read_fraction, 0.5),
            deletes: fraction(form.delete_fraction, 0.0),
            pace,
            lasts: Span::from_ms_f64(form.for_ms.0),
            zipf: form.zipf.map_or(0.0, |given| given.0),
            value_bytes: form.value_bytes.map_or(VALUE_BYTES, |given| given.0 as u32),
            via: script.via(&form.via)?,
            is_cart,
            is_shop: false,
            reads_back,
            batch: None,
        })))
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.begin_load(self.0.clone());
    }

    fn tell(&self, _: &impl Named) -> String {
        let LoadPlan { clients, keys, lasts, pace, .. } = &*self.0;
        let pace = match pace {
            Pace::Open { mean } => format!(", one request every {} on average", duration(*mean)),
            Pace::Closed { .. } => String::new(),
        };
        let (clients, keys) = (count(clients, "client"), count(keys, "key"));
        format!("A workload of {} starts: {clients}, {keys}{pace}.", duration(*lasts))
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(ActionKind::Workload)
    }

    fn load(&self) -> Option<&LoadPlan> {
        Some(&self.0)
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend(self.0.via);
    }
}
