//! The methods of [`Peer`] behind the operator's commands.

use wasm_bindgen::prelude::*;

use super::Peer;
use super::zones::paired;
use crate::api::observer::RemovalResult;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::host::ScanQuery;
use crate::inspect::peer::PeerView;
use crate::wasm::{clock, said, to_js};

#[wasm_bindgen]
impl Peer {
    /// Returns the ring's settings and members, and whether this node can serve.
    #[wasm_bindgen(unchecked_return_type = "RingStatus")]
    pub fn status(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).status())
    }

    /// Returns the settings and the state that `status` lacks.
    #[wasm_bindgen(js_name = statusDetails, unchecked_return_type = "StatusDetails")]
    pub fn status_details(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).status_details())
    }

    /// Returns the full nodes and the refused keys of the whole ring.
    #[wasm_bindgen(unchecked_return_type = "RingRefusals")]
    pub fn refusals(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).refusals())
    }

    /// Returns a number that changes whenever the result of `refusals` does.
    #[wasm_bindgen(js_name = refusalRevision)]
    pub fn refusal_revision(&self) -> u32 {
        self.host.refusal_revision()
    }

    /// Sets the most siblings of a key, and the most records and hints of the node, for tests.
    #[wasm_bindgen(js_name = setLimits, skip_typescript)]
    pub fn set_limits(&mut self, siblings: usize, records: usize, hints: usize) {
        self.host.set_limits(clock::now(), siblings, records, hints);
    }

    /// Returns whether the node knows of a ring, even if it is not a member.
    #[wasm_bindgen(js_name = hasRing)]
    pub fn has_ring(&self) -> bool {
        self.host.has_ring()
    }

    /// Founds a ring with these first members and their zones, or alone if there are none. Does
    /// nothing if the node has a ring.
    pub fn found(&mut self, names: Vec<String>, zones: Option<Vec<String>>) -> Result<(), JsError> {
        let founders = paired(names, zones.unwrap_or_default());
        self.host.found(clock::now(), &founders).map_err(said)
    }

    /// Returns the replicas of a key.
    #[wasm_bindgen(js_name = replicasOf)]
    pub fn replicas_of(&self, key: &[u8]) -> Vec<u32> {
        self.host.replicas_of(&Key::new(key)).iter().map(|node| node.0).collect()
    }

    /// Returns the nodes that cannot connect to this one.
    #[wasm_bindgen(unchecked_return_type = "Conflict[]")]
    pub fn conflicts(&self) -> Result<JsValue, JsError> {
        to_js(&PeerView::new(&self.host).conflicts())
    }

    /// Returns why replicas refuse a pending write, or one whose failure the last `pump` delivered.
    #[wasm_bindgen(js_name = writeRefusal, unchecked_return_type = "WriteRefusal | null")]
    pub fn write_refusal(&mut self, request: f64) -> Result<JsValue, JsError> {
        self.host.explain_pending_write(request as u64);
        to_js(&PeerView::new(&self.host).write_refusal(request as u64))
    }

    /// Returns why not even `leave` can remove this member.
    #[wasm_bindgen(js_name = checkRemoval)]
    pub fn check_removal(&self, node: u32) -> Option<String> {
        let error = self.host.check_removal(NodeId(node)).err()?;
        Some(PeerView::new(&self.host).removal_error(error))
    }

    /// Returns whether it is still open what `leave` of this member gives up.
    #[wasm_bindgen(js_name = isForcing)]
    pub fn is_forcing(&self, node: u32) -> bool {
        self.host.is_forcing(NodeId(node))
    }

    /// Returns what a forced removal through any node has given up, once for each.
    #[wasm_bindgen(js_name = nextAbandoned, unchecked_return_type = "Abandoned | null")]
    pub fn next_abandoned(&mut self) -> Result<JsValue, JsError> {
        match self.host.next_abandoned() {
            Some(abandoned) => to_js(&PeerView::new(&self.host).abandoned(&abandoned)),
            None => Ok(JsValue::NULL),
        }
    }

    /// Begins to list up to `limit` keys of the whole ring after a key. Returns the id under which
    /// `nextPage` delivers them. `connected` are the nodes to which this one has a link.
    pub fn scan(
        &mut self,
        after: Option<Vec<u8>>,
        limit: u32,
        allow_down: bool,
        connected: &[u32],
    ) -> Result<u32, JsError> {
        let after = after.as_deref().map(Key::new);
        let connected = connected.iter().copied().map(NodeId).collect();
        let query = ScanQuery { after, limit, allow_down, connected };
        let id = self.host.scan(clock::now(), query);
        id.map_err(|error| said(PeerView::new(&self.host).scan_error(&error)))
    }

    /// Begins to remove a member, if that is safe. `nextRemovalResult` delivers the result.
    pub fn remove(&mut self, node: u32) -> Result<(), JsError> {
        let begun = self.host.remove(clock::now(), NodeId(node));
        begun.map_err(|error| said(PeerView::new(&self.host).removal_error(error)))
    }

    /// Returns the result of a removal that has been decided.
    #[wasm_bindgen(js_name = nextRemovalResult, unchecked_return_type = "RemovalResult | null")]
    pub fn next_removal_result(&mut self) -> Result<JsValue, JsError> {
        to_js(&self.host.next_removal(clock::now()).map(|(node, result)| RemovalResult {
            node: node.0,
            refusal: result.err().map(|error| PeerView::new(&self.host).removal_error(error)),
        }))
    }

    /// Returns the result of a scan that has finished.
    #[wasm_bindgen(js_name = nextPage, unchecked_return_type = "ScanPage | null")]
    pub fn next_page(&mut self) -> Result<JsValue, JsError> {
        match self.host.next_page(clock::now()) {
            Some((id, result)) => to_js(&PeerView::new(&self.host).scan_page(id, &result)),
            None => Ok(JsValue::NULL),
        }
    }
}
