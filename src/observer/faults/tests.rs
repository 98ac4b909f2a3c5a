use super::health::Checked;
use super::members::State;
use super::*;
use crate::api::check::RingCheck;
use crate::api::health::HealthStatus;
use crate::base::id::NodeId;
use crate::outcomes::saved::Change;

/// One letter for each of A, B, C and so on: up, killed, being erased (w), erased, silent, or no
/// member. A `|` separates the sides of a partition.
fn members(states: &str) -> Members {
    let letters = states.chars().filter(|&it| it != '|');
    let member = |(id, letter): (u32, char)| Member {
        id,
        name: char::from(b'A' + id as u8).into(),
        state: match letter {
            'u' => State::Up,
            's' => State::NotReported,
            _ => State::Killed,
        },
        incarnation: (letter != 's').then_some(0.0),
        is_polled: true,
        is_silent: letter == 's',
        is_erasing: letter == 'w',
        is_erased: letter == 'e',
        ..Member::default()
    };
    let all = (0..).zip(letters).filter(|it| it.1 != '-').map(member).collect();
    let ids = 0..states.len() as u32;
    let sides = |at: usize| [ids.clone().take(at).collect(), ids.clone().skip(at).collect()];
    Members::new(all, states.find('|').map(sides))
}

/// Observes each state in turn, a second apart.
fn after(course: &str) -> Faults {
    let mut faults = Faults::default();
    for (second, states) in (1..).zip(course.split(' ')) {
        let (mut ring, now) = (members(states), f64::from(1_000 * second));
        ring.all.iter_mut().for_each(|member| member.reported_ms = now);
        faults.on_members(ring, true, now);
    }
    faults
}

/// Returns the latest incident's seconds and causes.
fn incident_after(course: &str) -> String {
    let Some(it) = after(course).history.incidents.pop() else { return String::new() };
    let to = it.to_ms.map_or(String::new(), |ms| (ms / 1e3).to_string());
    let causes = it.causes.iter().map(|it| format!(" {:?}{}", it.kind, it.nodes.concat()));
    format!("{}-{to}{}", it.from_ms / 1e3, String::from_iter(causes))
}

#[test]
fn a_kill_during_a_partition_belongs_to_its_incident_and_a_later_one_does_not() {
    assert_eq!(incident_after("uuu"), "");
    assert_eq!(incident_after("uuu u|uu u|ku uku"), "2- CutA KillB");
    assert_eq!(incident_after("uuu u|uu u|ku uku uuu"), "2-5 CutA KillB");
    assert_eq!(incident_after("uuu u|uu u|ku uku uuu uuk"), "6- KillC");
}

#[test]
fn a_partition_is_another_one_only_if_a_node_changes_sides() {
    assert_eq!(incident_after("uuu u|uu u|uuu"), "2- CutA JoinD");
    assert_eq!(incident_after("uuu u|uu uu|u"), "3- CutAB");
}

#[test]
fn silence_neither_begins_nor_ends_a_fault_and_a_removal_ends_one() {
    assert_eq!(incident_after("ksu suu"), "1- KillA");
    assert_eq!(incident_after("ksu suu euu suu euu"), "1- KillA EraseA");
    assert_eq!(incident_after("ksu suu euu suu euu -uu"), "1-6 KillA EraseA LeaveA");
    assert_eq!(incident_after("ksu -uu -uuu"), "3-3 JoinD");
}

#[test]
fn the_report_and_not_the_time_tells_an_erase_from_a_kill_and_an_erase() {
    assert_eq!(incident_after("uuu wuu wuu wuu wuu euu"), "2- EraseA");
    assert_eq!(incident_after("uuu kuu euu"), "2- KillA EraseA");
    assert_eq!(incident_after("uuu kuu wuu euu wuu euu"), "2- KillA EraseA");
    assert_eq!(incident_after("uuu wuu kuu"), "2- KillA");
}

#[test]
fn faults_lost_disks_joins_and_departures_are_dated() {
    let faults = after("uuu euu uuu uuuu uuuu u-uu u-uu");
    let FaultHistory { fault_ms, former_members_ms, departure, .. } = &faults.history;
    assert_eq!([*fault_ms, faults.disk_lost_ms, *former_members_ms], [3e3, 2e3, 5e3]);
    assert_eq!(departure.as_ref().map(|it| (&*it.node, it.at)), Some(("B", 6e3)));
    assert_eq!(Vec::from_iter(faults.members.all.iter().map(|it| it.joined_ms)), [0.0, 0.0, 4e3]);
}

