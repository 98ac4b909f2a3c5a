//! The observer of a live ring's page.

mod actors;
mod faults;
mod gossip;
mod keys;

use wasm_bindgen::prelude::*;

/// Takes the reports of real nodes, and answers the page's questions. Nodes are given by their
/// ids, and times by the page's clock.
#[wasm_bindgen]
#[derive(Default)]
pub struct RingObserver {
    faults: faults::State,
    gossip: gossip::State,
    reports: crate::observer::reports::ReportObserver,
}

#[wasm_bindgen]
impl RingObserver {
    #[wasm_bindgen(constructor)]
    pub fn new() -> RingObserver {
        RingObserver::default()
    }
}
