//! `message`: one message that is on its way is dropped, held, delivered now or doubled.

use crate::api::actions::ActionKind;
use crate::base::id::NodeId;
use crate::describe::kind::MessageKind;
use crate::settings::bad_input::BadInput;
use crate::settings::form::object;
use crate::settings::scalar::Whole;
use crate::settings::terms::Name;
use crate::settings::word::{Word as _, words};
use crate::sim::grammar::resolver::Resolver;
use crate::sim::verbs::{Acts, Named, Verb};

words!(
    /// What is done with the message. No act draws a random number.
    HandWord {
        /// It is lost, as if by the network.
        Drop = "drop",
        /// It waits until somebody delivers it or heals everything.
        Hold = "hold",
        /// It arrives now, after everything else that is due now.
        Deliver = "deliver",
        /// It arrives twice, one right after the other.
        Duplicate = "duplicate",
    }
);

object! {
    /// Drops, holds, delivers or duplicates one message that is in flight.
    MessageForm, "an object with from, to, kind, nth and do" {
        /// The sender.
        from: Name,
        /// The receiver.
        to: Name,
        /// The type of the message.
        kind: MessageKind,
        /// Which message, if several match: 1 is the oldest. Default: 1.
        nth: Option<Whole<1, 100_000>> = default,
        /// What to do with the message.
        act as "do": HandWord,
    }
}

/// A script's `message` command.
#[derive(Debug, PartialEq)]
pub struct OneMessage {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: MessageKind,
    /// The oldest is the first.
    pub nth: usize,
    pub act: HandWord,
}

impl Verb for OneMessage {
    type Form = MessageForm;

    fn read(form: &MessageForm, script: &Resolver<'_>) -> Result<OneMessage, BadInput> {
        Ok(OneMessage {
            from: script.node("from", &form.from)?,
            to: script.node("to", &form.to)?,
            kind: form.kind,
            nth: form.nth.map_or(1, |nth| nth.0 as usize),
            act: form.act,
        })
    }

    fn act(&self, world: &mut impl Acts, did: u64) {
        world.take_in_hand(self, did);
    }

    fn tell(&self, ring: &impl Named) -> String {
        let what = self.told(ring);
        match self.act {
            HandWord::Drop => format!("The {what} was dropped."),
            HandWord::Hold => format!("The {what} is being held."),
            HandWord::Deliver => format!("The {what} is delivered now."),
            HandWord::Duplicate => format!("The {what} was duplicated."),
        }
    }

    fn action_kind(&self) -> Option<ActionKind> {
        match self.act {
            HandWord::Drop | HandWord::Hold => Some(ActionKind::Message),
            HandWord::Deliver | HandWord::Duplicate => None,
        }
    }

    fn others(&self, named: &mut Vec<NodeId>) {
        named.extend([self.from, self.to]);
    }
}

impl OneMessage {
    /// Which message it is, in words.
    pub fn told(&self, ring: &impl Named) -> String {
        let (from, to) = (ring.name(self.from), ring.name(self.to));
        let nth = if self.nth > 1 { format!(" #{}", self.nth) } else { String::new() };
        format!("{} message{nth} from {from} to {to}", self.kind.word())
    }
}

#[cfg(test)]
mod tests {
    use crate::base::blob::Key;
    use crate::base::id::NodeId;
    use crate::base::time::Instant;
    use crate::sim::scenario::Scenario;
    use crate::sim::world::World;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    const B: NodeId = NodeId(1);

    /// A put that A sends to B and C at 100 ms, with one line of script more, and what A, B and C
    /// then are at a moment.
    fn at(ms: f64, line: &str) -> World {
        let put = r#"{ "at_ms": 100, "put": { "key": "k", "value": "v", "via": "A" } }"#;
        let script = [put, line].into_iter().filter(|line| !line.is_empty());
        let script = script.collect::<Vec<_>>().join(", ");
        let text = format!(
            r#"{{ "version": 1, "seed": 1, "until_ms": 1000,
                "config": {{ "nodes": 3, "disk_latency_ms": [0, 0],
                    "network": {{ "latency_ms": [5, 5] }} }},
                "script": [{script}] }}"#
        );
        let mut world = World::from_scenario(&Scenario::from_json(&text).expect("a good scenario"));
        world.run_to(Instant::from_ms_f64(ms), u64::MAX);
        world
    }

    fn act(at_ms: f64, what: &str, to: &str) -> String {
        format!(
            r#"{{ "at_ms": {at_ms},
                "message": {{ "from": "A", "to": "{to}", "kind": "put", "do": "{what}" }} }}"#
        )
    }

    fn has_copy(world: &World) -> bool {
        world.replicas(B).iter().any(|(key, _)| **key == Key::new(b"k"))
    }

    #[test]
    fn a_dropped_message_is_lost_as_if_by_the_network() {
        let dropped = at(110.0, &act(101.0, "drop", "B"));
        assert_eq!(dropped.counters().messages_lost, 1);
        assert!(!has_copy(&dropped));
        assert!(has_copy(&at(110.0, &act(101.0, "drop", "C"))));
    }

    #[test]
    fn a_held_message_waits_until_it_is_let_go_or_all_is_healed() {
        let hold = act(101.0, "hold", "B");
        let held = at(150.0, &hold);
        assert!(!has_copy(&held) && held.held().len() == 1);
        for letting_go in [act(120.0, "deliver", "B"), r#"{ "at_ms": 120, "heal": {} }"#.into()] {
            let line = format!("{hold}, {letting_go}");
            assert!(!has_copy(&at(119.9, &line)));
            let free = at(120.0, &line);
            assert!(has_copy(&free) && free.held().is_empty(), "{letting_go}");
        }
    }

    #[test]
    fn a_message_arrives_at_once_or_twice() {
        assert!(!has_copy(&at(102.0, "")));
        assert!(has_copy(&at(102.0, &act(102.0, "deliver", "B"))));
        let doubled = at(110.0, &act(101.0, "duplicate", "B"));
        let plain = at(110.0, "");
        let more = |count: fn(&World) -> u64| count(&doubled) - count(&plain);
        // The copy comes, and is answered as well.
        assert_eq!(more(|world| world.counters().messages_duplicated), 1);
        assert_eq!(more(|world| world.counters().messages_delivered), 2);
    }

    #[test]
    fn where_there_is_no_such_message_the_run_says_so() {
        let world = at(60.0, &act(50.0, "drop", "B"));
        let told: Vec<&str> = world.idle().iter().map(|idle| idle.why.as_str()).collect();
        assert_eq!(told, ["No put message from A to B is in flight."]);
    }
}
