//! A load with a fixed number of requests for the keys `cart:FROM` to `cart:TO`.

use std::rc::Rc;

use super::cart::GOODS;
use super::{LoadPlan, Pace};
use crate::base::blob::Key;
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::data::version::Value;
use crate::settings::bad_input::BadInput;
use crate::settings::scalar::Whole;
use crate::sim::op::OpKind;

/// The most keys, and the most requests, of one batch.
pub const SIZE_MAX: u64 = 10_000;

/// The number in a key's name.
pub type KeyNumber = Whole<0, 1_000_000>;

/// One client sends the requests at equal intervals, and takes the keys in turn.
#[derive(Clone, Debug, PartialEq)]
pub struct Batch {
    pub kind: OpKind,
    pub from: u32,
    pub to: u32,
    pub requests: u32,
    /// The key of every second request.
    pub hot: Option<Key>,
}

impl Batch {
    /// Returns a batch with one request for each key.
    pub fn of(kind: OpKind, from: KeyNumber, to: KeyNumber) -> Result<Batch, BadInput> {
        let last = from.0 + SIZE_MAX - 1;
        if !(from.0..=last).contains(&to.0) {
            return Err(BadInput::new("to", to.0.to_string(), format!("{} to {last}", from.0)));
        }
        let (from, to) = (from.0 as u32, to.0 as u32);
        Ok(Batch { kind, from, to, requests: to - from + 1, hot: None })
    }

    pub fn into_plan(self, interval: Span) -> Rc<LoadPlan> {
        Rc::new(LoadPlan {
            clients: 1,
            keys: self.to - self.from + 1,
            reads: Probability::from_f64(if self.kind == OpKind::Get { 1.0 } else { 0.0 }),
            deletes: Probability::NEVER,
            pace: Pace::Open { mean: interval },
            lasts: Span(interval.0 * u64::from(self.requests)),
            zipf: 0.0,
            value_bytes: 0,
            via: None,
            is_cart: false,
            is_shop: false,
            reads_back: false,
            batch: Some(self),
        })
    }

    /// Returns the numbered keys, and then the hot one.
    pub fn keys(&self) -> Vec<Key> {
        let key = |number| Key::new(format!("cart:{number}").as_bytes());
        (self.from..=self.to).map(key).chain(self.hot.clone()).collect()
    }

    /// Returns the index in [`Self::keys`] of a request's key. The first request is number 0.
    pub fn key_of(&self, request: u32) -> u32 {
        let numbered = self.to - self.from + 1;
        match self.hot {
            None => request % numbered,
            Some(_) if request.is_multiple_of(2) => numbered,
            Some(_) => request / 2 % numbered,
        }
    }

    /// Returns what a put writes to the key with this index.
    pub fn value_of(&self, key: u32) -> Option<Value> {
        let item = GOODS[(self.from + key) as usize % GOODS.len()];
        (self.kind == OpKind::Put).then(|| item.as_bytes().into())
    }

    /// For example `cart:1 to cart:120`.
    pub fn keys_text(&self) -> String {
        format!("cart:{} to cart:{}", self.from, self.to)
    }
}
