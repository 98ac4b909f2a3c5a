//! Collects, during a replay, what every simulated node learns about one of them.

use std::rc::Rc;

use crate::api::gossip::GossipReport;
use crate::base::id::NodeId;
use crate::base::time::Instant;
use crate::gossip_log::{Detail, GossipLog};
use crate::node::NodeView;
use crate::protocol::config::Config;
use crate::protocol::message::{Input, Outbox};
use crate::sim::world::World;

const FOREVER: Instant = Instant(u64::MAX);

#[derive(Clone, Debug)]
pub(in crate::sim::world) struct GossipTap {
    about: NodeId,
    has_tables: bool,
    config: Rc<Config>,
    logs: Vec<GossipLog>,
    /// The replay empties it after each event.
    pub reports: Vec<(NodeId, GossipReport)>,
}

impl GossipTap {
    /// Begins with what the nodes know at present.
    pub fn starting(world: &World, about: NodeId, has_tables: bool) -> GossipTap {
        let config = Rc::new(world.config().clone());
        let mut tap =
            GossipTap { about, has_tables, config, logs: Vec::new(), reports: Vec::new() };
        for node in world.nodes() {
            if let Some(view) = world.view(node) {
                tap.on_output(node, world.now, &Outbox::default(), view);
            }
        }
        tap
    }

    pub fn on_input(&mut self, node: NodeId, input: &Input) {
        self.log(node).on_input(input);
    }

    pub fn on_output(&mut self, node: NodeId, at: Instant, out: &Outbox, view: NodeView<'_>) {
        let about = self.about;
        let log = self.log(node);
        let first = log.next_id();
        log.watch(about, at, FOREVER, view);
        log.on_output(at, out, view);
        let detail = if self.has_tables { Detail::Tables } else { Detail::Events };
        let report = self.logs[node.index()].report(at, first, detail, view, &self.config);
        self.reports.push((node, report));
    }

    fn log(&mut self, node: NodeId) -> &mut GossipLog {
        let new = self.logs.len() as u32..=node.0;
        self.logs.extend(new.map(|index| GossipLog::new(NodeId(index))));
        &mut self.logs[node.index()]
    }
}
