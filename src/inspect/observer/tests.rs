use std::rc::Rc;

use super::*;
use crate::api::observer::{KeyCopies, Step};
use crate::api::traces::ChangeReason;
use crate::base::id::NodeId;
use crate::base::time::{Now, WallTime};
use crate::host::founders::Founder;
use crate::host::{Founding, Host, Start};
use crate::observer::reports::{ReportObserver, Times};
use crate::protocol::message::{Op, Put};
use crate::settings::peer::PeerOptions;
use crate::wire::Secret;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const NAMES: [&str; 6] = ["A", "B", "C", "D", "E", "F"];
const CART: &str = "cart:ann";
const A: usize = 0;
const C: usize = 2;
const D: usize = 3;

fn open(name: &str, founders: &[&str], journal: &[u8]) -> Result<Host, String> {
    let json = format!(r#"{{ "ring": "demo", "secret": "", "name": "{name}" }}"#);
    let options = PeerOptions::parse(&json, None, Default::default()).unwrap();
    let start = Start {
        ring: options.ring,
        secret: Secret::new([7; 16]),
        name: options.name,
        address: options.address,
        config: Rc::new(options.config),
        partitioning: options.partitioning,
        founding: Founding::Found,
        kept_bytes_max: options.kept_bytes_max,
    };
    let founder = |&name: &&str| Founder { name: name.into(), zone: String::new() };
    let founders: Vec<Founder> = founders.iter().map(founder).collect();
    let seed = u64::from(name.as_bytes()[0]);
    Host::open_with_founders(start, "", journal, at(0.0), seed, &founders, None)
        .map_err(|e| e.to_string())
}

fn cart() -> Key {
    Key::new(CART.as_bytes())
}

fn at(ms: f64) -> Now {
    Now { monotonic: Instant::from_ms_f64(ms), wall: WallTime(ms as i64 * 1_000_000) }
}

/// Six founders on a network with a latency of one millisecond.
struct Ring {
    hosts: Vec<Host>,
    ms: f64,
    down: Option<usize>,
    in_flight: Vec<(NodeId, Vec<u8>)>,
    /// Every byte that a host has appended or sent.
    output: Vec<u8>,
}

impl Ring {
    fn new() -> Ring {
        let hosts = NAMES.iter().map(|name| open(name, &NAMES, &[]).unwrap()).collect();
        Ring { hosts, ms: 0.0, down: None, in_flight: Vec::new(), output: Vec::new() }
    }

    fn run(&mut self, ms: u32) {
        for _ in 0..ms {
            self.ms += 1.0;
            let (now, arriving) = (at(self.ms), std::mem::take(&mut self.in_flight));
            for (_, host) in self.hosts.iter_mut().enumerate().filter(|h| Some(h.0) != self.down) {
                let id = host.id();
                arriving.iter().filter(|one| one.0 == id).for_each(|one| host.receive(now, &one.1));
                host.wake(now);
                while let Some(append) = host.next_append() {
                    self.output.extend(append.bytes);
                    host.durable(append.batch);
                }
                let leaving = host.take_ready();
                host.trace_replies(now.monotonic, &leaving.replies);
                self.output.extend(leaving.frames.iter().flat_map(|frame| &frame.1));
                self.in_flight.extend(leaving.frames);
            }
        }
    }

    fn watch(&mut self) {
        self.hosts.iter_mut().for_each(|host| host.watch(at(self.ms).monotonic, &[cart()]));
    }

    fn put(&mut self, via: usize, key: &str, value: &str, context: Clock) {
        let content = Content { value: value.as_bytes().into(), ..Content::default() }.into();
        let put = Put { key: Key::new(key.as_bytes()), content, context, reader: None, w: None };
        self.hosts[via].request(at(self.ms), Op::Put(Rc::new(put)));
    }

    fn report(&self, node: usize, from_event: u64) -> NodeReport {
        let query = Query { keys: &[cart()], from_event, view_digest: "" };
        PeerView::new(&self.hosts[node]).report(at(self.ms).monotonic, &query)
    }

    /// Passes a node's report to an observer whose clock is the nodes'.
    fn steps(&self, observer: &mut ReportObserver, node: usize, from_event: u64) -> Vec<Step> {
        let NodeReport { observation, events_ms, .. } = self.report(node, from_event);
        let times = Times { asked_ms: self.ms, now_ms: self.ms, events_ms: &events_ms };
        let observation = decode_observation(&observation).unwrap();
        observer.on_report(self.id(node), observation, &times, true)
    }

    fn id(&self, node: usize) -> NodeId {
        self.hosts[node].id()
    }

    /// The types of a node's events that belong to an exchange.
    fn story(&self, node: usize, from_event: u64) -> String {
        let events = self.steps(&mut ReportObserver::default(), node, from_event);
        let types = events.iter().filter(|event| event.exchange.is_some()).map(|event| {
            serde_json::to_value(&event.detail).unwrap()["type"].as_str().unwrap().to_owned()
        });
        types.collect::<Vec<_>>().join(" ")
    }

    fn stamps(&self, node: usize) -> Vec<String> {
        let copies = self.report(node, 0).named.remove(0).copies;
        copies.into_iter().flat_map(|copy| copy.versions).map(|one| one.stamp).collect()
    }
}

#[test]
fn founders_own_one_range_each_and_the_cart_belongs_to_the_first_three() {
    let ring = Ring::new();
    let reports: Vec<_> = (0..6).map(|node| ring.report(node, 0)).collect();
    assert!(reports.iter().all(|report| report.view_digest == reports[0].view_digest));
    let mut owners = reports[A].view.as_ref().unwrap().ring.ring.owners.clone();
    owners.dedup();
    assert_eq!(owners, [1, 2, 3, 4, 5, 0].map(Some));
    let ids: Vec<u32> = ring.hosts.iter().map(|host| host.id().0).collect();
    assert_eq!(reports[A].named[0].replicas, ids[..3]);
}

#[test]
fn the_founding_view_is_stored_and_later_founders_do_not_replace_it() {
    let journal = open("A", &NAMES, &[]).unwrap().next_append().unwrap().bytes;
    let restarted = open("A", &["A", "Z"], &journal).unwrap();
    assert_eq!(restarted.view().members().len(), 6);
}

#[test]
fn founders_must_be_distinct_names_that_include_the_node() {
    for founders in [&["B", "C"], &["A", "A"], &["A", "b c"]] {
        assert!(open("A", founders, &[]).unwrap_err().starts_with("founders: found"));
    }
}

#[test]
fn a_write_is_reported_under_one_exchange_by_its_coordinator_and_its_replicas() {
    let mut ring = Ring::new();
    ring.watch();
    ring.put(A, CART, "milk", Clock::default());
    ring.run(10);
    assert_eq!(
        ring.story(A, 0),
        "request change quorum acknowledgement send send \
         receive acknowledgement receive acknowledgement response"
    );
    assert_eq!(ring.story(C, 0), "receive change send");
    assert_eq!(ring.story(D, 0), "");
    let exchange = |node| {
        let steps = ring.steps(&mut ReportObserver::default(), node, 0);
        steps.into_iter().find_map(|one| one.exchange)
    };
    assert_eq!(exchange(A), exchange(C));
    assert_eq!(ring.story(A, ring.report(A, 0).next_event), "");
}

#[test]
fn a_hint_is_reported_until_its_handoff() {
    let mut ring = Ring::new();
    ring.down = Some(C);
    ring.put(A, CART, "milk", Clock::default());
    ring.run(1_000);
    let copies = ring.report(D, 0).named.remove(0).copies;
    let targets: Vec<_> = copies.iter().map(|copy| copy.hint_for).collect();
    assert_eq!(targets, [Some(ring.hosts[C].id().0)]);
    ring.down = None;
    ring.watch();
    ring.run(4_000);
    assert_eq!(ring.story(D, 0), "send receive change");
    assert_eq!((ring.stamps(D), ring.stamps(C)), (Vec::new(), ring.stamps(A)));
}

#[test]
fn watching_changes_nothing_that_a_node_stores_or_sends() {
    let output = |is_watched: bool| {
        let mut ring = Ring::new();
        for round in 0..30 {
            if is_watched {
                ring.watch();
            }
            ring.down = (5..15).contains(&round).then_some(C);
            ring.put(round % 2, CART, "milk", Clock::default());
            ring.run(200);
        }
        ring.output
    };
    assert!(output(true) == output(false));
}

#[test]
fn a_trace_samples_a_burst_stays_bounded_and_ends_with_its_lease() {
    let mut ring = Ring::new();
    let burst = |ring: &mut Ring, round: u32| {
        ring.watch();
        (0..20).for_each(|i| ring.put(A, &format!("{round}-{i}"), "x", Clock::default()));
        ring.run(10);
    };
    burst(&mut ring, 0);
    let story = ring.story(A, 0);
    assert_eq!((story.matches("request").count(), story.matches("response").count()), (12, 12));
    (1..30).for_each(|round| burst(&mut ring, round));
    assert_eq!((ring.report(A, 0).events_ms.len(), ring.report(A, 0).requests), (1_024, 600));
    ring.run(7_000);
    assert!(ring.hosts.iter().all(|host| host.trace().is_none()));
}

#[test]
fn a_long_value_is_cut_between_two_characters() {
    let mut ring = Ring::new();
    ring.put(A, CART, &"€".repeat(1_000), Clock::default());
    let copies = ring.report(A, 0).named.remove(0).copies;
    let value = serde_json::to_value(&copies[0].versions[0].version.value).unwrap();
    assert_eq!(value, "€".repeat(66));
}

#[test]
fn the_newest_versions_are_those_that_no_other_supersedes() {
    let mut ring = Ring::new();
    ring.put(A, CART, "milk", Clock::default());
    let milk = ring.stamps(A).remove(0);
    let seen = decode_stamp(&milk).unwrap().1.clock.clone();
    ring.put(A, CART, "milk, eggs", seen);
    ring.put(C, CART, "tea", Clock::default());
    let (eggs, tea) = (ring.stamps(A).remove(0), ring.stamps(C).remove(0));
    let stamps = [milk, eggs.clone(), "not a stamp".into(), tea.clone()];
    assert_eq!(newest(&stamps), [eggs, tea]);
}

#[test]
fn a_trace_of_large_records_is_bounded_by_bytes_and_reports_every_sibling() {
    let mut ring = Ring::new();
    for round in 0..200 {
        ring.watch();
        ring.put(A, CART, &format!("{round:200}"), Clock::default());
        ring.run(5);
    }
    let report = ring.report(A, 0);
    assert!(report.events_ms.len() < 1_024 && report.observation.len() < 1 << 20);
    let mut observer = ReportObserver::default();
    ring.steps(&mut observer, A, report.next_event);
    let KeyCopies { newest, .. } = observer.copies(&cart(), &[(ring.id(A), None)]);
    let stored = ring.hosts[A].copies(&cart()).remove(0).versions;
    assert_eq!((newest.len(), stored.len() > VALUES_MAX), (stored.len(), true));
}

#[test]
fn a_request_is_the_same_in_whichever_order_its_nodes_report() {
    let mut ring = Ring::new();
    ring.down = Some(C);
    ring.watch();
    ring.put(A, CART, "milk", Clock::default());
    ring.run(1_000);
    let observe = |order: [usize; 3]| {
        let mut observer = ReportObserver::default();
        order.into_iter().for_each(|node| _ = ring.steps(&mut observer, node, 0));
        let trace = observer.trace(&cart()).unwrap();
        let changes = trace.changes.iter().map(|it| (it.node, it.hint_for, it.reason, it.peer));
        let calls = trace.requests[0].calls.iter();
        let calls = calls.map(|it| (it.node, it.fallback_for, it.timed_out_ms.is_some()));
        let route = observer.take_routes(f64::MAX).remove(0);
        assert!(observer.take_routes(f64::MAX).is_empty());
        (changes.collect::<Vec<_>>(), calls.collect::<Vec<_>>(), route.unreached)
    };
    let ([a, b, c, d], write) = ([A, 1, C, D].map(|node| ring.id(node).0), ChangeReason::Write);
    let changes =
        vec![(a, None, write, None), (b, None, write, Some(a)), (d, Some(c), write, Some(a))];
    let calls = vec![(a, None, false), (b, None, false), (c, None, true), (d, Some(c), false)];
    for order in [[A, 1, D], [D, 1, A], [1, A, D]] {
        assert_eq!(observe(order), (changes.clone(), calls.clone(), vec![c]));
    }
}

#[test]
fn a_killed_node_is_unreported_only_if_a_write_may_have_reached_it_after_its_report() {
    let unreported = |is_written_first: bool, has_lost_disk: bool| {
        let (mut ring, mut observer) = (Ring::new(), ReportObserver::default());
        ring.watch();
        ring.steps(&mut observer, C, 0);
        for is_write in [is_written_first, !is_written_first] {
            ring.run(10);
            match is_write {
                true => ring.put(A, CART, "milk", Clock::default()),
                false => observer.on_stopped(ring.id(C), has_lost_disk, ring.ms),
            }
        }
        ring.steps(&mut observer, A, 0);
        let nodes = [A, C, D].map(|node| (ring.id(node), None));
        let other = observer.copies(&Key::new(b"other"), &nodes[..2]).unreported.len();
        assert_eq!(other, 2 - usize::from(has_lost_disk));
        observer.copies(&cart(), &nodes).unreported
    };
    let [c, d] = [C, D].map(|node| Ring::new().id(node).0);
    assert_eq!(unreported(true, false), [c, d]);
    assert_eq!(unreported(false, false), [d]);
    assert_eq!(unreported(true, true), [d]);
}

#[test]
fn a_write_has_made_nothing_only_if_its_node_had_stopped_before() {
    let (node, mut observer) = (NodeId(1), ReportObserver::default());
    observer.on_sent(1, node, Some(&cart()), 10.0);
    observer.on_stopped(node, false, 20.0);
    observer.on_sent(2, node, Some(&cart()), 30.0);
    assert_eq!([1, 2].map(|tag| observer.fate_of_tag(tag).made), [None, Some(Vec::new())]);
}

#[test]
fn a_receipt_names_the_first_w_nodes_that_stored_that_write() {
    let mut ring = Ring::new();
    ring.run(10);
    ring.put(A, CART, "milk", Clock::default());
    ring.run(10);
    ring.down = Some(1);
    ring.put(A, CART, "eggs", Clock::default());
    ring.run(10);
    let nodes = |request| PeerView::new(&ring.hosts[A]).receipt(request, &Clock::default()).nodes;
    assert_eq!([nodes(0), nodes(1)], [["A", "B"], ["A", "C"]]);
    assert!(nodes(2).is_empty());
}
