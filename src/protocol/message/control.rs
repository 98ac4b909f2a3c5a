//! What a driver tells a node about its surroundings, and the reports that it takes out.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::base::id::{ClientId, NodeId, RequestId};
use crate::base::time::Instant;
use crate::data::view::View;
use crate::protocol::config::Limits;

/// An input that only updates the node's memory. It starts no work and adds nothing to the outbox,
/// so its effects show in later calls.
#[derive(Clone, Debug)]
pub enum Control {
    /// Whether the disk has no room even for deletes. The node then refuses every write.
    ReadOnly(bool),
    /// The members that report that they are full. The node may be one of them.
    FullNodes(Vec<NodeId>),
    /// A member may now accept a key that it has refused.
    RefusalWithdrawn { by: NodeId },
    /// A member's [`Outbox::partial_chunk`](super::Outbox::partial_chunk). It must arrive before
    /// that member's response to the chunk.
    PartialChunk { from: NodeId, chunk: PartialChunk },
    /// The client of the request that follows waits until `at`, instead of the request timeout.
    Deadline { client: ClientId, request: u64, at: Instant },
    /// Replaces the limits of the node's configuration. Data that exceeds them stays.
    Limits(Box<Limits>),
    /// Reseeds the node's random choices. Timers that are set stay.
    Reseed(u64),
    /// Drops the deadlines of requests that have ended. Most end in time, so a driver saves work if
    /// it passes this when its timer fires, and wakes the node only if `next_wakeup` is still due.
    PruneDeadlines,
    /// Brings all Merkle trees up to date, so that reading their hashes is cheap.
    RefreshTrees,
    /// Switches repair mechanisms. One that comes back on is due at once, so ask for `next_wakeup`.
    Switches(Switches),
    /// The node has started with a lost disk, and without safe recovery. So it compares with each of
    /// its peers once, even while anti-entropy is switched off.
    DiskLost,
}

/// The repair mechanisms that may run, provided that the node's configuration enables them. A node
/// starts with all of them on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switches {
    pub hinted_handoff: bool,
    /// A blocking read repair is a part of its read, and always runs.
    pub read_repair: bool,
    pub anti_entropy: bool,
}

impl Default for Switches {
    fn default() -> Switches {
        Switches { hinted_handoff: true, read_repair: true, anti_entropy: true }
    }
}

/// The records of a transferred chunk that were refused, while all its others were stored.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PartialChunk {
    pub request: RequestId,
    pub refused: Vec<Key>,
}

/// A change of its view in which a node has passed replicas on.
#[derive(Clone, Debug)]
pub struct Passes {
    pub before: Rc<View>,
    pub after: Rc<View>,
    /// The removed nodes that it suspected.
    pub lost: Vec<NodeId>,
}
