//! Everything that determines a run, in private types that can grow.
//!
//! The public [`Setup`] and [`Entry`] are exhaustive, so they hold only the scenario format of
//! release 0.7. A spec converts from them, and back to them if it uses nothing newer.

use std::rc::Rc;
use std::sync::OnceLock;

use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::data::view::View;
use crate::protocol::membership::Planner;
use crate::sim::command::{Action, Entry};
use crate::sim::expect::Predicate;
use crate::sim::setup::Setup;
use crate::sim::verbs::{AnyCommand, Command};

/// A run's nodes, settings and script. A setting that [`Setup`] lacks is a field here.
#[derive(Debug)]
pub(crate) struct Spec {
    /// The nodes and the released settings. Its own script is empty, so never ask it about commands.
    pub base: Setup,
    /// In the order of time. Steps with the same time keep the order of the JSON.
    pub script: Vec<Step>,
    pub load_shedding: bool,
    /// Caches [`Spec::to_setup`]. With a `OnceCell`, `Scenario` would not be `UnwindSafe`.
    setup: OnceLock<Rc<Setup>>,
}

/// A command or an expectation of a script, with its time.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Step {
    pub at: Instant,
    pub instruction: Instruction,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Instruction {
    Command(AnyCommand),
    Expect(Rc<Predicate>),
}

/// A word of a scenario that [`Setup`] cannot hold.
pub(crate) struct Addition {
    /// The index of its step, unless it is a setting.
    pub step: Option<usize>,
    /// Its path in that step's entry, or else in the scenario.
    pub path: &'static str,
}

impl Spec {
    pub fn new(base: Setup, script: Vec<Step>) -> Spec {
        debug_assert!(base.script.is_empty());
        Spec { base, script, load_shedding: false, setup: OnceLock::new() }
    }

    pub fn name(&self, node: NodeId) -> &str {
        self.base.name(node)
    }

    /// Returns the same ring with another script. The run lasts at least until its last step.
    pub fn with_script(&self, script: Vec<Step>) -> Rc<Spec> {
        let until = script.last().map_or(self.base.until, |last| last.at.max(self.base.until));
        let base = Setup { until, ..self.base.clone() };
        let Spec { load_shedding, .. } = *self;
        Rc::new(Spec { base, script, load_shedding, setup: OnceLock::new() })
    }

    /// Returns what the members know at the beginning of the run.
    pub fn first_view(&self) -> View {
        self.base.view()
    }

    pub fn planner(&self) -> Planner {
        self.base.config.planner()
    }

    pub fn from_setup(setup: Rc<Setup>) -> Rc<Spec> {
        let mut base = Setup::clone(&setup);
        let script = std::mem::take(&mut base.script).into_iter().map(Step::from).collect();
        Rc::new(Spec { setup: setup.into(), ..Spec::new(base, script) })
    }

    /// # Panics
    /// If the spec has an [`Addition`], because the setup would describe a different run.
    #[track_caller]
    pub fn to_setup(&self) -> &Rc<Setup> {
        self.setup.get_or_init(|| {
            if let Some(Addition { path, .. }) = self.first_addition() {
                panic!("a Setup cannot hold `{path}`: run this scenario with World::from_scenario");
            }
            let script = self.script.iter().flat_map(Step::to_entry).collect();
            Rc::new(Setup { script, ..self.base.clone() })
        })
    }

    pub fn first_addition(&self) -> Option<Addition> {
        // Every field is listed, so that a new setting cannot be forgotten.
        let Spec { base: _, script, load_shedding, setup: _ } = self;
        if *load_shedding {
            return Some(Addition { step: None, path: "config.load_shedding" });
        }
        if self.base.config.balance_zones {
            return Some(Addition { step: None, path: "config.balance_zones" });
        }
        script.iter().enumerate().find_map(|(index, step)| {
            Some(Addition { step: Some(index), path: step.to_entry().err()? })
        })
    }

    /// Returns the time up to which two runs are the same: zero if their rings differ.
    pub fn parts_from(&self, other: &Spec) -> Instant {
        // Every field is listed, so that a new setting cannot be forgotten.
        let Spec { base, script, load_shedding, setup: _ } = self;
        if *load_shedding != other.load_shedding {
            return Instant::ZERO;
        }
        let same = script.iter().zip(&other.script).take_while(|(one, two)| one == two).count();
        let next = [script.get(same), other.script.get(same)].into_iter().flatten();
        next.fold(base.parts_from(&other.base), |earliest, step| earliest.min(step.at))
    }
}

impl Step {
    pub fn command(&self) -> Option<&AnyCommand> {
        match &self.instruction {
            Instruction::Command(command) => Some(command),
            Instruction::Expect(_) => None,
        }
    }

    /// Returns the released command that the step is or extends.
    pub fn released(&self) -> Option<&Command> {
        self.command()?.released.as_deref()
    }

    pub fn expectation(&self) -> Option<&Predicate> {
        match &self.instruction {
            Instruction::Command(_) => None,
            Instruction::Expect(predicate) => Some(predicate),
        }
    }

    /// Returns the step as a released entry, or else the path of what that cannot hold.
    pub fn to_entry(&self) -> Result<Entry, &'static str> {
        let action = match &self.instruction {
            Instruction::Command(command) => Action::Command(command.to_released()?),
            Instruction::Expect(predicate) => Action::Expect(predicate.clone()),
        };
        Ok(Entry { at: self.at, action })
    }
}

impl From<Entry> for Step {
    fn from(Entry { at, action }: Entry) -> Step {
        Step { at, instruction: action.into() }
    }
}

impl From<Action> for Instruction {
    fn from(action: Action) -> Instruction {
        match action {
            Action::Command(command) => Instruction::Command(command.into()),
            Action::Expect(predicate) => Instruction::Expect(predicate),
        }
    }
}
