//! `experiment staleness` and `experiment gossip`: many runs, on all cores.

use std::num::NonZeroUsize;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use dynamo_playground::sim::experiment::Table;
use dynamo_playground::sim::experiment::gossip::{self, Size};
use dynamo_playground::sim::experiment::staleness::table::{Row, table};
use dynamo_playground::sim::experiment::staleness::{Case, ENVIRONMENTS, Environment, SETTINGS};

use super::Progress;

/// Of one world, which remembers all that was asked.
const PUTS_AT_A_TIME: u32 = 2_500;

/// What the work makes of each task, in their order, whoever did it.
fn each<T: Sync, R: Send>(tasks: &[T], what: &str, work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    let progress = Progress::new(tasks.len() as u64);
    let lane = || {
        while let Some((at, task)) =
            tasks.iter().enumerate().nth(next.fetch_add(1, Ordering::Relaxed))
        {
            let result = work(task);
            let mut done = done.lock().expect("nobody holds it when it panics");
            done.push((at, result));
            let count = done.len();
            progress.set(count as u64, format!("{count} of {} {what}", tasks.len()));
        }
    };
    thread::scope(|scope| {
        let lanes = thread::available_parallelism().map_or(1, NonZeroUsize::get);
        (1..lanes).for_each(|_| drop(scope.spawn(lane)));
        lane();
    });
    let mut results = done.into_inner().expect("the workers are done");
    results.sort_unstable_by_key(|&(at, _)| at);
    results.into_iter().map(|(_, result)| result).collect()
}

/// In this environment, or in all of them.
pub fn staleness(puts: u32, network: Option<&str>) -> Table {
    let is_asked = |environment: &&Environment| network.is_none_or(|name| environment.name == name);
    let cases = ENVIRONMENTS
        .iter()
        .filter(is_asked)
        .flat_map(|environment| SETTINGS.map(|[n, r, w]| Case { environment, n, r, w }));
    let cases: Vec<Case> = cases.collect();
    let mut rows = each(&cases, "models", |case| Row::new(*case, puts));
    let batches = puts.div_ceil(PUTS_AT_A_TIME);
    let runs = rows.iter().enumerate().flat_map(|(at, row)| {
        let (case, moments) = (*row.case(), row.moments());
        (0..batches).map(move |seed| (at, case, moments.clone(), seed))
    });
    let runs: Vec<_> = runs.collect();
    let played = each(&runs, "runs", |(_, case, moments, seed)| {
        let before = seed * PUTS_AT_A_TIME;
        case.play(moments, PUTS_AT_A_TIME.min(puts - before), *seed)
    });
    for ((at, ..), played) in runs.iter().zip(played) {
        rows[*at].add(played);
    }
    rows.iter_mut().for_each(Row::end);
    table(&rows)
}

pub fn gossip(nodes: u32) -> Table {
    let sizes: Vec<Size> = gossip::SIZES.into_iter().filter(|size| size.nodes <= nodes).collect();
    // The largest first, so that no core waits for the last.
    let runs = sizes.iter().rev().flat_map(|size| (0..size.runs).map(move |seed| (size, seed)));
    let runs: Vec<_> = runs.collect();
    let rounds = each(&runs, "rings", |(size, seed)| gossip::rounds(size.nodes, size.news, *seed));
    let of = |size: &Size| {
        let own = runs.iter().zip(&rounds).filter(|((other, _), _)| other.nodes == size.nodes);
        own.flat_map(|(_, rounds)| rounds.iter().copied()).collect()
    };
    gossip::table(&sizes.iter().map(|size| (size.nodes, of(size))).collect::<Vec<_>>())
}
