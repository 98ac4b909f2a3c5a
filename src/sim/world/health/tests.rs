//! Checks the ring's health against a plain recount, in runs with random settings and faults.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::api::health::{HealthStatus, KeyState};
use crate::base::blob::Key;
use crate::base::time::{Instant, Span};
use crate::data::version::Version;
use crate::protocol::config::Profile;
use crate::protocol::message::{Input, Message};
use crate::sim::scenario::Scenario;
use crate::sim::swarm::draw;
use crate::sim::timeline::Timeline;
use crate::sim::world::World;

pub fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("HOSTILE_SEEDS").ok().and_then(|text| text.parse().ok()).unwrap_or(40)
}

pub fn at(ms: u64) -> Instant {
    Instant::ZERO + Span::from_ms(ms)
}

fn monitored(scenario: &Value) -> World {
    let scenario = Scenario::from_json(&scenario.to_string()).expect("the scenario is valid");
    let mut world = World::without_log(scenario.setup());
    world.monitor_health();
    world
}

/// Returns a seed's scenario with shoppers, and in every fourth without hinted handoff.
pub fn drawn(seed: u64) -> Value {
    let mut scenario: Value =
        serde_json::from_str(&draw::json(Profile::Paper, seed)).expect("it is JSON");
    scenario["config"]["hinted_handoff"] = (seed % 4 != 3).into();
    let script = scenario["script"].as_array_mut().expect("it has a script");
    script.push(json!({ "at_ms": 0, "shop": { "carts": 20, "requests_per_second": 20 } }));
    script.push(json!({ "at_ms": 24_000, "shop": { "carts": 20, "requests_per_second": 0 } }));
    scenario
}

/// Returns the key's state from what the nodes hold in memory, or on disk if they have crashed.
fn recount(world: &World, key: &Key, writes: &[&Version]) -> KeyState {
    let holds = |node, write: &Version, with_hints: bool| {
        let replicas = world.replicas(node).into_iter();
        let hints = world.hints(node).into_iter().map(|(_, key, record)| (key, record));
        let mut all = replicas.chain(hints.filter(|_| with_hints));
        all.any(|(other, record)| other == key && record.survives(write))
    };
    let has = |node, with_hints| {
        world.machine(node).is_up() && writes.iter().all(|write| holds(node, write, with_hints))
    };
    let running = || world.nodes().filter(|&node| world.machine(node).is_up());
    let replicas = world.ring().homes(world.ring().partition_of(key.position()));
    let n = world.setup().config.n;
    if writes.iter().any(|write| !world.nodes().any(|node| holds(node, write, true))) {
        KeyState::Lost
    } else if writes.iter().any(|write| !running().any(|node| holds(node, write, true))) {
        KeyState::Offline
    } else if replicas.iter().filter(|&&node| has(node, false)).count() >= n {
        KeyState::Replicated
    } else if running().filter(|&node| has(node, true)).count() >= n {
        KeyState::Hinted
    } else {
        KeyState::UnderReplicated
    }
}

/// Returns whether a write of the key is in the network, or a node's disk lags its memory.
fn is_in_flight(world: &World, key: &Key) -> bool {
    let queued = world.machines.iter().flat_map(|machine| &machine.inbox);
    let queued = queued.filter_map(|waiting| match &waiting.input {
        Input::Receive { message, .. } => Some(message),
        _ => None,
    });
    let mut messages = world.in_flight().map(|envelope| &envelope.message).chain(queued);
    messages.any(|message| matches!(message, Message::Store { key: other, .. } if other == key))
        || world.nodes().any(|node| {
            let in_memory = world.replicas(node).iter().filter(|it| it.0 == key).count()
                + world.hints(node).iter().filter(|it| it.1 == key).count();
            world.machine(node).disk.copies_of(key).count() > in_memory
        })
}

