//! The present health of a real ring. What its members report overrules an older check, so that a
//! fault never shows as healthy.

use super::Faults;
use super::members::{Member, State};
use crate::api::check::{CheckPicture, RingCheck};
use crate::api::health::{HealthStatus, KeyCounts, KeyState, RingHealth};

/// An older result says nothing about the present.
const VALID_MS: f64 = 15_000.0;

/// The latest check that had a result.
pub struct Checked {
    pub result: RingCheck,
    pub picture: CheckPicture,
    pub started_ms: f64,
    /// Whether a later check had no result.
    pub is_unconfirmed: bool,
    /// The result stays valid for this much longer, because the ring is idle.
    pub idle_ms: f64,
}

impl Checked {
    /// Returns whether the check began after the ring's latest change.
    pub fn is_current(&self, faults: &Faults) -> bool {
        self.started_ms >= faults.changed_ms
    }

    /// Returns the health without its counts of hints and discarded writes.
    pub fn present(&self, faults: &Faults, now: f64) -> RingHealth {
        let (members, is_current) = (&faults.members, self.is_current(faults));
        let mut outstanding = self.result.outstanding.clone();
        let is_down = |it: &Member| {
            it.state == State::Killed
                || outstanding.down.contains(&it.name) && (is_current || !it.is_up())
        };
        outstanding.down = members.names(is_down).collect();
        outstanding.is_partitioned = members.sides().len() > 1;
        let is_up = |&id: &u32| members.get(id).is_some_and(Member::is_up);
        let wary = members.all.iter().filter(|it| it.suspects.iter().any(is_up)).count() as u32;
        outstanding.suspicious = if is_current { wary.min(outstanding.suspicious) } else { wary };
        let is_valid = !self.is_unconfirmed && now <= self.started_ms + VALID_MS + self.idle_ms;
        let status = if !outstanding.down.is_empty() || outstanding.is_partitioned {
            HealthStatus::Degraded
        } else if !is_valid || !members.all.iter().all(Member::is_up) {
            HealthStatus::Unknown
        } else if is_current {
            self.result.status
        } else {
            HealthStatus::Recovering
        };
        RingHealth { status, keys: self.result.keys, hints: 0, discarded: 0, outstanding }
    }

    /// Without a running member, no key can be reached.
    pub fn take_keys_offline(&mut self) {
        for counts in self.picture.ranges.iter_mut().chain([&mut self.result.keys]) {
            let KeyCounts { replicated, hinted, under_replicated, offline, lost } = *counts;
            let offline = replicated + hinted + under_replicated + offline;
            *counts = KeyCounts { offline, lost, ..KeyCounts::default() };
        }
        for mark in self.picture.keys.iter_mut().filter(|it| it.state != KeyState::Lost) {
            mark.state = KeyState::Offline;
        }
    }
}
