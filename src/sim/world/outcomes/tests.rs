//! Checks the outcomes against a ledger of what clients were told, under random settings and faults.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use crate::api::outcomes::Outcomes;
use crate::base::time::Instant;
use crate::data::version::{Causality, Dot, Version, Versioning};
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::scenario::Scenario;
use crate::sim::timeline::Timeline;
use crate::sim::world::World;
use crate::sim::world::health::tests::{at, drawn, seeds};

fn parsed(scenario: &Value) -> Scenario {
    Scenario::from_json(&scenario.to_string()).expect("the scenario is valid")
}

/// Returns a monitored world that keeps every request.
fn recording(scenario: &Value) -> World {
    let mut world = World::from_scenario(&parsed(scenario));
    world.monitor_health();
    world.seen.load.is_pinned = true;
    world
}

/// Returns a drawn run in which no tombstone is garbage-collected, which clients cannot see.
fn without_deletes(seed: u64) -> Value {
    let mut scenario = drawn(seed);
    let script = scenario["script"].as_array_mut().expect("it has a script");
    script.retain(|entry| entry["workload"].is_null());
    for entry in script.iter_mut().filter_map(Value::as_object_mut) {
        if let Some(mut write) = entry.remove("delete") {
            write["value"] = "gone".into();
            entry.insert("put".into(), write);
        }
    }
    scenario
}

fn requests(world: &World) -> Vec<&OpRecord> {
    let mut all: Vec<_> = world.load().newest().chain(world.ops()).collect();
    all.sort_by_key(|request| request.asked);
    all
}

fn is_acknowledged(request: &OpRecord) -> bool {
    request.kind != OpKind::Get && request.outcome == Outcome::Ok
}

/// Returns the due writes that a read lacks.
fn lacking<'r>(world: &World, all: &[&'r OpRecord], read: &OpRecord) -> Vec<&'r Version> {
    let includes = |new: &Version, old: &Version| {
        let order = world.setup().config.versioning.compare(new, old);
        new.dot == old.dot || matches!(order, Causality::Equal | Causality::After)
    };
    let writes = all.iter().filter(|it| is_acknowledged(it) && it.key == read.key);
    let due = writes.filter(|it| it.finished < Some(read.started)).map(|it| &it.versions[0]);
    due.filter(|write| !read.versions.iter().any(|found| includes(found, write))).collect()
}

fn assert_counts(world: &World, outcomes: &Outcomes, from: Instant, label: &str) {
    let all = requests(world);
    let mut expected = Outcomes::default();
    let mut latencies = [Vec::new(), Vec::new()];
    for request in all.iter().filter(|it| it.finished >= Some(from)) {
        let (reads, is_read) = (&mut expected.reads, request.kind == OpKind::Get);
        let is_stale = || !lacking(world, &all, request).is_empty();
        *match (is_read, request.outcome == Outcome::Ok) {
            (false, true) => &mut expected.writes.acknowledged,
            (false, false) => &mut expected.writes.failed,
            (true, false) => &mut reads.failed,
            _ if is_stale() && request.versions.is_empty() => &mut reads.missing,
            _ if is_stale() => &mut reads.stale,
            _ if request.versions.len() > 1 => &mut reads.siblings,
            _ => &mut reads.current,
        } += 1;
        if let (Outcome::Ok, Some(end)) = (&request.outcome, request.finished) {
            latencies[usize::from(is_read)].push(end - request.started);
        }
    }
    assert_eq!((outcomes.reads, outcomes.writes), (expected.reads, expected.writes), "{label}");
    for (mut times, shown) in
        latencies.into_iter().zip([outcomes.write_latency, outcomes.read_latency])
    {
        times.sort();
        assert_eq!(shown.is_none(), times.is_empty(), "{label}");
        for (percent, ms) in shown.iter().flat_map(|it| [(50, it.median_ms), (99, it.p99_ms)]) {
            let exact = times[(times.len() * percent).div_ceil(100) - 1].as_ms_f64();
            assert!((exact..exact * 1.01 + 0.003).contains(&ms), "{label}: {ms} for {exact}");
        }
    }
}

