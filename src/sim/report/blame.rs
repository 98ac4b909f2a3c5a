//! Which events broke the expectations that failed: the run is played again, and all questions are
//! asked all along. A first play finds about when each answer changed, a second one the event.

use std::rc::Rc;

use crate::base::time::Instant;
use crate::sim::expect::Predicate;
use crate::sim::setup::Setup;
use crate::sim::world::answer::holds;
use crate::sim::world::{Expected, World};

/// Longer runs are not played again: the answer would take as long as the run.
const EVENTS_MAX: u64 = 2_000_000;
/// The same for expectations of linearizability, which check the whole history each time.
const EVENTS_MAX_WITH_HISTORY: u64 = 5_000;
/// Only the first failures are explained, because each takes a copy of the world.
const QUESTIONS_MAX: usize = 100;
/// How often the questions are asked on the way, before each place is looked at closely.
const LOOKS: u64 = 2_000;

/// How each of the failed expectations came to fail, in words; empty where that is not known.
pub(super) fn blame(setup: &Rc<Setup>, failed: &[&Expected], events: u64) -> Vec<String> {
    let mut questions: Vec<Question> =
        failed.iter().take(QUESTIONS_MAX).map(|&failed| Question::of(setup, failed)).collect();
    let has_history = questions.iter().any(|it| !it.predicate.checked_keys().is_empty());
    let events_max = if has_history { EVENTS_MAX_WITH_HISTORY } else { EVENTS_MAX };
    if failed.is_empty() || events > events_max {
        return vec![String::new(); failed.len()];
    }
    let stride = events / LOOKS + 1;
    find_last_good_steps(&mut questions, setup, stride);
    let mut by_step: Vec<usize> = (0..questions.len()).collect();
    by_step.sort_by_key(|&at| questions[at].good);
    let mut said = vec![String::from("; it did not hold earlier either"); questions.len()];
    said.resize(failed.len(), String::new());
    let (mut world, mut step) = (World::without_log(setup.clone()), 0);
    for at in by_step {
        let Some(good) = questions[at].good else { continue };
        world.run_to(Instant(u64::MAX), good - step);
        step = good;
        said[at] = questions[at].breaking_event(world.clone(), stride);
    }
    said
}

/// What an `expect` asked, and the last moment before it.
struct Question<'s> {
    predicate: &'s Predicate,
    before: Instant,
    /// The last step at which it held, of those looked at.
    good: Option<u64>,
}

/// Plays the run once, up to the last of the questions.
fn find_last_good_steps(questions: &mut [Question], setup: &Rc<Setup>, stride: u64) {
    let end = questions.iter().map(|question| question.before).max().unwrap_or_default();
    let (mut world, mut step) = (World::without_log(setup.clone()), 0);
    loop {
        for question in questions.iter_mut().filter(|question| world.now() <= question.before) {
            if holds(question.predicate, &world) {
                question.good = Some(step);
            }
        }
        if world.run_to(end, stride) {
            return;
        }
        step += stride;
    }
}

impl<'s> Question<'s> {
    fn of(setup: &'s Setup, failed: &Expected) -> Question<'s> {
        let Some(predicate) = setup.script[failed.index].expectation() else {
            unreachable!("what failed is an expect of the script")
        };
        Question { predicate, before: Instant(failed.at.0.saturating_sub(1)), good: None }
    }

    /// Looks at each step from a good one on: the one after the last good one broke it.
    fn breaking_event(&self, mut world: World, stride: u64) -> String {
        let mut broke = None;
        for _ in 0..=stride {
            let event = world.log().next_id();
            if world.run_to(self.before, 1) {
                break;
            }
            match holds(self.predicate, &world) {
                true => broke = None,
                false => broke = broke.or(Some((event, world.now()))),
            }
        }
        match broke {
            Some((event, at)) => {
                format!("; it held until event {event} at {} ms", at.as_ms_f64())
            }
            None => format!("; it held until {} ms", self.before.as_ms_f64()),
        }
    }
}
