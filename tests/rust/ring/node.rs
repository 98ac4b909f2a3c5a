//! One running node: a [`Peer`], its link, and a journal in memory.

use std::collections::{BTreeMap, BTreeSet};

use js_sys::Uint8Array;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;

use dynamo_playground::wasm::peer::Peer;

use crate::alarm::now_ms;
use crate::link::Link;

pub const SECRET: &str = "00112233445566778899aabbccddeeff";

pub struct Node {
    pub peer: Peer,
    pub journal: Vec<u8>,
    /// The replies to clients, by request number.
    pub replies: BTreeMap<u64, Reply>,
    link: Link,
    wake_at_ms: f64,
}

impl Node {
    pub fn new(peer: Peer, journal: Vec<u8>, link: Link) -> Node {
        Node { peer, journal, replies: BTreeMap::new(), link, wake_at_ms: now_ms() }
    }

    /// Handles the timers that are due, and the packets that have arrived from reachable senders.
    /// Returns the time of the node's next timer.
    pub fn run(&mut self, is_reachable: impl Fn(u32) -> bool) -> f64 {
        for packet in self.link.take() {
            if is_reachable(Peer::sender(&packet).expect("the packet arrived intact")) {
                self.peer.receive(&packet);
                self.flush();
            }
        }
        if now_ms() >= self.wake_at_ms {
            self.peer.wake();
            self.flush();
        }
        self.wake_at_ms
    }

    /// Performs the node's disk writes, sends its packets, and collects its replies.
    pub fn flush(&mut self) {
        loop {
            let effects: Effects = from_js(self.peer.pump().into());
            for packet in effects.packets {
                self.link.send(&packet.bytes.to_vec());
            }
            self.replies.extend(effects.replies.into_iter().map(|reply| (reply.request, reply)));
            self.wake_at_ms = now_ms() + effects.wake_in_ms.unwrap_or(f64::INFINITY);
            let Some(append) = effects.append else { return };
            if append.replace {
                self.journal.clear();
            }
            self.journal.extend(append.bytes.to_vec());
            self.peer.durable(append.batch);
        }
    }

    pub fn state(&self) -> State {
        from_js(or_panic(self.peer.state()))
    }
}

/// What a node stores and believes.
#[derive(Debug, Deserialize)]
pub struct State {
    pub members: BTreeSet<char>,
    pub suspects: BTreeSet<char>,
    pub keys: BTreeMap<String, Vec<StoredVersion>>,
    pub hints: Vec<Hint>,
}

#[derive(Debug, Deserialize)]
pub struct StoredVersion {
    pub value: String,
}

#[derive(Debug, Deserialize)]
pub struct Hint {
    #[serde(rename = "for")]
    pub target: char,
}

/// The response to a client's request.
#[derive(Debug, Deserialize)]
pub struct Reply {
    request: u64,
    /// Why the request failed. Absent if it succeeded.
    pub reason: Option<String>,
    #[serde(default)]
    pub context: String,
    #[serde(default)]
    pub versions: Vec<Version>,
}

#[derive(Debug, Deserialize)]
pub struct Version {
    pub value: Vec<u8>,
    pub metadata: BTreeMap<String, String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Effects {
    append: Option<Append>,
    packets: Vec<Packet>,
    replies: Vec<Reply>,
    wake_in_ms: Option<f64>,
}

#[derive(Deserialize)]
struct Append {
    batch: u32,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    bytes: Uint8Array,
    replace: bool,
}

#[derive(Deserialize)]
struct Packet {
    #[serde(with = "serde_wasm_bindgen::preserve")]
    bytes: Uint8Array,
}

fn from_js<T: DeserializeOwned>(value: JsValue) -> T {
    serde_wasm_bindgen::from_value(value).expect("the value has its declared type")
}

/// Like `unwrap`, but shows the message of a JavaScript error.
#[track_caller]
pub fn or_panic<T>(result: Result<T, JsError>) -> T {
    match result {
        Ok(value) => value,
        Err(error) => panic!("{:?}", JsValue::from(error)),
    }
}
