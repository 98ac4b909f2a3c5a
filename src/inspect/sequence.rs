//! One operation as a sequence of messages: who sent what to whom, when, and how it ended. All of
//! it comes from the log's window.

use crate::api;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::inspect::views;
use crate::protocol::message::Notice;
use crate::sim::log::{Hop, LogEvent, What};
use crate::sim::network::Loss;
use crate::sim::op::OpRecord;
use crate::sim::words;
use crate::sim::world::World;

/// Nobody reads more messages of one operation.
const HOPS_MAX: usize = 200;

/// A message, and its end as far as it has one.
struct Flight<'w> {
    sent: &'w LogEvent,
    hop: &'w Hop,
    end: Option<(Instant, Option<Loss>)>,
}

/// Returns the diagram of the named operation, or of the newest one if none has that name.
pub fn sequence(world: &World, name: &str) -> Option<api::Sequence> {
    let newest = || world.ops().last().or_else(|| world.newest_records().next());
    let record = world.op_number(name).and_then(|number| world.record(number)).or_else(newest)?;
    let number = world.op_number(&record.name)?;
    Some(api::Sequence {
        op: views::op(world, record),
        hops: flights(world, record, number).iter().map(|flight| hop(world, flight)).collect(),
        notes: notes(world, record, number),
        cut_short: world.log().since(0).next().is_some_and(|first| first.id > record.asked),
    })
}

fn flights<'w>(world: &'w World, record: &OpRecord, number: usize) -> Vec<Flight<'w>> {
    let mut flights: Vec<Flight<'w>> = Vec::new();
    let mut places: Map<u64, usize> = Map::default();
    for event in world.log().since(record.asked) {
        let (hop, end) = match &event.what {
            What::Sent(hop) => (hop, None),
            What::Delivered(hop) => (hop, Some((event.at, None))),
            What::Lost { hop, why } => (hop, Some((event.at, Some(*why)))),
            _ => continue,
        };
        if hop.op != Some(number) {
            continue;
        }
        if end.is_none() && flights.len() < HOPS_MAX {
            places.insert(event.id, flights.len());
            flights.push(Flight { sent: event, hop, end });
        } else if let Some(&place) = event.cause.and_then(|sent| places.get(&sent)) {
            flights[place].end = end;
        }
    }
    flights
}

fn hop(world: &World, flight: &Flight<'_>) -> api::Hop {
    let Flight { sent, hop, end } = flight;
    let due = || world.in_flight().find(|envelope| envelope.id == sent.id).map(|it| it.arrives);
    let held = world.held().iter().find(|held| held.envelope.id == sent.id);
    // The log has a loss when it is decided; for the eye the message dies on its way.
    let died = || world.lost().find(|lost| lost.id == sent.id).map(|it| (it.died, it.fraction));
    let (ends, part) = match end {
        None if held.is_some() => held.map_or((sent.at, 0.0), |held| (held.since, held.part())),
        None => (due().unwrap_or(world.now()), 1.0),
        Some((at, None)) => (*at, 1.0),
        Some((at, Some(_))) => died().unwrap_or((*at, 0.5)),
    };
    let how = match end {
        None if held.is_some() => api::HopEnd::Held,
        None => api::HopEnd::Due,
        Some((_, None)) => api::HopEnd::Arrived,
        Some((_, Some(_))) => api::HopEnd::Lost,
    };
    api::Hop {
        id: sent.id,
        from: hop.from.0,
        to: hop.to.0,
        kind: hop.kind as u8,
        sent_ms: sent.at.as_ms_f64(),
        ends_ms: ends.as_ms_f64(),
        end: how,
        part,
        text: words::tell(world, sent).text,
        hint_for: hop.hint_for.map(|node| node.0),
    }
}

/// Where a coordinator turned to another node.
fn notes(world: &World, record: &OpRecord, number: usize) -> Vec<api::Redirect> {
    let of_op = |node: NodeId, notice: &Notice| {
        notice.request().and_then(|request| world.op_served(node, request)) == Some(number)
    };
    let note = |event: &LogEvent| {
        let What::Noticed { node, notice } = &event.what else { return None };
        let (to, silent) = match notice {
            Notice::Replaced { silent, by, .. } => (by.node, Some(*silent)),
            Notice::Forwards { to, .. } => (*to, None),
            _ => return None,
        };
        of_op(*node, notice).then(|| api::Redirect {
            id: event.id,
            at_ms: event.at.as_ms_f64(),
            node: node.0,
            to: to.0,
            silent: silent.map(|node| node.0),
        })
    };
    world.log().since(record.asked).filter_map(note).take(HOPS_MAX).collect()
}

#[cfg(test)]
mod tests {
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::settings::json::Json;
    use crate::sim::scenario::Scenario;

    fn told(script: &str, ms: f64, name: &str) -> Json {
        let text = format!(
            r#"{{ "version": 1, "seed": 1, "until_ms": 1000,
                "config": {{ "nodes": 4, "disk_latency_ms": [0, 0],
                    "network": {{ "latency_ms": [5, 5] }} }},
                "script": [{script}] }}"#
        );
        let mut world = World::from_scenario(&Scenario::from_json(&text).expect("a good scenario"));
        world.run_to(Instant::from_ms_f64(ms), u64::MAX);
        Json::of(&sequence(&world, name))
    }

    fn list<'j>(json: &'j Json, name: &str) -> &'j [Json] {
        match json.get(name) {
            Some(Json::List(list)) => list,
            other => panic!("{name}: {other:?}"),
        }
    }

    fn ends(json: &Json) -> Vec<String> {
        let end = |hop: &Json| hop.get("end").and_then(Json::as_str).map(str::to_owned);
        list(json, "hops").iter().filter_map(end).collect()
    }

    const PUT: &str = r#"{ "at_ms": 100,
        "put": { "key_for": ["A", "B", "C"], "value": "v", "via": "A" } }"#;

    #[test]
    fn an_operations_messages_are_told_with_their_ends() {
        assert_eq!(told(PUT, 50.0, ""), Json::Null);
        let begun = told(PUT, 102.0, "");
        assert_eq!(ends(&begun), ["due", "due"]);
        let first = &list(&begun, "hops")[0];
        assert_eq!(first.get("ends_ms"), Some(&Json::from(105.0)));
        assert_eq!(ends(&told(PUT, 107.0, "p1")), ["arrived", "arrived", "due", "due"]);
        assert_eq!(ends(&told(PUT, 200.0, "p1")), ["arrived"; 4]);
    }

    #[test]
    fn what_a_crashed_node_did_not_get_is_lost_and_its_stand_in_is_noted() {
        let crash = r#"{ "at_ms": 50, "crash": { "node": "C", "disk": "keep" } }"#;
        let all = told(&format!("{crash}, {PUT}"), 900.0, "p1");
        assert_eq!(ends(&all).iter().filter(|end| **end == "lost").count(), 1);
        let notes = list(&all, "notes");
        assert_eq!(notes.len(), 1);
        assert_eq!(notes[0].get("silent"), Some(&Json::from(2_u32)));
        assert_eq!(notes[0].get("to"), Some(&Json::from(3_u32)));
    }
}
