//! Decides the outcome of each request, and finds the items that come back to shoppers' carts.

use std::rc::Rc;

use crate::api::outcomes::RequestOutcome;
use crate::base::blob::Key;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::data::version::{Dot, Version};
use crate::outcomes::cart_history::{CartHistory, Edit, Items};
use crate::outcomes::tally::Finished;
use crate::protocol::message::Reply;
use crate::sim::followed::Followed;
use crate::sim::op::OpKind;
use crate::sim::oracle::owed::{Acknowledged, KEYS_MAX};
use crate::sim::world::World;

#[derive(Clone, Debug)]
pub(super) struct Requests {
    /// By the number of each request in flight.
    pending: Map<u64, Pending>,
    carts: Followed<CartHistory<Dot>>,
}

#[derive(Clone, Debug)]
enum Pending {
    /// The key's newest acknowledged writes when the read began.
    Read(Rc<Vec<Acknowledged>>),
    CartWrite(Key, Box<Edit>),
}

impl Requests {
    pub fn new() -> Requests {
        Requests { pending: Map::default(), carts: Followed::new(KEYS_MAX) }
    }

    pub fn cart_sizes(&self) -> impl Iterator<Item = usize> {
        self.carts.iter().map(|(_, history)| history.bytes())
    }

    /// Records the version that a coordinator has made for a request.
    pub fn on_version(&mut self, request: u64, dot: Dot) {
        if let Some(Pending::CartWrite(key, edit)) = self.pending.get(&request) {
            self.carts.follow(key).on_version(dot, edit);
        }
    }
}

fn merge(history: &mut CartHistory<Dot>, versions: &[Version]) -> Items {
    history.merge(versions.iter().map(|version| (version.dot, &version.content.value[..])))
}

impl World {
    pub(super) fn observe_read(&mut self, request: u64, key: &Key) {
        if let Some(due) = self.seen.oracle().and_then(|oracle| oracle.owed().snapshot(key)) {
            self.seen.requests.pending.insert(request, Pending::Read(due));
        }
    }

    /// Call it just before a shopper who has read some versions writes `value`.
    pub(super) fn observe_cart_write(&mut self, key: Key, read: &[Version], value: &[u8]) {
        if self.seen.is_blind {
            return;
        }
        let history = self.seen.requests.carts.follow(&key);
        let items = merge(history, read);
        let write = Pending::CartWrite(key, Box::new(history.edit(&items, value)));
        self.seen.requests.pending.insert(self.loads.flights.next_number(), write);
    }

    /// Returns how many bought items have come back, given a read that lacks no due write.
    pub(super) fn count_returned(&mut self, key: &Key, found: &[Version], began: Instant) -> u64 {
        let Some(history) = self.seen.requests.carts.get_mut(key) else { return 0 };
        let items = merge(history, found);
        history.count_returned(&items, began)
    }

    /// Counts a finished request. Returns whether it is a read that lacks a due write.
    pub(super) fn observe_end(
        &mut self,
        request: u64,
        kind: OpKind,
        began: Instant,
        reply: Option<&Reply>,
    ) -> bool {
        if self.seen.is_blind {
            return false;
        }
        let pending = self.seen.requests.pending.remove(&request);
        let (mut is_stale, mut is_after_loss) = (false, false);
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
                let mut lacking = due.map(|write| &write.version).filter(|write| match siblings {
                    Some(found) => !found.survives(write),
                    // The context of a deleted key descends from its tombstones.
                    None => !versioning.has_seen(&context.clock, write),
                });
                is_stale = lacking.clone().next().is_some();
                is_after_loss = is_stale && lacking.all(|write| self.is_lost(key, write));
                RequestOutcome::of_read(is_stale, reply.versions().len())
            }
            Some(Reply::Put { .. }) => {
                if let Some(Pending::CartWrite(key, edit)) = pending {
                    self.seen.requests.carts.follow(&key).on_acknowledged(&edit, self.now);
                }
                RequestOutcome::Current
            }
            _ => RequestOutcome::Failed,
        };
        self.seen.counters.stale_reads += u64::from(is_stale);
        if let Some(monitor) = &mut self.seen.monitor {
            let (is_read, latency) = (kind == OpKind::Get, self.now - began);
            monitor.on_request(Finished { is_read, outcome, latency, is_after_loss });
        }
        is_stale
    }
}
