//! `run FILE.json`: plays a scenario and says what came of it.
//!
//! Exit status: 0 when all that was expected came true, 1 when something did not, 2 when the input
//! was bad or the run needs too much memory.

use std::io::{self, BufWriter, ErrorKind, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Parser, Subcommand, ValueEnum};
use dynamo_playground::sim::experiment::runner::{self, Options};
use dynamo_playground::sim::experiment::staleness::ENVIRONMENTS;
use dynamo_playground::sim::report::{self, Report, Verdict};
use dynamo_playground::sim::scenario::Scenario;
use dynamo_playground::sim::world::World;
use input::read;
use progress::Progress;

/// Simulate Amazon's Dynamo (SOSP 2007): run whole rings deterministically in virtual time.
#[derive(Parser)]
#[command(version, about, arg_required_else_help = true)]
struct Arguments {
    #[command(subcommand)]
    verb: Verb,
    /// Exit with status 2 if memory use exceeds this [default: 3/4 of the available memory].
    #[arg(long, global = true, value_name = "MIB")]
    #[arg(value_parser = clap::value_parser!(u32).range(16..))]
    max_memory: Option<u32>,
}

#[derive(Subcommand)]
enum Verb {
    /// Run a scenario and print its result.
    #[command(after_help = format!("\
Exit status:
  0  every expectation and invariant held
  1  one failed; standard error says which, when and why
  2  the input was invalid, or the run needs too much memory; see standard error

Examples:
  {0} run www/content/scenarios/story.json
  {0} run www/content/scenarios/story.json --json | jq .ops
  cat my.json | {0} run -", shell::program()))]
    Run {
        /// The scenario, a JSON file; - reads standard input.
        #[arg(value_name = "FILE.json")]
        file: PathBuf,
        /// Print the result as one JSON object and nothing else.
        #[arg(long)]
        json: bool,
        /// Encode and decode every message in the wire format. Slower, with the same result.
        #[arg(long)]
        paranoid: bool,
    },
    /// Run one random fault-injection scenario per seed and check every invariant.
    Swarm(swarm::SwarmArguments),
    /// Rerun one swarm seed or scenario and print its events.
    Replay(swarm::ReplayArguments),
    /// Continue a run with many different seeds and count how often a predicate holds.
    Futures(futures::FuturesArguments),
    /// Search for the fewest faults that break a claim about a small ring.
    Search(search::SearchArguments),
    /// Measure the simulator's speed on two standard workloads.
    Bench(bench::BenchArguments),
    /// Run an experiment, such as one of the paper's tables or figures.
    Experiment {
        name: Experiment,
        /// Print one JSON object and nothing else.
        #[arg(long)]
        json: bool,
        /// For partitioning: the most random rings to measure per data point.
        #[arg(long, default_value_t = 1_000, value_parser = rings())]
        rings: u32,
        /// For endurance: the number of virtual hours to run.
        #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=10))]
        hours: u32,
        /// For staleness: the number of write-then-read trials for each N, R and W.
        #[arg(long, default_value_t = 400_000, value_parser = puts())]
        puts: u32,
        /// For staleness: measure only this network.
        #[arg(long, value_parser = ENVIRONMENTS.map(|environment| environment.name))]
        network: Option<String>,
        /// For gossip: the size of the largest ring.
        #[arg(long, default_value_t = 10_000, value_parser = nodes())]
        nodes: u32,
    },
}

fn nodes() -> clap::builder::RangedI64ValueParser<u32> {
    clap::value_parser!(u32).range(10..=10_000)
}

fn puts() -> clap::builder::RangedI64ValueParser<u32> {
    clap::value_parser!(u32).range(100..=10_000_000)
}

fn rings() -> clap::builder::RangedI64ValueParser<u32> {
    clap::value_parser!(u32).range(1..=10_000)
}

