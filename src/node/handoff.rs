//! Hinted handoff (§4.6): a fallback node stores a hinted replica, hands it off when the intended
//! replica has recovered, and then deletes it.
//!
//! ```text
//!   coordinator          fallback node        intended replica
//!        │── Store, with a hint ─▶│                   ✕   down
//!        │◀────────────── Stored ─│                   │   recovers
//!        │                        │── Handoff ───────▶│
//!        │                        │◀───── HandedOver ─│   the hint is deleted
//! ```

use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::Record;
use crate::node::Node;
use crate::node::stamp::highest_counter;
use crate::protocol::flow::{Kind, Source, StepId};
use crate::protocol::handoff::{Handoff, Turn};
use crate::protocol::message::{Asks, Cause, Durability, Mechanism, Message, Notice, Outbox};
use crate::protocol::profile::Rule;

/// The state of hinted handoff, apart from the hints themselves.
#[derive(Clone, Debug, Default)]
pub(super) struct HintedHandoff {
    pub deliveries: Handoff,
    /// Some hint has to go another way, and there was no room for it.
    has_stray_hints: bool,
    /// The keys of the hints that their targets have refused.
    pub refused: Map<Key, ()>,
    /// How many hints have been refused since one was accepted.
    refusals: usize,
}

impl Node {
    /// Merges into the hint store, apart from the node's own replicas (§4.6).
    pub(super) fn store_hint(
        &mut self,
        target: NodeId,
        key: &Key,
        siblings: &Record,
        cause: &Cause,
        out: &mut Outbox,
    ) -> bool {
        let Some(siblings) = self.unburied(key, siblings) else { return true };
        let siblings = siblings.as_ref();
        let held = self.hints.get(target, key);
        let own_counter = self.counter_at_risk(held);
        let incoming = self.with_one_tombstone(held, siblings);
        let has_room = self.can_copy(siblings)
            && self.disk_takes(held, siblings)
            && self.fits_with(held, &incoming)
            && (held.is_some() || self.hints.len() < self.config.limits.hints_max);
        if !has_room {
            out.notice(|| Notice::Overloaded { key: key.clone() });
            return false;
        }
        if let Some(siblings) = self.hints.merge(target, key, &incoming) {
            self.keep_counter(key, own_counter, &siblings, out);
            if siblings.is_deleted() {
                // A full node takes the tombstone of a value that it has refused.
                self.handoff.refused.remove(key);
            }
            out.change(key, Some(target), Some(siblings), cause);
            out.notice(|| Notice::HintStored { target, key: key.clone() });
            // Who sent it knew an older view: the hint goes on to the present homes.
            let ring = self.membership.view().ring();
            let is_astray = !ring.is_home(ring.partition_of(key.position()), target);
            self.is_replanning |= is_astray;
        }
        true
    }

    /// Scans the hint store for nodes that are back (§4.6). Their hints go with all other
    /// background work of this call.
    pub(super) fn handoff_round(&mut self, now: Instant) {
        self.handoff.refused.retain(|key, ()| self.hints.of_key(key).next().is_some());
        // A client may have merged the key, or room may have become free.
        self.is_replanning |= self.handoff.has_stray_hints;
        if !self.config.hinted_handoff || self.hints.is_empty() {
            return;
        }
        let batch_max = self.config.limits.handoff_batch_max;
        let (detector, roster) = (&self.detector, self.membership.roster());
        let is_back = |node| roster.index_of(node).is_some_and(|row| !detector.is_suspected(row));
        let HintedHandoff { deliveries, refused, .. } = &mut self.handoff;
        let may_retry = |node| self.flow.links.may_retry(now, node);
        let is_due = |node, key: &Key| may_retry(node) || !refused.contains_key(key);
        deliveries.on_scan(&self.hints, is_back, batch_max, &is_due);
    }

    /// Sends hints that a scan has picked.
    pub(super) fn hand_over(&mut self, now: Instant, out: &mut Outbox) {
        let deadline = self.step_deadline(now, self.config.replica_timeout);
        while self.admission.room() > 0 {
            let (detector, roster) = (&self.detector, self.membership.roster());
            let is_back =
                |node| roster.index_of(node).is_some_and(|row| !detector.is_suspected(row));
            let is_value =
                |to, key: &Key| self.hints.get(to, key).is_some_and(|hint| !hint.is_deleted());
            let turn = |to, key: &Key| match self.flow.links.get(to) {
                _ if !is_back(to) => Turn::Skip,
                Some(link) if link.refuses_values(now) && is_value(to, key) => Turn::Skip,
                Some(link) if !link.has_room(now) => Turn::Wait,
                _ => Turn::Send,
            };
            let Some(delivery) = self.handoff.deliveries.next_in_turn(&self.hints, &turn, deadline)
            else {
                return;
            };
            self.admission.on_begun(1);
            let request = self.request_id(delivery.sequence);
            let (key, siblings) = (delivery.key, delivery.siblings);
            let id = StepId { kind: Kind::Handoff, sequence: delivery.sequence };
            self.on_step_sent(now, delivery.target, id, key.bytes().len() + siblings.bytes());
            let cause = Cause::own(Mechanism::Handoff, request);
            out.hands_on(&key, delivery.target, cause);
            out.send(delivery.target, Message::Handoff { request, key, siblings });
        }
    }

