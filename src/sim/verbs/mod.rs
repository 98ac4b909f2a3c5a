//! What a script can ask for, one file for each verb: how it is written, what it does to the world,
//! the sentence that people read, and what it breaks for longer than its moment.
//!
//! The table below lists them. The format with its schema, the sentences, the lane of faults and
//! the page read it. A new command is a file, and a row in that table.

pub mod acts;
pub mod backup;
pub mod chance;
pub mod clog;
pub mod crash;
pub mod cut;
pub mod delete;
pub mod disk;
pub mod fill;
pub mod get;
pub mod heal;
pub mod join;
pub mod leave;
pub mod message;
pub mod network;
pub mod pause;
pub mod put;
pub mod reads;
pub mod reconnect;
pub mod restart;
pub mod resume;
pub mod shop;
pub mod skew;
pub mod slow;
pub mod switch;
pub mod traffic;
pub mod workload;

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::base::prose::list;
use crate::base::time::Span;
use crate::settings::bad_input::{self, BadInput};
use crate::settings::form::object;
use crate::settings::positions::PositionForm;
use crate::settings::terms::{KeyText, Moment, Name};
use crate::sim::grammar::questions::PredicateForm;
use crate::sim::grammar::resolver::Resolver;
use crate::sim::load::LoadPlan;
use crate::sim::network::{Network, NetworkChange};
use crate::sim::verbs::acts::Acts;

/// What a command has to know of a ring before it can tell of itself.
pub trait Named {
    fn name(&self, node: NodeId) -> &str;
    /// As it was in the beginning.
    fn network(&self) -> &Network;
}

/// One thing that people, or the nemesis, can do.
pub trait Verb: Sized {
    /// As it stands in the JSON.
    type Form;

    /// Gives the names their meaning, or says what is wrong with them.
    fn read(form: &Self::Form, script: &Resolver<'_>) -> Result<Self, BadInput>;

    /// What a client's request is called and about; nothing for all else.
    fn request(_form: &Self::Form) -> Option<RequestForm<'_>> {
        None
    }

    /// Does it. The log has told of it in the event `did`, unless it is a client's request: that is
    /// told by what becomes of it.
    fn act(&self, world: &mut impl Acts, did: u64);

    /// The sentence in the log.
    fn tell(&self, ring: &impl Named) -> String;

    /// The one node that it is done to.
    fn node(&self) -> Option<NodeId> {
        None
    }

    /// Other nodes that it names.
    fn others(&self, _named: &mut Vec<NodeId>) {}

    /// Returns its kind in the list of a run's actions. Without one, it appears only in the log,
    /// and [`Verb::change`] is not called.
    fn action_kind(&self) -> Option<ActionKind> {
        None
    }

    /// Returns the load that it starts.
    fn load(&self) -> Option<&LoadPlan> {
        None
    }

    /// What it breaks for longer than its moment, and what of that it ends.
    fn change(&self, _ring: &impl Named, _changes: &mut Vec<Change>) {}

    /// Whether it can be why nothing is heard of `node`, by `other` where one is named.
    fn silences(&self, node: NodeId, _other: Option<NodeId>) -> bool {
        self.node() == Some(node)
    }

    /// Whether it brings nodes back, or links.
    const MENDS: bool = false;

    /// Whether a client asks it: then what becomes of it is told, not that it was done.
    const IS_REQUEST: bool = false;
}

/// What a client's request says of itself.
pub struct RequestForm<'f> {
    /// Names that are made up begin with it.
    pub letter: char,
    pub name: &'f Option<Name>,
    pub key: &'f Option<KeyText>,
    pub key_for: &'f Option<Vec<Name>>,
    pub key_at: &'f Option<PositionForm>,
}

/// A trouble begins, or ends. One of a kind at a time befalls a node.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    Begins { kind: Kind, text: String, lasts: Option<Span> },
    Ends(Kind),
    AllEnds,
}

