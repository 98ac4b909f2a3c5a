//! Counts the outcomes of requests from a given time on.

use crate::api::outcomes::{LatencyPercentiles, Outcomes, RequestOutcome};
use crate::base::histogram::Histogram;
use crate::base::time::{Instant, Span};

#[derive(Clone, Copy, Debug)]
pub struct Finished {
    pub is_read: bool,
    /// Whether it belongs to a visit that means to change a cart.
    pub is_change: bool,
    pub outcome: RequestOutcome,
    pub latency: Span,
    /// Whether it is a read that lacks due writes, all of which are lost.
    pub is_after_loss: bool,
}

/// Counts since the start of a run that belong to no single request.
#[derive(Clone, Copy, Debug, Default)]
pub struct Anomalies {
    pub items_returned: u64,
    pub writes_lost: u64,
}

impl Finished {
    pub fn is_stale(&self) -> bool {
        matches!(self.outcome, RequestOutcome::Stale | RequestOutcome::Missing)
    }

    pub fn lacks_stored_write(&self) -> bool {
        self.is_stale() && !self.is_after_loss
    }
}

#[derive(Clone, Debug, Default)]
pub struct Tally {
    counts: Outcomes,
    earlier: Anomalies,
    reads: Histogram,
    writes: Histogram,
}

impl Tally {
    pub fn starting(at: Instant, earlier: Anomalies) -> Tally {
        let counts = Outcomes { from_ms: at.as_ms_f64(), ..Outcomes::default() };
        Tally { counts, earlier, ..Tally::default() }
    }

    /// Returns the counts of requests, without latencies and anomalies.
    pub fn requests(&self) -> &Outcomes {
        &self.counts
    }

    pub fn add(&mut self, request: Finished) {
        let Finished { is_read, is_change, outcome, latency, is_after_loss } = request;
        let has_failed = outcome == RequestOutcome::Failed;
        match (is_read, has_failed) {
            (true, _) => self.counts.reads.add(outcome),
            (false, true) => self.counts.writes.failed += 1,
            (false, false) => self.counts.writes.acknowledged += 1,
        }
        self.counts.changes.failed += u32::from(is_change && has_failed);
        self.counts.changes.acknowledged += u32::from(is_change && !has_failed && !is_read);
        self.counts.reads_after_loss += u32::from(is_after_loss);
        self.counts.reads_lacking_stored_write += u32::from(request.lacks_stored_write());
        if !has_failed {
            (if is_read { &mut self.reads } else { &mut self.writes }).add(latency);
        }
    }

    pub fn outcomes(&self, now: Anomalies) -> Outcomes {
        Outcomes {
            items_returned: (now.items_returned - self.earlier.items_returned) as u32,
            // A restored backup can undo an earlier loss.
            writes_lost: now.writes_lost.saturating_sub(self.earlier.writes_lost) as u32,
            read_latency: percentiles(&self.reads),
            write_latency: percentiles(&self.writes),
            ..self.counts
        }
    }
}

fn percentiles(latencies: &Histogram) -> Option<LatencyPercentiles> {
    Some(LatencyPercentiles {
        median_ms: latencies.percentile(50_000)?.as_ms_f64(),
        p99_ms: latencies.percentile(99_000)?.as_ms_f64(),
    })
}
