//! Amazon's Dynamo (SOSP 2007): a node without I/O, and a deterministic simulator to run it in.
//!
//! ```
//! use dynamo_playground::{Outcome, Scenario, World};
//!
//! // A write succeeds although one of its three replicas has crashed.
//! let scenario = Scenario::parse(
//!     r#"{ "version": 1, "config": { "nodes": 3 }, "until_ms": 1000, "script": [
//!         { "at_ms": 100, "crash": { "node": "C" } },
//!         { "at_ms": 200, "put": { "as": "p1", "key": "cart", "value": "milk", "via": "A" } }
//!     ] }"#,
//! )?;
//! let mut world = World::new(scenario.setup());
//! world.run_to_end();
//! assert_eq!(world.op("p1").unwrap().outcome, Outcome::Ok);
//!
//! // The same scenario always produces the same events.
//! let mut again = World::new(scenario.setup());
//! again.run_to_end();
//! assert_eq!(again.digest(), world.digest());
//! # Ok::<(), dynamo_playground::BadInput>(())
//! ```
//!
//! # Where to start
//!
//! | to | use |
//! |---|---|
//! | simulate a ring with faults | [`Scenario`], [`World`] |
//! | read the result | [`Report`], [`verdict`], the queries in [`inspect`] |
//! | seek backwards and forwards in a run | [`Timeline`] |
//! | drive nodes with your own network, disk and clock | [`Node`], [`Input`], [`Outbox`] |
//! | run a real node with the wire format and a journal | [`Host`] |
//!
//! # Driving a node
//!
//! A [`Node`] is a state machine. [`Node::handle`] takes the time and one [`Input`], and adds the
//! effects to an [`Outbox`]. The caller makes the writes durable, then sends the messages and
//! replies, and passes [`Input::Wakeup`] at [`Node::next_wakeup`]. Messages may be lost, delayed,
//! duplicated or reordered. Nodes and worlds use `Rc`, so each stays on one thread.
//!
//! `cargo run --example three_nodes` shows this, and `cargo run --example run_scenario` the
//! simulator. Both are in `docs/examples`.
//!
//! # Features
//!
//! `world`, `peer` and `swarm` select the JavaScript bindings in [`wasm`], and have no effect on
//! native builds. On `wasm32`, each also installs a global allocator and a panic hook: disable the
//! default features to use your own.

pub mod api;
pub mod base;
pub mod data;
pub mod host;
pub mod inspect;
pub mod node;
pub mod protocol;
pub mod sim;
pub mod wasm;
pub mod wire;

pub use base::blob::Key;
pub use base::id::{ClientId, NodeId};
pub use base::time::{Instant, Now, Span, WallTime};
pub use data::ring::Ring;
pub use data::version::{Clock, Content, Version};
pub use data::view::View;
pub use host::Host;
pub use node::Node;
pub use protocol::config::Config;
pub use protocol::message::{Input, Message, Op, Outbox, Put, Recovered, Reply};
pub use sim::op::Outcome;
pub use sim::report::{Report, verdict};
pub use sim::scenario::{BadInput, Scenario};
pub use sim::timeline::Timeline;
pub use sim::world::World;
