//! Gives a script's faults the inputs that a real host would add.

use serde_json::Value;

use super::{is, stream};

/// Makes some full disks read-only or reported, and some reconnected nodes greet each other.
pub(super) fn add_host_inputs(seed: u64, script: &mut [Value]) {
    let rng = &mut stream(seed, "host inputs");
    for entry in script {
        if let Some(disk) = entry.get_mut("disk").filter(|disk| disk["is"] == "full") {
            disk["read_only"] = is(rng, 2).into();
            disk["reported"] = is(rng, 2).into();
        } else if let Some(reconnect) = entry.get_mut("reconnect") {
            reconnect["greet"] = is(rng, 2).into();
        }
    }
}
