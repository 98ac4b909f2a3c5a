//! What can be done to a world: all that commands ask of it. So no command knows the world, and the
//! world may know them.

use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::time::Span;
use crate::sim::disk::{Health, WhenFull};
use crate::sim::load::LoadPlan;
use crate::sim::network::NetworkChange;
use crate::sim::verbs::crash::DiskFate;
use crate::sim::verbs::get::GetCommand;
use crate::sim::verbs::join::JoinCommand;
use crate::sim::verbs::message::OneMessage;
use crate::sim::verbs::put::PutCommand;
use crate::sim::verbs::reconnect::Reconnect;
use crate::sim::verbs::shop::Shop;
use crate::sim::verbs::switch::Switch;

/// What a command can do to a world.
pub trait Acts {
    /// Members come, or one goes: what the checks promise from here on depends on it.
    fn see_members_change(&mut self, leaver: Option<NodeId>);

    fn back_up(&mut self, id: NodeId);

    fn set_slowness(&mut self, id: NodeId, factor: f64);

    /// Moves a node's clock on the wall.
    fn skew(&mut self, id: NodeId, nanoseconds: i64);

    fn cut(&mut self, from: &[NodeId], to: &[NodeId], one_way: bool);

    /// Ends the network partitions that the command names.
    fn reconnect(&mut self, command: &Reconnect, cause: u64);

    fn clog(&mut self, from: &[NodeId], to: &[NodeId], one_way: bool, lasts: Span);

    fn change_network(&mut self, change: &NetworkChange);

    /// Every stream of chance begins again, from the seed, a word and this moment. Placement,
    /// tokens, timers that are set and messages under way stay as they are.
    fn draw_anew(&mut self, word: &str);

    /// The process dies: memory, what waited, and what was not yet durable are gone.
    fn crash(&mut self, id: NodeId, fate: DiskFate);

    /// From here on a node's disk does like this.
    fn set_health(&mut self, id: NodeId, health: Health, when_full: WhenFull, cause: u64);

    /// Starts a crashed node again with what its disk holds. Others are left as they are.
    fn restart(&mut self, id: NodeId);

    /// A node is started, if need be, and an administrator has it join: by word to `via`, or to
    /// the node itself. While `via` is down, the node goes on asking it.
    fn join(&mut self, join: &JoinCommand, cause: u64);

    /// An administrator has a node leave: by word to itself, or, when it is down, to the first
    /// member that is not.
    fn leave(&mut self, node: NodeId, cause: u64);

    /// Ends cuts, clogs, loss and duplication, slowness, pauses, skew and what disks have; restarts
    /// the crashed.
    fn heal(&mut self, cause: u64);

    /// A put, or a delete.
    fn put(&mut self, put: &PutCommand);

    fn get(&mut self, get: &GetCommand);

    fn begin_load(&mut self, plan: Rc<LoadPlan>);

    /// Starts the shoppers, who replace any earlier ones.
    fn begin_shop(&mut self, shop: &Shop);

    /// Sets the mean time between two visits to the latest shop. `None` stops the visits.
    fn set_traffic(&mut self, mean: Option<Span>);

    /// Switches repair mechanisms on every node, and on those that start later.
    fn switch(&mut self, switch: &Switch);

    fn pause(&mut self, id: NodeId);

    /// The node goes on: first what had become durable leaves, then it handles what came.
    fn resume(&mut self, id: NodeId);

    /// Does what is asked with one message; says so where there is none of the kind.
    fn take_in_hand(&mut self, which: &OneMessage, did: u64);
}
