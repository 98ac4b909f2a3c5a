//! Lists the records of a whole ring, page by page.
//!
//! The host that is asked collects one page from every member and merges them. The merged page ends
//! where the first member's page ends, so no member has an unseen record within it. Members keep no
//! state between pages.
//!
//! Former members that are connected are asked too. One that has returned may hold the only copy of
//! a version, until the replicas accept it.

use std::collections::BTreeMap;

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::data::limits;
use crate::data::merkle::record_hash;
use crate::data::version::Record;
use crate::node::NodeView;
use crate::wire::scan::{LocalPage, PagePart};

/// The most keys in a page.
pub const PAGE_KEYS_MAX: u32 = limits::PAGE_KEYS_MAX;
/// The most bytes in one member's page, unless its first record is larger.
const PAGE_BYTES_MAX: usize = 256 << 10;
/// The most parts of a page: a replica, and a hint for each other replica, with room to spare.
const PARTS_MAX: u32 = 4 * limits::REPLICAS_MAX as u32;
/// The most scans that one host runs at a time.
const SCANS_MAX: usize = 8;
/// How long a member has to respond. The deadline is checked whenever the node wakes.
const TIMEOUT: Span = Span::from_ms(5_000);

/// Which page to list.
#[derive(Clone, Debug)]
pub struct ScanQuery {
    /// The `next` of the previous page.
    pub after: Option<Key>,
    /// The most keys with a value. Deleted keys count only toward [`PAGE_KEYS_MAX`].
    pub limit: u32,
    /// Go on without members that are down, provided that every partition has a replica left.
    pub allow_down: bool,
    /// The nodes to which the host has a link. Former members among them are asked too.
    pub connected: Vec<NodeId>,
}

/// Consecutive keys of the ring.
#[derive(Clone, Debug, PartialEq)]
pub struct Page {
    /// The keys that are not deleted, each with all its values.
    pub records: Vec<(Key, Record)>,
    /// The keys that have only tombstones.
    pub tombstones: Vec<Key>,
    /// Where the next page begins; `None` after the last page.
    pub next: Option<Key>,
    /// The members that were skipped under [`ScanQuery::allow_down`].
    pub skipped: Vec<NodeId>,
}

/// Why a complete page could not be listed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScanError {
    /// These nodes did not respond, and may hold writes that no other node has.
    Down(Vec<NodeId>),
    /// These members did not respond, and some partition has no other complete replica.
    NoReplica(Vec<NodeId>),
    /// Members have different views, so a record may have moved between two responses.
    Rebalancing,
    /// The host has not joined a ring, or has left it.
    NotAMember,
    /// Too many scans are running.
    Busy,
}

/// The scans that one host coordinates.
#[derive(Debug, Default)]
pub(super) struct Scans {
    running: BTreeMap<u32, Scan>,
    next_id: u32,
}

#[derive(Debug)]
struct Scan {
    query: ScanQuery,
    deadline: Instant,
    waiting: Vec<NodeId>,
    pages: BTreeMap<NodeId, LocalPage>,
    /// The parts that have arrived of the pages that are still incomplete.
    parts: BTreeMap<NodeId, Vec<PagePart>>,
}

impl Scans {
    /// `first_id` must be random, so that a response to an earlier incarnation matches no scan.
    pub fn new(first_id: u32) -> Scans {
        Scans { next_id: first_id, ..Scans::default() }
    }

    /// Registers a scan that waits for these members, and returns its id.
    pub fn begin(
        &mut self,
        now: Instant,
        query: ScanQuery,
        waiting: Vec<NodeId>,
    ) -> Result<u32, ScanError> {
        if self.running.len() >= SCANS_MAX {
            return Err(ScanError::Busy);
        }
        self.next_id = self.next_id.wrapping_add(1);
        let (pages, parts) = Default::default();
        let scan = Scan { query, deadline: now + TIMEOUT, waiting, pages, parts };
        self.running.insert(self.next_id, scan);
        Ok(self.next_id)
    }

