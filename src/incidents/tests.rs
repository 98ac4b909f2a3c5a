use super::*;
use crate::api::actions::ShopSettings;
use crate::base::rng::Rng;

fn action(kind: ActionKind, from_ms: f64, to_ms: Option<f64>) -> RunAction {
    let fault = (to_ms != Some(from_ms)).then(String::new);
    let (nodes, others) = (Vec::new(), Vec::new());
    RunAction {
        kind,
        nodes,
        others,
        from_ms,
        to_ms,
        removed_ms: None,
        is_own: true,
        fault,
        shop: None,
    }
}

fn instant(kind: ActionKind, ms: f64) -> RunAction {
    action(kind, ms, Some(ms))
}

fn traffic(ms: f64, requests_per_second: u32) -> RunAction {
    let shop = Some(ShopSettings { carts: 1, requests_per_second, away: None });
    RunAction { shop, ..instant(ActionKind::Traffic, ms) }
}

fn periods(actions: &[RunAction]) -> Vec<(f64, Option<f64>)> {
    of(actions).iter().map(|it| (it.from_ms, it.to_ms)).collect()
}

#[test]
fn the_stops_of_a_slider_are_one_rush() {
    let rates = [0, 30, 140, 280, 210, 70, 30, 0, 30, 70];
    let actions: Vec<_> = (0..).zip(rates).map(|(i, it)| traffic(f64::from(10 * i), it)).collect();
    let rushes = of(&actions).into_iter().flat_map(|incident| incident.rushes);
    assert_eq!(
        rushes.map(|it| (it.from_ms, it.to_ms, it.peak, it.usual)).collect::<Vec<_>>(),
        [(20.0, Some(60.0), 280, 30), (90.0, None, 70, 30)]
    );
}

#[test]
fn a_removal_ends_its_incident_and_a_fault_at_a_repair_begins_another() {
    let dead = RunAction { removed_ms: Some(20.0), ..action(ActionKind::Kill, 10.0, None) };
    let removal = [dead, instant(ActionKind::Leave, 20.0)];
    assert_eq!(periods(&removal), [(10.0, Some(20.0))]);
    assert_eq!(of(&removal)[0].causes[0].to_ms, Some(20.0));

    let first = action(ActionKind::Cut, 10.0, Some(20.0));
    let second = [first, instant(ActionKind::Heal, 20.0), action(ActionKind::Kill, 20.0, None)];
    assert_eq!(periods(&second), [(10.0, Some(20.0)), (20.0, None)]);
}

#[test]
fn joins_during_one_pause_are_one_incident() {
    let joins = [10.0, 10.000_001, 12.0].map(|ms| instant(ActionKind::Join, ms));
    assert_eq!(periods(&joins), [(10.0, Some(10.000_001)), (12.0, Some(12.0))]);
}

/// The oracle marks each disturbed millisecond on a line.
#[test]
fn the_incidents_are_the_unbroken_stretches_of_disturbed_time() {
    for seed in 0..300 {
        let mut rng = Rng::from_u64(seed);
        let (mut actions, mut is_disturbed) = (vec![traffic(0.0, 30)], [false; 1_100]);
        let (mut rate, mut causes) = (30, 0);
        for from in (10..1_000).step_by(10) {
            let to = from + 5 + 10 * rng.index(8);
            match rng.index(10) {
                0 => {
                    actions.push(action(ActionKind::Cut, from as f64, Some(to as f64)));
                    is_disturbed[from..to].fill(true);
                    causes += 1;
                }
                1 | 2 => {
                    rate = [0, 30, 30, 70, 280][rng.index(5)];
                    actions.push(traffic(from as f64, rate));
                }
                3 => actions.push(instant(ActionKind::Restart, from as f64)),
                _ => {}
            }
            is_disturbed[from..from + 10].iter_mut().for_each(|it| *it |= rate > 30);
        }
        actions.push(traffic(1_000.0, 30));
        let edges = (1..1_100).filter(|&ms| is_disturbed[ms] != is_disturbed[ms - 1]);
        let found = periods(&actions).into_iter().flat_map(|(from, to)| [from, to.unwrap()]);
        assert!(found.eq(edges.map(|ms| ms as f64)), "seed {seed}");
        assert_eq!(of(&actions).iter().map(|it| it.causes.len()).sum::<usize>(), causes);
    }
}
