//! The message that says why a host is full. It precedes each report that says that it is.

use serde::{Deserialize, Serialize};

use crate::base::id::NodeId;
use crate::wire::{DecodeError, RingId, TooLong, body, frame};

/// The first byte of the frame's body. No other message begins with it.
const TAG: u8 = 0x7c;

/// Why a node refuses puts. Each cause has a different remedy. `deleting_helps` says whether
/// deletes could free much, although each leaves a tombstone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Fullness {
    /// The node stores as much as its configuration allows.
    Limit { mib: u32, deleting_helps: bool },
    /// The disk has room only for deletes and a compaction.
    LowSpace { deleting_helps: bool },
    /// An append has found no room, so deletes fail too.
    NoSpace,
}

impl Fullness {
    /// Returns the message as a frame.
    pub fn encode(self, ring: RingId, from: NodeId, to: NodeId) -> Result<Vec<u8>, TooLong> {
        let mut bytes = Vec::new();
        frame::encode_body(ring, from, to, &(TAG, self), &mut bytes).map(|()| bytes)
    }

    /// Reads a frame's body. Returns `None` if it holds another kind of message.
    pub fn decode(bytes: &[u8]) -> Option<Result<Fullness, DecodeError>> {
        bytes.strip_prefix(&[TAG]).map(body::read)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::{HEADER_BYTES, decode_body};
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn the_encoding_is_stable_and_is_no_message_of_a_node() {
        let samples: [(Fullness, &[u8]); 3] = [
            (Fullness::Limit { mib: 512, deleting_helps: true }, &[124, 0, 128, 4, 1]),
            (Fullness::LowSpace { deleting_helps: false }, &[124, 1, 0]),
            (Fullness::NoSpace, &[124, 2]),
        ];
        for (fullness, body) in samples {
            let frame = fullness.encode(RingId([1; 16]), NodeId(2), NodeId(3)).unwrap();
            assert_eq!(&frame[HEADER_BYTES..], body);
            assert_eq!(Fullness::decode(body), Some(Ok(fullness)));
            assert!(decode_body(body).is_err());
        }
    }
}
