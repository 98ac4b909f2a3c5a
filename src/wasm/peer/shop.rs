//! The load balancers of a live ring's shop, which it shares with the simulated one.

use wasm_bindgen::prelude::*;

use crate::balancer::{Candidate, Pools, pick};
use crate::base::id::NodeId;
use crate::base::rng::{Probability, Rng};
use crate::wasm::said;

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
