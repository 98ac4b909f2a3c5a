//! The methods of [`Peer`] behind the observer protocol.

use wasm_bindgen::prelude::*;

use super::Peer;
use crate::base::blob::Key;
use crate::inspect::observer::{Query, describe_packet, dot_of, newest, watch};
use crate::inspect::peer::PeerView;
use crate::wasm::{clock, said, to_js};
use crate::wire;

#[wasm_bindgen]
impl Peer {
    /// Records the node's events, and every change of `key`, for the next five seconds.
    pub fn watch(&mut self, key: Option<String>) {
        watch(&mut self.host, clock::now().monotonic, key.as_deref());
    }

    /// Returns the node's state, and its recorded events from an id on. The view is left out if it
    /// has this digest.
    #[wasm_bindgen(unchecked_return_type = "NodeReport")]
    pub fn report(
        &self,
        key: Option<String>,
        from_event: f64,
        view_digest: &str,
    ) -> Result<JsValue, JsError> {
        let query = Query { key: key.as_deref(), from_event: from_event as u64, view_digest };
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
    ) -> Result<JsValue, JsError> {
        to_js(&self.host.follow_gossip(
            clock::now().monotonic,
            about,
            from_event as u64,
            has_tables,
        ))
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
        let context = wire::context_from_text(context, &Key::new(key)).map_err(said)?;
        to_js(&PeerView::new(&self.host).receipt(request as u64, &context.clock))
    }
}

/// Returns the stamps of the reported versions that no other of them supersedes.
#[wasm_bindgen(js_name = newestVersions)]
pub fn newest_versions(stamps: Vec<String>) -> Vec<String> {
    newest(&stamps)
}

/// Returns the node and the counter of a reported version's dot. It is empty unless the ring uses
/// dotted version vectors.
#[wasm_bindgen(js_name = dotOf)]
pub fn dot(stamp: &str) -> Vec<f64> {
    dot_of(stamp).map_or(Vec::new(), |dot| vec![dot.actor.node.0.into(), dot.counter as f64])
}

/// Returns a key's MD5 hash in hex.
#[wasm_bindgen(js_name = keyHash)]
pub fn key_hash(key: &str) -> String {
    format!("{:032x}", Key::new(key.as_bytes()).position().0)
}
