// The runner of `wasm-pack test` cannot run doctests, so compiling them would only waste time.
#![cfg(not(all(doctest, target_arch = "wasm32")))]
//! Amazon's Dynamo (SOSP 2007): a node without I/O, and a deterministic simulator to run it in.
//!
//! | to | use |
//! |---|---|
//! | [run a scenario](#run-a-scenario) | [`Scenario`], [`World`], [`Report`], [`verdict`], and [`Timeline`] to rewind |
//! | [drive a node](#drive-a-node) with your own network, disk and clock | [`Node`], [`Input`], [`Outbox`] |
//! | [place a key](#place-a-key) | [`Key`], [`Ring`] |
//! | [run a real node](#run-a-real-node) with the wire format and a journal | [`Host`], [`Start`], [`Profile`] |
//!
//! # Run a scenario
//!
//! ```
//! use dynamo_playground::{Outcome, Scenario, World};
//!
//! // A write succeeds although one of its three replicas has crashed.
//! let scenario = Scenario::from_json(
//!     r#"{ "version": 1, "config": { "nodes": 3 }, "until_ms": 1000, "script": [
//!         { "at_ms": 100, "crash": { "node": "C" } },
//!         { "at_ms": 200, "put": { "as": "p1", "key": "cart", "value": "milk", "via": "A" } }
//!     ] }"#,
//! )?;
//! let mut world = World::from_scenario(&scenario);
//! world.run_to_end();
//! assert_eq!(world.op("p1").unwrap().outcome, Outcome::Ok);
//!
//! // The same scenario always produces the same events.
//! let mut again = World::from_scenario(&scenario);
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
//! # Run a real node
//!
//! A [`Host`] adds the wire format and a journal to a node. The caller provides the sockets, the
//! file and the clock. Start from the settings of [`Profile::Production`].
//!
//! ```
//! use dynamo_playground::*;
//!
//! let start = Start {
//!     ring: "shop".into(),
//!     secret: Secret::from_hex("00112233445566778899aabbccddeeff").unwrap(),
//!     name: "A".into(),
//!     address: String::new(),
//!     config: Config { n: 1, r: 1, w: 1, ..Profile::Production.config() }.into(),
//!     partitioning: Partitioning::Equal { partitions: 64 },
//!     founding: Founding::Found,
//!     kept_bytes_max: 256 << 20,
//! };
//! let now = Now { monotonic: Instant::ZERO, wall: WallTime(1) };
//! let mut journal = Vec::new();
//! let mut host = Host::open(start.clone(), &journal, now, 1)?;
//!
//! let content = Content { value: b"milk".as_slice().into(), ..Content::default() }.into();
//! let put = Put { key: Key::new(b"cart"), content, context: Clock::default(), reader: None, w: None };
//! host.request(now, Op::Put(put.into()));
//!
//! // The reply leaves only when the write is durable.
//! assert!(host.take_ready().replies.is_empty());
//! while let Some(Append { batch, bytes, replace }) = host.next_append() {
//!     if replace { journal = bytes } else { journal.extend(bytes) }
//!     host.durable(batch);
//! }
//! assert!(matches!(*host.take_ready().replies[0].reply, Reply::Put { .. }));
//!
//! // The key survives a restart. Every start needs a new random seed.
//! let restarted = Host::open(start, &journal, now, 2)?;
//! assert_eq!(restarted.view().store().len(), 1);
//! # Ok::<(), BadStart>(())
//! ```
//!
//! # Features
//!
//! `world`, `peer` and `swarm` select the JavaScript bindings, and have no effect on
//! native builds. On `wasm32`, each also installs a global allocator and a panic hook: disable the
//! default features to use your own.

// The command and the test programs use these modules. They may change in any release.
#[doc(hidden)]
pub mod api;
mod balancer;
#[doc(hidden)]
pub mod base;
#[doc(hidden)]
pub mod data;
mod describe;
#[cfg_attr(
    not(all(target_arch = "wasm32", any(feature = "world", feature = "peer"))),
    allow(dead_code)
)]
mod gossip_log;
#[doc(hidden)]
pub mod host;
mod incidents;
#[doc(hidden)]
pub mod inspect;
#[doc(hidden)]
pub mod node;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world", feature = "peer")), allow(dead_code))]
mod observer;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
mod outcomes;
#[doc(hidden)]
pub mod protocol;
#[doc(hidden)]
pub mod settings;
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
    data::partitioning::Partitioning,
    data::ring::Ring,
    data::version::{Clock, Content, Context, Record, Siblings, Version, Versioning},
    data::view::View,
    host::{
        Append, BadStart, Conflict, FailureCause, Founding, Host, Leaving, Refused, RemovalError,
        Start,
    },
    node::Node,
    protocol::config::{Config, FailureDetection, Limits, Profile, QuorumRule, ReadRepair},
    protocol::message::{
        ClientReply, Failure, FailureReason, Input, Message, Op, Outbox, Put, Recovered, Reply,
        Stored, Write,
    },
    settings::bad_input::BadInput,
    sim::op::Outcome,
    sim::report::{Report, verdict},
    sim::scenario::Scenario,
    sim::timeline::Timeline,
    sim::world::World,
    wire::{Handshake, HandshakeError, Hello, Secret},
};

/// Other types that appear in the signatures of this crate. They may change in any release.
pub mod types {
    #[doc(inline)]
    pub use crate::{
        base::blob::Position,
        base::hashed::{Hashed, Spot, Spread},
        base::histogram::Histogram,
        base::id::{PartitionId, RequestId},
        base::map::Map,
        base::pool::{FreeList, Pooled, Recycle},
        base::rng::{Probability, Rng},
        base::time::CoarseInstant,
        data::merkle::LeafSet,
        data::partitioning::{Ends, Range},
        data::plan::{Move, Weight},
        data::ring::{Settled, Tokens, Walk, Zones},
        data::roster::Roster,
        data::store::{Found, HintStore, Hints, Records, Store},
        data::version::{Actor, Causality, Dot, Entry, Value},
        data::view::{BadView, Change, Entries, Home, Member, Status, Token},
        describe::kind::MessageKind,
        host::{Counts, Page, ScanError, ScanQuery},
        node::NodeView,
        node::tables::NodeTable,
        protocol::config::ConfigError,
        protocol::message::{
            Admin, Asks, Beat, Beats, Branch, BranchHash, Branches, BurialStep, Chunk, Compared,
            Control, Different, Durability, Hashes, Identity, Keys, Newcomer, Notice, Origin,
            PartialChunk, Passes, Replica, Replication, Suspicion, Switches, Wanted,
        },
        settings::json::Json,
        sim::counters::Counters,
        sim::disk::Health,
        sim::expect::{Ending, Figure, Predicate, Since, WhichOp},
        sim::load::stats::LoadStats,
        sim::log::{Hop, Log, LogEvent, Staleness, What},
        sim::machine::MachineState,
        sim::network::{Cut, Loss, Network},
        sim::op::{Acknowledged, OpKind, OpRecord},
        sim::oracle::{Broken, Check, CheckClass},
        sim::report::Verdict,
        sim::schedule::Envelope,
        sim::timeline::StepKind,
        sim::why::{About, Sentence, Why},
        sim::world::{Expected, LostMessage, TableSize},
        wire::journal::BadJournal,
        wire::{DecodeError, Nonce, RingId},
    };
}
