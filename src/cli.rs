//! `run FILE.json`: plays a scenario and says what came of it.
//!
//! Exit status: 0 when all that was expected came true, 1 when something did not, 2 when the input
//! was bad or the run needs too much memory.

use std::io::{self, BufWriter, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{Parser, Subcommand, ValueEnum};
use dynamo_playground::sim::experiment::runner::{self, Options};
use dynamo_playground::sim::experiment::staleness::ENVIRONMENTS;
use dynamo_playground::sim::report::{self, Report, Verdict};
use dynamo_playground::sim::scenario::{BadInput, Scenario, bytes};
use dynamo_playground::sim::world::World;
use progress::Progress;

/// Amazon's Dynamo (SOSP 2007) as a playground: whole rings in virtual time.
#[derive(Parser)]
#[command(version, about, arg_required_else_help = true)]
struct Arguments {
    #[command(subcommand)]
    verb: Verb,
    /// Stop with status 2 above this much memory [default: 3/4 of what is available].
    #[arg(long, global = true, value_name = "MIB")]
    #[arg(value_parser = clap::value_parser!(u32).range(16..))]
    max_memory: Option<u32>,
}

#[derive(Subcommand)]
enum Verb {
    /// Play a scenario and print its result.
    #[command(after_help = "\
Exit status:
  0  every expect and every invariant held
  1  one did not: which, when and why is on standard error
  2  the input was bad, or the run needs too much memory: see standard error

Examples:
  dynamo-playground run www/content/scenarios/story.json
  dynamo-playground run www/content/scenarios/story.json --json | jq .ops
  cat my.json | dynamo-playground run -")]
    Run {
        /// The scenario, a JSON file; - reads standard input.
        #[arg(value_name = "FILE.json")]
        file: PathBuf,
        /// Print the result as one JSON object and nothing else.
        #[arg(long)]
        json: bool,
        /// Send every message through the wire format and back: slower, with the same result.
        #[arg(long)]
        paranoid: bool,
    },
    /// Play random runs full of faults, one for each seed, and check every promise of the store.
    Swarm(swarm::SwarmArguments),
    /// Play the run of one seed again and print what happens in it.
    Replay(swarm::ReplayArguments),
    /// Play many futures of a run and count in how many a predicate holds.
    Futures(futures::FuturesArguments),
    /// Search for the fewest faults that break a claim about a small ring.
    Search(search::SearchArguments),
    /// Measure how fast the two standard workloads run.
    Bench(bench::BenchArguments),
    /// Measure one of the paper's tables or figures.
    Experiment {
        name: Experiment,
        /// Print one JSON object and nothing else.
        #[arg(long)]
        json: bool,
        /// For partitioning: how many random rings to measure for each point, at most.
        #[arg(long, default_value_t = 1_000, value_parser = rings())]
        rings: u32,
        /// For endurance: how many hours to play.
        #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=10))]
        hours: u32,
        /// Of staleness: how many puts, each with a get, for every N, R and W.
        #[arg(long, default_value_t = 400_000, value_parser = puts())]
        puts: u32,
        /// Of staleness: the only network that is measured.
        #[arg(long, value_parser = ENVIRONMENTS.map(|environment| environment.name))]
        network: Option<String>,
        /// Of gossip: the largest ring.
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
    /// How many requests a ring serves with more and more machines.
    Throughput,
    /// Table 2: coordination by clients compared with coordination by servers.
    Coordination,
    /// Figure 5: what a write buffer gains and what it can lose.
    WriteBuffer,
    /// How many versions gets return (§6.3), and why there can be many.
    Divergence,
    /// How large each table in memory is, hour by hour, in a busy ring of thirty nodes.
    Endurance,
    /// How often a get misses the newest put, by N, R, W and time; the model of PBS beside it.
    Staleness,
    /// How many rounds of gossip pass until everybody knows.
    Gossip,
}

mod bench;
mod experiments;
mod futures;
mod memory;
mod progress;
mod search;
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
    let scenario = match read(file).and_then(|text| Scenario::parse(&text)) {
        Ok(scenario) => scenario,
        Err(refusal) => {
            say(&refusal.to_string());
            return ExitCode::from(BAD_INPUT);
        }
    };
    let (world, verdict) = play(&scenario, paranoid);
    if let Err(error) = print(&world, &scenario, json) {
        say(&format!("the result could not be written: {error}"));
        return ExitCode::from(FAILED);
    }
    verdict.complaints.iter().for_each(|complaint| say(complaint));
    if verdict.is_ok() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) }
}

fn read(file: &Path) -> Result<String, BadInput> {
    let (name, bytes) = if file == Path::new("-") {
        let mut bytes = Vec::new();
        ("standard input".into(), io::stdin().lock().read_to_end(&mut bytes).map(|_| bytes))
    } else {
        (file.display().to_string(), std::fs::read(file))
    };
    let read = bytes.map_err(|error| {
        BadInput::new(&name, error.to_string(), "a readable file, or - for standard input")
    })?;
    bytes::decode(&name, &read)
}

/// Runs to the end in slices, and reports progress after each.
fn play(scenario: &Scenario, is_paranoid: bool) -> (World, Verdict) {
    const SLICE: u64 = 20_000;
    let setup = scenario.setup();
    let until = setup.until;
    let progress = Progress::new(until.0);
    let mut world = World::without_log(setup);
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
