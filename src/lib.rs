//! Amazon's Dynamo (SOSP 2007): a node without I/O, and a deterministic simulator to run it in.
//!
//! | to | use |
//! |---|---|
//! | [run a scenario](#run-a-scenario) | [`Scenario`], [`World`], [`Report`], [`verdict`], and [`Timeline`] to rewind |
//! | [drive a node](#drive-a-node) with your own network, disk and clock | [`Node`], [`Input`], [`Outbox`] |
//! | [place a key](#place-a-key) | [`Key`], [`Ring`] |
//! | run a real node with the wire format and a journal | [`Host`] |
//!
//! # Run a scenario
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
//! # Drive a node
//!
//! A [`Node`] is a state machine. [`Node::handle`] takes the time and one [`Input`], and adds the
//! effects to an [`Outbox`]. The caller makes the writes durable, then sends the messages and
//! replies, and passes [`Input::Wakeup`] at [`Node::next_wakeup`]. Messages may be lost, delayed,
//! duplicated or reordered. Nodes and worlds use `Rc`, so each stays on one thread.
//!
//! ```
//! use std::rc::Rc;
//! use dynamo_playground::*;
//!
//! let ids = [0, 1, 2].map(NodeId);
//! let config = Rc::new(Config::default()); // N = 3, R = 2, W = 2
//! let view = Rc::new(View::of_owners(&Ring::new(ids.to_vec(), config.n), config.n));
//! let mut node = Node::new(ids[0], config, Recovered::empty(view), 7);
//!
//! let now = Now { monotonic: Instant::ZERO, wall: WallTime(0) };
//! let op = Op::Get { key: Key::new(b"cart"), r: None };
//! let mut out = Outbox::default();
//! node.handle(now, Input::Request { client: ClientId(0), request: 1, op }, &mut out);
//!
//! // The coordinator asks the other two replicas, and has no reply for the client yet.
//! let reads = out.sends.iter().filter(|(_, message)| matches!(message, Message::Fetch { .. }));
//! assert_eq!((reads.count(), out.replies.len()), (2, 0));
//! ```
//!
//! `cargo run --example three_nodes` also delivers the messages. It is in `docs/examples`.
//!
//! # Place a key
//!
//! ```
//! use dynamo_playground::{Key, NodeId, Ring};
//!
//! // Four nodes own a quarter of the ring each, and N = 3.
//! let ring = Ring::new([0, 1, 2, 3].map(NodeId).to_vec(), 3);
//! let position = Key::new(b"cart:ann").position(); // The MD5 hash begins with e3.
//! let replicas = ring.homes(ring.partition_of(position));
//! assert_eq!(replicas, [3, 0, 1].map(NodeId));
//! ```
//!
//! # Features
//!
//! `world`, `peer` and `swarm` select the JavaScript bindings, and have no effect on
//! native builds. On `wasm32`, each also installs a global allocator and a panic hook: disable the
//! default features to use your own.

// Released programs use these paths, but a new program needs only the items below.
#[doc(hidden)]
pub mod api;
#[doc(hidden)]
pub mod base;
#[doc(hidden)]
pub mod data;
mod describe;
#[doc(hidden)]
pub mod host;
#[doc(hidden)]
pub mod inspect;
#[doc(hidden)]
pub mod node;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
mod outcomes;
#[doc(hidden)]
pub mod protocol;
mod settings;
#[doc(hidden)]
pub mod sim;
#[doc(hidden)]
pub mod wasm;
#[doc(hidden)]
pub mod wire;

#[doc(inline)]
pub use self::{
    base::blob::Key,
    base::id::{ClientId, NodeId},
    base::time::{Instant, Now, Span, WallTime},
    data::ring::Ring,
    data::version::{Clock, Content, Version},
    data::view::View,
    host::Host,
    node::Node,
    protocol::config::Config,
    protocol::message::{Input, Message, Op, Outbox, Put, Recovered, Reply},
    sim::op::Outcome,
    sim::report::{Report, verdict},
    sim::scenario::{BadInput, Scenario},
    sim::timeline::Timeline,
    sim::world::World,
};
