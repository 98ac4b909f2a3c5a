//! What is broken, since when and until when: for the lane of faults on the page's timeline.

use crate::base::time::Instant;
use crate::sim::actions::{self, Action};
use crate::sim::setup::Setup;
use crate::sim::verbs::Kind;

/// One trouble, from the act that began it.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    pub kind: Kind,
    pub text: String,
    pub from: Instant,
    /// When it ended, or will end by itself.
    pub to: Option<Instant>,
}

/// More are not shown at a time: the oldest are left out.
const SHOWN_MAX: usize = 500;

/// The troubles that began up to `now`, in the order in which they did.
pub fn faults(setup: &Setup, now: Instant) -> Vec<Fault> {
    let past = setup.script.partition_point(|entry| entry.at <= now);
    let fault =
        |Action { fault, from, to, .. }| fault.map(|(kind, text)| Fault { kind, text, from, to });
    let mut faults: Vec<Fault> = actions::of(setup, past).into_iter().filter_map(fault).collect();
    faults.drain(..faults.len().saturating_sub(SHOWN_MAX));
    faults
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn told(script: &str, now_ms: f64) -> Vec<(String, f64, Option<f64>)> {
        let text = format!(r#"{{ "version": 1, "script": [{script}], "until_ms": 10000 }}"#);
        let setup = Scenario::from_json(&text).expect("a good scenario").setup();
        let ms = |at: Instant| at.as_ms_f64();
        let told = |fault: Fault| (fault.text, ms(fault.from), fault.to.map(ms));
        faults(&setup, Instant::from_ms_f64(now_ms)).into_iter().map(told).collect()
    }

    #[test]
    fn a_crash_lasts_until_the_restart_and_is_one_however_often_it_is_asked_for() {
        let script = r#"{ "at_ms": 100, "pause": {"node": "C"} },
            { "at_ms": 200, "crash": {"node": "C"} }, { "at_ms": 300, "crash": {"node": "C"} },
            { "at_ms": 400, "restart": {"node": "C"} }"#;
        let paused = ("C paused".to_owned(), 100.0, Some(200.0));
        assert_eq!(told(script, 350.0), [paused.clone(), ("C crashed".into(), 200.0, None)]);
        assert_eq!(told(script, 400.0), [paused, ("C crashed".into(), 200.0, Some(400.0))]);
        assert_eq!(told(script, 50.0), []);
    }

    #[test]
    fn disks_clocks_and_networks_are_troubles_until_all_is_healed() {
        let script = r#"{ "at_ms": 1, "disk": {"node": "A", "is": "full"} },
            { "at_ms": 2, "disk": {"node": "A", "is": "slow"} },
            { "at_ms": 3, "skew": {"node": "B", "ms": 5} }, 
            { "at_ms": 4, "network": {"loss": 0.5} }, { "at_ms": 5, "network": {"loss": 0.0} },
            { "at_ms": 6, "cut": {"from": ["A"], "to": ["B", "C"]} }, { "at_ms": 9, "heal": {} }"#;
        let fault = |text: &str, from: f64, to: f64| (text.to_owned(), from, Some(to));
        assert_eq!(
            told(script, 10.0),
            [
                fault("A's disk full", 1.0, 2.0),
                fault("A's disk slow", 2.0, 9.0),
                fault("B's clock skewed", 3.0, 9.0),
                fault("network loss", 4.0, 5.0),
                fault("A | BC", 6.0, 9.0),
            ]
        );
    }

    #[test]
    fn a_cut_with_many_nodes_on_one_side_tells_their_number() {
        let from: Vec<String> = (0..13).map(|index| format!("\"A{index}\"")).collect();
        let nodes: Vec<String> =
            from.iter().map(|name| format!(r#"{{ "name": {name} }}"#)).collect();
        let text = format!(
            r#"{{ "version": 1, "config": {{ "nodes": [{}, {{ "name": "B" }}] }}, "until_ms": 9,
                "script": [{{ "at_ms": 1, "cut": {{ "from": [{}], "to": ["B"] }} }}] }}"#,
            nodes.join(", "),
            from.join(", ")
        );
        let setup = Scenario::from_json(&text).expect("a good scenario").setup();
        let told = faults(&setup, Instant::from_ms_f64(9.0));
        assert_eq!(told[0].text, "13 nodes | B");
    }

    #[test]
    fn a_clog_ends_by_itself_or_with_the_heal() {
        let clog = r#"{ "at_ms": 10, "clog": {"from": ["A"], "to": ["B"], "for_ms": 100} }"#;
        assert_eq!(told(clog, 20.0), [("A–B clogged".into(), 10.0, Some(110.0))]);
        let healed = format!(r#"{clog}, {{ "at_ms": 30, "heal": {{}} }}"#);
        assert_eq!(told(&healed, 40.0), [("A–B clogged".into(), 10.0, Some(30.0))]);
    }
}
