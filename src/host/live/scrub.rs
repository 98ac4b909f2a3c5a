//! Checks the journal of a running node. The node has all its records in memory, so a compaction
//! repairs any damage without loss. The driver reads the bytes, and sets the pace.

use super::Host;
use crate::api::check::JournalDamage;
use crate::wire::journal::{JournalEnd, Verifier};

#[derive(Debug)]
pub(super) struct Scrub {
    /// The journal's durable length. `None` while the file is being replaced.
    durable: Option<usize>,
    pass: Option<Verifier>,
    damage: Option<JournalDamage>,
}

impl Scrub {
    pub fn new(length: usize, damaged_at: Option<usize>) -> Scrub {
        let damage = damaged_at.map(|at| JournalDamage {
            at,
            count: 1,
            was_found_at_start: true,
            is_repaired: false,
        });
        Scrub { durable: Some(length), pass: None, damage }
    }

    pub fn needs_repair(&self) -> bool {
        self.damage.is_some_and(|damage| !damage.is_repaired)
    }

    pub fn on_replacing(&mut self) {
        (self.durable, self.pass) = (None, None);
    }

    pub fn on_durable(&mut self, length: usize) {
        let was_replaced = self.durable.replace(length).is_none();
        if let Some(damage) = &mut self.damage {
            damage.is_repaired |= was_replaced;
        }
    }
}

impl Host {
    /// Begins a pass over all that is durable now. Returns false if there is nothing to check.
    pub(crate) fn begin_scrub(&mut self) -> bool {
        let end = self.scrub.durable.filter(|&end| end > 0 && !self.scrub.needs_repair());
        let format = self.keeping.format();
        self.scrub.pass = end.map(|end| Verifier::new(format, self.ring, self.me, end));
        self.scrub.pass.is_some()
    }

    /// Takes the next chunk, which is empty if no more can be read. Returns whether to go on.
    pub(crate) fn scrub(&mut self, chunk: &[u8]) -> bool {
        let Scrub { pass, damage, .. } = &mut self.scrub;
        let result = pass.as_mut().map_or(Ok(false), |verifier| verifier.feed(chunk));
        if let Err(at) = result {
            let earlier = damage.unwrap_or_default();
            *damage =
                Some(JournalDamage { at, count: earlier.count + 1, is_repaired: false, ..earlier });
        }
        pass.take_if(|_| result != Ok(true));
        pass.is_some()
    }

    /// Returns where the durable journal ends, unless it is being replaced or is due to be.
    pub(crate) fn journal_end(&self) -> Option<JournalEnd> {
        let length = self.scrub.durable.filter(|_| !self.scrub.needs_repair())?;
        JournalEnd::new(self.keeping.format(), length)
    }

    /// Returns the damage that the node has found since it started.
    pub(crate) fn journal_damage(&self) -> Option<JournalDamage> {
        self.scrub.damage
    }
}
