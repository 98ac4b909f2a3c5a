//! Estimates the memory that a copy of a world takes. `tests/rust/allocation/timeline.rs` checks
//! the estimate against the allocator.

use crate::data::version::Siblings;
use crate::sim::log::LogEvent;
use crate::sim::op::OpRecord;
use crate::sim::world::World;

/// The bytes of an entry in a table that is copied whole, and of an entry that copies share.
const ENTRY_BYTES: usize = 100;
const SHARED_ENTRY_BYTES: usize = 300;
/// Copying a request takes about as long as copying this many records.
const RECORDS_PER_REQUEST: usize = 8;
/// The health monitor consists mostly of its latency histograms.
const MONITOR_BYTES: usize = 24_000;

#[derive(Clone, Debug)]
pub(crate) struct Footprint {
    /// What every copy duplicates.
    own: usize,
    /// The records, requests and expectations among that, weighted by the time that they take.
    pub items: usize,
    log: Shared,
    others: [Shared; 6],
}

/// A collection whose items copies share until one of them changes the item.
#[derive(Clone, Copy, Debug)]
struct Shared {
    items: usize,
    bytes: usize,
    /// How often any item has been changed or replaced since the run began.
    changes: u64,
}

impl Shared {
    fn of(sizes: impl Iterator<Item = usize>, changes: u64) -> Shared {
        let (items, bytes) = sizes.fold((0, 0), |(items, bytes), size| (items + 1, bytes + size));
        Shared { items, bytes, changes }
    }

    fn bytes_beyond(self, earlier: Shared) -> usize {
        let changed = self.changes.abs_diff(earlier.changes).min(self.items as u64);
        (self.bytes as u64 * changed / self.items.max(1) as u64) as usize
    }
}

impl Footprint {
    /// Returns the bytes that this copy adds to an earlier copy of the same world.
    pub fn bytes_beyond(&self, earlier: &Footprint) -> usize {
        let others = self.others.iter().zip(earlier.others);
        let changed: usize = others.map(|(part, earlier)| part.bytes_beyond(earlier)).sum();
        self.own + self.log.bytes_beyond(earlier.log) + changed
    }
}

impl World {
    /// Returns about how many bytes this world takes, without its log.
    pub fn bytes(&self) -> usize {
        let Footprint { own, others, .. } = self.footprint();
        own + others.iter().map(|part| part.bytes).sum::<usize>()
    }

    pub(crate) fn footprint(&self) -> Footprint {
        let (seen, nodes) = (&self.seen, self.node_count());
        let requests = self.loads.flights.next_number() + seen.ops.len() as u64;
        let writes = seen.oracle.versions_made();
        let disks = self.machines.iter().map(|machine| &machine.disk.stored);
        let copies = disks.clone().map(|disk| disk.records.len() + disk.hints.len()).sum::<usize>();
        let [acknowledged, reaped, dots, executions, pasts] = seen.oracle.tables().map(|it| it.1);
        let entries = 2 * copies + acknowledged + reaped + dots + executions + pasts;
        let queued = self.machines.iter().map(|machine| machine.inbox.len()).sum::<usize>();
        let own = nodes * (8_000 + nodes * 16)
            + (entries + seen.served.len()) * ENTRY_BYTES
            + (self.schedule.len() + queued) * 256
            + usize::from(seen.monitor.is_some()) * MONITOR_BYTES
            + seen.ops.iter().map(op_bytes).sum::<usize>()
            + seen.load.carts.values().map(|watch| watch.bytes()).sum::<usize>();

        // The replicas of a key share its versions.
        let n = self.setup.config.n.min(nodes);
        let records = disks.flat_map(|disk| disk.records.values());
        let stored = Shared::of(records.map(|it| record_bytes(it) / n), writes * n as u64);
        let clients = self.loads.all.iter().flat_map(|load| &load.clients);
        let contexts = clients.map(|client| ENTRY_BYTES + client.known.len() * SHARED_ENTRY_BYTES);
        let (news, news_changes) = self.news_sizes();
        let others = [
            stored,
            Shared::of(news, news_changes),
            Shared::of(seen.load.newest().map(op_bytes), requests),
            Shared::of(contexts, requests),
            Shared::of(seen.requests.cart_sizes().map(|it| it + SHARED_ENTRY_BYTES), requests),
            Shared::of(seen.oracle.past_sizes().map(|it| it + SHARED_ENTRY_BYTES), writes),
        ];
        let (items, changes) = (seen.log.len(), seen.log.next_id());
        Footprint {
            own,
            items: copies + RECORDS_PER_REQUEST * seen.ops.len() + self.expects.len(),
            log: Shared { items, bytes: items * size_of::<LogEvent>(), changes },
            others,
        }
    }
}

fn record_bytes(record: &Siblings) -> usize {
    record.bytes() + (1 + record.versions().len()) * SHARED_ENTRY_BYTES
}

/// A write holds its value twice: as it was sent, and in the version that it made.
fn op_bytes(op: &OpRecord) -> usize {
    size_of::<OpRecord>() + 2 * SHARED_ENTRY_BYTES + 2 * op.value.as_ref().map_or(0, Vec::len)
}
