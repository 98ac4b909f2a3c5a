//! The harness: a ring of nodes that a test can kill, restart, erase and partition.
//!
//! The nodes run while the test awaits the ring, so a test that fails leaves none running.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use dynamo_playground::wasm::peer::Peer;
use dynamo_playground::wire::node_id;

use crate::alarm::{Alarm, now_ms};
use crate::link::{Link, Transport};
use crate::node::{Node, Reply, SECRET, State, or_panic};

/// Long enough for a slow machine. A message to a killed node is sent again only after this time.
const REPLICA_TIMEOUT_MS: u32 = 10_000;
/// Only a failing test waits this long.
const DEADLINE_MS: f64 = 2.5 * REPLICA_TIMEOUT_MS as f64;
/// Reading the state of all nodes after every packet would starve them.
const CHECK_INTERVAL_MS: f64 = 20.0;

pub struct Ring {
    name: String,
    transport: Transport,
    config: Value,
    running: BTreeMap<char, Node>,
    /// The journals of the killed nodes.
    journals: BTreeMap<char, Vec<u8>>,
    /// Pairs of a sender and a receiver between which packets are dropped.
    cuts: BTreeSet<(u32, u32)>,
    alarm: Alarm,
}

impl Ring {
    /// Starts a ring whose founders own equal ranges. `settings` override those below.
    pub async fn found(transport: Transport, founders: &[char], settings: Value) -> Ring {
        let mut config = json!({
            "partitioning": { "strategy": 3, "partitions": 12 },
            "gossip_interval_ms": 100,
            "suspect_after_ms": 1_000,
            "handoff_interval_ms": 100,
            "anti_entropy": false,
            "read_repair": false,
            "replica_timeout_ms": REPLICA_TIMEOUT_MS,
            "request_timeout_ms": 3 * REPLICA_TIMEOUT_MS,
        });
        for (setting, value) in settings.as_object().expect("the settings are an object") {
            config[setting] = value.clone();
        }
        let mut ring = Ring {
            name: format!("test-{:x}", getrandom::u64().expect("the browser has random numbers")),
            transport,
            config,
            running: BTreeMap::new(),
            journals: BTreeMap::new(),
            cuts: BTreeSet::new(),
            alarm: Alarm::new(),
        };
        // Connecting takes time, in which a node that had started would suspect the others.
        let mut links = Vec::new();
        for _ in founders {
            links.push(ring.connect().await);
        }
        for (&name, link) in founders.iter().zip(links) {
            ring.start(name, link, founders);
        }
        ring
    }

    /// Starts a new node, which asks `seed` to admit it.
    pub async fn join(&mut self, name: char, seed: char) {
        self.restart(name).await;
        let seed = self.id(seed);
        let node = self.node(name);
        node.peer.join(seed);
        node.flush();
    }

    /// Stops a node without warning. Only its journal remains.
    pub fn kill(&mut self, name: char) {
        let node = self.running.remove(&name).expect("the node is running");
        self.journals.insert(name, node.journal);
    }

    /// Deletes the journal of a killed node.
    pub fn erase(&mut self, name: char) {
        self.journals.remove(&name).expect("the node was killed");
    }

    /// Starts a node from its journal, if it has one.
    pub async fn restart(&mut self, name: char) {
        let link = self.connect().await;
        self.start(name, link, &[]);
    }

    /// Drops all packets between the two groups, until [`Ring::heal`].
    pub fn cut(&mut self, one: &[char], other: &[char]) {
        for &a in one {
            for &b in other {
                self.cuts.extend([(self.id(a), self.id(b)), (self.id(b), self.id(a))]);
            }
        }
    }

    pub fn heal(&mut self) {
        self.cuts.clear();
    }

    /// Sends a put to a node, and returns its reply. An empty `context` makes it a blind put.
    pub async fn put(&mut self, via: char, key: &str, value: &str, context: &str) -> Reply {
        self.put_with_metadata(via, key, value, "", context).await
    }

