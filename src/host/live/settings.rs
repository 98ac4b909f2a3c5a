//! The settings that all nodes of a ring must share: how a host stores and compares them.

use super::Host;
use crate::base::digest::Digest;
use crate::base::time::Now;
use crate::data::view::View;
use crate::host::commit::Leaving;
use crate::protocol::config::N_MAX;
use crate::protocol::message::{Admin, Input, Replication, Write};
use crate::protocol::modes::Modes;
use crate::wire::{DecodeError, FORMAT_VERSION, Hello};

impl Host {
    pub(crate) fn modes(&self) -> Modes {
        Modes::of(&self.start.config)
    }

    /// Brings the address in the view, and the settings in the journal, in line with this start.
    pub(super) fn publish_settings(&mut self, now: Now) {
        let Some(member) = self.view().membership().member(self.me) else { return };
        if *member.address != self.start.address {
            self.handle(now, Input::Admin(Admin::Advertise(self.start.address.as_str().into())));
        }
        let replication = Replication::of(&self.start.config);
        if self.keeping.replication() != Some(replication) {
            self.outbox.writes.push(Write::Replication(replication));
            self.empty_outbox(now);
        }
        let modes = self.modes();
        if self.keeping.modes() != Some(modes) {
            let mut record = Vec::new();
            self.keeping.apply_modes(modes, &mut record);
            self.commit.call(&record, Leaving::default());
        }
    }

    /// Returns the digest of the settings, for the handshake.
    pub(super) fn settings(&self) -> u64 {
        self.settings_with(self.claims_zones())
    }

    pub(super) fn settings_with(&self, has_zones: bool) -> u64 {
        let replication = Replication::of(&self.start.config);
        digest(replication, self.modes(), self.layout(replication.n), has_zones)
    }

    /// Returns the hello of a node of this ring that cannot work with this one, and the reason.
    pub(crate) fn conflict(&self, bytes: &[u8]) -> Option<(Hello, String)> {
        let version = match Hello::decode(bytes) {
            Err(DecodeError::OtherVersion { found }) => found,
            _ => FORMAT_VERSION,
        };
        let hello = Hello::decode_as(version, bytes).ok()?;
        if hello.ring != self.ring {
            return None;
        }
        let (own, other) = (&self.start.name, &hello.name);
        let reason = if version != FORMAT_VERSION {
            let (older, newer) = if version < FORMAT_VERSION { (other, own) } else { (own, other) };
            format!(
                "incompatible release: {older} runs an older one than {newer}; update all nodes"
            )
        } else if hello.settings == self.settings_with(!self.claims_zones()) {
            self.zone_disagreement(other)
        } else if hello.settings != self.settings() {
            self.disagreement(&hello)
        } else {
            return None;
        };
        Some((hello, reason))
    }

    /// Names the settings in which another node differs from this one. Its handshake has only
    /// their digest, so this tries every combination.
    fn disagreement(&self, hello: &Hello) -> String {
        let (own, other) = (&self.start.name, &hello.name);
        let found = (1..=N_MAX as u8).find_map(|n| {
            let layout = self.layout(n);
            let quorums = (1..=n).flat_map(|r| (1..=n).map(move |w| Replication { n, r, w }));
            let mut all = quorums.flat_map(|one| Modes::all().map(move |modes| (one, modes)));
            all.find(|&(one, modes)| {
                [false, true]
                    .map(|zones| digest(one, modes, layout, zones))
                    .contains(&hello.settings)
            })
        });
        let Some((replication, modes)) = found else {
            return format!("the partitioning differs between {own} and {other}");
        };
        let ours = described(Replication::of(&self.start.config), self.modes());
        let pairs = ours.into_iter().zip(described(replication, modes));
        let differences: Vec<String> = pairs
            .filter(|(ours, theirs)| ours != theirs)
            .map(|((name, ours), (_, theirs))| {
                format!("{name} is {ours} on {own}, but {theirs} on {other}")
            })
            .collect();
        format!("the settings differ: {}", differences.join("; "))
    }

    /// Returns the digest of the partitioning.
    fn layout(&self, n: u8) -> u64 {
        View::blank(self.start.partitioning, n.into()).digest()
    }
}

fn digest(Replication { n, r, w }: Replication, modes: Modes, layout: u64, has_zones: bool) -> u64 {
    let mut digest = Digest::default();
    let [versioning, quorum, read_repair] = modes.encode();
    [n, r, w, versioning, quorum, read_repair].iter().for_each(|&one| digest.word(one.into()));
    digest.word(layout);
    if has_zones {
        digest.bytes(b"zones");
    }
    digest.value()
}

fn described(Replication { n, r, w }: Replication, modes: Modes) -> [(&'static str, String); 6] {
    [
        ("n", n.to_string()),
        ("r", r.to_string()),
        ("w", w.to_string()),
        ("versioning", modes.versioning.to_string()),
        ("quorum", modes.quorum_word().into()),
        ("read_repair", modes.read_repair_word().into()),
    ]
}

#[cfg(test)]
mod tests;
