//! The health and the recovery of a live ring, as its page's checks and its members' reports show them.

use std::collections::BTreeMap;

use wasm_bindgen::prelude::*;

use super::{RingObserver, State};
use crate::api::check::{CheckNews, CheckedHealth, MemberWork, NodeRepairs};
use crate::api::health::{
    HealthReport, HealthStatus, HintGroup, KeyMark, RingHealth, RingRecovery, Suspecting,
};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::host::check::{Check, Knowledge};
use crate::incidents::hints::HintChanges;
use crate::incidents::recovery::{Findings, Observation, RecoveryMeter, Work};
use crate::incidents::reported_hints::{HolderReport, ReportedHints};
use crate::incidents::reported_repairs::ReportedRepairs;
use crate::observer::faults::health::Checked;
use crate::observer::faults::members::Members;
use crate::wasm::peer::check::HealthCheck;
use crate::wasm::to_js;

/// The most incarnations whose counters are remembered.
const COUNTERS_MAX: usize = 1_024;

#[wasm_bindgen]
impl RingObserver {
    /// Returns a check that also looks for the page's writes, and for the keys of the last one.
    #[wasm_bindgen(js_name = beginCheck)]
    pub fn begin_check(&mut self, entry: u32, lists_keys: bool) -> HealthCheck {
        let mut check = HealthCheck::new(entry, lists_keys);
        self.faults.ask_about_writes(&mut check.0);
        for mark in self.faults.checked.iter().flat_map(|it| &it.picture.keys) {
            check.0.know(Key::new(mark.key.as_bytes()), Knowledge::Existed);
        }
        check
    }

    /// Takes in a finished check. The counts leave out `own_keys`. Returns null if it has no result.
    #[wasm_bindgen(js_name = endCheck, unchecked_return_type = "CheckNews | null")]
    pub fn end_check(
        &mut self,
        HealthCheck(check): &HealthCheck,
        started_ms: f64,
        now: f64,
        was_held: bool,
        own_keys: Vec<String>,
    ) -> Result<JsValue, JsError> {
        let (state, result) = (&mut self.faults, check.result());
        if let Some(checked) = &mut state.checked {
            checked.is_unconfirmed = result.members == 0;
        }
        if result.members == 0 {
            state.observe_reports(now);
            return Ok(JsValue::NULL);
        }
        let lost = state.find_lost_writes(check, now);
        state.shop.on_check(check);
        // A held write has yet to reach some replicas, which leaves a healthy ring nothing to recover from.
        let is_mid_write = was_held
            && result.status == HealthStatus::Recovering
            && state.health(now).is_some_and(|it| it.status == HealthStatus::Healthy);
        if let Some(checked) = state.checked.as_mut().filter(|_| is_mid_write) {
            checked.started_ms = started_ms;
            return to_js(&CheckNews { lost, work: None });
        }
        let (picture, is_unconfirmed) = (check.picture(), false);
        check.view().inspect(|view| state.moves.on_check(view, &picture.keys));
        state.checked = Some(Checked { result, picture, started_ms, is_unconfirmed, idle_ms: 0.0 });
        state.recovery.own_keys = own_keys;
        to_js(&CheckNews { lost, work: state.observe_check(check, now) })
    }

    /// Call it in place of a check if no member is running.
    #[wasm_bindgen(js_name = skipCheck)]
    pub fn skip_check(&mut self, now: f64) {
        if let Some(checked) = &mut self.faults.checked {
            checked.is_unconfirmed = true;
            checked.take_keys_offline();
        }
        self.faults.observe_reports(now);
    }

    /// Keeps the latest check valid for this much longer than usual.
    #[wasm_bindgen(js_name = extendCheck)]
    pub fn extend_check(&mut self, idle_ms: f64) {
        if let Some(checked) = &mut self.faults.checked {
            checked.idle_ms = idle_ms;
        }
    }