    /// Stores a replica that is handed off. The acknowledgement promises a durable copy.
    pub(super) fn on_handoff(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        (key, siblings): (&Key, &Record),
        out: &mut Outbox,
    ) {
        let is_home = self.is_home_of(key);
        let writes = out.writes.len();
        let cause = Cause::message(Mechanism::Handoff, request, from);
        let accepted = is_home && self.store_own(key, siblings, &cause, out);
        if out.writes.len() > writes {
            self.on_caught_up(now, Source::Handoff, siblings.bytes());
        }
        if is_home && !accepted {
            self.store_what_fits(key, siblings, &cause, out);
        }
        out.durability = Durability::Everything;
        out.send(from, Message::HandedOver { request, accepted });
        if !is_home {
            let view = self.membership.view().clone();
            out.send(from, Message::View { view, asks: Asks::News });
        }
    }

    /// The owner has its replica; only now may the hint go (§4.6). If the hint has grown since it
    /// was sent, it stays for another delivery.
    pub(super) fn on_handed_over(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        accepted: bool,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        let was_repeated = self.handoff.deliveries.was_repeated(sequence);
        let Some(delivery) = self.handoff.deliveries.on_answer(from, sequence) else { return };
        let (target, key) = (delivery.target, delivery.key);
        let batch_max = self.config.limits.handoff_batch_max;
        self.handoff.refusals = if accepted { 0 } else { self.handoff.refusals.saturating_add(1) };
        if was_repeated || self.handoff.refusals > batch_max {
            self.flow.is_on = true;
        }
        if accepted && self.config.follows(Rule::DrainHints) {
            let HintedHandoff { deliveries, refused, .. } = &mut self.handoff;
            let may_retry = self.flow.links.may_retry(now, target);
            let is_due = |_, key: &Key| may_retry || !refused.contains_key(key);
            deliveries.pick_more(&self.hints, target, batch_max, &is_due);
        } else if !accepted {
            self.handoff.refused.insert(key.clone(), ());
        }
        let Some(held) = self.hints.get(target, &key) else { return };
        if !accepted || !delivery.siblings.includes(held) {
            return;
        }
        let own_counter = highest_counter(held, self.identity.actor);
        if own_counter > 0 {
            self.raise_floor(&key, own_counter, out);
        }
        self.hints.remove(target, &key);
        out.change(&key, Some(target), None, &Cause::message(Mechanism::Handoff, request, from));
        out.notice(|| Notice::HintDelivered { target, key });
        // There may be room now for one that has to go another way.
        self.is_replanning |= self.handoff.has_stray_hints;
    }

    /// Hints for a node that is no home of their keys any more go to the present homes (§4.6), to
    /// each: which of the places they stand for is not known here.
    pub(super) fn redirect_hints(&mut self, out: &mut Outbox) {
        let ring = self.membership.view().ring();
        let is_astray =
            |target: NodeId, key: &Key| !ring.is_home(ring.partition_of(key.position()), target);
        let astray: Vec<(NodeId, Key)> = self
            .hints
            .targets()
            .flat_map(|(target, records)| records.keys().map(move |key| (target, key)))
            .filter(|&(target, key)| is_astray(target, key))
            .map(|(target, key)| (target, key.clone()))
            .collect();
        let cause = Cause::local(Mechanism::Transfer);
        let mut found_room = true;
        for (target, key) in astray {
            let Some(record) = self.hints.get(target, &key).cloned() else { continue };
            let ring = self.ring();
            let homes = ring.homes(ring.partition_of(key.position())).to_vec();
            let has_room = homes.iter().all(|&home| match home == self.id {
                true => self.store_own(&key, &record, &cause, out),
                false => self.store_hint(home, &key, &record, &cause, out),
            });
            if has_room && !homes.is_empty() {
                self.hints.remove(target, &key);
                out.change(&key, Some(target), None, &cause);
            } else if homes.contains(&self.id) {
                self.store_what_fits(&key, &record, &cause, out);
            }
            found_room &= has_room;
        }
        self.handoff.has_stray_hints = !found_room;
    }
}
