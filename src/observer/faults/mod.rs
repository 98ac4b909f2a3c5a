//! Which faults have happened.
//!
//! The simulator reads its actions from its script. A real ring has none, so [`Faults`] derives the
//! same actions from the differences between its members' reported states.

mod actions;
pub mod health;
pub mod members;
mod settling;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::api::incidents::{Departure, FaultChange, FaultHistory};
use crate::incidents;
use members::{Member, Members};
use settling::Settling;

/// Older actions are dropped, unless they last or belong to the latest recovery.
const ACTIONS_KEPT: usize = 200;
const ACTIONS_MAX: usize = 1_000;

#[derive(Default)]
pub struct Faults {
    pub history: FaultHistory,
    pub members: Members,
    pub settling: Settling,
    /// When a member last reported a lost disk, or a refill.
    pub disk_lost_ms: f64,
    /// When the first incident of the latest recovery began.
    pub recovery_ms: f64,
    /// When a member's state, the membership or the network last changed, after the ring's start.
    changed_ms: f64,
}

impl Faults {
    /// Returns when data could last have been lost: by an erased disk, or by a removal.
    pub fn risk_ms(&self) -> f64 {
        self.history.departure.as_ref().map_or(0.0, |it| it.at).max(self.disk_lost_ms)
    }

    /// Takes the members' present states. A fault that began during the ring's start counts from
    /// the end of that.
    pub fn on_members(&mut self, mut members: Members, has_server: bool, now: f64) -> FaultChange {
        members.follow(&self.members, now);
        let before = std::mem::replace(&mut self.members, members);
        let mut change = self.date_changes(&before, now);
        let was_settled = self.settling.is_over;
        self.settling.on_members(&self.members, has_server, now);
        if self.settling.is_over {
            let before = if was_settled { before } else { Members::default() };
            actions::derive(&mut self.history.actions, &before, &self.members, now, &mut change);
        }
        if change.has_other_states {
            self.changed_ms = now;
            self.history.incidents = incidents::of(&self.history.actions);
            self.drop_old_actions();
        }
        change
    }

    /// Unlike an action, this counts every silence, and also the ring's start.
    fn date_changes(&mut self, before: &Members, now: f64) -> FaultChange {
        let Faults { history, members, .. } = self;
        let down = |it: &Members| Vec::from_iter(it.names(Member::seems_down));
        let (were_down, mut victims) = (down(before), down(members));
        if victims != were_down || members.partition != before.partition {
            history.fault_ms = now;
        }
        victims.retain(|name| !were_down.contains(name));
        if members.all.iter().any(|it| it.is_erased || it.is_refilling) {
            self.disk_lost_ms = now;
        }
        let left = before.names(|it| members.get(it.id).is_none()).last();
        let has_departure = left.is_some();
        if has_departure || members.all.len() != before.all.len() {
            let running = before.all.iter().filter(|it| it.is_up());
            let oldest = running.map(|it| it.reported_ms).reduce(f64::min);
            history.former_members_ms = oldest.unwrap_or(history.former_members_ms);
        }
        history.departure =
            left.map(|node| Departure { node, at: now }).or(history.departure.take());
        history.departure.take_if(|it| members.all.iter().any(|member| member.name == it.node));
        let begins_cut = members.partition.is_some() && before.partition.is_none();
        let begins_fault = begins_cut || !victims.is_empty();
        FaultChange { victims, begins_fault, has_departure, ..FaultChange::default() }
    }

    fn drop_old_actions(&mut self) {
        let mut newer = self.history.actions.len();
        self.history.actions.retain(|action| {
            newer -= 1;
            let limit = if action.from_ms < self.recovery_ms { ACTIONS_KEPT } else { ACTIONS_MAX };
            action.to_ms.is_none() || newer < limit
        });
    }
}