    pub fn on_response(&mut self, id: u32, from: NodeId, page: LocalPage) {
        if let Some(scan) = self.running.get_mut(&id).filter(|scan| scan.waiting.contains(&from)) {
            scan.waiting.retain(|&node| node != from);
            scan.pages.insert(from, page);
        }
    }

    /// Collects the parts of a member's page. The last one completes its response.
    pub fn on_part(&mut self, id: u32, from: NodeId, part: PagePart) {
        let Some(scan) = self.running.get_mut(&id).filter(|scan| scan.waiting.contains(&from))
        else {
            return;
        };
        let parts = scan.parts.entry(from).or_default();
        parts.retain(|other| other.hash == part.hash && other.index != part.index);
        if parts.len() + 1 < part.count.min(PARTS_MAX) as usize {
            return parts.push(part);
        }
        let mut page = part.page;
        page.records.extend(parts.drain(..).flat_map(|other| other.page.records));
        if part.count <= PARTS_MAX {
            self.on_response(id, from, page);
        }
    }

    /// Removes a scan that has all its responses or has timed out, and returns its result.
    pub fn take_finished(
        &mut self,
        now: Instant,
        node: NodeView<'_>,
        is_wanted: &dyn Fn(u32) -> bool,
    ) -> Option<(u32, Result<Page, ScanError>)> {
        let is_over = |id: &u32, scan: &mut Scan| {
            is_wanted(*id) && (scan.waiting.is_empty() || scan.deadline <= now)
        };
        let (id, scan) = self.running.extract_if(.., is_over).next()?;
        Some((id, scan.check_coverage(node).map(|skipped| scan.merge(skipped))))
    }
}

impl ScanQuery {
    /// Returns the nodes to ask: the members that are not suspected, and the connected former ones.
    pub(super) fn recipients(&self, node: NodeView<'_>) -> Vec<NodeId> {
        let members = node.membership().roster().nodes().iter().copied();
        let up = members.filter(|&member| !node.is_suspected(member));
        up.chain(self.connected.iter().copied().filter(|&other| is_former(node, other))).collect()
    }
}

/// Returns whether a node has been removed from the ring, and is a replica of no partition.
fn is_former(node: NodeView<'_>, other: NodeId) -> bool {
    let view = node.membership();
    view.member(other).is_some() && view.roster().index_of(other).is_none()
}

impl Scan {
    /// Returns the nodes that did not respond, if the page is acceptable without them.
    fn check_coverage(&self, node: NodeView<'_>) -> Result<Vec<NodeId>, ScanError> {
        let (view, ring) = (node.membership(), node.ring());
        let members = view.roster().nodes().iter().copied();
        let mut down: Vec<NodeId> = members.filter(|node| !self.pages.contains_key(node)).collect();
        let is_complete = |node| self.pages.get(node).is_some_and(|page| !page.is_refilling);
        let is_covered = |partition| ring.homes(partition).iter().any(is_complete);
        if !down.is_empty() && !ring.partitions().all(is_covered) {
            return Err(ScanError::NoReplica(down));
        }
        let is_silent_former =
            |other: &&NodeId| self.query.connected.contains(other) && is_former(node, **other);
        down.extend(self.waiting.iter().filter(is_silent_former));
        // A former member without records adds nothing, and may have lost its view with its disk.
        let disagrees = |(&from, page): (&NodeId, &LocalPage)| {
            page.view != view.digest() && !(page.records.is_empty() && is_former(node, from))
        };
        if self.pages.iter().any(disagrees) {
            Err(ScanError::Rebalancing)
        } else if down.is_empty() || self.query.allow_down {
            Ok(down)
        } else {
            Err(ScanError::Down(down))
        }
    }

    fn merge(&self, skipped: Vec<NodeId>) -> Page {
        let unfinished = self.pages.values().filter(|page| page.has_more);
        let end = unfinished.filter_map(|page| page.records.last()).map(|(key, _)| key).min();
        let window = Window::of_values(self.query.limit, |window| {
            for page in self.pages.values() {
                let records = page.records.iter().map(|(key, record)| (key, record));
                window.extend(records.take_while(|(key, _)| end.is_none_or(|end| *key <= end)));
            }
        });
        let last = window.records.keys().next_back().cloned();
        let next = last.filter(|_| window.has_more || end.is_some());
        let mut page = Page { records: Vec::new(), tombstones: Vec::new(), next, skipped };
        for (key, record) in window.records {
            if record.is_deleted() {
                page.tombstones.push(key);
            } else {
                page.records.push((key, record.without_tombstones().unwrap_or(record)));
            }
        }
        page
    }
}