#[test]
fn the_states_equal_a_recount_and_a_healthy_ring_lacks_no_replica() {
    let mut seen = BTreeSet::new();
    for seed in seeds() {
        let mut world = monitored(&drawn(seed));
        for ms in (0..40_000).step_by(1_237) {
            world.run_to(at(ms), u64::MAX);
            let assessment = world.health();
            let status = assessment.health.status;
            let mut counts = crate::api::health::KeyCounts::default();
            assessment.keys().for_each(|(_, state)| counts.add(state));
            assert_eq!(assessment.health.keys, counts, "seed {seed} at {ms}");
            assert_eq!(world.ring_health(), assessment.health, "seed {seed} at {ms}");
            for (key, state) in assessment.keys() {
                let is_settled = matches!(state, KeyState::Replicated | KeyState::Lost);
                assert!(is_settled || status != HealthStatus::Healthy, "seed {seed} at {ms}");
                if !is_in_flight(&world, key) {
                    let owed = world.seen.oracle.owed().of_key(key);
                    let writes: Vec<_> = owed.iter().map(|write| &write.version).collect();
                    assert_eq!(
                        state,
                        recount(&world, key, &writes),
                        "seed {seed} at {ms}: {key:?}"
                    );
                    seen.insert(format!("{state:?}"));
                }
            }
            let is_down = world.truth().joined().any(|it| !world.machine(it.node).is_up());
            assert!(!is_down || status == HealthStatus::Degraded, "seed {seed} at {ms}");
            seen.insert(format!("{status:?}"));
        }
    }
    assert_eq!(seen.len(), 5 + 3, "every state and status occurs: {seen:?}");
}

#[test]
fn a_recovery_ends_and_what_nothing_repairs_stays() {
    let mut stuck = 0;
    for seed in seeds() {
        let mut scenario = drawn(seed);
        scenario["config"]["network"]["loss"] = 0.into();
        scenario["config"]["suspect_phi"] = Value::Null;
        let script = scenario["script"].as_array_mut().expect("it has a script");
        script.retain(|entry| entry["at_ms"].as_f64() <= Some(draw::FAULTS_UNTIL_MS as f64));
        let mut world = monitored(&scenario);
        world.run_to(at(draw::FAULTS_UNTIL_MS + 5_000), u64::MAX);
        let early = world.health().health;
        let is_stuck = early.outstanding.need_handoff + early.outstanding.need_anti_entropy > 0;
        let mut later = (60..300).step_by(10).map(|second| {
            world.run_to(at(second * 1_000), u64::MAX);
            world.health().health.status
        });
        let end = later.find(|&status| status != HealthStatus::Recovering);
        assert!(end.is_some(), "seed {seed}: {:?}", world.health().health);
        assert!(!is_stuck || end == Some(HealthStatus::Degraded), "seed {seed}: {early:?}");
        stuck += u32::from(is_stuck);
    }
    assert!(stuck > 0);
}

#[test]
fn without_a_fault_the_ring_is_healthy_after_every_event() {
    for seed in seeds() {
        let mut scenario = drawn(seed);
        scenario["config"]["network"] = json!({ "latency_ms": [1, 20], "duplicate": 0.1 });
        scenario["config"]["suspect_phi"] = Value::Null;
        scenario["config"]["queue_max"] = Value::Null;
        // A replica that is slower than this timeout is replaced, and that is a fault.
        scenario["config"]["replica_timeout_ms"] = 900.into();
        let script = scenario["script"].as_array_mut().expect("it has a script");
        script.retain(|entry| {
            ["put", "get", "delete", "shop"].iter().any(|it| entry[it] != Value::Null)
        });
        let mut world = monitored(&scenario);
        while !world.run_to(at(20_000), 3) {
            let health = world.health().health;
            assert_eq!(
                health.status,
                HealthStatus::Healthy,
                "seed {seed}, {}: {health:?}",
                world.now()
            );
        }
        assert_eq!(world.health().recovery(), None, "seed {seed}");
    }
}

#[test]
fn monitoring_changes_no_digest_and_queries_change_no_history() {
    for seed in seeds().step_by(4) {
        let scenario =
            Scenario::from_json(&drawn(seed).to_string()).expect("the scenario is valid");
        let [mut plain, mut straight, mut rewound] =
            [(); 3].map(|()| Timeline::new(scenario.clone()));
        straight.monitor_health();
        rewound.monitor_health();
        for ms in [7_050, 20_000, 3_333, 12_000, 26_000, 25_000] {
            while !rewound.approach(at(ms), 97) {}
            rewound.world().health();
        }
        let [_, straight, rewound] = [&mut plain, &mut straight, &mut rewound].map(|timeline| {
            timeline.seek(at(40_000));
            let recovery = timeline.world().health().recovery().cloned();
            let series = timeline.health_series().between(at(0), at(39_000), 100);
            (timeline.world().digest(), recovery, series)
        });
        assert_eq!(straight, rewound, "seed {seed}");
        assert_eq!(straight.0, plain.world().digest(), "seed {seed}");
    }
}

