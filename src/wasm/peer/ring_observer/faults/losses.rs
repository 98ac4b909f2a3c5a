//! The acknowledged writes of a live ring's page, and which of them are lost.

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::outcomes::clock_of;
use super::{RingObserver, State};
use crate::api::check::{PageLosses, PageWrite};
use crate::api::health::LostWrite;
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Content, Version, Versioning};
use crate::host::check::{Check, Knowledge};
use crate::incidents::acknowledged::{AcknowledgedWrites, Risks, Write};
use crate::incidents::losses;
use crate::wasm::{said, to_js};

#[derive(Default)]
pub(super) struct Writes {
    pub acknowledged: AcknowledgedWrites,
    /// The writes that the latest check has asked about, in its order.
    asked: Vec<(Write, Risks)>,
}

#[wasm_bindgen]
impl RingObserver {
    /// Returns the writes of a key that are still stored, that a read lacks, and that no put has read.
    #[wasm_bindgen(js_name = unseenWrites, unchecked_return_type = "PageWrite[]")]
    pub fn unseen_writes(
        &self,
        key: &str,
        #[wasm_bindgen(unchecked_param_type = "ShownVersion[]")] found: JsValue,
    ) -> Result<JsValue, JsError> {
        let found: Vec<_> = from_value(found).map_err(said)?;
        to_js(&self.faults.writes.acknowledged.unseen(key, &found))
    }

    /// Notes a put of a client that has read `seen`. Pass the result to `onAcknowledged`.
    #[wasm_bindgen(js_name = onPut)]
    pub fn on_put(
        &mut self,
        key: &str,
        #[wasm_bindgen(unchecked_param_type = "ShownVersion[]")] seen: JsValue,
    ) -> Result<Vec<u32>, JsError> {
        let seen: Vec<_> = from_value(seen).map_err(said)?;
        Ok(self.faults.writes.acknowledged.on_put(key, &seen))
    }

    #[wasm_bindgen(js_name = onAcknowledged)]
    pub fn on_acknowledged(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "PageWrite")] put: JsValue,
        read: &[u32],
        ms: f64,
    ) -> Result<(), JsError> {
        let State { writes, shop, .. } = &mut self.faults;
        let mut put: PageWrite = from_value(put).map_err(said)?;
        // Under any other versioning, a merge can change a version's clock.
        put.clock.take_if(|_| shop.versioning != Versioning::LastWriteWins);
        let content = Content { value: put.value.as_bytes().into(), ..Content::default() };
        let version = Version::new(clock_of(&put.key, &put.context)?, content.into());
        writes.acknowledged.on_acknowledged(put, version, read, Instant::from_ms_f64(ms));
        Ok(())
    }

    #[wasm_bindgen(js_name = onDelete)]
    pub fn on_delete(&mut self, key: &str) {
        let State { writes, shop, .. } = &mut self.faults;
        writes.acknowledged.remove(key);
        if let Some(cart) = shop.cart(key) {
            shop.ledger.on_delete(cart);
        }
    }

    #[wasm_bindgen(unchecked_return_type = "PageLosses")]
    pub fn losses(&self) -> Result<JsValue, JsError> {
        to_js(&self.faults.writes.losses())
    }
}

impl State {
    /// Makes a new check look for every write.
    pub(super) fn ask_about_writes(&mut self, check: &mut Check) {
        let Writes { acknowledged, asked } = &mut self.writes;
        let may_be_discarded = self.shop.versioning != Versioning::Dotted;
        asked.clear();
        for write in acknowledged.all() {
            let may_be_destroyed =
                Instant::from_ms_f64(self.faults.risk_ms()) > write.acknowledged_at;
            let outline = write.version.content.outline();
            let outline = Version::new(write.version.clock.clone(), outline.into());
            let knowledge = Knowledge::Write { outline, may_be_lost: may_be_destroyed };
            check.know(Key::new(write.put.key.as_bytes()), knowledge);
            asked.push((write.clone(), Risks { may_be_destroyed, may_be_discarded }));
        }
        for (key, ..) in acknowledged.losses.destroyed() {
            check.know(key.clone(), Knowledge::Lost);
        }
    }

    /// Returns the writes that the check has found to be lost.
    pub(super) fn find_lost_writes(&mut self, check: &Check, ms: f64) -> Vec<PageWrite> {
        let (Writes { acknowledged, asked }, mut lost) = (&mut self.writes, Vec::new());
        for ((write, risks), fate) in asked.drain(..).zip(check.fates()) {
            if acknowledged.on_fate(&write, fate, risks, Instant::from_ms_f64(ms)) {
                if let Some(cart) = self.shop.cart(&write.put.key) {
                    self.shop.ledger.on_loss(cart, &write.version.clock);
                }
                lost.push(write.put);
            }
        }
        lost
    }
}

impl Writes {
    pub fn losses(&self) -> PageLosses {
        let describe = |(key, write, at): (_, &Write, _)| LostWrite {
            client: write.put.client.clone(),
            ..losses::describe((key, &write.version, at))
        };
        let losses = &self.acknowledged.losses;
        PageLosses {
            lost: losses.destroyed().map(describe).collect(),
            discarded: losses.discarded().map(describe).collect(),
        }
    }
}
