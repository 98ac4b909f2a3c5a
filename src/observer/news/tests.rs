use super::*;

fn action(kind: ActionKind, node: &str, from_ms: f64, to_ms: Option<f64>) -> RunAction {
    let is_fault = !matches!(kind, ActionKind::Join | ActionKind::Leave);
    RunAction {
        kind,
        nodes: vec![node.to_owned()],
        others: Vec::new(),
        from_ms,
        to_ms: if is_fault { to_ms } else { Some(from_ms) },
        removed_ms: None,
        is_own: true,
        fault: is_fault.then(String::new),
        shop: None,
    }
}

fn number_of(name: &str) -> Option<u32> {
    "ABCD".find(name).map(|index| index as u32)
}

fn topic_at(actions: &[RunAction], now_ms: f64) -> Option<(NewsKind, Vec<u32>)> {
    let topic = topics(actions, now_ms, number_of).into_iter().next()?;
    Some((topic.kind, topic.about))
}

#[test]
fn the_topic_is_the_latest_restarts_or_joins_and_then_whoever_is_still_down() {
    use ActionKind::{Cut, Join, Kill, Leave};
    use NewsKind::{Failure, Recovery};
    let mut actions = vec![
        action(Kill, "A", 1_000.0, None),
        action(Kill, "B", 1_500.0, Some(20_000.0)),
        action(Kill, "C", 9_000.0, Some(24_000.0)),
    ];
    assert_eq!(topic_at(&actions[..2], 5_000.0), Some((Failure, vec![0, 1])));
    assert_eq!(topic_at(&actions, 10_000.0), Some((Failure, vec![2])));
    assert_eq!(topic_at(&actions, 21_000.0), Some((Recovery, vec![1])));
    assert_eq!(topic_at(&actions, 53_000.0), Some((Recovery, vec![1, 2])));
    assert_eq!(topic_at(&actions, 55_000.0), Some((Failure, vec![0])));
    actions[2].to_ms = Some(26_000.0);
    assert_eq!(topic_at(&actions, 27_000.0), Some((Recovery, vec![2])));
    actions.push(action(Join, "D", 60_000.0, None));
    assert_eq!(topic_at(&actions, 61_000.0), Some((NewsKind::Join, vec![3])));
    actions.push(action(Cut, "B", 62_000.0, Some(64_000.0)));
    assert_eq!(topic_at(&actions, 63_000.0), None);
    actions.push(action(Leave, "D", 65_000.0, None));
    assert_eq!(topic_at(&actions, 66_000.0), Some((Failure, vec![0])));
    actions.push(action(Leave, "A", 67_000.0, None));
    assert_eq!(topic_at(&actions, 68_000.0), None);
    actions.push(action(Join, "D", 70_000.0, None));
    assert_eq!(topics(&actions, 71_000.0, number_of)[0].since_ms, 65_000.0);
}

#[test]
fn a_restart_that_is_no_news_gives_way_to_a_lasting_failure() {
    let actions = [
        action(ActionKind::Kill, "A", 1_000.0, Some(1_500.0)),
        action(ActionKind::Kill, "B", 1_000.0, None),
    ];
    let kind_at = |now_ms, is_suspecting, trusted_ms: Option<f64>| {
        let by = crate::api::news::LearnedBy::Probe;
        let spread =
            latest(&topics(&actions, now_ms, number_of), now_ms, &[0, 2], |kind, node, about| {
                let at_ms = trusted_ms.filter(|_| kind == NewsKind::Recovery);
                let learning = at_ms.map(|at_ms| Learning {
                    at_ms,
                    node,
                    kind,
                    about,
                    by,
                    from: None,
                    is_greeting: false,
                });
                Knowledge { is_suspecting, learning }
            });
        spread.map(|it| it.kind)
    };
    assert_eq!(kind_at(2_000.0, false, None), Some(NewsKind::Failure));
    assert_eq!(kind_at(2_000.0, true, None), Some(NewsKind::Recovery));
    assert_eq!(kind_at(3_000.0, false, Some(2_000.0)), Some(NewsKind::Recovery));
    assert_eq!(kind_at(9_000.0, false, Some(2_000.0)), Some(NewsKind::Failure));
}
