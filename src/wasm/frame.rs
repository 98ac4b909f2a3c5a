//! One animation frame as numbers: what moves, and nothing else.
//!
//! ```text
//!   header (16) │ nodes (8 each) │ messages in flight (8 each) │ lost messages (8 each)
//! ```
//!
//! The numbers have names: [`FrameHead`], [`FrameNode`], [`FrameMessage`] and [`FrameLost`]. The
//! page reads by the same ones (`www/src/engine/frame.ts`).

use crate::describe::kind::MessageKind;
use crate::protocol::message::Message;
use crate::sim::disk::Health;
use crate::sim::machine::{Machine, MachineState};
use crate::sim::network::Loss;
use crate::sim::schedule::Envelope;
use crate::sim::world::World;

/// The layout's number; the page refuses one it does not know.
pub const LAYOUT: f64 = 1.0;
pub const HEADER: usize = 16;
pub const STRIDE: usize = 8;
/// Messages listed one by one; beyond that the header only counts them.
pub const MESSAGES_MAX: usize = 8_000;

/// Where a real node shows another, its state is a belief: up, or this.
pub const SUSPECTED: f64 = 4.0;

const NONE: f64 = -1.0;

/// What the header says.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[derive(Clone, Copy)]
pub enum FrameHead {
    Layout,
    Now,
    /// Events so far.
    Handled,
    /// The number that the next event of the log gets.
    NextEvent,
    Nodes,
    /// Messages that are listed here.
    Messages,
    InFlight,
    DigestHigh,
    DigestLow,
    Revision,
    NextAt,
    Until,
    Lost,
    Cuts,
    /// Of the messages listed, how many are held: the last ones.
    Held,
}

/// What is said of a node.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[derive(Clone, Copy)]
pub enum FrameNode {
    State,
    Slow,
    Keys,
    Hints,
    /// How many others are wrong about it.
    Wrong,
    Queue,
    Disk,
    Skew,
}

/// What is said of a message in flight.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[derive(Clone, Copy)]
pub enum FrameMessage {
    Id,
    From,
    To,
    Kind,
    Sent,
    Arrives,
    /// The node that a hint is for, or that accepts a forwarded request.
    Letter,
    Op,
}

/// What is said of a message that was lost.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[derive(Clone, Copy)]
pub enum FrameLost {
    Id,
    From,
    To,
    Kind,
    Sent,
    Died,
    /// Where on its way it ended, from 0 to 1.
    Fraction,
    Reason,
}

/// Writes the world's present into `out`.
pub fn fill(world: &World, until_ms: f64, out: &mut Vec<f64>) {
    out.clear();
    out.resize(HEADER, 0.0);
    nodes(world, out);
    let mut in_flight = 0;
    let mut listed = 0;
    for envelope in world.in_flight() {
        in_flight += 1;
        if listed < MESSAGES_MAX {
            listed += 1;
            message(world, envelope, out);
        }
    }
    for held in world.held().iter().take(MESSAGES_MAX - listed) {
        in_flight += 1;
        listed += 1;
        let [leaves, comes] =
            [FrameMessage::Sent, FrameMessage::Arrives].map(|name| out.len() + name as usize);
        message(world, &held.envelope, out);
        // It stands where it was stopped, however time passes.
        let Envelope { sent, arrives, .. } = held.envelope;
        let flight = (arrives.as_ms_f64() - sent.as_ms_f64()).max(f64::MIN_POSITIVE);
        let done = (held.since.as_ms_f64() - sent.as_ms_f64()) / flight;
        out[leaves] = world.now().as_ms_f64() - done * flight;
        out[comes] = out[leaves] + flight;
    }
    let mut lost = 0;
    // Also those that the network has lost and that have not come to where they end.
    for message in world.lost() {
        lost += 1;
        let why = match message.why {
            Loss::Dropped | Loss::Damaged | Loss::ByHand => 0.0,
            Loss::Cut => 1.0,
            Loss::DestinationDown | Loss::QueueFull => 2.0,
        };
        // In the order of `FrameLost`.
        out.extend([
            message.id as f64,
            f64::from(message.from.0),
            f64::from(message.to.0),
            f64::from(message.kind as u8),
            message.sent.as_ms_f64(),
            message.died.as_ms_f64(),
            message.fraction,
            why,
        ]);
    }
    header(world, until_ms, [listed, in_flight, lost], &mut out[..HEADER]);
}

