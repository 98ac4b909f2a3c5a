//! The outcomes of the requests of a live ring's shoppers.

use wasm_bindgen::prelude::*;

use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Clock, Versioning};
use crate::outcomes::ledger::{Ledger, Response};
use crate::wasm::{said, to_js};
use crate::wire;

/// Judges the requests for some carts. It ignores all other keys.
#[wasm_bindgen]
pub struct OutcomeLedger {
    ledger: Ledger,
    keys: Vec<String>,
    versioning: Versioning,
}

#[wasm_bindgen]
impl OutcomeLedger {
    #[wasm_bindgen(constructor)]
    pub fn new(keys: Vec<String>, versioning: &str) -> OutcomeLedger {
        let versioning = match versioning {
            "last-write-wins" => Versioning::LastWriteWins,
            "vector-clock" => Versioning::VectorClock,
            "record-clock" => Versioning::RecordClock,
            _ => Versioning::Dotted,
        };
        OutcomeLedger { ledger: Ledger::new(keys.len()), keys, versioning }
    }

    #[wasm_bindgen(unchecked_return_type = "Outcomes")]
    pub fn outcomes(&self) -> Result<JsValue, JsError> {
        to_js(&self.ledger.outcomes())
    }

    #[wasm_bindgen(js_name = hasSiblings)]
    pub fn has_siblings(&self, key: &str) -> bool {
        self.cart(key).is_some_and(|cart| self.ledger.has_siblings(cart))
    }

    /// Resets the counts.
    #[wasm_bindgen(js_name = countFrom)]
    pub fn count_from(&mut self, ms: f64) {
        self.ledger.count_from(Instant::from_ms_f64(ms));
    }

    #[wasm_bindgen(js_name = staleTrend, unchecked_return_type = "StaleTrend | null")]
    pub fn stale_trend(&self) -> Result<JsValue, JsError> {
        to_js(&self.ledger.stale_trend())
    }

    /// Call it after each action, because a trend needs conditions that stay the same.
    #[wasm_bindgen(js_name = restartTrend)]
    pub fn restart_trend(&mut self, ms: f64) {
        self.ledger.restart_trend(Instant::from_ms_f64(ms));
    }

    /// Call it when a cut begins, which starts new counts for its sides, and when it ends.
    #[wasm_bindgen(js_name = setPartitioned)]
    pub fn set_partitioned(&mut self, is_partitioned: bool) {
        self.ledger.set_partitioned(is_partitioned);
    }

    #[wasm_bindgen(unchecked_return_type = "SideOutcomes[]")]
    pub fn sides(&self) -> Result<JsValue, JsError> {
        to_js(&self.ledger.sides())
    }

    /// `is_change` says that a failed read was to be followed by a write.
    #[wasm_bindgen(js_name = onFailure)]
    pub fn on_failure(&mut self, is_read: bool, is_change: Option<bool>, side: Option<usize>) {
        self.ledger.on_failure(is_read, !is_read || is_change == Some(true), side);
    }

    /// Records a successful request. `clocks` and `values` describe the versions in its response.
    /// `unseen` has the values of the stored writes that a read lacks, and that no writer has read.
    #[wasm_bindgen(js_name = onSuccess, unchecked_return_type = "JudgedRead | null")]
    #[allow(clippy::too_many_arguments, reason = "JavaScript passes plain values")]
    pub fn on_success(
        &mut self,
        is_read: bool,
        key: &str,
        began_ms: f64,
        ended_ms: f64,
        context: &str,
        clocks: Vec<String>,
        values: Vec<String>,
        unseen: Option<Vec<String>>,
        side: Option<usize>,
    ) -> Result<JsValue, JsError> {
        let Some(cart) = self.cart(key) else { return Ok(JsValue::NULL) };
        let [began, ended] = [began_ms, ended_ms].map(Instant::from_ms_f64);
        let (versioning, context) = (self.versioning, clock_of(key, context)?);
        let named = |(clock, value): (String, String)| match versioning {
            // A record's clock changes with each merge, so it cannot name a version.
            Versioning::RecordClock => (value.clone(), value),
            _ => (clock + &value, value),
        };
        let versions = clocks.into_iter().zip(values).map(named).collect();
        let response =
            Response { began, latency: ended - began, side, versioning, context, versions };
        if is_read {
            return to_js(&self.ledger.on_read(cart, response, unseen.unwrap_or_default()));
        }
        self.ledger.on_write(cart, response);
        Ok(JsValue::NULL)
    }

    /// Records that the put which returned this context was lost or discarded.
    #[wasm_bindgen(js_name = onLoss)]
    pub fn on_loss(&mut self, key: &str, context: &str) -> Result<(), JsError> {
        if let Some(cart) = self.cart(key) {
            self.ledger.on_loss(cart, &clock_of(key, context)?);
        }
        Ok(())
    }

    #[wasm_bindgen(js_name = onDelete)]
    pub fn on_delete(&mut self, key: &str) {
        if let Some(cart) = self.cart(key) {
            self.ledger.on_delete(cart);
        }
    }

    fn cart(&self, key: &str) -> Option<usize> {
        self.keys.iter().position(|other| other == key)
    }
}

/// A read that has found nothing has an empty context.
pub(super) fn clock_of(key: &str, context: &str) -> Result<Clock, JsError> {
    if context.is_empty() {
        return Ok(Clock::default());
    }
    Ok(wire::context_from_text(context, &Key::new(key.as_bytes())).map_err(said)?.clock)
}
