//! L6: one node under wall-clock time, between a transport and a journal.
//!
//! ```text
//!   packets ──▶ ┌────────────── Host ─────────────┐ ──▶ packets   (may be lost, doubled, late)
//!   clients ──▶ │ wire ─▶ Node::handle ─▶ Commit  │ ──▶ replies
//!      time ──▶ └──────────────────┬──────────────┘ ──▶ next wake-up
//!                                  ▼
//!                      journal: load, append, durable
//! ```
//!
//! It does no input and output of its own: a driver feeds it and fetches what it wants done, so the
//! same host lives in a tab's worker, a Durable Object, Deno, Node and the tests.
//!
//! Deliberately absent: sockets, files, threads, a clock.

mod changes;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod check;
mod commit;
pub(crate) mod founders;
mod keeping;
mod live;
mod read_only;
mod scan;
mod start;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(crate) mod trace;

pub use commit::{Append, Leaving, packed};
pub use live::conflicts::Conflict;
pub use live::removal::RemovalError;
pub use live::requests::FailureCause;
pub use live::{Counts, Host, Refused};
pub use scan::{PAGE_KEYS_MAX, Page, ScanError, ScanQuery};
pub use start::{BadStart, Founding, Start};
