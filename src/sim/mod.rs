//! L6: a world of nodes in virtual time. Same setup and same commands, same digest, everywhere.
//!
//! | part | modules |
//! |---|---|
//! | the world | [`world`], [`setup`], [`schedule`], [`machine`], [`disk`], [`network`] |
//! | the scenario format | [`scenario`], [`verbs`], [`grammar`], [`command`] |
//! | checks | [`oracle`], [`expect`], [`goal`], `swarm` |
//! | analysis | [`timeline`], [`futures`], [`report`], `search`, `compare`, `experiment` |
//! | captions and explanations | [`log`], [`words`], [`why`] |

#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub(crate) mod actions;
pub mod bench;
pub mod causality;
pub mod command;
#[cfg(any(not(target_arch = "wasm32"), feature = "swarm"))]
pub mod compare;
pub mod counters;
pub mod disk;
pub mod expect;
#[cfg(any(not(target_arch = "wasm32"), feature = "swarm"))]
pub mod experiment;
pub mod faults;
pub mod followed;
pub mod futures;
pub mod goal;
pub mod grammar;
pub mod growth;
pub(crate) mod history;
pub mod kind;
pub mod latency;
pub mod load;
pub mod log;
pub mod machine;
pub mod network;
pub(crate) mod numbering;
pub mod op;
pub mod oracle;
pub mod plan;
mod predictions;
pub mod report;
pub mod scenario;
pub mod schedule;
#[cfg(any(not(target_arch = "wasm32"), feature = "swarm"))]
pub mod search;
pub mod setup;
#[cfg(any(not(target_arch = "wasm32"), feature = "swarm"))]
pub mod swarm;
pub mod timeline;
pub mod verbs;
pub mod why;
pub mod words;
pub mod world;
