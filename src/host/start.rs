//! What a host is told before it runs, and what is wrong with that.

use std::fmt;
use std::rc::Rc;

use crate::data::partitioning::Partitioning;
use crate::data::version::Versioning;
use crate::data::zones::skeleton;
use crate::protocol::config::{Config, Profile};
use crate::wire::journal::BadJournal;
use crate::wire::{self, Secret};

const ZONE_BYTES_MAX: usize = 64;

/// What a host is made of.
#[derive(Clone, Debug)]
pub struct Start {
    /// 1 to 32 of `a-z 0-9 -`.
    pub ring: String,
    pub secret: Secret,
    /// 1 to 16 of `A-Z a-z 0-9 _ -`, and no other node's of the ring.
    pub name: String,
    /// Where others can dial this node, the URL of a WebSocket; empty when they cannot.
    pub address: String,
    pub config: Rc<Config>,
    /// The same for every node of a ring.
    pub partitioning: Partitioning,
    pub founding: Founding,
    /// About how many bytes the node may keep: so many that its runtime can read them all when it
    /// starts again. Beyond it the node takes only what makes room.
    pub kept_bytes_max: usize,
}

/// What a node does that has never been a member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Founding {
    /// It is the ring's first node.
    Found,
    /// It waits until it is told through whom to join ([`crate::host::Host::join`]).
    Wait,
}

impl Start {
    /// The first thing that is wrong, if any.
    pub(super) fn check(&self) -> Result<(), BadStart> {
        let bad = |field, found: &str, allowed| {
            let found = found.chars().take(40).collect();
            Err(BadStart::Field { field, found, allowed })
        };
        if !wire::is_ring_name(&self.ring) {
            return bad("ring", &self.ring, "1 to 32 characters from a-z, 0-9 and -");
        }
        if !wire::is_node_name(&self.name) {
            return bad("name", &self.name, "1 to 16 characters from A-Z, a-z, 0-9, _ and -");
        }
        if !wire::is_address(&self.address) {
            return bad(
                "address",
                &self.address,
                "an empty string, or a URL that begins with ws:// or wss://",
            );
        }
        if self.config.profile != Profile::Production {
            let allowed = "only the production profile; start from Profile::Production.config()";
            return bad("config.profile", "paper", allowed);
        }
        Ok(())
    }
}

/// Accepts the empty text, which means no zone. Commas separate the zones of a list.
pub(super) fn check_zone(zone: &str) -> Result<(), BadStart> {
    let is_plain = !zone.contains(|letter: char| letter.is_control() || letter == ',');
    let is_visible = zone.is_empty() || !skeleton(zone).is_empty();
    if zone.len() <= ZONE_BYTES_MAX && is_plain && is_visible && zone.trim() == zone {
        return Ok(());
    }
    let allowed = "a name of up to 64 bytes, without commas, control characters or outer spaces";
    Err(BadStart::Field { field: "zone", found: zone.chars().take(80).collect(), allowed })
}

/// A host that cannot start. Its journal is as it was.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadStart {
    Field {
        field: &'static str,
        found: String,
        allowed: &'static str,
    },
    Journal(BadJournal),
    /// The journal's records are kept in a way that the settings do not go with.
    Versioning {
        found: Versioning,
        kept: Versioning,
    },
    /// The ring was founded with another N.
    OtherN {
        found: usize,
        stored: usize,
    },
    /// The ring was founded with another partitioning.
    OtherPartitioning,
}

const MIGRATE: &str = "start a new ring and copy the data with `ring export` and `ring import`";

impl fmt::Display for BadStart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            BadStart::Field { field, found, allowed } => {
                write!(f, "{field}: found {found:?}, allowed {allowed}")
            }
            BadStart::OtherN { found, stored } => write!(
                f,
                "n is {found}, but this ring was founded with N = {stored}. Leave n out to keep \
                 N = {stored}. To change N, {MIGRATE}."
            ),
            BadStart::OtherPartitioning => write!(
                f,
                "partitioning differs from the one that this ring was founded with. To change it, \
                 {MIGRATE}."
            ),
            BadStart::Journal(bad) => bad.fmt(f),
            BadStart::Versioning { found, kept } => write!(
                f,
                "versioning is {found}, but this ring uses {kept}, and the change could lose \
                 writes. Set it to {kept}. To change it, {MIGRATE}."
            ),
        }
    }
}

impl std::error::Error for BadStart {}
