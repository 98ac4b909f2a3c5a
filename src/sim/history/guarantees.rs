//! Checks each read for staleness, read-your-writes and monotonic reads.
//!
//! A value is newer than another if its write started after the other had been written. Where
//! real time does not order two values, and nothing else does, the guarantee is not checked.

use super::register::EMPTY;
use super::{Register, Request};
use crate::base::map::Map;
use crate::sim::op::OpKind;

/// The most earlier values of one kind that a read is compared with.
pub(super) const LOOK_BACK_MAX: usize = 1_000;

/// Whether a read meets a guarantee, from best to worst.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    #[default]
    Met,
    NotChecked,
    Broken,
}

/// The result of the checks on one read. Requests are given by their indices.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Finding {
    pub read: usize,
    /// A request that had written or read a newer value before this read started.
    pub newer: Option<usize>,
    /// The position of that value among the request's values.
    pub newer_value: usize,
    pub breaks_linearizability: bool,
    pub no_stale_reads: Status,
    pub read_your_writes: Status,
    pub monotonic_reads: Status,
}

impl Finding {
    fn worst(&self) -> Status {
        self.no_stale_reads.max(self.read_your_writes).max(self.monotonic_reads)
    }

    /// Returns whether the read breaks any guarantee.
    pub fn is_violation(&self) -> bool {
        self.breaks_linearizability || self.worst() == Status::Broken
    }
}

/// A value that a finished request wrote or returned. Moments are numbers of log events.
#[derive(Clone, Copy)]
struct Observed {
    /// The index of the request, and the position of the value among its values.
    source: (usize, usize),
    value: u32,
    /// The value is newer than every value that had been written by this moment.
    newer_than: u64,
    written_by: u64,
    /// The request has a place in the linearization, and is not stale.
    is_ordered: bool,
}

/// The observed values that are not known to be older than another of them.
#[derive(Default)]
struct Frontier {
    values: Vec<Observed>,
    has_dropped_older: bool,
    is_truncated: bool,
}

/// The read that is being checked.
struct Read<'r> {
    values: &'r [u32],
    /// The latest moment at which the first write of one of its values started.
    written_from: u64,
    /// The moment by which all of its values had been written.
    written_by: u64,
    is_ordered: bool,
    /// The versions that it returned do not supersede every acknowledged write.
    is_stale: bool,
}

impl Frontier {
    /// Adds a value whose write started at `written_from` or later.
    fn add(&mut self, new: Observed, written_from: u64) {
        self.values.retain(|old| {
            if old.value == new.value {
                return old.newer_than > new.newer_than;
            }
            let is_replaced = old.written_by <= written_from && old.source.0 <= new.source.0;
            self.has_dropped_older |= is_replaced;
            !is_replaced
        });
        if self.values.len() == LOOK_BACK_MAX {
            self.values.remove(0);
            self.is_truncated = true;
        }
        self.values.push(new);
    }

    /// Returns whether the read reflects these values, and the last request with a newer one.
    /// `are_superseded` says that the read's versions supersede them all.
    fn check(&self, read: &Read<'_>, are_superseded: bool) -> (Status, Option<(usize, usize)>) {
        let mut is_known = !(self.is_truncated || read.is_stale && self.has_dropped_older);
        let mut newer = None;
        for missing in self.values.iter().filter(|it| !read.values.contains(&it.value)) {
            if missing.newer_than >= read.written_by {
                newer = newer.max(Some(missing.source));
            }
            let is_older =
                missing.written_by <= read.written_from || missing.is_ordered && read.is_ordered;
            // A stale read may lack a version that is older in real time, but not superseded.
            is_known &= !read.is_stale && (is_older || are_superseded);
        }
        let otherwise = if is_known { Status::Met } else { Status::NotChecked };
        (if newer.is_some() { Status::Broken } else { otherwise }, newer)
    }
}

/// What one client, or all clients together, have written and read.
#[derive(Default)]
struct Session {
    writes: Frontier,
    reads: Frontier,
}

impl Register {
    /// Returns a moment before which no write of the value started.
    fn written_from(&self, value: u32) -> u64 {
        let first = self.values[value as usize].writes.first().filter(|_| value != EMPTY);
        first.map_or(0, |write| write.start)
    }

