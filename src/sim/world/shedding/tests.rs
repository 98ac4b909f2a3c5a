use serde_json::{Value, json};

use crate::base::id::NodeId;
use crate::sim::op::Outcome;
use crate::sim::scenario::Scenario;
use crate::sim::world::World;
use crate::sim::world::health::tests::{at, shop_with};

fn traffic(at_ms: u64, rate: u64) -> Value {
    json!({ "at_ms": at_ms, "traffic": { "requests_per_second": rate } })
}

/// Returns the requests that were served and that failed between two times.
fn requests(world: &mut World, from_ms: u64, to_ms: u64) -> (u64, u64) {
    let [before, after] = [from_ms, to_ms].map(|ms| {
        world.run_to(at(ms), u64::MAX);
        let load = world.load();
        (load.reads.count() + load.writes.count(), load.refused + load.timed_out)
    });
    (after.0 - before.0, after.1 - before.1)
}

#[test]
fn a_burst_is_served_and_only_a_queue_that_stays_slow_refuses() {
    // Thirty reads take 300 ms. The queue is slow above 100 ms, and may stay so for 100 ms.
    let times = [1_000; 30].into_iter().chain([1_095, 1_105, 1_205, 1_215]);
    let script: Vec<Value> =
        times.map(|ms| json!({ "at_ms": ms, "get": { "key": "k" } })).collect();
    let config =
        json!({ "nodes": 1, "service_ms": 10, "replica_timeout_ms": 400, "load_shedding": true });
    let text = json!({ "version": 1, "config": config, "script": script, "until_ms": 3_000 });
    let mut world = World::from_scenario(&Scenario::from_json(&text.to_string()).unwrap());
    world.run_to_end();
    let refused = world.ops().iter().filter(|op| op.outcome != Outcome::Ok);
    assert_eq!(refused.map(|op| op.started).collect::<Vec<_>>(), [at(1_105), at(1_205)]);
}

#[test]
fn without_shedding_the_same_rush_collapses() {
    let [with, without] = [true, false].map(|is_on| {
        let mut world = shop_with(json!({ "load_shedding": is_on }), &[traffic(3_000, 560)]);
        let served = requests(&mut world, 10_000, 15_000).0;
        assert!(world.health().load().unwrap().overloaded_since_ms.is_some());
        served
    });
    assert!(with > 5 * 190 && without < with / 2, "{with} against {without}");
}

#[test]
fn a_slow_node_drops_expired_work_and_loses_its_shoppers() {
    let slow = json!({ "at_ms": 3_000, "slow": { "node": "E", "factor": 20 } });
    let mut world = shop_with(json!({}), &[slow]);
    let (served, failed) = requests(&mut world, 3_000, 63_000);
    assert!(failed * 100 < served, "{failed} of {served} failed");
    assert!(world.machine(NodeId(4)).inbox.len() < 40);
    assert_eq!(world.health().load().unwrap().overloaded_since_ms, None);
}

#[test]
fn the_traffic_follows_its_latest_command_without_a_new_workload() {
    let mut script: Vec<Value> = (0..100).map(|i| traffic(3_000 + i, 1 + i)).collect();
    script.extend([traffic(20_000, 0), traffic(30_000, 10)]);
    let mut world = shop_with(json!({}), &script);
    assert!((1_350..1_650).contains(&requests(&mut world, 5_000, 20_000).0));
    assert_eq!(requests(&mut world, 21_000, 30_000), (0, 0));
    // Refilling the carts would take 240 requests.
    assert!((60..140).contains(&requests(&mut world, 30_000, 40_000).0));
    assert_eq!(world.loads.all.len(), 1);
}

#[test]
fn traffic_restarts_a_shop_that_a_rate_of_zero_has_stopped() {
    let stop = json!({ "at_ms": 3_000, "shop": { "carts": 120, "requests_per_second": 0 } });
    let mut world = shop_with(json!({}), &[stop, traffic(5_000, 60)]);
    assert!((500..700).contains(&requests(&mut world, 5_000, 15_000).0));
}

#[test]
fn machines_are_as_busy_as_their_inputs_and_service_time_imply() {
    let mut world = shop_with(json!({}), &[traffic(3_000, 100)]);
    world.run_to(at(15_000), u64::MAX);
    let (delivered, mut asked, mut busy) = (world.counters().messages_delivered, 0, 0.0);
    for second in 15..35 {
        asked += requests(&mut world, second * 1_000, (second + 1) * 1_000).0;
        busy += world.health().load().unwrap().busy.iter().sum::<f64>();
    }
    let expected = (world.counters().messages_delivered - delivered + asked) as f64 * 0.008;
    assert!((busy / expected - 1.0).abs() < 0.03, "{busy} s of work, not {expected}");
}

#[test]
fn the_requests_after_a_crash_do_not_inherit_the_age_of_those_that_it_has_destroyed() {
    let get = |ms| json!({ "at_ms": ms, "get": { "key": "k" } });
    let mut script = Vec::from_iter([1_000; 5].into_iter().chain([5_000; 5]).map(get));
    script.push(json!({ "at_ms": 1_005, "crash": { "node": "A" } }));
    script.push(json!({ "at_ms": 4_000, "restart": { "node": "A" } }));
    let config = json!({ "nodes": 1, "service_ms": 10, "load_shedding": true });
    let text = json!({ "version": 1, "config": config, "script": script, "until_ms": 7_000 });
    let mut world = World::from_scenario(&Scenario::from_json(&text.to_string()).unwrap());
    world.run_to_end();
    let served = world.ops().iter().filter(|op| op.outcome == Outcome::Ok);
    assert_eq!(served.map(|op| op.started).collect::<Vec<_>>(), [at(5_000); 5]);
}

#[test]
fn the_requests_asked_for_are_the_traffic_although_failed_reads_send_no_write() {
    let mut world = shop_with(json!({}), &[traffic(3_000, 560)]);
    let (served, failed) = requests(&mut world, 3_000, 18_000);
    let load = world.health().load().unwrap();
    let [size] = load.sizes[..] else { panic!("{:?}", load.sizes) };
    assert_eq!(u64::from(size.served), served);
    assert!(served + failed < 15 * 500 && size.asked.abs_diff(15 * 560) < 300, "{size:?}");
    assert!((load.served_share - served as f64 / (15.0 * 560.0)).abs() < 0.05, "{load:?}");
}

#[test]
fn a_prefilled_shop_opens_without_a_failure_whatever_its_n_and_then_needs_service_time() {
    for n in [1, 3, 6, 9] {
        let mut world = shop_with(json!({ "n": n, "r": n / 2 + 1, "w": n / 2 + 1 }), &[]);
        let (served, failed) = requests(&mut world, 0, 1_000);
        assert!(served >= 240 && failed == 0, "N = {n}: {served}, {failed}");
        assert!((40..90).contains(&requests(&mut world, 1_000, 3_000).0), "N = {n}");
        assert_eq!(world.health().keys().count(), 120);
        assert!(world.health().load().unwrap().busy.iter().all(|&busy| busy > 0.0), "N = {n}");
    }
}
