//! Hands out jobs and adds up their tallies in a fixed order, whatever order they arrive in.

use serde::{Deserialize, Serialize};

use super::claim::Judgement;
use super::summary::counted;
use crate::api;

/// A job takes some milliseconds, so that progress is smooth and little is run in vain.
const UNITS_PER_JOB: u64 = 16;
/// How far workers may run ahead of the oldest unfinished job. This bounds the waiting tallies.
const JOBS_AHEAD_MAX: u64 = 1_024;

/// Consecutive units of work. A unit is all children of one plan; without faults, one plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub(super) faults: u32,
    pub(super) first: u64,
    pub(super) units: u64,
    pub(super) runs_max: u64,
}

/// Identifies one plan.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Place {
    pub faults: u32,
    pub unit: u64,
    pub child: u32,
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub(super) struct Counts {
    pub runs: u64,
    pub tested: u64,
    pub with_failed_request: u64,
    pub broken: u64,
    pub first_broken: Option<Place>,
}

impl Counts {
    pub fn count(&mut self, run: Judgement, place: Place) {
        self.add(Counts {
            runs: 1,
            tested: run.is_tested.into(),
            with_failed_request: run.has_failed_request.into(),
            broken: run.is_broken.into(),
            first_broken: run.is_broken.then_some(place),
        });
    }

    fn add(&mut self, later: Counts) {
        self.runs += later.runs;
        self.tested += later.tested;
        self.with_failed_request += later.with_failed_request;
        self.broken += later.broken;
        self.first_broken = self.first_broken.or(later.first_broken);
    }
}

/// The result of one job.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Tally {
    pub(super) job: Job,
    pub(super) counts: Counts,
    /// The job reached its limit with runs left to do.
    pub(super) is_cut_short: bool,
}

impl Tally {
    pub(super) fn new(job: Job) -> Tally {
        Tally { job, counts: Counts::default(), is_cut_short: false }
    }
}

#[derive(Debug)]
pub struct Ledger {
    at_most: u32,
    runs_max: u64,
    is_exhaustive: bool,
    pub(super) counts: Counts,
    /// The last one is the level under way.
    pub(super) runs_by_faults: Vec<u64>,
    /// Of that level: all units, those handed out, and those added up.
    units: u64,
    issued: u64,
    added: u64,
    /// Tallies that wait for an earlier one.
    waiting: Vec<Tally>,
    /// A job that went past the limit on runs, to be repeated with the exact remainder.
    repeat: Option<Job>,
    is_finished: bool,
    pub(super) is_complete: bool,
}

impl Ledger {
    pub(super) fn new(routes: u64, at_most: u32, runs_max: u64, is_exhaustive: bool) -> Ledger {
        let mut ledger = Ledger {
            at_most,
            runs_max,
            is_exhaustive,
            counts: Counts::default(),
            runs_by_faults: vec![0],
            units: routes,
            issued: 0,
            added: 0,
            waiting: Vec::new(),
            repeat: None,
            is_finished: false,
            is_complete: false,
        };
        ledger.advance_level();
        ledger
    }

    pub fn is_finished(&self) -> bool {
        self.is_finished
    }

    /// Returns `None` if the search is finished, or must first hear from a job under way.
    pub fn next_job(&mut self) -> Option<Job> {
        if self.is_finished || self.repeat.is_some() {
            return self.repeat.take();
        }
        if self.issued == self.units || self.issued - self.added >= JOBS_AHEAD_MAX * UNITS_PER_JOB {
            return None;
        }
        let (first, units) = (self.issued, UNITS_PER_JOB.min(self.units - self.issued));
        self.issued += units;
        Some(Job { faults: self.faults(), first, units, runs_max: self.runs_left() })
    }

    pub fn record(&mut self, tally: Tally) {
        self.waiting.push(tally);
        while !self.is_finished
            && let Some(index) = self.waiting.iter().position(|next| next.job.first == self.added)
        {
            let Tally { job, counts, is_cut_short } = self.waiting.swap_remove(index);
            if counts.runs > self.runs_left() {
                self.repeat = Some(Job { runs_max: self.runs_left(), ..job });
                return;
            }
            self.counts.add(counts);
            self.runs_by_faults[job.faults as usize] += counts.runs;
            self.added += job.units;
            self.is_finished = is_cut_short || (counts.broken > 0 && !self.is_exhaustive);
            self.advance_level();
        }
    }

    pub fn progress(&self) -> api::SearchProgress {
        let (faults, runs) = (self.faults(), self.counts.runs);
        let text = format!(
            "Trying {}: {}% done, {} so far",
            counted(faults.into(), "fault", "faults"),
            100 * self.added / self.units.max(1),
            counted(runs, "run", "runs"),
        );
        let (done, total, is_finished) = (self.added, self.units, self.is_finished);
        api::SearchProgress { faults, done, total, runs, is_finished, text }
    }

    /// The number of faults in the level under way.
    pub(super) fn faults(&self) -> u32 {
        self.runs_by_faults.len() as u32 - 1
    }

    fn runs_left(&self) -> u64 {
        self.runs_max - self.counts.runs
    }

    /// Each run of a finished level is the parent of one unit of the next.
    fn advance_level(&mut self) {
        while !self.is_finished && self.added == self.units {
            if self.faults() == self.at_most {
                (self.is_finished, self.is_complete) = (true, true);
            } else {
                self.units = self.runs_by_faults[self.faults() as usize];
                (self.issued, self.added) = (0, 0);
                self.runs_by_faults.push(0);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn jobs_end_with_the_level_and_run_a_bounded_distance_ahead_of_the_results() {
        let take_all = |ledger: &mut Ledger| -> Vec<Job> {
            std::iter::from_fn(|| ledger.next_job()).take(2_000).collect()
        };
        assert_eq!(take_all(&mut Ledger::new(17, 0, 100, false)).len(), 2);
        let mut ledger = Ledger::new(1_000_000, 0, 100, false);
        let mut jobs = take_all(&mut ledger);
        assert_eq!(jobs.len(), 1_024);
        let job = jobs.swap_remove(0);
        ledger.record(Tally { job, counts: Counts::default(), is_cut_short: false });
        assert_eq!(take_all(&mut ledger).len(), 1);
    }
}
