//! The acknowledged writes of a live ring's page, and which of them are lost.

use std::collections::BTreeMap;

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::outcomes::clock_of;
use super::{RingObserver, State};
use crate::api::check::{PageLosses, PageWrite};
use crate::api::health::LostWrite;
use crate::api::id_text;
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::data::version::{Content, Dot, Version, Versioning, version_id};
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

/// The version in an acknowledgement.
#[derive(serde::Deserialize)]
struct Made {
    id: String,
    metadata: Option<BTreeMap<String, String>>,
}

#[wasm_bindgen]
impl RingObserver {
    /// Returns the ids of a key's acknowledged writes that are still stored, and that no put has read.
    #[wasm_bindgen(js_name = unreadWrites)]
    pub fn unread_writes(&self, key: &str) -> Vec<String> {
        self.faults.writes.acknowledged.unread(key).map(|write| write.id.clone()).collect()
    }

    /// Notes a put of a client that has read the versions with the ids `seen`.
    #[wasm_bindgen(js_name = onPut)]
    pub fn on_put(&mut self, key: &str, seen: Vec<String>) {
        self.faults.writes.acknowledged.on_put(key, &seen);
    }

    /// Notes that such a put has succeeded.
    #[wasm_bindgen(js_name = onAcknowledged)]
    pub fn on_acknowledged(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "PageWrite")] put: JsValue,
        #[wasm_bindgen(unchecked_param_type = "Version")] made: JsValue,
        seen: Vec<String>,
        ms: f64,
    ) -> Result<(), JsError> {
        let put: PageWrite = from_value(put).map_err(said)?;
        let Made { id, metadata } = from_value(made).map_err(said)?;
        let content = Content {
            value: put.value.as_bytes().into(),
            metadata: metadata.into_iter().flatten().collect(),
            is_tombstone: false,
        };
        // A check needs the version's dot, which is the entry of the context that gives this id.
        let clock = clock_of(&put.key, &put.context)?;
        let dot = (clock.entries().iter())
            .map(|entry| Dot { actor: entry.actor, counter: entry.counter })
            .find(|&dot| id_text(version_id(dot, &content)) == id);
        let version = match dot {
            Some(dot) => Version::made_by(dot, clock, content.into()),
            None => Version::new(clock, content.into()),
        };
        let at = Instant::from_ms_f64(ms);
        self.faults.writes.acknowledged.on_acknowledged(put, id, version, &seen, at);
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
            let outline = write.version.outline();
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
            id: write.id.clone(),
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
