//! A node: the gossip of W1 and the store of W2, in the plain way. It is told what happens, and
//! leaves what it sends and answers in its `out`.

use std::collections::HashMap;
use std::mem;

use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};

use crate::message::{Beat, Message};

/// Each key is kept by so many nodes.
const COPIES: u32 = 3;
/// So many of them make an answer: R and W.
const QUORUM: u32 = 2;

pub type Value = [u8; 16];

/// A value with the count of puts before it and who coordinated it: the greater one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Record {
    pub count: u64,
    pub node: u32,
    pub value: Value,
}

/// What a client wants: to put a value, or to get one.
pub struct Ask {
    pub client: u32,
    pub key: u32,
    pub value: Option<Value>,
}

#[derive(Default)]
pub struct Outbox {
    pub messages: Vec<(u32, Vec<u8>)>,
    pub answers: Vec<(u32, Option<Record>)>,
}

/// Who waits for a put.
#[derive(Clone, Copy)]
enum Origin {
    Client(u32),
    Node { node: u32, request: u64 },
}

enum Request {
    Put { origin: Origin, record: Record, stored: u32 },
    Get { client: u32, found: Option<Record>, answered: u32 },
    PassedOn { client: u32 },
}

pub struct Node {
    id: u32,
    nodes: u32,
    rng: SmallRng,
    /// By node.
    beats: Vec<u64>,
    records: HashMap<u32, Record>,
    requests: HashMap<u64, Request>,
    last_request: u64,
    out: Outbox,
}

impl Node {
    pub fn all(nodes: u32) -> impl Iterator<Item = Node> {
        (0..nodes).map(move |id| Node {
            id,
            nodes,
            rng: SmallRng::seed_from_u64(u64::from(id)),
            beats: vec![0; nodes as usize],
            records: HashMap::new(),
            requests: HashMap::new(),
            last_request: 0,
            out: Outbox::default(),
        })
    }

    pub fn id(&self) -> u32 {
        self.id
    }

    /// Once a second.
    pub fn gossip(&mut self) -> Outbox {
        self.beats[self.id as usize] += 1;
        let other = (self.id + self.rng.random_range(1..self.nodes)) % self.nodes;
        self.send(other, &Message::Digest(self.beats.clone()));
        mem::take(&mut self.out)
    }

    pub fn on_ask(&mut self, Ask { client, key, value }: Ask) -> Outbox {
        let homes = self.homes(key);
        match value {
            Some(value) if homes.contains(&self.id) => {
                self.coordinate_put(Origin::Client(client), key, value);
            }
            Some(value) => {
                let request = self.begin(Request::PassedOn { client });
                self.send(homes[0], &Message::PassOn { request, key, value });
            }
            None => self.coordinate_get(client, key),
        }
        mem::take(&mut self.out)
    }

    pub fn on_message(&mut self, from: u32, bytes: &[u8]) -> Outbox {
        match Message::decode(bytes) {
            Message::Digest(digest) => self.on_digest(from, &digest),
            Message::Newer { newer, wanted } => {
                self.merge(&newer);
                let beats = wanted.iter().map(|&node| (node, self.beats[node as usize])).collect();
                self.send(from, &Message::Beats(beats));
            }
            Message::Beats(newer) => self.merge(&newer),
            Message::PassOn { request, key, value } => {
                self.send(from, &Message::Taken { request });
                self.coordinate_put(Origin::Node { node: from, request }, key, value);
            }
            // Only where nodes fail, something follows from it.
            Message::Taken { .. } => {}
            Message::Put { request, record } => {
                if let Some(Request::PassedOn { client }) = self.requests.remove(&request) {
                    self.out.answers.push((client, Some(record)));
                }
            }
            Message::Store { request, key, record } => {
                self.store(key, record);
                self.send(from, &Message::Stored { request });
            }
            Message::Stored { request } => self.on_stored(request),
            Message::Fetch { request, key } => {
                let record = self.records.get(&key).copied();
                self.send(from, &Message::Fetched { request, record });
            }
            Message::Fetched { request, record } => self.on_fetched(request, record),
        }
        mem::take(&mut self.out)
    }

    fn on_digest(&mut self, from: u32, digest: &[u64]) {
        let (mut newer, mut wanted) = (Vec::new(), Vec::new());
        for (node, (&own, &theirs)) in (0..).zip(self.beats.iter().zip(digest)) {
            if own > theirs {
                newer.push((node, own));
            } else if theirs > own {
                wanted.push(node);
            }
        }
        self.send(from, &Message::Newer { newer, wanted });
    }

    fn merge(&mut self, newer: &[Beat]) {
        for &(node, beat) in newer {
            let own = &mut self.beats[node as usize];
            *own = beat.max(*own);
        }
    }

    fn coordinate_put(&mut self, origin: Origin, key: u32, value: Value) {
        let count = self.records.get(&key).map_or(0, |record| record.count) + 1;
        let record = Record { count, node: self.id, value };
        self.store(key, record);
        let request = self.begin(Request::Put { origin, record, stored: 1 });
        self.send_to_others(key, &Message::Store { request, key, record });
    }

    fn on_stored(&mut self, request: u64) {
        let Some(Request::Put { origin, record, stored }) = self.requests.get_mut(&request) else {
            return;
        };
        *stored += 1;
        let (origin, record, stored) = (*origin, *record, *stored);
        if stored == COPIES {
            self.requests.remove(&request);
        }
        if stored == QUORUM {
            match origin {
                Origin::Client(client) => self.out.answers.push((client, Some(record))),
                Origin::Node { node, request } => {
                    self.send(node, &Message::Put { request, record });
                }
            }
        }
    }

    fn coordinate_get(&mut self, client: u32, key: u32) {
        let found = self.records.get(&key).copied();
        let answered = u32::from(self.homes(key).contains(&self.id));
        let request = self.begin(Request::Get { client, found, answered });
        self.send_to_others(key, &Message::Fetch { request, key });
    }

    fn on_fetched(&mut self, request: u64, record: Option<Record>) {
        let Some(Request::Get { client, found, answered }) = self.requests.get_mut(&request) else {
            return;
        };
        *answered += 1;
        *found = record.max(*found);
        if *answered == QUORUM {
            self.out.answers.push((*client, *found));
        }
        if *answered == COPIES {
            self.requests.remove(&request);
        }
    }

    fn store(&mut self, key: u32, record: Record) {
        let own = self.records.entry(key).or_insert(record);
        *own = record.max(*own);
    }

    /// Who keeps a key: three neighbours on the ring.
    fn homes(&self, key: u32) -> [u32; COPIES as usize] {
        let first = key.wrapping_mul(0x9e37_79b1) >> 8;
        [0, 1, 2].map(|next| (first + next) % self.nodes)
    }

    fn begin(&mut self, request: Request) -> u64 {
        self.last_request += 1;
        self.requests.insert(self.last_request, request);
        self.last_request
    }

    /// To everyone else who keeps the key.
    fn send_to_others(&mut self, key: u32, message: &Message) {
        for home in self.homes(key) {
            if home != self.id {
                self.send(home, message);
            }
        }
    }

    fn send(&mut self, to: u32, message: &Message) {
        self.out.messages.push((to, message.encode()));
    }
}
