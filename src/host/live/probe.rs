//! A host's responses to the probes of a health check. It keeps no state between them.

use super::Host;
use crate::base::blob::Key;
use crate::base::id::PartitionId;
use crate::base::time::Now;
use crate::data::merkle::{BRANCHES, LeafSet, below, hangs_on};
use crate::data::version::Record;
use crate::protocol::message::{Control, Notice, Suspicion};
use crate::wire::probe::{
    Finding, Layout, NodeState, Probe, Repairs, Response, Role, Root, StoredCopy,
};

/// The most branches, partitions or keys in a probe. Further ones are ignored.
pub(crate) const ENTRIES_MAX: usize = 1_024;
/// A list of copies ends once it has about this many bytes.
const LIST_BYTES_MAX: usize = 256 << 10;
const REFUSED_MAX: usize = 5;

#[derive(Default)]
struct List {
    copies: Vec<StoredCopy>,
    bytes: usize,
}

impl List {
    /// Returns false, and adds nothing, if the list is full.
    fn add(&mut self, key: &Key, role: Role, record: &Record) -> bool {
        let has_room = self.bytes < LIST_BYTES_MAX;
        if has_room {
            let record = record.outline();
            self.bytes += key.bytes().len() + record.bytes();
            self.copies.push(StoredCopy { key: key.clone(), role, record });
        }
        has_room
    }
}

/// Lists the copies for one entry after another, and ends with the last entry that fits whole.
fn list<E>(entries: &[E], mut add: impl FnMut(&mut List, &E) -> bool) -> Finding {
    let (mut list, mut complete) = (List::default(), 0);
    for entry in entries.iter().take(ENTRIES_MAX) {
        let before = list.copies.len();
        if !add(&mut list, entry) {
            list.copies.truncate(before);
            break;
        }
        complete += 1;
    }
    Finding::Copies { copies: list.copies, complete }
}

pub(super) fn count_repair(repairs: &mut Repairs, notice: &Notice) {
    let (counter, records) = match *notice {
        Notice::HintDelivered { .. } => (&mut repairs.handoff, 1),
        Notice::ReadRepair { .. } => (&mut repairs.read_repair, 1),
        Notice::RecordMended { .. } => (&mut repairs.anti_entropy, 1),
        Notice::Received { records, .. } => (&mut repairs.transfer, records),
        _ => return,
    };
    *counter = counter.wrapping_add(records);
}

impl Host {
    /// Responds from the node's memory. The driver must hold the response back until
    /// [`Host::is_durable`] is true of the present [`Host::commit_mark`].
    pub(crate) fn probe(&mut self, now: Now, probe: &Probe) -> Response {
        let finding = match probe {
            Probe::Layout => Finding::Layout(Layout {
                view: self.view().membership().clone(),
                has_handoff: self.start.config.hinted_handoff,
                has_anti_entropy: self.start.config.anti_entropy,
            }),
            Probe::State => Finding::State(self.probed_state()),
            Probe::Roots => {
                self.control(now, Control::RefreshTrees);
                Finding::Roots(self.roots())
            }
            Probe::Children(branches) => Finding::Children(self.children(branches)),
            Probe::Leaves(leaves) => list(leaves, |list, entry| self.list_leaves(list, entry)),
            Probe::Keys(keys) => list(keys, |list, key| self.list_key(list, key)),
        };
        Response { incarnation: self.incarnation, view: self.view().membership().digest(), finding }
    }

    /// Returns a number that stands for all writes so far.
    pub(crate) fn commit_mark(&self) -> u32 {
        self.commit.mark()
    }

    pub(crate) fn is_durable(&self, mark: u32) -> bool {
        self.commit.has_passed(mark)
    }

    fn probed_state(&self) -> NodeState {
        let node = self.view();
        let (store, hints) = (node.store(), node.hints());
        let strays = store.partitions().filter(|&it| !node.ring().is_home(it, self.me));
        let suspects = node.suspects().map(|(other, why, _)| (other, why == Suspicion::Silent));
        let mut list = List::default();
        _ = hints.targets().all(|(target, records)| {
            records.iter().all(|(key, record)| list.add(key, Role::HintFor(target), record))
        });
        NodeState {
            keys: store.len() as u32,
            deleted: store.deleted() as u32,
            strays: strays.filter_map(|it| store.partition(it)).map(|it| it.len() as u32).sum(),
            is_full: self.is_full() || store.len() >= node.limits().records_max,
            is_refilling: node.is_refilling(),
            suspects: suspects.chain(self.unheard().into_iter().map(|it| (it, false))).collect(),
            refused: node.refused_keys().take(REFUSED_MAX).cloned().collect(),
            hint_counts: hints.targets().map(|(target, it)| (target, it.len() as u32)).collect(),
            hints: list.copies,
            repairs: self.repairs,
        }
    }

    fn roots(&self) -> Vec<Root> {
        let store = self.view().store();
        let sizes = store.partitions().filter_map(|it| Some((it, store.partition(it)?.len())));
        let mut hash_of = self.view().merkle_hashes();
        let root = |(partition, keys)| Root {
            partition,
            hash: hash_of(partition, 0),
            keys: keys as u32,
            deleted: store.deleted_in(partition) as u32,
        };
        sizes.filter(|&(_, keys)| keys > 0).map(root).collect()
    }

    fn children(&self, branches: &[(PartitionId, u16)]) -> Vec<u64> {
        let children = branches.iter().take(ENTRIES_MAX).flat_map(|&(partition, branch)| {
            below(usize::from(branch).min(BRANCHES)).map(move |child| (partition, child))
        });
        let mut hash_of = self.view().merkle_hashes();
        children.map(|(partition, child)| hash_of(partition, child)).collect()
    }

    fn list_leaves(&self, list: &mut List, (partition, leaves): &(PartitionId, LeafSet)) -> bool {
        let records = self.view().store().partition(*partition).into_iter();
        let mut wanted = records.flat_map(|it| it.iter()).filter(|(key, _)| hangs_on(key, leaves));
        wanted.all(|(key, record)| list.add(key, Role::Replica, record))
    }

    fn list_key(&self, list: &mut List, key: &Key) -> bool {
        let node = self.view();
        let replica = node.store().get(node.ring().partition_of(key.position()), key);
        let hints = node.hints().targets().map(|(to, hints)| (Role::HintFor(to), hints.get(key)));
        let mut copies = [(Role::Replica, replica)].into_iter().chain(hints);
        copies.all(|(role, record)| record.is_none_or(|record| list.add(key, role, record)))
    }
}
