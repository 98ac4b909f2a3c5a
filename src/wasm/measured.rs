//! What experiments measure, for the page: in the module of experiments, which few load.

use wasm_bindgen::prelude::*;

use crate::api;
use crate::base::time::Span;
use crate::sim::experiment::compared::{self, Compared};
use crate::sim::experiment::gossip;
use crate::sim::experiment::staleness::wars::{Model, percentile};
use crate::sim::experiment::staleness::{Case, Environment, N_MAX};
use crate::wasm::{said, to_js};

/// Measures one part of a figure of the paper. Returns no points past the last part.
#[wasm_bindgen(unchecked_return_type = "PaperPoint[]")]
pub fn compared(name: &str, part: u32) -> Result<JsValue, JsError> {
    to_js(&compared::part(name, part as usize).iter().map(Compared::view).collect::<Vec<_>>())
}

fn case(network: &str, n: u32, r: u32, w: u32) -> Result<Case, JsError> {
    let environment = Environment::named(network).ok_or_else(|| said("no such network"))?;
    if !(1..=N_MAX).contains(&n) || !(1..=n).contains(&r) || !(1..=n).contains(&w) {
        return Err(said("N must be 1 to 13, and R and W must be 1 to N"));
    }
    Ok(Case { environment, n, r, w })
}

/// Runs `puts` writes, each followed by a delayed read.
#[wasm_bindgen(unchecked_return_type = "StalePlayed")]
pub fn staleness(
    network: &str,
    n: u32,
    r: u32,
    w: u32,
    puts: u32,
    seed: u32,
) -> Result<JsValue, JsError> {
    let case = case(network, n, r, w)?;
    let played = case.play(&case.environment.moments(), puts, seed);
    let ms = |times: &[Span]| times.iter().map(|time| time.as_ms_f64()).collect();
    let (get_ms, put_ms) = (ms(&played.get_times), ms(&played.put_times));
    to_js(&api::StalePlayed { gets: played.gets, get_ms, put_ms })
}

/// A scenario in which a get so long after the answer to a put misses it; nothing where none was
/// found.
#[wasm_bindgen(js_name = staleRun)]
pub fn stale_run(
    network: &str,
    n: u32,
    r: u32,
    w: u32,
    after_ms: f64,
) -> Result<Option<String>, JsError> {
    Ok(case(network, n, r, w)?.example(Span::from_ms_f64(after_ms)))
}

/// Predicts the same measurements with the WARS model.
#[wasm_bindgen(js_name = stalenessModel, unchecked_return_type = "StaleModel")]
pub fn staleness_model(
    network: &str,
    n: u32,
    r: u32,
    w: u32,
    trials: u32,
) -> Result<JsValue, JsError> {
    let case = case(network, n, r, w)?;
    let model = Model::of(&case, trials);
    let step = case.environment.step;
    let last = 4 * (case.environment.moments().len() as u64 - 1);
    let rare = |times: &[Span]| percentile(times, 999).as_ms_f64();
    to_js(&api::StaleModel {
        step_ms: step.as_ms_f64(),
        stale: (0..=last).map(|at| model.stale(Span(at * step.0 / 4))).collect(),
        figures: api::StaleFigures {
            get_p999_ms: rare(&model.get_times),
            put_p999_ms: rare(&model.put_times),
            fresh_after_ms: rare(&model.fresh_after),
        },
        published: case.published().map(|published| published.view()),
    })
}

/// Of so many heartbeats in a ring of so many nodes: the rounds of gossip until everybody has each.
#[wasm_bindgen]
pub fn gossip(nodes: u32, news: u32, seed: u32) -> Vec<u32> {
    gossip::rounds(nodes.clamp(2, 10_000), news, seed)
}

/// The mean of the same by a model without messages.
#[wasm_bindgen(js_name = gossipModel)]
pub fn gossip_model(nodes: u32) -> f64 {
    gossip::model_mean(nodes.clamp(2, 10_000))
}
