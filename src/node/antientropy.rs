//! Anti-entropy (§4.7): two replicas descend their Merkle trees, and exchange only the keys that
//! differ. A node has one tree for each partition, which is the paper's key range.
//!
//! ```text
//!   initiator           other replica
//!      │── Compare ──────────▶│   hashes, at first of the roots
//!      │◀───────── Differing ─│   which of them differ; repeated with their children
//!      │── Keys ─────────────▶│   the hash of each key in the leaves that differ
//!      │◀───────── Different ─│   its versions of the keys that differ, and which it wants
//!      │── Wanted ───────────▶│   the initiator's versions of those
//!      │◀──────────── Mended ─│   the acknowledgement
//! ```
//!
//! The functions are in that order. Only the initiator remembers how far the descent has come, in
//! its [`AntiEntropy`]. The scheduler in `background.rs` decides when its next message leaves. A
//! *branch* is any subtree, and [`Here`] is this node's id, ring and store.

use crate::base::id::{NodeId, RequestId};
use crate::base::time::Instant;
use crate::data::merkle::Trees;
use crate::node::Node;
use crate::node::background::Call;
use crate::protocol::antientropy::{AntiEntropy, Bounds, Here, Step, different, differing};
use crate::protocol::message::{
    Branches, Cause, Chunk, Different, Hashes, Keys, Mechanism, Message, Notice, Outbox,
};

#[derive(Clone, Debug, Default)]
pub(super) struct AntiEntropyState {
    /// A tree is brought up to date when it is compared, and not at every write.
    pub trees: Trees,
    /// The exchange that this node has initiated. There is at most one at a time.
    pub exchange: AntiEntropy,
    /// The peers to compare with next, without waiting for the timer.
    pub due: Vec<NodeId>,
    /// Present from a lost disk until this node has begun an exchange with each peer.
    pub compared_since_loss: Option<Vec<NodeId>>,
}

impl Node {
    /// Periodically initiates an exchange with the next node that shares a partition with this one,
    /// and is not suspected. It covers all the partitions that they share.
    pub(super) fn anti_entropy_round(&mut self) {
        if !self.anti_entropy.exchange.is_idle() || !self.anti_entropy.due.is_empty() {
            return;
        }
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let compared = &mut self.anti_entropy.compared_since_loss;
        compared.take_if(|done| !done.is_empty() && here.others().all(|it| done.contains(&it)));
        let compared = self.anti_entropy.compared_since_loss.as_ref();
        let is_wanted =
            |peer| self.switches.anti_entropy || compared.is_some_and(|done| !done.contains(&peer));
        let peers = here.others().filter(|&peer| is_wanted(peer) && !self.is_suspected(peer));
        let Some(peer) = self.anti_entropy.exchange.next_of(peers) else { return };
        if let Some(done) = &mut self.anti_entropy.compared_since_loss
            && !done.contains(&peer)
        {
            done.push(peer);
        }
        self.anti_entropy.exchange.begin(peer, here.shared(peer));
    }

    /// Returns the initiator's next message, if any is left. It is due an answer by `deadline`.
    pub(super) fn continue_exchange(
        &mut self,
        peer: NodeId,
        max_size: Bounds,
        deadline: Instant,
        out: &mut Outbox,
    ) -> Option<Message> {
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let AntiEntropyState { trees, exchange, .. } = &mut self.anti_entropy;
        let Some((sequence, step)) = exchange.next_step(here, trees, max_size, deadline) else {
            self.on_exchange_complete(peer);
            return None;
        };
        let request = self.request_id(sequence);
        Some(match step {
            Step::Compare(hashes, ranges) => {
                out.notice(|| Notice::HashesSent { to: peer, hashes: hashes.len() as u32 });
                Message::Compare { request, hashes, ranges }
            }
            Step::Keys(keys) => {
                out.notice(|| Notice::HashesSent { to: peer, hashes: keys.records.len() as u32 });
                Message::Keys { request, keys }
            }
            Step::Wanted(records) => {
                note_sent(peer, request, &records, out);
                Message::Wanted { request, records }
            }
        })
    }

    /// At the other replica: responds with the branches whose hashes differ from its own. If
    /// `ranges` shows that the initiator divides the ring differently, that abandons the exchange.
    pub(super) fn on_compare(
        &mut self,
        call: Call,
        hashes: &Hashes,
        ranges: u64,
        out: &mut Outbox,
    ) {
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let branches = differing(here, &mut self.anti_entropy.trees, call.peer, hashes, ranges);
        let is_comparable = branches.is_some();
        let branches = branches.unwrap_or_else(|| Branches::new().into());
        out.send(call.peer, Message::Differing { request: call.request, branches, is_comparable });
    }

