//! The recovery of a live ring, as its page's health checks show it.

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::check::HealthCheck;
use crate::api::check::{NodeRepairs, NodeWork};
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::incidents::recovery::{Findings, Observation, RecoveryMeter, Work};
use crate::wasm::{said, to_js};

/// The most incarnations whose counters are remembered.
const COUNTERS_MAX: usize = 1_024;

#[wasm_bindgen]
#[derive(Default)]
pub struct LiveRecovery {
    meter: RecoveryMeter,
    /// Oldest first. A node that has missed a check keeps its entry, so nothing counts twice.
    counters: Vec<NodeRepairs>,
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

    #[wasm_bindgen(js_name = onAction)]
    pub fn on_action(&mut self, ms: f64, begins_incident: bool) {
        if begins_incident {
            self.meter.on_incident();
        }
        self.meter.on_action(Instant::from_ms_f64(ms));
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
        self.observe(ms, health, Work::default(), None)
    }

    /// Takes in a check that began after the ring's latest change. Returns each node's work.
    #[wasm_bindgen(js_name = onCheck, unchecked_return_type = "NodeWork[]")]
    pub fn on_check(
        &mut self,
        ms: f64,
        #[wasm_bindgen(unchecked_param_type = "RingHealth")] health: JsValue,
        check: &HealthCheck,
    ) -> Result<JsValue, JsError> {
        let mut nodes = Vec::new();
        let (mut work, is_first) = (Work::default(), self.counters.is_empty());
        for now in check.0.repairs() {
            let before =
                self.counters.extract_if(.., |it| it.incarnation == now.incarnation).next();
            let (handoff, transfer) = before.map_or((0, 0), |it| (it.handoff, it.transfer));
            if !is_first {
                let hints_delivered = now.handoff.saturating_sub(handoff);
                let transferred = now.transfer.saturating_sub(transfer);
                work.hints_delivered += u64::from(hints_delivered);
                work.transferred += u64::from(transferred);
                nodes.push(NodeWork { node: now.node, hints_delivered, transferred });
            }
            self.counters.push(now);
        }
        self.counters.drain(..self.counters.len().saturating_sub(COUNTERS_MAX));
        let mut findings = check.0.recovery_findings();
        if let Some(findings) = &mut findings {
            findings.needs.retain(|(key, _)| !self.ignored.contains(key));
        }
        self.observe(ms, health, work, findings)?;
        to_js(&nodes)
    }

    fn observe(
        &mut self,
        ms: f64,
        health: JsValue,
        work: Work,
        findings: Option<Findings<'_>>,
    ) -> Result<(), JsError> {
        let (at, health) = (Instant::from_ms_f64(ms), &from_value(health).map_err(said)?);
        self.meter.observe(Observation {
            at,
            dated: at,
            next_check: at,
            health,
            is_impaired: false,
            work,
            findings,
        });
        Ok(())
    }
}