    /// Returns null until a check has a result. Nodes are given by their indices among the members.
    #[wasm_bindgen(js_name = checkedHealth, unchecked_return_type = "CheckedHealth | null")]
    pub fn checked_health(&self, now: f64, lists_keys: bool) -> Result<JsValue, JsError> {
        to_js(&self.faults.describe(now, lists_keys))
    }
}

impl State {
    fn health(&self, now: f64) -> Option<RingHealth> {
        Some(RingHealth {
            hints: self.recovery.hints.waiting().iter().map(|it| it.count).sum(),
            discarded: self.writes.acknowledged.losses.discards(),
            ..self.checked.as_ref()?.present(&self.faults, now)
        })
    }

    fn describe(&self, now: f64, lists_keys: bool) -> Option<CheckedHealth> {
        let State { faults, recovery, shop, .. } = self;
        let (Checked { result, picture, .. }, members) = (self.checked.as_ref()?, &faults.members);
        let mut health = self.health(now)?;
        let is_own = |mark: &&KeyMark| recovery.own_keys.contains(&mark.key);
        for mark in picture.keys.iter().filter(is_own) {
            *health.keys.of(mark.state) -= 1;
        }
        // A probe also lists the members that a restarted node has yet to hear from.
        let confirmed = |&Suspecting { node, whom, is_timeout }: &Suspecting| {
            members.get(node).filter(|it| it.suspects.contains(&whom))?;
            Some(Suspecting { node: members.index(node)?, whom: members.index(whom)?, is_timeout })
        };
        let siblings = picture.keys.iter().filter(|mark| shop.has_siblings(&mark.key));
        let losses = self.writes.losses();
        let report = HealthReport {
            health,
            recovery: recovery.meter.latest().map(|it| indexed_recovery(it, members)),
            partial_recovery: None,
            hints: indexed_hints(recovery.hints.waiting(), members),
            suspicions: picture.suspicions.iter().filter_map(confirmed).collect(),
            lost: losses.lost,
            discarded: losses.discarded,
            keys: picture.keys.iter().filter(|it| lists_keys && !is_own(it)).cloned().collect(),
            ranges: if lists_keys { picture.ranges.clone() } else { Vec::new() },
            siblings: siblings.map(|mark| mark.angle).collect(),
            sides: shop.ledger.sides(),
            outcomes: shop.ledger.outcomes(),
            stale_trend: shop.ledger.stale_trend(),
            saved_changes: shop.saved_changes(),
            load: None,
            rebalancing: self.moves.latest.clone(),
        };
        Some(CheckedHealth {
            report,
            n: result.n,
            has_handoff: picture.has_handoff,
            sides: members.sides(),
            problem: result.problem.clone(),
            is_exact: result.is_exact,
            uncounted: if picture.keys.is_empty() { result.offline_partitions } else { 0 },
        })
    }

    /// Takes in the health that the members' reports suggest before the next check.
    pub(super) fn observe_reports(&mut self, now: f64) {
        let Some(health) = self.health(now) else { return };
        let waiting = self.recovery.hints.waiting().to_vec();
        let work =
            Work { hints: HintChanges { delivered: Vec::new(), waiting }, ..Work::default() };
        self.recovery.observe(now, &health, work, None);
    }

    /// Returns the nodes' work, unless the ring has changed since the check began.
    fn observe_check(&mut self, check: &Check, now: f64) -> Option<MemberWork> {
        let checked = self.checked.as_ref().filter(|it| it.is_current(&self.faults))?;
        let health = self.health(now)?;
        let (recovery, members) = (&mut self.recovery, &self.faults.members);
        // Any hint on a healthy ring stands for a write that is newer than the check.
        let is_settled = health.status == HealthStatus::Healthy && checked.picture.has_handoff;
        let work = recovery.work_of(check, is_settled);
        let delivered = indexed_hints(&work.hints.delivered, members);
        let suspicions =
            members.all.iter().flat_map(|it| it.suspects.iter().map(|&whom| (it.id, whom)));
        let mut findings =
            check.recovery_findings(&mut recovery.repairs, &Vec::from_iter(suspicions));
        if let Some(Findings { needs, .. }) = &mut findings {
            needs.retain(|(key, _)| {
                recovery.own_keys.iter().all(|own| own.as_bytes() != key.bytes())
            });
        }
        recovery.observe(now, &health, work, findings);
        let transferred =
            members.all.iter().map(|it| *recovery.transferred.get(&it.id).unwrap_or(&0));
        Some(MemberWork { delivered, transferred: transferred.collect() })
    }
}

