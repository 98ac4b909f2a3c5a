//! Describes the gossip of a simulated ring, and the spread of its news, for the running picture.

use crate::api::actions::RunAction;
use crate::api::gossip::GossipExchange;
use crate::api::news::NewsSpread;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::describe::kind::MessageKind;
use crate::observer::news::{self, Knowledge};
use crate::protocol::message::Notice;
use crate::sim::log::What;
use crate::sim::world::World;

/// Returns the rounds of gossip of the last `span_ms` whose digest has arrived, oldest first.
pub fn exchanges(world: &World, span_ms: f64) -> Vec<GossipExchange> {
    let now_ms = world.now().as_ms_f64();
    let mut arrived: Vec<(NodeId, NodeId, Instant)> = Vec::new();
    let mut exchanges = Vec::new();
    for event in world.log().newest() {
        let began_ms = event.at.as_ms_f64();
        if began_ms < now_ms - span_ms {
            break;
        }
        match event.what {
            What::Delivered(ref hop) if hop.kind == MessageKind::GossipDigest => {
                let sent = event.cause.and_then(|cause| world.log().get(cause));
                arrived.extend(sent.map(|sent| (hop.from, hop.to, sent.at)));
            }
            // A greeting is a digest too, but has no such notice.
            What::Noticed { node, notice: Notice::GossipRound { with } }
                if arrived.contains(&(node, with, event.at)) =>
            {
                let (from, to, age_ms) = (node.0, with.0, now_ms - began_ms);
                exchanges.push(GossipExchange { from, to, age_ms, began_ms, is_greeting: false });
            }
            _ => {}
        }
    }
    exchanges.reverse();
    exchanges
}

/// Returns which nodes know the latest news, if there is any.
pub fn news_spread(world: &World, actions: &[RunAction]) -> Option<NewsSpread> {
    let number_of = |name: &str| {
        (0..world.node_count() as u32).find(|&node| world.setup().name(NodeId(node)) == name)
    };
    let now_ms = world.now().as_ms_f64();
    let running = world.participants().filter(|&node| world.machine(node).is_up());
    let running: Vec<u32> = running.map(|node| node.0).collect();
    let topics = news::topics(actions, now_ms, number_of);
    news::latest(&topics, now_ms, &running, |kind, node, about| {
        let mut learnings = world.learnings(NodeId(about)).iter();
        Knowledge {
            is_suspecting: world
                .view(NodeId(node))
                .is_some_and(|view| view.is_suspected(NodeId(about))),
            learning: learnings.find(|it| it.node == node && it.kind == kind).copied(),
        }
    })
}
