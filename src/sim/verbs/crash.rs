//! `crash`: a process dies, and perhaps its disk with it.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::terms::Name;
use crate::settings::word::words;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb};

words!(
    /// What becomes of the disk.
    DiskFate {
        /// What was durable is there.
        Keep = "keep",
        Lose = "lose",
        /// Of the flush under way only a beginning is there.
        Torn = "torn",
        /// It is as it was when it was last backed up; empty, where it never was.
        Old = "old",
    }
);

object! {
    /// Crashes a node, which loses everything in its memory.
    CrashForm, "an object with node and disk" {
        /// The name of the node.
        node: Name,
        /// What happens to the disk. "keep" (default): flushed data survives. "lose": the disk is
        /// wiped. "torn": part of the last flush survives too. "old": the disk is restored from its
        /// last backup, or wiped if there is none.
        disk: Option<DiskFate> = default,
    }
}

/// A script's `crash` command.
#[derive(Debug, PartialEq)]
pub struct Crash {
    pub node: NodeId,
    pub disk: DiskFate,
}

/// What a crash begins, and a restart ends.
pub const CRASHED: &str = "crashed";

impl Verb for Crash {
    type Form = CrashForm;

    fn read(form: &CrashForm, script: &Resolver<'_>) -> Result<Crash, BadInput> {
        Ok(Crash { node: script.node("node", &form.node)?, disk: form.disk.unwrap_or_default() })
    }

    fn act(&self, world: &mut impl Acts, _: u64) {
        world.crash(self.node, self.disk);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let node = ring.name(self.node);
        match self.disk {
            DiskFate::Keep => format!("{node} crashed. Its disk is intact."),
            DiskFate::Lose => format!("{node} crashed and lost its disk."),
            DiskFate::Torn => format!("{node} crashed in the middle of a disk write."),
            DiskFate::Old => {
                format!("{node} crashed, and its disk was restored from the last backup.")
            }
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(match self.disk {
            DiskFate::Keep | DiskFate::Torn => ActionKind::Kill,
            DiskFate::Lose => ActionKind::Erase,
            DiskFate::Old => ActionKind::Restore,
        })
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let text = format!("{} crashed", ring.name(self.node));
        changes.push(Change::Ends((super::pause::PAUSED, Some(self.node))));
        changes.push(Change::Begins { kind: (CRASHED, Some(self.node)), text, lasts: None });
    }
}
