//! The methods of [`Peer`] that concern zones.

use wasm_bindgen::prelude::*;

use super::Peer;
use crate::base::id::NodeId;
use crate::data::view::Home;
use crate::host::founders::Founder;
use crate::protocol::message::Passes;
use crate::wasm::to_js;

/// What a node has changed of one partition's replicas, and what it knew then.
#[derive(serde::Serialize)]
struct Pass<'p> {
    /// The end of the partition's range, rounded.
    partition: f64,
    before: &'p [Home],
    after: &'p [Home],
    targets: &'p [NodeId],
    lost: &'p [NodeId],
}

#[wasm_bindgen]
impl Peer {
    /// Names the members of the ring as they were before this node lost its disk, and their zones
    /// in the same order. If none of them knows the ring any more, the node founds it again.
    #[wasm_bindgen(js_name = setFormerMembers)]
    pub fn set_former_members(&mut self, names: Vec<String>, zones: Option<Vec<String>>) {
        self.host.set_former_members(paired(names, zones.unwrap_or_default()));
    }

    /// Says why the ring refuses or ignores the zone that this node was started with.
    #[wasm_bindgen(js_name = zoneError)]
    pub fn zone_error(&self) -> Option<String> {
        self.host.zone_error()
    }

    /// Returns the zone with which the node was started, or an empty name.
    #[wasm_bindgen(js_name = givenZone)]
    pub fn given_zone(&self) -> String {
        self.host.given_zone().into()
    }

    /// Returns the replicas that the node has passed on since the last call, for tests.
    #[wasm_bindgen(js_name = takePasses, skip_typescript)]
    pub fn take_passes(&mut self) -> Result<JsValue, JsError> {
        let changes = self.host.take_passes();
        let passes = changes.iter().flat_map(|Passes { before, after, lost }| {
            before.ring().partitions().map(|partition| Pass {
                partition: before.ring().range(partition).end as f64,
                before: before.places(partition),
                after: after.places(partition),
                targets: before.ring().targets(partition),
                lost,
            })
        });
        to_js(&passes.filter(|pass| pass.before != pass.after).collect::<Vec<_>>())
    }

    /// Whether this node's hello says that the ring has zones.
    #[wasm_bindgen(js_name = claimsZones)]
    pub fn claims_zones(&self) -> bool {
        self.host.claims_zones()
    }

    /// Passes on what a rejection says about the ring's zones. Returns whether this node was unsure
    /// of them, and so believes it.
    #[wasm_bindgen(js_name = expectZones)]
    pub fn expect_zones(&mut self, has_zones: bool) -> bool {
        self.host.expect_zones(has_zones)
    }

    /// Returns the nodes whose links must close, because they were greeted as nodes without zones,
    /// and the ring has turned out to have zones.
    #[wasm_bindgen(js_name = takeUnzonedLinks)]
    pub fn take_unzoned_links(&mut self) -> Vec<u32> {
        self.host.take_unzoned_links().into_iter().map(|node| node.0).collect()
    }
}

/// Pairs names with zones. A name beyond the list of zones has none.
pub(super) fn paired(names: Vec<String>, zones: Vec<String>) -> Vec<Founder> {
    let mut zones = zones.into_iter();
    names.into_iter().map(|name| Founder { name, zone: zones.next().unwrap_or_default() }).collect()
}