    /// Descends one level: the children of the branches that differ are compared next, and the keys
    /// of the leaves that differ are listed. Below an equal hash, nothing is ever compared.
    pub(super) fn on_differing(&mut self, call: Call, branches: &Branches, out: &mut Outbox) {
        let (exchange, sequence) = (&mut self.anti_entropy.exchange, call.request.sequence);
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let root_counts = exchange.on_differing_branches(call.peer, sequence, branches, here);
        if let Some(roots) = root_counts {
            out.notice(|| Notice::Compared {
                with: call.peer,
                partitions: roots.compared as u32,
                differing: roots.differing as u32,
                bytes: roots.bytes as u64,
            });
        }
    }

    /// At the other replica: responds with its versions of the keys that differ, and asks for the
    /// initiator's. A hash cannot tell which side is newer, so both may be sent.
    pub(super) fn on_keys(&self, call: Call, keys: &Keys, max_size: Bounds, out: &mut Outbox) {
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let Call { peer, request } = call;
        let different = different(here, peer, keys, max_size);
        note_sent(peer, request, &different.records, out);
        out.send(peer, Message::Different { request, different: different.into() });
    }

    /// Merges the other replica's versions, and queues the keys that it wants. Returns false if
    /// this node is out of room.
    pub(super) fn on_different(&mut self, call: Call, sent: &Different, out: &mut Outbox) -> bool {
        let has_room = self.merge_records(call, &sent.records, out);
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        let exchange = &mut self.anti_entropy.exchange;
        exchange.on_differing_records(call.peer, call.request.sequence, sent, here);
        has_room
    }

    /// At the other replica: merges the initiator's versions.
    pub(super) fn on_wanted(&mut self, call: Call, records: &Chunk, out: &mut Outbox) {
        let accepted = self.merge_records(call, records, out);
        out.send(call.peer, Message::Mended { request: call.request, accepted });
    }

    /// Lets the exchange go on to the next branch that differs.
    pub(super) fn on_mended(&mut self, call: Call) {
        self.anti_entropy.exchange.on_mended(call.peer, call.request.sequence);
    }

    /// Merges versions as a write does: vector clocks decide which stay (§4.4). Returns false if the
    /// store is full. An *unmergeable* key, with too many siblings, leaves room for other keys.
    fn merge_records(&mut self, call: Call, records: &Chunk, out: &mut Outbox) -> bool {
        let cause = Cause::message(Mechanism::AntiEntropy, call.request, call.peer);
        let mut has_room = true;
        for (key, record) in records {
            let (ring, partition) = (self.ring(), self.ring().partition_of(key.position()));
            // The membership may have changed since the exchange began.
            if !ring.is_home(partition, self.id) || !ring.is_home(partition, call.peer) {
                continue;
            }
            let writes_before = out.writes.len();
            has_room &=
                self.store_own(key, record, &cause, out) || self.is_unmergeable(key, record);
            if out.writes.len() > writes_before {
                out.notice(|| Notice::RecordMended { from: call.peer, key: key.clone() });
            }
        }
        has_room
    }

    /// Makes an exchange with each node that shares a partition with this one due.
    pub(super) fn compare_with_all_peers(&mut self) {
        let here = Here { own: self.id, ring: self.membership.view().ring(), store: &self.store };
        for peer in here.others() {
            if !self.anti_entropy.due.contains(&peer) {
                self.anti_entropy.due.push(peer);
            }
        }
    }

    /// Begins an exchange with the next peer that is due and not suspected, unless one is under way.
    #[cold]
    pub(super) fn begin_due_exchange(&mut self) {
        while self.anti_entropy.exchange.is_idle()
            && let Some(peer) = self.anti_entropy.due.pop()
        {
            let ring = self.membership.view().ring();
            let here = Here { own: self.id, ring, store: &self.store };
            if here.shared(peer).next().is_some() && !self.is_suspected(peer) {
                self.anti_entropy.exchange.begin(peer, here.shared(peer));
            }
        }
    }

    /// Abandons this node's exchanges, unless they refill its disk.
    pub(super) fn stop_comparing(&mut self) {
        self.anti_entropy.due.clear();
        if !self.view().is_restoring_disk() {
            self.anti_entropy.exchange.end();
        }
    }

    /// Brings every tree up to date, for the simulator's check of invariants.
    pub(super) fn refresh_trees(&mut self) {
        for partition in self.store.partitions() {
            self.anti_entropy.trees.hash(partition, self.store.partition(partition), 0);
        }
    }
}

/// Tells observers which records a node sends.
fn note_sent(to: NodeId, request: RequestId, records: &Chunk, out: &mut Outbox) {
    for (key, record) in records {
        let bytes = (key.bytes().len() + record.bytes()) as u32;
        out.notice(|| Notice::RecordSent { to, key: key.clone(), bytes });
        out.hands_on(key, to, Cause::own(Mechanism::AntiEntropy, request));
    }
}
