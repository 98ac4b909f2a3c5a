//! The one interpreter of scripts: what each command has done, to which nodes, and until when.

mod recent;

use crate::api::actions::{ActionKind, RunAction, ShopSettings};
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::sim::command::Entry;
use crate::sim::setup::Setup;
use crate::sim::verbs::crash::CRASHED;
use crate::sim::verbs::reconnect::is_same_set;
use crate::sim::verbs::{Change, Command, Kind};
pub(crate) use recent::RecentActions;

/// The effect of a command. See [`RunAction`](crate::api::actions::RunAction) for the fields.
#[derive(Clone, Debug)]
pub(crate) struct Action {
    pub kind: ActionKind,
    pub nodes: Vec<NodeId>,
    pub others: Vec<NodeId>,
    pub from: Instant,
    pub to: Option<Instant>,
    /// The index of its command in the script.
    pub step: usize,
    /// The fault that it begins, with its label.
    pub fault: Option<(Kind, String)>,
    is_one_way: bool,
}

/// Returns the actions of a script's first steps, in the order in which they began.
pub(crate) fn of(setup: &Setup, steps: usize) -> Vec<Action> {
    let mut history = History::default();
    for (index, step) in setup.script[..steps].iter().enumerate() {
        step.command().inspect(|command| history.apply(setup, command, step.at, index));
    }
    history.actions
}

/// Describes the actions of a script's first steps. `has_stayed` says whether a node is still a
/// member although it was to leave at some time, and `is_own` whether the user issued a step.
pub(crate) fn describe(
    setup: &Setup,
    steps: usize,
    has_stayed: &dyn Fn(NodeId, Instant) -> bool,
    is_own: &dyn Fn(usize) -> bool,
) -> Vec<RunAction> {
    describe_all(setup, of(setup, steps), has_stayed, is_own)
}

fn describe_all(
    setup: &Setup,
    all: Vec<Action>,
    has_stayed: &dyn Fn(NodeId, Instant) -> bool,
    is_own: &dyn Fn(usize) -> bool,
) -> Vec<RunAction> {
    let changes: Vec<Action> = all.iter().filter(|it| it.changes_membership()).cloned().collect();
    let names = |nodes: &[NodeId]| nodes.iter().map(|&node| setup.name(node).into()).collect();
    let mut latest_shop = None;
    let describe = |action: Action| RunAction {
        kind: action.kind,
        nodes: names(&action.nodes),
        others: names(&action.others),
        from_ms: action.from.as_ms_f64(),
        to_ms: action.to.map(Instant::as_ms_f64),
        removed_ms: removal(&action, &changes, has_stayed).map(Instant::as_ms_f64),
        is_own: is_own(action.step),
        fault: action.fault.map(|(_, label)| label),
        shop: shoppers_after(&setup.script[action.step], &mut latest_shop),
    };
    all.into_iter().map(describe).collect()
}

/// Returns when the node of a fault was removed, if it was no member when the fault ended.
fn removal(
    fault: &Action,
    changes: &[Action],
    has_stayed: &dyn Fn(NodeId, Instant) -> bool,
) -> Option<Instant> {
    let (Some(_), &[node], []) = (&fault.fault, &fault.nodes[..], &fault.others[..]) else {
        return None;
    };
    let mut own = changes.iter().filter(|change| change.nodes == [node]);
    let last = own.clone().rfind(|change| fault.to.is_none_or(|to| change.from < to))?;
    let was_refused = match own.find(|change| change.step > last.step) {
        Some(next) => next.kind == ActionKind::Leave,
        None => has_stayed(node, last.from),
    };
    (last.kind == ActionKind::Leave && !was_refused).then_some(fault.from.max(last.from))
}

/// Returns whether a command would begin a fault or a change of membership in a healthy ring.
pub(crate) fn disturbs(ring: &Setup, command: &Command) -> bool {
    let mut history = History::default();
    history.apply(ring, command, Instant::ZERO, 0);
    history.actions.iter().any(|it| it.fault.is_some() || it.changes_membership())
}

/// Returns the shoppers' settings after a step, if it changes them, and keeps them in `latest`.
fn shoppers_after(step: &Entry, latest: &mut Option<ShopSettings>) -> Option<ShopSettings> {
    match step.command()? {
        Command::Shop(shop) => *latest = Some(shop.settings()),
        Command::Traffic(it) => latest.as_mut()?.requests_per_second = it.requests_per_second,
        _ => return None,
    }
    latest.clone()
}

impl Action {
    pub fn changes_membership(&self) -> bool {
        matches!(self.kind, ActionKind::Join | ActionKind::Leave)
    }

    fn fault_kind(&self) -> Option<Kind> {
        self.fault.as_ref().map(|(kind, _)| *kind)
    }

    fn is_same_fault(&self, other: &Action) -> bool {
        self.fault == other.fault
            && self.is_one_way == other.is_one_way
            && is_same_set(&self.nodes, &other.nodes)
            && is_same_set(&self.others, &other.others)
    }

