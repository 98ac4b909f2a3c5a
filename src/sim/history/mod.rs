//! The history of one key as its clients saw it, and which consistency guarantees it meets.
//!
//! A key is one register that starts empty, and a delete writes "empty". A write that has timed out
//! or is still pending may take effect at any later time, or never. A refused one never does.
//! A write that is sent again may take effect once more, whatever its outcome.

mod explain;
mod guarantees;
mod register;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use smallvec::SmallVec;

use crate::api::Outcome;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::prose::count;
use crate::base::time::Instant;
use crate::data::version::Content;
use crate::sim::load::FIRST_NUMBER;
use crate::sim::op::{OpKind, OpRecord};
pub(crate) use guarantees::{Finding, Status};
use register::{Bound, EMPTY, OVERLAP_MAX, Operation};

/// The most requests for one key that are checked.
pub(crate) const REQUESTS_MAX: usize = 100_000;
const LABEL_CHARS_MAX: usize = 24;

/// A value, without the memory that a large one would take.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    /// The key has never been written, or was deleted.
    Empty,
    Bytes {
        md5: [u8; 16],
        label: Rc<str>,
    },
}

/// A moment of the run. The number of its log event orders moments that have the same time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stamp {
    pub at: Instant,
    pub event: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Request {
    /// The operation's number; see `World::record`.
    pub number: usize,
    /// Session guarantees are checked only for clients with a name.
    pub client: Option<Rc<str>>,
    pub kind: OpKind,
    pub outcome: Outcome,
    pub start: Stamp,
    pub end: Option<Stamp>,
    /// When the client sent a write again.
    pub resent: Option<Stamp>,
    /// The versions that a read returned do not supersede every write acknowledged before it.
    pub is_stale: bool,
    /// What a write carried, or what a read returned.
    pub values: SmallVec<Value, 1>,
    /// The ids of the versions that a write has made, or that a read returned.
    pub versions: SmallVec<u64, 1>,
    /// The replicas whose responses formed the quorum of a read.
    pub replicas: SmallVec<NodeId, 3>,
}

/// What a check has found.
#[derive(Clone, Debug)]
pub(crate) struct Verdict {
    /// The reads that do not meet every guarantee, in the order in which they ended.
    pub findings: Vec<Finding>,
    /// Why the check did not reach the end of the history.
    pub undecided: Option<String>,
}

impl Value {
    pub fn of(content: &Content) -> Value {
        if content.is_tombstone { Value::Empty } else { Value::of_bytes(&content.value) }
    }

    fn of_bytes(bytes: &[u8]) -> Value {
        let label = match std::str::from_utf8(bytes) {
            Ok(text) => generated(text).unwrap_or_else(|| shortened(text)),
            Err(_) => count(bytes.len(), "byte"),
        };
        Value::Bytes { md5: md5::compute(bytes).0, label: label.into() }
    }

    pub fn label(&self) -> Option<&str> {
        match self {
            Value::Empty => None,
            Value::Bytes { label, .. } => Some(label),
        }
    }
}

/// Names a workload's value, which is its operation's number padded with dots, as `#12`.
fn generated(text: &str) -> Option<String> {
    let number: usize = text.strip_suffix('.')?.trim_end_matches('.').parse().ok()?;
    Some(format!("#{}", number.checked_sub(FIRST_NUMBER - 1)?))
}

fn shortened(text: &str) -> String {
    match text.char_indices().nth(LABEL_CHARS_MAX) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

impl Request {
    /// `answered` is the log event with which the operation ended, if it has.
    pub fn of(number: usize, op: &OpRecord, answered: Option<u64>) -> Request {
        let outcome = Outcome::from(&op.outcome);
        let values = match (op.kind, &op.value) {
            (OpKind::Get, _) if outcome != Outcome::Ok => SmallVec::new(),
            (OpKind::Get, _) if !op.versions.is_empty() => {
                op.versions.iter().map(|version| Value::of(&version.content)).collect()
            }
            (_, Some(bytes)) => [Value::of_bytes(bytes)].into(),
            (_, None) => [Value::Empty].into(),
        };
        let versions = match op.kind {
            OpKind::Get => op.versions.iter().map(|version| version.id()).collect(),
            _ => op.made().collect(),
        };
        let responses = op.acknowledged.iter().map(|response| response.replica.node);
        let quorum = if op.kind == OpKind::Get && outcome == Outcome::Ok { op.need } else { 0 };
        Request {
            number,
            client: op.client.as_deref().map(Rc::from),
            kind: op.kind,
            outcome,
            start: Stamp { at: op.started, event: op.asked },
            end: op.finished.zip(answered).map(|(at, event)| Stamp { at, event }),
            resent: None,
            is_stale: op.is_stale,
            values,
            versions,
            replicas: responses.take(quorum as usize).collect(),
        }
    }

    /// Returns the log event with which the request succeeded, if it has.
    fn succeeded(&self) -> Option<u64> {
        self.end.filter(|_| self.outcome == Outcome::Ok).map(|end| end.event)
    }

    /// Returns the request as it was before the log event `next`.
    pub fn before(&self, next: u64) -> Request {
        if self.end.is_none_or(|end| end.event < next) {
            return self.clone();
        }
        let (outcome, replicas) = (Outcome::Pending, SmallVec::new());
        let mut pending = Request { outcome, end: None, is_stale: false, replicas, ..self.clone() };
        if self.kind == OpKind::Get {
            pending.values.clear();
            pending.versions.clear();
        }
        pending
    }
}

impl Verdict {
    /// Returns the reads that are not linearizable.
    pub fn nonlinearizable(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| finding.breaks_linearizability)
    }

    /// Returns whether the history is linearizable, or `None` if that is undecided.
    pub fn is_linearizable(&self) -> Option<bool> {
        match (self.nonlinearizable().next().is_none(), &self.undecided) {
            (true, Some(_)) => None,
            (is_free_of_violations, _) => Some(is_free_of_violations),
        }
    }
}

