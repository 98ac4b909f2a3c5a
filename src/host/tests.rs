//! Rings of hosts, for the operations that the crate does not export. Disks are instantaneous.

mod clean_stop;
mod founding;
mod full_disks;
mod introductions;
mod observer;
mod removal;
mod requests;
mod scan;
mod scrub;
mod zones;

use std::rc::Rc;

use super::founders::Founder;
use super::{FailureCause, Founding, Host, RemovalError, Start};
use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::{Instant, Now, Span, WallTime};
use crate::data::partitioning::Partitioning;
use crate::protocol::config::Profile;
use crate::protocol::message::Reply;
use crate::wire::{self, Secret};

struct Ring {
    /// `None` while a node is down.
    hosts: Vec<Option<Host>>,
    in_flight: Vec<(Instant, NodeId, Vec<u8>)>,
    replies: Vec<Reply>,
    causes: Vec<FailureCause>,
    removals: Vec<Result<(), RemovalError>>,
    now: Instant,
    rng: Rng,
    /// The senders and receivers between which all frames are lost.
    blocked: Vec<(NodeId, NodeId)>,
    /// The percentage of other frames that are lost.
    loss: usize,
}

const NAMES: [&str; 5] = ["A", "B", "C", "D", "E"];

fn id(at: usize) -> NodeId {
    wire::node_id("demo", NAMES[at])
}

fn unzoned(names: &[&str]) -> Vec<Founder> {
    names.iter().map(|&name| Founder { name: name.into(), zone: String::new() }).collect()
}

fn options(at: usize, founding: Founding) -> Start {
    Start {
        ring: "demo".into(),
        secret: Secret::from_hex(&"0f".repeat(16)).expect("32 hex digits"),
        name: NAMES[at].into(),
        address: String::new(),
        config: Rc::new(Profile::Production.config()),
        partitioning: Partitioning::Equal { partitions: 16 },
        founding,
        kept_bytes_max: 1 << 20,
    }
}

impl Ring {
    /// Returns a ring that the first `count` nodes have founded together.
    fn founded(count: usize, seed: u64) -> Ring {
        let mut ring = Ring {
            hosts: NAMES.iter().map(|_| None).collect(),
            in_flight: Vec::new(),
            replies: Vec::new(),
            causes: Vec::new(),
            removals: Vec::new(),
            now: Instant::from_ms_f64(1.0),
            rng: Rng::from_u64(seed),
            blocked: Vec::new(),
            loss: 0,
        };
        (0..count).for_each(|at| ring.start(at, Founding::Found, count));
        ring
    }

    /// Starts a node on empty storage.
    fn start(&mut self, at: usize, founding: Founding, founders: usize) {
        let (start, founders) = (options(at, founding), unzoned(&NAMES[..founders]));
        let host = Host::open_with_founders(
            start,
            "",
            &[],
            self.clock(),
            self.rng.next_u64(),
            &founders,
            None,
        );
        self.hosts[at] = Some(host.expect("the options are valid"));
    }

    fn clock(&self) -> Now {
        Now { monotonic: self.now, wall: WallTime(self.now.0 as i64) }
    }

    fn host(&mut self, at: usize) -> &mut Host {
        self.hosts[at].as_mut().expect("the node is up")
    }

    fn run(&mut self, ms: u64) {
        for _ in 0..ms {
            self.now += Span::from_ms(1);
            let now = self.clock();
            for host in self.hosts.iter_mut().flatten() {
                let is_due = |(at, to, _): &mut (Instant, NodeId, _)| {
                    *at <= now.monotonic && *to == host.id()
                };
                let due: Vec<_> = self.in_flight.extract_if(.., is_due).collect();
                due.iter().for_each(|(.., frame)| host.receive(now, frame));
                host.wake(now);
                self.removals.extend(std::iter::from_fn(|| Some(host.next_removal(now)?.1)));
                while let Some(append) = host.next_append() {
                    host.durable(append.batch);
                }
                let leaving = host.take_ready();
                self.replies.extend(leaving.replies.iter().map(|reply| (*reply.reply).clone()));
                let causes = leaving.replies.iter().filter_map(|it| host.failure_cause(it.request));
                self.causes.extend(causes.cloned());
                for (to, frame) in leaving.frames {
                    if self.blocked.contains(&(host.id(), to)) || self.rng.index(100) < self.loss {
                        continue;
                    }
                    let delay = self.rng.span(Span::from_ms(1), Span::from_ms(10));
                    self.in_flight.push((self.now + delay, to, frame));
                }
            }
            self.in_flight.retain(|&(at, ..)| at > now.monotonic);
        }
    }
}
