//! Drives three nodes without the simulator: C misses a write, and a read repairs it.
//!
//! `cargo run --example three_nodes`

use std::collections::VecDeque;
use std::rc::Rc;

use dynamo_playground::{
    ClientId, Clock, Config, Content, Input, Instant, Key, Node, NodeId, Now, Op, Outbox, Put,
    Recovered, Reply, Ring, View, WallTime,
};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

/// Time stands still here. A real driver also passes `Input::Wakeup` at `Node::next_wakeup`.
const NOW: Now = Now { monotonic: Instant::ZERO, wall: WallTime(0) };

struct Cluster {
    nodes: [Node; 3],
    /// Messages to this node are lost.
    unreachable: Option<NodeId>,
    requests: u64,
}

impl Cluster {
    /// Starts three nodes with empty disks and the default settings: N = 3, R = 2, W = 2.
    fn new() -> Cluster {
        let config = Rc::new(Config::default());
        let view = Rc::new(View::of_owners(&Ring::new(vec![A, B, C], config.n), config.n));
        let start = |id: NodeId| {
            let seed = u64::from(id.0);
            Node::new(id, config.clone(), Recovered::empty(view.clone()), seed)
        };
        Cluster { nodes: [A, B, C].map(start), unreachable: None, requests: 0 }
    }

    /// Sends a request to a node, and delivers messages until none are left.
    fn request(&mut self, via: NodeId, op: Op) -> Option<Reply> {
        self.requests += 1;
        let request = Input::Request { client: ClientId(0), request: self.requests, op };
        let mut network = VecDeque::from([(via, request)]);
        let mut reply = None;
        while let Some((node, input)) = network.pop_front() {
            let mut out = Outbox::default();
            self.nodes[node.index()].handle(NOW, input, &mut out);
            // A real driver makes `out.writes` durable here, before it sends anything.
            for (to, message) in out.sends {
                if Some(to) != self.unreachable {
                    network.push_back((to, Input::Receive { from: node, message }));
                }
            }
            if let Some(response) = out.replies.pop() {
                reply = Some(Reply::clone(&response.reply));
            }
        }
        reply
    }

    fn keys_per_node(&self) -> [usize; 3] {
        self.nodes.each_ref().map(|node| node.view().store().len())
    }
}

fn main() {
    let mut cluster = Cluster::new();
    let key = Key::new(b"cart");

    cluster.unreachable = Some(C);
    let content = Content { value: b"milk".as_slice().into(), ..Content::default() }.into();
    let put = Put { key: key.clone(), content, context: Clock::default(), reader: None, w: None };
    assert!(matches!(cluster.request(A, Op::Put(put.into())), Some(Reply::Put { .. })));
    assert_eq!(cluster.keys_per_node(), [1, 1, 0]);
    println!("The write succeeded: A and B acknowledged it (W = 2). C missed it.");

    cluster.unreachable = None;
    let reply = cluster.request(B, Op::Get { key, r: None });
    let Some(Reply::Got { siblings: Some(siblings), .. }) = reply else {
        panic!("the read found no value: {reply:?}");
    };
    let value = String::from_utf8_lossy(&siblings.versions()[0].content.value);
    assert_eq!((&*value, cluster.keys_per_node()), ("milk", [1, 1, 1]));
    println!("The read returned {value:?}, and read repair copied it to C.");
}

#[test]
fn a_read_repairs_the_replica_that_missed_a_write() {
    main();
}