    /// Like [`Ring::put`]. `metadata` is a JSON object.
    pub async fn put_with_metadata(
        &mut self,
        via: char,
        key: &str,
        value: &str,
        metadata: &str,
        context: &str,
    ) -> Reply {
        let put = |peer: &mut Peer| {
            peer.put(key.as_bytes(), value.as_bytes(), metadata, context, 0, None)
        };
        self.request(via, |peer| or_panic(put(peer))).await
    }

    /// Sends a get to a node, and returns its reply.
    pub async fn get(&mut self, via: char, key: &str) -> Reply {
        self.request(via, |peer| peer.get(key.as_bytes(), 0, None, None)).await
    }

    pub fn state(&self, name: char) -> State {
        self.running[&name].state()
    }

    /// Returns the state of every running node.
    pub fn states(&self) -> impl Iterator<Item = (char, State)> {
        self.running.iter().map(|(&name, node)| (name, node.state()))
    }

    /// Runs the nodes until the condition holds. At the deadline, it panics with their states.
    pub async fn until(&mut self, goal: &str, condition: impl Fn(&Ring) -> bool) {
        let deadline_ms = now_ms() + DEADLINE_MS;
        while !condition(self) {
            if now_ms() > deadline_ms {
                let states = self.states().map(|(name, state)| format!("\n{name}: {state:?}"));
                panic!("timed out waiting until {goal}{}", states.collect::<String>());
            }
            let check_at_ms = now_ms() + CHECK_INTERVAL_MS;
            while now_ms() < check_at_ms {
                let wake_at_ms = self.run_nodes();
                self.alarm.sleep_until(wake_at_ms.min(check_at_ms)).await;
            }
        }
    }

    /// Suspicions decide which replicas a coordinator asks, and when a fallback node hands off a
    /// hint. Waiting until all are right makes the outcome independent of the machine's speed.
    async fn request(&mut self, via: char, send: impl FnOnce(&mut Peer) -> f64) -> Reply {
        self.until("each node suspects exactly the nodes that it cannot reach", |ring| {
            ring.states().all(|(name, State { members, suspects, .. })| {
                suspects == members.into_iter().filter(|&to| !ring.can_reach(name, to)).collect()
            })
        })
        .await;
        let node = self.node(via);
        let request = send(&mut node.peer) as u64;
        node.flush();
        let has_replied = |ring: &Ring| ring.running[&via].replies.contains_key(&request);
        self.until("the coordinator replies", has_replied).await;
        self.node(via).replies.remove(&request).expect("the coordinator has replied")
    }

    /// Lets each node handle its input. Returns the time of the earliest timer.
    fn run_nodes(&mut self) -> f64 {
        let timers = self.running.values_mut().map(|node| {
            let receiver = node.peer.node();
            node.run(|sender| !self.cuts.contains(&(sender, receiver)))
        });
        timers.fold(f64::INFINITY, f64::min)
    }

    async fn connect(&self) -> Link {
        Link::open(self.transport, &self.name, &self.alarm).await
    }

    fn start(&mut self, name: char, link: Link, founders: &[char]) {
        let options = json!({
            "ring": self.name,
            "secret": SECRET,
            "name": name,
            "found": !founders.is_empty(),
            "config": self.config,
        });
        let journal = self.journals.remove(&name).unwrap_or_default();
        let founders = founders.iter().map(char::to_string).collect();
        let peer = or_panic(Peer::with_founders(&options.to_string(), &journal, founders));
        self.running.insert(name, Node::new(peer, journal, link));
    }

    fn can_reach(&self, from: char, to: char) -> bool {
        self.running.contains_key(&to) && !self.cuts.contains(&(self.id(from), self.id(to)))
    }

    fn node(&mut self, name: char) -> &mut Node {
        self.running.get_mut(&name).expect("the node is running")
    }

    fn id(&self, name: char) -> u32 {
        node_id(&self.name, &name.to_string()).0
    }
}
