//! Names each kind of message, and each reason for losing one, for use inside a caption.

use crate::describe::kind::MessageKind;
use crate::sim::log::Hop;
use crate::sim::network::Loss;
use crate::sim::world::World;

/// Returns a noun phrase for the message.
pub fn describe(world: &World, hop: &Hop) -> String {
    let key = hop.key.as_ref().map_or_else(String::new, |key| format!("{key:?}"));
    let owner = hop.hint_for.map_or("", |node| world.setup().name(node));
    match hop.kind {
        MessageKind::HandoffAnswer | MessageKind::TransferAnswer | MessageKind::MendAnswer
            if hop.is_refusal =>
        {
            "a rejection (out of capacity)".into()
        }
        MessageKind::Put => format!("a write to {key}"),
        MessageKind::PutAccepted => "a write acknowledgement".into(),
        MessageKind::PutRefused => "a rejection of the write (out of capacity)".into(),
        MessageKind::Get => format!("a read request for {key}"),
        MessageKind::GetFound => "a read response".into(),
        MessageKind::GetNothing => "a \"not found\" response".into(),
        MessageKind::ReadRepair => format!("a read repair for {key}"),
        MessageKind::ReadRepairAnswer => "a read repair acknowledgement".into(),
        MessageKind::Hint => format!("a write to {key} with a hint for {owner}"),
        MessageKind::Handoff => format!("a hinted replica of {key}"),
        MessageKind::HandoffAnswer => "a handoff acknowledgement".into(),
        MessageKind::GossipDigest => "a gossip digest of heartbeats".into(),
        MessageKind::GossipNews => "a gossip reply with newer heartbeats".into(),
        MessageKind::Probe => "a liveness probe".into(),
        MessageKind::ProbeAnswer => "a probe response".into(),
        MessageKind::View => "a membership list".into(),
        MessageKind::Join => "a request to join the ring".into(),
        MessageKind::NotHome => "a notice that the key has moved".into(),
        MessageKind::Offer => "an offer to transfer a partition".into(),
        MessageKind::OfferAnswer => "a response to a transfer offer".into(),
        MessageKind::Transfer => "a batch of records for a partition transfer".into(),
        MessageKind::TransferAnswer => "a transfer acknowledgement".into(),
        MessageKind::Compare => "Merkle tree hashes to compare".into(),
        MessageKind::CompareAnswer => "a list of the Merkle branches that differ".into(),
        MessageKind::Keys => "the key hashes of the Merkle leaves that differ".into(),
        MessageKind::KeysAnswer => "the records that differ and a list of keys to send back".into(),
        MessageKind::Mend => "the records that anti-entropy requested".into(),
        MessageKind::MendAnswer => "an anti-entropy acknowledgement".into(),
        MessageKind::Bury => format!("a request to garbage-collect the tombstone of {key}"),
        MessageKind::BuryAnswer => "a response about garbage-collecting a tombstone".into(),
        MessageKind::Forward => format!("a forwarded write to {key}"),
        MessageKind::ForwardAnswer => "a response to a forwarded write".into(),
    }
}

/// Returns a clause that says why a message to the node named `to` did not arrive.
pub fn loss(why: Loss, to: &str) -> String {
    match why {
        Loss::Dropped => "the network dropped the message".into(),
        Loss::Cut => "a network partition blocked the message".into(),
        Loss::DestinationDown => format!("{to} is down"),
        Loss::QueueFull => format!("{to}'s queue is full"),
        Loss::ByHand => "the message was dropped on purpose".into(),
        Loss::Damaged => "the message was corrupted and discarded".into(),
    }
}
