//! Runs the commands `fill` and `reads`, and counts the reads that each node answers.

use crate::api::batches::{BatchProgress, Batches};
use crate::base::id::{NodeId, RequestId};
use crate::sim::load::batch::Batch;
use crate::sim::load::{Errand, IN_FLIGHT_MAX, Load, Pace};
use crate::sim::op::OpKind;
use crate::sim::schedule::Event;
use crate::sim::world::World;
use crate::sim::world::load::Sender;

/// The responses to the latest `reads`.
#[derive(Clone, Debug, Default)]
pub(super) struct ReadCounts {
    /// The numbers of its requests, in ascending order.
    requests: Vec<u64>,
    /// By node.
    answered: Vec<u32>,
}

fn is_of_kind(load: &Load, kind: OpKind) -> bool {
    load.plan.batch.as_ref().is_some_and(|batch| batch.kind == kind)
}

impl World {
    pub(super) fn begin_batch(&mut self, index: usize, batch: &Batch) {
        if batch.kind == OpKind::Get {
            for earlier in &mut self.loads.all[..index] {
                if is_of_kind(earlier, OpKind::Get) {
                    earlier.ends = earlier.ends.min(self.now);
                }
            }
            self.seen.read_counts = Some(ReadCounts::default());
        }
        self.follow_copies(None);
        self.schedule.at(self.now, Event::Arrival { load: index, client: 0 });
    }

    /// Sends a batch's next request. The arrival after the last one finds that the load is over.
    #[inline(never)]
    pub(super) fn continue_batch(&mut self, index: usize) {
        let load = &mut self.loads.all[index];
        let (Some(batch), Pace::Open { mean }) = (&load.plan.batch, load.plan.pace) else { return };
        let key = batch.key_of(load.tally.sent);
        let (kind, value) = (batch.kind, batch.value_of(key));
        load.tally.sent += 1;
        self.schedule.at(self.now + mean, Event::Arrival { load: index, client: 0 });
        if self.loads.flights.len() >= IN_FLIGHT_MAX {
            load.tally.failed += 1;
            return self.count_dropped_request();
        }
        if let Some(counts) = self.seen.read_counts.as_mut().filter(|_| kind == OpKind::Get) {
            counts.requests.push(self.loads.flights.next_number());
        }
        let sender = Sender { load: index, client: 0, node: None };
        self.load_asks(sender, key, kind, Errand::Plain, value);
    }

    /// Call it when `node` responds to a read that `coordinator` runs. They may be the same.
    #[inline(never)]
    pub(super) fn count_read(&mut self, node: NodeId, coordinator: NodeId, request: RequestId) {
        let Some(op) = self.op_served(coordinator, request) else { return };
        let Some(ReadCounts { requests, answered }) = &mut self.seen.read_counts else { return };
        if requests.binary_search(&(op as u64)).is_ok() {
            answered.resize(self.machines.len(), 0);
            answered[node.index()] += 1;
        }
    }

    #[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
    pub(crate) fn batches(&self) -> Batches {
        let of_kind = |kind| self.loads.all.iter().filter(move |load| is_of_kind(load, kind));
        let counts = self.seen.read_counts.as_ref();
        let mut answered = counts.map(|it| it.answered.clone()).unwrap_or_default();
        answered.resize(self.machines.len(), 0);
        Batches {
            fills: of_kind(OpKind::Put).filter_map(progress_of).collect(),
            reads: of_kind(OpKind::Get).next_back().and_then(progress_of),
            answered,
        }
    }
}

fn progress_of(load: &Load) -> Option<BatchProgress> {
    let Batch { from, to, requests, ref hot, .. } = *load.plan.batch.as_ref()?;
    Some(BatchProgress {
        from,
        to,
        hot: hot.as_ref().map(|key| String::from_utf8_lossy(key.bytes()).into_owned()),
        began_ms: load.began.as_ms_f64(),
        requests,
        succeeded: load.tally.succeeded,
        failed: load.tally.failed,
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
