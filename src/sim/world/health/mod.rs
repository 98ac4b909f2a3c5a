//! The health of a simulated ring: the state of each key, the ring's status, and what clients got.
//!
//! ```text
//!   disks, writes in flight ──▶ key ──▶ census ──▶ status ──▶ recovery, history
//! ```
//!
//! A world monitors its health only on request. It then checks at fixed times and after each
//! command. A query works on a copy, so it cannot change the history.

mod census;
mod copy_changes;
mod cut_sides;
mod findings;
mod gossip_tap;
mod history;
mod impaired;
mod key;
mod load;
mod lost_writes;
mod news;
mod partial;
mod requests;
mod sloppy;
mod status;
mod tap;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(super) mod tests;

use std::rc::Rc;

use crate::api::actions::RunAction;
use crate::api::health::{HintGroup, KeyState, PartialRecovery, RingHealth, RingRecovery};
use crate::api::outcomes::{Outcomes, StaleTrend};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::data::version::{Version, Versioning};
use crate::data::view::View;
use crate::incidents::hints::HintChanges;
use crate::incidents::losses::Losses;
use crate::incidents::recovery::{Observation, RecoveryMeter, Work};
use crate::incidents::{self, TOGETHER_MS};
use crate::node::NodeView;
use crate::outcomes::tally::{Anomalies, Finished};
use crate::protocol::message::{Input, Message, Notice, Outbox, Write};
use crate::sim::actions::{self, RecentActions};
use crate::sim::counters::Counters;
use crate::sim::setup::Setup;
use crate::sim::verbs::Command;
use crate::sim::world::World;
use census::Census;
pub(super) use census::Mechanism;
use copy_changes::CopyChanges;
pub(super) use gossip_tap::GossipTap;
use history::History;
pub(crate) use history::Series;
use requests::Requests;
pub(super) use tap::Tap;

/// The interval between two checks.
const TICK: Span = Span::from_ms(100);

#[derive(Clone, Debug)]
pub(super) struct Monitor {
    census: Census,
    history: History,
    recovery: RecoveryMeter,
    partial: partial::PartialMeter,
    /// The hints delivered since the previous check.
    delivered: Vec<HintGroup>,
    /// The records transferred until the previous check.
    transferred: u64,
    actions: Rc<RecentActions>,
    /// Whether it has seen the run from its start.
    is_complete: bool,
    pub requests: Requests,
    pub cut_sides: cut_sides::CutSides,
    /// When the latest cause of the latest incident began.
    disturbed_ms: Option<f64>,
    pub load: load::LoadMeter,
    news: news::NewsTable,
    /// The view before the latest joins and removals whose transfers overlap.
    before_rebalancing: Option<Rc<View>>,
    /// What the incident's earlier rebalancings have moved. Absent before its first join or removal.
    moved_earlier: Option<u32>,
    /// Present once a key is followed.
    copy_changes: Option<Rc<CopyChanges>>,
    /// Present only in a replay.
    pub tap: Option<Tap>,
}

/// The health of a world at one instant.
pub(crate) struct Assessment<'w> {
    pub health: RingHealth,
    world: &'w World,
    monitor: Monitor,
}

impl Mechanism {
    /// Returns the mechanism behind any record that a node writes when it handles this input.
    fn of(input: &Input) -> Mechanism {
        let Input::Receive { message, .. } = input else { return Mechanism::Write };
        match message {
            Message::Handoff { .. } => Mechanism::Handoff,
            Message::Repair { .. } | Message::Fetched { .. } => Mechanism::ReadRepair,
            Message::Different { .. } | Message::Wanted { .. } => Mechanism::AntiEntropy,
            Message::Transfer { .. } => Mechanism::Transfer,
            _ => Mechanism::Write,
        }
    }
}

impl Monitor {
    fn starting(world: &World) -> Monitor {
        let items_returned = world.counters().items_returned;
        Monitor {
            census: Census::default(),
            history: History::starting(world),
            recovery: RecoveryMeter::default(),
            partial: partial::PartialMeter::default(),
            delivered: Vec::new(),
            transferred: 0,
            actions: Rc::default(),
            is_complete: world.events == 0 && world.next_action == 0,
            requests: Requests::starting(world.now, Anomalies { items_returned, writes_lost: 0 }),
            cut_sides: cut_sides::CutSides::default(),
            disturbed_ms: None,
            load: load::LoadMeter::default(),
            news: news::NewsTable::default(),
            before_rebalancing: None,
            moved_earlier: None,
            copy_changes: None,
            tap: None,
        }
    }