    /// Returns the moment by which a value that was observed at `end` had been written, or
    /// `u64::MAX` if that is unknown.
    fn written_by(&self, value: u32, end: u64) -> u64 {
        let uses = &self.values[value as usize];
        match (uses.writes_before(end), value == EMPTY) {
            _ if uses.first_resent <= end => u64::MAX,
            ([], true) => 0,
            ([], false) => u64::MAX,
            ([only], false) => only.all_ended.min(uses.first_read),
            ([.., last], _) => last.all_ended,
        }
    }
}

/// Returns the reads that do not meet every guarantee, in the order in which they ended.
///
/// `is_unplaced` marks the reads that are not linearizable. If `is_decided`, all others are.
pub(super) fn check(
    register: &Register,
    requests: &[Request],
    is_unplaced: &[bool],
    is_decided: bool,
) -> Vec<Finding> {
    let mut moments = Vec::new();
    for (index, request) in requests.iter().enumerate() {
        if let Some(end) = request.succeeded() {
            moments.extend([(request.start.event, index), (end, index)]);
        }
    }
    moments.sort_unstable();
    let (mut all, mut sessions) = (Session::default(), Vec::<Session>::new());
    let mut clients = Map::<String, usize>::default();
    let (mut pending, mut findings) = (vec![None::<Finding>; requests.len()], Vec::new());
    for (moment, index) in moments {
        let (request, values) = (&requests[index], &register.numbers[index][..]);
        let own = request.client.as_deref().map(|name| {
            let number = *clients.or_insert_with(name.into(), || sessions.len());
            sessions.resize_with(sessions.len().max(number + 1), Session::default);
            &mut sessions[number]
        });
        let end = request.succeeded().unwrap_or(moment);
        let is_ordered = is_decided && !is_unplaced[index] && !request.is_stale;
        if moment == end {
            findings
                .extend(pending[index].filter(|it| it.is_violation() || it.worst() > Status::Met));
            for session in [Some(&mut all), own].into_iter().flatten() {
                session.observe(register, request, index, end, is_ordered);
            }
        } else if request.kind == OpKind::Get {
            let read = Read {
                values,
                written_from: values.iter().fold(0, |at, &it| register.written_from(it).max(at)),
                written_by: values.iter().fold(0, |at, &it| register.written_by(it, end).max(at)),
                is_ordered,
                is_stale: request.is_stale,
            };
            let finding = judge(&read, &all, own.as_deref());
            let breaks_linearizability = is_unplaced[index];
            pending[index] = Some(Finding { read: index, breaks_linearizability, ..finding });
        }
    }
    findings
}

impl Session {
    fn observe(
        &mut self,
        register: &Register,
        of: &Request,
        index: usize,
        end: u64,
        is_ordered: bool,
    ) {
        let start = of.start.event;
        for (position, &value) in register.numbers[index].iter().enumerate() {
            let written_by = register.written_by(value, end);
            let new = Observed {
                source: (index, position),
                value,
                newer_than: start,
                written_by,
                is_ordered,
            };
            if of.kind != OpKind::Get {
                self.writes.add(Observed { written_by: written_by.min(end), ..new }, start);
            } else if written_by > 0 {
                // A read that is wrong itself does not show that its value was the current one.
                let from = register.written_from(value);
                self.reads.add(
                    Observed { newer_than: if is_ordered { start.max(from) } else { from }, ..new },
                    from,
                );
            }
        }
    }
}

fn judge(read: &Read<'_>, all: &Session, own: Option<&Session>) -> Finding {
    let are_superseded = read.values.len() > 1;
    let (fresh, write) = all.writes.check(read, are_superseded);
    let (read_your_writes, own_write) =
        own.map(|own| own.writes.check(read, are_superseded)).unwrap_or_default();
    let (monotonic_reads, own_read) =
        own.map(|own| own.reads.check(read, false)).unwrap_or_default();
    // The client's own requests are the plainest evidence, and a write is plainer than a read.
    let newer = own_write.or(own_read).or(write).or(all.reads.check(read, false).1);
    Finding {
        newer: newer.map(|(request, _)| request),
        newer_value: newer.map_or(0, |(_, position)| position),
        no_stale_reads: if read.is_stale { Status::Broken } else { fresh },
        read_your_writes,
        monotonic_reads,
        ..Finding::default()
    }
}
