//! A bounded search for the fewest faults that break a claim, over the real node code.
//!
//! A *plan* is an entry node for each request and a list of faults in order of time. The search
//! runs all plans with 0 faults, then all with 1, and so on. The children of a plan add one later
//! fault, next to an event of the plan's own run, so hinted replicas and retries are reached too.
//!
//! ```text
//!   Ledger ── Job ──▶ Search::work, on any thread or worker ── Tally ──▶ Ledger
//!                                                                          │
//!                                           Search::result ◀── when finished
//! ```
//!
//! Plans have a fixed order and the [`Ledger`] adds up tallies in that order, so the result does
//! not depend on the number of workers. Memory holds one path of the tree, never a whole level.
//!
//! Two prunings skip faults that cannot change the verdict. For a claim about replies, a run ends
//! with its last request. With instant disks and queues, a crash before an event is skipped if the
//! node has done nothing since the previous data event.

mod candidates;
mod claim;
mod counterexample;
mod ledger;
mod plan;
mod question;
mod summary;
mod walk;

pub use ledger::{Job, Ledger, Tally};
pub use question::Options;
pub use summary::text;

use crate::api;
use crate::settings::bad_input::BadInput;
use question::Question;
use walk::Cursor;

/// One worker's copy of a search.
pub struct Search {
    question: Question,
    cursor: Cursor,
}

impl Search {
    /// Reads the scenario, checks the bounds, and runs it up to the start of the search.
    pub fn new(scenario: &str, options: &Options) -> Result<Search, BadInput> {
        Ok(Search { question: Question::read(scenario, options)?, cursor: Cursor::default() })
    }

    /// Returns the ledger of a search that has not started.
    pub fn ledger(&self) -> Ledger {
        let Question { at_most, runs_max, is_exhaustive, .. } = self.question;
        Ledger::new(self.question.routes(), at_most, runs_max, is_exhaustive)
    }

    pub fn work(&mut self, job: Job) -> Tally {
        walk::work(&self.question, &mut self.cursor, job)
    }

    /// Describes what the ledger holds. A counterexample is first replayed from its JSON.
    pub fn result(&mut self, ledger: &Ledger) -> api::SearchResult {
        let found = ledger.counts.first_broken.map(|place| {
            let plan = walk::plan_at(&self.question, &mut self.cursor, place);
            counterexample::of(&self.question, &plan)
        });
        summary::result(&self.question, ledger, found)
    }

    /// Runs the whole search on this thread.
    pub fn run(&mut self) -> api::SearchResult {
        let mut ledger = self.ledger();
        while let Some(job) = ledger.next_job() {
            ledger.record(self.work(job));
        }
        self.result(&ledger)
    }
}
