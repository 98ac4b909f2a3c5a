//! Decides when the next client of an open workload arrives. `traffic` changes that for a shop.

use std::rc::Rc;

use crate::base::time::{Instant, Span};
use crate::settings::terms::UNTIL_MS_MAX;
use crate::sim::load::{LoadPlan, Pace, pace, shop};
use crate::sim::schedule::Event;
use crate::sim::world::World;

/// A first write takes about 13 inputs, so this spacing keeps the machines under half busy.
const FILL_INPUTS: u64 = 30;

/// The shop whose traffic was changed last.
#[derive(Clone, Copy, Debug)]
pub(super) struct ChangedShop {
    load: usize,
    /// Its one valid arrival, unless it is stopped. The schedule may hold others, for older rates.
    next: Option<Instant>,
}

impl World {
    pub(super) fn change_traffic(&mut self, mean: Option<Span>) {
        let Some(mut index) = self.loads.all.iter().rposition(|it| it.plan.is_shop) else {
            return self.find_nothing("There is no shop, so the traffic does not change.".into());
        };
        let mut plan = LoadPlan::clone(&self.loads.all[index].plan);
        // A `shop` with a rate of 0 has ended at once.
        if self.loads.all[index].is_over(self.now) {
            plan.lasts = Span::from_ms(UNTIL_MS_MAX);
            let away = self.choices.balancers.away(index);
            index = self.loads.all.len();
            self.start_load(Rc::new(plan.clone()));
            away.inspect(|&away| self.choices.balancers.place(index, away));
        }
        self.changed_shop = Some(ChangedShop { load: index, next: None });
        let Some(mean) = mean else { return };
        let load = &mut self.loads.all[index];
        load.plan = Rc::new(LoadPlan { pace: Pace::Open { mean }, ..plan });
        let interval = pace::interval(mean, &mut load.rng);
        self.schedule_arrival(index, interval);
    }

    #[inline]
    pub(super) fn schedule_arrival(&mut self, load: usize, after: Span) {
        let at = self.now + after;
        if let Some(shop) = self.changed_shop.as_mut().filter(|it| it.load == load) {
            shop.next = Some(at);
        }
        self.schedule.at(at, Event::Arrival { load, client: 0 });
    }

    /// Returns whether an arrival that is due now was scheduled before the traffic changed.
    #[inline]
    pub(super) fn is_arrival_cancelled(&self, load: usize) -> bool {
        self.changed_shop.is_some_and(|it| it.load == load && it.next != Some(self.now))
    }

    pub(super) fn is_stopped(&self, load: usize) -> bool {
        self.changed_shop.is_some_and(|it| it.load == load && it.next.is_none())
    }

    /// Call it when a cart has its first visit. It schedules the next one.
    pub(super) fn schedule_fill(&mut self, load: usize) {
        if let Some(until) = &mut self.prefill_until {
            // A read and a write fit into this time on any network that the timeout suits.
            *until = self.now + self.setup.config.replica_timeout;
            return self.schedule_arrival(load, shop::FILL_INTERVAL);
        }
        self.schedule_arrival(load, self.fill_interval(load));
    }

    /// Returns the time between a shop's first writes. A shop of release 0.7 ignores the capacity.
    fn fill_interval(&self, load: usize) -> Span {
        if !self.setup.load_shedding && self.choices.balancers.away(load).is_none() {
            return shop::FILL_INTERVAL;
        }
        Span(self.setup.service.0 * FILL_INPUTS / self.node_count() as u64).max(shop::FILL_INTERVAL)
    }
}
