//! One message in the hand: which it is, as a scenario names it, and what it carries.

use crate::api::{self, MessageState};
use crate::data::version::Siblings;
use crate::describe::kind::MessageKind;
use crate::describe::versions::versions;
use crate::protocol::message::Message;
use crate::settings::word::Word as _;
use crate::sim::schedule::Envelope;
use crate::sim::words;
use crate::sim::world::World;

/// Describes the message that event `id` sent, unless it has arrived.
pub fn message(world: &World, id: u64) -> Option<api::MessageView> {
    let way = |one: &Envelope| (one.from, one.to, MessageKind::of(&one.message));
    let held = world.held().iter().find(|held| held.envelope.id == id);
    let envelope = world.under_way().find(|envelope| envelope.id == id);
    let ((from, to, kind), sent, is) = match envelope {
        Some(envelope) if held.is_some() => (way(envelope), envelope.sent, MessageState::Held),
        Some(envelope) => (way(envelope), envelope.sent, MessageState::Flying),
        None => {
            let lost = world.lost().find(|lost| lost.id == id)?;
            ((lost.from, lost.to, lost.kind), lost.sent, MessageState::Lost)
        }
    };
    let alike = world.under_way().filter(|one| one.id <= id && way(one) == (from, to, kind));
    let record = envelope.and_then(|envelope| carried(&envelope.message));
    Some(api::MessageView {
        from: from.0,
        to: to.0,
        kind: kind.word(),
        nth: envelope.map(|_| alike.count()),
        sent_ms: sent.as_ms_f64(),
        arrives_ms: envelope.map(|envelope| envelope.arrives.as_ms_f64()),
        versions: record.map(|siblings| versions(world, siblings.versions())),
        id,
        is,
        held_ms: held.map(|held| held.since.as_ms_f64()),
        text: world.log().get(id).map(|event| words::tell(world, event).text),
    })
}

/// The versions in it, where it brings a record.
fn carried(message: &Message) -> Option<&Siblings> {
    match message {
        Message::Store { siblings, .. }
        | Message::Repair { siblings, .. }
        | Message::Handoff { siblings, .. } => Some(siblings),
        Message::Fetched { siblings, .. } => siblings.as_deref(),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    use super::*;
    use crate::base::time::Instant;
    use crate::settings::json::Json;
    use crate::sim::scenario::Scenario;

    /// Two puts through A, 1 ms apart, and one line more.
    fn world(line: &str) -> World {
        let text = format!(
            r#"{{ "version": 1, "seed": 1, "until_ms": 1000,
                "config": {{ "nodes": 3, "disk_latency_ms": [0, 0],
                    "network": {{ "latency_ms": [5, 5] }} }},
                "script": [{{ "at_ms": 100, "put": {{ "key": "k", "value": "v", "via": "A" }} }},
                    {{ "at_ms": 101, "put": {{ "key": "k", "value": "w", "via": "A" }} }}
                    {line}] }}"#
        );
        let mut world = World::from_scenario(&Scenario::from_json(&text).expect("a good scenario"));
        world.run_to(Instant::from_ms_f64(103.0), u64::MAX);
        world
    }

    /// The copies on their way to B, the oldest first.
    fn to_b(world: &World) -> Vec<u64> {
        let is_copy =
            |one: &&Envelope| one.to.0 == 1 && MessageKind::of(&one.message) == MessageKind::Put;
        let mut ids: Vec<u64> = world.under_way().filter(is_copy).map(|one| one.id).collect();
        ids.sort_unstable();
        ids
    }

    fn field(json: &Json, name: &str) -> String {
        json.get(name).map(|found| format!("{found:?}")).unwrap_or_default()
    }

    #[test]
    fn a_message_is_named_as_the_command_names_it_also_while_others_are_held() {
        let hold = r#", { "at_ms": 102,
            "message": { "from": "A", "to": "B", "kind": "put", "do": "hold" } }"#;
        for (line, is) in [("", "flying"), (hold, "held")] {
            let world = world(line);
            let told: Vec<Json> =
                to_b(&world).iter().map(|&id| Json::of(&message(&world, id))).collect();
            assert_eq!(told.len(), 2);
            assert_eq!(told[0].get("is").and_then(Json::as_str), Some(is));
            assert_eq!(told[1].get("is").and_then(Json::as_str), Some("flying"));
            assert_eq!(told[1].get("nth"), Some(&Json::from(2_u32)));
            assert_eq!(told[1].get("kind").and_then(Json::as_str), Some("put"));
            assert!(field(&told[1], "versions").contains('w'));
        }
    }

    #[test]
    fn what_has_arrived_is_no_message_any_more() {
        let world = world("");
        assert_eq!(Json::of(&message(&world, 0)), Json::Null);
    }
}