#[derive(Default)]
pub(super) struct Recovery {
    meter: RecoveryMeter,
    /// Oldest first. A node that has missed a check keeps its entry, so nothing counts twice.
    counters: Vec<NodeRepairs>,
    hints: ReportedHints,
    repairs: ReportedRepairs,
    /// The records that each node has received with ranges since the latest action.
    transferred: BTreeMap<u32, u32>,
    /// A visitor's keys among a shop's carts.
    own_keys: Vec<String>,
}

impl Recovery {
    /// Returns whether the figures restart.
    pub fn on_action(&mut self, members: &Members, begins_incident: bool, now: f64) -> bool {
        let restarts = self.meter.on_cause(begins_incident);
        self.meter.on_action(Instant::from_ms_f64(now));
        self.hints.forget(|holder| members.get(holder).is_some_and(|it| it.is_erased));
        self.transferred.clear();
        restarts
    }

    fn work_of(&mut self, check: &Check, is_settled: bool) -> Work {
        let (mut reports, mut transferred) = (Vec::new(), 0);
        let is_first = self.counters.is_empty();
        for now in check.repairs() {
            let before =
                self.counters.extract_if(.., |it| it.incarnation == now.incarnation).next();
            let handoff = before.as_ref().filter(|_| !is_settled).map(|it| it.handoff);
            reports.push(HolderReport {
                holder: now.node,
                groups: if is_settled { Vec::new() } else { check.latest_hints(now.node) },
                deliveries: handoff.map(|earlier| now.handoff.saturating_sub(earlier)),
            });
            if !is_first {
                let records = now.transfer.saturating_sub(before.map_or(0, |it| it.transfer));
                *self.transferred.entry(now.node).or_default() += records;
                transferred += u64::from(records);
            }
            self.counters.push(now);
        }
        self.counters.drain(..self.counters.len().saturating_sub(COUNTERS_MAX));
        self.hints.forget(|node| !check.has_responded(node) && !check.may_keep_hints(node));
        let hints = self.hints.on_check(reports, |node| check.has_responded(node));
        Work { hints, transferred, ..Work::default() }
    }

    fn observe(&mut self, ms: f64, health: &RingHealth, work: Work, findings: Option<Findings>) {
        let at = Instant::from_ms_f64(ms);
        let (dated, next_check, is_impaired) = (at, at, false);
        self.meter.observe(Observation {
            at,
            dated,
            next_check,
            health,
            is_impaired,
            work,
            findings,
        });
    }
}

fn indexed_hints(groups: &[HintGroup], members: &Members) -> Vec<HintGroup> {
    let indexed = |&HintGroup { holder, target, count }: &HintGroup| {
        Some(HintGroup { holder: members.index(holder)?, target: members.index(target)?, count })
    };
    groups.iter().filter_map(indexed).collect()
}

/// The hints for a former member keep their counts, under an index that no member has.
fn indexed_recovery(recovery: &RingRecovery, members: &Members) -> RingRecovery {
    let mut indexed = recovery.clone();
    indexed.hint_holders =
        recovery.hint_holders.iter().filter_map(|&it| members.index(it)).collect();
    for counts in &mut indexed.hints {
        counts.target = members.index(counts.target).unwrap_or(u32::MAX);
    }
    indexed.previous = recovery.previous.as_ref().map(|it| indexed_recovery(it, members).into());
    indexed
}
