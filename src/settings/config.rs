//! Turns a ring's `config` into the settings of its nodes.

use super::bad_input::BadInput;
use super::config_form::{
    ConfigForm, DetectionWord, PARTITIONS_MAX, ProfileWord, QuorumWord, VersioningWord,
};
use super::scalar::thousandths;
use super::terms::Interval;
use crate::base::time::Span;
use crate::data::partitioning::Partitioning;
use crate::data::version::Versioning;
use crate::protocol::config::{Config, FailureDetection, Profile, QuorumRule, ReadRepair};

const PARTITIONS_MIN: u64 = 64;
/// "Q >> N and Q >> S*T" (§6.2): so many partitions to a node, where the limit allows it.
const PARTITIONS_PER_NODE: u64 = 8;
const TOKENS_PER_NODE: u64 = 8;

/// The settings of every node, and how the ring is cut. `salt` is where random tokens come from.
pub fn config(
    form: &ConfigForm,
    nodes: usize,
    salt: u64,
) -> Result<(Config, Partitioning), BadInput> {
    let profile = match form.profile {
        Some(ProfileWord::Production) => Profile::Production,
        Some(ProfileWord::Paper) | None => Profile::Paper,
    };
    let read_repair = form.read_repair.unwrap_or_default();
    let default = profile.config();
    let n = form.n.map_or(default.n.min(nodes), |n| n.0 as usize);
    if n > nodes {
        let allowed = format!("at most the number of nodes, {nodes}");
        return Err(BadInput::new("config.n", n.to_string(), allowed));
    }
    let span = |given: Option<Interval>, default: Span| {
        given.map_or(default, |ms| Span::from_ms_f64(ms.0))
    };
    let config = Config {
        profile,
        n,
        r: form.r.map_or(default.r.min(n), |r| r.0 as usize),
        w: form.w.map_or(default.w.min(n), |w| w.0 as usize),
        quorum: match form.quorum {
            Some(QuorumWord::Strict) => QuorumRule::Strict,
            Some(QuorumWord::Primaries) => QuorumRule::Primaries,
            Some(QuorumWord::Sloppy) | None => QuorumRule::Sloppy,
        },
        read_repair,
        hinted_handoff: form.hinted_handoff.unwrap_or(default.hinted_handoff),
        anti_entropy: form.anti_entropy.unwrap_or(default.anti_entropy),
        versioning: match form.versioning {
            Some(VersioningWord::RecordClock) => Versioning::RecordClock,
            Some(VersioningWord::Dotted) => Versioning::Dotted,
            Some(VersioningWord::LastWriteWins) => Versioning::LastWriteWins,
            Some(VersioningWord::VectorClock) => Versioning::VectorClock,
            None => default.versioning,
        },
        clock_entries_max: form
            .clock_entries_max
            .map_or(default.clock_entries_max, |max| max.0 as usize),
        // A put that is forwarded twice leaves siblings, which no read repair removes (D32).
        forward_puts: form
            .forward_puts
            .unwrap_or(default.forward_puts && read_repair != ReadRepair::Blocking),
        safe_recovery: form.safe_recovery.unwrap_or(default.safe_recovery),
        failure_detection: match form.failure_detection {
            Some(DetectionWord::Local) => FailureDetection::Local,
            Some(DetectionWord::Gossip) | None => FailureDetection::Gossip,
        },
        gossip_interval: span(form.gossip_interval_ms, default.gossip_interval),
        handoff_interval: span(form.handoff_interval_ms, default.handoff_interval),
        anti_entropy_interval: span(form.anti_entropy_interval_ms, default.anti_entropy_interval),
        request_timeout: span(form.request_timeout_ms, default.request_timeout),
        replica_timeout: span(form.replica_timeout_ms, default.replica_timeout),
        suspect_after: span(form.suspect_after_ms, default.suspect_after),
        reap_after: form.reap_after_ms.map(|ms| Span::from_ms_f64(ms.0)).or(default.reap_after),
        suspect_phi: form.suspect_phi.map(|phi| thousandths(phi.0)),
        write_buffer: form.write_buffer.map_or(0, |max| max.0 as usize),
        write_buffer_flush: span(form.write_buffer_flush_ms, default.write_buffer_flush),
        durable_replica: form.durable_replica.unwrap_or(default.durable_replica),
        admission_control: form.admission_control.unwrap_or(default.admission_control),
        admission_p99: span(form.admission_p99_ms, default.admission_p99),
        balance_zones: form.balance_zones.unwrap_or(default.balance_zones),
        limits: default.limits,
    };
    let config = config.checked().map_err(|refused| {
        let error =
            |allowed| BadInput::new(&format!("config.{}", refused.field), refused.found, allowed);
        match refused.field {
            "r" | "w" => error(format!("{} (N is {n})", refused.allowed)).with_nearest(n as f64),
            _ => error(refused.allowed),
        }
    })?;
    Ok((config, partitioning(form, nodes, salt)?))
}

fn partitioning(form: &ConfigForm, nodes: usize, salt: u64) -> Result<Partitioning, BadInput> {
    let form = form.partitioning.as_ref();
    let strategy = form.map_or(3, |form| form.strategy.0);
    let tokens_per_node = form.and_then(|form| form.tokens_per_node);
    let given = form.and_then(|form| form.partitions);
    let refused = |field: &str, found: u64, allowed| {
        let path = format!("config.partitioning.{field}");
        Err(BadInput::new(&path, found.to_string(), allowed))
    };
    let enough = (PARTITIONS_PER_NODE * nodes as u64).next_power_of_two();
    let partitions = given.map_or(enough.clamp(PARTITIONS_MIN, PARTITIONS_MAX), |q| q.0) as u32;
    match (strategy, tokens_per_node, given) {
        (1, _, Some(q)) => {
            refused("partitions", q.0, "no value, because strategy 1 has one partition per token")
        }
        (3, Some(t), _) => refused(
            "tokens_per_node",
            t.0,
            "no value, because strategy 3 has one token per partition",
        ),
        (3, ..) => Ok(Partitioning::Equal { partitions }),
        (_, tokens, _) => {
            let tokens_per_node = tokens.map_or(TOKENS_PER_NODE, |tokens| tokens.0) as u32;
            Ok(match strategy {
                1 => Partitioning::ByToken { tokens_per_node, salt },
                _ => Partitioning::EqualByToken { tokens_per_node, partitions, salt },
            })
        }
    }
}