/// Returns a shop on six nodes, with further settings and script entries.
fn shop(settings: Value, entries: &[Value]) -> World {
    let mut config = json!({ "nodes": 6, "versioning": "dotted" });
    for (name, value) in settings.as_object().expect("an object") {
        config[name] = value.clone();
    }
    let shop = json!({ "at_ms": 0, "shop": { "carts": 40, "requests_per_second": 30 } });
    let script = [&[shop], entries].concat();
    monitored(&json!({ "version": 1, "config": config, "script": script, "until_ms": 120_000 }))
}

fn outage(disk: &str) -> [Value; 2] {
    [
        json!({ "at_ms": 2_000, "crash": { "node": "C", "disk": disk } }),
        json!({ "at_ms": 6_000, "restart": { "node": "C" } }),
    ]
}

#[test]
fn a_key_is_not_replicated_before_the_write_that_restores_it_has_arrived() {
    let mut world = shop(json!({ "network": { "latency_ms": [1, 45] } }), &outage("lose"));
    world.run_to(at(6_000), u64::MAX);
    while !world.run_to(at(12_000), 1) {
        let c = world.nodes().nth(2).expect("C exists");
        for (key, state) in world.health().keys() {
            let is_replica = world.ring().is_home(world.ring().partition_of(key.position()), c);
            let is_stored = world.replicas(c).iter().any(|it| it.0 == key);
            assert!(!is_replica || is_stored || state != KeyState::Replicated, "{key:?}");
        }
    }
}

#[test]
fn a_recovery_counts_its_hints_and_credits_each_key_to_one_mechanism() {
    for disk in ["keep", "lose"] {
        let stop = json!({ "at_ms": 5_000, "shop": { "carts": 40, "requests_per_second": 0 } });
        let mut world = shop(json!({}), &[&outage(disk)[..], &[stop]].concat());
        world.run_to(at(5_999), u64::MAX);
        let keys = world.health().health.keys;
        assert_eq!(keys.replicated + keys.hinted + keys.under_replicated, 40);
        world.run_to(at(100_000), u64::MAX);
        let recovery = world.health().recovery().cloned().expect("there was one");
        assert_eq!((recovery.began_ms, recovery.recovery_ms), (2_000.0, Some(6_000.0)));
        assert!(recovery.ended_ms > Some(6_000.0));
        assert_eq!(recovery.hints_delivered, world.counters().hints_delivered);
        let restored = recovery.restored;
        let unwritten = if disk == "keep" { restored.restart } else { restored.anti_entropy };
        assert_eq!(restored.handoff + unwritten, keys.hinted + keys.under_replicated, "{disk}");
        assert!(restored.handoff > 0 && unwritten >= keys.under_replicated, "{restored:?}");
    }
}

/// The oracle compares the disk of the stopped node with what it stores in the end.
#[test]
fn the_keys_that_need_repair_are_those_that_change_on_the_replica_without_a_hint() {
    let variants =
        [json!({}), json!({ "quorum": "primaries" }), json!({ "hinted_handoff": false })];
    for (settings, disk) in variants.iter().flat_map(|it| [(it, "keep"), (it, "lose")]) {
        let stop = json!({ "at_ms": 4_000, "shop": { "carts": 40, "requests_per_second": 0 } });
        let mut world = shop(settings.clone(), &[&outage(disk)[..], &[stop]].concat());
        world.run_to(at(5_999), u64::MAX);
        let (before, c) = (world.clone(), world.nodes().nth(2).expect("C exists"));
        world.run_to(at(100_000), u64::MAX);
        let (kept, changed): (Vec<_>, Vec<_>) =
            world.replicas(c).into_iter().partition(|it| before.replicas(c).contains(it));
        let hints = Vec::from_iter(before.nodes().flat_map(|node| before.hints(node)));
        let is_hinted =
            |key| settings["hinted_handoff"] != false && hints.iter().any(|it| it.1 == key);
        let copied = changed.iter().filter(|it| !is_hinted(it.0)).count() as u32;
        let [promised, found] = [&before, &world].map(|it| it.health().recovery().unwrap().repairs);
        assert_eq!(
            (promised.waiting, promised.intact, found.done, found.waiting),
            (copied, kept.len() as u32, copied, 0),
            "{settings} {disk}"
        );
        assert_eq!(copied == 0, disk == "keep" && *settings == variants[0]);
    }
}

