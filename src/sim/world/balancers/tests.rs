use serde_json::{Value, json};

use crate::api::outcomes::Outcomes;
use crate::base::rng::Rng;
use crate::sim::op::{OpKind, OpRecord};
use crate::sim::scenario::Scenario;
use crate::sim::world::World;
use crate::sim::world::health::tests::at;

const CARTS: usize = 120;
const EAST: u16 = 0b1001_0010_0100;
const FAULT_MS: u64 = 3_000;

fn names(mask: u16) -> Vec<String> {
    (0..12).filter(|i| mask >> i & 1 == 1).map(|i| char::from(b'A' + i).into()).collect()
}

fn cut_off(mask: u16) -> Value {
    json!({ "cut": { "from": names(mask), "to": names(!mask) } })
}

fn kills(mask: u16) -> Vec<Value> {
    names(mask).iter().map(|node| json!({ "crash": { "node": node } })).collect()
}

/// Twelve nodes that take turns among three zones, with 200 visits a second.
fn shop(mut config: Value, away: f64, faults: &[Value]) -> World {
    let node =
        |(i, name)| json!({ "name": name, "zone": format!("{}", i % 3), "tokens": [30 * i] });
    config["nodes"] = (0..12).zip(names(!0)).map(node).collect();
    config["hash_space"] = json!([0, 359]);
    config["versioning"] = json!("dotted");
    config["network"] = json!({ "between_zones_ms": 15 });
    let mut script = faults.to_vec();
    script.iter_mut().for_each(|entry| entry["at_ms"] = FAULT_MS.into());
    let shop = json!({ "carts": CARTS, "requests_per_second": 300, "away": away });
    script.push(json!({ "at_ms": 0, "shop": shop }));
    let text = json!({ "version": 1, "config": config, "script": script, "until_ms": 60_000 });
    World::from_scenario(&Scenario::from_json(&text.to_string()).unwrap())
}

/// Counts ten seconds, from twelve seconds after the faults.
fn settled(mut world: World) -> Outcomes {
    world.run_to(at(FAULT_MS + 12_000), u64::MAX);
    world.monitor_health();
    world.run_to(at(FAULT_MS + 22_000), u64::MAX);
    world.health().outcomes()
}

/// Returns the requests of the five seconds after the faults.
fn requests(mut world: World) -> Vec<OpRecord> {
    world.seen.load.is_pinned = true;
    world.run_to(at(FAULT_MS + 5_000), u64::MAX);
    world.load().newest().filter(|op| op.started > at(FAULT_MS)).cloned().collect()
}

fn home_of(op: &OpRecord) -> u32 {
    String::from_utf8_lossy(&op.key.bytes()[5..]).parse::<u32>().unwrap() % 3
}

/// The share of changes that cannot reach `need` of a cart's `n` replicas, by MD5 and arithmetic.
fn expected_failures(n: u64, need: usize, away: f64, dead: u16, cut_zone: Option<usize>) -> f64 {
    let is_up = |node: usize| dead >> node & 1 == 0;
    let has_node = |zone: usize| (zone..12).step_by(3).any(is_up);
    let of_cart = |cart: usize| {
        let hash = u128::from_be_bytes(md5::compute(format!("cart-{cart}")).0);
        // A given token lies 1/1024 of the ring past its number.
        let first = (hash.wrapping_sub(u128::MAX / 1_024) / (u128::MAX / 12)) as u64 + 1;
        let fails = |zone: usize| {
            let replicas = (first..first + n).map(|node| node as usize % 12);
            let is_near = |node: usize| (cut_zone == Some(node % 3)) == (cut_zone == Some(zone));
            f64::from(replicas.filter(|&node| is_up(node) && is_near(node)).count() < need)
        };
        let home = cart % 3;
        let others: Vec<f64> = (0..3).filter(|&it| it != home && has_node(it)).map(fails).collect();
        let away = if has_node(home) { away } else { 1.0 };
        (1.0 - away) * fails(home) + away * others.iter().sum::<f64>() / others.len() as f64
    };
    (0..CARTS).map(of_cart).sum::<f64>() / CARTS as f64
}