    /// Call it before a node handles an input. Returns the mechanism behind the node's writes.
    #[inline(never)]
    pub(super) fn on_input(&mut self, node: NodeId, input: &Input, out: &mut Outbox) -> Mechanism {
        let mechanism = Mechanism::of(input);
        out.is_watched = self.tap.is_some() || self.copy_changes.is_some();
        if let Some(tap) = &mut self.tap {
            tap.on_input(node, input);
        }
        self.news.tracker(node).on_input(input);
        mechanism
    }

    /// Call it when the node has handled that input.
    #[inline(never)]
    pub(super) fn on_output(
        &mut self,
        (node, at): (NodeId, Instant),
        by: Mechanism,
        out: &mut Outbox,
        view: NodeView<'_>,
    ) {
        if let Some(tap) = &mut self.tap {
            tap.on_output(node, at, out, view);
        }
        if let Some(changes) = &mut self.copy_changes {
            out.notices.iter().for_each(|it| CopyChanges::on_notice(changes, (node, at), it, view));
        }
        if std::mem::take(&mut out.is_watched) {
            out.drop_details();
        }
        out.writes.iter().for_each(|write| self.on_write(write, Some((node, by))));
        self.news.tracker(node).on_output(out);
        for notice in &out.notices {
            self.news.on_notice(node, at, notice);
            if let Notice::HintDelivered { target, .. } = notice {
                self.delivered.push(HintGroup { holder: node.0, target: target.0, count: 1 });
            }
        }
    }

    pub(super) fn on_request(
        &mut self,
        at: Instant,
        by_versioning: Finished,
        by_history: Finished,
    ) {
        self.requests.add(at, by_versioning, by_history);
        self.history.on_request(by_history.outcome);
        self.load.on_request(by_history);
    }

    fn anomalies(&self, counters: &Counters) -> Anomalies {
        let lost = &self.census.lost_writes;
        let writes_lost = lost.destroyed + lost.losses.discards();
        Anomalies { items_returned: counters.items_returned, writes_lost }
    }

    /// Call it when a node issues a write, and again when the write becomes durable.
    #[inline(never)]
    pub(super) fn on_write(&mut self, write: &Write, by: Option<(NodeId, Mechanism)>) {
        match (write, by) {
            (Write::Record { key, .. }, Some((node, mechanism))) => {
                self.census.on_write(node, key, mechanism);
            }
            (Write::Record { key, .. } | Write::RecordGone { key }, _)
            | (Write::Hint { key, .. } | Write::HintGone { key, .. }, _) => self.on_change(key),
            _ => {}
        }
    }

    pub(super) fn on_change(&mut self, key: &Key) {
        self.census.on_change(key);
    }

    /// Starts new counts and a new recovery if the latest command has begun an incident, and the
    /// previous recovery is over.
    fn follow_incidents(&mut self, world: &World) {
        let now_ms = world.now.as_ms_f64();
        // This spares a script that kills a thousand nodes at once a thousand interpretations.
        if self.disturbed_ms.is_some_and(|ms| now_ms < ms + TOGETHER_MS) {
            return;
        }
        let recent = Rc::make_mut(&mut self.actions);
        recent.advance(&world.setup, world.next_action);
        let actions = recent.describe(&world.setup, &|node, at| world.has_stayed(node, at));
        let Some(latest) = incidents::of(&actions).pop() else { return };
        self.disturbed_ms = latest.causes.last().map(|cause| cause.from_ms);
        let begins_incident = latest.from_ms == now_ms;
        if begins_incident && self.recovery.latest().is_some_and(|it| it.ended_ms.is_none()) {
            // The recovery may have ended since the latest check, which a query would have shown.
            self.check(world, world.now, world.seen.next_check);
        }
        let is_cause = begins_incident || self.disturbed_ms == Some(now_ms);
        if is_cause && self.recovery.on_cause(begins_incident) {
            self.requests.on_incident(world.now, self.anomalies(world.counters()));
            self.partial.latest = None;
            self.moved_earlier = None;
        }
    }

    fn check(&mut self, world: &World, at: Instant, tick: Instant) -> RingHealth {
        let restored = self.census.refresh(world, at);
        let health = world.assess_ring(&self.census, at);
        self.history.on_keys(health.keys);
        let transferred = world.counters().records_transferred - self.transferred;
        self.transferred += transferred;
        let waiting = if health.hints > 0 { world.hint_groups().collect() } else { Vec::new() };
        let hints = HintChanges { delivered: std::mem::take(&mut self.delivered), waiting };
        self.partial.on_check(world, (&self.census, &health), at, tick);
        self.recovery.observe(Observation {
            at,
            dated: tick,
            next_check: tick_after(at),
            health: &health,
            is_impaired: world.is_impaired() || self.load.is_overloaded(),
            work: Work { hints, transferred, restored },
            findings: Some(world.recovery_findings(&self.census, &health)),
        });
        health
    }

