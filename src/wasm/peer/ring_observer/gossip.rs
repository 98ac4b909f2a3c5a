//! The questions of [`RingObserver`] about gossip.

use serde_wasm_bindgen::from_value;
use wasm_bindgen::prelude::*;

use super::RingObserver;
use crate::observer::gossip::Subject;
use crate::observer::gossip::live::{LiveGossip, Poll};
use crate::wasm::{said, to_js};

pub(super) type State = LiveGossip;

#[wasm_bindgen]
impl RingObserver {
    /// Returns the question about gossip for a node's next poll.
    #[wasm_bindgen(js_name = gossipQuery, unchecked_return_type = "GossipQuery | null")]
    pub fn gossip_query(&self, node: u32, now_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.gossip.query(node, now_ms))
    }

    /// Takes the answer to that question, with the incarnation and the time of the node.
    #[wasm_bindgen(js_name = onGossip)]
    pub fn on_gossip(
        &mut self,
        node: u32,
        #[wasm_bindgen(unchecked_param_type = "GossipReport")] report: JsValue,
        incarnation: f64,
        node_ms: f64,
        asked_ms: f64,
        now_ms: f64,
    ) -> Result<(), JsError> {
        let poll = Poll { incarnation, node_ms, asked_ms, now_ms };
        self.gossip.on_report(node, from_value(report).map_err(said)?, &poll);
        Ok(())
    }

    #[wasm_bindgen(js_name = onGossipFaults)]
    pub fn on_gossip_faults(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "GossipFaults")] faults: JsValue,
    ) -> Result<(), JsError> {
        self.gossip.on_faults(from_value(faults).map_err(said)?);
        Ok(())
    }

    /// Lets the nodes record this one's heartbeats for a while, so that its failure can be replayed.
    #[wasm_bindgen(js_name = watchHeartbeats)]
    pub fn watch_heartbeats(&mut self, about: u32, now_ms: f64) {
        self.gossip.watch(about, now_ms);
    }

    #[wasm_bindgen(js_name = hasHeartbeats)]
    pub fn has_heartbeats(&self, about: u32) -> bool {
        self.gossip.has_watched(about)
    }

    /// Chooses the node whose record `readGossip` returns, or none.
    #[wasm_bindgen(js_name = followGossip)]
    pub fn follow_gossip(
        &mut self,
        about: Option<u32>,
        #[wasm_bindgen(unchecked_param_type = "GossipFaults[]")] faults: JsValue,
        now_ms: f64,
    ) -> Result<(), JsError> {
        self.gossip.follow(about, from_value(faults).map_err(said)?, now_ms);
        Ok(())
    }

    #[wasm_bindgen(js_name = readGossip, unchecked_return_type = "GossipTrace")]
    pub fn read_gossip(&mut self, running: &[u32], now_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.gossip.read(running, now_ms))
    }

    /// Lets each poll ask for the tables that `opinions` and `exchanges` need.
    #[wasm_bindgen(js_name = askForGossipTables)]
    pub fn ask_for_gossip_tables(&mut self, is_wanted: bool) {
        self.gossip.wants_tables = is_wanted;
    }

    /// Lets each poll ask for what `newsSpread` needs, and some polls for the latest exchanges.
    #[wasm_bindgen(js_name = askForNews)]
    pub fn ask_for_news(&mut self, is_wanted: bool, has_exchanges: bool) {
        self.gossip.wants_news = is_wanted;
        self.gossip.wants_sample = is_wanted && has_exchanges;
    }

    /// Returns which running members know of the latest failures, restarts or joins. It gives them
    /// by their indices.
    #[wasm_bindgen(js_name = newsSpread, unchecked_return_type = "NewsSpread | null")]
    pub fn news_spread(&self, now_ms: f64) -> Result<JsValue, JsError> {
        to_js(&self.gossip.news_spread(&self.faults.faults, now_ms))
    }

    /// Returns what the running nodes think of one that has failed, and who has delivered `key` to it.
    #[wasm_bindgen(unchecked_return_type = "NodeOpinion[]")]
    pub fn opinions(
        &self,
        node: u32,
        failed_ms: f64,
        key: String,
        running: &[u32],
    ) -> Result<JsValue, JsError> {
        to_js(&self.gossip.opinions(&Subject { node, failed_ms, key: Some(key) }, running))
    }

    #[wasm_bindgen(unchecked_return_type = "GossipExchange[]")]
    pub fn exchanges(&self, running: &[u32]) -> Result<JsValue, JsError> {
        to_js(&self.gossip.observer.exchanges(running))
    }

    #[wasm_bindgen(js_name = gossipRules, unchecked_return_type = "GossipRules | null")]
    pub fn gossip_rules(&self) -> Result<JsValue, JsError> {
        to_js(&self.gossip.observer.rules)
    }
}
