//! The simulator's queries about the ring's health.

use wasm_bindgen::prelude::*;

use super::Sim;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::version::Versioning;
use crate::inspect::{actions, gossip, health, requests};
use crate::wasm::to_js;

#[wasm_bindgen]
impl Sim {
    /// Records the ring's health from now on. Call it at time 0 to get the whole run's history.
    #[wasm_bindgen(js_name = monitorHealth)]
    pub fn monitor_health(&mut self) {
        self.timeline.monitor_health();
    }

    /// Returns the ring's status, and the number of keys in each state.
    #[wasm_bindgen(unchecked_return_type = "RingHealth")]
    pub fn health(&mut self) -> Result<JsValue, JsError> {
        // Only the count of discarded writes depends on the past.
        let may_have_discarded = self.world().counters().false_dominance > 0
            || self.world().setup().config.versioning == Versioning::LastWriteWins;
        match may_have_discarded {
            true => self.timeline.monitor_from_start(),
            false => self.timeline.monitor_health(),
        }
        to_js(&self.world().ring_health())
    }

    /// Returns the outcomes of all requests since the start of the run, or since `resetOutcomes`.
    #[wasm_bindgen(unchecked_return_type = "Outcomes")]
    pub fn outcomes(&mut self) -> Result<JsValue, JsError> {
        self.timeline.monitor_from_start();
        to_js(&self.world().health().outcomes())
    }

    /// Like `outcomes`, but a read is also stale if the versioning hides that, as in `healthReport`.
    #[wasm_bindgen(js_name = outcomesByHistory, unchecked_return_type = "Outcomes")]
    pub fn outcomes_by_history(&mut self) -> Result<JsValue, JsError> {
        self.timeline.monitor_from_start();
        to_js(&self.world().health().outcomes_by_history())
    }

    #[wasm_bindgen(js_name = resetOutcomes)]
    pub fn reset_outcomes(&mut self) {
        self.timeline.reset_outcomes();
    }

    /// Returns a few of the requests that have just finished.
    #[wasm_bindgen(js_name = requestSample, unchecked_return_type = "SampledRequest[]")]
    pub fn request_sample(&self) -> Result<JsValue, JsError> {
        to_js(&requests::sample(self.world()))
    }

    /// Returns the rounds of gossip that have reached their peers in the last `span_ms`.
    #[wasm_bindgen(js_name = gossipExchanges, unchecked_return_type = "GossipExchange[]")]
    pub fn gossip_exchanges(&self, span_ms: f64) -> Result<JsValue, JsError> {
        to_js(&gossip::exchanges(self.world(), span_ms))
    }

    /// Returns which running nodes know of the latest failures, restarts or joins.
    #[wasm_bindgen(js_name = newsSpread, unchecked_return_type = "NewsSpread | null")]
    pub fn news_spread(&self) -> Result<JsValue, JsError> {
        let actions = actions::actions(&self.timeline, self.world().now());
        to_js(&gossip::news_spread(self.world(), &actions))
    }

    /// Like `health`, with each key, the hints, the losses and the latest recovery.
    #[wasm_bindgen(js_name = healthReport, unchecked_return_type = "HealthReport")]
    pub fn health_report(&self) -> Result<JsValue, JsError> {
        to_js(&health::report(self.world()))
    }

    /// Returns the progress of the commands `fill` and `reads`.
    #[wasm_bindgen(unchecked_return_type = "Batches")]
    pub fn batches(&self) -> Result<JsValue, JsError> {
        to_js(&self.world().batches())
    }

    /// Returns the latest changes of these keys' copies that no write has made, oldest first.
    #[wasm_bindgen(js_name = copyChanges, unchecked_return_type = "CopyChange[]")]
    pub fn copy_changes(&self, keys: Vec<String>) -> Result<JsValue, JsError> {
        to_js(&self.world().copy_changes(&keys))
    }

    /// Returns when and how each node has last learned each kind of news about a node.
    #[wasm_bindgen(unchecked_return_type = "Learning[]")]
    pub fn learnings(&self, about: u32) -> Result<JsValue, JsError> {
        to_js(&self.world().learnings(NodeId(about)))
    }

    /// Returns about `count` samples of the given time. After a rewind they include the future.
    #[wasm_bindgen(js_name = healthSeries, unchecked_return_type = "HealthSeries")]
    pub fn health_series(&self, from_ms: f64, to_ms: f64, count: u32) -> Result<JsValue, JsError> {
        let [from, to] = [from_ms, to_ms].map(Instant::from_ms_f64);
        to_js(&self.timeline.health_series().between(from, to, count.into()))
    }
}