    /// Makes the checks from `tick` up to `to`, and returns the time of the next.
    fn check_until(&mut self, world: &World, mut tick: Instant, to: Instant) -> Instant {
        while tick <= to {
            let health = self.check(world, tick, tick);
            self.load.on_tick(world, tick, &health);
            self.history.on_tick(tick);
            tick += TICK;
        }
        tick
    }
}

fn tick_after(at: Instant) -> Instant {
    Instant((at.0 / TICK.0 + 1) * TICK.0)
}

impl World {
    /// Starts to monitor the ring's health, unless it is monitored already.
    pub(crate) fn monitor_health(&mut self) {
        if self.seen.monitor.is_none() {
            self.seen.monitor = Some(Box::new(Monitor::starting(self)));
            self.seen.next_check = tick_after(self.now);
        }
    }

    /// Like [`Self::monitor_health`], but first replays any part of the run that was not monitored.
    pub(crate) fn monitor_from_start(&mut self) {
        if self.seen.monitor.as_ref().is_some_and(|monitor| monitor.is_complete) {
            return;
        }
        let mut replay = World::without_log(self.setup.clone());
        replay.monitor_health();
        // This world may stand amid the events of one instant.
        let progress = |world: &World| (world.events, world.next_action, world.log().next_id());
        while progress(&replay) < progress(self) && replay.do_next(self.now) {}
        (self.seen.monitor, self.seen.next_check) = (replay.seen.monitor, replay.seen.next_check);
    }

    /// Makes [`Assessment::outcomes`] count from now on.
    pub(crate) fn reset_outcomes(&mut self) {
        if let Some(monitor) = &mut self.seen.monitor {
            monitor.requests.reset(self.now, monitor.anomalies(&self.seen.counters));
        }
    }

    /// Returns the actions of a script's first steps. `is_own` says whether the user issued a step.
    pub(crate) fn actions_of(
        &self,
        setup: &Setup,
        steps: usize,
        is_own: &dyn Fn(usize) -> bool,
    ) -> Vec<RunAction> {
        actions::describe(setup, steps, &|node, at| self.has_stayed(node, at), is_own)
    }

    /// Returns whether a node is still a member although it was to leave at some time.
    fn has_stayed(&self, node: NodeId, at: Instant) -> bool {
        at <= self.now && self.truth().has_joined(node)
    }

    /// Call it before a command takes effect.
    pub(super) fn monitor_command(&mut self, command: &Command) {
        let Some(mut monitor) = self.seen.monitor.take() else { return };
        let is_traffic = matches!(command, Command::Traffic(_)) || command.load().is_some();
        if is_traffic {
            monitor.load.on_traffic();
        }
        monitor.requests.restart_trend(self.now);
        if is_traffic || actions::disturbs(&self.setup, command) {
            monitor.follow_incidents(self);
        }
        if matches!(command, Command::Join(_) | Command::Leave(_)) {
            monitor.on_membership_change(self);
        }
        self.seen.monitor = Some(monitor);
    }

