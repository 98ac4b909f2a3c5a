//! The acknowledged writes of a live ring's page, and which of them are lost.

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::check::HealthCheck;
use super::outcomes::clock_of;
use crate::api::check::{PageLosses, PageWrite};
use crate::api::health::LostWrite;
use crate::base::time::Instant;
use crate::data::version::{Content, Version};
use crate::host::check::Knowledge;
use crate::incidents::acknowledged::{AcknowledgedWrites, Risks, Write};
use crate::incidents::losses;
use crate::wasm::{said, to_js};

#[wasm_bindgen]
#[derive(Default)]
pub struct WriteLedger {
    writes: AcknowledgedWrites,
    /// The writes that the latest check has asked about, in its order.
    asked: Vec<(Write, Risks)>,
}

#[wasm_bindgen]
impl WriteLedger {
    #[wasm_bindgen(constructor)]
    pub fn new() -> WriteLedger {
        WriteLedger::default()
    }

    /// Returns the writes of a key that are still stored, that a read lacks, and that no put has read.
    #[wasm_bindgen(unchecked_return_type = "PageWrite[]")]
    pub fn unseen(
        &self,
        key: &str,
        #[wasm_bindgen(unchecked_param_type = "ShownVersion[]")] found: JsValue,
    ) -> Result<JsValue, JsError> {
        to_js(&self.writes.unseen(key, &from_value::<Vec<_>>(found).map_err(said)?))
    }

    /// Notes a put of a client that has read `seen`. Pass the result to `onAcknowledged`.
    #[wasm_bindgen(js_name = onPut)]
    pub fn on_put(
        &mut self,
        key: &str,
        #[wasm_bindgen(unchecked_param_type = "ShownVersion[]")] seen: JsValue,
    ) -> Result<Vec<u32>, JsError> {
        Ok(self.writes.on_put(key, &from_value::<Vec<_>>(seen).map_err(said)?))
    }

    #[wasm_bindgen(js_name = onAcknowledged)]
    pub fn on_acknowledged(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "PageWrite")] put: JsValue,
        read: &[u32],
        ms: f64,
    ) -> Result<(), JsError> {
        let put: PageWrite = from_value(put).map_err(said)?;
        let content = Content { value: put.value.as_bytes().into(), ..Content::default() };
        let version = Version::new(clock_of(&put.key, &put.context)?, content.into());
        self.writes.on_acknowledged(put, version, read, Instant::from_ms_f64(ms));
        Ok(())
    }

    #[wasm_bindgen(js_name = onDelete)]
    pub fn on_delete(&mut self, key: &str) {
        self.writes.remove(key);
    }

    /// Makes a new check look for every write. `risk_ms` is when data could last have been lost.
    #[wasm_bindgen(js_name = beforeCheck)]
    pub fn before_check(
        &mut self,
        check: &mut HealthCheck,
        risk_ms: f64,
        may_be_discarded: bool,
    ) -> Result<(), JsError> {
        self.asked.clear();
        for write in self.writes.all() {
            let may_be_destroyed = Instant::from_ms_f64(risk_ms) > write.acknowledged_at;
            let PageWrite { key, value, context, .. } = &write.put;
            check.add_write(key, value, context, may_be_destroyed)?;
            self.asked.push((write.clone(), Risks { may_be_destroyed, may_be_discarded }));
        }
        for (key, ..) in self.writes.losses.destroyed() {
            check.0.know(key.clone(), Knowledge::Lost);
        }
        Ok(())
    }

    /// Returns the writes that the check has found to be lost.
    #[wasm_bindgen(js_name = afterCheck, unchecked_return_type = "PageWrite[]")]
    pub fn after_check(&mut self, check: &HealthCheck, ms: f64) -> Result<JsValue, JsError> {
        let mut lost = Vec::new();
        for ((write, risks), fate) in self.asked.drain(..).zip(check.0.fates()) {
            if self.writes.on_fate(&write, fate, risks, Instant::from_ms_f64(ms)) {
                lost.push(write.put);
            }
        }
        to_js(&lost)
    }

    #[wasm_bindgen(unchecked_return_type = "PageLosses")]
    pub fn losses(&self) -> Result<JsValue, JsError> {
        let describe = |(key, write, at): (_, &Write, _)| LostWrite {
            client: write.put.client.clone(),
            ..losses::describe((key, &write.version, at))
        };
        let losses = &self.writes.losses;
        to_js(&PageLosses {
            lost: losses.destroyed().map(describe).collect(),
            discarded: losses.discarded().map(describe).collect(),
            discards: losses.discards(),
        })
    }
}
