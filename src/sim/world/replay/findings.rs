//! Establishes what a story may rule out, from the state of the world during a trace.

use super::step::Step;
use crate::api::actions::{ActionKind, RunAction};
use crate::api::traces::{Finding, TracedRequest};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::incidents;
use crate::sim::log::What;
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::world::World;

/// Each write is compared with at most this many earlier ones.
const OVERLAPS_MAX: usize = 8;

#[derive(Default)]
pub(super) struct Findings {
    is_disturbed: bool,
    complete_reads: Vec<usize>,
}

impl Findings {
    pub fn record(&mut self, &Step { world, ref events, .. }: &Step<'_>, key: &Key) {
        self.is_disturbed |= world.is_unwell();
        let is_complete = |read: &OpRecord| {
            (read.kind, &read.key, &read.outcome) == (OpKind::Get, key, &Outcome::Ok)
                && !read.is_stale
                && world.has_kept_all_writes(key)
        };
        self.complete_reads.extend(events.iter().filter_map(|event| match event.what {
            What::Answered { op } if world.record(op).is_some_and(is_complete) => Some(op),
            _ => None,
        }));
    }

    /// Call it when the trace, which began at `from`, has reached the world's present.
    pub fn end(&mut self, world: &World, from: Instant, key: &Key) {
        self.is_disturbed = self.is_disturbed
            || world.is_unwell()
            || world.has_lost_write(key)
            || has_disturbing_action(world, from);
    }

    pub fn all(&self, requests: &[TracedRequest]) -> Vec<Finding> {
        let mut findings = Vec::from_iter((!self.is_disturbed).then_some(Finding::NoFault));
        findings.extend(self.complete_reads.iter().map(|&op| Finding::CompleteRead { op }));
        let visit_of = |write: &TracedRequest| {
            let read = requests.binary_search_by_key(&write.context_of?, |it| it.op).ok()?;
            let TracedRequest { is_read, started_ms, .. } = requests[read];
            is_read.then_some((write.op, started_ms, write.finished_ms.unwrap_or(f64::MAX)))
        };
        let visits: Vec<_> = requests.iter().filter_map(visit_of).collect();
        for (index, &(later, from, to)) in visits.iter().enumerate() {
            let earlier = visits[..index].iter().rev().take(OVERLAPS_MAX);
            let overlapping = earlier.filter(|&&(_, began, ended)| began < to && from < ended);
            findings.extend(
                overlapping.map(|&(op, ..)| Finding::OverlappingVisits { writes: [op, later] }),
            );
        }
        findings
    }
}

/// Some faults, such as a wrong clock, and a rush that the ring absorbs leave the ring healthy.
fn has_disturbing_action(world: &World, from: Instant) -> bool {
    let actions = world.actions_of(&world.setup, world.next_action, &|_| false);
    let is_recent = |to_ms: Option<f64>| to_ms.is_none_or(|ms| ms >= from.as_ms_f64());
    let disturbs =
        |action: &&RunAction| action.shop.is_none() && action.kind != ActionKind::Workload;
    actions.iter().filter(disturbs).any(|action| is_recent(action.to_ms))
        || incidents::of(&actions).last().is_some_and(|incident| is_recent(incident.to_ms))
}