fn header(world: &World, until_ms: f64, counts: [usize; 3], header: &mut [f64]) {
    let digest = world.digest();
    let [listed, in_flight, lost] = counts;
    header[FrameHead::Layout as usize] = LAYOUT;
    header[FrameHead::Now as usize] = world.now().as_ms_f64();
    header[FrameHead::Handled as usize] = world.events() as f64;
    header[FrameHead::NextEvent as usize] = world.log().next_id() as f64;
    header[FrameHead::Nodes as usize] = world.node_count() as f64;
    header[FrameHead::Messages as usize] = listed as f64;
    header[FrameHead::InFlight as usize] = in_flight as f64;
    header[FrameHead::DigestHigh as usize] = f64::from((digest >> 32) as u32);
    header[FrameHead::DigestLow as usize] = f64::from(digest as u32);
    header[FrameHead::Revision as usize] = world.revision() as f64;
    header[FrameHead::NextAt as usize] = world.next_time().map_or(NONE, |at| at.as_ms_f64());
    header[FrameHead::Until as usize] = until_ms;
    header[FrameHead::Lost as usize] = lost as f64;
    header[FrameHead::Cuts as usize] = world.cuts().len() as f64;
    // The last of those in flight.
    header[FrameHead::Held as usize] = world.held().len().min(listed) as f64;
}

fn nodes(world: &World, out: &mut Vec<f64>) {
    let mut suspected_by = vec![0; world.node_count()];
    let mut believers = 0_u32;
    for view in world.nodes().filter_map(|node| world.view(node)) {
        believers += 1;
        view.suspects().for_each(|(suspect, ..)| suspected_by[suspect.index()] += 1);
    }
    for node in world.nodes() {
        let machine = world.machine(node);
        let (keys, hints) = match world.view(node) {
            Some(view) => (view.store().len(), view.hints().len()),
            None => (machine.disk.stored.records.len(), machine.disk.stored.hints.len()),
        };
        let state = match machine.state {
            MachineState::Up => 0.0,
            MachineState::Crashed => 1.0,
            MachineState::Paused => 2.0,
            MachineState::Left => 3.0,
        };
        let wrong = match machine.state {
            MachineState::Crashed => believers - suspected_by[node.index()],
            MachineState::Up | MachineState::Paused | MachineState::Left => {
                suspected_by[node.index()]
            }
        };
        // In the order of `FrameNode`.
        out.extend([
            state,
            machine.slowness,
            keys as f64,
            hints as f64,
            f64::from(wrong),
            machine.inbox.len() as f64,
            disk(machine),
            machine.skew_nanoseconds as f64 / 1e6,
        ]);
    }
}

/// 0 well, 1 lost, 2 full, 3 failing, 4 slow.
fn disk(machine: &Machine) -> f64 {
    match machine.disk.health {
        Health::Full => 2.0,
        Health::Failing => 3.0,
        Health::Slow => 4.0,
        Health::Well => f64::from(u8::from(machine.is_disk_lost)),
    }
}

fn message(world: &World, envelope: &Envelope, out: &mut Vec<f64>) {
    let acceptor = matches!(envelope.message, Message::Taken { .. }).then_some(envelope.from);
    let letter = world.hint_target(envelope).or(acceptor).map_or(NONE, |node| f64::from(node.0));
    let op = world.op_of(envelope).map_or(NONE, |op| op as f64);
    // In the order of `FrameMessage`.
    out.extend([
        envelope.id as f64,
        f64::from(envelope.from.0),
        f64::from(envelope.to.0),
        f64::from(MessageKind::of(&envelope.message) as u8),
        envelope.sent.as_ms_f64(),
        envelope.arrives.as_ms_f64(),
        letter,
        op,
    ]);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::{Instant, Span};
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn world(script: &str, ms: u64) -> World {
        let text = format!(
            r#"{{ "version": 1, "config": {{ "nodes": 6, "disk_latency_ms": [0, 0] }},
                 "script": [{script}], "until_ms": 60000 }}"#
        );
        let scenario = Scenario::from_json(&text).expect("the scenario is good");
        let mut world = World::from_scenario(&scenario);
        world.run_to(Instant::ZERO + Span::from_ms(ms), u64::MAX);
        world
    }

    fn frame(world: &World) -> Vec<f64> {
        let mut out = vec![];
        fill(world, 60_000.0, &mut out);
        out
    }

    #[test]
    fn a_frame_is_as_long_as_its_header_says() {
        let world = world(r#"{ "at_ms": 100, "put": { "key": "k", "value": "v" } }"#, 100);
        let frame = frame(&world);
        let said = |name: FrameHead| frame[name as usize];
        let listed = said(FrameHead::Nodes) + said(FrameHead::Messages) + said(FrameHead::Lost);
        assert_eq!(frame.len(), HEADER + STRIDE * listed as usize);
        assert!(said(FrameHead::Messages) >= 1.0, "the put is on its way");
        let first = HEADER + STRIDE * 6;
        let arrives = frame[first + FrameMessage::Arrives as usize];
        assert!(arrives >= said(FrameHead::Now), "what is in flight has not arrived");
    }

    #[test]
    fn a_crashed_node_is_told_as_crashed_and_others_as_wrong_about_it() {
        let crash = r#"{ "at_ms": 100, "crash": { "node": "C", "disk": "lose" } }"#;
        let frame = frame(&world(crash, 200));
        let c = &frame[HEADER + STRIDE * 2..][..STRIDE];
        let said =
            [FrameNode::State, FrameNode::Wrong, FrameNode::Disk].map(|name| c[name as usize]);
        assert_eq!(said, [1.0, 5.0, 1.0]);
    }
}
