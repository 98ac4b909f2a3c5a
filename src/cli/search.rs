//! `search`: finds the fewest faults that break a claim, on all cores.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::{Condvar, Mutex};
use std::thread;

use clap::Args;
use dynamo_playground::api::{SearchResult, SearchVerdict};
use dynamo_playground::settings::bad_input::BadInput;
use dynamo_playground::sim::search::{self, Ledger, Options, Search};

use super::shell::program;
use super::{BAD_INPUT, FAILED, Progress, read, say, write_all};

const UNDECIDED: u8 = 3;

#[derive(Args)]
#[command(after_help = format!("\
The flags override the scenario's \"search\" field. Bounds: 6 nodes, and after --from-ms 4 requests
and 5 seconds, without workloads, joins or leaves.

Exit status:
  0  no counterexample within the bounds
  1  a counterexample was found
  2  the input is invalid or beyond the bounds
  3  undecided: the search reached --runs-max, or no run tested the claim

Example: can two crashes make a read miss an acknowledged write?
  {} search my.json --claim fresh --faults crash --at-most 2 --out found.json", program()))]
pub struct SearchArguments {
    /// The scenario, a JSON file; - reads standard input.
    #[arg(value_name = "FILE.json")]
    file: PathBuf,
    /// What to break: fresh (default), kept, single, writable, linearizable, or a JSON predicate.
    #[arg(long)]
    claim: Option<String>,
    /// The kinds of fault, separated by commas: crash, wipe, cut, drop, delay [default: crash].
    #[arg(long, value_name = "KINDS")]
    faults: Option<String>,
    /// The most faults in one run, up to 4 [default: 2].
    #[arg(long, value_name = "K", allow_negative_numbers = true)]
    at_most: Option<String>,
    /// Faults start at this time [default: 1 ms before the first request].
    #[arg(long, value_name = "T", allow_negative_numbers = true)]
    from_ms: Option<String>,
    /// Stop after this many runs [default: 1000000].
    #[arg(long, value_name = "RUNS", allow_negative_numbers = true)]
    runs_max: Option<String>,
    /// Continue after the first counterexample, to count all runs within the bounds.
    #[arg(long)]
    exhaustive: bool,
    /// How many threads to use [default: all cores].
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Write the counterexample to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print one JSON object and nothing else.
    #[arg(long)]
    json: bool,
}

pub fn search(arguments: &SearchArguments) -> ExitCode {
    let result = match run(arguments) {
        Ok(result) => result,
        Err(error) => {
            say(&error.to_string());
            return ExitCode::from(BAD_INPUT);
        }
    };
    let output = match arguments.json {
        true => serde_json::to_string(&result).expect("a result is valid JSON") + "\n",
        false => search::text(&result),
    };
    let printed = write_all(output.as_bytes()).map_err(|error| format!("the result: {error}"));
    let saved = arguments.out.as_ref().map_or(Ok(()), |file| save(&result, file));
    if let Err(error) = printed.and(saved) {
        say(&format!("cannot write {error}"));
        return ExitCode::from(BAD_INPUT);
    }
    match result.verdict {
        SearchVerdict::None => ExitCode::SUCCESS,
        SearchVerdict::Found => ExitCode::from(FAILED),
        SearchVerdict::Stopped | SearchVerdict::Untested => ExitCode::from(UNDECIDED),
    }
}

fn save(result: &SearchResult, file: &Path) -> Result<(), String> {
    let Some(found) = &result.found else { return Ok(()) };
    std::fs::write(file, format!("{:#}\n", found.scenario))
        .map_err(|error| format!("{}: {error}", file.display()))
}

fn run(arguments: &SearchArguments) -> Result<SearchResult, BadInput> {
    let options = Options {
        claim: arguments.claim.clone(),
        faults: arguments.faults.clone(),
        at_most: arguments.at_most.clone(),
        from_ms: arguments.from_ms.clone(),
        runs_max: arguments.runs_max.clone(),
        exhaustive: arguments.exhaustive,
        unpruned: false,
    };
    let text = read(&arguments.file)?;
    let progress = Progress::new(1);
    let mut search = Search::new(&text, &options)?;
    let shared = Shared { ledger: Mutex::new(search.ledger()), changed: Condvar::new(), progress };
    let cores = || thread::available_parallelism().map_or(1, NonZeroUsize::get);
    thread::scope(|scope| {
        // A world cannot move between threads, so each thread builds its own.
        for _ in 1..arguments.jobs.map_or_else(cores, usize::from) {
            scope.spawn(|| Search::new(&text, &options).map(|mut own| shared.work(&mut own)));
        }
        shared.work(&mut search);
    });
    Ok(search.result(&shared.ledger.lock().expect(UNPOISONED)))
}

const UNPOISONED: &str = "no thread panics while it holds the ledger";

struct Shared {
    ledger: Mutex<Ledger>,
    changed: Condvar,
    progress: Progress,
}

impl Shared {
    /// Runs jobs until the search is finished.
    fn work(&self, search: &mut Search) {
        let mut ledger = self.ledger.lock().expect(UNPOISONED);
        while !ledger.is_finished() {
            let Some(job) = ledger.next_job() else {
                ledger = self.changed.wait(ledger).expect(UNPOISONED);
                continue;
            };
            drop(ledger);
            let tally = search.work(job);
            ledger = self.ledger.lock().expect(UNPOISONED);
            ledger.record(tally);
            let progress = ledger.progress();
            self.progress.set_total(progress.total);
            self.progress.set(progress.done, progress.text);
            self.changed.notify_all();
        }
    }
}
