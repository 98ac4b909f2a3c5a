//! The [handshake of a socket](crate::wire::Handshake) for JavaScript, with random nonces.

use wasm_bindgen::prelude::*;

use crate::wasm::peer::Peer;
use crate::wasm::{said, secret_from};
use crate::wire::{self, HandshakeError, Nonce};

/// One end of a socket's handshake. Call `free` when it has ended.
#[wasm_bindgen]
pub struct Handshake(wire::Handshake);

#[wasm_bindgen]
impl Peer {
    /// Begins a handshake as the caller. `dialled` is the expected node's name, or empty.
    #[wasm_bindgen(js_name = dialHandshake)]
    pub fn dial_handshake(secret: &str, hello: &[u8], dialled: &str) -> Result<Handshake, JsError> {
        let handshake = wire::Handshake::dial(secret_from(secret)?, nonce()?, hello, dialled);
        handshake.map(Handshake).map_err(said)
    }

    /// Begins a handshake as the server with this name.
    #[wasm_bindgen(js_name = listenHandshake)]
    pub fn listen_handshake(secret: &str, name: &str) -> Result<Handshake, JsError> {
        wire::Handshake::listen(secret_from(secret)?, nonce()?, name).map(Handshake).map_err(said)
    }
}

#[wasm_bindgen]
impl Handshake {
    /// Returns the caller's first message.
    pub fn opening(&self) -> Vec<u8> {
        self.0.opening().to_vec()
    }

    /// Takes the other end's next message, and returns the reply, if there is one. Throws the
    /// reason for a refusal, which is named `OtherRelease` if the caller's release is too old.
    pub fn receive(&mut self, message: &[u8]) -> Result<Option<Vec<u8>>, js_sys::Error> {
        self.0.receive(message).map_err(|cause| {
            let error = js_sys::Error::new(&cause.to_string());
            if cause == HandshakeError::OlderRelease {
                error.set_name("OtherRelease");
            }
            error
        })
    }

    /// Returns the other end's hello, once that end has proved itself and until it is accepted.
    #[wasm_bindgen(js_name = provedHello)]
    pub fn proved_hello(&self) -> Option<Vec<u8>> {
        self.0.proved_hello().map(<[u8]>::to_vec)
    }

    /// Accepts that hello, and returns this end's last message. Only a server passes its own hello.
    #[wasm_bindgen(js_name = acceptHello)]
    pub fn accept_hello(&mut self, own_hello: Option<Vec<u8>>) -> Result<Vec<u8>, JsError> {
        self.0.accept_hello(&own_hello.unwrap_or_default()).map_err(said)
    }

    /// Returns whether the socket may carry data.
    #[wasm_bindgen(js_name = isComplete)]
    pub fn is_complete(&self) -> bool {
        self.0.is_complete()
    }
}

fn nonce() -> Result<Nonce, JsError> {
    let mut nonce = Nonce::default();
    getrandom::fill(&mut nonce).map_err(said)?;
    Ok(nonce)
}
