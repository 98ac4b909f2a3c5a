//! Measures whether stale reads become more common while nothing else changes.

use crate::api::outcomes::{StaleShare, StaleTrend};
use crate::base::time::{Instant, Span};

const WINDOW: Span = Span::from_ms(20_000);

#[derive(Clone, Copy, Debug)]
pub struct TrendMeter {
    window_end: Instant,
    current: StaleShare,
    first: Option<StaleShare>,
    /// The latest complete window after the first.
    latest: Option<StaleShare>,
}

impl TrendMeter {
    pub fn starting(at: Instant) -> TrendMeter {
        let current = StaleShare::default();
        TrendMeter { window_end: at + WINDOW, current, first: None, latest: None }
    }

    /// Counts a read that was answered.
    pub fn add(&mut self, at: Instant, is_stale: bool) {
        while at >= self.window_end {
            let ended = Some(std::mem::take(&mut self.current));
            *(if self.first.is_none() { &mut self.first } else { &mut self.latest }) = ended;
            self.window_end += WINDOW;
        }
        self.current.reads += 1;
        self.current.stale += u32::from(is_stale);
    }

    pub fn trend(&self) -> Option<StaleTrend> {
        Some(StaleTrend { first: self.first?, latest: self.latest? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn the_trend_compares_the_first_complete_window_with_the_latest() {
        let at = |second: u64| Instant::ZERO + Span::from_ms(1_000 * second);
        let mut meter = TrendMeter::starting(at(5));
        for second in 5..70 {
            meter.add(at(second), second % 10 < second / 10);
            assert_eq!(meter.trend().is_some(), second >= 45);
        }
        let StaleTrend { first, latest } = meter.trend().unwrap();
        assert_eq!([first.stale, first.reads, latest.stale, latest.reads], [3, 20, 10, 20]);
    }
}
