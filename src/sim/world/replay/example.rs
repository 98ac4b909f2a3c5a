//! Finds the request at which a count of outcomes reached a given value, or a write to follow.

use super::step::{Step, text};
use crate::api::outcomes::RequestOutcome;
use crate::api::traces::Example;
use crate::sim::log::What;
use crate::sim::op::{OpKind, OpRecord};
use crate::sim::world::World;

/// A count of which an example is wanted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Wanted {
    count: Count,
    /// Whether the versioning judges the reads, as it does for the links of release 0.8.
    is_by_versioning: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Count {
    /// Reads with this outcome. Failures include writes.
    Outcome(RequestOutcome),
    /// Unless the versioning judges them, only those that lack a stored write.
    StaleOrMissing,
    AfterLoss,
    ReturnedItem,
}

impl Wanted {
    pub fn named(count: &str, is_by_versioning: bool) -> Option<Wanted> {
        let count = match count {
            "current" => Count::Outcome(RequestOutcome::Current),
            "siblings" => Count::Outcome(RequestOutcome::Siblings),
            "stale" => Count::Outcome(RequestOutcome::Stale),
            "missing" => Count::Outcome(RequestOutcome::Missing),
            "failed" => Count::Outcome(RequestOutcome::Failed),
            "stale_or_missing" => Count::StaleOrMissing,
            "after_loss" => Count::AfterLoss,
            "returned" => Count::ReturnedItem,
            _ => return None,
        };
        Some(Wanted { count, is_by_versioning })
    }

    /// Returns the count since the world has been monitored.
    pub fn count(self, world: &World) -> u32 {
        let Some(monitor) = &world.seen.monitor else { return 0 };
        let mut all = monitor.requests.total.requests().clone();
        if self.is_by_versioning {
            all = monitor.requests.by_versioning(all);
        }
        let reads = all.reads;
        match self.count {
            Count::Outcome(RequestOutcome::Current) => reads.current,
            Count::Outcome(RequestOutcome::Siblings) => reads.siblings,
            Count::Outcome(RequestOutcome::Stale) => reads.stale,
            Count::Outcome(RequestOutcome::Missing) => reads.missing,
            Count::Outcome(RequestOutcome::Failed) => reads.failed + all.writes.failed,
            Count::StaleOrMissing if self.is_by_versioning => reads.stale + reads.missing,
            Count::StaleOrMissing => all.reads_lacking_stored_write,
            Count::AfterLoss => all.reads_after_loss,
            Count::ReturnedItem => world.counters().items_returned as u32,
        }
    }

    /// Returns the ordinals of some examples that are easy to follow, the latest first.
    fn plain(self, world: &World) -> Vec<u32> {
        let monitor = world.seen.monitor.iter().filter(|_| !self.is_by_versioning);
        let counts = monitor.flat_map(|it| it.requests.plain_stale_reads).flatten();
        match self.count {
            Count::Outcome(RequestOutcome::Stale) => counts.map(|it| it.with_version).collect(),
            Count::StaleOrMissing => counts.map(|it| it.lacking_stored_write).collect(),
            _ => Vec::new(),
        }
    }

    /// Tells the request that has raised the count from others that finished in the same event.
    fn fits(self, world: &World, request: &OpRecord) -> bool {
        let outcome =
            if self.is_by_versioning { request.result() } else { world.outcome_of(request) };
        let is_read = request.kind == OpKind::Get;
        match self.count {
            Count::Outcome(RequestOutcome::Failed) => outcome == RequestOutcome::Failed,
            Count::Outcome(wanted) => is_read && outcome == wanted,
            Count::StaleOrMissing | Count::AfterLoss => {
                matches!(outcome, RequestOutcome::Stale | RequestOutcome::Missing)
            }
            Count::ReturnedItem => is_read && outcome != RequestOutcome::Failed,
        }
    }
}

/// What a followed write must show, besides a replica that its client's node cannot reach.
#[derive(Clone, Copy, Debug)]
struct WantedWrite {
    /// Fewer than W replicas are reachable.
    lacks_quorum: bool,
    /// Its value is not empty, and no node stores a hint for its key yet.
    is_plain: bool,
}

enum Goal {
    Count { wanted: Wanted, reached: u32, target: u32 },
    AffectedWrite(WantedWrite),
}

pub(crate) struct ExampleSearch {
    goal: Goal,
    pub is_over: bool,
    pub found: Option<Example>,
}

impl ExampleSearch {
    /// Searches for the request that raised the count to `target`.
    pub fn of_count(wanted: Wanted, target: u32) -> ExampleSearch {
        let goal = Goal::Count { wanted, reached: 0, target };
        ExampleSearch { goal, is_over: false, found: None }
    }

    /// Searches for a write of a key that has a replica which its client's node cannot reach.
    pub fn of_affected_write(lacks_quorum: bool, is_plain: bool) -> ExampleSearch {
        let wanted = WantedWrite { lacks_quorum, is_plain };
        ExampleSearch { goal: Goal::AffectedWrite(wanted), is_over: false, found: None }
    }

    /// Returns whether a search from this world would still find the request.
    pub(super) fn lies_after(&self, world: &World) -> bool {
        let Goal::Count { wanted, target, .. } = self.goal else { return false };
        // Under heavy load, a world forgets requests that are still in flight.
        wanted.count(world) < target && world.loads.flights.span() <= world.load().newest().count()
    }

    pub(super) fn start(&mut self, world: &World) {
        if let Goal::Count { wanted, reached, .. } = &mut self.goal {
            *reached = wanted.count(world);
        }
    }

    pub(super) fn record(&mut self, &Step { world, ref events, .. }: &Step<'_>) {
        let (mut earlier, mut ordinal) = (0, 0);
        if let Goal::Count { wanted, reached, target } = &mut self.goal {
            earlier = std::mem::replace(reached, wanted.count(world));
            (ordinal, self.is_over) = (*target, reached >= target);
        }
        self.found = events.iter().find_map(|event| {
            let (op, request) = match (&event.what, &self.goal) {
                (&What::Answered { op }, Goal::Count { wanted, .. }) if self.is_over => {
                    (op, world.record(op).filter(|request| wanted.fits(world, request))?)
                }
                (&What::Asked { op }, Goal::AffectedWrite(wanted)) => {
                    (op, world.record(op).filter(|request| wanted.fits(world, request))?)
                }
                _ => return None,
            };
            let (key, started_ms) = (text(&request.key), request.started.as_ms_f64());
            let plain = match self.goal {
                Goal::Count { wanted, .. } => wanted.plain(world),
                Goal::AffectedWrite(_) => Vec::new(),
            };
            Some(Example { op, key, started_ms, ordinal, earlier, plain })
        });
        self.is_over |= self.found.is_some();
    }
}

impl WantedWrite {
    fn fits(self, world: &World, request: &OpRecord) -> bool {
        let OpRecord { kind: OpKind::Put, via: Some(via), key, value, need, .. } = request else {
            return false;
        };
        let reachable = world.reachable_replicas(*via, key);
        let has_hint = |node| world.hint_store(node).of_key(key).next().is_some();
        let has_value = value.as_ref().is_some_and(|value| !value.is_empty());
        reachable < world.replicas_of(key).len()
            && (!self.lacks_quorum || reachable < *need as usize)
            && (!self.is_plain || has_value && !world.participants().any(has_hint))
    }
}
