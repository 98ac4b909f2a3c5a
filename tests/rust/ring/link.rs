//! A node's connection to its ring. Both transports deliver each packet to all other nodes.

use js_sys::{Promise, Uint8Array};
use wasm_bindgen::convert::TryFromJsValue;
use wasm_bindgen::prelude::*;
use web_sys::WebSocket;

use dynamo_playground::wasm::channel::Channel;
use dynamo_playground::wasm::socket::Socket;

use crate::alarm::{Alarm, now_ms};
use crate::node::{SECRET, or_panic};

/// `tools/lib/test-relay.mjs` writes the relay's URL to this file, and the test runner serves the
/// crate's folder. A URL that was compiled in would rebuild the tests for each run.
const RELAY_URL_FILE: &str = "/.test-relay.txt";
const CONNECT_MS_MAX: f64 = 20_000.0;

#[derive(Clone, Copy)]
pub enum Transport {
    BroadcastChannel,
    WebSocket,
}

/// Dropping a link closes it.
pub enum Link {
    Channel(Channel),
    Socket(Socket),
}

impl Link {
    /// Connects to a ring. Input then ends the alarm's sleep.
    pub async fn open(transport: Transport, ring: &str, alarm: &Alarm) -> Link {
        let wake = Some(alarm.callback());
        match transport {
            Transport::BroadcastChannel => {
                Link::Channel(from_handle(Channel::open(ring, SECRET, wake)))
            }
            Transport::WebSocket => {
                let url = format!("{}/{ring}", relay_url().await);
                let socket: Socket = from_handle(Socket::open(&url, wake));
                let deadline_ms = now_ms() + CONNECT_MS_MAX;
                while socket.state() == WebSocket::CONNECTING && now_ms() < deadline_ms {
                    alarm.sleep_until(deadline_ms).await;
                }
                assert_eq!(socket.state(), WebSocket::OPEN, "no relay listens at {url}");
                Link::Socket(socket)
            }
        }
    }

    pub fn send(&self, packet: &[u8]) {
        match self {
            Link::Channel(channel) => or_panic(channel.post(packet)),
            Link::Socket(socket) => assert!(socket.send(packet), "the socket dropped a packet"),
        }
    }

    /// Returns the packets that have arrived since the last call.
    pub fn take(&self) -> Vec<Vec<u8>> {
        let packets = match self {
            Link::Channel(channel) => channel.take(),
            Link::Socket(socket) => socket.take(),
        };
        packets.iter().map(|packet| packet.unchecked_into::<Uint8Array>().to_vec()).collect()
    }
}

/// Takes the Rust value out of the JavaScript handle that `open` returns.
fn from_handle<T: TryFromJsValue>(handle: Result<JsValue, JsError>) -> T {
    T::try_from_js_value(or_panic(handle)).expect("the handle has the transport's class")
}

async fn relay_url() -> String {
    let response = fetch(RELAY_URL_FILE).await.expect("the test runner responds");
    let response: Response = response.unchecked_into();
    assert!(response.ok(), "no relay is running: use `npm test -- wasm-pack`, which starts one");
    response.text().await.ok().and_then(|url| url.as_string()).expect("the file has a URL")
}

#[wasm_bindgen]
extern "C" {
    type Response;

    fn fetch(url: &str) -> Promise;

    #[wasm_bindgen(method, getter)]
    fn ok(this: &Response) -> bool;

    #[wasm_bindgen(method)]
    fn text(this: &Response) -> Promise;
}
