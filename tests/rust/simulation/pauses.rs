//! Real nodes stand still now and then, as in a garbage collection. That is not a failure.

use std::rc::Rc;

use dynamo_playground::base::id::NodeId;
use dynamo_playground::base::time::Instant;
use dynamo_playground::{Profile, Scenario, World};

/// Whether A or B ever suspects C, which pauses under load for longer than the replica timeout.
fn is_suspected_during_a_pause(profile: Profile) -> bool {
    let scenario = r#"{ "version": 1, "config": { "nodes": 3 }, "until_ms": 3000, "script": [
        { "at_ms": 0, "workload": { "clients": 8, "keys": 50, "for_ms": 3000 } },
        { "at_ms": 1000, "pause": { "node": "C" } },
        { "at_ms": 1350, "resume": { "node": "C" } }
    ] }"#;
    let mut setup = Scenario::from_json(scenario).unwrap().setup();
    Rc::make_mut(&mut Rc::make_mut(&mut setup).config).profile = profile;
    let mut world = World::without_log(setup);
    (1..3000).any(|ms| {
        world.run_to(Instant::from_ms_f64(ms.into()), u64::MAX);
        [0, 1].iter().any(|&node| world.view(NodeId(node)).unwrap().suspects().count() > 0)
    })
}

#[test]
fn with_the_settings_of_a_real_ring_a_short_pause_causes_no_suspicion() {
    assert!(is_suspected_during_a_pause(Profile::Paper));
    assert!(!is_suspected_during_a_pause(Profile::Production));
}
