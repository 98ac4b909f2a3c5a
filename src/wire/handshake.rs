//! The handshake of a socket: both ends prove that they know the ring's secret, and neither sends it.
//!
//! ```text
//!   caller                                       server
//!     │── opening: hello, dialled name, nonce ─────▶│
//!     │◀─────────────── challenge: own name, nonce ─│
//!     │── entry proof ─────────────────────────────▶│  may now wake its node
//!     │◀────────────────────── server proof, hello ─│
//!     │── caller proof ────────────────────────────▶│
//! ```
//!
//! A proof is an HMAC-SHA-256 of its role, the opening, the challenge and the server's hello. Only
//! the entry proof lacks that hello: a stranger must not get it, and a sleeping node has none yet.
//!
//! The hellos are opaque here, so nodes and observers share this code. The messages around them must
//! not change with the wire version, or nodes of two releases could not name each other.

use std::fmt;

use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::wire::hello::{HELLO_BYTES_MAX, MAGIC};
use crate::wire::names::is_node_name;
use crate::wire::{NODE_NAME_MAX, Secret};

/// A random number that is used for one handshake.
pub type Nonce = [u8; 16];

const CHALLENGE_TAG: u8 = 8;
const PROOF_TAG: u8 = 9;
const MAC_BYTES: usize = 32;
/// An opening and a challenge both end with a name, padded with zeros, and a nonce.
const SUFFIX_BYTES: usize = NODE_NAME_MAX + size_of::<Nonce>();

/// One end of a handshake. It does no I/O: the owner sends what the methods return.
#[derive(Debug)]
pub struct Handshake {
    secret: Secret,
    state: State,
    opening: Vec<u8>,
    challenge: Vec<u8>,
    server_hello: Vec<u8>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    AwaitingOpening,
    AwaitingChallenge,
    Awaiting(Role),
    /// The other end has given this proof, and its hello waits for [`Handshake::accept_hello`].
    Proved(Role),
    Complete,
    Failed,
}

/// Which of the three proofs a message is. No proof is valid as another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Entry = 1,
    Server = 2,
    Caller = 3,
}

/// Why a handshake has failed. The socket must then be closed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HandshakeError {
    Malformed,
    /// The caller began with the handshake of a wire version before 8.
    OlderRelease,
    WrongProof,
    OtherNode {
        dialled: String,
        found: String,
    },
}

impl fmt::Display for HandshakeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            HandshakeError::Malformed => f.write_str("the first message is not a valid handshake"),
            HandshakeError::OlderRelease => f.write_str(
                "incompatible release: 0.13.0 and earlier cannot connect; update all nodes and pages",
            ),
            HandshakeError::WrongProof => f.write_str("the secret does not match"),
            HandshakeError::OtherNode { dialled, found } => {
                write!(f, "expected the node {dialled} at this address, but found {found}")
            }
        }
    }
}

impl std::error::Error for HandshakeError {}

impl Handshake {
    /// Begins as the caller, who then sends [`Handshake::opening`]. `dialled` is the name of the
    /// node that must respond, or empty if it is unknown.
    ///
    /// # Errors
    /// If `dialled` is not a valid name.
    pub fn dial(
        secret: Secret,
        nonce: Nonce,
        hello: &[u8],
        dialled: &str,
    ) -> Result<Handshake, HandshakeError> {
        let opening = with_suffix(hello, dialled, nonce)?;
        Ok(Handshake { opening, ..Handshake::new(secret, State::AwaitingChallenge) })
    }

    /// Begins as the server with this name.
    ///
    /// # Errors
    /// If `name` is not a valid name.
    pub fn listen(secret: Secret, nonce: Nonce, name: &str) -> Result<Handshake, HandshakeError> {
        let challenge = with_suffix(&[CHALLENGE_TAG], name, nonce)?;
        Ok(Handshake { challenge, ..Handshake::new(secret, State::AwaitingOpening) })
    }

    fn new(secret: Secret, state: State) -> Handshake {
        let (opening, challenge, server_hello) = Default::default();
        Handshake { secret, state, opening, challenge, server_hello }
    }

    /// Returns the caller's first message.
    pub fn opening(&self) -> &[u8] {
        &self.opening
    }

    /// Takes the other end's next message, and returns the reply, if there is one.
    ///
    /// # Errors
    /// If the message is not the expected one. Every later message is then refused too.
    pub fn receive(&mut self, message: &[u8]) -> Result<Option<Vec<u8>>, HandshakeError> {
        let (state, reply) = match std::mem::replace(&mut self.state, State::Failed) {
            State::AwaitingOpening => {
                (State::Awaiting(Role::Entry), Some(self.on_opening(message)?))
            }
            State::AwaitingChallenge => {
                (State::Awaiting(Role::Server), Some(self.on_challenge(message)?))
            }
            State::Awaiting(role) => {
                self.verify(role, message)?;
                (if role == Role::Caller { State::Complete } else { State::Proved(role) }, None)
            }
            State::Proved(_) | State::Complete | State::Failed => {
                return Err(HandshakeError::Malformed);
            }
        };
        self.state = state;
        Ok(reply)
    }

