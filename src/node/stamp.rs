//! How a version gets its clock, and its coordinator's counter, which never names two values.

use crate::base::blob::Key;
use crate::data::version::{Actor, Clock, Dot, Record, Siblings, Version, Versioning};
use crate::node::{Node, new_actor};
use crate::protocol::config::Config;
use crate::protocol::message::{Notice, Outbox, Put, Replica, Write};

impl Node {
    /// The clock of a put: its context, and the coordinator's next counter for this key (§4.4).
    /// With it, the record that goes to the replicas. None when the counter or the clock is at its
    /// end; then nothing has been done.
    pub(super) fn stamp(
        &mut self,
        put: &Put,
        own: Option<Replica>,
        out: &mut Outbox,
    ) -> Option<(Version, Record)> {
        let Config { versioning, clock_entries_max, .. } = *self.config;
        let actor = self.identity.actor;
        let held = self.held(&put.key);
        let highest = match self.hints.is_empty() {
            true => held.as_ref().map_or(0, |held| highest_counter(held, actor)),
            false => self.highest_held(&put.key),
        };
        let floor = self.floors.get(&put.key).copied().unwrap_or(self.identity.counter_floor);
        let counter = highest.max(floor).max(put.context.get(actor)).saturating_add(1);
        let dot = Dot { actor, counter };
        let mut clock = match versioning {
            // What stays is told by the stamp alone, so there is no past to carry.
            Versioning::LastWriteWins => Clock::default(),
            _ => put.context.clone(),
        };
        match versioning {
            Versioning::Dotted => clock.add(dot, self.wall),
            _ => clock.raise(dot, self.wall),
        }
        let mut is_cut = versioning.truncates() && clock.truncate(clock_entries_max, actor);
        if counter > Clock::COUNTER_MAX || clock.entries().len() > Clock::ENTRIES_MAX {
            return None;
        }
        if let Some(held) = &held
            && versioning == Versioning::VectorClock
        {
            let lost = |version: &&Version| {
                clock.covers(&version.clock) && !put.context.covers(&version.clock)
            };
            held.versions().iter().filter(lost).for_each(|_| {
                out.notice(|| Notice::FalseDominance { key: put.key.clone() });
            });
        }
        let version = Version::made_by(dot, clock, put.content.clone());
        let record = match versioning {
            Versioning::RecordClock => {
                let (version, context) = (version.clone(), &put.context);
                let (record, is_record_cut) =
                    Siblings::beside(version, held.as_ref(), context, clock_entries_max);
                is_cut |= is_record_cut;
                record
            }
            _ => Siblings::record_under(versioning, version.clone()),
        };
        if is_cut {
            out.notice(|| Notice::ClockCut { key: put.key.clone() });
        }
        if own.is_none() {
            // It keeps no copy that would show the counter, so it must remember it by itself.
            self.raise_floor(&put.key, counter, out);
        }
        Some((version, record))
    }

    /// A version whose stamp is not the greatest is lost as it is made, and nothing held shows its
    /// counter: the node must remember it by itself.
    pub(super) fn keep_lost_counter(&mut self, key: &Key, dot: Dot, out: &mut Outbox) {
        let is_last_write_wins = self.config.versioning == Versioning::LastWriteWins;
        if is_last_write_wins && self.highest_held(key) < dot.counter {
            self.raise_floor(key, dot.counter, out);
        }
    }

    /// The highest own counter that anything held of the key shows: each for itself, because one
    /// may outdo another whose counter it does not know.
    fn highest_held(&self, key: &Key) -> u64 {
        let partition = self.ring().partition_of(key.position());
        let records = self.store.get(partition, key).into_iter().chain(self.hints.of_key(key));
        records.map(|held| highest_counter(held, self.identity.actor)).max().unwrap_or(0)
    }

    pub(super) fn forget_floors(&mut self, out: &mut Outbox) {
        self.identity.actor = new_actor(self.id, &mut self.rng);
        self.floors = Default::default();
        self.save_identity(out);
    }

    /// Remembers that own counters for this key went up to `counter`, durably.
    pub(super) fn raise_floor(&mut self, key: &Key, counter: u64, out: &mut Outbox) {
        let has_room = self.floors.len() < self.config.limits.floors_max;
        if has_room || self.floors.contains_key(key) {
            // A key's own floor replaces the common one, so it must not start lower.
            let floor = self.floors.or_insert_with(key.clone(), || self.identity.counter_floor);
            *floor = (*floor).max(counter);
            out.writes.push(Write::Floor { key: key.clone(), counter: *floor });
        } else if counter > self.identity.counter_floor {
            self.identity.counter_floor = counter;
            self.save_identity(out);
        }
    }
}

/// The highest counter of the actor in any of the versions.
pub(super) fn highest_counter(held: &Siblings, actor: Actor) -> u64 {
    // Which of the few entries is the actor's is as good as random, so nothing is branched on.
    let own = |maker: Actor, counter: u64| if maker == actor { counter } else { 0 };
    let in_history = held.history().map_or(0, |history| history.get(actor));
    held.versions().iter().fold(in_history, |highest, version| {
        let entries = version.clock.entries().iter();
        let highest = entries.fold(highest, |highest, e| highest.max(own(e.actor, e.counter)));
        highest.max(own(version.dot.actor, version.dot.counter))
    })
}
