//! The options of one node of a real ring: names, secret, address, and the scenario's own `config`
//! where it applies, so that a ring of tabs is configured in the words of a simulated one.
//! Its profile is always the production profile.

use super::bad_input::BadInput;
use super::config_form::{ConfigForm, ProfileWord, QuorumWord, VersioningWord};
use super::form::{object, read};
use super::scalar::Whole;
use super::{config, text};
use crate::base::rng::Rng;
use crate::data::hash_space::LETTER_TOKENS;
use crate::data::partitioning::Partitioning;
use crate::data::version::Versioning;
use crate::protocol::config::{Config, N_MAX, QuorumRule};
use crate::protocol::message::Replication;
use crate::protocol::modes::Modes;
use crate::protocol::profile::KEPT_BYTES_MAX;

/// What a node of a real ring is given. Names and secret are checked by who uses them.
#[derive(Clone, Debug)]
pub struct PeerOptions {
    pub ring: String,
    pub secret: String,
    pub name: String,
    /// Where others can dial it; empty when they cannot.
    pub address: String,
    /// With an empty journal: found the ring, or wait to be told through whom to join.
    pub found: bool,
    /// About how many bytes it may keep.
    pub kept_bytes_max: usize,
    pub config: Config,
    pub partitioning: Partitioning,
    /// Empty if none was given.
    pub zone: String,
    /// The zones of the ring's founders, in their order.
    pub founder_zones: Vec<String>,
    /// Where the journal ended at the node's last clean stop. Empty if that is not known.
    pub clean_stop: String,
}

object! {
    PeerForm, "an object with ring, secret, name, address, config, found, kept_mib_max and zone" {
        ring: String,
        secret: String,
        name: String,
        address: String = default,
        config: ConfigForm = default,
        found: bool = default,
        kept_mib_max: Option<Whole<1, 1_024>> = default,
        zone: Option<String> = default,
        founder_zones: Option<Vec<String>> = default,
        letter_tokens: bool = default,
        clean_stop: String = default,
    }
}

/// Settings that only a simulated world has.
const SIMULATED: [&str; 12] = [
    "nodes",
    "load_shedding",
    "balance_zones",
    "hash_space",
    "disk_latency_ms",
    "service_ms",
    "network",
    "write_buffer",
    "write_buffer_flush_ms",
    "durable_replica",
    "coordination",
    "client_poll_ms",
];

impl PeerOptions {
    /// Parses a node's options. N, R and W default to `stored`, if the node has run before.
    /// Versioning, quorum and read repair default to `modes`.
    pub fn parse(
        json: &str,
        stored: Option<Replication>,
        modes: Modes,
    ) -> Result<PeerOptions, BadInput> {
        let json = text::parse(json)?;
        let mut form: PeerForm = read(&json)?;
        if let Some(config) = json.get("config")
            && let Some(name) = SIMULATED.into_iter().find(|&name| config.get(name).is_some())
        {
            let found = "a setting that applies only to simulations";
            return Err(BadInput::new(
                &format!("config.{name}"),
                found,
                "only settings of real rings; remove it",
            ));
        }
        if *form.config.profile.get_or_insert(ProfileWord::Production) == ProfileWord::Paper {
            let allowed = "only \"production\" in a real ring";
            return Err(BadInput::new("config.profile", "\"paper\"", allowed));
        }
        default_to(modes, &mut form.config);
        if let Some(stored) = stored {
            // A lower N must be refused as such by the host, not here as an R that is too high.
            let n = form.config.n.get_or_insert(Whole(stored.n.into())).0;
            form.config.r.get_or_insert(Whole(n.min(stored.r.into())));
            form.config.w.get_or_insert(Whole(n.min(stored.w.into())));
        }
        let salt = Rng::stream(&form.ring, "tokens").next_u64();
        let (config, partitioning) = config::config(&form.config, N_MAX, salt)?;
        let partitioning = if form.letter_tokens { LETTER_TOKENS } else { partitioning };
        let kept_bytes_max = form.kept_mib_max.map_or(KEPT_BYTES_MAX, |max| (max.0 as usize) << 20);
        let PeerForm { ring, secret, name, address, found, zone, founder_zones, .. } = form;
        Ok(PeerOptions {
            ring,
            secret,
            name,
            address,
            found,
            kept_bytes_max,
            config,
            partitioning,
            zone: zone.unwrap_or_default(),
            founder_zones: founder_zones.unwrap_or_default(),
            clean_stop: form.clean_stop,
        })
    }
}

fn default_to(modes: Modes, form: &mut ConfigForm) {
    form.versioning.get_or_insert(match modes.versioning {
        Versioning::VectorClock => VersioningWord::VectorClock,
        Versioning::RecordClock => VersioningWord::RecordClock,
        Versioning::Dotted => VersioningWord::Dotted,
        Versioning::LastWriteWins => VersioningWord::LastWriteWins,
    });
    form.quorum.get_or_insert(match modes.quorum {
        QuorumRule::Sloppy => QuorumWord::Sloppy,
        QuorumRule::Strict => QuorumWord::Strict,
        QuorumRule::Primaries => QuorumWord::Primaries,
    });
    form.read_repair.get_or_insert(modes.read_repair);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::view::View;
    use crate::protocol::config::Profile;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn parse(config: &str) -> Result<PeerOptions, String> {
        let json =
            format!(r#"{{ "ring": "demo", "secret": "…", "name": "A", "config": {config} }}"#);
        PeerOptions::parse(&json, None, Modes::default()).map_err(|refused| refused.to_string())
    }

    #[test]
    fn a_real_node_has_the_production_profile_and_no_other() {
        for config in ["{}", r#"{ "profile": "production" }"#] {
            assert_eq!(parse(config).unwrap().config, Profile::Production.config());
        }
        assert!(parse(r#"{ "profile": "paper" }"#).unwrap_err().starts_with("config.profile"));
    }

    #[test]
    fn a_node_is_configured_in_the_words_of_a_scenario() {
        let options = parse(r#"{ "n": 2, "r": 1, "gossip_interval_ms": 200 }"#).unwrap();
        assert_eq!((options.config.n, options.config.r, options.config.w), (2, 1, 2));
        assert!(!options.found && options.address.is_empty());
        assert!(View::blank(options.partitioning, 2).ring().partition_count() >= 64);
    }

    #[test]
    fn what_only_a_simulated_world_has_is_refused_by_its_path() {
        let refused = parse(r#"{ "network": { "loss": 0.1 } }"#).unwrap_err();
        assert!(
            refused.starts_with("config.network: found a setting that applies only"),
            "{refused}"
        );
        assert!(parse(r#"{ "r": 4 }"#).unwrap_err().starts_with("config.r: found 4"));
        assert!(parse(r#"{ "colour": 1 }"#).unwrap_err().starts_with("config.colour"));
    }
}
