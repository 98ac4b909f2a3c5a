//! Commands and fields that were added after release 0.7, whose [`Command`] cannot grow.

use std::ops::Deref;
use std::rc::Rc;

use super::{Acts, Added, AddedForm, Command, EntryForm, Named};
use crate::base::id::NodeId;
use crate::base::rng::Probability;
use crate::base::time::Span;
use crate::sim::grammar::bad_input::{self, BadInput};
use crate::sim::grammar::form::{self, Form};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::json::Json;

/// A new command, or the new fields of a released one.
pub(crate) trait AddedVerb: Sized {
    type Form;

    /// Returns its path in a script entry, for errors.
    fn path(&self) -> &'static str;

    /// Resolves its names. Returns `None` if a released command has none of its new fields.
    fn read(form: &Self::Form, script: &Resolver<'_>) -> Result<Option<Self>, BadInput>;

    /// Applies it. New fields are applied just after their released command.
    fn act(&self, world: &mut impl AddedActs);

    /// Returns its sentence for the log.
    fn tell(&self, ring: &impl Named) -> String;

    /// Returns the nodes that it names, which must have joined by then.
    fn nodes(&self) -> &[NodeId] {
        &[]
    }
}

/// What added commands can do to a world. The public [`Acts`] cannot gain a method.
pub(crate) trait AddedActs: Acts {
    fn reconnect(&mut self, command: &super::reconnect::Reconnect);

    /// Gives each cart of the shop that has just started a home zone.
    fn place_shoppers(&mut self, away: Probability);

    /// Lets the shop that has just started fill its carts without waiting for the machines.
    fn prefill_carts(&mut self);

    /// Sets the mean time between two visits to the latest shop. `None` stops the visits.
    fn set_traffic(&mut self, mean: Option<Span>);
}

/// Any command of a script: a released one, an added one, or a released one with added fields.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct AnyCommand {
    pub released: Option<Rc<Command>>,
    pub added: Option<Rc<Added>>,
}

impl AnyCommand {
    /// Returns the released command, or else the path of what that cannot hold.
    pub fn to_released(&self) -> Result<Rc<Command>, &'static str> {
        match (&self.released, &self.added) {
            (_, Some(added)) => Err(added.path()),
            (Some(released), None) => Ok(released.clone()),
            (None, None) => unreachable!("a command has at least one part"),
        }
    }

    pub fn tell(&self, ring: &impl Named) -> String {
        let released = self.released.iter().map(|it| it.tell(ring));
        released.chain(self.added.iter().map(|it| it.tell(ring))).collect::<Vec<_>>().join(" ")
    }

    /// Returns the one node that it is applied to.
    pub fn node(&self) -> Option<NodeId> {
        self.released.as_ref()?.node()
    }

    /// Returns every node that it names.
    pub fn nodes(&self) -> Vec<NodeId> {
        let mut nodes = Vec::from_iter(self.node());
        self.released.iter().for_each(|it| it.others(&mut nodes));
        self.added.iter().for_each(|it| nodes.extend(it.nodes()));
        nodes
    }
}

impl From<Rc<Command>> for AnyCommand {
    fn from(command: Rc<Command>) -> AnyCommand {
        AnyCommand { released: Some(command), added: None }
    }
}

/// A script entry with its added words, which [`EntryForm`] checks but does not keep.
#[derive(Clone, Debug, Default)]
pub struct AnyEntryForm {
    released: EntryForm,
    added: AddedForm,
}

impl AnyEntryForm {
    /// Completes a form that was read from `json`.
    pub(crate) fn new(released: EntryForm, json: &Json) -> Result<AnyEntryForm, BadInput> {
        Ok(AnyEntryForm { released, added: AddedForm::of(json)? })
    }

    /// Returns the name of the entry's command, or `expect`. Fails unless it has exactly one.
    pub(crate) fn word(&self) -> Result<&'static str, BadInput> {
        bad_input::exactly_one("action", &self.released.words(&self.added.words()))
    }

    /// Resolves an entry that has exactly one command.
    pub(crate) fn resolve(&self, script: &Resolver<'_>) -> Result<AnyCommand, BadInput> {
        let is_new = self.added.words().iter().any(|&(_, is_given)| is_given);
        let released = if is_new { None } else { Some(Rc::new(self.released.command(script)?)) };
        Ok(AnyCommand { released, added: self.added.resolve(script)?.map(Rc::new) })
    }
}

impl Form for AnyEntryForm {
    fn read(&mut self, json: &Json) -> Result<(), BadInput> {
        *self = AnyEntryForm::new(form::read(json)?, json)?;
        Ok(())
    }
}

impl Deref for AnyEntryForm {
    type Target = EntryForm;

    fn deref(&self) -> &EntryForm {
        &self.released
    }
}

/// Defines [`Added`] and its form from the table of commands. `new` lists the new commands' words.
macro_rules! added {
    (new [$($new:ident)*] $($word:ident => $kind:ident($type:ty),)*) => {
        #[derive(Debug, PartialEq)]
        pub(crate) enum Added { $($kind($type)),* }

        impl Added {
            pub fn path(&self) -> &'static str {
                match self { $(Added::$kind(it) => it.path()),* }
            }

            pub fn act(&self, world: &mut impl AddedActs) {
                match self { $(Added::$kind(it) => it.act(world)),* }
            }

            fn tell(&self, ring: &impl Named) -> String {
                match self { $(Added::$kind(it) => it.tell(ring)),* }
            }

            fn nodes(&self) -> &[NodeId] {
                match self { $(Added::$kind(it) => it.nodes()),* }
            }
        }

        #[derive(Clone, Debug, Default)]
        struct AddedForm { $($word: Option<Box<<$type as AddedVerb>::Form>>),* }

        impl AddedForm {
            fn of(entry: &Json) -> Result<AddedForm, BadInput> {
                Ok(AddedForm {
                    $($word: form::read(entry.get(stringify!($word)).unwrap_or(&Json::Null))
                        .map_err(|error| error.under(stringify!($word)))?),*
                })
            }

            /// Returns each new command's word, and whether the entry has it.
            fn words(&self) -> Vec<(&'static str, bool)> {
                vec![$((stringify!($new), self.$new.is_some())),*]
            }

            fn resolve(&self, script: &Resolver<'_>) -> Result<Option<Added>, BadInput> {
                $(if let Some(form) = &self.$word {
                    return Ok(<$type>::read(form, script)?.map(Added::$kind));
                })*
                Ok(None)
            }
        }
    };
}
pub(super) use added;