#[test]
fn old_actions_are_dropped_unless_they_last() {
    let actions = after(&["kuu kku"; 600].join(" ")).history.actions;
    assert_eq!((actions.len(), actions[0].nodes.concat()), (ACTIONS_MAX + 1, "A".into()));
}

#[test]
fn the_reach_of_a_silent_node_is_not_reported_unless_a_partition_decides_it() {
    let ring = members("uuks|us");
    let expected = [Some(true), Some(false), None, Some(false), Some(false)];
    assert_eq!([1, 2, 3, 4, 5].map(|to| ring.reaches(0, to)), expected);
}

#[test]
fn a_change_counts_as_saved_only_if_the_reports_show_too_few_replicas() {
    let is_saved = |states, r, w| {
        let ring = members(states);
        let reaches = &|from: NodeId, to: NodeId| ring.reaches(from.0, to.0);
        let replicas = &[0, 1, 2].map(NodeId);
        Change { via: NodeId(0), replicas, r, w, reaches }.is_refused_by_strict_quorum()
    };
    let verdicts = ["ukk", "u|uu", "uukk", "uus", "uks"].map(|states| is_saved(states, 2, 2));
    assert_eq!(verdicts, [Some(true), Some(true), Some(false), Some(false), None]);
    assert_eq!([is_saved("uuk", 3, 2), is_saved("uuk", 2, 3)], [Some(true); 2]);
}

#[test]
fn reports_overrule_an_older_check() {
    use HealthStatus::*;
    let (result, picture) = (RingCheck::default(), Default::default());
    let healthy = Checked { result, picture, started_ms: 1e3, is_unconfirmed: false, idle_ms: 0.0 };
    let status = |course, now| healthy.present(&after(course), now).status;
    let courses = ["uuu uuu", "uuu uku", "uuu u|uu", "uuu usu", "uuu uku uuu"];
    assert_eq!(
        courses.map(|it| status(it, 4e3)),
        [Healthy, Degraded, Degraded, Unknown, Recovering]
    );
    assert_eq!(status("uuu", 17e3), Unknown);
}

/// Returns the seconds until 102 members that run elsewhere have settled. `running` says how many
/// of them report in each second.
fn seconds_to_settle(running: fn(u32) -> u32, has_server: bool, adjust: fn(&mut Members)) -> u32 {
    let mut faults = Faults::default();
    let is_settled = |&second: &u32| {
        let states = (0..102).map(|id| if id < running(second) { 'u' } else { 's' });
        let mut ring = members(&String::from_iter(states));
        adjust(&mut ring);
        faults.on_members(ring, has_server, f64::from(1_000 * second));
        faults.settling.is_over
    };
    (0..999).find(is_settled).unwrap()
}

#[test]
fn a_second_tab_waits_for_as_long_as_the_first_starts_further_nodes() {
    assert_eq!(seconds_to_settle(|second| 2 + 10 * (second / 10), false, |_| {}), 100);
}

#[test]
fn silent_nodes_count_as_down_once_no_further_one_reports_or_at_once_with_a_server() {
    assert_eq!(seconds_to_settle(|second| 68 - second % 2, false, |_| {}), 15);
    assert_eq!(seconds_to_settle(|_| 68, true, |_| {}), 0);
}

#[test]
fn a_suspicion_delays_the_start_for_a_limited_time_unless_a_partition_explains_it() {
    fn suspect(ring: &mut Members, partition: Option<[Vec<u32>; 2]>) {
        ring.all[0].suspects = vec![1];
        ring.partition = partition;
    }
    let seconds = |adjust| seconds_to_settle(|_| 102, false, adjust);
    assert_eq!(seconds(|it| suspect(it, None)), 82);
    assert_eq!(seconds(|it| suspect(it, Some([vec![0], vec![1]]))), 0);
    assert_eq!(seconds(|it| suspect(it, Some([vec![0, 1], vec![2]]))), 82);
}
