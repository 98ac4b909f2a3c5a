//! A ring of hosts in one thread: a transport that is a queue, and journals in memory whose last
//! append a kill may tear anywhere.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use dynamo_playground::base::blob::Key;
use dynamo_playground::base::id::NodeId;
use dynamo_playground::base::rng::Rng;
use dynamo_playground::base::time::{Instant, Now, Span, WallTime};
use dynamo_playground::data::version::{Clock, Content};
use dynamo_playground::host::{Append, Founding, Host, Start};
use dynamo_playground::protocol::message::{Op, Put, Reply};
use dynamo_playground::settings::peer::PeerOptions;
use dynamo_playground::wire::{self, Secret};

pub const SECRET: &str = "00112233445566778899aabbccddeeff";

/// One node's place: the process that may be killed, and the journal that stays.
struct Place {
    start: Start,
    host: Option<Host>,
    journal: Vec<u8>,
    /// What is being made durable, and when it will be.
    under_way: Option<(Append, Instant)>,
    replies: BTreeMap<u64, Reply>,
}

pub struct Loopback {
    places: Vec<Place>,
    ids: Vec<NodeId>,
    in_flight: VecDeque<(Instant, NodeId, Vec<u8>)>,
    now: Instant,
    rng: Rng,
    /// The longest time that a frame takes.
    pub latency_max: Span,
}

