//! Judges the requests of a real ring's shoppers by what those shoppers were told.
//!
//! A cart has one shopper at a time, so all its acknowledged writes are due when a read begins.

use super::cart_history::{CartHistory, Items};
use super::sides::Sides;
use super::tally::{Anomalies, Finished, Tally};
use super::trend::TrendMeter;
use crate::api::outcomes::{JudgedRead, Outcomes, RequestOutcome, SideOutcomes, StaleTrend};
use crate::base::time::{Instant, Span};
use crate::data::version::{Clock, Content, Version, Versioning};

/// The most concurrent writes that are remembered of one cart.
const DUE_MAX: usize = 64;

/// A successful response.
pub struct Response {
    pub began: Instant,
    pub latency: Span,
    /// The side of a partition on which the request arrived.
    pub side: Option<usize>,
    pub versioning: Versioning,
    pub context: Clock,
    /// The id and the value of each version that a read has returned, or a write has made.
    pub versions: Vec<(String, String)>,
}

#[derive(Clone, Default)]
struct Cart {
    /// The acknowledged writes that no other supersedes, and whether each is lost.
    due: Vec<(Version, bool)>,
    history: CartHistory<String>,
    /// What the latest read has found.
    read: Items,
}

pub struct Ledger {
    carts: Vec<Cart>,
    anomalies: Anomalies,
    tally: Tally,
    /// Present while a cut lasts.
    sides: Option<Sides>,
    trend: TrendMeter,
}

impl Default for Ledger {
    fn default() -> Ledger {
        let (carts, anomalies, tally, sides) = Default::default();
        Ledger { carts, anomalies, tally, sides, trend: TrendMeter::starting(Instant::ZERO) }
    }
}

impl Ledger {
    pub fn set_carts(&mut self, carts: usize) {
        self.carts.resize(carts, Cart::default());
    }

    pub fn outcomes(&self) -> Outcomes {
        self.tally.outcomes(self.anomalies)
    }

    /// Returns whether a cart has concurrent writes that are not lost, and that nobody has merged.
    pub fn has_siblings(&self, cart: usize) -> bool {
        self.carts[cart].due.iter().filter(|(_, is_lost)| !is_lost).count() > 1
    }

    pub fn count_from(&mut self, at: Instant) {
        self.tally = Tally::starting(at, self.anomalies);
    }

    pub fn stale_trend(&self) -> Option<StaleTrend> {
        self.trend.trend()
    }

    pub fn restart_trend(&mut self, at: Instant) {
        self.trend = TrendMeter::starting(at);
    }

    /// Call it when a cut begins, which starts new counts, and when it ends.
    pub fn set_partitioned(&mut self, is_partitioned: bool) {
        self.sides = is_partitioned.then(Sides::default);
    }

    pub fn sides(&self) -> Vec<SideOutcomes> {
        self.sides.as_ref().map_or(Vec::new(), Sides::outcomes)
    }

    fn count(&mut self, side: Option<usize>, request: Finished) {
        self.tally.add(request);
        if let Some(sides) = &mut self.sides {
            sides.add(side, request, self.tally.requests());
        }
    }

    pub fn on_failure(&mut self, is_read: bool, is_change: bool, side: Option<usize>) {
        let (outcome, latency) = (RequestOutcome::Failed, Span::ZERO);
        self.count(side, Finished { is_read, is_change, outcome, latency, is_after_loss: false });
    }

    /// `unseen` has the values of the stored writes that the read lacks, and that no writer has read.
    pub fn on_read(&mut self, cart: usize, response: Response, unseen: Vec<String>) -> JudgedRead {
        let Response { began, latency, side, versioning, context, versions } = response;
        let Cart { due, history, read } = &mut self.carts[cart];
        let mut lacking = due.iter().filter(|(write, _)| !versioning.has_seen(&context, write));
        let value =
            |(write, _): &(Version, _)| String::from_utf8_lossy(&write.content.value).into();
        let mut lacks: Vec<String> = lacking.clone().map(value).collect();
        let is_behind = !lacks.is_empty();
        let is_after_loss = is_behind && unseen.is_empty() && lacking.all(|&(_, is_lost)| is_lost);
        if !is_behind {
            lacks = unseen;
        }
        let is_stale = !lacks.is_empty();
        let outcome = RequestOutcome::of_read(is_stale, versions.len());
        self.trend.add(began + latency, is_stale && !is_after_loss);
        *read = history.merge(versions.iter().map(|(id, it)| (id.clone(), it.as_bytes())));
        let items = if is_behind { Vec::new() } else { history.take_returned(read, began) };
        self.anomalies.items_returned += items.len() as u64;
        let values = || versions.iter().map(|(_, value)| value.as_bytes());
        let returned = items.iter().map(|(item, _)| item.name_in(values())).collect();
        let request = Finished { is_read: true, is_change: false, outcome, latency, is_after_loss };
        self.count(side, request);
        JudgedRead { outcome, lacks, is_after_loss, returned }
    }

    pub fn on_write(&mut self, cart: usize, response: Response) {
        let Response { began, latency, side, versioning, context, versions } = response;
        let Cart { due, history, read } = &mut self.carts[cart];
        let mut content = Content::default();
        for (id, value) in versions {
            content.value = value.as_bytes().into();
            let edit = history.edit(read, value.as_bytes());
            history.on_version(id, &edit);
            history.on_acknowledged(&edit, began + latency);
        }
        let new = Version::new(context, content.into());
        due.retain(|(write, _)| !versioning.has_seen(&new.clock, write));
        due.truncate(DUE_MAX - 1);
        if !due.iter().any(|(write, _)| versioning.has_seen(&write.clock, &new)) {
            due.push((new, false));
        }
        let outcome = RequestOutcome::Current;
        self.count(
            side,
            Finished { is_read: false, is_change: true, outcome, latency, is_after_loss: false },
        );
    }

    /// Records that the write which returned this context no longer exists.
    pub fn on_loss(&mut self, cart: usize, context: &Clock) {
        self.anomalies.writes_lost += 1;
        for (write, is_lost) in &mut self.carts[cart].due {
            *is_lost |= write.clock == *context;
        }
    }

    /// Forgets the writes of a deleted cart, because its tombstone will be garbage-collected.
    pub fn on_delete(&mut self, cart: usize) {
        self.carts[cart].due.clear();
    }
}
