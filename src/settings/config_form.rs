//! A ring's `config`, type by type as it stands in the JSON.

use super::bad_input::BadInput;
use super::form::{Form, list, object, refused};
use super::json::Json;
use super::positions::{HashSpaceForm, TokensForm};
use super::scalar::{Between, Factor, Millis, Phi, Whole, as_whole};
use super::terms::{Interval, Name, NetworkForm, Quorum, ZoneText};
use super::word::words;
use crate::data::limits;
use crate::protocol::config::ReadRepair;

/// What §6 of the paper runs with, where a scenario says nothing.
const NODES: u64 = 6;
pub const NODES_MAX: u64 = 10_000;
pub const PARTITIONS_MAX: u64 = 4_096;
pub const TOKENS_PER_NODE_MAX: u64 = 4_096;
const SERVICE_MS_MAX: u64 = 10_000;
const QUEUE_MAX: u64 = 1_000_000;
pub const WRITE_BUFFER_MAX: u64 = 100_000;

words!(CoordinationWord { Server = "server", Client = "client" });
words!(ProfileWord { Paper = "paper", Production = "production" });
words!(QuorumWord { Sloppy = "sloppy", Strict = "strict", Primaries = "primaries" });
words!(DetectionWord { Gossip = "gossip", Local = "local" });
words!(VersioningWord {
    VectorClock = "vector-clock",
    RecordClock = "record-clock",
    Dotted = "dotted",
    LastWriteWins = "last-write-wins",
});

object! {
    /// The ring's settings. Omitted settings take their defaults.
    ConfigForm, "an object with nodes, n, r, w and others" {
        nodes: Option<NodesForm> = default,
        /// N, the number of replicas of each key. Default: 3.
        n: Option<Quorum> = default,
        /// R, the number of responses that a read waits for. Default: 2.
        r: Option<Quorum> = default,
        /// W, the number of acknowledgements that a write waits for. Default: 2.
        w: Option<Quorum> = default,
        partitioning: Option<PartitioningForm> = default,
        /// The lowest and highest position of a ring with given numbers. Every node then has
        /// `tokens`, and a request may give `key_at`.
        hash_space: Option<HashSpaceForm> = default,
        /// Which nodes count toward R and W. "sloppy" (default): the first N healthy nodes.
        /// "strict": only the first N nodes. "primaries": like strict, and fallback nodes store no
        /// hints.
        quorum: Option<QuorumWord> = default,
        /// How versions are ordered. "vector-clock" (default): one vector clock per version, as in
        /// the paper. "record-clock": one per record. "dotted": dotted version vectors.
        /// "last-write-wins": timestamps.
        versioning: Option<VersioningWord> = default,
        /// The most entries in a vector clock. Adding another drops the oldest (§4.4). Default: 10.
        clock_entries_max: Option<Whole<1, { limits::CLOCK_ENTRIES_MAX as u64 }>> = default,
        /// Who chooses the coordinator (§6.4). "server" (default): a load balancer picks any node.
        /// "client": the client picks a replica. A request's `via` overrides both.
        coordination: Option<CoordinationWord> = default,
        /// With client coordination, how often a client refreshes its membership list. Default:
        /// 10,000.
        client_poll_ms: Option<Interval> = default,
        /// If true, a node that is not a replica of the key forwards a put to one that is. If
        /// false, it coordinates the put itself. Default: true, but false in the production
        /// profile and with blocking read repair.
        forward_puts: Option<bool> = default,
        /// True: a node never reuses a counter after its disk is restored from a backup, and does
        /// not count toward "not found" while it refills a lost disk. Default: true only in the
        /// production profile.
        safe_recovery: Option<bool> = default,
        /// "gossip" (default): heartbeats spread by gossip. "local": a node relies only on its own
        /// requests, as in the paper (§4.8.3).
        failure_detection: Option<DetectionWord> = default,
        /// If true (default), a read updates the stale replicas that it finds (§5). With
        /// "blocking", it replies only when they have acknowledged the update.
        read_repair: Option<ReadRepair> = default,
        /// If false, hinted replicas are stored but never delivered (§4.6). Default: true.
        hinted_handoff: Option<bool> = default,
        /// If true (default), replicas compare Merkle trees and repair differences (§4.7).
        anti_entropy: Option<bool> = default,
        /// How often a node gossips. Default: 1,000.
        gossip_interval_ms: Option<Interval> = default,
        /// How often a node tries to deliver its hints. Default: 1,000.
        handoff_interval_ms: Option<Interval> = default,
        /// How often a node starts a Merkle tree comparison. Default: 10,000.
        anti_entropy_interval_ms: Option<Interval> = default,
        /// The longest time that a client waits for a response. Default: 1,000.
        request_timeout_ms: Option<Interval> = default,
        /// How long a coordinator waits for a replica before it tries a fallback node. Default:
        /// 100.
        replica_timeout_ms: Option<Interval> = default,
        /// A node is suspected when its latest heartbeat is older than this. Default: 10,000.
        suspect_after_ms: Option<Interval> = default,
        /// The minimum age at which a tombstone is garbage-collected. It must exceed the longest
        /// message delay. Default: 60,000. The production profile keeps tombstones unless this is
        /// given, and real rings ignore it.
        reap_after_ms: Option<Interval> = default,
        /// The threshold of a phi accrual failure detector, used instead of `suspect_after_ms`. 8
        /// corresponds to about 18 mean heartbeat intervals of silence.
        suspect_phi: Option<Phi> = default,
        /// How many acknowledged writes a node may hold in memory (§6.1). A crash loses them.
        /// Default: 0, so a write is acknowledged only once it is on disk.
        write_buffer: Option<Whole<0, WRITE_BUFFER_MAX>> = default,
        /// The longest time that a write stays in the buffer. Default: 1,000.
        write_buffer_flush_ms: Option<Interval> = default,
        /// If true, one of the N replicas bypasses the write buffer and writes to disk before it
        /// acknowledges. Default: false.
        durable_replica: Option<bool> = default,
        /// If true (default), handoff, anti-entropy and transfers slow down while client latency is
        /// high (§6.5).
        admission_control: Option<bool> = default,
        /// Admission control starts when the 99th-percentile latency of the last minute exceeds
        /// this. Default: 50.
        admission_p99_ms: Option<Interval> = default,
        /// The duration of a disk flush, as [low, high] in milliseconds. Default: [0.1, 1].
        disk_latency_ms: Option<Between> = default,
        /// How long a machine takes to process each message or request. Others wait in its queue.
        /// Default: 0.
        service_ms: Option<Millis<0, SERVICE_MS_MAX>> = default,
        /// The length of each machine's queue. When it is full, messages are dropped and requests
        /// are rejected. Default: 10,000.
        queue_max: Option<Whole<1, QUEUE_MAX>> = default,
        network: Option<NetworkForm> = default,
        /// The rules that the nodes follow. "paper" (default): the paper's. "production": those of
        /// real rings, with their defaults for `versioning`, `forward_puts` and `safe_recovery`.
        profile: Option<ProfileWord> = default,
        /// Whether a machine refuses new requests while its queue stays slow, and drops work whose
        /// timeout has passed. It has no effect without `service_ms`. Default: false.
        load_shedding: Option<bool> = default,
        /// Whether tokens move until the load is as even as the zones' sizes allow, as in real
        /// rings. It applies to strategy 3 with equal weights. Default: false.
        balance_zones: Option<bool> = default,
    }
}