/// The requests that take part in the check, as operations on a register.
#[derive(Default)]
struct Register {
    operations: Vec<Operation>,
    /// The index of each operation's request.
    requests: Vec<usize>,
    /// For each request, the numbers of its values.
    numbers: Vec<SmallVec<u32, 2>>,
    /// Indexed by those numbers.
    values: Vec<Uses>,
}

/// When a value was written and read. Moments are numbers of log events, or `u64::MAX` for never.
#[derive(Clone)]
struct Uses {
    /// The writes that may have taken effect, in the order in which they started.
    writes: Vec<Write>,
    first_resent: u64,
    /// The end of the first read that returned the value.
    first_read: u64,
}

#[derive(Clone, Copy)]
struct Write {
    start: u64,
    /// When this write and all earlier ones of its value had been acknowledged.
    all_ended: u64,
}

impl Uses {
    const NONE: Uses = Uses { writes: Vec::new(), first_resent: u64::MAX, first_read: u64::MAX };

    fn writes_before(&self, moment: u64) -> &[Write] {
        &self.writes[..self.writes.partition_point(|write| write.start < moment)]
    }

    fn add(&mut self, request: &Request) {
        let end = request.succeeded().unwrap_or(u64::MAX);
        if request.kind == OpKind::Get {
            self.first_read = self.first_read.min(end);
        } else if request.outcome != Outcome::Refused || request.resent.is_some() {
            let all_ended = self.writes.last().map_or(0, |last| last.all_ended).max(end);
            self.writes.push(Write { start: request.start.event, all_ended });
            self.first_resent =
                self.first_resent.min(request.resent.map_or(u64::MAX, |it| it.event));
        }
    }
}

impl Register {
    fn of(requests: &[Request]) -> Register {
        let mut known = Map::<[u8; 16], u32>::default();
        let mut register = Register::default();
        for request in requests {
            let mut numbers = SmallVec::new();
            for value in &request.values {
                let next = known.len() as u32 + 1;
                let number = match value {
                    Value::Empty => EMPTY,
                    Value::Bytes { md5, .. } => *known.or_insert_with(*md5, || next),
                };
                register.values.resize(known.len() + 1, Uses::NONE);
                register.values[number as usize].add(request);
                numbers.push(number);
            }
            register.numbers.push(numbers);
        }
        for (index, request) in requests.iter().enumerate() {
            let Some(&value) = register.numbers[index].first() else { continue };
            if register.has_siblings(index, request) {
                continue;
            }
            let is_write = request.kind != OpKind::Get;
            let first = (request.start.event, request.succeeded());
            let first = (request.outcome != Outcome::Refused).then_some(first);
            let again = request.resent.map(|resent| (resent.event, None));
            for (start, end) in [first, again].into_iter().flatten() {
                register.operations.push(Operation { is_write, value, start, end });
                register.requests.push(index);
            }
        }
        register
    }

    /// Returns whether a request returned several values. One write that has been executed twice
    /// is still one value.
    fn has_siblings(&self, index: usize, request: &Request) -> bool {
        let [first, others @ ..] = &self.numbers[index][..] else { return false };
        let writes = self.values[*first as usize].writes_before(request.succeeded().unwrap_or(0));
        others.iter().any(|other| other != first || writes.len() > 1)
    }
}

/// Checks the requests for one key, which are in the order in which they started.
pub(crate) fn check(requests: &[Request]) -> Verdict {
    if requests.len() > REQUESTS_MAX {
        let undecided = Some(format!("it has more than {REQUESTS_MAX} requests"));
        return Verdict { findings: Vec::new(), undecided };
    }
    let register = Register::of(requests);
    let outcome = register::check(&register.operations);
    let has_siblings = |(index, request)| register.has_siblings(index, request);
    let mut is_unplaced: Vec<bool> = requests.iter().enumerate().map(has_siblings).collect();
    for &operation in &outcome.violations {
        is_unplaced[register.requests[operation]] = true;
    }
    let findings = guarantees::check(&register, requests, &is_unplaced, outcome.exceeded.is_none());
    let undecided = outcome.exceeded.map(|bound| match bound {
        Bound::Overlap => format!("more than {OVERLAP_MAX} of its requests overlap"),
        Bound::Steps => "its overlapping requests have too many possible orders".into(),
    });
    Verdict { findings, undecided }
}

/// Returns whether the requests are linearizable, or `None` if that is undecided, and why.
pub(crate) fn describe(key: &str, requests: &[Request]) -> (Option<bool>, String) {
    let verdict = check(requests);
    let text = match (verdict.nonlinearizable().next(), &verdict.undecided) {
        (Some(first), _) => format!("{key} is not linearizable: {}", first.clause(requests)),
        (None, Some(why)) => format!("the linearizability of {key} is undecided: {why}"),
        (None, None) => format!("{key} is linearizable ({})", count(requests.len(), "request")),
    };
    (verdict.is_linearizable(), text)
}
