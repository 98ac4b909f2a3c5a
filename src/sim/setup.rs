//! What a world is made of before its first event.

use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::{Instant, Span};
use crate::data::partitioning::Partitioning;
use crate::data::ring::deal;
use crate::data::view::{Member, View};
use crate::protocol::config::Config;
use crate::settings::scalar::thousandths;
use crate::sim::command::Entry;
use crate::sim::network::Network;
use crate::sim::numbering::Numbering;
use crate::sim::verbs::Named;

/// Everything that a world starts from: its nodes, settings and script.
#[derive(Clone, Debug)]
pub struct Setup {
    pub title: String,
    pub seed: String,
    pub config: Rc<Config>,
    /// Those that are there from the beginning, then those that join later, in the order in which
    /// they do.
    pub nodes: Vec<NodeSetup>,
    pub partitioning: Partitioning,
    /// Present if the scenario gives the tokens.
    pub numbering: Option<Numbering>,
    pub network: Network,
    /// How long the disk takes to make a write durable: uniform between the two.
    pub disk_latency: (Span, Span),
    /// How long a machine is at work on each message and request before its node handles it.
    pub service: Span,
    /// Inputs that wait for one machine at a time. One message more is lost, one request more is
    /// refused.
    pub queue_max: usize,
    /// Whether an overloaded machine refuses requests instead of queueing them.
    pub load_shedding: bool,
    pub coordination: Coordination,
    /// In the order of their moments; what shares a moment keeps the script's order.
    pub script: Vec<Entry>,
    pub until: Instant,
}

impl Setup {
    /// Returns the same ring with another script. The run lasts at least until its last entry.
    pub fn with_script(&self, script: Vec<Entry>) -> Rc<Setup> {
        let until = script.last().map_or(self.until, |last| last.at.max(self.until));
        Rc::new(Setup {
            title: self.title.clone(),
            seed: self.seed.clone(),
            config: self.config.clone(),
            nodes: self.nodes.clone(),
            numbering: self.numbering.clone(),
            network: self.network.clone(),
            script,
            until,
            ..*self
        })
    }

    /// Adds an entry after all that happen no later, and returns its index.
    pub(crate) fn insert(&mut self, entry: Entry) -> usize {
        let index = self.script.partition_point(|other| other.at <= entry.at);
        self.until = self.until.max(entry.at);
        self.script.insert(index, entry);
        index
    }

    /// When two runs part: until then the same happens in both. The beginning, where it is not the
    /// same ring.
    pub fn parts_from(&self, other: &Setup) -> Instant {
        let is_alike = self.seed == other.seed
            && self.config == other.config
            && self.nodes == other.nodes
            && self.partitioning == other.partitioning
            && self.numbering == other.numbering
            && self.network == other.network
            && self.disk_latency == other.disk_latency
            && (self.service, self.queue_max) == (other.service, other.queue_max)
            && self.load_shedding == other.load_shedding
            && self.coordination == other.coordination;
        if !is_alike {
            return Instant::ZERO;
        }
        let lines = self.script.iter().zip(&other.script);
        let same = lines.take_while(|(one, other)| one == other).count();
        let next = |setup: &Setup| setup.script.get(same).map(|entry| entry.at);
        [next(self), next(other)].into_iter().flatten().min().unwrap_or(Instant(u64::MAX))
    }
}

/// One node of a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeSetup {
    pub name: String,
    /// Its share of tokens against the others'.
    pub weight: f64,
    pub zone: String,
    /// Known to every node from outside (§4.8.2).
    pub seed_node: bool,
    pub begins: Beginning,
}

impl NodeSetup {
    /// Whether a command of the script starts it.
    pub fn joins_later(&self) -> bool {
        self.begins == Beginning::Later
    }
}

/// Who chooses the node that coordinates a request (§6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Coordination {
    /// A load balancer picks any node that is up; it coordinates, or passes the request on.
    #[default]
    Server,
    /// Each client, by a view of the ring that it polls so often.
    Client { poll: Span },
}

/// How a node comes to be there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Beginning {
    /// A member of the ring from the first moment.
    Member,
    /// There from the first moment; it knows itself and the seeds, and is no member.
    Outsider,
    /// Started by the command that lets it join.
    Later,
}

impl Setup {
    /// What the members know in the beginning. Its token map depends on seed, nodes and
    /// partitioning (in production also on N), so another quorum or another script moves no key.
    pub fn view(&self) -> View {
        let member = |(node, setup): (NodeId, &NodeSetup)| Member {
            weight: thousandths(setup.weight),
            zone: setup.zone.as_str().into(),
            name: setup.name.as_str().into(),
            address: self.address(node),
            ..Member::ordinary(node)
        };
        let owners = match self.partitioning {
            Partitioning::Equal { partitions } => {
                let mut rng = Rng::stream(&self.seed, "placement");
                deal(&self.weights(), partitions as usize, &mut rng)
            }
            _ => Vec::new(),
        };
        let members = self.founders().map(member).collect();
        let view = View::founded(self.partitioning, members, &owners, self.config.n);
        self.config.planner().founded(view)
    }

    /// A simulated node's address is empty, or lists its given tokens.
    pub(crate) fn address(&self, node: NodeId) -> Rc<str> {
        self.numbering.as_ref().map_or(String::new(), |given| given.address(node)).into()
    }

    fn weights(&self) -> Vec<(NodeId, f64)> {
        self.founders().map(|(node, setup)| (node, setup.weight)).collect()
    }

    /// How many tokens the nodes take at random, those that come later included.
    pub fn tokens(&self) -> u64 {
        let tokens = |node: &NodeSetup| self.partitioning.tokens(thousandths(node.weight));
        self.nodes.iter().map(tokens).sum()
    }

    /// The seeds among the nodes that are there from the beginning; later ones among all that have
    /// come by then.
    pub fn seeds(&self, present: usize) -> Rc<[NodeId]> {
        let present = self.numbered().take(present);
        present.filter(|(_, node)| node.seed_node).map(|(id, _)| id).collect()
    }

    /// How many nodes are there from the beginning.
    pub fn present(&self) -> usize {
        self.nodes.iter().filter(|node| node.begins != Beginning::Later).count()
    }

    /// The members of the beginning.
    pub fn founders(&self) -> impl Iterator<Item = (NodeId, &NodeSetup)> {
        self.numbered().filter(|(_, node)| node.begins == Beginning::Member)
    }

    fn numbered(&self) -> impl Iterator<Item = (NodeId, &NodeSetup)> {
        (0..).map(NodeId).zip(&self.nodes)
    }

    pub fn name(&self, node: NodeId) -> &str {
        &self.nodes[node.index()].name
    }
}

impl Named for Setup {
    fn name(&self, node: NodeId) -> &str {
        self.name(node)
    }

    fn network(&self) -> &Network {
        &self.network
    }
}
