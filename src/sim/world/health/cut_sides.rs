//! Counts the outcomes on each side of a network partition, by the node at which a request arrived.

use std::rc::Rc;

use super::Assessment;
use crate::api::outcomes::{Outcomes, RequestOutcome, SideOutcomes};
use crate::base::id::NodeId;
use crate::outcomes::tally::Finished;
use crate::sim::network::Cut;

const EXAMPLES_MAX: usize = 4;

/// The lasting cuts, oldest first. Each counts from its own start.
#[derive(Clone, Debug, Default)]
pub(in crate::sim::world) struct CutSides(Vec<(Rc<Cut>, [SideOutcomes; 2])>);

impl CutSides {
    /// Call it after each command.
    pub fn follow(&mut self, cuts: &[Cut]) {
        let mut known = std::mem::take(&mut self.0).into_iter();
        for cut in cuts {
            let counted = known.find(|(other, _)| **other == *cut);
            self.0.push(counted.unwrap_or_else(|| (Rc::new(cut.clone()), Default::default())));
        }
    }

    /// `total` counts all requests of the run, including this one.
    pub fn add(&mut self, via: NodeId, request: Finished, total: &Outcomes) {
        for (cut, sides) in &mut self.0 {
            let Some(side) = cut.side_of(via).map(|side| &mut sides[side]) else { continue };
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
}

fn remember(examples: &mut Vec<u32>, ordinal: u32) {
    examples.truncate(EXAMPLES_MAX - 1);
    examples.insert(0, ordinal);
}

impl Assessment<'_> {
    /// Returns the outcomes on the two sides of the oldest cut that lasts.
    pub fn sides(&self) -> Vec<SideOutcomes> {
        self.monitor.cut_sides.0.first().map_or(Vec::new(), |(_, sides)| sides.to_vec())
    }
}
