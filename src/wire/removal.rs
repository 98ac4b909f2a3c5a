//! The messages with which hosts take turns to remove members. Nodes never see them.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::base::id::NodeId;
use crate::data::view::View;

/// A request for permission to remove members, or a response to it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum RemovalMessage {
    Request {
        round: u32,
    },
    /// The sender goes first.
    Defer {
        round: u32,
    },
    /// The view includes every removal that the sender has decided.
    Grant {
        round: u32,
        view: Rc<View>,
        /// The hosts that have the sender's permission, and have not reported the end.
        permitted: Vec<NodeId>,
    },
    /// Asks whether the removals of a granted round have ended.
    Query {
        round: u32,
    },
    /// The sender has no removal in progress. The view includes those that it has decided.
    End {
        round: u32,
        view: Rc<View>,
    },
    /// Tells the other hosts, for their logs.
    Abandoned(Abandoned),
}

/// What a forced removal has given up.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Abandoned {
    /// The node whose removal was forced.
    pub removed: NodeId,
    /// The leaving nodes that held the only complete replicas.
    pub nodes: Vec<NodeId>,
    pub partitions: u32,
}