#[test]
fn strict_designs_fail_the_changes_that_their_preference_lists_predict() {
    let drawn = (0..4).map(|seed| {
        let mut rng = Rng::from_u64(seed);
        let dead = (0..=seed % 3).fold(0, |dead, _| dead | 1 << rng.index(12));
        (dead, (seed > 0).then(|| rng.index(3)), [0.0, 0.1, 0.5, 1.0][seed as usize])
    });
    let named = [(0b11_0000, None, 0.1), (EAST, None, 0.1), (0, Some(2), 0.1)];
    for (dead, cut_zone, away) in named.into_iter().chain(drawn) {
        let mut faults = kills(dead);
        faults.extend(cut_zone.map(|zone| cut_off(EAST >> (2 - zone))));
        for (n, r, w) in [(3, 2, 2), (1, 1, 1), (3, 1, 3)] {
            let config = json!({ "n": n, "r": r, "w": w, "quorum": "strict" });
            let changes = settled(shop(config, away, &faults)).changes;
            let all = f64::from(changes.failed + changes.acknowledged);
            assert!((900.0..1_100.0).contains(&all), "half of 2,000 visits are changes: {all}");
            let found = f64::from(changes.failed) / all;
            let expected = expected_failures(n, w, away, dead, cut_zone);
            let error = libm::sqrt((expected * (1.0 - expected)).abs() / all);
            assert!(
                (found - expected).abs() <= 3.5 * error + 1e-9,
                "{found} for {expected}: N {n}, W {w}, dead {dead:b}, cut {cut_zone:?}"
            );
        }
    }
}

#[test]
fn a_sloppy_quorum_serves_a_zone_that_is_cut_off() {
    let Outcomes { changes, reads, .. } = settled(shop(json!({}), 0.1, &[cut_off(EAST)]));
    assert!(changes.failed * 100 <= changes.acknowledged && reads.stale > 0, "{changes:?}");
}

#[test]
fn a_visit_uses_one_node_which_is_in_its_home_zone_unless_it_is_away() {
    for coordination in ["server", "client"] {
        let all = requests(shop(json!({ "coordination": coordination }), 0.2, &[cut_off(EAST)]));
        let (reads, writes): (Vec<_>, Vec<_>) = all.iter().partition(|op| op.kind == OpKind::Get);
        let away = reads.iter().filter(|op| op.via.unwrap().0 % 3 != home_of(op)).count();
        assert!((0.16..0.24).contains(&(away as f64 / reads.len() as f64)), "{away}");
        for write in writes.iter().filter(|op| op.started > at(FAULT_MS + 1_100)) {
            let is_its_read =
                |op: &&&OpRecord| op.key == write.key && op.finished == Some(write.started);
            assert!(reads.iter().filter(is_its_read).any(|read| read.via == write.via));
        }
    }
}

#[test]
fn a_load_balancer_avoids_dead_and_isolated_nodes() {
    let used = |faults: &[Value]| {
        let reads = requests(shop(json!({}), 0.0, faults)).into_iter();
        reads.filter(|op| op.kind == OpKind::Get).fold(0, |used, op| used | 1 << op.via.unwrap().0)
    };
    assert_eq!(names(!used(&[&kills(0b1)[..], &[cut_off(0b1_0000)]].concat())), ["A", "E"]);
    assert_eq!(names(!used(&kills(EAST))), names(EAST));
}

#[test]
fn every_design_gets_the_same_visits() {
    let visits = |config| {
        let reads = requests(shop(config, 0.1, &[cut_off(EAST)])).into_iter();
        let reads = reads.filter(|op| op.kind == OpKind::Get);
        reads.map(|op| (op.started, op.key, op.via)).collect::<Vec<_>>()
    };
    assert!(visits(json!({})) == visits(json!({ "n": 1, "quorum": "strict" })));
}

#[test]
fn shoppers_keep_their_homes_when_traffic_restarts_a_stopped_shop() {
    let stop = json!({ "shop": { "carts": CARTS, "requests_per_second": 0, "away": 0 } });
    let restart = json!({ "traffic": { "requests_per_second": 30 } });
    let nodes =
        Vec::from_iter((0..3).map(|i| json!({ "name": names(1 << i)[0], "zone": i.to_string() })));
    let script = [(0, stop), (FAULT_MS, restart)].map(|(at_ms, mut entry)| {
        entry["at_ms"] = at_ms.into();
        entry
    });
    let text =
        json!({ "version": 1, "config": { "nodes": nodes }, "script": script, "until_ms": 9_000 });
    let all = requests(World::from_scenario(&Scenario::from_json(&text.to_string()).unwrap()));
    assert!(all.len() > 100 && all.iter().all(|op| op.via.unwrap().0 == home_of(op)));
}
