//! Measures how busy the machines are, whether the ring is overloaded, and what each size serves.

use super::{Assessment, Monitor, TICK};
use crate::api::capacity::{Rebalancing, RingLoad, SizeResult};
use crate::api::health::RingHealth;
use crate::api::outcomes::RequestOutcome;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::incidents::rebalancing;
use crate::outcomes::tally::Finished;
use crate::sim::world::World;

/// The weight of the latest tick in a moving average.
const SMOOTHING: f64 = 0.05;
/// Overload begins above the first share of requests, and ends below the second.
const OVERLOAD_SHARES: [f64; 2] = [0.05, 0.01];
/// The same in failures for each tick, because a share of few requests says little.
const OVERLOAD_FAILURES: [f64; 2] = [0.3, 0.1];
/// After a change of traffic, this time without such a failure also ends it.
const CALM: Span = Span::from_ms(1_000);
const SIZES_MAX: usize = 16;

/// A quantity for each tick.
#[derive(Clone, Copy, Debug, Default)]
struct Average {
    mean: f64,
    /// The sum during the current tick.
    current: f64,
}

impl Average {
    /// Ends a tick. What exceeds `limit` counts toward the next one.
    fn roll(&mut self, limit: f64) {
        let counted = self.current.min(limit);
        self.mean += SMOOTHING * (counted - self.mean);
        self.current -= counted;
    }
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim::world) struct LoadMeter {
    busy: Vec<Average>,
    served: Average,
    failed: Average,
    /// The writes that shoppers did not send, because their reads had failed.
    unsent: Average,
    /// The failures at nodes whose queues were slow or full.
    turned_away: Average,
    turned_away_at: Instant,
    /// Whether the traffic has changed during this overload.
    has_new_traffic: bool,
    overloaded_since: Option<Instant>,
    sizes: Vec<SizeResult>,
}

impl LoadMeter {
    pub fn on_work(&mut self, node: NodeId, time: Span) {
        if self.busy.len() <= node.index() {
            self.busy.resize(node.index() + 1, Average::default());
        }
        self.busy[node.index()].current += time.0 as f64 / TICK.0 as f64;
    }

    pub(super) fn on_request(&mut self, request: Finished) {
        let has_failed = request.outcome == RequestOutcome::Failed;
        self.unsent.current += f64::from(has_failed && request.is_read && request.is_change);
        (if has_failed { &mut self.failed } else { &mut self.served }).current += 1.0;
    }

    pub(super) fn on_traffic(&mut self) {
        self.sizes.clear();
        self.has_new_traffic = self.is_overloaded();
    }

    pub(super) fn is_overloaded(&self) -> bool {
        self.overloaded_since.is_some()
    }

    fn threshold(&self, index: usize) -> f64 {
        OVERLOAD_FAILURES[index].max(OVERLOAD_SHARES[index] * (self.served.mean + self.failed.mean))
    }

    pub(super) fn on_tick(&mut self, world: &World, tick: Instant, health: &RingHealth) {
        if world.setup.service == Span::ZERO {
            return;
        }
        let outstanding = &health.outstanding;
        if !outstanding.has_fault() && outstanding.moving == 0 && !world.is_impaired() {
            self.count_toward(world.truth().joined().count() as u32);
        }
        if self.turned_away.current > 0.0 {
            self.turned_away_at = tick;
        } else if self.has_new_traffic && tick - self.turned_away_at >= CALM {
            (self.turned_away.mean, self.has_new_traffic) = (0.0, false);
        }
        self.busy.iter_mut().for_each(|busy| busy.roll(1.0));
        for average in [&mut self.served, &mut self.failed, &mut self.unsent, &mut self.turned_away]
        {
            average.roll(f64::MAX);
        }
        let is_overloaded = self.turned_away.mean > self.threshold(self.is_overloaded().into());
        self.overloaded_since = is_overloaded.then(|| self.overloaded_since.unwrap_or(tick));
    }

    fn count_toward(&mut self, nodes: u32) {
        let known = self.sizes.iter().position(|size| size.nodes == nodes);
        let empty = SizeResult { nodes, for_ms: 0.0, served: 0, asked: 0 };
        let mut size = known.map_or(empty, |index| self.sizes.remove(index));
        size.for_ms += TICK.as_ms_f64();
        size.served += self.served.current as u32;
        size.asked += (self.served.current + self.failed.current + self.unsent.current) as u32;
        if self.sizes.len() == SIZES_MAX {
            self.sizes.remove(0);
        }
        self.sizes.push(size);
    }
}

impl World {
    /// Call it when a workload's request has failed at the node `via`.
    pub(in crate::sim::world) fn monitor_failure(&mut self, via: Option<NodeId>) {
        // A node that was slowed down is a fault, and no lack of capacity.
        let is_overload =
            via.is_some_and(|via| self.is_backed_up(via) && self.machine(via).slowness <= 1.0);
        if let Some(monitor) = &mut self.seen.monitor {
            monitor.load.turned_away.current += f64::from(is_overload);
        }
    }

    pub(in crate::sim::world) fn is_backed_up(&self, node: NodeId) -> bool {
        self.is_queue_slow(node) || self.machine(node).is_up() && self.is_queue_full(node)
    }
}

impl Assessment<'_> {
    pub fn load(&self) -> Option<RingLoad> {
        let meter = &self.monitor.load;
        let busy = |node: NodeId| meter.busy.get(node.index()).map_or(0.0, |busy| busy.mean);
        let asked = meter.served.mean + meter.failed.mean + meter.unsent.mean;
        (self.world.setup.service > Span::ZERO).then(|| RingLoad {
            busy: self.world.nodes().map(busy).collect(),
            overloaded_since_ms: meter.overloaded_since.map(Instant::as_ms_f64),
            served_share: if asked > 0.0 { meter.served.mean / asked } else { 1.0 },
            sizes: meter.sizes.clone(),
        })
    }

    pub fn rebalancing(&self) -> Option<Rebalancing> {
        self.monitor.rebalancing(self.world)
    }
}

impl Monitor {
    /// Begins a rebalancing, unless one is under way. Call it before a join or a removal.
    pub(super) fn on_membership_change(&mut self, world: &World) {
        if world.ring().is_moving() {
            return;
        }
        let previous = self.moved_earlier.and_then(|_| self.rebalancing(world));
        self.moved_earlier = Some(previous.map_or(0, |it| it.moved_earlier + it.moved));
        self.before_rebalancing = Some(world.seen.truth.clone());
    }

    fn rebalancing(&self, world: &World) -> Option<Rebalancing> {
        let positions = &mut world.tracked_keys().map(|key| key.position());
        let counts =
            rebalancing::between(self.before_rebalancing.as_ref()?, world.truth(), positions);
        Some(Rebalancing { moved_earlier: self.moved_earlier.unwrap_or(0), ..counts? })
    }
}