impl Form for ReadRepair {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        *self = match (json.as_bool(), json.as_str()) {
            (Some(true), _) => ReadRepair::On,
            (Some(false), _) => ReadRepair::Off,
            (_, Some("blocking")) => ReadRepair::Blocking,
            _ => return refused(json, "true, false or \"blocking\""),
        };
        Ok(())
    }
}

/// How many nodes (named A to Z, then A1 to Z1, and so on), or each of them by name.
#[derive(Clone, Debug)]
pub enum NodesForm {
    Number(u64),
    List(Vec<NodeForm>),
}

object! {
    NodeForm, "an object with name, weight, zone, seed_node, member, tokens" {
        /// The name of the node.
        name: Name,
        /// The node's relative share of the tokens: weight 2 gets twice as many as weight 1.
        /// Default: 1.
        weight: Option<Factor> = default,
        /// The node's data centre. A key's replicas are spread over as many zones as possible.
        zone: Option<ZoneText> = default,
        /// Whether this is a seed node, which all nodes know from the start. Default: only the
        /// first node.
        seed_node: Option<bool> = default,
        /// If false, the node starts outside the ring and knows only the seed nodes. Default: true.
        member: Option<bool> = default,
        /// The positions of the node's tokens in `hash_space`.
        tokens: Option<TokensForm> = default,
    }
}

impl Default for NodesForm {
    fn default() -> NodesForm {
        NodesForm::Number(NODES)
    }
}

impl Form for NodesForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        if let Some(number) = as_whole(json, 1, NODES_MAX) {
            *self = NodesForm::Number(number);
            return Ok(());
        }
        let allowed =
            format!("a whole number from 1 to {NODES_MAX}, or a list of 1 to {NODES_MAX} nodes");
        match list(json, &allowed)? {
            nodes if (1..=NODES_MAX).contains(&(nodes.len() as u64)) => {
                *self = NodesForm::List(nodes);
                Ok(())
            }
            nodes => Err(BadInput::new("", format!("a list of {}", nodes.len()), allowed)),
        }
    }
}

object! {
    /// How the ring is divided into partitions (§6.2).
    PartitioningForm, "an object with strategy, tokens_per_node and partitions" {
        /// 1: random tokens, with one partition between each pair. 2: random tokens and equal-sized
        /// partitions. 3 (default): equal-sized partitions with one token each.
        strategy: Whole<1, 3>,
        /// The number of tokens of a node with weight 1. Strategies 1 and 2 only. Default: 8.
        tokens_per_node: Option<Whole<1, TOKENS_PER_NODE_MAX>> = default,
        /// The number of equal-sized partitions. Strategies 2 and 3 only.
        partitions: Option<Whole<1, PARTITIONS_MAX>> = default,
    }
}