/// Which trouble it is: what it is called, and the node that has it.
pub type Kind = (&'static str, Option<NodeId>);

macro_rules! verbs {
    ($($(#[$doc:meta])* $verb:ident => $kind:ident($type:ty),)+) => {
        /// What people and the nemesis do. Each is data, so that it replays.
        #[derive(Debug, PartialEq)]
        pub enum Command { $($kind($type)),+ }

        object! {
            /// A script entry: `at_ms` and exactly one command or `expect`.
            #[cfg_attr(
                all(test, not(target_arch = "wasm32")),
                schemars(extend("required" = ["at_ms"], "minProperties" = 2, "maxProperties" = 2))
            )]
            EntryForm, "an object with at_ms and one action" {
                /// When the entry runs, in virtual milliseconds.
                at_ms: Option<Moment> = default,
                $($(#[$doc])* $verb: Option<Box<<$type as Verb>::Form>> = default,)+
                expect: Option<Box<PredicateForm>> = default,
            }
        }

        impl EntryForm {
            /// Returns the name of its command, or `expect`. Fails unless it has exactly one.
            pub fn word(&self) -> Result<&'static str, BadInput> {
                let words = [
                    $((stringify!($verb), self.$verb.is_some()),)+
                    ("expect", self.expect.is_some()),
                ];
                bad_input::exactly_one("action", &words)
            }

            /// The request that it is, with its verb.
            pub fn request(&self) -> Option<(&'static str, RequestForm<'_>)> {
                $(if let Some(form) = &self.$verb {
                    return <$type>::request(form).map(|request| (stringify!($verb), request));
                })+
                None
            }

            /// The command of an entry that holds exactly one, and no `expect`.
            pub fn command(&self, script: &Resolver<'_>) -> Result<Command, BadInput> {
                $(if let Some(form) = &self.$verb {
                    return <$type>::read(form, script).map(Command::$kind);
                })+
                unreachable!("the entry was seen to hold one action")
            }
        }

        impl Command {
            /// How a script calls it.
            pub fn verb(&self) -> &'static str {
                match self { $(Command::$kind(_) => stringify!($verb)),+ }
            }

            pub fn act(&self, world: &mut impl Acts, did: u64) {
                match self { $(Command::$kind(it) => it.act(world, did)),+ }
            }

            pub fn tell(&self, ring: &impl Named) -> String {
                match self { $(Command::$kind(it) => it.tell(ring)),+ }
            }

            pub fn node(&self) -> Option<NodeId> {
                match self { $(Command::$kind(it) => it.node()),+ }
            }

            /// Returns every node that it names.
            pub fn nodes(&self) -> Vec<NodeId> {
                let mut nodes = Vec::from_iter(self.node());
                match self { $(Command::$kind(it) => it.others(&mut nodes)),+ }
                nodes
            }

            pub fn action_kind(&self) -> Option<ActionKind> {
                match self { $(Command::$kind(it) => it.action_kind()),+ }
            }

            pub fn load(&self) -> Option<&LoadPlan> {
                match self { $(Command::$kind(it) => it.load()),+ }
            }

            pub fn change(&self, ring: &impl Named, changes: &mut Vec<Change>) {
                match self { $(Command::$kind(it) => it.change(ring, changes)),+ }
            }

            pub fn silences(&self, node: NodeId, other: Option<NodeId>) -> bool {
                match self { $(Command::$kind(it) => it.silences(node, other)),+ }
            }

            pub fn mends(&self) -> bool {
                match self { $(Command::$kind(_) => <$type>::MENDS),+ }
            }

            pub fn is_request(&self) -> bool {
                match self { $(Command::$kind(_) => <$type>::IS_REQUEST),+ }
            }
        }
    };
}

verbs! {
    put => Put(put::PutCommand),
    get => Get(get::GetCommand),
    delete => Delete(delete::Delete),
    join => Join(join::JoinCommand),
    /// Removes a node from the ring. Its partitions move to the other members.
    leave => Leave(leave::Leave),
    crash => Crash(crash::Crash),
    /// Restarts a crashed node from its disk.
    restart => Restart(restart::Restart),
    /// Backs up a node's disk, for a later `crash` with `"disk": "old"`.
    backup => Backup(backup::Backup),
    disk => Disk(disk::Disk),
    /// Freezes a node. Its incoming messages queue up until `resume`.
    pause => Pause(pause::Pause),
    /// Resumes a paused node.
    resume => Resume(resume::Resume),
    slow => Slow(slow::Slow),
    skew => Skew(skew::Skew),
    cut => Cut(cut::Cut),
    clog => Clog(clog::Clog),
    /// Ends all faults and restarts all crashed nodes. Its value is `{}`.
    heal => Heal(heal::Heal),
    network => Network(NetworkChange),
    workload => Workload(workload::Workload),
    /// Reseeds the run with this word. The same word at the same time gives the same run.
    chance => Chance(chance::Chance),
    message => Message(message::OneMessage),
    shop => Shop(shop::Shop),
    reconnect => Reconnect(reconnect::Reconnect),
    traffic => Traffic(traffic::Traffic),
    fill => Fill(fill::Fill),
    reads => Reads(reads::Reads),
    switch => Switch(switch::Switch),
}

object! {
    /// A command that applies to one node.
    NodeOnly, "an object with node" {
        /// The name of the node.
        node: Name,
    }
}

/// Nodes as a sentence names them.
fn names(ring: &impl Named, nodes: &[NodeId]) -> String {
    let names: Vec<String> = nodes.iter().map(|&node| ring.name(node).to_owned()).collect();
    list(&names)
}

/// Nodes as the lane of faults names them: side by side, or their number.
fn side(ring: &impl Named, nodes: &[NodeId]) -> String {
    const NAMED: usize = 12;
    match nodes.len() {
        0..=NAMED => nodes.iter().map(|&node| ring.name(node)).collect(),
        many => format!("{many} nodes"),
    }
}
