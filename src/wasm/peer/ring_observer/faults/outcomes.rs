//! The outcomes of the requests of a live ring's shoppers.

use wasm_bindgen::prelude::*;

use super::{RingObserver, State};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::{Clock, Versioning};
use crate::host::check::Check;
use crate::observer::faults::members::{Member, Members};
use crate::outcomes::ledger::{Ledger, Response};
use crate::outcomes::saved::{Change, SavedChanges};
use crate::wasm::{said, to_js};
use crate::wire;

/// Judges the requests for some carts. It ignores all other keys.
#[derive(Default)]
pub(super) struct Shop {
    pub ledger: Ledger,
    pub versioning: Versioning,
    carts: Vec<Key>,
    /// The replicas of each cart, as of the latest check.
    replicas: Vec<Vec<NodeId>>,
    /// R and W, if the quorum is sloppy.
    sloppy_quorum: Option<(usize, usize)>,
    saved: SavedChanges,
}

#[wasm_bindgen]
impl RingObserver {
    /// Takes the keys of the carts, and the ring's settings.
    #[wasm_bindgen(js_name = setShop)]
    pub fn set_shop(
        &mut self,
        carts: Vec<String>,
        versioning: &str,
        quorum: &str,
        r: usize,
        w: usize,
    ) {
        let shop = &mut self.faults.shop;
        shop.ledger.set_carts(carts.len());
        shop.carts = carts.iter().map(|key| Key::new(key.as_bytes())).collect();
        shop.sloppy_quorum = (quorum == "sloppy").then_some((r, w));
        shop.versioning = match versioning {
            "last-write-wins" => Versioning::LastWriteWins,
            "vector-clock" => Versioning::VectorClock,
            "record-clock" => Versioning::RecordClock,
            _ => Versioning::Dotted,
        };
    }

    #[wasm_bindgen(unchecked_return_type = "Outcomes")]
    pub fn outcomes(&self) -> Result<JsValue, JsError> {
        to_js(&self.faults.shop.ledger.outcomes())
    }

    /// Resets the counts of outcomes.
    #[wasm_bindgen(js_name = countFrom)]
    pub fn count_from(&mut self, ms: f64) {
        self.faults.shop.count_from(ms);
    }

    /// Call it after a pause of the shoppers, because a trend needs conditions that stay the same.
    #[wasm_bindgen(js_name = restartTrend)]
    pub fn restart_trend(&mut self, ms: f64) {
        self.faults.shop.ledger.restart_trend(Instant::from_ms_f64(ms));
    }

    /// Returns a node's side of the network partition, unless it reaches both.
    #[wasm_bindgen(js_name = sideOf)]
    pub fn side_of(&self, node: Option<u32>) -> Option<usize> {
        self.faults.faults.members.side_of(node?)
    }

    /// `is_change` says that a failed read was to be followed by a write.
    #[wasm_bindgen(js_name = onShopFailure)]
    pub fn on_shop_failure(&mut self, is_read: bool, is_change: bool, via: Option<u32>) {
        let side = self.side_of(via);
        self.faults.shop.ledger.on_failure(is_read, !is_read || is_change, side);
    }

    /// Records a successful request. `ids` and `values` describe the versions in its response.
    #[wasm_bindgen(js_name = onShopSuccess, unchecked_return_type = "JudgedRead | null")]
    #[allow(clippy::too_many_arguments, reason = "JavaScript passes plain values")]
    pub fn on_shop_success(
        &mut self,
        is_read: bool,
        key: &str,
        began_ms: f64,
        ended_ms: f64,
        context: &str,
        ids: Vec<String>,
        values: Vec<String>,
        via: Option<u32>,
    ) -> Result<JsValue, JsError> {
        let side = self.side_of(via);
        let State { shop, faults, writes, .. } = &mut self.faults;
        let Some(cart) = shop.cart(key) else { return Ok(JsValue::NULL) };
        let [began, ended] = [began_ms, ended_ms].map(Instant::from_ms_f64);
        let (versioning, context) = (shop.versioning, clock_of(key, context)?);
        // Dotted versions know exactly what their writers saw, including those of other pages.
        let unseen = (writes.acknowledged.unread(key))
            .filter(|write| is_read && versioning != Versioning::Dotted && !ids.contains(&write.id))
            .map(|write| write.put.value.clone())
            .collect();
        let versions = ids.into_iter().zip(values).collect();
        let response =
            Response { began, latency: ended - began, side, versioning, context, versions };
        if is_read {
            return to_js(&shop.ledger.on_read(cart, response, unseen));
        }
        shop.ledger.on_write(cart, response);
        if faults.members.partition.is_some() || !faults.members.all.iter().all(Member::is_up) {
            shop.saved.add(shop.is_saved(cart, via, &faults.members));
        }
        Ok(JsValue::NULL)
    }
}

impl Shop {
    pub fn cart(&self, key: &str) -> Option<usize> {
        self.carts.iter().position(|cart| cart.bytes() == key.as_bytes())
    }

    pub fn has_siblings(&self, key: &str) -> bool {
        self.cart(key).is_some_and(|cart| self.ledger.has_siblings(cart))
    }

    pub fn saved_changes(&self) -> Option<u32> {
        self.sloppy_quorum.and(self.saved.count())
    }

    pub fn count_from(&mut self, ms: f64) {
        self.ledger.count_from(Instant::from_ms_f64(ms));
        self.saved = SavedChanges::default();
    }

    pub fn on_check(&mut self, check: &Check) {
        self.replicas = self.carts.iter().map(|key| check.replicas(key).to_vec()).collect();
    }

    /// Returns whether a strict quorum would have refused a change, if the reports show that.
    fn is_saved(&self, cart: usize, via: Option<u32>, members: &Members) -> Option<bool> {
        let ((r, w), replicas) = (self.sloppy_quorum?, self.replicas.get(cart)?);
        let reaches = &|from: NodeId, to: NodeId| members.reaches(from.0, to.0);
        Change { via: NodeId(via?), replicas, r, w, reaches }.is_refused_by_strict_quorum()
    }
}

/// A read that has found nothing has an empty context.
pub(super) fn clock_of(key: &str, context: &str) -> Result<Clock, JsError> {
    if context.is_empty() {
        return Ok(Clock::default());
    }
    Ok(wire::context_from_text(context, &Key::new(key.as_bytes()), None).map_err(said)?.clock)
}
