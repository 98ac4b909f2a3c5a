//! The methods of [`Peer`] behind the observer protocol.

use wasm_bindgen::prelude::*;

use super::Peer;
use crate::base::blob::Key;
use crate::gossip_log::Detail;
use crate::inspect::observer::{Query, describe_packet, named_keys, newest};
use crate::inspect::peer::PeerView;
use crate::wasm::{clock, said, to_js};
use crate::wire;

#[wasm_bindgen]
impl Peer {
    /// Records the node's events, and every change of these keys, for the next five seconds.
    pub fn watch(&mut self, keys: Vec<String>) {
        self.host.watch(clock::now().monotonic, &named_keys(&keys));
    }

    /// Tells observers what the sender of the latest request calls it and its client.
    #[wasm_bindgen(js_name = labelRequest)]
    pub fn label_request(&mut self, number: f64, client: Option<String>, tag: Option<u32>) {
        self.host.label_request(number as u64, client, tag);
    }

    /// Returns the page of the node's own keys that follows a cursor. The first has an empty one.
    #[wasm_bindgen(js_name = keyPage, unchecked_return_type = "KeyPage")]
    pub fn key_page(&self, cursor: &str) -> Result<JsValue, JsError> {
        let page = PeerView::new(&self.host).key_page(cursor);
        to_js(&page.ok_or_else(|| said("page: allowed the cursor of a page, or an empty string"))?)
    }

    /// Returns the node's state, and its recorded events from an id on. The view is left out if it
    /// has this digest.
    #[wasm_bindgen(unchecked_return_type = "NodeReport")]
    pub fn report(
        &self,
        keys: Vec<String>,
        from_event: f64,
        view_digest: &str,
    ) -> Result<JsValue, JsError> {
        let query = Query { keys: &named_keys(&keys), from_event: from_event as u64, view_digest };
        to_js(&PeerView::new(&self.host).report(clock::now().monotonic, &query))
    }

    /// Returns what the node has learned about the others, from an event on. It records the
    /// heartbeats of `about` for the next five seconds.
    #[wasm_bindgen(js_name = followGossip, unchecked_return_type = "GossipReport")]
    pub fn follow_gossip(
        &mut self,
        about: &[u32],
        from_event: f64,
        has_tables: bool,
        has_exchanges: bool,
    ) -> Result<JsValue, JsError> {
        let detail = match (has_tables, has_exchanges) {
            (true, _) => Detail::Tables,
            (false, true) => Detail::Exchanges,
            (false, false) => Detail::Events,
        };
        to_js(&self.host.follow_gossip(clock::now().monotonic, about, from_event as u64, detail))
    }

    /// Describes the messages of requests and handoffs in a packet. Background work has none.
    #[wasm_bindgen(unchecked_return_type = "PacketMessage[]")]
    pub fn describe(packet: &[u8]) -> Result<JsValue, JsError> {
        to_js(&describe_packet(packet))
    }

    /// Returns the settings that all nodes of the ring must share.
    #[wasm_bindgen(unchecked_return_type = "RingSettings")]
    pub fn settings(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).settings())
    }

    /// Describes a write that has just succeeded, given its number, its key and its new context.
    #[wasm_bindgen(unchecked_return_type = "Receipt")]
    pub fn receipt(&self, request: f64, key: &[u8], context: &str) -> Result<JsValue, JsError> {
        let context = wire::context_from_text(context, &Key::new(key), None).map_err(said)?;
        to_js(&PeerView::new(&self.host).receipt(request as u64, &context.clock))
    }
}

/// Returns the stamps of the reported versions that no other of them supersedes.
#[wasm_bindgen(js_name = newestVersions)]
pub fn newest_versions(stamps: Vec<String>) -> Vec<String> {
    newest(&stamps)
}

/// Returns a key's MD5 hash in hex.
#[wasm_bindgen(js_name = keyHash)]
pub fn key_hash(key: &str) -> String {
    format!("{:032x}", Key::new(key.as_bytes()).position().0)
}
