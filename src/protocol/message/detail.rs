//! The notices that a node emits only while an observer watches it. Each names its cause.

use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::base::id::{NodeId, RequestId};
use crate::data::version::Record;

/// What moves a version between nodes, or removes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mechanism {
    Write,
    Handoff,
    ReadRepair,
    AntiEntropy,
    /// A change of membership, which moves replicas and readdresses hints.
    Transfer,
    GarbageCollection,
}

/// Why a node stores, drops or sends a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    pub mechanism: Mechanism,
    /// The request, or the step of background work, under the id that its messages carry.
    pub request: Option<RequestId>,
    /// The node that has sent the record, or whose acknowledgement lets it be dropped.
    pub peer: Option<NodeId>,
}

impl Cause {
    /// A message of another node.
    pub fn message(mechanism: Mechanism, request: RequestId, peer: NodeId) -> Cause {
        Cause { mechanism, request: Some(request), peer: Some(peer) }
    }

    /// A request that the node itself runs.
    pub fn own(mechanism: Mechanism, request: RequestId) -> Cause {
        Cause { mechanism, request: Some(request), peer: None }
    }

    /// A decision of the node that belongs to no request.
    pub const fn local(mechanism: Mechanism) -> Cause {
        Cause { mechanism, request: None, peer: None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Detail {
    /// The node's replica of a key, or its hint for another node, is now `record`.
    Changed { key: Key, hint_for: Option<NodeId>, record: Option<Record>, cause: Cause },
    /// The node sends a record. For a read repair, `to` may be the node itself, and the cause's
    /// peer is the replica whose response had the missing version.
    HandsOn { key: Key, to: NodeId, cause: Cause },
    /// A node has not responded in time to a client's request that this node runs.
    TimedOut { request: RequestId, node: NodeId },
}
