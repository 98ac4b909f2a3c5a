//! Visits plans in their fixed order, and runs those of one job.

use super::ledger::{Job, Place, Tally};
use super::plan::{Fault, Plan};
use super::question::{Question, run_to_just_before};
use super::{candidates, claim};
use crate::sim::world::World;

/// Steps through the plans with a given number of faults, depth first.
#[derive(Default)]
pub struct Cursor {
    faults: usize,
    /// The number of the plan that `next` returns.
    position: u64,
    next_route: u64,
    /// The ancestors of that plan, each with the faults that are still to be added to it.
    path: Vec<(Plan, std::vec::IntoIter<Fault>)>,
}

impl Cursor {
    /// Returns plan `number` of those with `faults` faults. Rising numbers are cheap.
    fn plan(&mut self, question: &Question, faults: usize, number: u64) -> Plan {
        if faults != self.faults || number < self.position {
            *self = Cursor { faults, ..Cursor::default() };
        }
        loop {
            let plan = self.next(question);
            self.position += 1;
            if self.position > number {
                return plan;
            }
        }
    }

    fn next(&mut self, question: &Question) -> Plan {
        loop {
            let plan = match self.path.last_mut() {
                Some((parent, faults)) => faults.next().map(|fault| parent.with(fault)),
                None => {
                    assert!(self.next_route < question.routes(), "a job names an existing plan");
                    self.next_route += 1;
                    Some(Plan::route(question, self.next_route - 1))
                }
            };
            match plan {
                None => drop(self.path.pop()),
                Some(plan) if plan.faults.len() == self.faults => return plan,
                Some(plan) => {
                    let faults = candidates::of(question, &plan);
                    self.path.push((plan, faults.into_iter()));
                }
            }
        }
    }
}

pub fn work(question: &Question, cursor: &mut Cursor, job: Job) -> Tally {
    let mut tally = Tally::new(job);
    for unit in job.first..job.first + job.units {
        let parent = cursor.plan(question, job.faults.saturating_sub(1) as usize, unit);
        let mut world = question.start.clone();
        world.set_setup(parent.setup(question));
        let place = |child| Place { faults: job.faults, unit, child };
        if job.faults == 0 {
            if !run(question, world, place(0), &mut tally) {
                break;
            }
            continue;
        }
        // The children share the parent's run up to their own fault.
        for (child, fault) in (0..).zip(candidates::of(question, &parent)) {
            run_to_just_before(&mut world, fault.at);
            let mut branch = world.clone();
            branch.set_setup(parent.with(fault).setup(question));
            if !run(question, branch, place(child), &mut tally) {
                return tally;
            }
        }
    }
    tally
}

/// Finishes one run and counts it, if the job may. Returns whether the job continues.
fn run(question: &Question, mut world: World, place: Place, tally: &mut Tally) -> bool {
    if tally.counts.runs == tally.job.runs_max {
        tally.is_cut_short = true;
        return false;
    }
    claim::finish(question, &mut world);
    let judgement = claim::judge(question, &world);
    tally.counts.count(judgement, place);
    question.is_exhaustive || !judgement.is_broken
}

pub fn plan_at(question: &Question, cursor: &mut Cursor, place: Place) -> Plan {
    let parent = cursor.plan(question, place.faults.saturating_sub(1) as usize, place.unit);
    match place.faults {
        0 => parent,
        _ => parent.with(candidates::of(question, &parent)[place.child as usize]),
    }
}
