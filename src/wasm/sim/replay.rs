//! Replays of parts of a run, from which the page makes its stories.

use std::cell::RefCell;

use wasm_bindgen::prelude::*;

use super::Sim;
use crate::base::blob::Key;
use crate::base::time::Instant;
use crate::observer::gossip::Subject;
use crate::sim::world::replay::{
    self, ExampleSearch, GossipRecorder, KeyRecorder, Recorder, RecoveryRecorder, Wanted,
};
use crate::wasm::to_js;

/// It has its own copy of the run, so neither affects the other.
#[wasm_bindgen]
pub struct Replay(RefCell<replay::Replay>);

#[wasm_bindgen]
impl Replay {
    /// Runs at most `max_events`. Returns whether it has reached `to_ms`, or has its result.
    pub fn advance(&mut self, to_ms: f64, max_events: u32) -> bool {
        self.0.get_mut().advance(Instant::from_ms_f64(to_ms), max_events.into())
    }

    /// Skips what an earlier replay has already run. Call it before the first `advance`.
    pub fn reuse(&mut self, earlier: &mut Replay) {
        self.0.get_mut().reuse(earlier.0.get_mut());
    }

    pub fn now(&self) -> f64 {
        self.0.borrow().now().as_ms_f64()
    }

    /// A trace of gossip has only what is new since the last call.
    #[wasm_bindgen(
        unchecked_return_type = "Example | KeyTrace | RecoveryTrace | GossipTrace | null"
    )]
    pub fn result(&self) -> Result<JsValue, JsError> {
        match self.0.borrow_mut().recorder() {
            Recorder::Example(search) => to_js(&search.found),
            Recorder::Key(recorder) => to_js(&recorder.trace()),
            Recorder::Gossip(recorder) => to_js(&recorder.take()),
            Recorder::Recovery(recorder) => to_js(&recorder.trace),
        }
    }
}

#[wasm_bindgen]
impl Sim {
    /// Returns an independent copy of the run, which rewinds quickly as far as `from_ms`. A command
    /// there keeps the script's later entries.
    pub fn fork(&self, from_ms: f64) -> Sim {
        let timeline = self.timeline.fork(Instant::from_ms_f64(from_ms));
        Sim { timeline, frame: Vec::new(), since: self.since.clone() }
    }

    /// Searches for the request that raised a count to `ordinal`, by default for the latest.
    #[wasm_bindgen(js_name = findExample)]
    pub fn find_example(
        &self,
        count: &str,
        ordinal: Option<u32>,
        is_by_versioning: bool,
    ) -> Option<Replay> {
        let wanted = Wanted::named(count, is_by_versioning)?;
        self.timeline.find_example(wanted, ordinal).map(RefCell::new).map(Replay)
    }

    /// Searches for the first write from a time on that a fault affects. With `lacks_quorum`, it
    /// reaches fewer than W replicas. With `is_plain`, its value is not empty, and its key has no
    /// hint yet.
    #[wasm_bindgen(js_name = findWrite)]
    pub fn find_write(&self, from_ms: f64, lacks_quorum: bool, is_plain: bool) -> Replay {
        let search = ExampleSearch::of_affected_write(lacks_quorum, is_plain);
        self.replay(from_ms, Recorder::Example(search))
    }

    #[wasm_bindgen(js_name = traceKey)]
    pub fn trace_key(&self, key: &str, from_ms: f64) -> Replay {
        let versioning = self.world().setup().config.versioning;
        let recorder = KeyRecorder::new(Key::new(key.as_bytes()), versioning);
        self.replay(from_ms, Recorder::Key(Box::new(recorder)))
    }

    #[wasm_bindgen(js_name = traceRecovery)]
    pub fn trace_recovery(&self, from_ms: f64) -> Replay {
        self.replay(from_ms, Recorder::Recovery(RecoveryRecorder::starting(from_ms)))
    }

    /// Records what the nodes learn about one of them. With a key, it also records their opinions
    /// of that node, which must have failed by `from_ms`.
    #[wasm_bindgen(js_name = traceGossip)]
    pub fn trace_gossip(&self, about: u32, from_ms: f64, key: Option<String>) -> Replay {
        let subject = Subject { node: about, failed_ms: from_ms, key };
        self.replay(from_ms, Recorder::Gossip(GossipRecorder::new(self.world(), subject)))
    }

    fn replay(&self, from_ms: f64, recorder: Recorder) -> Replay {
        Replay(RefCell::new(self.timeline.replay(Instant::from_ms_f64(from_ms), recorder)))
    }
}
