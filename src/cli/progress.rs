//! Progress of long runs on standard error: a bar on a terminal, otherwise an occasional line.

use std::io::{self, IsTerminal};
use std::sync::{Arc, Condvar, Mutex};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use super::say;

/// Shorter runs show nothing.
const BAR_DELAY: Duration = Duration::from_millis(700);
const BAR_INTERVAL: Duration = Duration::from_millis(200);
const LINE_INTERVAL: Duration = Duration::from_secs(10);

/// Reports progress until it is dropped. It has its own thread, so a long step does not silence it.
pub struct Progress {
    bar: ProgressBar,
    is_running: Arc<Flag>,
    reporter: Option<JoinHandle<()>>,
}

/// A flag that a thread can wait for. Unlike a channel, it waits without allocating.
#[derive(Default)]
struct Flag {
    value: Mutex<bool>,
    changed: Condvar,
}

impl Flag {
    fn set(&self, value: bool) {
        *self.value.lock().expect("no holder panics") = value;
        self.changed.notify_all();
    }

    /// Returns true if the flag keeps this value for so long, and false as soon as it does not.
    fn stays(&self, value: bool, time: Duration) -> bool {
        let guard = self.value.lock().expect("no holder panics");
        let waited = self.changed.wait_timeout_while(guard, time, |it| *it == value);
        waited.expect("no holder panics").1.timed_out()
    }
}

impl Progress {
    pub fn new(total: u64) -> Progress {
        let style = ProgressStyle::with_template("{bar:30} {msg}, {eta} left");
        let bar = ProgressBar::with_draw_target(Some(total), ProgressDrawTarget::hidden())
            .with_style(style.expect("the template is fixed"))
            .with_message("starting");
        let is_running = Arc::new(Flag::default());
        let shared = (bar.clone(), is_running.clone());
        // If no thread can be started, the run continues without progress.
        let reporter = thread::Builder::new().spawn(move || report(&shared.0, &shared.1)).ok();
        if reporter.is_some() {
            // A thread that starts after the run has used up the memory aborts the process.
            is_running.stays(false, Duration::MAX);
        }
        Progress { bar, is_running, reporter }
    }

    /// Prints a line above the bar.
    pub fn say(&self, line: &str) {
        self.bar.suspend(|| say(line));
    }

    /// Starts the bar again, for a new stage of the work.
    pub fn set_total(&self, total: u64) {
        if self.bar.length() != Some(total) {
            self.bar.set_length(total);
            self.bar.reset_eta();
        }
    }

    pub fn set(&self, done: u64, description: String) {
        self.bar.set_position(done);
        self.bar.set_message(description);
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.is_running.set(false);
        let _ = self.reporter.take().map(JoinHandle::join);
        self.bar.finish_and_clear();
    }
}

fn report(bar: &ProgressBar, is_running: &Flag) {
    is_running.set(true);
    let is_running_after = |time| is_running.stays(true, time);
    if ProgressDrawTarget::stderr().is_hidden() {
        while is_running_after(LINE_INTERVAL) {
            say(&format!("running for {} s: {}", bar.elapsed().as_secs(), bar.message()));
        }
    } else if is_running_after(BAR_DELAY) {
        bar.set_draw_target(ProgressDrawTarget::stderr_with_hz(10));
        while is_running_after(BAR_INTERVAL) {
            bar.tick();
        }
    }
}

/// Returns the control sequence that erases a bar, or nothing if standard error is no terminal.
pub fn clear_line() -> &'static str {
    if io::stderr().is_terminal() { "\r\x1b[2K" } else { "" }
}
