//! The questions of [`RingObserver`] about keys and requests.

use wasm_bindgen::prelude::*;

use super::RingObserver;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::inspect::observer::decode_observation;
use crate::observer::reports::Times;
use crate::wasm::{said, to_js};

#[wasm_bindgen]
impl RingObserver {
    /// Takes a running node's report. Returns its news and, if they are wanted, its other steps.
    #[wasm_bindgen(js_name = onObservation, unchecked_return_type = "Step[]")]
    pub fn on_observation(
        &mut self,
        node: u32,
        observation: &str,
        events_ms: &[f64],
        asked_ms: f64,
        now_ms: f64,
        wants_exchanges: bool,
    ) -> Result<JsValue, JsError> {
        let observation = decode_observation(observation);
        let observation = observation.ok_or_else(|| said("the node's report is damaged"))?;
        let times = Times { asked_ms, now_ms, events_ms };
        to_js(&self.reports.on_report(NodeId(node), observation, &times, wants_exchanges))
    }

    /// Takes the report of a host whose node has been killed.
    #[wasm_bindgen(js_name = onStopped)]
    pub fn on_stopped(&mut self, node: u32, has_lost_disk: bool, now_ms: f64) {
        self.reports.on_stopped(NodeId(node), has_lost_disk, now_ms);
    }

    /// Notes a request of the page. `written` is the key of a put or a delete.
    #[wasm_bindgen(js_name = onSent)]
    pub fn on_sent(&mut self, tag: u32, via: u32, written: Option<String>, now_ms: f64) {
        self.reports.on_sent(tag, NodeId(via), written.as_deref().map(key).as_ref(), now_ms);
    }

    #[wasm_bindgen(js_name = onAnswered)]
    pub fn on_answered(&mut self, tag: u32, now_ms: f64) {
        self.reports.on_answered(tag, now_ms);
    }

    /// Returns what these nodes store of a key. Each is described as it was before its step in
    /// `before`, unless that is 0.
    #[wasm_bindgen(unchecked_return_type = "KeyCopies")]
    pub fn copies(&self, name: &str, nodes: &[u32], before: &[f64]) -> Result<JsValue, JsError> {
        let before = |index| before.get(index).map(|&id| id as u64).filter(|&id| id > 0);
        let nodes = nodes.iter().enumerate().map(|(index, &node)| (NodeId(node), before(index)));
        to_js(&self.reports.copies(&key(name), &nodes.collect::<Vec<_>>()))
    }

    /// Returns the repairs of the replicas that still store a key, oldest first.
    #[wasm_bindgen(unchecked_return_type = "Repair[]")]
    pub fn repairs(&self, name: &str, since_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.reports.repairs(&key(name), since_ms))
    }

    /// Returns all that has been reported of a key, in the form of the simulator's trace.
    #[wasm_bindgen(js_name = traceKey, unchecked_return_type = "KeyTrace | null")]
    pub fn trace_key(&mut self, name: &str) -> Result<JsValue, JsError> {
        to_js(&self.reports.trace(&key(name)))
    }

    /// Returns what has become of the request with this tag.
    #[wasm_bindgen(js_name = fateOfTag, unchecked_return_type = "RequestFate")]
    pub fn fate_of_tag(&self, tag: u32) -> Result<JsValue, JsError> {
        to_js(&self.reports.fate_of_tag(tag))
    }

    /// Returns what has become of the request that began an exchange.
    #[wasm_bindgen(js_name = fateOfExchange, unchecked_return_type = "RequestFate")]
    pub fn fate_of_exchange(&self, exchange: &str) -> Result<JsValue, JsError> {
        to_js(&self.reports.fate_of_exchange(exchange))
    }

    /// Returns the route of each request once. Every node has reported up to `reported_ms`.
    #[wasm_bindgen(js_name = takeRoutes, unchecked_return_type = "Route[]")]
    pub fn take_routes(&mut self, reported_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.reports.take_routes(reported_ms))
    }

    /// Returns the puts that every node which took part has recorded, oldest first.
    #[wasm_bindgen(js_name = recordedWrites, unchecked_return_type = "RecordedWrite[]")]
    pub fn recorded_writes(&self, reported_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.reports.recorded_writes(reported_ms))
    }

    /// Returns the copies of the nodes that have stored a write, once it has reached these.
    #[wasm_bindgen(js_name = copiesDuring, unchecked_return_type = "KeyCopies")]
    pub fn copies_during(&self, op: usize, reached: &[u32]) -> Result<JsValue, JsError> {
        let reached: Vec<NodeId> = reached.iter().copied().map(NodeId).collect();
        to_js(&self.reports.copies_during(op, &reached))
    }
}

fn key(name: &str) -> Key {
    Key::new(name.as_bytes())
}
