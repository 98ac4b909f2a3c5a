//! An administrator's commands to a node (§4.8.1).

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::base::id::{NodeId, PartitionId};

/// What an administrator asks of a node. Explicit: no failure ever makes a node leave.
#[derive(Clone, Debug)]
pub enum Admin {
    /// Take this node, which may be the one that is asked, into the ring. No effect on a member.
    Join(Rc<Newcomer>),
    /// Ask `via` to take this node into its ring, and go on asking until it is a member.
    JoinThrough { via: NodeId, newcomer: Rc<Newcomer> },
    /// This node, which may be the one that is asked, belongs to the ring no more. The only member
    /// stays: nobody would have what it holds.
    Leave { node: NodeId },
    /// The node that is asked now listens at this address.
    Advertise(Rc<str>),
    /// Forces a removal: passes the places of these nodes on, without their records. The places of
    /// one partition are adjacent.
    Abandon(Vec<(PartitionId, NodeId)>),
    /// The node continues as a new actor, which has used no counter and so needs no floors. The
    /// driver may drop them from the disk together with storing the new identity.
    ForgetFloors,
}

/// A node that is to join a ring.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Newcomer {
    pub node: NodeId,
    /// Its share of tokens against the others', in thousandths.
    pub weight: u32,
    /// Its data centre; empty where nobody said.
    pub zone: Rc<str>,
    pub name: Rc<str>,
    /// Where it listens; empty when it cannot be dialled.
    pub address: Rc<str>,
}
