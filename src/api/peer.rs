//! What a real node returns to its driver.

use super::{Bytes, Entries, Ring, StoredHint, Version};

api! {
    /// The ring as one real node knows it.
    pub struct PeerRing {
        #[serde(flatten)]
        pub ring: Ring,
        /// This node's index. Null while it is not a member.
        #[serde(rename = "self")]
        pub own_index: Option<u32>,
        pub name: String,
    }

    /// What a real node stores and believes.
    pub struct PeerState {
        pub now_ms: f64,
        pub name: String,
        pub is_member: bool,
        pub keys: Entries<Vec<Version>>,
        pub hints: Vec<StoredHint>,
        pub members: Vec<String>,
        pub suspects: Vec<String>,
        pub partitions: usize,
        /// How many partitions it replicates. 0 once it has left and transferred them all.
        pub homes: usize,
    }

    /// The work that a driver must do next.
    #[serde(rename_all = "camelCase")]
    pub struct Effects<'a> {
        pub append: Option<Append<'a>>,
        pub packets: Vec<Packet<'a>>,
        pub replies: Vec<Reply<'a>>,
        pub wake_in_ms: Option<f64>,
    }

    /// A batch to write to the journal.
    pub struct Append<'a> {
        pub batch: u32,
        pub bytes: Bytes<'a>,
        /// Whether the bytes replace the whole journal.
        pub replace: bool,
    }

    pub struct Packet<'a> {
        pub to: u32,
        pub bytes: Bytes<'a>,
    }

    /// A member that accepts connections.
    pub struct Dial<'a> {
        pub node: u32,
        pub name: &'a str,
        pub address: &'a str,
    }

    /// The response to a client's request.
    #[derive(Default)]
    pub struct Reply<'a> {
        pub request: f64,
        pub outcome: ReplyKind,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub context: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub coordinator: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub versions: Option<Vec<RawVersion<'a>>>,
        /// An entity tag for `versions`, the same on every node.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub tag: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reason: Option<FailureReason>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub error: Option<String>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub definite: Option<bool>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub needed: Option<u32>,
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reached: Option<u32>,
    }

    #[derive(Default)]
    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum ReplyKind {
        Put,
        Got,
        #[default]
        Failed,
        View,
    }

    #[derive(Copy, PartialEq, Eq)]
    #[serde(rename_all = "kebab-case")]
    pub enum FailureReason {
        #[serde(rename = "too few healthy")]
        TooFewHealthy,
        Overloaded,
        #[serde(rename = "too many siblings")]
        TooManySiblings,
        #[serde(rename = "disk full")]
        DiskFull,
        #[serde(rename = "bad quorum")]
        BadQuorum,
        #[serde(rename = "too large")]
        TooLarge,
        #[serde(rename = "not a member")]
        NotAMember,
        #[serde(rename = "no primary")]
        NoPrimary,
        Timeout,
    }

    /// A version with its value as bytes.
    pub struct RawVersion<'a> {
        pub value: Bytes<'a>,
        pub metadata: Entries<String>,
        pub deleted: bool,
        pub clock: Entries<u64>,
        /// As in [`Version::id`].
        pub id: String,
    }

    /// Frames accepted, sent and dropped, by reason.
    pub struct FrameCounts {
        pub taken: u64,
        pub mangled: u64,
        pub alien: u64,
        pub for_others: u64,
        pub overflowed: u64,
        pub sent: u64,
        pub too_long: u64,
        pub unwelcome: u64,
    }
}

#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen(typescript_custom_section)]
const PUMPED: &str = "export type Pumped = Effects & { dials: Dial[] };";
