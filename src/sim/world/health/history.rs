//! Records the course of a ring's health: its latest recovery, its losses, and a time series.

use std::rc::Rc;

use super::census::{Census, Mechanism};
use super::tick_after;
use crate::api::health::{
    HealthSample, HealthSeries, HealthStatus, Restored, RingHealth, RingRecovery,
};
use crate::api::outcomes::RequestOutcome;
use crate::base::blob::Key;
use crate::base::map::Map;
use crate::base::time::{Instant, Span};
use crate::data::version::Version;
use crate::sim::counters::Counters;
use crate::sim::world::World;

/// The interval of one sample.
const SAMPLE: Span = Span::from_ms(500);
const CHUNK_SAMPLES: usize = 256;
/// A relapse within this time, without a new fault, continues the recovery that has just ended.
const RELAPSE: Span = Span::from_ms(15_000);
/// The most keys whose losses are remembered.
const LOSSES_MAX: usize = 1_000;

#[derive(Clone, Debug, Default)]
pub(super) struct History {
    pub recovery: Option<RingRecovery>,
    /// For each key, the latest write that was lost, and when.
    pub losses: Rc<Map<Key, (Version, Instant)>>,
    pub series: Series,
    /// The totals when the recovery began.
    at_start: Totals,
    sample: HealthSample,
    /// Until when the recovery that has ended may continue.
    relapses_until: Option<Instant>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Totals {
    hints_delivered: u64,
    transferred: u64,
}

impl Totals {
    fn of(counters: &Counters) -> Totals {
        Totals {
            hints_delivered: counters.hints_delivered,
            transferred: counters.records_transferred,
        }
    }
}

impl History {
    pub fn starting(world: &World) -> History {
        let series = Series { first: world.now.0 / SAMPLE.0, chunks: Vec::new() };
        History { series, ..History::default() }
    }

    pub fn on_request(&mut self, outcome: RequestOutcome) {
        self.sample.requests.add(outcome);
    }

    pub fn on_incident(&mut self) {
        self.recovery = None;
    }

    pub fn on_command(&mut self) {
        self.relapses_until = None;
    }

    /// Records the health at `at`. A recovery that ends now is dated `tick`, the next check.
    pub fn observe(
        &mut self,
        world: &World,
        (at, tick): (Instant, Instant),
        health: &RingHealth,
        restored: &[Mechanism],
        is_overloaded: bool,
    ) {
        let (keys, totals) = (health.keys, Totals::of(world.counters()));
        let [hinted, short] =
            [keys.hinted, keys.under_replicated + keys.offline].map(|it| it as u16);
        if hinted + short > self.sample.hinted + self.sample.short {
            (self.sample.hinted, self.sample.short) = (hinted, short);
        }
        let has_fault = health.outstanding.has_fault()
            || keys.offline > 0
            || world.is_impaired()
            || is_overloaded;
        let is_over = health.status == HealthStatus::Healthy && !has_fault;
        if self.recovery.as_ref().is_none_or(|recovery| recovery.ended_ms.is_some()) {
            if is_over {
                return;
            }
            if self.relapses_until.is_none_or(|until| at > until) {
                self.recovery =
                    Some(RingRecovery { began_ms: at.as_ms_f64(), ..RingRecovery::default() });
                self.at_start = totals;
            }
        }
        let Some(recovery) = &mut self.recovery else { return };
        recovery.hints_delivered = totals.hints_delivered - self.at_start.hints_delivered;
        recovery.transferred = totals.transferred - self.at_start.transferred;
        recovery.ended_ms = is_over.then(|| tick.as_ms_f64());
        self.relapses_until = is_over.then(|| tick + RELAPSE);
        if has_fault {
            (recovery.recovery_ms, recovery.agreed_ms) = (None, None);
            recovery.restored = Restored::default();
            return;
        }
        recovery.recovery_ms.get_or_insert(at.as_ms_f64());
        if health.outstanding.suspicious + health.outstanding.stale_views > 0 {
            recovery.agreed_ms = Some(tick_after(at).as_ms_f64());
        }
        let counts = &mut recovery.restored;
        for mechanism in restored {
            *match mechanism {
                Mechanism::Restart => &mut counts.restart,
                Mechanism::Handoff => &mut counts.handoff,
                Mechanism::ReadRepair => &mut counts.read_repair,
                Mechanism::AntiEntropy => &mut counts.anti_entropy,
                Mechanism::Transfer => &mut counts.transfer,
                Mechanism::Write => &mut counts.write,
            } += 1;
        }
    }