#[test]
fn the_counts_equal_those_of_a_ledger_of_all_requests() {
    let mut sum = Outcomes::default().reads;
    for seed in seeds().step_by(3) {
        let mut world = recording(&without_deletes(seed));
        world.run_to(at(30_000), u64::MAX);
        let outcomes = world.health().outcomes();
        assert_counts(&world, &outcomes, Instant::ZERO, &format!("seed {seed}"));
        let stale = outcomes.reads.stale + outcomes.reads.missing;
        assert_eq!(u64::from(stale), world.counters().stale_reads, "seed {seed}");
        sum.add_all(outcomes.reads);
    }
    assert!([sum.siblings, sum.stale, sum.missing, sum.failed].iter().all(|&it| it > 9), "{sum:?}");
}

#[test]
fn the_counts_do_not_depend_on_when_a_program_first_asks() {
    for seed in seeds().step_by(13) {
        let [mut early, mut late] = [(); 2].map(|()| Timeline::new(parsed(&drawn(seed))));
        early.monitor_health();
        for (ms, events) in [(15_000, 7), (22_000, 0), (9_000, 3)] {
            let [early, late] = [&mut early, &mut late].map(|timeline| {
                timeline.seek(at(ms));
                timeline.advance(at(40_000), events);
                timeline.monitor_from_start();
                (timeline.world().health().outcomes(), timeline.world().digest())
            });
            assert_eq!(early, late, "seed {seed} at {ms}");
        }
    }
}

/// Returns a shop with a partition and, later, the loss of most disks.
fn troubled_shop(seed: u64) -> Value {
    let versioning = ["dotted", "last-write-wins", "vector-clock"][seed as usize % 3];
    let shop =
        |ms, rate| json!({ "at_ms": ms, "shop": { "carts": 40, "requests_per_second": rate } });
    let mut script = vec![
        shop(0, 30),
        json!({ "at_ms": 3_000, "cut": { "from": ["A", "B", "C", "D"], "to": ["E", "F", "G", "H"] } }),
        json!({ "at_ms": 18_000, "heal": {} }),
        shop(28_000, 0),
        json!({ "at_ms": 60_001, "heal": {} }),
        shop(120_000, 30),
    ];
    let erase = |node| json!({ "at_ms": 60_000, "crash": { "node": node, "disk": "lose" } });
    script.extend(["A", "B", "C", "D", "E", "F"].map(erase));
    // No write fails or is coordinated twice, so the ledger knows every version.
    let config = json!({ "nodes": 8, "versioning": versioning, "request_timeout_ms": 9_000, "forward_puts": false });
    json!({ "version": 1, "seed": seed.to_string(), "config": config, "script": script, "until_ms": 200_000 })
}

/// Returns the request whose context a shopper's write had: the newest that was answered.
fn source<'r>(all: &[&'r OpRecord], write: &OpRecord) -> &'r OpRecord {
    let own = all.iter().filter(|it| it.key == write.key && it.client == write.client);
    let mut answered =
        own.filter(|it| it.asked < write.asked && it.finished <= Some(write.started));
    answered.next_back().expect("a shopper reads first")
}

fn count_lost(world: &World) -> u32 {
    let all = requests(world);
    let writes = || all.iter().filter(|it| is_acknowledged(it));
    let mut kept = BTreeSet::new();
    for write in writes() {
        kept.extend(source(&all, write).versions.iter().map(|it| (&write.key, it.dot)));
    }
    for (key, record) in world.nodes().flat_map(|node| world.replicas(node)) {
        kept.extend(record.versions().iter().map(|it| (key, it.dot)));
    }
    writes().filter(|it| !kept.contains(&(&it.key, it.versions[0].dot))).count() as u32
}

