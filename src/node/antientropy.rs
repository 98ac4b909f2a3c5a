//! Anti-entropy (§4.7): two replicas descend their Merkle trees, and exchange only the keys that
//! differ.
//!
//! ```text
//!   replica             other replica
//!      │── Compare ──────────▶│   hashes, from the roots down
//!      │◀───────── Differing ─│   repeated for each level
//!      │── Keys ─────────────▶│   the keys in leaves that differ
//!      │◀───────── Different ─│   its differing records, and which it wants
//!      │── Wanted ───────────▶│
//!      │◀──────────── Mended ─│
//! ```

use crate::base::id::{NodeId, RequestId};
use crate::base::time::Instant;
use crate::data::merkle::Trees;
use crate::node::Node;
use crate::protocol::antientropy::{AntiEntropy, Bounds, Here, Step, different, differing};
use crate::protocol::flow::{Kind, Source, StepId};
use crate::protocol::message::{
    Branches, Cause, Chunk, Different, Hashes, Keys, Mechanism, Message, Notice, Outbox,
    chunk_bytes,
};

/// The Merkle trees, and the comparison in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct AntiEntropyState {
    /// Of what is in the store, as far as it was ever compared.
    pub trees: Trees,
    pub entropy: AntiEntropy,
}

impl Node {
    /// Begins to compare with the next of the other homes that is not suspected, unless an exchange
    /// is still under way. What is to be sent goes with all other background work of this call.
    pub(super) fn entropy_round(&mut self) {
        if !self.anti_entropy.entropy.is_idle() {
            return;
        }
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let others = here.others().filter(|&other| !self.is_suspected(other));
        let Some(with) = self.anti_entropy.entropy.next_of(others) else { return };
        self.anti_entropy.entropy.begin(with, here.shared(with));
    }

    /// Sends what is next of the exchange under way, unless an answer is waited for, or its turn.
    pub(super) fn compare_on(&mut self, now: Instant, out: &mut Outbox) {
        let Some(with) = self.anti_entropy.entropy.with() else { return };
        if self.anti_entropy.entropy.is_waiting() || self.admission.room() == 0 {
            return;
        }
        if self.flow.is_on && !self.pace_exchange(now, with) {
            return;
        }
        let bounds = self.entropy_bounds(now, with);
        let deadline = self.step_deadline(now, self.config.request_timeout);
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let step = self.anti_entropy.entropy.next_step(
            here,
            &mut self.anti_entropy.trees,
            bounds,
            deadline,
        );
        let Some((sequence, step)) = step else { return self.on_exchange_complete(with) };
        self.admission.on_begun(1);
        let payload = match &step {
            Step::Compare(..) => 0,
            Step::Keys(keys) => size_of_val(&keys.records[..]),
            Step::Wanted(records) => chunk_bytes(records),
        };
        self.on_step_sent(now, with, StepId { kind: Kind::AntiEntropy, sequence }, payload);
        if self.flow.is_on && matches!(step, Step::Keys(_)) {
            self.flow.links.to(with).expect_records();
        }
        let request = self.request_id(sequence);
        let message = match step {
            Step::Compare(hashes, ranges) => {
                out.notice(|| Notice::HashesSent { to: with, hashes: hashes.len() as u32 });
                Message::Compare { request, hashes, ranges }
            }
            Step::Keys(keys) => {
                out.notice(|| Notice::HashesSent { to: with, hashes: keys.records.len() as u32 });
                Message::Keys { request, keys }
            }
            Step::Wanted(records) => {
                note_sent(with, request, &records, out);
                Message::Wanted { request, records }
            }
        };
        out.send(with, message);
    }

    /// Applies flow control to the exchange. Returns whether its next step may go now.
    fn pace_exchange(&mut self, now: Instant, with: NodeId) -> bool {
        let is_full = self.flow.links.refuses_values(now, self.id);
        let (link, entropy) = (self.flow.links.to(with), &mut self.anti_entropy.entropy);
        if is_full || link.is_stalled() {
            entropy.end();
            return false;
        }
        if link.refuses_values(now) {
            entropy.withhold_values();
        }
        match entropy.has_wanted() {
            true => link.has_room(now),
            false => self.flow.intake.admits(now, Source::Exchange(self.id)),
        }
    }

    pub(super) fn refresh_trees(&mut self) {
        for partition in self.store.partitions() {
            self.anti_entropy.trees.hash(partition, self.store.partition(partition), 0);
        }
    }

    fn entropy_bounds(&mut self, now: Instant, with: NodeId) -> Bounds {
        let window =
            if self.flow.is_on { self.flow.links.to(with).window(now) } else { usize::MAX };
        let limits = &self.config.limits;
        Bounds {
            hashes_max: limits.hashes_max,
            records_max: limits.chunk_records_max,
            bytes_max: limits.chunk_bytes_max.min(window),
        }
    }

