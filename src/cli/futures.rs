//! `futures`: plays hundreds of futures of one run, and counts in how many a predicate holds.

use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU32, Ordering};
use std::thread;

use clap::Args;
use dynamo_playground::base::time::Instant;
use dynamo_playground::sim::futures::Futures;

use super::shell::{Shell, program};
use super::{BAD_INPUT, Progress, read, say, write_all, written};

#[derive(Args)]
#[command(after_help = format!("\
Example: how often does a quick read see the last write?
  {} futures www/content/scenarios/another-future.json --from-ms 2000 --at-ms 4000 --ask {}",
    program(),
    Shell::current().last_json(r#"{ "value": { "op": "quick", "equals": "milk, eggs" } }"#),
))]
pub struct FuturesArguments {
    /// The scenario, a JSON file; - reads standard input.
    #[arg(value_name = "FILE.json")]
    file: PathBuf,
    /// The time at which the futures diverge. Each is reseeded differently.
    #[arg(long, value_name = "T", value_parser = ms)]
    from_ms: Instant,
    /// The number of futures to run.
    #[arg(long, default_value_t = 400, value_parser = runs())]
    runs: u32,
    /// The predicate to test in each future, written as in an `expect` entry. The word `expects`
    /// tests the script's own entries from T to U instead, each at its own time.
    #[arg(long, value_name = "PREDICATE")]
    ask: String,
    /// The time at which the predicate is tested.
    #[arg(long, value_name = "U", value_parser = ms)]
    at_ms: Instant,
    /// Print one JSON object and nothing else.
    #[arg(long)]
    json: bool,
}

fn runs() -> clap::builder::RangedI64ValueParser<u32> {
    clap::value_parser!(u32).range(1..=1_000_000)
}

fn ms(text: &str) -> Result<Instant, String> {
    match text.parse::<f64>() {
        Ok(ms) if (0.0..=36e6).contains(&ms) => Ok(Instant::from_ms_f64(ms)),
        _ => Err("expected a number of milliseconds from 0 to 36000000".into()),
    }
}

pub fn futures(arguments: &FuturesArguments) -> ExitCode {
    let FuturesArguments { file, from_ms, runs, ask, at_ms, json } = arguments;
    let begin = |text: &str| Futures::new(text, ask, *from_ms, *at_ms);
    let start = |text: String| Ok((Progress::new(u64::from(*runs)), begin(&text)?, text));
    let (progress, first, text) = match read(file).and_then(start) {
        Ok(started) => started,
        Err(refusal) => {
            say(&refusal.to_string());
            return ExitCode::from(BAD_INPUT);
        }
    };
    let (next, holding) = (AtomicU32::new(1), Mutex::new(Vec::new()));
    // Each worker plays to the moment once, and goes on from there again and again.
    let work = |futures: &Futures| {
        loop {
            let number = next.fetch_add(1, Ordering::Relaxed);
            if number > *runs {
                return;
            }
            progress.set(u64::from(number - 1), format!("future {number} of {runs}"));
            if futures.holds(number) {
                holding.lock().expect("nobody holds it when it panics").push(number);
            }
        }
    };
    let jobs = thread::available_parallelism().map_or(1, NonZeroUsize::get);
    thread::scope(|scope| {
        for _ in 1..jobs {
            scope.spawn(|| begin(&text).map(|futures| work(&futures)));
        }
        work(&first);
    });
    drop(progress);
    let mut holding = holding.into_inner().expect("the workers are done");
    holding.sort_unstable();
    written(write_all(first.summary(&holding, *runs, *json).as_bytes()))
}