    /// Returns the other end's hello, once that end has proved itself and until it is accepted.
    pub fn proved_hello(&self) -> Option<&[u8]> {
        match self.state {
            State::Proved(Role::Server) => Some(&self.server_hello),
            State::Proved(_) => Some(&self.opening[..self.opening.len() - SUFFIX_BYTES]),
            _ => None,
        }
    }

    /// Accepts [`Handshake::proved_hello`], and returns this end's last message. A server passes its
    /// own hello. A caller has sent its own already, so `own_hello` is ignored.
    ///
    /// # Errors
    /// If there is no such hello.
    pub fn accept_hello(&mut self, own_hello: &[u8]) -> Result<Vec<u8>, HandshakeError> {
        match self.state {
            State::Proved(Role::Server) => {
                self.state = State::Complete;
                Ok(self.proof(Role::Caller))
            }
            State::Proved(_) => {
                self.state = State::Awaiting(Role::Caller);
                self.server_hello = own_hello.to_vec();
                Ok([&self.proof(Role::Server), own_hello].concat())
            }
            _ => Err(HandshakeError::Malformed),
        }
    }

    /// Returns whether the socket may carry data.
    pub fn is_complete(&self) -> bool {
        self.state == State::Complete
    }

    fn on_opening(&mut self, opening: &[u8]) -> Result<Vec<u8>, HandshakeError> {
        if is_of_older_release(opening) {
            return Err(HandshakeError::OlderRelease);
        }
        let (hello, _) = split_suffix(opening)?;
        if hello.is_empty() || hello.len() > HELLO_BYTES_MAX {
            return Err(HandshakeError::Malformed);
        }
        self.opening = opening.to_vec();
        Ok(self.challenge.clone())
    }

    fn on_challenge(&mut self, challenge: &[u8]) -> Result<Vec<u8>, HandshakeError> {
        let (tag, found) = split_suffix(challenge)?;
        if tag != [CHALLENGE_TAG] {
            return Err(HandshakeError::Malformed);
        }
        let (_, dialled) = split_suffix(&self.opening)?;
        // The proof covers the challenge, so only the node that it names can use the proof.
        if !dialled.is_empty() && dialled != found {
            return Err(HandshakeError::OtherNode { dialled: dialled.into(), found: found.into() });
        }
        self.challenge = challenge.to_vec();
        Ok(self.proof(Role::Entry))
    }

    fn verify(&mut self, role: Role, message: &[u8]) -> Result<(), HandshakeError> {
        let body = message.strip_prefix(&[PROOF_TAG]);
        let parts = body.and_then(|body| body.split_at_checked(MAC_BYTES));
        let (mac, hello) = parts.ok_or(HandshakeError::WrongProof)?;
        let hello_bytes_max = if role == Role::Server { HELLO_BYTES_MAX } else { 0 };
        if hello.len() > hello_bytes_max {
            return Err(HandshakeError::WrongProof);
        }
        if role == Role::Server {
            self.server_hello = hello.to_vec();
        }
        // This comparison takes constant time.
        self.mac(role).verify_slice(mac).map_err(|_| HandshakeError::WrongProof)
    }

    fn proof(&self, role: Role) -> Vec<u8> {
        [&[PROOF_TAG][..], &self.mac(role).finalize().into_bytes()].concat()
    }

    fn mac(&self, role: Role) -> Hmac<Sha256> {
        let mut mac = Hmac::new_from_slice(self.secret.bytes()).expect("HMAC takes any key");
        mac.update(&[role as u8]);
        for part in [&self.opening, &self.challenge, &self.server_hello] {
            mac.update(&(part.len() as u32).to_be_bytes());
            mac.update(part);
        }
        mac
    }
}

/// Recognises the hellos that nodes and observers sent up to wire version 7.
fn is_of_older_release(message: &[u8]) -> bool {
    matches!(message.strip_prefix(&MAGIC), Some([0, ..8, ..])) || message.starts_with(&[3, 1])
}

fn with_suffix(start: &[u8], name: &str, nonce: Nonce) -> Result<Vec<u8>, HandshakeError> {
    if !name.is_empty() && !is_node_name(name) {
        return Err(HandshakeError::Malformed);
    }
    Ok([start, name.as_bytes(), &[0; NODE_NAME_MAX][name.len()..], &nonce].concat())
}

/// Returns what precedes a message's suffix, and the name in it.
fn split_suffix(message: &[u8]) -> Result<(&[u8], &str), HandshakeError> {
    let (start, suffix) =
        message.split_last_chunk::<SUFFIX_BYTES>().ok_or(HandshakeError::Malformed)?;
    let name = str::from_utf8(&suffix[..NODE_NAME_MAX]).map(|name| name.trim_end_matches('\0'));
    match name {
        Ok(name) if name.is_empty() || is_node_name(name) => Ok((start, name)),
        _ => Err(HandshakeError::Malformed),
    }
}

#[cfg(test)]
mod tests;
