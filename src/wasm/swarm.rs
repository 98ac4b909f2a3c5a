//! Experiments for the page: a module of its own, which nobody loads who does not ask for one.

use wasm_bindgen::prelude::*;

use crate::api;
use crate::base::time::Instant;
use crate::describe::notice::Told;
use crate::inspect::views;
use crate::sim::compare::{Pair, Parted};
use crate::sim::futures::Futures;
use crate::sim::growth::{CLIENTS_PER_MACHINE, measure};
use crate::sim::swarm::under::{self, Tried};
use crate::sim::world::World;
use crate::wasm::{said, to_js};

/// Runs the scenario's settings under the random faults of one seed.
#[wasm_bindgen(js_name = trySeed, unchecked_return_type = "Tried")]
pub fn try_seed(scenario: &str, seed: u32) -> Result<JsValue, JsError> {
    to_js(&tried_view(under::try_seed(scenario, u64::from(seed)).map_err(said)?))
}

/// The same run as a scenario.
#[wasm_bindgen(js_name = hostileScenario)]
pub fn hostile_scenario(scenario: &str, seed: u32) -> Result<String, JsError> {
    under::text(scenario, u64::from(seed)).map_err(said)
}

/// Measures the throughput of a ring, with clients in proportion to its size. Takes seconds.
#[wasm_bindgen(unchecked_return_type = "Growth")]
pub fn throughput(machines: u32) -> Result<JsValue, JsError> {
    let clients = machines.saturating_mul(CLIENTS_PER_MACHINE);
    to_js(&measure(machines, clients).map_err(said)?.view())
}

/// A run that stands at the moment from which on chance is drawn anew, and what is asked of each of
/// its futures.
#[wasm_bindgen]
pub struct Fork(Futures);

#[wasm_bindgen]
impl Fork {
    /// `ask` is a predicate as in a script. Throws what is wrong with it, or with the scenario.
    #[wasm_bindgen(constructor)]
    pub fn new(scenario: &str, ask: &str, from_ms: f64, at_ms: f64) -> Result<Fork, JsError> {
        let [from, at] = [from_ms, at_ms].map(Instant::from_ms_f64);
        Futures::new(scenario, ask, from, at).map(Fork).map_err(said)
    }

    /// Of so many futures from number `first` on: 1 where the predicate holds, 0 where it does not.
    pub fn holds(&self, first: u32, count: u32) -> Vec<u8> {
        (first..first.saturating_add(count)).map(|number| self.0.holds(number).into()).collect()
    }

    /// Returns the output of the `futures` command, given the futures in which the predicate holds.
    pub fn summary(&self, holding: &[u32], runs: u32, is_json: bool) -> String {
        self.0.summary(holding, runs, is_json)
    }
}

/// Runs two scenarios up to `to_ms` and finds their first difference.
#[wasm_bindgen(js_name = compareRuns, unchecked_return_type = "Comparison")]
pub fn compare_runs(one: &str, other: &str, to_ms: f64) -> Result<JsValue, JsError> {
    let Pair { worlds, parted } =
        Pair::new([one, other], Instant::from_ms_f64(to_ms)).map_err(said)?;
    let event = |(at, event): (Instant, Told)| api::UniqueEvent {
        at_ms: at.as_ms_f64(),
        text: event.text,
        node: event.node.map(|node| node.0),
    };
    let parted = parted.map(|Parted { at, only }| api::Divergence {
        at_ms: at.as_ms_f64(),
        only: only.map(|one| one.map(event)),
    });
    to_js(&api::Comparison { ends: worlds.each_ref().map(end), parted })
}

/// A key's view searches every node, so only this many are compared.
const COMPARED_KEYS_MAX: usize = 50;

fn end(world: &World) -> api::RunEnd {
    let ops: Vec<_> = world.ops().iter().rev().map(|op| views::op(world, op)).collect();
    let mut keys: Vec<String> = ops.iter().map(|op| op.key.clone()).collect();
    keys.sort();
    keys.dedup();
    keys.truncate(COMPARED_KEYS_MAX);
    api::RunEnd { ops, keys: keys.iter().map(|key| views::key(world, key)).collect() }
}

fn tried_view(tried: Tried) -> api::Tried {
    api::Tried {
        seed: tried.seed,
        events: tried.events,
        asked: tried.asked,
        refused: tried.refused,
        unanswered: tried.unanswered,
        first: tried.first.map(|(op, at)| api::FailedOp { op, at_ms: at.as_ms_f64() }),
        broken: tried.broken.map(|(broken, at)| api::FailedCheck {
            check: broken.check,
            why: broken.why,
            at_ms: at.as_ms_f64(),
        }),
    }
}
