//! How stale is a get? A put, and so long after its answer a get: the chance that it misses the
//! put, by N, R and W, as "Probabilistically bounded staleness" asks (Bailis et al., PVLDB 5(8),
//! 2012).
//!
//! As in that model, who coordinates keeps no copy, and each of four ways has its own distribution
//! of latency: of a put to a replica, of its answer, of a get, of its answer. Nothing repairs.

pub mod table;
pub mod wars;

use std::rc::Rc;

use crate::api;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::base::time::{Instant, Span};
use crate::data::version::{Content, Dot, Value};
use crate::sim::op::{OpRecord, Outcome};
use crate::sim::scenario::Scenario;
use crate::sim::setup::Setup;
use crate::sim::verbs::acts::Acts;
use crate::sim::verbs::get::GetCommand;
use crate::sim::verbs::put::PutCommand;
use crate::sim::world::World;

/// A network, as a scenario has it.
#[derive(Debug)]
pub struct Environment {
    pub name: &'static str,
    pub about: &'static str,
    pub network: &'static str,
    /// Gets begin so long after the answer to their put; a step, and eight steps on.
    pub step: Span,
    /// Of Table 4 of that paper, at N=3.
    pub published: &'static [Published],
}

/// In milliseconds.
#[derive(Clone, Copy, Debug)]
pub struct Published {
    pub r: u32,
    pub w: u32,
    /// 99.9th percentiles.
    pub get: f64,
    pub put: f64,
    /// From then on 99.9% of gets are fresh.
    pub fresh_after: f64,
}

impl Published {
    pub fn view(&self) -> api::StaleFigures {
        api::StaleFigures {
            get_p999_ms: self.get,
            put_p999_ms: self.put,
            fresh_after_ms: self.fresh_after,
        }
    }
}

const fn published([r, w]: [u32; 2], [get, put, fresh_after]: [f64; 3]) -> Published {
    Published { r, w, get, put, fresh_after }
}

macro_rules! ssd {
    () => {
        r#"[{ "p": 0.9122, "pareto": { "xm": 0.235, "alpha": 10 } },
            { "p": 0.0878, "exponential": { "lambda": 1.66 } }]"#
    };
}

macro_rules! disk {
    () => {
        r#"[{ "p": 0.38, "pareto": { "xm": 1.05, "alpha": 1.51 } },
            { "p": 0.62, "exponential": { "lambda": 0.183 } }]"#
    };
}

macro_rules! yammer {
    () => {
        r#"[{ "p": 0.982, "pareto": { "xm": 1.5, "alpha": 3.8 } },
            { "p": 0.018, "exponential": { "lambda": 0.0217 } }]"#
    };
}

macro_rules! legs {
    ($put:expr, $other:expr, $more:literal) => {
        concat!(
            r#"{ "put_ms": "#,
            $put,
            r#", "put_answer_ms": "#,
            $other,
            r#", "get_ms": "#,
            $other,
            r#", "get_answer_ms": "#,
            $other,
            $more,
            " }"
        )
    };
}

pub const ENVIRONMENTS: [Environment; 5] = [
    Environment {
        name: "LNKD-DISK",
        about: "LinkedIn's store on spinning disks",
        network: legs!(disk!(), ssd!(), ""),
        step: Span::from_ms(2),
        published: &[
            published([1, 1], [0.66, 10.99, 45.5]),
            published([1, 2], [0.65, 20.97, 43.3]),
            published([2, 1], [1.63, 10.9, 13.6]),
            published([2, 2], [1.64, 20.96, 0.0]),
            published([3, 1], [4.12, 10.89, 0.0]),
            published([1, 3], [0.65, 112.65, 0.0]),
        ],
    },
    Environment {
        name: "LNKD-SSD",
        about: "LinkedIn's store on solid-state disks",
        network: legs!(ssd!(), ssd!(), ""),
        step: Span(250_000),
        published: &[
            published([1, 1], [0.66, 0.66, 1.85]),
            published([1, 2], [0.66, 1.63, 1.79]),
            published([2, 1], [1.63, 0.65, 0.0]),
            published([2, 2], [1.62, 1.64, 0.0]),
            published([3, 1], [4.14, 0.65, 0.0]),
            published([1, 3], [0.65, 4.09, 0.0]),
        ],
    },
    Environment {
        name: "YMMR",
        about: "Yammer's store",
        // The paper prints 3.35 where its authors' simulator has 3.5.
        network: legs!(
            r#"[{ "p": 0.939, "pareto": { "xm": 3, "alpha": 3.5 } },
                { "p": 0.061, "exponential": { "lambda": 0.0028 } }]"#,
            yammer!(),
            ""
        ),
        step: Span::from_ms(100),
        published: &[],
    },
    Environment {
        name: "WAN",
        about: "LNKD-DISK with one replica in each of N zones, 75 ms apart",
        network: legs!(disk!(), ssd!(), r#", "between_zones_ms": 75"#),
        step: Span::from_ms(15),
        published: &[],
    },
    Environment {
        name: "RING",
        about: "1 to 10 ms per message, the default of a scenario",
        network: r#"{ "latency_ms": [1, 10] }"#,
        step: Span::from_ms(2),
        published: &[],
    },
];