    /// Returns the command as an action without a duration, or nothing if it is never an action.
    fn of(command: &Command, at: Instant, step: usize) -> Option<Action> {
        let kind = command.action_kind()?;
        let (nodes, others, is_one_way) = match command {
            Command::Cut(it) => (it.from.clone(), it.to.clone(), it.one_way),
            Command::Clog(it) => (it.from.clone(), it.to.clone(), it.one_way),
            Command::Message(it) => (vec![it.from], vec![it.to], true),
            Command::Reconnect(_) => (command.nodes(), Vec::new(), false),
            _ => (Vec::from_iter(command.node()), Vec::new(), false),
        };
        Some(Action { kind, nodes, others, from: at, to: Some(at), step, fault: None, is_one_way })
    }
}

#[derive(Clone, Debug, Default)]
struct History {
    actions: Vec<Action>,
    /// The indices of the faults that last: few, however long the run.
    lasting: Vec<usize>,
    /// The index of the latest heal, and those of the faults that it ended.
    healed: (usize, Vec<usize>),
}

impl History {
    fn apply(&mut self, ring: &Setup, command: &Command, at: Instant, step: usize) {
        use ActionKind::*;
        let Some(action) = Action::of(command, at, step) else { return };
        self.lasting.retain(|&index| self.actions[index].to.is_none_or(|to| to > at));
        let mut changes = Vec::new();
        command.change(ring, &mut changes);
        if action.kind == Join {
            // A join also starts a node that is down.
            changes.push(Change::Ends((CRASHED, command.node())));
        }
        let mut ended = Vec::new();
        if let Command::Reconnect(command) = command {
            ended = self.end(at, &|it| it.kind == Cut && command.ends(&it.nodes, &it.others));
        }
        for change in changes {
            match change {
                Change::Begins { kind, text, lasts } => self.begin(&action, (kind, text), lasts),
                Change::Ends(kind) => ended = self.end(at, &|it| it.fault_kind() == Some(kind)),
                Change::AllEnds => self.healed = (self.actions.len(), self.end(at, &|_| true)),
            }
        }
        let has_effect = match action.kind {
            Restart | Resume | RepairDisk | Reconnect => !ended.is_empty(),
            Message | Join | Leave | Heal | Workload | Shop | Switch => true,
            Traffic => self.actions.iter().any(|it| it.kind == Shop),
            // `begin` has recorded these.
            Kill | Erase | Restore | Pause | Slow | Skew | FullDisk | FailingDisk | SlowDisk => {
                false
            }
            Cut | Clog | Latency | Loss | Duplicates | Damage => false,
        };
        self.actions.extend(has_effect.then_some(action));
    }

    /// Ends the lasting faults that match, and returns their indices.
    fn end(&mut self, at: Instant, matches: &dyn Fn(&Action) -> bool) -> Vec<usize> {
        let ended = self.lasting.extract_if(.., |&mut index| matches(&self.actions[index]));
        let ended: Vec<usize> = ended.collect();
        ended.iter().for_each(|&index| self.actions[index].to = Some(at));
        ended
    }

    fn begin(&mut self, command: &Action, fault: (Kind, String), lasts: Option<Span>) {
        // One `network` command can begin several faults.
        let kind = match fault.0 {
            ("loss", _) => ActionKind::Loss,
            ("duplicates", _) => ActionKind::Duplicates,
            ("damage", _) => ActionKind::Damage,
            _ => command.kind,
        };
        let to = lasts.map(|lasts| command.from + lasts);
        let action = Action { kind, to, fault: Some(fault), ..command.clone() };
        self.continue_healed(&action);
        let is_same = |&index: &usize| to.is_none() && self.actions[index].is_same_fault(&action);
        let Some(first) = self.lasting.iter().copied().find(is_same) else {
            self.lasting.push(self.actions.len());
            return self.actions.push(action);
        };
        // A repeated fault changes nothing, unless it damages the disk of a node that is down.
        let damages_disk = |it: &&Action| {
            matches!(it.kind, ActionKind::Erase | ActionKind::Restore) && it.nodes == action.nodes
        };
        if damages_disk(&&action)
            && self.actions[first..].iter().rfind(damages_disk).is_none_or(|it| it.kind != kind)
        {
            self.actions.push(command.clone());
        }
    }

    /// Release 0.7 ended a partition with a `heal`, and repeated the nodes' faults at the same
    /// instant. Such a fault continues, and the heal counts as a `reconnect`.
    fn continue_healed(&mut self, action: &Action) {
        let History { actions, lasting, healed: (heal, ended) } = self;
        let is_repeated = |&index: &usize| {
            actions[*heal].from == action.from
                && action.fault_kind().is_some_and(|(_, node)| node.is_some())
                && actions[index].is_same_fault(action)
        };
        let Some(place) = ended.iter().position(is_repeated) else { return };
        let index = ended.swap_remove(place);
        actions[index].to = None;
        lasting.push(index);
        if ended.iter().any(|&index| actions[index].kind == ActionKind::Cut) {
            actions[*heal].kind = ActionKind::Reconnect;
        }
    }
}
