use serde_json::{Value, json};

use super::*;
use crate::api::EventKind;
use crate::base::id::NodeId;
use crate::base::rng::Rng;
use crate::protocol::config::Profile;
use crate::sim::actions::{RecentActions, describe};
use crate::sim::machine::MachineState;
use crate::sim::scenario::Scenario;
use crate::sim::swarm::draw;
use crate::sim::why::About;
use crate::sim::words;

const NAMES: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];

fn ms(ms: u64) -> Instant {
    Instant::from_ms_f64(ms as f64)
}

fn isolate(node: &str) -> Value {
    let others: Vec<_> = NAMES.into_iter().filter(|&other| other != node).collect();
    json!({ "cut": { "from": [node], "to": others } })
}

fn erase(node: &str) -> Value {
    json!({ "crash": { "node": node, "disk": "lose" } })
}

fn run(commands: &[(u64, Value)]) -> Timeline {
    let entry = |(at_ms, command): &(u64, Value)| {
        let mut entry = command.clone();
        entry["at_ms"] = json!(at_ms);
        entry
    };
    let script: Vec<_> = commands.iter().map(entry).collect();
    let json = json!({ "version": 1, "config": { "nodes": 8 }, "script": script, "until_ms": 100 });
    let mut timeline = Timeline::new(Scenario::from_json(&json.to_string()).unwrap());
    timeline.seek(ms(100));
    timeline
}

fn listed(timeline: &Timeline) -> Vec<String> {
    let line = |it: RunAction| {
        let to = it.to_ms.map_or(String::new(), |ms| ms.to_string());
        format!("{:?} {} {}-{to}", it.kind, it.nodes.concat(), it.from_ms)
    };
    actions(timeline, timeline.world().now()).into_iter().map(line).collect()
}

#[test]
fn reconnecting_leaves_a_dead_node_dead() {
    let mut timeline = run(&[
        (1, erase("E")),
        (2, isolate("A")),
        (3, isolate("H")),
        (4, json!({ "reconnect": { "nodes": ["A"] } })),
        (5, json!({ "reconnect": { "nodes": ["H"] } })),
    ]);
    assert_eq!(
        listed(&timeline),
        ["Erase E 1-", "Cut A 2-4", "Cut H 3-5", "Reconnect A 4-4", "Reconnect H 5-5"]
    );
    let (world, counters) = (timeline.world(), timeline.world().counters());
    assert_eq!((counters.crashes, counters.disks_lost, counters.restarts), (1, 1, 0));
    let told = world.log().since(0).map(|event| words::tell(world, event));
    let commands: Vec<_> =
        told.filter(|it| it.kind == EventKind::Fault).map(|it| it.text).collect();
    assert_eq!(commands[3..], ["A", "H"].map(|it| format!("Network partitions around {it} end.")));

    timeline.seek(ms(20_000));
    let why = timeline.why(&About::Belief { node: NodeId(0), whom: NodeId(4) });
    assert_eq!(why.sentences[0].text, "E crashed and lost its disk.");
}

#[test]
fn the_heal_and_crash_of_a_released_link_are_one_reconnection() {
    let healed = [(3, isolate("A")), (4, json!({ "heal": {} })), (4, erase("E"))];
    let after = |first: &[(u64, Value)]| listed(&run(&[first, &healed].concat()));
    assert_eq!(after(&[(1, erase("E"))]), ["Erase E 1-", "Cut A 3-4", "Reconnect  4-4"]);
    assert_eq!(
        after(&[(1, json!({ "crash": { "node": "E" } })), (2, erase("E"))]),
        ["Kill E 1-", "Erase E 2-2", "Cut A 3-4", "Reconnect  4-4"]
    );
    assert_eq!(after(&[]), ["Cut A 3-4", "Heal  4-4", "Erase E 4-"]);
}

