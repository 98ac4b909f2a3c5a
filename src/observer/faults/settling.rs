//! Decides when a ring's start is over. Until then, a silent or suspected member is no fault.

use super::members::{Member, Members};

/// The longest wait for the nodes to find each other grows with the number that the browser runs.
const SETTLE_MS_MIN: f64 = 5_000.0;
const SETTLE_MS_PER_NODE: f64 = 800.0;
/// Another tab starts its nodes in turns. The next one reports within this time, or is down.
const NEXT_NODE_MS_PER_NODE: f64 = 400.0;
const NEXT_NODE_MS_MAX: f64 = 15_000.0;

#[derive(Default)]
pub struct Settling {
    pub is_over: bool,
    /// The time of the first report with members, since the latest progress.
    since_ms: Option<f64>,
    most_reporting: usize,
}

impl Settling {
    /// Restarts the time limits.
    pub fn on_progress(&mut self) {
        self.since_ms = None;
    }

    /// Without a server, all members run in the tabs of one browser.
    pub(super) fn on_members(&mut self, members: &Members, has_server: bool, now: f64) {
        let all = &members.all;
        if self.is_over || all.is_empty() {
            return;
        }
        let in_browser = all.iter().filter(|it| it.is_local || !has_server);
        let reporting = in_browser.clone().filter(|it| it.incarnation.is_some()).count();
        if reporting > self.most_reporting {
            self.most_reporting = reporting;
            self.on_progress();
        }
        let waited_ms = now - *self.since_ms.get_or_insert(now);
        let awaits_tab = !has_server
            && waited_ms < NEXT_NODE_MS_MAX.min(NEXT_NODE_MS_PER_NODE * all.len() as f64);
        let is_awaited = |it: &Member| {
            let may_report = it.is_local || awaits_tab || !it.is_silent;
            it.incarnation.is_none() && !it.is_absent && it.is_polled && may_report
        };
        // A node that starts early suspects those that start late, until they answer its probes.
        let is_wrong = |it: &Member| {
            it.suspects.iter().any(|&other| members.reaches(it.id, other) == Some(true))
        };
        self.is_over = waited_ms
            > SETTLE_MS_MIN.max(SETTLE_MS_PER_NODE * in_browser.count() as f64)
            || !all.iter().any(|it| is_awaited(it) || is_wrong(it));
    }
}
