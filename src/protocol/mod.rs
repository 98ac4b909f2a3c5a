//! L2: the machines of the protocol, each small and pure. They decide; [`crate::node`] acts.
//!
//! Within this layer a machine knows only [`message`] and [`config`], never another machine.

pub mod admission;
pub mod antientropy;
pub mod client;
pub mod config;
pub mod coordinator;
pub mod detector;
mod digest;
pub(crate) mod evidence;
pub(crate) mod flow;
pub mod handoff;
pub mod membership;
pub mod message;
pub mod modes;
pub mod profile;
pub mod reaping;
pub mod transfer;
pub mod trips;
