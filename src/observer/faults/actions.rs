//! Turns the differences between two reports of a ring's members into actions.

use super::members::{Member, Members, State};
use crate::api::actions::ActionKind::{self, *};
use crate::api::actions::RunAction;
use crate::api::incidents::FaultChange;

/// Nodes that are added together join one after another. Within this time, that is one incident.
const JOINS_MS: f64 = 5_000.0;

/// Updates the actions, and says in `change` what has happened. `before` is empty at first.
pub fn derive(
    actions: &mut Vec<RunAction>,
    before: &Members,
    members: &Members,
    now: f64,
    change: &mut FaultChange,
) {
    let (count, is_first) = (actions.len(), before.all.is_empty());
    let mut log = Log { actions, now };
    let state_of = |all: &Members, it: &Member| {
        (it.state, it.incarnation, it.is_erasing, it.is_erased, all.is_unresponsive(it))
    };
    for member in &members.all {
        let earlier = before.get(member.id);
        if earlier.map(|it| state_of(before, it)) == Some(state_of(members, member)) {
            continue;
        }
        if earlier.is_none() && !is_first {
            log.on_join(&member.name);
        }
        log.on_state(member, earlier, members.is_unresponsive(member));
        change.has_other_states |= !is_first;
        change.is_action |= member.is_erased;
    }
    for name in before.names(|it| members.get(it.id).is_none()) {
        if let Some(crash) = log.crash_of(&name) {
            crash.to_ms = Some(now);
        }
        log.add(Leave, &name);
    }
    let cut_of = |it: &Members| <[_; 2]>::try_from(it.sides()).ok();
    let cut = cut_of(members);
    if cut != cut_of(before) {
        change.has_other_cut = log.on_cut(cut);
        change.has_other_states = true;
    }
    change.is_action |= actions.len() > count;
    change.has_other_states |= change.is_action;
}

struct Log<'a> {
    actions: &'a mut Vec<RunAction>,
    now: f64,
}

impl Log<'_> {
    fn on_join(&mut self, name: &str) {
        let is_recent = |it: &&RunAction| it.kind == Join && self.now < it.from_ms + JOINS_MS;
        let at = self.actions.last().filter(is_recent).map_or(self.now, |it| it.from_ms);
        let join = self.add(Join, name);
        join.from_ms = at;
        join.to_ms = Some(at);
    }

    /// No report says why a node does not respond, so that counts as a pause, and not as a kill.
    fn on_state(&mut self, member: &Member, earlier: Option<&Member>, is_unresponsive: bool) {
        let (name, now) = (&member.name, self.now);
        let has_restarted =
            earlier.and_then(|it| it.ran_as).is_some_and(|it| member.ran_as != Some(it));
        if (is_unresponsive || has_restarted && member.is_process) && self.crash_of(name).is_none()
        {
            self.begin(Pause, name, format!("{name} does not respond"));
        }
        let kind = if member.is_erasing || member.is_erased { Erase } else { Kill };
        let is_erasure_over =
            earlier.is_some_and(|it| it.is_erasing) && member.incarnation.is_some();
        match (member.state, self.crash_of(name)) {
            (State::Up, Some(crash)) => {
                crash.to_ms = Some(now);
                let was_paused = crash.kind == Pause && !has_restarted;
                self.add(if was_paused { Resume } else { Restart }, name);
            }
            (State::Killed, None) => _ = self.begin(kind, name, format!("{name} crashed")),
            (State::Killed, Some(crash)) if crash.kind == Pause => crash.kind = kind,
            // The host may have failed to erase the disk.
            (State::Killed, Some(crash)) if crash.kind == Erase && is_erasure_over => {
                crash.kind = kind
            }
            (State::Killed, Some(_)) if member.is_erased => {
                let latest = self.actions.iter().rfind(|it| concerns(it, name));
                if latest.is_none_or(|it| it.kind != Erase) {
                    self.add(Erase, name);
                }
            }
            _ => {}
        }
    }

    /// Joins and removals change a partition's sides. If a node changes sides, it is another one.
    /// Returns whether a partition has begun or ended.
    fn on_cut(&mut self, sides: Option<[Vec<String>; 2]>) -> bool {
        if let Some(cut) = self.actions.iter_mut().rfind(|it| it.kind == Cut && it.to_ms.is_none())
        {
            let overlaps = |a: &[String], b: &[String]| a.iter().any(|name| b.contains(name));
            if let Some([one, other]) = &sides
                && !(overlaps(one, &cut.others) || overlaps(other, &cut.nodes))
            {
                cut.nodes.clone_from(one);
                cut.others.clone_from(other);
                return false;
            }
            cut.to_ms = Some(self.now);
        }
        match sides {
            Some([one, other]) => {
                let cut = self.begin(Cut, "", "network partition".into());
                cut.nodes = one;
                cut.others = other;
            }
            None => self.add(Reconnect, "").nodes.clear(),
        }
        true
    }

    fn crash_of(&mut self, name: &str) -> Option<&mut RunAction> {
        self.actions.iter_mut().rfind(|it| concerns(it, name) && it.to_ms.is_none())
    }

    fn add(&mut self, kind: ActionKind, node: &str) -> &mut RunAction {
        self.actions.push(RunAction {
            kind,
            nodes: vec![node.into()],
            others: Vec::new(),
            from_ms: self.now,
            to_ms: Some(self.now),
            removed_ms: None,
            is_own: true,
            fault: None,
            shop: None,
        });
        self.actions.last_mut().expect("it was just added")
    }

    fn begin(&mut self, kind: ActionKind, node: &str, label: String) -> &mut RunAction {
        let fault = self.add(kind, node);
        fault.to_ms = None;
        fault.fault = Some(label);
        fault
    }
}

fn concerns(action: &RunAction, node: &str) -> bool {
    action.kind != Cut && action.nodes == [node]
}