    /// Remembers lost writes: under last write wins the next write hides them from the census.
    pub fn record_losses(&mut self, census: &Census, at: Instant) {
        for (key, health) in census.impaired.iter() {
            let Some(write) = health.lost.last() else { continue };
            let is_new = match self.losses.get(key) {
                Some((known, _)) => known != write,
                None => self.losses.len() < LOSSES_MAX,
            };
            if is_new {
                Rc::make_mut(&mut self.losses).insert(key.clone(), (write.clone(), at));
            }
        }
    }

    /// Forgets the losses that a restored backup has undone.
    pub fn forget_found(&mut self, world: &World) {
        let exists = |key: &Key, write: &Version| {
            let mut copies = world.machines.iter().flat_map(|machine| machine.disk.copies_of(key));
            copies.any(|record| record.versions().contains(write))
        };
        if !self.losses.is_empty() {
            Rc::make_mut(&mut self.losses).retain(|key, (write, _)| !exists(key, write));
        }
    }

    /// Ends the current sample if it ends at `tick`.
    pub fn on_tick(&mut self, tick: Instant) {
        if tick.0.is_multiple_of(SAMPLE.0) {
            self.series.push(std::mem::take(&mut self.sample));
        }
    }
}

/// The samples of a run, in chunks that checkpoints share. Ten hours take under 2 MiB.
#[derive(Clone, Debug, Default)]
pub(crate) struct Series {
    /// The number of the first sample, counted from time zero.
    first: u64,
    chunks: Vec<Rc<Vec<HealthSample>>>,
}

impl Series {
    fn push(&mut self, sample: HealthSample) {
        match self.chunks.last_mut() {
            Some(chunk) if chunk.len() < CHUNK_SAMPLES => Rc::make_mut(chunk).push(sample),
            _ => self.chunks.push(Rc::new(vec![sample])),
        }
    }

    /// Returns the number of the sample after the last.
    pub fn end(&self) -> u64 {
        let full = self.chunks.len().saturating_sub(1) * CHUNK_SAMPLES;
        self.first + (full + self.chunks.last().map_or(0, |chunk| chunk.len())) as u64
    }

    fn get(&self, number: u64) -> Option<HealthSample> {
        let index = number.checked_sub(self.first)? as usize;
        self.chunks.get(index / CHUNK_SAMPLES)?.get(index % CHUNK_SAMPLES).copied()
    }

    /// Returns about `count` intervals that cover the time from `from` to `to`. Their bounds are
    /// multiples of their width, so they stay in place while that time moves.
    pub fn between(&self, from: Instant, to: Instant, count: u64) -> HealthSeries {
        let (first, last) = (from.0 / SAMPLE.0, to.0.div_ceil(SAMPLE.0));
        let step = (last.saturating_sub(first) / count.max(1)).max(1).next_power_of_two();
        let start = first / step * step;
        let merged = |start: u64| {
            let mut sum = HealthSample::default();
            for one in (start..start + step).filter_map(|number| self.get(number)) {
                sum.requests.add_all(one.requests);
                if one.hinted + one.short > sum.hinted + sum.short {
                    (sum.hinted, sum.short) = (one.hinted, one.short);
                }
            }
            sum
        };
        HealthSeries {
            from_ms: Span(start * SAMPLE.0).as_ms_f64(),
            width_ms: Span(step * SAMPLE.0).as_ms_f64(),
            samples: (start..last.min(self.end())).step_by(step as usize).map(merged).collect(),
        }
    }
}