#[derive(Clone, Copy, ValueEnum)]
enum Experiment {
    /// Figure 8: how evenly the three strategies of §6.2 spread the load.
    Partitioning,
    /// How throughput grows as machines are added.
    Throughput,
    /// Table 2: the latency of client-driven and server-driven coordination.
    Coordination,
    /// Figure 5: the latency that a write buffer saves, and the writes that it can lose.
    WriteBuffer,
    /// How often reads return divergent versions (§6.3), and what causes them.
    Divergence,
    /// The size of each in-memory table, hour by hour, in a 30-node ring under load.
    Endurance,
    /// The probability of a stale read by N, R, W and time, compared with the PBS model.
    Staleness,
    /// The number of gossip rounds until an update reaches every node.
    Gossip,
}

mod bench;
mod experiments;
mod futures;
mod input;
mod memory;
mod progress;
mod search;
mod shell;
mod swarm;

const FAILED: u8 = 1;
const BAD_INPUT: u8 = 2;

pub fn main() -> ExitCode {
    let Arguments { verb, max_memory } = Arguments::parse();
    memory::limit(max_memory);
    match verb {
        Verb::Bench(arguments) => bench::bench(&arguments),
        Verb::Swarm(arguments) => swarm::swarm(&arguments),
        Verb::Futures(arguments) => futures::futures(&arguments),
        Verb::Search(arguments) => search::search(&arguments),
        Verb::Replay(arguments) => swarm::replay(&arguments),
        Verb::Run { file, json, paranoid } => run(&file, json, paranoid),
        Verb::Experiment { name, json, rings, hours, puts, network, nodes } => {
            let name = name.to_possible_value().expect("no experiment is hidden");
            let options = Options { rings, hours, puts, network, nodes };
            let table = runner::run(name.get_name(), &options, &experiments::Threads);
            written(write_all(table.expect("the runner has every name").output(json).as_bytes()))
        }
    }
}

/// What was written tells how it went: whoever reads may have had enough, or the disk.
fn written(result: io::Result<()>) -> ExitCode {
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            say(&format!("the result could not be written: {error}"));
            ExitCode::from(FAILED)
        }
    }
}

fn write_all(bytes: &[u8]) -> io::Result<()> {
    let mut out = io::stdout().lock();
    match out.write_all(bytes).and_then(|()| out.flush()) {
        // Whoever reads has had enough, as `head` has: that is no failure.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        other => other,
    }
}

fn run(file: &Path, json: bool, paranoid: bool) -> ExitCode {
    let scenario = match read(file).and_then(|text| Scenario::from_json(&text)) {
        Ok(scenario) => scenario,
        Err(refusal) => {
            say(&refusal.to_string());
            return ExitCode::from(BAD_INPUT);
        }
    };
    for warning in [scenario.warnings(), scenario.check_predictions()].concat() {
        say(&format!("Warning: {warning}."));
    }
    let (world, verdict) = play(&scenario, paranoid);
    if let Err(error) = print(&world, &scenario, json) {
        say(&format!("the result could not be written: {error}"));
        return ExitCode::from(FAILED);
    }
    verdict.complaints.iter().for_each(|complaint| say(complaint));
    if verdict.is_ok() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) }
}

/// Runs to the end in slices, and reports progress after each.
fn play(scenario: &Scenario, is_paranoid: bool) -> (World, Verdict) {
    const SLICE: u64 = 20_000;
    let until = scenario.until();
    let progress = Progress::new(until.0);
    let mut world = World::without_log(scenario.setup());
    if is_paranoid {
        world = world.paranoid();
    }
    while !world.run_to(until, SLICE) {
        progress.set(world.now().0, report::progress(&world));
    }
    progress.set(until.0, "checking the result".into());
    let verdict = report::verdict(&world, scenario);
    (world, verdict)
}

fn print(world: &World, scenario: &Scenario, json: bool) -> io::Result<()> {
    let mut out = BufWriter::new(io::stdout().lock());
    let written = if json {
        serde_json::to_writer(&mut out, &Report::new(world))
            .map_err(io::Error::from)
            .and_then(|()| writeln!(out))
    } else {
        out.write_all(report::text(world, scenario).as_bytes())
    };
    match written.and_then(|()| out.flush()) {
        // Whoever reads has had enough, as `head` has: that is no failure of the run.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        other => other,
    }
}

/// A line on standard error, which may be closed too.
fn say(line: &str) {
    let _ = writeln!(io::stderr(), "{line}");
}