/// After how many steps the last get begins.
pub const STEPS: u64 = 8;

impl Environment {
    pub fn named(name: &str) -> Option<&'static Environment> {
        ENVIRONMENTS.iter().find(|environment| environment.name == name)
    }

    pub fn moments(&self) -> Vec<Span> {
        (0..=STEPS).map(|at| Span(at * self.step.0)).collect()
    }
}

/// The settings that are measured in each environment.
pub const SETTINGS: [[u32; 3]; 8] =
    [[3, 1, 1], [3, 1, 2], [3, 2, 1], [3, 2, 2], [3, 3, 1], [3, 1, 3], [2, 1, 1], [5, 1, 1]];

/// With more, letters would not name all nodes.
pub const N_MAX: u32 = 13;

#[derive(Clone, Copy, Debug)]
pub struct Case {
    pub environment: &'static Environment,
    pub n: u32,
    pub r: u32,
    pub w: u32,
}

/// What came of puts, each with its get.
#[derive(Clone, Debug, Default)]
pub struct Played {
    /// Of the gets that began at each of the moments: how many there were, and how many missed the
    /// put.
    pub gets: Vec<[u32; 2]>,
    pub get_times: Vec<Span>,
    pub put_times: Vec<Span>,
}

impl Played {
    pub fn add(&mut self, other: Played) {
        self.gets.resize(other.gets.len(), [0; 2]);
        for (sum, more) in self.gets.iter_mut().zip(other.gets) {
            *sum = [sum[0] + more[0], sum[1] + more[1]];
        }
        self.get_times.extend(other.get_times);
        self.put_times.extend(other.put_times);
    }
}

