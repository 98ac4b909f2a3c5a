//! The scenario format, type by type as it stands in the JSON. Names are still text here;
//! the module `script` gives them meaning.

use super::guide::GuideForm;
use crate::sim::grammar::bad_input::BadInput;
use crate::sim::grammar::form::{Form, list, object};
use crate::sim::grammar::scalar::{Between, Factor, Millis, Phi, Seed, Text, Whole, as_whole};
use crate::sim::grammar::search::SearchForm;
use crate::sim::grammar::terms::{Interval, Moment, Name, NetworkForm, Quorum, ZoneText};
use crate::sim::grammar::word::{fixed, words};
use crate::sim::json::Json;
use crate::sim::verbs::EntryForm;

/// What §6 of the paper runs with, where a scenario says nothing.
const NODES: u64 = 6;
pub const NODES_MAX: u64 = 10_000;
pub const PARTITIONS_MAX: u64 = 4_096;
pub const TOKENS_PER_NODE_MAX: u64 = 4_096;
pub const SCRIPT_MAX: usize = 100_000;
const SERVICE_MS_MAX: u64 = 10_000;
const QUEUE_MAX: u64 = 1_000_000;
pub const WRITE_BUFFER_MAX: u64 = 100_000;

object! {
    /// A whole scenario: a ring, what happens to it, and what is expected of it.
    ScenarioForm, "an object with version, title, note, seed, config, script, until_ms" {
        version: FormatVersion,
        /// One sentence: what the scenario shows.
        title: Option<Text<0, 1_024>> = default,
        /// More about it, for people who have watched the run. It changes nothing.
        note: Option<Text<0, 4_096>> = default,
        /// The same seed and the same script give the same run, event by event.
        seed: Option<Seed> = default,
        config: ConfigForm = default,
        /// In any order. Entries of one moment happen in the order given.
        script: Script = default,
        /// The run ends at this moment, after everything that happens then.
        until_ms: Moment,
        /// What to look at, to ask and to do, step by step. It does not change the run.
        guide: Option<GuideForm> = default,
        /// The question for the counterexample search. It does not change the run.
        search: Option<SearchForm> = default,
        /// Where an editor finds this JSON Schema. The simulator ignores it.
        schema as "$schema": Option<String> = default,
    }
}

fixed!(FormatVersion, 1.0);

words!(CoordinationWord { Server = "server", Client = "client" });
words!(QuorumWord { Sloppy = "sloppy", Strict = "strict", Primaries = "primaries" });
words!(DetectionWord { Gossip = "gossip", Local = "local" });
words!(VersioningWord {
    VectorClock = "vector-clock",
    RecordClock = "record-clock",
    Dotted = "dotted",
    LastWriteWins = "last-write-wins",
});

