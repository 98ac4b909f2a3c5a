//! The messages with which hosts list the records of a whole ring. Nodes never see them.

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::protocol::message::Chunk;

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
    Part {
        scan: u32,
        part: PagePart,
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

/// A part of a response, for a key whose replica and hints do not fit in one record.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PagePart {
    /// The hash of all parts together. A repeated request may get other parts.
    pub hash: u64,
    pub index: u32,
    pub count: u32,
    pub page: LocalPage,
}