/// Replays the requests on carts whose items carry the name of the write that added them.
fn count_returned(world: &World) -> u32 {
    let all = requests(world);
    let mut contents: BTreeMap<(_, Dot), BTreeSet<(String, u64)>> = BTreeMap::new();
    let found = |contents: &BTreeMap<_, BTreeSet<_>>, read: &OpRecord| -> BTreeSet<(String, u64)> {
        read.versions.iter().flat_map(|it| contents[&(read.key.clone(), it.dot)].clone()).collect()
    };
    let mut bought = Vec::new();
    for write in all.iter().filter(|it| is_acknowledged(it)) {
        let is_its_read =
            |it: &&&OpRecord| it.key == write.key && it.finished == Some(write.started);
        let mut items = found(&contents, all.iter().find(is_its_read).expect("it has read"));
        let value = String::from_utf8_lossy(&write.versions[0].content.value).into_owned();
        match value.rsplit(',').next().filter(|product| !product.is_empty()) {
            Some(product) => _ = items.insert((product.to_owned(), write.asked)),
            None => {
                bought.extend(std::mem::take(&mut items).into_iter().map(|it| (it, write.finished)))
            }
        }
        contents.insert((write.key.clone(), write.versions[0].dot), items);
    }
    let mut reads: Vec<_> = all.iter().filter(|it| it.kind == OpKind::Get).collect();
    reads.sort_by_key(|read| read.finished);
    let mut returned = 0;
    for read in reads.into_iter().filter(|read| lacking(world, &all, read).is_empty()) {
        let items = found(&contents, read);
        for product in items.iter().map(|item| &item.0).collect::<BTreeSet<_>>() {
            let same: Vec<_> = items.iter().filter(|item| item.0 == *product).collect();
            if same
                .iter()
                .all(|&item| bought.iter().any(|it| it.0 == *item && it.1 < Some(read.started)))
            {
                bought.retain(|(item, at)| !same.contains(&item) || *at > read.finished);
                returned += 1;
            }
        }
    }
    returned
}

#[test]
fn lost_writes_and_returned_items_equal_a_recount_and_a_new_fault_restarts_the_counts() {
    for seed in seeds().step_by(7) {
        let mut world = recording(&troubled_shop(seed));
        world.run_to(at(59_000), u64::MAX);
        let (first, split) = (world.health().outcomes(), world.health().outcomes_of_incident());
        // This ledger takes the versioning's word for what a writer has seen.
        if world.setup().config.versioning == Versioning::Dotted {
            assert_counts(&world, &split, at(3_000), &format!("seed {seed}"));
        }
        let recount = (count_lost(&world), count_returned(&world), 0);
        assert_eq!(
            (first.writes_lost, first.items_returned, first.reads_after_loss),
            recount,
            "seed {seed}"
        );
        assert_eq!(world.health().health.discarded, u64::from(first.writes_lost));
        assert!(first.items_returned + first.writes_lost > 0, "seed {seed}");
        let stored = world.nodes().flat_map(|node| world.replicas(node));
        let siblings: BTreeSet<_> =
            stored.filter(|it| it.1.versions().len() > 1).map(|it| it.0).collect();
        assert!(world.health().keys_with_siblings().iter().eq(siblings), "seed {seed}");

        world.run_to(at(119_000), u64::MAX);
        let (lost, second) = (count_lost(&world), world.health().outcomes_of_incident());
        assert!(lost > first.writes_lost, "seed {seed}");
        assert_eq!(
            (second.writes_lost, second.items_returned),
            (lost - first.writes_lost, 0),
            "seed {seed}"
        );

        // The ring has recovered, so only the loss can make a read stale.
        world.run_to(at(130_000), u64::MAX);
        let last = world.health().outcomes_of_incident();
        assert_counts(&world, &last, at(60_000), &format!("seed {seed}"));
        assert!(last.reads_after_loss > 0 && last.writes_lost >= second.writes_lost, "seed {seed}");
        assert_eq!(last.reads_after_loss, last.reads.stale + last.reads.missing, "seed {seed}");
    }
}

#[test]
fn a_write_is_not_lost_if_a_client_or_a_backup_brings_it_back() {
    let put = |ms, context: Option<&str>| json!({ "at_ms": ms, "put": { "key": "k", "value": "v", "context": context } });
    let crash = |ms, disk| json!({ "at_ms": ms, "crash": { "node": "A", "disk": disk } });
    let heal = |ms| json!({ "at_ms": ms, "heal": {} });
    let backup = json!({ "at_ms": 500, "backup": { "node": "A" } });
    let runs = [
        (vec![crash(1_000, "lose"), heal(1_001), put(3_000, Some("p1"))], 0),
        (vec![backup, crash(1_000, "lose"), crash(3_000, "old")], 0),
        // The third write saves the first, and discards the second.
        (vec![put(1_000, None), put(3_000, Some("p1"))], 1),
    ];
    for (entries, finally) in runs {
        let config = json!({ "nodes": 1, "n": 1, "r": 1, "w": 1, "versioning": "last-write-wins" });
        let script = [vec![put(100, None)], entries].concat();
        let mut world = recording(
            &json!({ "version": 1, "config": config, "script": script, "until_ms": 4_000 }),
        );
        let lost = [900, 2_000, 4_000].map(|ms| {
            world.run_to(at(ms), u64::MAX);
            world.health().outcomes().writes_lost
        });
        assert_eq!(lost, [0, 1, finally], "{script:?}");
    }
}

