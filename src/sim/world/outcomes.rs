//! Decides the outcome of each request, and finds the items that come back to shoppers' carts.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::api::outcomes::RequestOutcome;
use crate::api::traces::ReturnedItem;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::{Causality, Dot, Version};
use crate::outcomes::cart_history::{CartHistory, Edit, Items};
use crate::outcomes::tally::Finished;
use crate::protocol::message::Reply;
use crate::protocol::profile::Rule;
use crate::sim::op::{OpKind, OpRecord};
use crate::sim::oracle::owed::Acknowledged;
use crate::sim::world::World;
use crate::sim::world::health::Monitor;
use crate::sim::world::staleness::{self, Staleness};

#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    /// By the number of each request in flight.
    pending: Map<u64, Pending>,
    /// By the number of each cart. Checkpoints share those that have not changed.
    carts: Vec<Rc<CartHistory<Dot>>>,
}

#[derive(Clone, Debug)]
enum Pending {
    /// The key's newest acknowledged writes when the read began.
    Read(Rc<Vec<Acknowledged>>),
    CartWrite(usize, Edit),
}

impl Requests {
    fn cart(&mut self, cart: usize) -> &mut CartHistory<Dot> {
        if self.carts.len() <= cart {
            self.carts.resize_with(cart + 1, Rc::default);
        }
        Rc::make_mut(&mut self.carts[cart])
    }

    pub fn cart_sizes(&self) -> impl Iterator<Item = usize> {
        self.carts.iter().map(|history| history.bytes())
    }

    /// Records the version that a coordinator has made for a request.
    pub fn on_version(&mut self, request: u64, dot: Dot) {
        if let Some(Pending::CartWrite(cart, edit)) = self.pending.get(&request) {
            Rc::make_mut(&mut self.carts[*cart]).on_version(dot, edit);
        }
    }
}

fn merge(history: &mut CartHistory<Dot>, versions: &[Version]) -> Items {
    history.merge(versions.iter().map(|version| (version.dot, &version.content.value[..])))
}

impl World {
    /// Returns whether a workload keeps a cart under the key, which its clients read before a put.
    pub(crate) fn is_cart(&self, key: &Key) -> bool {
        self.loads.all.iter().any(|load| load.plan.is_cart && load.keys.contains(key))
    }

    /// Returns whether the run is a shop, and the key belongs to none of its workloads.
    pub(crate) fn is_visitors_key(&self, key: &Key) -> bool {
        self.loads.all.iter().any(|load| load.plan.is_shop)
            && !self.loads.all.iter().any(|load| load.keys.contains(key))
    }

