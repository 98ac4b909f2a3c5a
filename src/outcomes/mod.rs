//! L4: counts what clients get for their requests. The simulator and the live ring share it.

pub mod cart_history;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub mod ledger;
pub mod saved;
pub mod sides;
pub mod tally;
pub mod trend;