    /// Returns the current health. Unless the world is monitored, this examines every key.
    pub(crate) fn health(&self) -> Assessment<'_> {
        self.assess(|_| {})
    }

    /// Returns the summary of [`Self::health`], without copying the state of every key.
    pub(crate) fn ring_health(&self) -> RingHealth {
        let health = self.assess(|census| census.narrow(self)).health;
        debug_assert!(health == self.health().health);
        health
    }

    fn assess(&self, prepare: impl FnOnce(&mut Census)) -> Assessment<'_> {
        let (mut monitor, tick) = match &self.seen.monitor {
            Some(monitor) => (Monitor::clone(monitor), self.seen.next_check),
            None => (Monitor::starting(self), tick_after(self.now)),
        };
        prepare(&mut monitor.census);
        let tick = monitor.check_until(self, tick, self.now);
        let mut health = monitor.check(self, self.now, tick);
        health.keys.replicated =
            self.seen.oracle.owed().key_count() as u32 - monitor.census.impaired.totals.keys;
        Assessment { health, world: self, monitor }
    }

    pub(crate) fn health_series(&self) -> Option<&Series> {
        self.seen.monitor.as_ref().map(|monitor| &monitor.history.series)
    }

    /// Returns the keys that have an acknowledged write.
    fn tracked_keys(&self) -> impl Iterator<Item = &Key> {
        self.seen.oracle.owed().keys()
    }

    /// Makes the checks that precede the next event, while its message is still in flight.
    #[inline(never)]
    pub(super) fn check_health_before_next(&mut self, limit: Instant) {
        let is_due = |next: &Instant| (self.seen.next_check..=limit).contains(next);
        let Some(to) = self.next_time().filter(is_due) else { return };
        let Some(mut monitor) = self.seen.monitor.take() else { return };
        self.seen.next_check = monitor.check_until(self, self.seen.next_check, to);
        self.seen.monitor = Some(monitor);
    }

    /// Checks every key after a command, which may have changed any disk or link.
    pub(super) fn check_health_after_command(&mut self) {
        let Some(mut monitor) = self.seen.monitor.take() else { return };
        monitor.census.invalidate();
        monitor.cut_sides.follow(self.cuts());
        monitor.recovery.on_action(self.now);
        monitor.census.lost_writes.forget_found(self);
        monitor.check(self, self.now, self.seen.next_check);
        self.seen.monitor = Some(monitor);
    }

    /// Call it before the invariants record an acknowledged write of the key.
    pub(super) fn monitor_acknowledged(&mut self, key: &Key, write: &Version) {
        let Some(monitor) = &mut self.seen.monitor else { return };
        monitor.census.lost_writes.on_acknowledged(&self.seen.oracle, key, write);
        let owed = self.seen.oracle.owed();
        monitor.census.on_acknowledged(key, owed.of_key(key).iter().map(|write| &write.version));
        if let Some(evicted) = owed.evicted_by(key) {
            monitor.on_change(evicted);
        }
    }

    /// Returns whether the ring has yet to become healthy again.
    pub(super) fn is_unwell(&self) -> bool {
        let recovery = self.seen.monitor.as_ref().and_then(|it| it.recovery.latest());
        recovery.is_some_and(|recovery| recovery.ended_ms.is_none())
    }

    /// Returns when the latest recovery has ended.
    pub(super) fn recovered_ms(&self) -> Option<f64> {
        self.seen.monitor.as_ref()?.recovery.latest()?.ended_ms
    }

    pub(super) fn has_lost_write(&self, key: &Key) -> bool {
        self.seen.monitor.as_ref().is_some_and(|it| it.census.lost_writes.losses.has_destroyed(key))
    }

    /// Returns whether every acknowledged write of the key is known to exist, or to have been
    /// superseded by a client that saw it. Last write wins cannot tell.
    pub(super) fn has_kept_all_writes(&self, key: &Key) -> bool {
        self.setup.config.versioning != Versioning::LastWriteWins
            && self.seen.counters.false_dominance == 0
            && !self.has_lost_write(key)
            && !self.seen.oracle.owed().of_key(key).is_empty()
    }

    /// Returns whether the monitor has found that an acknowledged write no longer exists.
    pub(super) fn is_lost(&self, key: &Key, write: &Version) -> bool {
        self.seen.monitor.as_ref().is_some_and(|it| it.census.lost_writes.is_destroyed(key, write))
    }
}

impl Assessment<'_> {
    /// Returns the outcomes of all requests, with reads as the versioning judges them.
    pub fn outcomes(&self) -> Outcomes {
        self.monitor.requests.by_versioning(self.outcomes_by_history())
    }

    /// Like [`Self::outcomes`], but a read is also stale if the versioning hides that.
    pub fn outcomes_by_history(&self) -> Outcomes {
        self.monitor.requests.total.outcomes(self.anomalies())
    }

    /// Like [`Self::outcomes_by_history`], since the first incident of the latest recovery.
    pub fn outcomes_of_incident(&self) -> Outcomes {
        self.monitor.requests.since_incident.outcomes(self.anomalies())
    }

    pub fn stale_trend(&self) -> Option<StaleTrend> {
        self.monitor.requests.trend.trend()
    }

    fn anomalies(&self) -> Anomalies {
        self.monitor.anomalies(self.world.counters())
    }

    pub fn keys_with_siblings(&self) -> &[Key] {
        &self.monitor.census.siblings
    }

    pub fn keys(&self) -> impl Iterator<Item = (&Key, KeyState)> {
        // Both are in key order, and every impaired key is tracked.
        let mut impaired = self.monitor.census.impaired.all().iter().peekable();
        self.world.tracked_keys().map(move |key| {
            let found = impaired.next_if(|&(other, _)| other == key);
            (key, found.map_or(KeyState::Replicated, |(_, health)| health.state))
        })
    }

    /// Returns the state of a key, if it has an acknowledged write.
    pub fn state_of(&self, key: &Key) -> Option<KeyState> {
        let is_tracked = !self.world.seen.oracle.owed().of_key(key).is_empty();
        let impaired = self.monitor.census.impaired.all().get(key);
        is_tracked.then(|| impaired.map_or(KeyState::Replicated, |health| health.state))
    }

    pub fn recovery(&self) -> Option<&RingRecovery> {
        self.monitor.recovery.latest()
    }

    pub fn partial_recovery(&self) -> Option<PartialRecovery> {
        self.monitor.partial.latest
    }

    pub fn losses(&self) -> &Losses<Version> {
        &self.monitor.census.lost_writes.losses
    }
}
