//! What the shop of a live ring shares with the simulated one: incidents, load balancers, and
//! the count of the changes that a sloppy quorum has saved.

use wasm_bindgen::prelude::*;

use crate::api::actions::RunAction;
use crate::balancer::{Candidate, Pools, pick};
use crate::base::id::NodeId;
use crate::base::rng::{Probability, Rng};
use crate::incidents;
use crate::outcomes::saved::{Change, SavedChanges};
use crate::wasm::{said, to_js};

/// Returns the incidents of some actions, which must be in the order of time.
#[wasm_bindgen(js_name = incidentsOf, unchecked_return_type = "Incident[]")]
pub fn incidents_of(
    #[wasm_bindgen(unchecked_param_type = "readonly RunAction[]")] actions: JsValue,
) -> Result<JsValue, JsError> {
    let actions: Vec<RunAction> = serde_wasm_bindgen::from_value(actions).map_err(said)?;
    to_js(&incidents::of(&actions))
}

#[wasm_bindgen]
#[derive(Default)]
pub struct SavedChangeCount(SavedChanges);

#[wasm_bindgen]
impl SavedChangeCount {
    #[wasm_bindgen(constructor)]
    pub fn new() -> SavedChangeCount {
        SavedChangeCount::default()
    }

    pub fn count(&self) -> Option<u32> {
        self.0.count()
    }

    /// Takes in an accepted change. `reach` has a row for each replica of the cart, and a last one
    /// for the node at which the change arrived. A row says which replicas respond to its node.
    #[wasm_bindgen(js_name = onAccepted)]
    pub fn on_accepted(
        &mut self,
        r: usize,
        w: usize,
        #[wasm_bindgen(unchecked_param_type = "(boolean | undefined)[][]")] reach: JsValue,
    ) -> Result<(), JsError> {
        let reach: Vec<Vec<Option<bool>>> = serde_wasm_bindgen::from_value(reach).map_err(said)?;
        let via = NodeId(reach.len().saturating_sub(1) as u32);
        let replicas = Vec::from_iter((0..via.0).map(NodeId));
        let reaches = |from: NodeId, to: NodeId| *reach[from.index()].get(to.index())?;
        let change = Change { via, replicas: &replicas, r, w, reaches: &reaches };
        self.0.add(change.is_refused_by_strict_quorum());
        Ok(())
    }

    /// Takes in an accepted change whose replicas are unknown.
    #[wasm_bindgen(js_name = onUnknown)]
    pub fn on_unknown(&mut self) {
        self.0.add(None);
    }
}

#[derive(serde::Deserialize)]
struct Member {
    zone: String,
    is_ready: bool,
    /// Its side of a network partition, unless it reaches both.
    side: Option<u8>,
}

/// Returns the index of the member that a visit to a cart uses, unless no member is ready. The
/// share `away` of all visits goes through another zone than the cart's own. Carts take turns
/// among the zones `homes`, or else among all.
#[wasm_bindgen(js_name = nodeForVisit)]
pub fn node_for_visit(
    #[wasm_bindgen(
        unchecked_param_type = "{ zone: string; is_ready: boolean; side: number | null }[]"
    )]
    members: JsValue,
    cart: u32,
    away: f64,
    seed: u32,
    homes: Option<Vec<String>>,
) -> Result<Option<u32>, JsError> {
    let members: Vec<Member> = serde_wasm_bindgen::from_value(members).map_err(said)?;
    // A placeholder keeps each home in its place, even after its last node has left.
    let homes = homes.unwrap_or_default();
    let places = homes.iter().map(|zone| Candidate {
        zone,
        is_founder: true,
        is_member: false,
        is_ready: false,
    });
    let nodes =
        Vec::from_iter(places.chain(members.iter().map(|Member { zone, is_ready, .. }| {
            Candidate { zone, is_founder: homes.is_empty(), is_member: true, is_ready: *is_ready }
        })));
    let side = |node: NodeId| members[node.index() - homes.len()].side;
    let is_cut = |one, other| side(one).zip(side(other)).is_some_and(|(a, b)| a != b);
    let (pools, rng) = (Pools::new(&nodes, &is_cut), &mut Rng::from_u64(seed.into()));
    let pool = pools.for_visit(cart, rng.chance(Probability::from_f64(away)), rng);
    Ok(pick(pool.iter(), rng).map(|node| node.0 - homes.len() as u32))
}
