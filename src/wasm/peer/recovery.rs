//! The recovery of a live ring, as its page's health checks show it.

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::check::HealthCheck;
use crate::api::check::{NodeRepairs, NodeWork};
use crate::api::health::{HealthStatus, RingHealth};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::incidents::hints::HintChanges;
use crate::incidents::recovery::{Findings, Observation, RecoveryMeter, Work};
use crate::incidents::reported_hints::{HolderReport, ReportedHints};
use crate::incidents::reported_repairs::ReportedRepairs;
use crate::wasm::{said, to_js};

/// The most incarnations whose counters are remembered.
const COUNTERS_MAX: usize = 1_024;

#[wasm_bindgen]
#[derive(Default)]
pub struct LiveRecovery {
    meter: RecoveryMeter,
    /// Oldest first. A node that has missed a check keeps its entry, so nothing counts twice.
    counters: Vec<NodeRepairs>,
    hints: ReportedHints,
    repairs: ReportedRepairs,
    ignored: Vec<Key>,
}

#[wasm_bindgen]
impl LiveRecovery {
    #[wasm_bindgen(constructor)]
    pub fn new() -> LiveRecovery {
        LiveRecovery::default()
    }

    #[wasm_bindgen(unchecked_return_type = "RingRecovery | null")]
    pub fn latest(&self) -> Result<JsValue, JsError> {
        to_js(&self.meter.latest())
    }

    /// Returns the hints that wait, as of the latest check that `latest` has taken in.
    #[wasm_bindgen(unchecked_return_type = "HintGroup[]")]
    pub fn hints(&self) -> Result<JsValue, JsError> {
        to_js(&self.hints.waiting())
    }

    /// Returns whether the figures restart. `erased` has the nodes whose disks are known to be empty.
    #[wasm_bindgen(js_name = onAction)]
    pub fn on_action(&mut self, ms: f64, begins_incident: bool, erased: &[u32]) -> bool {
        let restarts = self.meter.on_cause(begins_incident);
        self.meter.on_action(Instant::from_ms_f64(ms));
        self.hints.forget(|holder| erased.contains(&holder));
        restarts
    }

    /// Leaves exactly these keys out of the counts of repairs, from the next check on.
    pub fn ignore(&mut self, keys: Vec<String>) {
        self.ignored = keys.iter().map(|key| Key::new(key.as_bytes())).collect();
    }

    /// Takes in the health that the members' reports suggest before the next check.
    #[wasm_bindgen(js_name = onHealth)]
    pub fn on_health(
        &mut self,
        ms: f64,
        #[wasm_bindgen(unchecked_param_type = "RingHealth")] health: JsValue,
    ) -> Result<(), JsError> {
        let hints = HintChanges { delivered: Vec::new(), waiting: self.hints.waiting().to_vec() };
        let work = Work { hints, ..Work::default() };
        self.observe(ms, &from_value(health).map_err(said)?, work, None);
        Ok(())
    }

    /// Takes in a check that began after the ring's latest change. Returns each node's work.
    /// `suspicions` has the id of each node with that of each member that it reports to suspect.
    #[wasm_bindgen(js_name = onCheck, unchecked_return_type = "NodeWork[]")]
    pub fn on_check(
        &mut self,
        ms: f64,
        #[wasm_bindgen(unchecked_param_type = "RingHealth")] health: JsValue,
        check: &HealthCheck,
        #[wasm_bindgen(unchecked_param_type = "[number, number][]")] suspicions: JsValue,
    ) -> Result<JsValue, JsError> {
        let suspicions: Vec<(u32, u32)> = from_value(suspicions).map_err(said)?;
        let health: RingHealth = from_value(health).map_err(said)?;
        // Any hint on a healthy ring stands for a write that is newer than the check.
        let is_settled = health.status == HealthStatus::Healthy && check.0.picture().has_handoff;
        let (mut nodes, mut reports) = (Vec::new(), Vec::new());
        let is_first = self.counters.is_empty();
        for now in check.0.repairs() {
            let before =
                self.counters.extract_if(.., |it| it.incarnation == now.incarnation).next();
            let handoff = before.as_ref().filter(|_| !is_settled).map(|it| it.handoff);
            reports.push(HolderReport {
                holder: now.node,
                groups: if is_settled { Vec::new() } else { check.0.latest_hints(now.node) },
                deliveries: handoff.map(|earlier| now.handoff.saturating_sub(earlier)),
            });
            if !is_first {
                let transferred = now.transfer.saturating_sub(before.map_or(0, |it| it.transfer));
                nodes.push(NodeWork { node: now.node, delivered: Vec::new(), transferred });
            }
            self.counters.push(now);
        }
        self.counters.drain(..self.counters.len().saturating_sub(COUNTERS_MAX));
        self.hints.forget(|node| !check.0.has_responded(node) && !check.0.may_keep_hints(node));
        let hints = self.hints.on_check(reports, |node| check.0.has_responded(node));
        for NodeWork { node, delivered, .. } in &mut nodes {
            delivered.extend(hints.delivered.iter().filter(|it| it.holder == *node).cloned());
        }
        let transferred = nodes.iter().map(|it| u64::from(it.transferred)).sum();
        let work = Work { hints, transferred, ..Work::default() };
        let mut findings = check.0.recovery_findings(&mut self.repairs, &suspicions);
        if let Some(findings) = &mut findings {
            findings.needs.retain(|(key, _)| !self.ignored.contains(key));
        }
        self.observe(ms, &health, work, findings);
        to_js(&nodes)
    }

    fn observe(
        &mut self,
        ms: f64,
        health: &RingHealth,
        work: Work,
        findings: Option<Findings<'_>>,
    ) {
        let at = Instant::from_ms_f64(ms);
        self.meter.observe(Observation {
            at,
            dated: at,
            next_check: at,
            health,
            is_impaired: false,
            work,
            findings,
        });
    }
}
