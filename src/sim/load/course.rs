//! How long answers took over time (§6.1 shows it for a month): the time of the loads in slices,
//! each with its own mean and percentiles.

use std::collections::VecDeque;

use crate::api;
use crate::base::histogram::Histogram;
use crate::base::time::{Instant, Span};

/// The first load is cut into so many: with fewer answers in each, the slowest of a hundred and of
/// a thousand are the same.
const SLICES: u64 = 16;
/// The newest that are kept, where loads go on for longer.
const SLICES_MAX: usize = 400;

/// What is told of some latencies.
#[derive(Clone, Debug)]
pub struct Summary {
    count: u64,
    mean: Option<Span>,
    p99: Option<Span>,
    p999: Option<Span>,
    max: Option<Span>,
}

impl Summary {
    pub fn of(histogram: &Histogram) -> Summary {
        Summary {
            count: histogram.count(),
            mean: histogram.mean(),
            p99: histogram.percentile(99_000),
            p999: histogram.percentile(99_900),
            max: histogram.max(),
        }
    }

    pub fn view(&self) -> api::Latencies {
        let [mean_ms, p99_ms, p999_ms, max_ms] =
            [self.mean, self.p99, self.p999, self.max].map(|span| span.map(Span::as_ms_f64));
        api::Latencies { count: self.count, mean_ms, p99_ms, p999_ms, max_ms }
    }
}

#[derive(Clone, Debug, Default)]
struct Slice<T> {
    began: Instant,
    reads: T,
    writes: T,
}

impl Slice<Summary> {
    fn view(&self) -> api::LatencySlice {
        let at_ms = self.began.as_ms_f64();
        api::LatencySlice { at_ms, reads: self.reads.view(), writes: self.writes.view() }
    }
}

impl Slice<Histogram> {
    fn summed_up(&self) -> Slice<Summary> {
        let (reads, writes) = (Summary::of(&self.reads), Summary::of(&self.writes));
        Slice { began: self.began, reads, writes }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Course {
    /// How long a slice is; nothing before the first load.
    width: Span,
    /// Those that are over, the oldest first.
    past: VecDeque<Slice<Summary>>,
    now: Slice<Histogram>,
}

impl Course {
    pub fn on_begun(&mut self, now: Instant, ends: Instant) {
        if self.width == Span::ZERO {
            self.width = Span(((ends - now).0 / SLICES).max(1));
            self.now.began = now;
        }
    }

    /// Like [`Self::on_begun`], for a load that has no end.
    pub(crate) fn begin_with_width(&mut self, now: Instant, width: Span) {
        self.on_begun(now, now + Span(width.0 * SLICES));
    }

    pub fn add(&mut self, now: Instant, is_read: bool, took: Span) {
        let passed = (now - self.now.began).0 / self.width.0.max(1);
        if passed > 0 {
            self.past.push_back(self.now.summed_up());
            if self.past.len() > SLICES_MAX {
                self.past.pop_front();
            }
            let began = self.now.began + Span(passed * self.width.0);
            self.now = Slice { began, ..Slice::default() };
        }
        let kind = if is_read { &mut self.now.reads } else { &mut self.now.writes };
        kind.add(took);
    }

    pub fn view(&self) -> api::LatencySeries {
        let current = (self.width > Span::ZERO).then(|| self.now.summed_up());
        let slices = self.past.iter().chain(&current).map(Slice::view).collect();
        api::LatencySeries { width_ms: self.width.as_ms_f64(), slices }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn at(ms: u64) -> Instant {
        Instant::ZERO + Span::from_ms(ms)
    }

    #[test]
    fn each_slice_has_its_own_latencies_and_a_silent_one_is_left_out() {
        let mut course = Course::default();
        course.on_begun(at(1_000), at(2_600));
        for (ms, is_read, took) in [(1_010, true, 4), (1_099, true, 8), (1_250, false, 30)] {
            course.add(at(ms), is_read, Span::from_ms(took));
        }
        let told = serde_json::to_value(course.view()).expect("plain values");
        let slices = told["slices"].as_array().expect("a list");
        let seen: Vec<_> =
            slices.iter().map(|one| (&one["at_ms"], &one["reads"]["count"])).collect();
        assert_eq!(
            seen,
            [(&Value::from(1_000.0), &Value::from(2)), (&Value::from(1_200.0), &Value::from(0))]
        );
        assert_eq!(slices[0]["reads"]["mean_ms"], 6.0);
        assert_eq!(slices[1]["writes"]["max_ms"], 30.0);
    }

    #[test]
    fn before_a_load_there_is_nothing_and_a_long_one_forgets_its_beginning() {
        let mut course = Course::default();
        let slices = |course: &Course| {
            let told = serde_json::to_value(course.view()).expect("plain values");
            told["slices"].as_array().map_or(0, Vec::len)
        };
        assert_eq!(slices(&course), 0);
        course.on_begun(at(0), at(16));
        (0..2_000).for_each(|ms| course.add(at(ms), true, Span::from_ms(1)));
        assert_eq!(slices(&course), SLICES_MAX + 1);
    }
}