/// A node of the ring `demo`.
pub fn start(name: &str, founding: Founding) -> Start {
    start_with("demo", name, founding, r#"{ "suspect_after_ms": 3000 }"#)
}

/// A node as every home of real ones starts it.
pub fn start_with(ring: &str, name: &str, founding: Founding, config: &str) -> Start {
    let options = format!(
        r#"{{ "ring": "{ring}", "secret": "{SECRET}", "name": "{name}", "config": {config} }}"#
    );
    let options =
        PeerOptions::parse(&options, None, Default::default()).expect("the options are good");
    Start {
        ring: options.ring,
        secret: Secret::from_hex(&options.secret).expect("32 hex digits"),
        name: options.name,
        address: options.address,
        config: Rc::new(options.config),
        partitioning: options.partitioning,
        founding,
        kept_bytes_max: options.kept_bytes_max,
    }
}

impl Loopback {
    /// A ring that the first of the names founds and the others have joined through it.
    pub fn ring(names: &[&str], seed: u64) -> Loopback {
        let founding = |at| if at == 0 { Founding::Found } else { Founding::Wait };
        let place = |(at, name): (usize, &&str)| start(name, founding(at));
        Loopback::joined(names.iter().enumerate().map(place).collect(), seed)
    }

    /// Returns a ring with these settings whose partitions have stopped moving.
    pub fn configured(names: &[&str], config: &str) -> Loopback {
        let founding = |name| if name == names[0] { Founding::Found } else { Founding::Wait };
        let starts = names.iter().map(|&name| start_with("demo", name, founding(name), config));
        let mut ring = Loopback::joined(starts.collect(), 1);
        ring.run(15_000);
        assert!(!ring.host(0).view().ring().is_moving());
        ring
    }

    /// New nodes, of which the others have joined through the first.
    pub fn joined(starts: Vec<Start>, seed: u64) -> Loopback {
        let places = starts.into_iter().map(|start| (start, Vec::new()));
        let mut ring = Loopback::of(places.collect(), seed);
        for at in 1..ring.places.len() {
            let (now, founder) = (ring.clock(), ring.ids[0]);
            ring.host(at).join(now, founder);
        }
        ring.run(5_000);
        ring
    }

    /// Nodes that start with these journals.
    pub fn of(places: Vec<(Start, Vec<u8>)>, seed: u64) -> Loopback {
        let place = |(start, journal)| Place {
            start,
            host: None,
            journal,
            under_way: None,
            replies: BTreeMap::new(),
        };
        let places: Vec<Place> = places.into_iter().map(place).collect();
        let ids = places.iter().map(|p| wire::node_id(&p.start.ring, &p.start.name)).collect();
        let mut ring = Loopback {
            places,
            ids,
            in_flight: VecDeque::new(),
            now: Instant::from_ms_f64(1.0),
            rng: Rng::from_u64(seed),
            latency_max: Span::from_ms(6),
        };
        (0..ring.places.len()).for_each(|at| ring.open(at));
        ring
    }

    pub fn host(&mut self, at: usize) -> &mut Host {
        self.places[at].host.as_mut().expect("this node is up")
    }

    pub fn journal(&mut self, at: usize) -> &mut Vec<u8> {
        &mut self.places[at].journal
    }

    pub fn clock(&self) -> Now {
        Now { monotonic: self.now, wall: WallTime(self.now.0 as i64) }
    }

    /// Starts a node from its journal, cut to what is good of it.
    pub fn open(&mut self, at: usize) {
        let (now, seed) = (self.clock(), self.rng.next_u64());
        let place = &mut self.places[at];
        let host = Host::open(place.start.clone(), &place.journal, now, seed).expect("it opens");
        place.journal.truncate(host.kept());
        place.replies.clear();
        place.host = Some(host);
    }

    /// Ends a process at once. Of an append under way any beginning may be on the disk, or all; a
    /// replacement is there as a whole or not at all.
    pub fn kill(&mut self, at: usize) {
        let place = &mut self.places[at];
        place.host = None;
        if let Some((append, _)) = place.under_way.take() {
            let torn = self.rng.index(append.bytes.len() + 1);
            match append.replace {
                false => place.journal.extend_from_slice(&append.bytes[..torn]),
                true if torn.is_multiple_of(2) => place.journal = append.bytes,
                true => {}
            }
        }
    }

    /// Returns the options of the node's next start.
    pub fn options(&mut self, at: usize) -> &mut Start {
        &mut self.places[at].start
    }

    pub fn restart(&mut self, at: usize) {
        self.kill(at);
        self.open(at);
    }

    /// Writes a value, asserts that it is acknowledged, and returns the new context.
    pub fn store(&mut self, at: usize, key: &str, value: &str, context: Clock) -> Clock {
        let request = self.put_on(at, key, value, context);
        self.run(50);
        match self.reply(at, request) {
            Some(Reply::Put { context, .. }) => context.clock.clone(),
            other => panic!("the write of {key} returned {other:?}"),
        }
    }

    /// Reads a key and replaces what it found.
    pub fn update(&mut self, at: usize, key: &str, value: &str) {
        let context = self.context(at, key);
        self.store(at, key, value, context);
    }

    /// Writes `count` keys, each with its name as the value, and returns them sorted.
    pub fn fill(&mut self, count: usize) -> Vec<String> {
        let keys: Vec<String> = (0..count).map(|n| format!("key-{n:03}")).collect();
        keys.iter().for_each(|key| _ = self.store(0, key, key, Clock::default()));
        keys
    }

    pub fn put(&mut self, at: usize, key: &str, value: &str) -> u64 {
        self.put_on(at, key, value, Clock::default())
    }

    pub fn put_on(&mut self, at: usize, key: &str, value: &str, context: Clock) -> u64 {
        let content = Content { value: value.as_bytes().into(), ..Content::default() };
        self.write(at, key, content, context)
    }

    pub fn delete(&mut self, at: usize, key: &str, context: Clock) -> u64 {
        self.write(at, key, Content::tombstone(), context)
    }

    fn write(&mut self, at: usize, key: &str, content: Content, context: Clock) -> u64 {
        let (key, content) = (Key::new(key.as_bytes()), content.into());
        let put = Put { key, content, context, reader: None, w: None };
        let now = self.clock();
        self.host(at).request(now, Op::Put(Rc::new(put)))
    }

    pub fn get(&mut self, at: usize, key: &str) -> u64 {
        let now = self.clock();
        self.host(at).request(now, Op::Get { key: Key::new(key.as_bytes()), r: None })
    }

    /// What a get through this node hands out, to be handed back with a put.
    pub fn context(&mut self, at: usize, key: &str) -> Clock {
        let request = self.get(at, key);
        self.run(50);
        // A read that finds no value waits for a dead replica until its timeout.
        if self.reply(at, request).is_none() {
            self.run(1_000);
        }
        match self.reply(at, request) {
            Some(Reply::Got { context, .. }) => context.clock.clone(),
            other => panic!("a get of {key} is answered {other:?}"),
        }
    }

    /// What a node has answered under this number.
    pub fn reply(&self, at: usize, request: u64) -> Option<&Reply> {
        self.places[at].replies.get(&request)
    }

    /// The values that a get through this node finds, when it is answered within its time.
    pub fn values(&mut self, at: usize, key: &str) -> Option<Vec<String>> {
        let request = self.get(at, key);
        self.run(1_500);
        match self.reply(at, request)? {
            Reply::Got { siblings, .. } => Some(siblings.as_ref().map_or(vec![], |held| {
                let text = |value: &[u8]| String::from_utf8_lossy(value).into_owned();
                held.versions().iter().map(|version| text(&version.content.value)).collect()
            })),
            _ => None,
        }
    }

    /// Lets so many milliseconds pass.
    pub fn run(&mut self, ms: u64) {
        let until = self.now + Span::from_ms(ms);
        while self.now < until {
            self.now += Span(250_000);
            self.tick();
        }
    }

    fn tick(&mut self) {
        let now = self.clock();
        for at in 0..self.places.len() {
            let place = &mut self.places[at];
            let Some(host) = place.host.as_mut() else { continue };
            if let Some((append, _)) = place.under_way.take_if(|(_, at)| *at <= now.monotonic) {
                match append.replace {
                    true => place.journal = append.bytes,
                    false => place.journal.extend_from_slice(&append.bytes),
                }
                host.durable(append.batch);
            }
            host.wake(now);
            if let Some(append) = host.next_append() {
                let taken = self.rng.span(Span::from_ms(1), Span::from_ms(4));
                place.under_way = Some((append, self.now + taken));
            }
            let leaving = host.take_ready();
            for reply in leaving.replies {
                place.replies.insert(reply.request, (*reply.reply).clone());
            }
            for (to, frame) in leaving.frames {
                let taken = self.rng.span(Span::from_ms(1), self.latency_max);
                self.in_flight.push_back((self.now + taken, to, frame));
            }
        }
        let (due, later): (Vec<_>, Vec<_>) =
            std::mem::take(&mut self.in_flight).into_iter().partition(|&(at, ..)| at <= self.now);
        self.in_flight = later.into();
        for (_, to, frame) in due {
            let at = self.ids.iter().position(|&id| id == to).expect("all are of this ring");
            if let Some(host) = self.places[at].host.as_mut() {
                host.receive(now, &frame);
            }
        }
    }
}
