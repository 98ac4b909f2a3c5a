//! A plan: the entry node of each request and the faults, turned into an ordinary script.

use std::rc::Rc;

use super::question::Question;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::sim::command::{Action, Entry};
use crate::sim::grammar::search::FaultKind;
use crate::sim::kind::MessageKind;
use crate::sim::setup::Setup;
use crate::sim::verbs::Command;
use crate::sim::verbs::crash::{Crash, DiskFate};
use crate::sim::verbs::cut::Cut;
use crate::sim::verbs::delete::Delete;
use crate::sim::verbs::get::GetCommand;
use crate::sim::verbs::message::{HandWord, OneMessage};
use crate::sim::verbs::put::PutCommand;
use crate::sim::verbs::restart::Restart;

#[derive(Clone, Copy, Debug)]
pub struct Fault {
    pub at: Instant,
    pub effect: Effect,
}

#[derive(Clone, Copy, Debug)]
pub enum Effect {
    Crash {
        node: NodeId,
        timing: Timing,
        restart: Option<Instant>,
    },
    /// A crash that loses the disk, and a restart at the same time.
    Wipe {
        node: NodeId,
        timing: Timing,
    },
    /// Bit i is set if node i is on the side without the first node.
    Cut {
        side: u8,
    },
    /// `id` is the message's number in the log; `nth` is how a script names it.
    Drop {
        id: u64,
        from: NodeId,
        to: NodeId,
        kind: MessageKind,
        nth: usize,
    },
}

/// Which event of its node a crash is next to.
#[derive(Clone, Copy, Debug)]
pub enum Timing {
    Start,
    Before(NodeEvent),
    After(NodeEvent),
}

#[derive(Clone, Copy, Debug)]
pub enum NodeEvent {
    Request,
    Reply,
    Receive { kind: MessageKind, from: NodeId },
    Send { kind: MessageKind, to: NodeId },
}

impl Fault {
    pub fn kind(&self) -> FaultKind {
        match self.effect {
            Effect::Crash { .. } => FaultKind::Crash,
            Effect::Wipe { .. } => FaultKind::Wipe,
            Effect::Cut { .. } => FaultKind::Cut,
            Effect::Drop { .. } => FaultKind::Drop,
        }
    }

    /// Ranks rise strictly within a plan, so each set of faults is tried in one order only.
    pub fn rank(&self) -> (Instant, u8, u64) {
        match self.effect {
            Effect::Drop { id, .. } => (self.at, 0, id),
            Effect::Cut { .. } => (self.at, 1, 0),
            Effect::Crash { node, .. } | Effect::Wipe { node, .. } => (self.at, 2, node.0.into()),
        }
    }

    /// Returns the one or two commands that cause the fault in a ring of `nodes` nodes.
    pub fn commands(&self, nodes: usize) -> impl Iterator<Item = (Instant, Command)> + use<> {
        let restart = |node, at| (at, Command::Restart(Restart { node }));
        let (first, second) = match self.effect {
            Effect::Crash { node, restart: at, .. } => {
                let crash = Command::Crash(Crash { node, disk: DiskFate::Keep });
                (crash, at.map(|at| restart(node, at)))
            }
            Effect::Wipe { node, .. } => {
                (Command::Crash(Crash { node, disk: DiskFate::Lose }), Some(restart(node, self.at)))
            }
            Effect::Cut { side } => {
                let [from, to] = sides(side, nodes);
                (Command::Cut(Cut { from, to, one_way: false }), None)
            }
            Effect::Drop { from, to, kind, nth, .. } => {
                (Command::Message(OneMessage { from, to, kind, nth, act: HandWord::Drop }), None)
            }
        };
        [(self.at, first)].into_iter().chain(second)
    }
}

/// Returns the two sides of a network partition.
pub fn sides(side: u8, nodes: usize) -> [Vec<NodeId>; 2] {
    [0, 1].map(|bit| (0..nodes as u32).filter(|node| side >> node & 1 == bit).map(NodeId).collect())
}

#[derive(Clone, Debug)]
pub struct Plan {
    /// The script with every entry node chosen, and without the faults.
    pub routed: Rc<[Entry]>,
    pub faults: Vec<Fault>,
}

impl Plan {
    /// Returns the plan without faults for a choice of entry nodes, from 0 to `routes()`.
    pub fn route(question: &Question, mut number: u64) -> Plan {
        let mut script = question.setup().script.clone();
        let count = question.members.len() as u64;
        for index in question.open_requests().rev() {
            route(&mut script[index], question.members[(number % count) as usize]);
            number /= count;
        }
        Plan { routed: script.into(), faults: Vec::new() }
    }

    pub fn with(&self, fault: Fault) -> Plan {
        Plan { routed: self.routed.clone(), faults: [&self.faults[..], &[fault]].concat() }
    }

    /// A fault comes before the scripted commands that have the same time.
    pub fn setup(&self, question: &Question) -> Rc<Setup> {
        let mut setup = question.setup().clone();
        let commands = self.faults.iter().flat_map(|fault| fault.commands(setup.nodes.len()));
        let entry = |(at, command)| Entry { at, action: Action::Command(Rc::new(command)) };
        let mut script: Vec<Entry> = commands.map(entry).collect();
        script.extend_from_slice(&self.routed);
        script.sort_by_key(|entry| entry.at);
        setup.script = script;
        Rc::new(setup)
    }
}

fn route(entry: &mut Entry, node: NodeId) {
    let Action::Command(command) = &mut entry.action else { return };
    let via = Some(node);
    let routed = |put: &PutCommand| PutCommand { via, ..put.clone() };
    *command = Rc::new(match &**command {
        Command::Put(put) => Command::Put(routed(put)),
        Command::Delete(Delete(put)) => Command::Delete(Delete(routed(put))),
        Command::Get(get) => Command::Get(GetCommand { via, ..get.clone() }),
        _ => return,
    });
}