/// The oracle notes what all disks store whenever a read ends, and follows what each shopper read.
#[test]
fn the_reads_that_lack_a_stored_write_equal_a_recount_under_every_versioning() {
    for seed in 0..3 {
        let mut scenario = troubled_shop(seed);
        // The disks are lost while shoppers still come, and while the partition lasts.
        let script = scenario["script"].as_array_mut().expect("it has a script");
        script.extend(
            ["A", "B", "C"]
                .map(|node| json!({ "at_ms": 15_000, "crash": { "node": node, "disk": "lose" } })),
        );
        let (mut world, mut stored) = (recording(&scenario), BTreeMap::new());
        let mut answered = 0;
        while world.do_next(at(27_000)) {
            if std::mem::replace(&mut answered, world.counters().gets_answered) == answered {
                continue;
            }
            for read in world.load().newest().filter(|it| it.finished == Some(world.now())) {
                let disks = world.machines.iter().map(|machine| &machine.disk);
                let records =
                    disks.flat_map(|it| it.copies_of(&read.key).chain(it.pending_of(&read.key)));
                let dots: Vec<Dot> =
                    records.flat_map(|it| it.versions()).map(|it| it.dot).collect();
                stored.insert(read.asked, dots);
            }
        }
        let all = requests(&world);
        let mut pasts: BTreeMap<_, BTreeSet<Dot>> = BTreeMap::new();
        let past_of = |pasts: &BTreeMap<_, BTreeSet<Dot>>, read: &OpRecord, dots: &[Dot]| {
            let known = dots.iter().filter_map(|&dot| pasts.get(&(read.key.clone(), dot)));
            known.flatten().chain(dots).copied().collect::<BTreeSet<Dot>>()
        };
        let dots_of = |request: &OpRecord| Vec::from_iter(request.versions.iter().map(|it| it.dot));
        for write in all.iter().filter(|it| it.kind == OpKind::Put) {
            let past = past_of(&pasts, write, &dots_of(source(&all, write)));
            // A write that has timed out returns no version, but later reads can find it.
            let of_key = || all.iter().filter(|it| it.key == write.key);
            let is_returned =
                |dot: &Dot| of_key().any(|it| is_acknowledged(it) && it.versions[0].dot == *dot);
            let is_known = |dot: &Dot| pasts.contains_key(&(write.key.clone(), *dot));
            let mut found = of_key().flat_map(|it| dots_of(it));
            let own = dots_of(write).pop();
            if let Some(dot) = own.or_else(|| found.find(|it| !is_returned(it) && !is_known(it))) {
                pasts.insert((write.key.clone(), dot), past);
            }
        }
        let is_stale = |read: &&&OpRecord| {
            let seen = past_of(&pasts, read, &dots_of(read));
            let existing = past_of(&pasts, read, &stored[&read.asked]);
            let writes = all.iter().filter(|it| is_acknowledged(it) && it.key == read.key);
            let mut due = writes.filter(|it| it.finished < Some(read.started));
            due.any(|it| {
                !seen.contains(&it.versions[0].dot) && existing.contains(&it.versions[0].dot)
            })
        };
        let reads = all.iter().filter(|it| it.kind == OpKind::Get && it.outcome == Outcome::Ok);
        let expected = reads.filter(is_stale).count() as u32;
        let (released, shown) = (world.health().outcomes(), world.health().outcomes_by_history());
        assert_eq!(released.reads_lacking_stored_write, expected, "seed {seed}");
        assert_eq!(shown.reads.stale + shown.reads.missing - shown.reads_after_loss, expected);
        assert!(expected > 50 && shown.reads_after_loss > 0, "seed {seed}: {shown:?}");
        assert_counts(&world, &released, Instant::ZERO, &format!("seed {seed}"));
        let hidden = released.reads.current - shown.reads.current;
        assert_eq!(hidden > 10, seed == 1, "only last write wins hides many: {hidden}");
    }
}
