//! Switches repair mechanisms off for a part of the time in which faults happen.

use serde_json::{Value, json};

use super::{FAULTS_UNTIL_MS, is, stream};

/// In every fifth run, switches some mechanisms off, and on again before the final `heal`.
pub(super) fn add_switches(seed: u64, script: &mut Vec<Value>) {
    let rng = &mut stream(seed, "switches");
    if !is(rng, 5) {
        return;
    }
    for mechanism in ["hinted_handoff", "read_repair", "anti_entropy"] {
        if is(rng, 3) {
            continue;
        }
        let off_ms = rng.below(FAULTS_UNTIL_MS / 2);
        let on_ms = off_ms + 1 + rng.below(FAULTS_UNTIL_MS - off_ms - 1);
        script.push(json!({ "at_ms": off_ms, "switch": { mechanism: false } }));
        script.push(json!({ "at_ms": on_ms, "switch": { mechanism: true } }));
    }
}
