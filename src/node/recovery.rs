//! What a node does under [`safe_recovery`](Config::safe_recovery), when
//! its storage may be an old copy (D23) or has been lost (D30).

use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::time::{Instant, WallTime};
use crate::data::version::{Clock, Context, Version, Versioning};
use crate::data::view::View;
use crate::node::{Node, new_actor};
use crate::protocol::antientropy::Here;
use crate::protocol::config::Config;
use crate::protocol::message::{Asks, Message, Notice, Outbox, Write};

/// What a node knows about the loss of its storage.
#[derive(Clone, Debug)]
pub(super) struct Recovery {
    /// Started on an empty disk, so its actor is new already.
    pub is_reborn: bool,
    /// While the node refills lost storage: the replicas whose data it has fetched so far.
    pub refilled_from: Option<Vec<NodeId>>,
    /// Of the first call.
    pub started_at: WallTime,
}

impl Node {
    /// Moves all counters past the wall clock in microseconds, which no earlier incarnation has
    /// reached. Plain clocks need this instead of a new actor: once truncated, they no longer
    /// supersede their ancestors.
    pub(super) fn skip_used_counters(&mut self) {
        let microseconds = u64::try_from(self.wall.0 / 1_000).unwrap_or(0);
        let floor = self.identity.counter_floor.max(microseconds.min(Clock::COUNTER_MAX / 2));
        let floors = std::mem::take(&mut self.floors);
        self.identity.counter_floor = floors.values().copied().fold(floor, u64::max);
    }

    /// Returns whether this node knows of no other member, past or present.
    pub(super) fn knows_no_others(&self) -> bool {
        self.membership.view().entries().members.iter().all(|member| member.node == self.id)
    }

    /// Handles the views that must not be merged as usual, and returns whether `theirs` was one.
    ///
    /// A node that starts on empty storage without a node to join founds a ring, and owns every
    /// partition of it. Merged into the real ring, that view would take partitions from the nodes
    /// that hold their data. So members ignore it, and the founder replaces it with theirs.
    /// The same holds for several nodes that found a ring together.
    pub(super) fn reconcile_founding(
        &mut self,
        now: Instant,
        theirs: &Rc<View>,
        out: &mut Outbox,
    ) -> bool {
        let (mine, ring) = (self.membership.view(), theirs.ring());
        if theirs.sole_founder().is_some() {
            return mine.ring().is_known();
        }
        if is_initial(theirs) && first_change(mine).is_some() && mine.sole_founder().is_none() {
            return mine.ring().is_known();
        }
        if self.has_founded_again(theirs) {
            self.begin_refill(out);
            self.adopt(now, theirs.clone(), out);
            // The other founders have lost their storage too, and must know before the next read.
            for member in theirs.joined().filter(|member| member.node != self.id) {
                out.send(member.node, Message::View { view: theirs.clone(), asks: Asks::Nothing });
            }
            return true;
        }
        let is_listed = theirs.member(self.id).is_some() && ring.is_known();
        if !self.knows_no_others() || !is_listed || !mine.is_alike(theirs) {
            return false;
        }
        let is_founder = mine.sole_founder().is_some();
        // A node that has only just joined is not a replica of anything yet.
        if ring.partitions().any(|partition| ring.is_home(partition, self.id)) {
            self.begin_refill(out);
        }
        if is_founder {
            self.adopt(now, theirs.clone(), out);
        }
        is_founder
    }

    /// Returns whether this node and its co-founders have founded, on empty storage, a ring that
    /// existed already: its membership changed before this node started.
    fn has_founded_again(&self, theirs: &View) -> bool {
        let mine = self.membership.view();
        self.recovery.is_reborn
            && is_initial(mine)
            && mine.is_alike(theirs)
            && theirs.ring().is_known()
            && first_change(theirs).is_some_and(|at| at < self.recovery.started_at)
    }

