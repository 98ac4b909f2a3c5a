//! The messages with which hosts list the records of a whole ring. Nodes never see them.

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::protocol::message::Chunk;
use crate::wire::{DecodeError, RingId, TooLong, body, frame};

/// The first byte of a scan frame's body. No node message begins with it.
const TAG: u8 = 0x7f;

/// A request for one page of a host's records, or the response.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum ScanMessage {
    /// Asks for up to `limit` records after a key, in ring order.
    Request {
        scan: u32,
        after: Option<Key>,
        limit: u32,
    },
    Response {
        scan: u32,
        page: LocalPage,
    },
}

/// Consecutive records of one host, hinted replicas and tombstones included.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LocalPage {
    pub records: Chunk,
    pub has_more: bool,
    /// The digest of the host's membership view.
    pub view: u64,
    pub is_refilling: bool,
}

impl ScanMessage {
    /// Returns the message as a frame.
    ///
    /// # Errors
    /// When the frame would be too long.
    pub fn encode(&self, ring: RingId, from: NodeId, to: NodeId) -> Result<Vec<u8>, TooLong> {
        let mut bytes = Vec::new();
        frame::encode_body(ring, from, to, &(TAG, self), &mut bytes).map(|()| bytes)
    }

    /// Reads a frame's body. Returns `None` if it is not a scan frame.
    pub fn decode(bytes: &[u8]) -> Option<Result<ScanMessage, DecodeError>> {
        bytes.strip_prefix(&[TAG]).map(body::read)
    }
}
