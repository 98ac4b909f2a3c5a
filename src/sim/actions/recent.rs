//! Interprets a script step by step, and keeps only the actions that decide whether the latest step
//! begins an incident. Their number does not grow with the length of the script.

use std::collections::BTreeSet;

use super::{Action, History, describe_all, shoppers_after};
use crate::api::actions::{ActionKind, RunAction};
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::incidents::TOGETHER_MS;
use crate::sim::setup::Setup;

#[derive(Clone, Debug, Default)]
pub(crate) struct RecentActions {
    history: History,
    /// How many steps it has interpreted.
    steps: usize,
}

impl RecentActions {
    /// Catches up with the first `steps` of a script.
    pub fn advance(&mut self, setup: &Setup, steps: usize) {
        let script = &setup.script[..steps];
        for (index, step) in script.iter().enumerate().skip(self.steps) {
            // The steps of one instant may refer to each other.
            if step.at == script[steps - 1].at && index > 0 && script[index - 1].at < step.at {
                self.forget_before(setup, step.at);
            }
            step.command().inspect(|it| self.history.apply(setup, it, step.at, index));
        }
        self.steps = steps;
    }

    /// See [`super::describe`].
    pub fn describe(
        &self,
        setup: &Setup,
        has_stayed: &dyn Fn(NodeId, Instant) -> bool,
    ) -> Vec<RunAction> {
        describe_all(setup, self.history.actions.clone(), has_stayed, &|_| false)
    }

    fn forget_before(&mut self, setup: &Setup, now: Instant) {
        use ActionKind::{Erase, Join, Leave, Restore, Shop, Traffic};
        let all = std::mem::take(&mut self.history).actions;
        // A rush is measured against the first rate that was not zero, which needs its shop.
        let mut shop = None;
        let mut settings = all.iter().map(|it| shoppers_after(&setup.script[it.step], &mut shop));
        let usual = settings.position(|it| it.is_some_and(|it| it.requests_per_second > 0));
        let first_shop = all.iter().position(|it| it.kind == Shop);
        // The latest action of each of these kinds determines a state that lasts.
        let mut states = BTreeSet::new();
        let is_kept = |(index, it): &(usize, Action)| {
            it.to.is_none_or(|to| now.as_ms_f64() <= to.as_ms_f64() + TOGETHER_MS)
                || matches!(it.kind, Erase | Restore | Join | Leave | Shop | Traffic)
                    && states.insert((it.kind as u8, it.nodes.first().copied()))
                || [usual, first_shop].contains(&Some(*index))
        };
        let History { actions, lasting, .. } = &mut self.history;
        actions.extend(all.into_iter().enumerate().rev().filter(is_kept).map(|(_, it)| it));
        actions.reverse();
        lasting.extend((0..actions.len()).filter(|&it| actions[it].to.is_none_or(|to| to > now)));
    }
}