    /// Returns each requested key that is a [visitor's](Self::is_visitors_key).
    pub(crate) fn visitors_keys(&self) -> BTreeSet<&Key> {
        self.ops().iter().map(|op| &op.key).filter(|key| self.is_visitors_key(key)).collect()
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn observe_read(&mut self, request: u64, key: &Key) {
        if let Some(due) = self.seen.oracle().and_then(|oracle| oracle.owed().snapshot(key)) {
            self.seen.requests.pending.insert(request, Pending::Read(due));
        }
    }

    /// Call it just before a shopper who has read some versions writes `value`.
    pub(super) fn observe_cart_write(&mut self, cart: usize, read: &[Version], value: &[u8]) {
        if self.seen.is_blind {
            return;
        }
        let history = self.seen.requests.cart(cart);
        let items = merge(history, read);
        let write = Pending::CartWrite(cart, history.edit(&items, value));
        self.seen.requests.pending.insert(self.loads.flights.next_number(), write);
    }

    /// Returns how many bought items have come back, given a read that lacks no due write.
    pub(super) fn count_returned(&mut self, cart: usize, found: &[Version], began: Instant) -> u64 {
        let Some(history) = self.seen.requests.carts.get_mut(cart).map(Rc::make_mut) else {
            return 0;
        };
        let items = merge(history, found);
        let returned = history.take_returned(&items, began);
        if let Some(tap) = self.seen.monitor.as_mut().and_then(|monitor| monitor.tap.as_mut()) {
            for (item, bought) in &returned {
                let name = item.name_in(found.iter().map(|version| &version.content.value[..]));
                tap.returned.push((began, ReturnedItem { name, bought_ms: bought.as_ms_f64() }));
            }
        }
        returned.len() as u64
    }

    /// Counts a finished request. Returns whether it is a read that lacks a due write.
    #[inline]
    pub(super) fn observe_end(
        &mut self,
        request: u64,
        kind: OpKind,
        is_change: bool,
        (via, began): (Option<NodeId>, Instant),
        reply: Option<&Reply>,
    ) -> bool {
        !self.seen.is_blind && self.count_outcome(request, kind, is_change, (via, began), reply)
    }

    fn count_outcome(
        &mut self,
        request: u64,
        kind: OpKind,
        is_change: bool,
        (via, began): (Option<NodeId>, Instant),
        reply: Option<&Reply>,
    ) -> bool {
        let pending = self.seen.requests.pending.remove(&request);
        let (mut is_stale, mut is_after_loss, mut is_plain) = (false, false, false);
        let outcome = match reply {
            Some(reply @ Reply::Got { siblings, context }) => {
                let (key, versioning) = (&context.key, self.setup.config.versioning);
                let newest = self.seen.oracle.owed().of_key(key);
                let writes = match &pending {
                    // A write stays due although another has superseded it during the read.
                    Some(Pending::Read(due)) if newest.iter().any(|it| it.at >= began) => &due[..],
                    _ => newest,
                };
                let due = writes.iter().filter(|write| write.at < began);
                let omitted =
                    self.setup.config.follows(Rule::HideTombstones).then_some(&context.clock);
                let mut lacking = due.map(|write| &write.version).filter(|write| match siblings {
                    Some(found) => !found.has_read(write, omitted),
                    // The context of a deleted key descends from its tombstones.
                    None => !versioning.has_seen(&context.clock, write),
                });
                is_stale = lacking.clone().next().is_some();
                if let Some(tap) = self.seen.monitor.as_mut().and_then(|it| it.tap.as_mut()) {
                    tap.lacking.extend(lacking.clone().map(|write| (request, write.clone())));
                }
                if is_stale && let ([found], [due]) = (reply.versions(), writes) {
                    is_plain = versioning.compare(&due.version, found) == Causality::After;
                }
                is_after_loss = is_stale && lacking.all(|write| self.is_lost(key, write));
                RequestOutcome::of_read(is_stale, reply.versions().len())
            }
            Some(Reply::Put { .. }) => {
                if let Some(Pending::CartWrite(cart, edit)) = pending {
                    self.seen.requests.cart(cart).on_acknowledged(&edit, self.now);
                }
                RequestOutcome::Current
            }
            _ => RequestOutcome::Failed,
        };
        self.seen.counters.stale_reads += u64::from(is_stale);
        if self.seen.monitor.is_some() {
            let (is_read, latency) = (kind == OpKind::Get, self.now - began);
            let by_versioning = Finished { is_read, is_change, outcome, latency, is_after_loss };
            self.monitor_request((request, via, began), by_versioning, reply, is_plain);
        }
        is_stale
    }

    /// Judges a request again, by what its key's writers had seen, and counts both verdicts.
    fn monitor_request(
        &mut self,
        (request, via, began): (u64, Option<NodeId>, Instant),
        by_versioning: Finished,
        reply: Option<&Reply>,
        is_plain: bool,
    ) {
        let (mut by_history, mut unseen) = (by_versioning, None);
        // A context does not say which of the tombstones that a reply omits it descends from.
        if let Some(reply @ Reply::Got { siblings, context }) = reply
            && match siblings {
                Some(found) => !found.omits_tombstones(&context.clock),
                None => context.clock.is_empty() && by_versioning.is_stale(),
            }
        {
            match staleness::of_read(self, &context.key, siblings.as_ref(), began) {
                Staleness::Unknown => {}
                Staleness::None => by_history.is_after_loss = by_versioning.is_stale(),
                Staleness::Lacks(version) => {
                    by_history.outcome = RequestOutcome::of_read(true, reply.versions().len());
                    by_history.is_after_loss = false;
                    unseen = Some((context.key.clone(), version.clone()));
                }
            }
        }
        let Some(monitor) = &mut self.seen.monitor else { return };
        monitor.on_request(self.now, by_versioning, by_history);
        if let Some(via) = via {
            monitor.cut_sides.add(via, by_history, monitor.requests.total.requests());
        }
        if is_plain && !by_history.is_after_loss {
            monitor.requests.on_plain_stale_read();
        }
        if let Some((key, version)) = unseen {
            if !by_versioning.is_stale() {
                monitor.requests.on_hidden_stale_read(key, began);
            }
            monitor.tap.iter_mut().for_each(|tap| tap.unseen.push((request, version.clone())));
        }
    }

    /// Returns a finished request's outcome. A recent read is also stale if the versioning hides that.
    pub(crate) fn outcome_of(&self, request: &OpRecord) -> RequestOutcome {
        let is_hidden = |monitor: &Monitor| monitor.requests.is_hidden_stale_read(request);
        match self.seen.monitor.as_deref().is_some_and(is_hidden) {
            true => RequestOutcome::Stale,
            false => request.result(),
        }
    }
}