impl Case {
    pub fn published(&self) -> Option<&'static Published> {
        let is_same = |row: &&Published| (self.n, self.r, self.w) == (3, row.r, row.w);
        self.environment.published.iter().find(is_same)
    }

    /// Two nodes in each of N zones. A key has a home in each, and the other node coordinates.
    pub fn setup(&self, seed: u32) -> Rc<Setup> {
        Scenario::from_json(&self.scenario(seed, "")).expect("the scenario is good").setup()
    }

    fn scenario(&self, seed: u32, script: &str) -> String {
        let Case { environment, n, r, w } = self;
        let zoned = |at: u32| format!(r#"{{ "name": "{}", "zone": "{}" }}"#, name(at), at % n + 1);
        let nodes = (0..2 * n).map(zoned).collect::<Vec<_>>().join(", ");
        format!(
            r#"{{ "version": 1, "title": "A get that misses the newest put", "seed": {seed},
                "config": {{ "nodes": [{nodes}], "n": {n}, "r": {r}, "w": {w},
                    "forward_puts": false, "quorum": "primaries", "versioning": "last-write-wins",
                    "read_repair": false, "hinted_handoff": false, "anti_entropy": false,
                    "admission_control": false, "failure_detection": "local",
                    "gossip_interval_ms": 3600000, "replica_timeout_ms": 3600000,
                    "request_timeout_ms": 3600000, "disk_latency_ms": [0, 0],
                    "network": {} }},
                "script": [{script}], "until_ms": 60000 }}"#,
            environment.network
        )
    }

    /// A run in which a get that begins so long after the answer to a put misses it; none where so
    /// many seeds have none.
    pub fn example(&self, after: Span) -> Option<String> {
        const SEEDS: u32 = 3_000;
        let play = |seed, script: &str| {
            let text = self.scenario(seed, script);
            let setup = Scenario::from_json(&text).expect("the scenario is good").setup();
            let mut world = World::without_log(setup);
            world.run_to(Instant::from_ms_f64(30_000.0), u64::MAX);
            (text, world)
        };
        let key = Key::new(KEY.as_bytes());
        (0..SEEDS).find_map(|seed| {
            let others = strangers(&World::unwatched(self.setup(seed)), &key);
            let [first, last] = [others.first()?, others.last()?].map(|node| name(node.0));
            let puts = format!(
                r#"{{ "at_ms": 1000, "put": {{ "as": "old", "key": "{KEY}", "value": "milk",
                    "via": "{first}" }} }},
                {{ "at_ms": 20000, "put": {{ "as": "new", "key": "{KEY}", "value": "milk, eggs",
                    "context": "old", "via": "{first}" }} }}"#
            );
            let answered = play(seed, &puts).1.op("new")?.finished?;
            let script = format!(
                r#"{puts},
                {{ "at_ms": {}, "get": {{ "as": "stale", "key": "{KEY}", "via": "{last}" }} }}"#,
                answered + after
            );
            let (text, world) = play(seed, &script);
            world.op("stale")?.is_stale.then_some(text)
        })
    }

    /// Plays so many puts, one after another, each with a get after the next of these moments.
    pub fn play(&self, moments: &[Span], puts: u32, seed: u32) -> Played {
        let mut world = World::unwatched(self.setup(seed));
        world.run_to(Instant::ZERO, u64::MAX);
        let key = Key::new(KEY.as_bytes());
        let others = strangers(&world, &key);
        let mut rng = Rng::stream(&seed.to_string(), "who coordinates");
        let mut drawn = || Some(others[rng.index(others.len())]);
        let content = Content { value: Value::new(), metadata: Vec::new(), is_tombstone: false };
        let mut put = PutCommand {
            name: String::new(),
            client: None,
            key: key.clone(),
            content: content.into(),
            context: None,
            via: None,
            w: None,
            again: None,
        };
        let mut get = GetCommand { name: String::new(), client: None, key, via: None, r: None };
        let mut played = Played { gets: vec![[0; 2]; moments.len()], ..Played::default() };
        for (at, &after) in (0..moments.len()).zip(moments).cycle().take(puts as usize) {
            (put.via, get.via) = (drawn(), drawn());
            world.put(&put);
            let (taken, newest) = answer(&mut world);
            played.put_times.push(taken);
            world.run_to(world.now() + after, u64::MAX);
            world.get(&get);
            let (taken, found) = answer(&mut world);
            played.get_times.push(taken);
            let [gets, stale] = &mut played.gets[at];
            *gets += 1;
            *stale += u32::from(found != newest);
        }
        played
    }
}

const KEY: &str = "cart:ann";

/// A to Z, as a scenario names them.
fn name(node: u32) -> char {
    char::from(b'A' + node as u8 % 26)
}

/// The nodes that keep no copy of the key.
fn strangers(world: &World, key: &Key) -> Vec<NodeId> {
    let ring = world.ring();
    let homes = ring.homes(ring.partition_of(key.position()));
    world.nodes().filter(|node| !homes.contains(node)).collect()
}

/// Goes on until the newest request is answered: how long it took, and the write that it made or
/// found.
fn answer(world: &mut World) -> (Span, Option<Dot>) {
    loop {
        let newest = world.ops().last().expect("one was asked");
        if let OpRecord { finished: Some(at), outcome, started, versions, .. } = newest {
            assert_eq!(*outcome, Outcome::Ok, "nothing fails here");
            return (*at - *started, versions.first().map(|version| version.dot));
        }
        world.run_to(Instant(u64::MAX), 1);
    }
}
