//! Messages that people take in their hands while they are on their way.

use crate::base::time::Instant;
use crate::describe::kind::MessageKind;
use crate::sim::log::What;
use crate::sim::network::Loss;
use crate::sim::schedule::{Envelope, Event};
use crate::sim::verbs::message::{HandWord, OneMessage};
use crate::sim::world::World;
use crate::sim::world::sending::hop_of;

/// A message that waits for somebody to let it go.
#[derive(Clone, Debug)]
pub struct Held {
    pub envelope: Envelope,
    /// When it stopped.
    pub since: Instant,
}

impl Held {
    /// How much of its way it had behind it when it stopped.
    pub fn part(&self) -> f64 {
        let Envelope { sent, arrives, .. } = self.envelope;
        let flight = arrives.as_ms_f64() - sent.as_ms_f64();
        let flown = self.since.as_ms_f64() - sent.as_ms_f64();
        if flight > 0.0 { (flown / flight).min(1.0) } else { 1.0 }
    }
}

/// Messages held at a time.
pub(super) const HELD_MAX: usize = 10_000;

/// A command that found nothing to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Idle {
    pub at: Instant,
    pub why: String,
}

/// Of more, the first are told.
const IDLE_MAX: usize = 100;

impl World {
    /// Does what is asked with one message; says so where there is none of the kind.
    pub(super) fn meddle(&mut self, which: &OneMessage, did: u64) {
        let is_meant = |envelope: &&Envelope| {
            (envelope.from, envelope.to) == (which.from, which.to)
                && MessageKind::of(&envelope.message) == which.kind
        };
        let mut ids: Vec<u64> =
            self.under_way().filter(is_meant).map(|envelope| envelope.id).collect();
        ids.sort_unstable();
        let Some(&id) = ids.get(which.nth - 1) else {
            return self.find_nothing(format!("No {} is in flight.", which.told(&*self.setup)));
        };
        match which.act {
            HandWord::Drop => {
                let Some(held) = self.take_out(id) else { return };
                self.lose(&held.envelope, Loss::ByHand);
            }
            HandWord::Hold if self.held.len() >= HELD_MAX => {
                self.find_nothing(format!("No more than {HELD_MAX} messages can be held."));
            }
            HandWord::Hold => {
                let held = self.take_out(id);
                self.held.extend(held);
            }
            HandWord::Deliver => {
                let Some(Held { envelope, .. }) = self.take_out(id) else { return };
                self.deliver_now(envelope);
            }
            HandWord::Duplicate => self.double(id, did),
        }
    }

    /// Takes a message out of the schedule, or out of the hand that holds it.
    fn take_out(&mut self, id: u64) -> Option<Held> {
        match self.held.iter().position(|held| held.envelope.id == id) {
            Some(place) => Some(self.held.remove(place)),
            None => {
                let envelope = self.schedule.take_back(id)?;
                Some(Held { envelope, since: self.now })
            }
        }
    }

    fn deliver_now(&mut self, envelope: Envelope) {
        let arrives = self.now;
        self.schedule.at(arrives, Event::Deliver(Envelope { arrives, ..envelope }));
    }

    fn double(&mut self, id: u64, did: u64) {
        let original = self.under_way().find(|envelope| envelope.id == id);
        let Some(mut copy) = original.cloned() else { return };
        let seen = &mut self.seen;
        let hop = || hop_of(&seen.served, copy.from, copy.to, &copy.message);
        copy.id = seen.log.add(self.now, Some(did), || What::Sent(hop()));
        seen.counters.messages_duplicated += 1;
        match self.held.iter().position(|held| held.envelope.id == id) {
            Some(place) => {
                let since = self.held[place].since;
                self.held.insert(place + 1, Held { envelope: copy, since });
            }
            None => self.schedule.at(copy.arrives, Event::Deliver(copy)),
        }
    }

    /// All that is held arrives now, in the order in which it was held.
    pub(super) fn let_go(&mut self) {
        for Held { envelope, .. } in std::mem::take(&mut self.held) {
            self.deliver_now(envelope);
        }
    }

    /// Messages that wait for somebody to let them go.
    #[doc(hidden)]
    pub fn held(&self) -> &[Held] {
        &self.held
    }

    pub(super) fn find_nothing(&mut self, why: String) {
        self.note(None, || What::Idle { why: why.clone() });
        if self.seen.idle.len() < IDLE_MAX {
            self.seen.idle.push(Idle { at: self.now, why });
        }
    }

    /// Commands that found nothing to do.
    #[doc(hidden)]
    pub fn idle(&self) -> &[Idle] {
        &self.seen.idle
    }
}
