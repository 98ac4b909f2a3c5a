//! One line of a script, with its names resolved.

use std::rc::Rc;

use crate::base::time::Instant;
use crate::sim::expect::Predicate;
use crate::sim::verbs::Command;

/// A command or an expectation of a script, with its time.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    pub at: Instant,
    pub action: Action,
}

impl Entry {
    pub fn command(&self) -> Option<&Command> {
        match &self.action {
            Action::Command(command) => Some(command),
            Action::Expect(_) => None,
        }
    }

    pub fn expectation(&self) -> Option<&Predicate> {
        match &self.action {
            Action::Command(_) => None,
            Action::Expect(predicate) => Some(predicate),
        }
    }
}

/// Shared: a script is in the scenario, its setup and every checkpoint, and never changes.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    Command(Rc<Command>),
    /// A question to the world, answered at its moment. Never changes what happens.
    Expect(Rc<Predicate>),
}
