//! What loads measured. Never read by anything that happens.

use std::collections::VecDeque;
use std::rc::Rc;

use crate::api;
use crate::base::blob::Key;
use crate::base::histogram::Histogram;
use crate::base::map::Map;
use crate::base::time::{Instant, Span};
use crate::sim::load::FIRST_NUMBER;
use crate::sim::load::cart::CartWatch;
use crate::sim::load::course::{Course, Summary};
use crate::sim::op::OpRecord;

/// The newest operations of loads that are kept for the eye.
const RECENT_MAX: usize = 2_000;
/// Reads that found so many versions, or more, are counted together.
pub const VERSIONS_TOLD: usize = 4;

/// The counts and latencies of all workloads.
#[derive(Clone, Debug, Default)]
pub struct LoadStats {
    pub reads: Histogram,
    pub writes: Histogram,
    #[doc(hidden)]
    pub course: Course,
    pub refused: u64,
    pub timed_out: u64,
    /// Never asked: too much was under way.
    pub dropped: u64,
    /// Reads that found one version, two, three, and more.
    pub versions: [u64; VERSIONS_TOLD],
    #[doc(hidden)]
    pub carts: Map<Key, CartWatch>,
    /// Reads right after a write of the same client that found neither what it wrote nor a version
    /// that covers it.
    pub own_writes_missed: u64,
    pub items_returned: u64,
    pub items_lost: u64,
    /// When the first load began, and when the last of them ends.
    pub period: Option<(Instant, Instant)>,
    recent: VecDeque<Rc<OpRecord>>,
    /// The number of the oldest of those.
    first_recent: usize,
    /// Whether operations are kept until `forget_before` drops them.
    pub(crate) is_pinned: bool,
}

impl LoadStats {
    pub fn on_begun(&mut self, now: Instant, ends: Instant) {
        let (began, last) = self.period.unwrap_or((now, ends));
        self.period = Some((began, last.max(ends)));
        self.course.on_begun(now, ends);
    }

    /// Answers in a second of virtual time, so far.
    pub fn per_second(&self, now: Instant) -> f64 {
        let Some((began, ends)) = self.period else { return 0.0 };
        let took = now.min(ends) - began;
        let answered = self.reads.count() + self.writes.count();
        if took == Span::ZERO { 0.0 } else { answered as f64 * 1e9 / took.0 as f64 }
    }

    /// Remembers the next operation, and forgets the oldest when there are many.
    pub fn remember(&mut self, number: usize, record: OpRecord) {
        if self.recent.is_empty() {
            self.first_recent = number;
        }
        if self.recent.len() >= RECENT_MAX && !self.is_pinned {
            self.recent.pop_front();
            self.first_recent += 1;
        }
        self.recent.push_back(Rc::new(record));
    }

    pub(crate) fn forget_before(&mut self, number: usize) {
        while self.first_recent < number && self.recent.pop_front().is_some() {
            self.first_recent += 1;
        }
    }

    pub fn record(&self, number: usize) -> Option<&OpRecord> {
        let place = number.checked_sub(self.first_recent.max(FIRST_NUMBER))?;
        self.recent.get(place).map(|record| &**record)
    }

    pub fn record_mut(&mut self, number: usize) -> Option<&mut OpRecord> {
        let place = number.checked_sub(self.first_recent.max(FIRST_NUMBER))?;
        self.recent.get_mut(place).map(Rc::make_mut)
    }

    /// What it remembers, the newest first.
    pub fn newest(&self) -> impl Iterator<Item = &OpRecord> {
        self.recent.iter().rev().map(|record| &**record)
    }

    #[doc(hidden)]
    pub fn view(&self, now: Instant) -> Option<api::LoadView> {
        self.period.map(|_| api::LoadView {
            reads: Summary::of(&self.reads).view(),
            writes: Summary::of(&self.writes).view(),
            refused: self.refused,
            timed_out: self.timed_out,
            dropped: self.dropped,
            ops_per_second: self.per_second(now),
            versions: self.versions.to_vec(),
            own_writes_missed: self.own_writes_missed,
            items_returned: self.items_returned,
            items_lost: self.items_lost,
        })
    }
}
