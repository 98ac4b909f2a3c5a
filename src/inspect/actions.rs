//! A run's actions and incidents, for the page.

use crate::api::actions::{ActionKind, RunAction};
use crate::api::incidents::Incident;
use crate::base::time::Instant;
use crate::incidents;
use crate::sim::timeline::Timeline;

/// Older actions are left out, unless they last or have started clients. So are older incidents.
const NEWEST_MAX: usize = 1_000;

/// Returns the actions up to a time, which may lie in the future.
pub fn actions(timeline: &Timeline, until: Instant) -> Vec<RunAction> {
    let all = all_actions(timeline, until);
    let first = all.len().saturating_sub(NEWEST_MAX);
    let traffic = all.iter().rposition(|it| it.kind == ActionKind::Traffic);
    let is_listed = |(index, it): &(usize, RunAction)| {
        *index >= first
            || Some(*index) == traffic
            || it.to_ms.is_none()
            || matches!(it.kind, ActionKind::Shop | ActionKind::Workload)
    };
    all.into_iter().enumerate().filter(is_listed).map(|(_, action)| action).collect()
}

/// Returns the incidents up to a time, which may lie in the future.
pub fn incidents(timeline: &Timeline, until: Instant) -> Vec<Incident> {
    let mut all = incidents::of(&all_actions(timeline, until));
    all.split_off(all.len().saturating_sub(NEWEST_MAX))
}

fn all_actions(timeline: &Timeline, until: Instant) -> Vec<RunAction> {
    let (scenario, setup) = (timeline.scenario(), timeline.scenario().setup());
    let steps = setup.script.partition_point(|step| step.at <= until);
    timeline.world().actions_of(&setup, steps, &|step| !scenario.is_given(step))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
