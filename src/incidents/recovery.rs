//! Follows a ring's way back to health. The simulator and the live ring feed it what they know.
//!
//! ```text
//!   began_ms                       recovery_ms                      ended_ms
//!      ├── a fault lasts ──────────────┼── the ring catches up ────────┤
//!          nodes notice, hints wait        hints arrive, keys are copied
//! ```
//!
//! The figures of a recovery are final once it has ended. If the ring becomes unhealthy without an
//! action, as after a late message, that recovery is *passing*: it is reported only while it lasts.

use super::hints::{self, HintChanges};
use super::repairs::{Need, RepairMeter};
use crate::api::health::{HealthStatus, Noticed, Restored, RingHealth, RingRecovery};
use crate::base::blob::Key;
use crate::base::time::{Instant, Span};

/// An action explains a recovery that begins within this time.
const EFFECT: Span = Span::from_ms(2_000);

/// How many members one running member suspects.
#[derive(Clone, Copy, Debug, Default)]
pub struct Suspects {
    down: usize,
    running: usize,
}

impl Suspects {
    /// Takes whether each of the suspected members is up.
    pub fn count(are_up: impl Iterator<Item = bool>) -> Suspects {
        let mut counts = Suspects::default();
        for is_up in are_up {
            *(if is_up { &mut counts.running } else { &mut counts.down }) += 1;
        }
        counts
    }
}

/// What a check has found on the nodes.
#[derive(Debug, Default)]
pub struct Findings<'k> {
    /// One for each running member. They matter only while a member is down or cut off.
    pub suspects: Vec<Suspects>,
    /// The keys that need something, in order. One that needs a handoff may be left out, unless it
    /// needed a copy at the previous check.
    pub needs: Vec<(&'k Key, Need)>,
    /// How many further keys need only a restart.
    pub more_intact: u32,
    /// Whether further keys, which were not examined, may need something.
    pub is_partial: bool,
}

/// What the nodes have done since the previous observation.
#[derive(Clone, Debug, Default)]
pub struct Work {
    pub hints: HintChanges,
    pub transferred: u64,
    /// Only the simulator knows what has completed each key.
    pub restored: Restored,
}

pub struct Observation<'a> {
    pub at: Instant,
    /// The date of a recovery that ends now. The simulator gives its next regular check, so that
    /// a query between two checks agrees with the history.
    pub dated: Instant,
    pub next_check: Instant,
    pub health: &'a RingHealth,
    /// Whether an overload or a fault slows the ring without blocking it.
    pub is_impaired: bool,
    pub work: Work,
    /// Absent if the nodes have not been checked since their latest change.
    pub findings: Option<Findings<'a>>,
}

#[derive(Clone, Debug, Default)]
pub struct RecoveryMeter {
    open: Option<RingRecovery>,
    ended: Option<RingRecovery>,
    repairs: RepairMeter,
    acted_at: Option<Instant>,
    /// Whether a fault or a change has happened since the latest recovery ended.
    has_cause: bool,
    /// The most faults that have lasted together, and who had noticed them in the end.
    worst: (usize, Noticed),
}

impl RecoveryMeter {
    pub fn latest(&self) -> Option<&RingRecovery> {
        self.open.as_ref().or(self.ended.as_ref())
    }

    /// Call it for each fault or change. A new incident joins a recovery that is unfinished, because
    /// nobody could tell their hints, repairs and losses apart. Returns whether the figures restart.
    pub fn on_cause(&mut self, begins_incident: bool) -> bool {
        let is_unfinished = self.has_cause && self.open.as_ref().is_some_and(|it| !it.is_passing);
        let restarts = begins_incident && !is_unfinished;
        if restarts {
            *self = RecoveryMeter::default();
        }
        self.has_cause = true;
        restarts
    }

    pub fn on_action(&mut self, at: Instant) {
        self.acted_at = Some(at);
        self.repairs.on_action();
    }

