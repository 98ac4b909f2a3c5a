//! Runs the tasks of an experiment on all cores.

use std::num::NonZeroUsize;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

use dynamo_playground::sim::experiment::runner::Executor;

use super::{Progress, say};

pub struct Threads;

impl Executor for Threads {
    fn map<T: Sync, R: Send>(
        &self,
        tasks: &[T],
        what: &str,
        work: impl Fn(&T) -> R + Sync,
    ) -> Vec<R> {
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

    fn report(&self, line: &str) {
        say(line);
    }
}
