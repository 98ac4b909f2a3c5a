//! Keeps the outcomes on the sides of each lasting cut.

use std::rc::Rc;

use super::Assessment;
use crate::api::outcomes::{Outcomes, SideOutcomes};
use crate::base::id::NodeId;
use crate::outcomes::sides::Sides;
use crate::outcomes::tally::Finished;
use crate::sim::network::Cut;

/// The lasting cuts, oldest first. Each counts from its own start.
#[derive(Clone, Debug, Default)]
pub(in crate::sim::world) struct CutSides(Vec<(Rc<Cut>, Sides)>);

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
            sides.add(cut.side_of(via), request, total);
        }
    }
}

impl Assessment<'_> {
    /// Returns the outcomes on the two sides of the oldest cut that lasts.
    pub fn sides(&self) -> Vec<SideOutcomes> {
        self.monitor.cut_sides.0.first().map_or(Vec::new(), |(_, sides)| sides.outcomes())
    }
}
