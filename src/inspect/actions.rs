//! A run's actions, for the page.

use crate::api::actions::{ActionKind, RunAction};
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::sim::actions::{self, Action};
use crate::sim::timeline::Timeline;
use crate::sim::world::World;

/// Older actions are left out, unless they last or have started clients.
const NEWEST_MAX: usize = 1_000;

/// Returns the actions up to a time, which may lie in the future.
pub fn actions(timeline: &Timeline, until: Instant) -> Vec<RunAction> {
    let (scenario, spec) = (timeline.scenario(), timeline.scenario().spec());
    let past = &spec.script[..spec.script.partition_point(|step| step.at <= until)];
    let all = actions::of(&spec.base, past);
    let changes: Vec<Action> = all.iter().filter(|it| it.changes_membership()).cloned().collect();
    let first = all.len().saturating_sub(NEWEST_MAX);
    let traffic = all.iter().rposition(|it| it.kind == ActionKind::Traffic);
    let is_listed = |(index, it): &(usize, Action)| {
        *index >= first
            || Some(*index) == traffic
            || it.to.is_none()
            || matches!(it.kind, ActionKind::Shop | ActionKind::Workload)
    };
    let names = |nodes: &[NodeId]| nodes.iter().map(|&node| spec.name(node).into()).collect();
    let describe = |(_, action): (usize, Action)| RunAction {
        kind: action.kind,
        nodes: names(&action.nodes),
        others: names(&action.others),
        from_ms: action.from.as_ms_f64(),
        to_ms: action.to.map(Instant::as_ms_f64),
        removed_ms: removal(&action, &changes, timeline.world()).map(Instant::as_ms_f64),
        is_own: !scenario.is_given(action.step),
        fault: action.fault.map(|(_, label)| label),
        shop: actions::shoppers_after(&past[..=action.step]),
    };
    all.into_iter().enumerate().filter(is_listed).map(describe).collect()
}

/// Returns when the node of a lasting fault was removed, if it has not joined again.
fn removal(fault: &Action, changes: &[Action], world: &World) -> Option<Instant> {
    if fault.to.is_some() || !fault.others.is_empty() {
        return None;
    }
    let last = changes.iter().rfind(|it| it.nodes == fault.nodes)?;
    let was_refused = last.from <= world.now()
        && world.truth().joined().any(|member| last.nodes == [member.node]);
    (last.kind == ActionKind::Leave && !was_refused).then_some(fault.from.max(last.from))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
