//! The two standard workloads (`src/sim/bench.rs` of the project), told once for all programs here:
//! their numbers, what is counted, and how a play is timed. The nodes are in `node.rs`, so that the
//! programs differ in what carries messages and time, and in nothing else.

use std::net::{IpAddr, Ipv4Addr};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::{Duration, Instant};

use rand::RngExt;
use rand::rngs::SmallRng;

pub mod client;
mod message;
pub mod node;

pub const GOSSIP_INTERVAL: Duration = Duration::from_secs(1);
pub const REQUEST_TIMEOUT: Duration = Duration::from_secs(1);
pub const LATENCY_MIN: Duration = Duration::from_millis(1);
pub const LATENCY_MAX: Duration = Duration::from_millis(10);
/// Clients of W2.
pub const CLIENTS: u32 = 50;
/// Keys of W2.
pub const KEYS: u32 = 1_000;

const FIRST_ADDRESS: Ipv4Addr = Ipv4Addr::new(192, 168, 1, 0);
pub const PORT: u16 = 7_000;

/// From node to node, delivered.
pub static MESSAGES: AtomicU64 = AtomicU64::new(0);
/// Puts and gets that were answered.
pub static OPERATIONS: AtomicU64 = AtomicU64::new(0);
/// Gets that miss their client's own acknowledged put, and operations without an answer.
pub static VIOLATIONS: AtomicU64 = AtomicU64::new(0);

pub fn count(counter: &AtomicU64) {
    counter.fetch_add(1, Relaxed);
}

#[derive(Clone, Copy)]
pub struct Workload {
    /// W1, gossip, or else W2, the store.
    pub is_gossip: bool,
    pub nodes: u32,
    pub lasts: Duration,
}

impl Workload {
    pub fn clients(&self) -> u32 {
        if self.is_gossip { 0 } else { CLIENTS }
    }
}

/// Where a node is, for programs that simulate sockets.
pub fn address_of(node: u32) -> IpAddr {
    Ipv4Addr::from_bits(FIRST_ADDRESS.to_bits() + node).into()
}

pub fn node_at(address: IpAddr) -> u32 {
    let IpAddr::V4(address) = address else { panic!("{address} is no node") };
    address.to_bits() - FIRST_ADDRESS.to_bits()
}

/// What the largest message takes: a heartbeat of each node.
pub fn bytes_max(nodes: u32) -> usize {
    64 + 12 * nodes as usize
}

/// How long a message takes.
pub fn latency(rng: &mut SmallRng) -> Duration {
    rng.random_range(LATENCY_MIN..=LATENCY_MAX)
}

/// When a node gossips first.
pub fn phase(rng: &mut SmallRng) -> Duration {
    rng.random_range(Duration::ZERO..GOSSIP_INTERVAL)
}

/// What each program does: `PROGRAM w1|w2 NODES SECONDS` plays a workload twice, the first time to
/// warm up, and prints what the second took.
pub fn main(play: fn(Workload) -> Duration) {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [which, nodes, seconds] = args.as_slice() else { panic!("expected: w1|w2 NODES SECONDS") };
    let workload = Workload {
        is_gossip: which == "w1",
        nodes: nodes.parse().expect("a number of nodes"),
        lasts: Duration::from_secs(seconds.parse().expect("a number of seconds")),
    };
    play(workload);
    let counters = [&MESSAGES, &OPERATIONS, &VIOLATIONS];
    counters.iter().for_each(|counter| counter.store(0, Relaxed));
    let took = play(workload).as_nanos();
    let [messages, operations, violations] = counters.map(|counter| counter.load(Relaxed));
    let counted = format!(r#""messages":{messages},"operations":{operations}"#);
    println!(r#"{{{counted},"violations":{violations},"ns":{took}}}"#);
}

/// The processor time of a run, without what comes before and after it.
pub fn timed(run: impl FnOnce()) -> Duration {
    let (began, before) = (Instant::now(), on_processor());
    run();
    let passed = began.elapsed();
    before.zip(on_processor()).map_or(passed, |(before, after)| after - before)
}

/// How long this thread has had a processor, where the system tells it.
fn on_processor() -> Option<Duration> {
    let told = std::fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    told.split(' ').next()?.parse().ok().map(Duration::from_nanos)
}