    /// Others know of a life of this node that its disk does not: the disk was lost, or is older
    /// than it had been. A new incarnation begins, past all that were heard of; and a new actor,
    /// unless the disk was empty and the actor is new already, so no counter is issued twice.
    pub(super) fn remember(&mut self, forgotten: Option<u32>, out: &mut Outbox) {
        let Some(forgotten) = forgotten else { return };
        self.identity.incarnation = forgotten.saturating_add(1);
        if !self.recovery.is_reborn {
            self.identity.actor = new_actor(self.id, &mut self.rng);
            self.recovery.is_reborn = true;
        }
        let is_unaware = self.recovery.refilled_from.is_none() && self.ring().is_known();
        if self.config.safe_recovery && is_unaware {
            self.begin_refill(out);
        }
        self.membership.reincarnate(self.identity.incarnation);
        self.save_identity(out);
        let (incarnation, actor) = (self.identity.incarnation, self.identity.actor);
        out.notice(|| Notice::Started { incarnation, actor });
    }

    /// Starts to fetch this node's data from all other replicas.
    pub(super) fn begin_refill(&mut self, out: &mut Outbox) {
        // An exchange that began earlier may have left out partitions.
        self.anti_entropy.exchange.end();
        if self.recovery.refilled_from.replace(Vec::new()).is_none() {
            out.writes.push(Write::Refilling(true));
            self.is_replanning = true;
        }
    }

    /// Begins anti-entropy with the next replica that is still to be compared, or ends the refill.
    pub(super) fn refill_round(&mut self, out: &mut Outbox) {
        let Some(done) = &self.recovery.refilled_from else { return };
        let view = self.membership.view();
        let here = Here { own: self.id, ring: view.ring(), store: &self.store };
        let pending = || here.others().filter(|other| !done.contains(other));
        if pending().next().is_none() {
            self.recovery.refilled_from = None;
            out.writes.push(Write::Refilling(false));
        } else if self.anti_entropy.exchange.is_idle()
            && let Some(with) =
                self.anti_entropy.exchange.next_of(pending().filter(|&n| !self.is_suspected(n)))
        {
            self.anti_entropy.exchange.begin(with, here.shared(with));
        }
    }

    /// Records that an anti-entropy exchange has run to its end.
    pub(super) fn on_exchange_complete(&mut self, with: NodeId) {
        if let Some(done) =
            self.recovery.refilled_from.as_mut().filter(|done| !done.contains(&with))
        {
            done.push(with);
        }
    }

    /// Returns whether this node has lost its storage and does not know the ring yet: it knows no
    /// other member, but is asked as a replica.
    #[inline]
    pub(super) fn is_wiped_replica(&self, stands_in_for: Option<NodeId>) -> bool {
        self.config.safe_recovery
            && stands_in_for.is_none_or(|absent| absent == self.id)
            && self.knows_no_others()
    }

    /// Returns whether this node's "not found" must not count toward R.
    #[inline]
    pub(super) fn may_have_lost_keys(&self, stands_in_for: Option<NodeId>) -> bool {
        let is_replica = stands_in_for.is_none_or(|absent| absent == self.id);
        is_replica && self.recovery.refilled_from.is_some() || self.is_wiped_replica(stands_in_for)
    }
}

/// Returns the time of the earliest join or leave. Founding members have the time zero.
fn first_change(view: &View) -> Option<WallTime> {
    let changes = view.entries().members.iter().flat_map(|member| &member.changes);
    changes.map(|change| change.at).filter(|&at| at != WallTime(0)).min()
}

/// Returns whether this is the view in which several nodes founded a ring together.
fn is_initial(view: &View) -> bool {
    view.ring().is_known() && first_change(view).is_none()
}

/// Bounds the context that a client gets with the versions `shown`.
#[inline]
pub(super) fn prune(config: &Config, context: &mut Context, shown: &[Version], out: &mut Outbox) {
    let may_grow = config.safe_recovery || config.keeps_tombstones();
    if may_grow && config.versioning == Versioning::Dotted && context.clock.prune(shown) {
        out.notice(|| Notice::ClockCut { key: context.key.clone() });
    }
}
