//! The messages with which hosts deal with refused records. Nodes never see them.

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::wire::scan::LocalPage;
use crate::wire::{DecodeError, RingId, TooLong, body, frame};

/// The first byte of a refusal frame's body. No other message begins with it.
const TAG: u8 = 0x7d;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum RefusalMessage {
    Report(RefusalReport),
    /// Precedes the negative response to a `Transfer`: only these records were not stored.
    PartialChunk {
        request: RequestId,
        refused: Vec<Key>,
    },
    PagePart {
        scan: u32,
        part: PagePart,
    },
}

/// What the sender refuses at present.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct RefusalReport {
    pub is_full: bool,
    pub keys: Vec<Key>,
    /// Whether it refuses more keys than these.
    pub has_more: bool,
}

/// A part of the response to a scan, for a key whose replica and hints do not fit in one record.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct PagePart {
    /// The hash of all parts together. A repeated request may get other parts.
    pub hash: u64,
    pub index: u32,
    pub count: u32,
    pub page: LocalPage,
}

impl RefusalMessage {
    /// Returns the message as a frame, unless that would be too long.
    pub fn encode(&self, ring: RingId, from: NodeId, to: NodeId) -> Result<Vec<u8>, TooLong> {
        let mut bytes = Vec::new();
        frame::encode_body(ring, from, to, &(TAG, self), &mut bytes).map(|()| bytes)
    }

    /// Reads a frame's body. Returns `None` if it is not a refusal frame.
    pub fn decode(bytes: &[u8]) -> Option<Result<RefusalMessage, DecodeError>> {
        bytes.strip_prefix(&[TAG]).map(body::read)
    }
}
