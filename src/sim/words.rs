//! Describes each log event: its kind, its participants and a caption from `captions`.

mod messages;
mod requests;

use crate::api::EventKind;
use crate::base::id::{ClientId, NodeId};
use crate::base::prose::count;
use crate::data::version::Actor;
use crate::describe::captions;
use crate::describe::notice::{Names, Told, of_notice};
use crate::protocol::config::Config;
use crate::sim::log::{Hop, LogEvent, Staleness, What};
use crate::sim::op::OpRecord;
use crate::sim::world::World;

impl Names for World {
    fn name(&self, node: NodeId) -> String {
        self.setup().name(node).to_owned()
    }

    fn actor_name(&self, actor: Actor) -> String {
        World::actor_name(self, actor)
    }

    fn config(&self) -> &Config {
        &self.setup().config
    }
}

pub fn tell(world: &World, event: &LogEvent) -> Told {
    let name = |node: &NodeId| world.setup().name(*node);
    match &event.what {
        What::Sent(hop) => {
            let message = messages::describe(world, hop);
            of_hop(EventKind::Send, hop, captions::sent(&name(&hop.from), &name(&hop.to), &message))
        }
        What::Delivered(hop) => {
            let message = messages::describe(world, hop);
            let text = captions::delivered(&name(&hop.from), &name(&hop.to), &message);
            of_hop(EventKind::Deliver, hop, text)
        }
        What::Lost { hop, why } => {
            let (message, to) = (messages::describe(world, hop), name(&hop.to));
            let text = captions::lost(&name(&hop.from), &to, &message, &messages::loss(*why, to));
            of_hop(EventKind::Lost, hop, text)
        }
        What::BufferLost { node, writes } => {
            let text = captions::buffer_lost(&name(node), &count(writes, "acknowledged write"));
            Told::notable(EventKind::BufferLost, text).at(*node)
        }
        What::DiskFailed { node } => {
            Told::notable(EventKind::DiskFailed, captions::disk_failed(&name(node))).at(*node)
        }
        What::Woke { node } => {
            Told::minor(EventKind::Timer, captions::timer(&name(node))).at(*node)
        }
        What::Asked { op } => of_op(world, *op, EventKind::Client, requests::request),
        What::Answered { op } => of_op(world, *op, EventKind::Answer, requests::result),
        What::Polled { client, node, why } => of_poll(world, *client, *node, *why),
        What::Did(command) => {
            let text = command.tell(&**world.setup());
            Told { node: command.node(), ..Told::notable(EventKind::Fault, text) }
        }
        What::Noticed { node, notice } => of_notice(world, *node, notice),
        What::Idle { why } => Told::notable(EventKind::Idle, why.clone()),
        What::Expected { ok: true, .. } => Told::minor(EventKind::Expect, captions::expected()),
        What::Expected { ok: false, .. } => {
            Told::notable(EventKind::Expect, captions::unexpected())
        }
    }
}

fn of_hop(kind: EventKind, hop: &Hop, text: String) -> Told {
    Told { op: hop.op, key: hop.key.clone(), ..Told::minor(kind, text).at(hop.from).with(hop.to) }
}

fn of_op(
    world: &World,
    op: usize,
    kind: EventKind,
    caption: fn(&World, &OpRecord) -> String,
) -> Told {
    // Only the newest operations of a workload have a record.
    let Some(record) = world.record(op) else { return Told::minor(kind, captions::forgotten()) };
    let told = Told::notable(kind, caption(world, record)).about(&record.key);
    Told { node: record.via, op: Some(op), ..told }
}

/// Describes a client's request for the membership list. A workload's are never notable.
fn of_poll(world: &World, client: ClientId, node: NodeId, why: Option<Staleness>) -> Told {
    let name = |node| world.setup().name(node);
    let text = match why {
        None => captions::polls(&name(node)),
        Some(Staleness::Silent(asked)) => captions::polls_after_silence(&name(asked), &name(node)),
        Some(Staleness::NoMember(asked)) => captions::polls_after_leave(&name(asked), &name(node)),
        Some(Staleness::NoHome(asked)) => captions::polls_after_move(&name(asked), &name(node)),
    };
    let is_notable = why.is_some() && client == ClientId(0);
    Told { is_notable, ..Told::minor(EventKind::View, text).at(node) }
}