/// Returns the node's first records after a key. One that exceeds the limits has a page to itself.
pub(super) fn local_page(node: NodeView<'_>, after: Option<&Key>, limit: u32) -> LocalPage {
    let store = node.store();
    let window = Window::of_values(limit, |window| {
        for records in store.partitions().filter_map(|partition| store.partition(partition)) {
            window.extend(records.after(after));
        }
        for (_, hints) in node.hints().targets() {
            window.extend(hints.after(after));
        }
    });
    let (mut records, mut bytes, mut has_more) = (Vec::new(), 0, window.has_more);
    for (key, record) in window.records {
        bytes += key.bytes().len() + record.bytes();
        bytes += if node.fits(&record) { 0 } else { PAGE_BYTES_MAX };
        if bytes > PAGE_BYTES_MAX && !records.is_empty() {
            has_more = true;
            break;
        }
        records.push((key, record));
    }
    let (view, is_refilling) = (node.membership().digest(), node.is_refilling());
    LocalPage { records, has_more, view, is_refilling }
}

/// Splits a page whose record exceeds the limits into the replica and the hints that it consists
/// of. Returns no parts if the page can be sent whole.
pub(super) fn parts_of(node: NodeView<'_>, page: &LocalPage) -> Vec<PagePart> {
    let Some((key, whole)) = page.records.first().filter(|(_, record)| !node.fits(record)) else {
        return Vec::new();
    };
    let replica = node.store().get(node.ring().partition_of(key.position()), key);
    let records: Vec<&Record> = replica.into_iter().chain(node.hints().of_key(key)).collect();
    let (hash, count) = (record_hash(key, whole), records.len() as u32);
    let part = |(index, record): (u32, &Record)| {
        let page = LocalPage { records: vec![(key.clone(), record.clone())], ..*page };
        PagePart { hash, index, count, page }
    };
    (0..).zip(records).map(part).collect()
}

/// The first `limit` keys of several sorted sequences, with their records merged.
struct Window {
    records: BTreeMap<Key, Record>,
    limit: usize,
    has_more: bool,
}

impl Window {
    fn new(limit: u32) -> Window {
        let limit = limit.clamp(1, PAGE_KEYS_MAX) as usize;
        Window { records: BTreeMap::new(), limit, has_more: false }
    }

    /// Returns the keys that `fill` adds, up to the `limit`-th that has a value, and at most
    /// [`PAGE_KEYS_MAX`]. If deleted keys counted, a small limit would take a scan for each of them.
    fn of_values(limit: u32, fill: impl Fn(&mut Window)) -> Window {
        let mut narrow = Window::new(limit);
        fill(&mut narrow);
        let can_widen = narrow.has_more && limit < PAGE_KEYS_MAX;
        if !can_widen || !narrow.records.values().any(|record| record.is_deleted()) {
            return narrow;
        }
        let mut wide = Window::new(PAGE_KEYS_MAX);
        fill(&mut wide);
        let mut values = wide.records.iter().filter(|(_, record)| !record.is_deleted());
        if let Some(excess) = values.nth(narrow.limit).map(|(key, _)| key.clone()) {
            wide.records.retain(|key, _| *key < excess);
            wide.has_more = true;
        }
        wide
    }

    fn extend<'r>(&mut self, sorted: impl Iterator<Item = (&'r Key, &'r Record)>) {
        for (key, record) in sorted {
            self.records.entry(key.clone()).or_insert_with(|| record.clone()).join(record);
            if self.records.len() > self.limit {
                self.has_more = true;
                if self.records.pop_last().is_some_and(|(last, _)| last == *key) {
                    return;
                }
            }
        }
    }
}
