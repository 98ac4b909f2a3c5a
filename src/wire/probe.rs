//! The questions of a health check, and a host's responses. They travel as text in the observer
//! protocol, and nodes never see them.

use std::rc::Rc;

use base64ct::{Base64Unpadded, Encoding as _};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::data::merkle::LeafSet;
use crate::data::version::Record;
use crate::data::view::View;
use crate::wire::body;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Probe {
    Layout,
    State,
    /// Asks for the Merkle root of every partition of which the node stores records.
    Roots,
    /// Asks for the hashes below each of these branches.
    Children(Vec<(PartitionId, u16)>),
    /// Asks for the replicas in these leaves.
    Leaves(Vec<(PartitionId, LeafSet)>),
    /// Asks for all that the node stores of these keys.
    Keys(Vec<Key>),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Response {
    /// Changes whenever the node starts.
    pub incarnation: u64,
    /// The digest of the node's membership view.
    pub view: u64,
    pub finding: Finding,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Finding {
    Layout(Layout),
    State(NodeState),
    Roots(Vec<Root>),
    Children(Vec<u64>),
    /// Responds to the first `complete` entries of `Leaves` or `Keys`.
    Copies {
        copies: Vec<StoredCopy>,
        complete: u32,
    },
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Layout {
    pub view: Rc<View>,
    pub has_handoff: bool,
    pub has_anti_entropy: bool,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct NodeState {
    /// Its records, of which `deleted` have only tombstones.
    pub keys: u32,
    pub deleted: u32,
    /// The records in partitions of which the node is not a replica.
    pub strays: u32,
    pub is_full: bool,
    pub is_refilling: bool,
    /// The members that it suspects or has not heard from, and whether a request has timed out.
    pub suspects: Vec<(NodeId, bool)>,
    /// Some of the keys whose records it refuses.
    pub refused: Vec<Key>,
    /// The number of hints for each node.
    pub hint_counts: Vec<(NodeId, u32)>,
    /// As many of the hints as fit.
    pub hints: Vec<StoredCopy>,
    pub repairs: Repairs,
}

/// The records that each mechanism has moved at a node since it started.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Repairs {
    pub handoff: u32,
    pub read_repair: u32,
    pub anti_entropy: u32,
    pub transfer: u32,
}

/// Its size does not depend on the number of keys.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Root {
    pub partition: PartitionId,
    #[serde(with = "postcard::fixint::le")]
    pub hash: u64,
    #[serde(with = "postcard::fixint::le")]
    pub keys: u32,
    /// Those of the keys that have only tombstones.
    #[serde(with = "postcard::fixint::le")]
    pub deleted: u32,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct StoredCopy {
    pub key: Key,
    pub role: Role,
    /// The record's [outline](crate::data::version::Siblings::outline).
    pub record: Record,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Role {
    Replica,
    HintFor(NodeId),
}

pub fn to_text(message: &impl Serialize) -> String {
    let mut bytes = Vec::new();
    body::append(message, &mut bytes, usize::MAX).expect("without a limit nothing is too long");
    Base64Unpadded::encode_string(&bytes)
}

pub fn from_text<T: Serialize + DeserializeOwned>(text: &str) -> Option<T> {
    body::read(&Base64Unpadded::decode_vec(text).ok()?).ok()
}
