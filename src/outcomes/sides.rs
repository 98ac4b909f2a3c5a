//! Counts the outcomes on each side of a network partition, by the node at which a request arrived.

use super::tally::Finished;
use crate::api::outcomes::{Outcomes, RequestOutcome, SideOutcomes};

const EXAMPLES_MAX: usize = 4;

/// The requests that have finished since one cut began.
#[derive(Clone, Debug, Default)]
pub struct Sides([SideOutcomes; 2]);

impl Sides {
    pub fn outcomes(&self) -> Vec<SideOutcomes> {
        self.0.to_vec()
    }

    /// `side` is absent for a node that reaches both. `total` includes this request.
    pub fn add(&mut self, side: Option<usize>, request: Finished, total: &Outcomes) {
        let Some(side) = side.and_then(|side| self.0.get_mut(side)) else { return };
        if request.lacks_stored_write() {
            side.stale_reads += 1;
            remember(&mut side.stale_examples, total.reads_lacking_stored_write);
        } else if request.is_change && request.outcome == RequestOutcome::Failed {
            side.changes.failed += 1;
            remember(&mut side.failed_examples, total.reads.failed + total.writes.failed);
        } else if request.is_change && !request.is_read {
            side.changes.acknowledged += 1;
        }
    }
}

fn remember(examples: &mut Vec<u32>, ordinal: u32) {
    examples.truncate(EXAMPLES_MAX - 1);
    examples.insert(0, ordinal);
}
