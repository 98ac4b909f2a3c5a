//! The hello that a host sends, and which hellos it accepts.

use super::conflicts::Conflict;
use super::{Host, Refused};
use crate::wire::{DecodeError, Hello};

impl Host {
    /// Returns the hello that names this node on a new link.
    pub fn hello(&self) -> Hello {
        Hello {
            ring: self.ring,
            node: self.me,
            name: self.start.name.clone(),
            address: self.start.address.clone(),
            settings: self.settings(),
        }
    }

    /// Returns the other side's hello, if that node can work with this one.
    ///
    /// A hello proves nothing. On a socket, pass only what
    /// [`Handshake::proved_hello`](crate::Handshake::proved_hello) returns.
    pub fn greet(&mut self, bytes: &[u8]) -> Result<Hello, Refused> {
        self.greet_with_conflict(bytes).map_err(|(refused, _)| refused)
    }

    /// Like [`Host::greet`], and returns the conflict behind a refusal.
    pub(crate) fn greet_with_conflict(
        &mut self,
        bytes: &[u8],
    ) -> Result<Hello, (Refused, Option<Conflict>)> {
        let refused = match self.judge(bytes) {
            Ok(hello) => {
                self.conflicts.end(hello.node);
                self.on_greeted(hello.node, hello.settings == self.settings_with(true));
                return Ok(hello);
            }
            Err(refused) => refused,
        };
        self.counts.unwelcome += 1;
        let conflict = self.conflict(bytes).map(|(Hello { node, name, .. }, reason)| Conflict {
            node,
            name,
            reason,
        });
        // A member that has lost its disk sends such a hello once, and holds no keys.
        if let Some(conflict) = conflict.clone().filter(|_| !self.lacks_only_zones(bytes)) {
            self.conflicts.add(conflict);
        }
        Err((refused, conflict))
    }

    /// Returns whether a hello has this node's settings, except that its ring has no zones.
    pub(crate) fn lacks_only_zones(&self, bytes: &[u8]) -> bool {
        let lacks = |hello: Hello| hello.settings == self.settings_with(false);
        self.claims_zones() && Hello::decode(bytes).is_ok_and(lacks)
    }

    fn judge(&self, bytes: &[u8]) -> Result<Hello, Refused> {
        let hello = Hello::decode(bytes).map_err(|error| match error {
            DecodeError::OtherVersion { .. } => Refused::OtherRelease,
            _ => Refused::NotAHello,
        })?;
        if hello.ring != self.ring {
            return Err(Refused::OtherRing);
        }
        let is_other_kind = hello.settings == self.settings_with(!self.claims_zones());
        if hello.settings != self.settings() && !(is_other_kind && self.is_unsure_of_zones()) {
            return Err(Refused::OtherSettings);
        }
        if hello.node == self.me {
            return Err(Refused::Oneself);
        }
        Ok(hello)
    }
}
