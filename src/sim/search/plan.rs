//! A plan: the entry node of each request and the faults, turned into an ordinary script.

use std::rc::Rc;

use super::question::Question;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Span};
use crate::describe::kind::MessageKind;
use crate::sim::command::{Action, Entry};
use crate::sim::grammar::search::FaultKind;
use crate::sim::schedule::Envelope;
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
    Drop(InFlight),
    /// The message is held until the last request has ended.
    Delay(InFlight),
}

/// A message. `id` is its number in the log; `nth` is how a script names it.
#[derive(Clone, Copy, Debug)]
pub struct InFlight {
    pub id: u64,
    pub from: NodeId,
    pub to: NodeId,
    pub kind: MessageKind,
    pub nth: usize,
}

impl InFlight {
    fn command(self, act: HandWord) -> Command {
        let InFlight { from, to, kind, nth, .. } = self;
        Command::Message(OneMessage { from, to, kind, nth, act })
    }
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
            Effect::Drop(_) => FaultKind::Drop,
            Effect::Delay(_) => FaultKind::Delay,
        }
    }

    /// Ranks rise strictly within a plan, so each set of faults is tried in one order only.
    pub fn rank(&self) -> (Instant, u8, u64) {
        match self.effect {
            Effect::Drop(message) | Effect::Delay(message) => (self.at, 0, message.id),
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
            Effect::Drop(message) => (message.command(HandWord::Drop), None),
            Effect::Delay(message) => (message.command(HandWord::Hold), None),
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
    pub(super) routed: Rc<[Entry]>,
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

    /// Returns the setup of the plan's run, as far as the claim needs it.
    pub(super) fn setup(&self, question: &Question) -> Rc<Setup> {
        match question.ends_with_requests() {
            true => self.setup_with(question, self.fault_commands(question)),
            false => self.setup_with(question, self.commands(question)),
        }
    }

    /// The commands come before the scripted ones that have the same time.
    pub(super) fn setup_with(
        &self,
        question: &Question,
        commands: Vec<(Instant, Command)>,
    ) -> Rc<Setup> {
        let entry = |(at, command): (Instant, Command)| Entry {
            at,
            action: Action::Command(Rc::new(command)),
        };
        let mut script: Vec<Entry> = commands.into_iter().map(entry).collect();
        script.extend_from_slice(&self.routed);
        script.sort_by_key(|entry| entry.at);
        question.setup().with_script(script)
    }

    /// Returns the commands that cause the faults, and those that deliver the delayed messages.
    pub fn commands(&self, question: &Question) -> Vec<(Instant, Command)> {
        let mut commands = self.deliveries(question);
        commands.splice(..0, self.fault_commands(question));
        commands
    }

    fn fault_commands(&self, question: &Question) -> Vec<(Instant, Command)> {
        self.faults.iter().flat_map(|fault| fault.commands(question.setup().nodes.len())).collect()
    }

    /// Runs the plan to learn when its last request ends, and delivers the delayed messages then.
    fn deliveries(&self, question: &Question) -> Vec<(Instant, Command)> {
        let delayed = || {
            self.faults.iter().filter_map(|fault| match fault.effect {
                Effect::Delay(message) => Some(message),
                _ => None,
            })
        };
        if delayed().next().is_none() {
            return Vec::new();
        }
        let mut world = question.start.clone();
        world.set_setup(self.setup_with(question, self.fault_commands(question)));
        question.run_requests(&mut world, 1);
        let end = question.end_of_requests(&world).filter(|&end| end < question.setup().until);
        let deliver = |message: InFlight| {
            let is_alike = |it: &&Envelope| {
                (it.from, it.to, MessageKind::of(&it.message))
                    == (message.from, message.to, message.kind)
            };
            world.held().iter().find(|held| held.envelope.id == message.id)?;
            let nth = world.under_way().filter(is_alike).filter(|it| it.id <= message.id).count();
            Some((end? + Span(1), InFlight { nth, ..message }.command(HandWord::Deliver)))
        };
        delayed().filter_map(deliver).collect()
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
