//! A run's settings, with every default resolved.

use super::views::quorum;
use crate::api::actions::RunSettings;
use crate::data::version::Versioning;
use crate::protocol::config::{FailureDetection, Profile};
use crate::sim::setup::{Coordination, Setup};

pub(crate) fn settings(setup: &Setup) -> RunSettings {
    let config = &setup.config;
    let (coordination, client_poll_ms) = match setup.coordination {
        Coordination::Server => ("server", None),
        Coordination::Client { poll } => ("client", Some(poll.as_ms_f64())),
    };
    RunSettings {
        profile: match config.profile {
            Profile::Paper => "paper",
            Profile::Production => "production",
        },
        n: config.n,
        r: config.r,
        w: config.w,
        quorum: quorum(config.quorum),
        versioning: match config.versioning {
            Versioning::VectorClock => "vector-clock",
            Versioning::RecordClock => "record-clock",
            Versioning::Dotted => "dotted",
            Versioning::LastWriteWins => "last-write-wins",
        },
        clock_entries_max: config.clock_entries_max,
        coordination,
        client_poll_ms,
        forward_puts: config.forward_puts,
        safe_recovery: config.safe_recovery,
        failure_detection: match config.failure_detection {
            FailureDetection::Gossip => "gossip",
            FailureDetection::Local => "local",
        },
        read_repair: config.read_repair.into(),
        hinted_handoff: config.hinted_handoff,
        anti_entropy: config.anti_entropy,
        gossip_interval_ms: config.gossip_interval.as_ms_f64(),
        handoff_interval_ms: config.handoff_interval.as_ms_f64(),
        anti_entropy_interval_ms: config.anti_entropy_interval.as_ms_f64(),
        request_timeout_ms: config.request_timeout.as_ms_f64(),
        replica_timeout_ms: config.replica_timeout.as_ms_f64(),
        suspect_after_ms: config.suspect_after.as_ms_f64(),
        reap_after_ms: config.reap_after.map(|span| span.as_ms_f64()),
        suspect_phi: config.suspect_phi.map(|thousandths| f64::from(thousandths) / 1_000.0),
        write_buffer: config.write_buffer,
        write_buffer_flush_ms: config.write_buffer_flush.as_ms_f64(),
        durable_replica: config.durable_replica,
        admission_control: config.admission_control,
        admission_p99_ms: config.admission_p99.as_ms_f64(),
        service_ms: setup.service.as_ms_f64(),
        queue_max: setup.queue_max,
        load_shedding: setup.load_shedding,
        balance_zones: config.balance_zones,
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::sim::scenario::Scenario;
    use crate::sim::swarm::draw;

    fn setup_with(config: &Value) -> std::rc::Rc<Setup> {
        let text = json!({ "version": 1, "until_ms": 1, "config": config }).to_string();
        Scenario::from_json(&text).unwrap().setup()
    }

    #[test]
    fn resolved_settings_describe_the_same_ring_when_they_are_read_again() {
        for (seed, profile) in (0..200).zip([Profile::Paper, Profile::Production].iter().cycle()) {
            let drawn: Value = serde_json::from_str(&draw::json(*profile, seed)).unwrap();
            let setup = setup_with(&drawn["config"]);
            let mut resolved = json!(settings(&setup));
            for name in ["nodes", "partitioning", "hash_space", "network", "disk_latency_ms"] {
                resolved[name] = drawn["config"][name].clone();
            }
            assert_eq!(setup.parts_from(&setup_with(&resolved)).0, u64::MAX, "seed {seed}");
        }
    }

    /// The page shows these in forms, for scenarios that are not running.
    #[test]
    fn the_defaults_that_are_generated_with_the_schema_are_current() {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/www/shared/generated/defaults.json");
        let of = |profile| settings(&setup_with(&json!({ "profile": profile })));
        let text =
            format!("{:#}\n", json!({ "paper": of("paper"), "production": of("production") }));
        if std::env::var_os("UPDATE_SCHEMA").is_some() {
            std::fs::write(path, &text).unwrap();
        }
        assert_eq!(std::fs::read_to_string(path).unwrap(), text, "run `npm run fix`");
    }
}