#[test]
fn a_removal_ends_a_fault_and_an_action_says_whose_it_is() {
    let shop = json!({ "carts": 7, "requests_per_second": 9_997, "away": 0.25 });
    let mut timeline = run(&[(99, json!({ "shop": shop })), (1, erase("E"))]);
    timeline.command(r#"{ "leave": { "node": "E" } }"#).unwrap();
    let all = actions(&timeline, ms(101));
    assert_eq!(all.iter().map(|it| it.is_own).collect::<Vec<_>>(), [false, false, true]);
    assert_eq!((all[0].to_ms, all[0].removed_ms), (None, Some(all[2].from_ms)));
    assert_eq!(json!(all[1].shop), shop);
}

/// The model keeps each cut as two bit masks.
#[test]
fn cuts_and_dead_nodes_match_a_model_in_the_world_and_in_its_actions() {
    let names = |mask: u8| Vec::from_iter((0..8).filter(|i| mask >> i & 1 == 1).map(|i| NAMES[i]));
    let bit = |name: &String| 1 << NAMES.iter().position(|it| it == name).unwrap();
    let mask = |names: &[String]| names.iter().map(bit).sum::<u8>();
    for seed in 0..40 {
        let (mut timeline, mut rng) = (run(&[]), Rng::from_u64(seed));
        let (mut cuts, mut dead) = (Vec::<(u8, u8)>::new(), 0u8);
        for time in 101..130 {
            let (side, node) = ([1, 2, 3, 15, !1, !15][rng.index(6)], rng.index(3));
            let command = match rng.index(12) {
                0..4 => {
                    cuts.extend(Some((side, !side)).filter(|cut| !cuts.contains(cut)));
                    json!({ "cut": { "from": names(side), "to": names(!side) } })
                }
                4..7 => {
                    cuts.retain(|&(from, to)| from != side && to != side);
                    let mut nodes = names(side);
                    rng.shuffle(&mut nodes);
                    json!({ "reconnect": { "nodes": nodes } })
                }
                7 => {
                    cuts.clear();
                    json!({ "reconnect": {} })
                }
                8 => {
                    (cuts, dead) = (Vec::new(), 0);
                    json!({ "heal": {} })
                }
                9 => {
                    dead &= !(1 << node);
                    json!({ "restart": { "node": NAMES[node] } })
                }
                _ => {
                    dead |= 1 << node;
                    erase(NAMES[node])
                }
            };
            timeline.seek(ms(time));
            timeline.command(&command.to_string()).unwrap();

            let world = timeline.world();
            let bits = |nodes: &mut dyn Iterator<Item = NodeId>| nodes.map(|it| 1u8 << it.0).sum();
            let real = world.cuts().iter().map(|cut| (bits(&mut cut.from()), bits(&mut cut.to())));
            assert_eq!(real.collect::<Vec<_>>(), cuts, "seed {seed}");
            let is_dead = |&node: &NodeId| world.machine_state(node) == MachineState::Crashed;
            assert_eq!(bits(&mut world.nodes().filter(is_dead)), dead, "seed {seed}");

            let all = actions(&timeline, world.now());
            let lasting = |kind| all.iter().filter(move |it| it.kind == kind && it.to_ms.is_none());
            let reported = lasting(ActionKind::Cut).map(|it| (mask(&it.nodes), mask(&it.others)));
            assert_eq!(reported.collect::<Vec<_>>(), cuts, "seed {seed}");
            assert_eq!(lasting(ActionKind::Erase).map(|it| mask(&it.nodes)).sum::<u8>(), dead);
            let crashes = all.iter().filter(|it| it.kind == ActionKind::Erase).count();
            assert_eq!(crashes as u64, world.counters().crashes, "seed {seed}");
        }
    }
}

#[test]
fn a_removal_ends_an_incident_for_good_although_the_node_joins_again() {
    let timeline = run(&[
        (1, erase("E")),
        (10, json!({ "leave": { "node": "E" } })),
        (30, isolate("A")),
        (40, json!({ "reconnect": {} })),
        (60, json!({ "join": { "name": "E", "via": "A" } })),
    ]);
    let periods = incidents(&timeline, ms(100)).into_iter().map(|it| (it.from_ms, it.to_ms));
    assert!(periods.eq([(1.0, Some(10.0)), (30.0, Some(40.0)), (60.0, Some(60.0))]));
}

#[test]
fn the_counts_begin_with_the_first_incident_of_their_recovery_in_hostile_runs() {
    let (mut latest, mut joined) = (0, 0);
    for seed in (0..12).chain([37]) {
        let scenario = Scenario::from_json(&draw::json(Profile::Paper, seed)).unwrap();
        let mut timeline = Timeline::new(scenario);
        timeline.monitor_health();
        for second in (2..=26).step_by(4) {
            timeline.seek(ms(1_000 * second));
            let health = timeline.world().health();
            let all = incidents(&timeline, timeline.world().now());
            let starts = Vec::from_iter(all.iter().map(|incident| incident.from_ms));
            let from_ms = health.outcomes_of_incident().from_ms;
            assert!(
                starts.contains(&from_ms) || starts.is_empty() && from_ms == 0.0,
                "seed {seed}"
            );
            assert!(health.recovery().is_none_or(|it| it.began_ms >= from_ms), "seed {seed}");
            let Some(&last_ms) = starts.last() else { continue };
            // A later incident joins only a recovery that has not ended.
            let has_lasted = |ended_ms: Option<f64>| ended_ms.is_none_or(|it| it >= last_ms);
            let may_have_joined = health.recovery().is_some_and(|it| has_lasted(it.ended_ms));
            assert!(from_ms == last_ms || may_have_joined, "seed {seed}: {starts:?}");
            latest += u32::from(from_ms == last_ms);
            joined += u32::from(from_ms < last_ms);
        }
    }
    assert!(latest > 10 && joined > 0, "{latest}, {joined}");
}

/// The oracle interprets the whole script again after each step.
#[test]
fn a_few_recent_actions_tell_when_an_incident_begins() {
    let mut begun = 0;
    for seed in 0..40 {
        let (mut rng, mut at_ms) = (Rng::from_u64(seed), 0.0);
        let shop = |rate| json!({ "shop": { "carts": 1, "requests_per_second": rate } });
        let script = Vec::from_iter((0..300).map(|step| {
            let (node, rate) = (NAMES[rng.index(2)], [0, 30, 30, 70][rng.index(4)]);
            let mut entry = match rng.index(15) {
                _ if step % 100 == 0 => shop(rate),
                0 => erase(node),
                1 => json!({ "crash": { "node": node } }),
                2 => isolate(node),
                3 => json!({ "clog": { "from": [node], "to": ["H"], "for_ms": 10 } }),
                4 => json!({ "leave": { "node": node } }),
                5 => json!({ "join": { "name": node, "via": "H" } }),
                6 | 7 => json!({ "traffic": { "requests_per_second": rate } }),
                8 | 9 => json!({ "restart": { "node": node } }),
                10 => json!({ "reconnect": {} }),
                _ => json!({ "heal": {} }),
            };
            at_ms += [0.0, 0.5, 5.0, 5.0][rng.index(4)];
            entry["at_ms"] = json!(at_ms);
            entry
        }));
        let json =
            json!({ "version": 1, "config": { "nodes": 8 }, "script": script, "until_ms": 9_000 });
        let setup = Scenario::from_json(&json.to_string()).unwrap().setup();
        let mut recent = RecentActions::default();
        for steps in (1..=script.len()).filter(|_| rng.index(4) > 0) {
            recent.advance(&setup, steps);
            let now_ms = setup.script[steps - 1].at.as_ms_f64();
            let begins =
                |all: &[_]| incidents::of(all).last().is_some_and(|it| it.from_ms == now_ms);
            let few = recent.describe(&setup, &|_, _| false);
            let all = describe(&setup, steps, &|_, _| false, &|_| false);
            assert_eq!(begins(&few), begins(&all), "seed {seed}, step {steps}");
            assert!(few.len() < 30, "seed {seed}: {}", few.len());
            begun += u32::from(begins(&all));
        }
    }
    assert!(begun > 500, "{begun}");
}