    pub fn observe(&mut self, observation: Observation<'_>) {
        let Observation { at, dated, next_check, health, is_impaired, work, findings } =
            observation;
        let outstanding = &health.outstanding;
        let has_fault = outstanding.has_fault() || health.keys.offline > 0 || is_impaired;
        let is_over = health.status == HealthStatus::Healthy && !has_fault;
        let mut hints = work.hints;
        if let Some(recovery) = &mut self.open {
            recovery.transferred += work.transferred;
        } else if is_over {
            return;
        } else {
            hints.delivered.clear();
        }
        let recovery = self.open.get_or_insert_with(|| RingRecovery {
            began_ms: at.as_ms_f64(),
            is_passing: true,
            previous: self.ended.take().map(Box::new),
            ..RingRecovery::default()
        });
        recovery.is_passing &= !is_impaired && self.acted_at.is_none_or(|it| at > it + EFFECT);
        recovery.previous.take_if(|_| !recovery.is_passing);
        count_hints(recovery, &hints);

        let faults = outstanding.down.len() + usize::from(outstanding.is_partitioned);
        recovery.repairs.is_complete = false;
        if let Some(findings) = findings {
            self.repairs.update(&mut recovery.repairs, &findings.needs, at, has_fault);
            recovery.repairs.intact += findings.more_intact;
            recovery.repairs.is_complete &= !findings.is_partial;
            recovery.noticed = noticed(&findings.suspects, outstanding.down.len());
            if faults >= self.worst.0.max(1) {
                self.worst = (faults, recovery.noticed);
            }
        } else {
            recovery.noticed = Noticed::default();
        }
        if faults == 0 {
            recovery.noticed = self.worst.1;
        }

        if has_fault {
            (recovery.recovery_ms, recovery.agreed_ms) = (None, None);
            recovery.restored = Restored::default();
        } else if health.status != HealthStatus::Unknown {
            recovery.recovery_ms.get_or_insert(at.as_ms_f64());
            recovery.restored.add_all(work.restored);
            if outstanding.suspicious + outstanding.stale_views > 0 {
                recovery.agreed_ms = Some(next_check.as_ms_f64());
            }
        }
        if is_over {
            recovery.ended_ms = Some(dated.as_ms_f64());
            let ended = match recovery.is_passing {
                true => recovery.previous.take().map(|it| *it),
                false => self.open.take(),
            };
            *self = RecoveryMeter { ended, ..RecoveryMeter::default() };
        }
    }
}

fn count_hints(recovery: &mut RingRecovery, changes: &HintChanges) {
    hints::update(&mut recovery.hints, changes);
    recovery.hints_delivered = recovery.hints.iter().map(|it| u64::from(it.delivered)).sum();
    let groups = changes.waiting.iter().chain(&changes.delivered);
    recovery.hint_holders.extend(groups.map(|group| group.holder));
    recovery.hint_holders.sort_unstable();
    recovery.hint_holders.dedup();
}

fn noticed(members: &[Suspects], down: usize) -> Noticed {
    let is_aware = |it: &&Suspects| if down > 0 { it.down >= down } else { it.running > 0 };
    Noticed { aware: members.iter().filter(is_aware).count() as u32, running: members.len() as u32 }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::api::health::{HintGroup, Outstanding};

    /// Observes a letter each second: Healthy, Recovering, Unknown, or the number of nodes that are
    /// down, which as many of three others have noticed. A `!` is an action, and a `*` is one
    /// that begins an incident.
    fn after(course: &str) -> Option<RingRecovery> {
        let (mut meter, mut at) = (RecoveryMeter::default(), Instant::ZERO);
        for letter in course.chars() {
            let status = match letter {
                '!' | '*' => {
                    meter.on_cause(letter == '*');
                    meter.on_action(at);
                    continue;
                }
                'H' => HealthStatus::Healthy,
                'R' => HealthStatus::Recovering,
                'U' => HealthStatus::Unknown,
                _ => HealthStatus::Degraded,
            };
            let down = letter.to_digit(10).unwrap_or(0) as usize;
            let outstanding = Outstanding { down: vec![String::new(); down], ..Default::default() };
            let health = &RingHealth {
                status,
                keys: Default::default(),
                hints: 0,
                discarded: 0,
                outstanding,
            };
            let suspected = |node| if node < down { down } else { down.saturating_sub(1) };
            let suspects =
                (0..3).map(|node| Suspects { down: suspected(node), running: 1 }).collect();
            let findings = Some(Findings { suspects, ..Findings::default() });
            let delivered = vec![HintGroup { holder: 0, target: 1, count: 1 }];
            let hints = HintChanges { delivered, waiting: Vec::new() };
            let work = Work { hints, ..Work::default() };
            meter.observe(Observation {
                at,
                dated: at,
                next_check: at,
                health,
                is_impaired: false,
                work,
                findings,
            });
            at += Span::from_ms(1_000);
        }
        meter.latest().cloned()
    }

    #[test]
    fn a_recovery_is_timed_from_the_end_of_its_last_fault() {
        let it = after("H!1!R!1URURHH").unwrap();
        assert_eq!((it.began_ms, it.recovery_ms, it.ended_ms), (1e3, Some(5e3), Some(8e3)));
        assert_eq!(it.hints_delivered, 7);
    }

    #[test]
    fn only_an_action_replaces_the_figures_of_a_recovery() {
        let first = after("!1!RH");
        assert_eq!(after("!1!RHU1RH"), first);
        assert_eq!(after("!1!RHR").unwrap().previous.as_deref(), first.as_ref());
        assert_eq!(after("!1!RH!RH").map(|it| (it.began_ms, it.previous)), Some((3e3, None)));
        assert_eq!(after("!HHHRH"), None);
    }

    #[test]
    fn an_incident_joins_only_a_recovery_that_is_unfinished() {
        let began_ms = ["*1!R*1", "*1!RH*1", "*1!RHHHR*1"].map(|it| after(it).unwrap().began_ms);
        assert_eq!(began_ms, [0.0, 3e3, 6e3]);
    }

    #[test]
    fn those_who_noticed_are_remembered_from_the_worst_of_the_fault() {
        let aware = ["!12", "!121", "!121RH"].map(|it| after(it).unwrap().noticed.aware);
        assert_eq!(aware, [2, 1, 2]);
    }
}