#[test]
fn a_loss_is_remembered_after_last_write_wins_has_overwritten_it() {
    let crash = |node| json!({ "at_ms": 2_000, "crash": { "node": node, "disk": "lose" } });
    let entries =
        [crash("A"), crash("B"), crash("C"), crash("D"), json!({ "at_ms": 2_001, "heal": {} })];
    let mut world = shop(json!({ "versioning": "last-write-wins" }), &entries);
    world.run_to(at(2_000), u64::MAX);
    let lost = world.health().health.keys.lost as usize;
    world.run_to(at(100_000), u64::MAX);
    let assessment = world.health();
    assert!(lost > 0);
    assert_eq!((assessment.health.keys.lost, assessment.losses().destroyed().count()), (0, lost));
}

#[test]
fn only_acknowledged_writes_that_nobody_had_read_count_as_discarded() {
    let put =
        |ms, value, via| json!({ "at_ms": ms, "put": { "key": "k", "value": value, "via": via } });
    let entries = [
        json!({ "at_ms": 0, "shop": { "carts": 1, "requests_per_second": 0 } }),
        json!({ "at_ms": 100, "cut": { "from": ["A", "B", "C"], "to": ["D", "E", "F"] } }),
        put(20_000, "milk", "A"),
        put(21_000, "eggs", "D"),
        json!({ "at_ms": 25_000, "heal": {} }),
    ];
    for (versioning, expected) in [("last-write-wins", &["milk"][..]), ("dotted", &[])] {
        let mut world = shop(json!({ "versioning": versioning }), &entries);
        world.run_to(at(60_000), u64::MAX);
        let assessment = world.health();
        let values = assessment.losses().discarded().map(|(_, write, _)| &write.content.value[..]);
        assert!(values.eq(expected.iter().map(|it| it.as_bytes())), "{versioning}");
        assert_eq!(world.health().health.discarded, expected.len() as u64);
    }
}

#[test]
fn a_scenario_can_expect_a_status() {
    let expect = |ms, status| json!({ "at_ms": ms, "expect": { "status": status } });
    let [crash, restart] = outage("keep");
    let entries = [
        expect(1_999, "healthy"),
        crash,
        expect(2_000, "degraded"),
        restart,
        expect(6_000, "recovering"),
        expect(6_000, "healthy"),
        expect(20_000, "healthy"),
    ];
    let mut world = shop(json!({}), &entries);
    world.run_to(at(20_000), u64::MAX);
    let met: Vec<bool> = world.expects().iter().map(|expected| expected.ok).collect();
    assert_eq!(met, [true, true, true, false, true]);
    assert!(world.expects()[3].why.starts_with("the ring is recovering ("));
}

#[test]
fn a_full_replica_or_too_few_members_degrade_the_ring() {
    let full = json!({ "at_ms": 2_000, "disk": { "node": "C", "is": "full" } });
    let mut world = shop(json!({}), &[full]);
    world.run_to(at(10_000), u64::MAX);
    let health = world.health().health;
    assert_eq!(
        (health.status, health.outstanding.full),
        (HealthStatus::Degraded, vec!["C".into()])
    );

    let mut world =
        shop(json!({ "nodes": 3 }), &[json!({ "at_ms": 2_000, "leave": { "node": "C" } })]);
    world.run_to(at(30_000), u64::MAX);
    let health = world.health().health;
    assert_eq!((health.status, health.outstanding.missing_members), (HealthStatus::Degraded, 1));
    assert_eq!(health.keys.under_replicated, 40);
}

/// Returns the page's shop, monitored, with other settings and further commands.
pub(in crate::sim::world) fn shop_with(settings: Value, commands: &[Value]) -> World {
    let text = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/www/content/shop.json"));
    let mut shop: Value = serde_json::from_str(text).unwrap();
    shop["config"].as_object_mut().unwrap().extend(settings.as_object().unwrap().clone());
    shop["script"].as_array_mut().unwrap().extend_from_slice(commands);
    let mut world = World::from_scenario(&Scenario::from_json(&shop.to_string()).unwrap());
    world.monitor_health();
    world
}