object! {
    /// The ring and its settings. A setting that is left out has the paper's value.
    ConfigForm, "an object with nodes, n, r, w and others" {
        nodes: Option<NodesForm> = default,
        n: Option<Quorum> = default,
        r: Option<Quorum> = default,
        w: Option<Quorum> = default,
        partitioning: Option<PartitioningForm> = default,
        /// Which nodes' answers count toward R and W. "sloppy": the first N healthy nodes.
        /// "strict": the first N nodes. "primaries": the same, and no other node keeps hints for
        /// them.
        quorum: Option<QuorumWord> = default,
        versioning: Option<VersioningWord> = default,
        /// How many entries a plain clock may have. One more, and the oldest is dropped.
        clock_entries_max: Option<Whole<1, 256>> = default,
        /// Who chooses the node that a client asks: a load balancer, which picks any node, or the
        /// client, which knows the ring. `via` goes before both.
        coordination: Option<CoordinationWord> = default,
        /// How often such a client asks a node for the members and tokens; 10,000 if left out.
        client_poll_ms: Option<Interval> = default,
        /// True: a node that keeps no copy of a key passes a put on to one that does. False: the
        /// node that is asked coordinates it. If left out: true in simulated rings, false in real
        /// ones.
        forward_puts: Option<bool> = default,
        /// True: a node never reuses a counter after its disk is restored from a backup, and does
        /// not count toward "not found" while it refills a lost disk. Default: false in simulated
        /// rings, true in real ones.
        safe_recovery: Option<bool> = default,
        failure_detection: Option<DetectionWord> = default,
        read_repair: Option<bool> = default,
        hinted_handoff: Option<bool> = default,
        anti_entropy: Option<bool> = default,
        gossip_interval_ms: Option<Interval> = default,
        handoff_interval_ms: Option<Interval> = default,
        anti_entropy_interval_ms: Option<Interval> = default,
        request_timeout_ms: Option<Interval> = default,
        replica_timeout_ms: Option<Interval> = default,
        suspect_after_ms: Option<Interval> = default,
        /// A tombstone is kept at least this long. It must be longer than any message travels.
        reap_after_ms: Option<Interval> = default,
        /// Instead of `suspect_after_ms`: a node whose heartbeat is late is suspected at this phi.
        /// 8 means about 18 mean intervals.
        suspect_phi: Option<Phi> = default,
        /// So many copies and hints may wait in a node's memory after their puts were answered. A
        /// crash loses them. 0: a put is answered only when it is durable.
        write_buffer: Option<Whole<0, WRITE_BUFFER_MAX>> = default,
        /// The buffer is flushed after this time at the latest.
        write_buffer_flush_ms: Option<Interval> = default,
        /// With a write buffer: one of the N nodes answers a put only when it is on its disk.
        durable_replica: Option<bool> = default,
        /// Handoff, anti-entropy and transfers wait while clients wait too long.
        admission_control: Option<bool> = default,
        /// Too long means: the 99th percentile of the last minute's answers is above this; 50 if
        /// left out.
        admission_p99_ms: Option<Interval> = default,
        disk_latency_ms: Option<Between> = default,
        /// How long a machine works on each message and request. The others wait in its queue.
        service_ms: Option<Millis<0, SERVICE_MS_MAX>> = default,
        /// How many messages and requests may wait for one machine. When its queue is full, a
        /// message is lost and a request is refused; 10,000 if left out.
        queue_max: Option<Whole<1, QUEUE_MAX>> = default,
        network: Option<NetworkForm> = default,
    }
}

/// How many nodes (named A to Z, then A1 to Z1, and so on), or each of them by name.
#[derive(Clone, Debug)]
pub enum NodesForm {
    Number(u64),
    List(Vec<NodeForm>),
}

object! {
    NodeForm, "an object with name, weight, zone, seed_node, member" {
        name: Name,
        /// How many tokens it gets, compared with the others: 2 means twice as many as 1.
        weight: Option<Factor> = default,
        zone: Option<ZoneText> = default,
        /// A seed: every node knows it from the start. If no node is a seed, the first is.
        seed_node: Option<bool> = default,
        /// False: the node is no member yet. It knows only itself and the seeds.
        member: Option<bool> = default,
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
    /// How the ring is divided (§6.2). 1: random tokens, partitions between them. 2: random
    /// tokens, equal partitions. 3: equal partitions, one token for each.
    PartitioningForm, "an object with strategy, tokens_per_node and partitions" {
        strategy: Whole<1, 3>,
        /// For a node with weight 1. Only with strategies 1 and 2.
        tokens_per_node: Option<Whole<1, TOKENS_PER_NODE_MAX>> = default,
        /// Only with strategies 2 and 3.
        partitions: Option<Whole<1, PARTITIONS_MAX>> = default,
    }
}

/// The entries, up to [`SCRIPT_MAX`] of them.
#[derive(Clone, Debug, Default)]
pub struct Script(pub Vec<EntryForm>);

impl Form for Script {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        let allowed = format!("a list of up to {SCRIPT_MAX} entries");
        self.0 = list(json, &allowed)?;
        match self.0.len() {
            0..=SCRIPT_MAX => Ok(()),
            many => Err(BadInput::new("", format!("a list of {many}"), allowed)),
        }
    }
}