    pub(super) fn on_compare(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        hashes: &Hashes,
        ranges: u64,
        out: &mut Outbox,
    ) {
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let branches = differing(here, &mut self.anti_entropy.trees, from, hashes, ranges);
        // While another source brings this node up to date, the sender must try again later.
        let branches = branches.filter(|_| self.flow.intake.admits(now, Source::Exchange(from)));
        let is_comparable = branches.is_some();
        let branches = branches.unwrap_or_else(|| Branches::new().into());
        out.send(from, Message::Differing { request, branches, is_comparable });
    }

    pub(super) fn on_keys(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        keys: &Keys,
        out: &mut Outbox,
    ) {
        if self.flow.is_on && !self.flow.links.to(from).is_new_request(request) {
            return;
        }
        let bounds = self.entropy_bounds(now, from);
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let mut different = different(here, from, keys, bounds);
        if !self.flow.intake.admits(now, Source::Exchange(from)) {
            different.wanted.clear();
        }
        let payload = chunk_bytes(&different.records);
        note_sent(from, request, &different.records, out);
        out.send(from, Message::Different { request, different: different.into() });
        if self.flow.is_on && payload > 0 && !self.flow.links.to(from).is_stalled() {
            self.measure(now, from, payload, out);
        }
    }

    pub(super) fn on_wanted(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        records: &Chunk,
        out: &mut Outbox,
    ) {
        let accepted = self.mend(now, Source::Exchange(from), (from, request), records, out);
        out.send(from, Message::Mended { request, accepted });
    }

    /// Merges another replica's records. Returns false if this node is out of room. A record that
    /// is refused because of its own key does not count.
    fn mend(
        &mut self,
        now: Instant,
        source: Source,
        (from, request): (NodeId, RequestId),
        records: &Chunk,
        out: &mut Outbox,
    ) -> bool {
        let cause = Cause::message(Mechanism::AntiEntropy, request, from);
        let mut has_room = true;
        for (key, record) in records {
            let partition = self.ring().partition_of(key.position());
            if !self.ring().is_home(partition, self.id) || !self.ring().is_home(partition, from) {
                continue;
            }
            let before = out.writes.len();
            has_room &=
                self.store_own(key, record, &cause, out) || self.is_unmergeable(key, record);
            if out.writes.len() > before {
                self.on_caught_up(now, source, record.bytes());
                out.notice(|| Notice::RecordMended { from, key: key.clone() });
            }
        }
        has_room
    }

    pub(super) fn on_differing_branches(
        &mut self,
        from: NodeId,
        request: RequestId,
        branches: Option<&Branches>,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        let Some(branches) = branches else {
            // It knows other ranges: once gossip has brought the views together, another round.
            return self.anti_entropy.entropy.on_incomparable(from, sequence);
        };
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        if let Some(roots) =
            self.anti_entropy.entropy.on_differing_branches(from, sequence, branches, here)
        {
            out.notice(|| Notice::Compared {
                with: from,
                partitions: roots.compared as u32,
                differing: roots.differing as u32,
                bytes: roots.bytes as u64,
            });
        }
    }

    pub(super) fn on_differing_records(
        &mut self,
        now: Instant,
        from: NodeId,
        request: RequestId,
        different: &Different,
        out: &mut Outbox,
    ) {
        let Some(sequence) = self.own_sequence(request) else { return };
        // Records that come after their exchange was abandoned need not cross the link again.
        let is_awaited = self.anti_entropy.entropy.asked_about(from, sequence).is_some();
        if !is_awaited && !self.flow.is_on {
            return;
        }
        let has_room =
            self.mend(now, Source::Exchange(self.id), (from, request), &different.records, out);
        if !has_room && self.flow.is_on {
            self.flow.links.to(self.id).on_refused(now, chunk_bytes(&different.records));
        }
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        self.anti_entropy.entropy.on_differing_records(from, sequence, different, here);
        if !has_room && is_awaited {
            self.anti_entropy.entropy.end();
        }
    }

    /// Goes on even if the other replica is out of room, because this node may lack its records.
    pub(super) fn on_mended(&mut self, from: NodeId, request: RequestId, accepted: bool) {
        let Some(sequence) = self.own_sequence(request) else { return };
        if !accepted && self.anti_entropy.entropy.deadline_of(from, sequence).is_some() {
            self.anti_entropy.entropy.withhold_values();
        }
        self.anti_entropy.entropy.on_mended(from, sequence, true);
    }
}

fn note_sent(to: NodeId, request: RequestId, records: &Chunk, out: &mut Outbox) {
    for (key, record) in records {
        let bytes = (key.bytes().len() + record.bytes()) as u32;
        out.notice(|| Notice::RecordSent { to, key: key.clone(), bytes });
        out.hands_on(key, to, Cause::own(Mechanism::AntiEntropy, request));
    }
}
