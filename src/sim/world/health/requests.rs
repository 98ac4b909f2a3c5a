//! Counts the outcomes of a simulated ring's requests.
//!
//! Each read has two verdicts. The API's counts take the versioning's word for whether it lacks a
//! write. The page's counts go by the true history, so that they treat every design alike.

use std::collections::VecDeque;

use crate::api::outcomes::{OutcomeCounts, Outcomes, RequestOutcome};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::outcomes::saved::SavedChanges;
use crate::outcomes::tally::{Anomalies, Finished, Tally};
use crate::outcomes::trend::TrendMeter;
use crate::sim::op::{OpKind, OpRecord, Outcome};

/// Enough for the requests that the page draws.
const HIDDEN_MAX: usize = 256;

/// How many reads had been stale at some time.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim::world) struct StaleCounts {
    /// Those that returned a version.
    pub with_version: u32,
    pub lacking_stored_write: u32,
}

#[derive(Clone, Debug)]
pub(in crate::sim::world) struct Requests {
    pub total: Tally,
    pub since_incident: Tally,
    /// Since the latest command.
    pub trend: TrendMeter,
    /// The counts after each of the latest stale reads that simply returned an older version.
    pub plain_stale_reads: [Option<StaleCounts>; 4],
    /// The incident's accepted changes that a strict quorum would have refused.
    pub saved_changes: SavedChanges,
    /// The reads of `total` as the versioning judges them, and how many lacked only lost writes.
    by_versioning: (OutcomeCounts, u32),
    /// The key and the start of the latest reads that only the true history shows to be stale.
    hidden: VecDeque<(Key, Instant)>,
}

impl Requests {
    pub fn starting(at: Instant, earlier: Anomalies) -> Requests {
        Requests {
            total: Tally::starting(at, earlier),
            since_incident: Tally::starting(at, earlier),
            trend: TrendMeter::starting(at),
            plain_stale_reads: [None; 4],
            saved_changes: SavedChanges::default(),
            by_versioning: Default::default(),
            hidden: VecDeque::new(),
        }
    }

    pub fn reset(&mut self, at: Instant, earlier: Anomalies) {
        (self.total, self.by_versioning) = (Tally::starting(at, earlier), Default::default());
    }

    pub fn on_incident(&mut self, at: Instant, earlier: Anomalies) {
        self.since_incident = Tally::starting(at, earlier);
        self.saved_changes = SavedChanges::default();
    }

    pub fn restart_trend(&mut self, at: Instant) {
        self.trend = TrendMeter::starting(at);
    }

    pub fn add(&mut self, at: Instant, by_versioning: Finished, by_history: Finished) {
        self.total.add(by_history);
        self.since_incident.add(by_history);
        if by_versioning.is_read {
            self.by_versioning.0.add(by_versioning.outcome);
            self.by_versioning.1 += u32::from(by_versioning.is_after_loss);
        }
        if by_history.is_read && by_history.outcome != RequestOutcome::Failed {
            self.trend.add(at, by_history.lacks_stored_write());
        }
    }

    pub fn on_plain_stale_read(&mut self) {
        let Outcomes { reads, reads_lacking_stored_write, .. } = *self.total.requests();
        self.plain_stale_reads.rotate_right(1);
        self.plain_stale_reads[0] = Some(StaleCounts {
            with_version: reads.stale,
            lacking_stored_write: reads_lacking_stored_write,
        });
    }

    pub fn on_hidden_stale_read(&mut self, key: Key, began: Instant) {
        if self.hidden.len() == HIDDEN_MAX {
            self.hidden.pop_front();
        }
        self.hidden.push_back((key, began));
    }

    pub fn is_hidden_stale_read(&self, request: &OpRecord) -> bool {
        (request.kind, &request.outcome) == (OpKind::Get, &Outcome::Ok)
            && self.hidden.iter().any(|(key, at)| *at == request.started && *key == request.key)
    }

    /// Replaces the verdicts on the reads of `total` by those of the versioning.
    pub fn by_versioning(&self, total: Outcomes) -> Outcomes {
        let (reads, reads_after_loss) = self.by_versioning;
        Outcomes { reads, reads_after_loss, ..total }
    }
}
