//! The health check of a real ring, and the methods of [`Peer`] that respond to it.

use wasm_bindgen::prelude::*;

use super::Peer;
use crate::api::check::{CheckRound, JournalDamage, NodeProbe};
use crate::base::id::NodeId;
use crate::host::check::{Absence, Check, Location};
use crate::wasm::{clock, said, to_js};
use crate::wire::probe;

#[wasm_bindgen]
impl Peer {
    /// Responds to a probe of a health check. Send the response only when `isDurable` is true of
    /// the present `commitMark`.
    pub fn probe(&mut self, text: &str) -> Result<String, JsError> {
        let question = probe::from_text(text).ok_or_else(|| said("the probe is invalid"))?;
        Ok(probe::to_text(&self.host.probe(clock::now(), &question)))
    }

    /// Returns a number that stands for all writes so far.
    #[wasm_bindgen(js_name = commitMark)]
    pub fn commit_mark(&self) -> u32 {
        self.host.commit_mark()
    }

    #[wasm_bindgen(js_name = isDurable)]
    pub fn is_durable(&self, mark: u32) -> bool {
        self.host.is_durable(mark)
    }

    /// Returns a new check of the ring as this node knows it.
    #[wasm_bindgen(js_name = newCheck)]
    pub fn new_check(&self) -> HealthCheck {
        HealthCheck::new(self.node(), false)
    }
}

/// One health check. Call `nextRound` and pass on the responses, until there is no next round.
#[wasm_bindgen]
pub struct HealthCheck(pub(super) Check);

#[wasm_bindgen]
impl HealthCheck {
    /// Checks the ring as the node `entry` knows it. With `lists_keys`, the picture of a small
    /// ring has every key.
    #[wasm_bindgen(constructor)]
    pub fn new(entry: u32, lists_keys: bool) -> HealthCheck {
        HealthCheck(Check::new(NodeId(entry), lists_keys))
    }

    #[wasm_bindgen(js_name = nextRound, unchecked_return_type = "CheckRound | null")]
    pub fn next_round(&mut self) -> Result<JsValue, JsError> {
        let round = self.0.next_round().map(|round| {
            let probes = round.probes.iter().map(|(node, question)| NodeProbe {
                node: node.0,
                probe: probe::to_text(question),
                is_required: self.0.is_required(*node),
            });
            CheckRound { pause_ms: round.pause_ms, probes: probes.collect() }
        });
        to_js(&round)
    }

    #[wasm_bindgen(js_name = onResponse)]
    pub fn on_response(&mut self, node: u32, text: &str, is_partitioned: bool) {
        match probe::from_text(text) {
            Some(response) => self.0.on_response(NodeId(node), response, is_partitioned),
            None => self.on_absence(node, "silent", "its response is invalid".into()),
        }
    }

    /// Passes on the `JournalDamage` that came with a response.
    #[wasm_bindgen(js_name = onDamage)]
    pub fn on_damage(
        &mut self,
        node: u32,
        at: usize,
        count: u32,
        was_found_at_start: bool,
        is_repaired: bool,
    ) {
        self.0
            .on_damage(NodeId(node), JournalDamage { at, count, was_found_at_start, is_repaired });
    }

    /// Passes on the zone that a node was started with, its links, and those that are sockets.
    #[wasm_bindgen(js_name = onLocation)]
    pub fn on_location(&mut self, node: u32, zone: String, links: &[u32], sockets: &[u32]) {
        let [links, sockets] =
            [links, sockets].map(|ids| ids.iter().copied().map(NodeId).collect());
        self.0.on_location(NodeId(node), Location { zone, links, sockets });
    }

    #[wasm_bindgen(js_name = onAbsence)]
    pub fn on_absence(
        &mut self,
        node: u32,
        #[wasm_bindgen(unchecked_param_type = "'silent' | 'down' | 'erased' | 'incompatible'")]
        kind: &str,
        problem: String,
    ) {
        let absence = match kind {
            "down" => Absence::Down,
            "erased" => Absence::Erased,
            "incompatible" => Absence::Incompatible,
            _ => Absence::Silent,
        };
        self.0.on_absence(NodeId(node), absence, problem);
    }

    /// Whether a node has restarted, or has changed its view, during the check.
    #[wasm_bindgen(js_name = hasChanged)]
    pub fn has_changed(&self) -> bool {
        self.0.has_changed()
    }

    #[wasm_bindgen(unchecked_return_type = "RingCheck")]
    pub fn result(&self) -> Result<JsValue, JsError> {
        to_js(&self.0.result())
    }

    #[wasm_bindgen(unchecked_return_type = "CheckPicture")]
    pub fn picture(&self) -> Result<JsValue, JsError> {
        to_js(&self.0.picture())
    }
}
