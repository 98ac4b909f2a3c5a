//! L5: the observer. It takes the nodes' events and reports from either engine, and answers what
//! has happened.
//!
//! ```text
//!   a simulated node ──▶ sim::world::replay ─────────────────┐
//!                                                            ├──▶ key, request
//!   a real node ──▶ host::trace ──▶ its report ──▶ reports ──┘
//! ```

pub mod event;
pub mod faults;
pub mod gossip;
pub mod key;
pub mod news;
pub mod reports;
pub mod request;
mod steps;
pub mod versions;
