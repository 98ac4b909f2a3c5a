//! The questions of [`RingObserver`] about faults, and about their effects on a live ring.

mod health;
mod losses;
mod moves;
mod outcomes;

use wasm_bindgen::prelude::*;

use super::RingObserver;
use crate::api::incidents::FaultChange;
use crate::base::time::Instant;
use crate::observer::faults::Faults;
use crate::observer::faults::health::Checked;
use crate::observer::faults::members::{self, Member, Members};
use crate::wasm::to_js;

#[derive(Default)]
pub(super) struct State {
    pub(super) faults: Faults,
    checked: Option<Checked>,
    recovery: health::Recovery,
    writes: losses::Writes,
    moves: moves::Moves,
    shop: outcomes::Shop,
}

#[wasm_bindgen]
impl RingObserver {
    /// Takes the members' reported states. `names` has one on each line, `rows` is described at
    /// `next_member`, and the sides are empty without a partition. Returns null if nothing is new.
    #[wasm_bindgen(js_name = onMembers, unchecked_return_type = "FaultChange | null")]
    pub fn on_members(
        &mut self,
        now: f64,
        names: &str,
        mut rows: &[f64],
        one_side: Vec<u32>,
        other_side: Vec<u32>,
        has_server: bool,
    ) -> Result<JsValue, JsError> {
        let all = names.lines().map_while(|name| next_member(name, &mut rows)).collect();
        let sides = Some([one_side, other_side]).filter(|it| it.iter().any(|it| !it.is_empty()));
        let faults = &mut self.faults.faults;
        let dates = |it: &Faults| (it.history.fault_ms, it.history.former_members_ms);
        let before = dates(faults);
        let mut change = faults.on_members(Members::new(all, sides), has_server, now);
        let is_new = change != FaultChange::default() || dates(faults) != before;
        self.faults.on_change(&mut change, now);
        to_js(&is_new.then_some(change))
    }

    #[wasm_bindgen(js_name = faultHistory, unchecked_return_type = "FaultHistory")]
    pub fn fault_history(&self) -> Result<JsValue, JsError> {
        to_js(&self.faults.faults.history)
    }

    /// Returns when a member last reported a lost disk or a refill, or 0.
    #[wasm_bindgen(js_name = diskLostAt)]
    pub fn disk_lost_at(&self) -> f64 {
        self.faults.faults.disk_lost_ms
    }

    /// Returns when a member appeared, or 0 if it was there from the start.
    #[wasm_bindgen(js_name = joinedAt)]
    pub fn joined_at(&self, node: u32) -> Option<f64> {
        self.faults.faults.members.get(node).map(|it| it.joined_ms)
    }

    /// Returns whether one node gets a response from another, or nothing if that is not reported.
    pub fn reaches(&self, from: u32, to: u32) -> Option<bool> {
        self.faults.faults.members.reaches(from, to)
    }

    /// Returns whether the start is over: the members have reported, and have found each other.
    #[wasm_bindgen(js_name = isSettled)]
    pub fn is_settled(&self) -> bool {
        self.faults.faults.settling.is_over
    }

    /// Restarts the time limits of the ring's start.
    #[wasm_bindgen(js_name = onStartProgress)]
    pub fn on_start_progress(&mut self) {
        self.faults.faults.settling.on_progress();
    }
}

impl State {
    fn on_change(&mut self, change: &mut FaultChange, now: f64) {
        let State { faults, recovery, shop, .. } = self;
        let begins_incident = faults.history.incidents.last().is_some_and(|it| it.from_ms == now);
        if change.is_action && recovery.on_action(&faults.members, begins_incident, now) {
            change.restarts_counts = true;
            faults.recovery_ms = now;
            shop.count_from(now);
        }
        if change.has_other_cut {
            shop.ledger.set_partitioned(faults.members.sides().len() > 1);
        }
        if change.has_other_states {
            shop.ledger.restart_trend(Instant::from_ms_f64(now));
            self.observe_reports(now);
        }
    }
}

/// Reads a member's row: its id, its incarnation or NaN, the time of its report, 1 or 0 for each
/// flag in the order below, and the number of its suspects, followed by their ids.
fn next_member(name: &str, rows: &mut &[f64]) -> Option<Member> {
    let (&[id, incarnation, reported_ms, ref flags @ .., count], rest) =
        rows.split_first_chunk::<14>()?;
    let suspects;
    (suspects, *rows) = rest.split_at_checked(count as usize)?;
    let mut flags = flags.iter();
    let mut flag = || flags.next() == Some(&1.0);
    Some(Member {
        id: id as u32,
        name: name.into(),
        incarnation: Some(incarnation).filter(|it| !it.is_nan()),
        reported_ms,
        suspects: suspects.iter().map(|&id| id as u32).collect(),
        state: match (flag(), flag()) {
            (true, _) => members::State::Up,
            (_, true) => members::State::Killed,
            _ => members::State::NotReported,
        },
        is_polled: flag(),
        is_silent: flag(),
        is_absent: flag(),
        is_local: flag(),
        is_process: flag(),
        is_erasing: flag(),
        is_erased: flag(),
        is_refilling: flag(),
        ..Member::default()
    })
}
