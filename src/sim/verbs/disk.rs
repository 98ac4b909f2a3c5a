//! `disk`: from here on a node's disk is well, full, failing or slow.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::terms::Name;
use crate::sim::disk::{Health, WhenFull};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Change, Named, Verb};

object! {
    /// Changes the health of a node's disk.
    DiskForm, "an object with node and is" {
        /// The name of the node.
        node: Name,
        /// The disk's new state. "well": healthy. "slow": flushes take longer. "full": the node
        /// serves reads but rejects writes. "failing": the node stops at its next flush, and
        /// restarts when the disk is well.
        is: Health,
        /// If true, a full disk rejects deletes too. Default: false.
        read_only: Option<bool> = default,
        /// If true, all nodes learn that the disk is full, as real nodes do. Default: false.
        reported: Option<bool> = default,
    }
}

/// A script's `disk` command.
#[derive(Debug, PartialEq)]
pub struct Disk {
    pub node: NodeId,
    pub is: Health,
    pub when_full: WhenFull,
}

impl Verb for Disk {
    type Form = DiskForm;

    fn read(form: &DiskForm, script: &Resolver<'_>) -> Result<Disk, BadInput> {
        let when_full = WhenFull {
            is_read_only: form.read_only.unwrap_or(false),
            is_reported: form.reported.unwrap_or(false),
        };
        if form.is != Health::Full && when_full != WhenFull::default() {
            let field = if when_full.is_read_only { "read_only" } else { "reported" };
            return Err(BadInput::new(field, "true", "false, unless the disk is full"));
        }
        Ok(Disk { node: script.node("node", &form.node)?, is: form.is, when_full })
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.set_health(self.node, self.is, self.when_full, did);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let node = ring.name(self.node);
        match self.is {
            Health::Well => format!("{node}'s disk is healthy."),
            Health::Full => {
                format!("{node}'s disk is full: it serves reads but rejects writes.")
            }
            Health::Failing => format!("{node}'s disk is failing: its next write will fail."),
            Health::Slow => format!("{node}'s disk is now slow."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        Some(match self.is {
            Health::Well => ActionKind::RepairDisk,
            Health::Full => ActionKind::FullDisk,
            Health::Failing => ActionKind::FailingDisk,
            Health::Slow => ActionKind::SlowDisk,
        })
    }

    fn node(&self) -> Option<NodeId> {
        Some(self.node)
    }

    fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
        let kind = ("disk", Some(self.node));
        changes.push(Change::Ends(kind));
        let how = match self.is {
            Health::Well => return,
            Health::Full => "full",
            Health::Failing => "failing",
            Health::Slow => "slow",
        };
        let text = format!("{}'s disk {how}", ring.name(self.node));
        changes.push(Change::Begins { kind, text, lasts: None });
    }
}
