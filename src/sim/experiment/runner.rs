//! Runs an experiment by name, for the native command and the npm package alike.

use crate::sim::experiment::gossip::{self, Size};
use crate::sim::experiment::staleness::table::{Row, table};
use crate::sim::experiment::staleness::{Case, ENVIRONMENTS, Environment, SETTINGS};
use crate::sim::experiment::{
    Table, coordination, divergence, endurance, partitioning, throughput, write_buffer,
};

/// Limits the memory of one world, which records every operation.
const PUTS_AT_A_TIME: u32 = 2_500;

/// The command line's flags. Each applies to one experiment.
pub struct Options {
    pub rings: u32,
    pub hours: u32,
    pub puts: u32,
    pub network: Option<String>,
    pub nodes: u32,
}

/// Runs independent tasks and reports progress.
pub trait Executor {
    /// Returns the results in the order of `tasks`. `what` is their name in the plural.
    fn map<T: Sync, R: Send>(
        &self,
        tasks: &[T],
        what: &str,
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R>;

    /// Reports progress that is not a count of tasks.
    fn report(&self, line: &str);
}

/// Returns `None` for an unknown name.
pub fn run(name: &str, options: &Options, executor: &impl Executor) -> Option<Table> {
    Some(match name {
        "partitioning" => partitioning::table(options.rings),
        "throughput" => throughput::table(),
        "coordination" => coordination::table(),
        "write-buffer" => write_buffer::table(),
        "divergence" => divergence::table(),
        "endurance" => endurance::table(options.hours, |sample| {
            let hours = sample.at.as_ms_f64() / 3.6e6;
            executor.report(&format!("{hours:.1} hours, {} events", sample.events));
        }),
        "staleness" => staleness(options.puts, options.network.as_deref(), executor),
        "gossip" => gossip(options.nodes, executor),
        _ => return None,
    })
}

/// Measures one network, or all of them.
fn staleness(puts: u32, network: Option<&str>, executor: &impl Executor) -> Table {
    let is_asked = |environment: &&Environment| network.is_none_or(|name| environment.name == name);
    let cases = ENVIRONMENTS
        .iter()
        .filter(is_asked)
        .flat_map(|environment| SETTINGS.map(|[n, r, w]| Case { environment, n, r, w }));
    let cases: Vec<Case> = cases.collect();
    let mut rows = executor.map(&cases, "models", |case| Row::new(*case, puts));
    let batches = puts.div_ceil(PUTS_AT_A_TIME);
    let runs = rows.iter().enumerate().flat_map(|(at, row)| {
        let (case, moments) = (*row.case(), row.moments());
        (0..batches).map(move |seed| (at, case, moments.clone(), seed))
    });
    let runs: Vec<_> = runs.collect();
    let played = executor.map(&runs, "runs", |(_, case, moments, seed)| {
        let before = seed * PUTS_AT_A_TIME;
        case.play(moments, PUTS_AT_A_TIME.min(puts - before), *seed)
    });
    for ((at, ..), played) in runs.iter().zip(played) {
        rows[*at].add(played);
    }
    rows.iter_mut().for_each(Row::end);
    table(&rows)
}

fn gossip(nodes: u32, executor: &impl Executor) -> Table {
    let sizes: Vec<Size> = gossip::SIZES.into_iter().filter(|size| size.nodes <= nodes).collect();
    // The largest first, so that no core waits for the last.
    let runs = sizes.iter().rev().flat_map(|size| (0..size.runs).map(move |seed| (size, seed)));
    let runs: Vec<_> = runs.collect();
    let rounds =
        executor.map(&runs, "rings", |(size, seed)| gossip::rounds(size.nodes, size.news, *seed));
    let of = |size: &Size| {
        let own = runs.iter().zip(&rounds).filter(|((other, _), _)| other.nodes == size.nodes);
        own.flat_map(|(_, rounds)| rounds.iter().copied()).collect()
    };
    gossip::table(&sizes.iter().map(|size| (size.nodes, of(size))).collect::<Vec<_>>())
}
