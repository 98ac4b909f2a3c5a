//! L4: divides a ring's actions into incidents, and follows their recoveries and losses. The
//! simulator and the live ring share it.
//!
//! ```text
//!   partition ─────────────────────────        rush 280 ──── 140 ── 70 ─
//!         kill ────        erase ─────────             join ·              join ·
//!   └──────────── one incident ───────────┘    └───── one incident ─────┘  └────┘
//! ```

#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub mod acknowledged;
pub mod hints;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "world")), allow(dead_code))]
pub mod losses;
pub mod rebalancing;
pub mod recovery;
pub mod repairs;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub mod reported_hints;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub mod reported_repairs;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::api::actions::{ActionKind, RunAction};
use crate::api::incidents::{Incident, Rush};

/// Commands that are issued during one pause lie within this time, and belong together.
pub const TOGETHER_MS: f64 = 1.0;

/// Returns the incidents of some actions. Both are in the order of time.
pub fn of(actions: &[RunAction]) -> Vec<Incident> {
    let mut incidents = Incidents::default();
    let mut rushes = rushes(actions).into_iter().peekable();
    for action in actions {
        if let Some(rush) = rushes.next_if(|rush| rush.from_ms <= action.from_ms) {
            incidents.covering(rush.from_ms, rush.to_ms).rushes.push(rush);
        }
        if is_cause(action) {
            let (from_ms, to_ms) = (action.from_ms, action.removed_ms.or(action.to_ms));
            incidents.covering(from_ms, to_ms).causes.push(RunAction { to_ms, ..action.clone() });
        }
    }
    incidents.all
}

fn is_cause(action: &RunAction) -> bool {
    use ActionKind::{Erase, Join, Leave, Restore};
    action.fault.is_some() || matches!(action.kind, Erase | Restore | Join | Leave)
}

fn rushes(actions: &[RunAction]) -> Vec<Rush> {
    let (mut rushes, mut usual) = (Vec::<Rush>::new(), 0);
    for action in actions {
        let Some(rate) = action.shop.as_ref().map(|it| it.requests_per_second) else { continue };
        if usual == 0 {
            usual = rate;
        }
        let RunAction { from_ms, is_own, .. } = *action;
        match (rushes.last_mut().filter(|rush| rush.to_ms.is_none()), rate > usual) {
            (Some(rush), true) => rush.peak = rush.peak.max(rate),
            (Some(rush), false) => rush.to_ms = Some(from_ms),
            (None, true) => rushes.push(Rush { from_ms, to_ms: None, peak: rate, usual, is_own }),
            (None, false) => {}
        }
    }
    rushes
}

#[derive(Default)]
struct Incidents {
    all: Vec<Incident>,
    /// When the latest cause or rush began.
    latest_ms: f64,
}

impl Incidents {
    /// Returns the latest incident, extended by this period, or else a new one.
    fn covering(&mut self, from_ms: f64, to_ms: Option<f64>) -> &mut Incident {
        let is_together = from_ms < self.latest_ms + TOGETHER_MS;
        // A removal belongs to the fault that it ends, but a fault does not to the one before it.
        let overlaps = |end_ms: f64| from_ms < end_ms || to_ms == Some(end_ms);
        self.latest_ms = from_ms;
        match self.all.last_mut().filter(|last| is_together || last.to_ms.is_none_or(overlaps)) {
            Some(last) => last.to_ms = last.to_ms.zip(to_ms).map(|(one, other)| one.max(other)),
            None => self.all.push(Incident { from_ms, to_ms, causes: vec![], rushes: vec![] }),
        }
        self.all.last_mut().expect("it was found or added")
    }
}
