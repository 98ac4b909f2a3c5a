//! Hinted handoff (§4.6): a fallback node stores a hinted replica, hands it off when the intended
//! replica has recovered, and then deletes it.
//!
//! ```text
//!   coordinator          fallback node        intended replica
//!        │── Store, with a hint ─▶│                   ✕   down
//!        │◀────────────── Stored ─│                   │   recovers
//!        │                        │── Handoff ───────▶│
//!        │                        │◀───── HandedOver ─│   the hinted replica is deleted
//! ```
//!
//! The functions are in that order, and special cases come last. The intended replica is the hint's
//! *target*. The scheduler in `background.rs` decides when a `Handoff` leaves, and repeats one that
//! is lost or refused.

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::data::version::Record;
use crate::node::Node;
use crate::node::background::Call;
use crate::node::stamp::highest_counter;
use crate::protocol::handoff::{Delivery, Handoff};
use crate::protocol::message::{Asks, Cause, Durability, Mechanism, Message, Notice, Outbox};

/// The state of hinted handoff, apart from the hinted replicas themselves.
#[derive(Clone, Debug, Default)]
pub(super) struct HintedHandoff {
    pub deliveries: Handoff,
    /// Whether [`Node::redirect_hints`] could not store some hint, and must be tried again.
    pub has_stray_hints: bool,
}

impl Node {
    /// Stores versions for `target`, separately from this node's own keys. Returns false if there
    /// is no room for them.
    pub(super) fn store_hint(
        &mut self,
        target: NodeId,
        key: &Key,
        siblings: &Record,
        cause: &Cause,
        out: &mut Outbox,
    ) -> bool {
        // Drop the versions whose delete has been garbage-collected, so that they do not return.
        let Some(siblings) = self.unburied(key, siblings) else { return true };
        let held = self.hints.get(target, key);
        let incoming = self.with_one_tombstone(held, &siblings); // Concurrent deletes become one.
        let has_room = self.can_copy(&siblings) // It has this ring's versioning.
            && self.disk_takes(held, &siblings) // The disk is not full.
            && self.fits_with(held, &incoming) // The key stays within its limit on siblings.
            && (held.is_some() || self.hints.len() < self.config.limits.hints_max);
        if !has_room {
            out.notice(|| Notice::Overloaded { key: key.clone() });
            return false;
        }
        let own_counter = self.counter_at_risk(held);
        let Some(merged) = self.hints.merge(target, key, &incoming) else { return true };
        // A truncated vector clock (§4.4) may lose this node's counter, which no write may reuse.
        self.keep_counter(key, own_counter, &merged, out);
        self.on_hint_changed(key, &merged);
        out.change(key, Some(target), Some(merged), cause); // This writes it to disk.
        out.notice(|| Notice::HintStored { target, key: key.clone() });
        self.is_replanning |= self.is_stray(target, key);
        true
    }

    /// Scans the hinted replicas periodically, and returns the targets that have recovered. The
    /// scheduler then calls [`Node::hand_over`] for each of their hints.
    pub(super) fn handoff_round(&self) -> Vec<NodeId> {
        let targets = self.hints.targets().map(|(target, _)| target);
        targets.filter(|&target| !self.is_suspected(target)).collect()
    }

    /// Returns the message that delivers a hinted replica. This node keeps its copy meanwhile.
    pub(super) fn hand_over(&self, delivery: Delivery, out: &mut Outbox) -> Message {
        let Delivery { sequence, target, key, siblings, .. } = delivery;
        let request = self.request_id(sequence);
        out.hands_on(&key, target, Cause::own(Mechanism::Handoff, request));
        Message::Handoff { request, key, siblings }
    }

    /// At the target: merges the versions into its own store. Returns whether it has accepted them.
    pub(super) fn on_handoff(
        &mut self,
        call: Call,
        key: &Key,
        siblings: &Record,
        out: &mut Outbox,
    ) -> bool {
        let cause = Cause::message(Mechanism::Handoff, call.request, call.peer);
        let is_replica = self.is_home_of(key);
        let accepted = is_replica && self.store_own(key, siblings, &cause, out);
        // The sender will delete its copy, so the response waits until this one is on disk.
        out.durability = Durability::Everything;
        out.send(call.peer, Message::HandedOver { request: call.request, accepted });
        if !is_replica {
            // The membership has changed, and the sender must learn who the replicas are now.
            out.send(
                call.peer,
                Message::View { view: self.membership.view().clone(), asks: Asks::News },
            );
        } else if !accepted {
            self.store_what_fits(key, siblings, &cause, out);
        }
        accepted
    }

    /// Deletes a hinted replica only after its target has accepted it, so that no copy is lost.
    pub(super) fn on_handed_over(&mut self, delivery: Delivery, out: &mut Outbox) {
        let Delivery { sequence, target, key, siblings: delivered, .. } = delivery;
        // If a newer write has arrived since the `Handoff` left, the hint stays for another one.
        let Some(held) = self.hints.get(target, &key).filter(|held| delivered.includes(held))
        else {
            return;
        };
        // If this node has coordinated one of the versions, it must remember the counter it used.
        let own_counter = highest_counter(held, self.identity.actor);
        if own_counter > 0 {
            self.raise_floor(&key, own_counter, out);
        }
        self.hints.remove(target, &key);
        let cause = Cause::message(Mechanism::Handoff, self.request_id(sequence), target);
        out.change(&key, Some(target), None, &cause);
        out.notice(|| Notice::HintDelivered { target, key });
        self.is_replanning |= self.handoff.has_stray_hints; // There is room for one of those now.
    }

    /// Returns whether hinted handoff is enabled, and not switched off.
    pub(super) fn hands_off(&self) -> bool {
        self.config.hinted_handoff && self.switches.hinted_handoff
    }

    /// Returns whether a hint is *stray*: the membership has changed (§4.9), and its target is no
    /// longer a replica of the key. Setting `is_replanning` then has it redirected.
    fn is_stray(&self, target: NodeId, key: &Key) -> bool {
        !self.ring().is_home(self.ring().partition_of(key.position()), target)
    }

    /// Readdresses each stray hint to all of its key's current replicas, because this node cannot
    /// tell which of them has replaced the target.
    pub(super) fn redirect_hints(&mut self, out: &mut Outbox) {
        let strays: Vec<(NodeId, Key)> = self
            .hints
            .targets()
            .flat_map(|(target, records)| records.keys().map(move |key| (target, key)))
            .filter(|&(target, key)| self.is_stray(target, key))
            .map(|(target, key)| (target, key.clone()))
            .collect();
        let cause = Cause::local(Mechanism::Transfer);
        self.handoff.has_stray_hints = false;
        for (target, key) in strays {
            let Some(record) = self.hints.get(target, &key).cloned() else { continue };
            let replicas = self.ring().homes(self.ring().partition_of(key.position())).to_vec();
            let has_room = replicas.iter().all(|&replica| match replica == self.id {
                true => self.store_own(&key, &record, &cause, out),
                false => self.store_hint(replica, &key, &record, &cause, out),
            });
            if has_room && !replicas.is_empty() {
                self.hints.remove(target, &key);
                out.change(&key, Some(target), None, &cause);
            } else if replicas.contains(&self.id) {
                self.store_what_fits(&key, &record, &cause, out);
            }
            self.handoff.has_stray_hints |= !has_room;
        }
    }
}
