//! Tables of the paper and of others, made anew by the product's own code. One file each.

pub mod compared;
pub mod coordination;
pub mod divergence;
pub mod endurance;
pub mod gossip;
pub mod memory;
pub mod partitioning;
pub mod runner;
pub mod staleness;
pub mod throughput;
pub mod write_buffer;

use crate::settings::json::Json;

/// What an experiment came to.
pub struct Table {
    pub json: Json,
    /// The same for people, with what it shows.
    pub text: String,
}

impl Table {
    /// Returns what the command prints: one line of JSON, or the text.
    pub fn output(self, is_json: bool) -> String {
        if !is_json {
            return self.text;
        }
        serde_json::to_string(&self.json).expect("it has text for keys and finite numbers") + "\n"
    }
}
