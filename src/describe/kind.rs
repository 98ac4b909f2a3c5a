//! The kinds of message that the page draws and that scenarios name.

use crate::protocol::message::Message;

macro_rules! kinds {
    ($($variant:ident($number:literal) = $word:literal,)+) => {
        /// What a message is to the eye. The page gets the numbers in `www/pkg/kinds.js`.
        #[cfg_attr(all(target_arch = "wasm32", feature = "world"), wasm_bindgen::prelude::wasm_bindgen)]
        #[repr(u8)]
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum MessageKind { $($variant = $number),+ }

        /// Every kind and its word, in the order of their numbers.
        pub const KINDS: &[MessageKind] = &[$(MessageKind::$variant),+];
        pub const WORDS: &[&str] = &[$($word),+];
    };
}

kinds! {
    Put(0) = "put",
    PutAccepted(1) = "put-accepted",
    PutRefused(2) = "put-refused",
    Get(3) = "get",
    GetFound(4) = "get-found",
    GetNothing(5) = "get-nothing",
    ReadRepair(6) = "read-repair",
    Hint(7) = "hint",
    Handoff(8) = "handoff",
    HandoffAnswer(9) = "handoff-answer",
    GossipDigest(10) = "gossip-digest",
    GossipNews(11) = "gossip-news",
    Probe(12) = "probe",
    ProbeAnswer(13) = "probe-answer",
    Compare(14) = "compare",
    Forward(15) = "forward",
    ForwardAnswer(16) = "forward-answer",
    ReadRepairAnswer(17) = "read-repair-answer",
    View(18) = "view",
    Join(19) = "join",
    NotHome(20) = "not-home",
    Offer(21) = "offer",
    OfferAnswer(22) = "offer-answer",
    Transfer(23) = "transfer",
    TransferAnswer(24) = "transfer-answer",
    CompareAnswer(25) = "compare-answer",
    Keys(26) = "keys",
    KeysAnswer(27) = "keys-answer",
    Mend(28) = "mend",
    MendAnswer(29) = "mend-answer",
    Bury(30) = "bury",
    BuryAnswer(31) = "bury-answer",
}

impl MessageKind {
    pub fn of(message: &Message) -> MessageKind {
        match message {
            Message::Forward { .. } => MessageKind::Forward,
            Message::Taken { .. } | Message::Forwarded { .. } => MessageKind::ForwardAnswer,
            Message::Store { stands_in_for: None, .. } => MessageKind::Put,
            Message::Store { stands_in_for: Some(_), .. } => MessageKind::Hint,
            Message::Stored { refused: None, .. } => MessageKind::PutAccepted,
            Message::Stored { refused: Some(_), .. } => MessageKind::PutRefused,
            Message::Fetch { .. } => MessageKind::Get,
            Message::Fetched { siblings: Some(_), .. }
            | Message::Refilling { deleted: Some(_), .. } => MessageKind::GetFound,
            Message::Fetched { siblings: None, .. } | Message::Refilling { .. } => {
                MessageKind::GetNothing
            }
            Message::Repair { .. } => MessageKind::ReadRepair,
            Message::Repaired { .. } => MessageKind::ReadRepairAnswer,
            Message::Handoff { .. } => MessageKind::Handoff,
            Message::HandedOver { .. } => MessageKind::HandoffAnswer,
            Message::Digest { .. } => MessageKind::GossipDigest,
            Message::News { .. } | Message::Rest { .. } => MessageKind::GossipNews,
            Message::Probe { .. } => MessageKind::Probe,
            Message::Probed { .. } => MessageKind::ProbeAnswer,
            Message::View { .. } => MessageKind::View,
            Message::Join { .. } => MessageKind::Join,
            Message::NotHome { .. } => MessageKind::NotHome,
            Message::Offer { .. } => MessageKind::Offer,
            Message::Confirm { .. } => MessageKind::OfferAnswer,
            Message::Transfer { .. } => MessageKind::Transfer,
            Message::Transferred { .. } => MessageKind::TransferAnswer,
            Message::Compare { .. } => MessageKind::Compare,
            Message::Differing { .. } => MessageKind::CompareAnswer,
            Message::Keys { .. } => MessageKind::Keys,
            Message::Different { .. } => MessageKind::KeysAnswer,
            Message::Wanted { .. } => MessageKind::Mend,
            Message::Mended { .. } => MessageKind::MendAnswer,
            Message::Bury { .. } => MessageKind::Bury,
            Message::Buried { .. } => MessageKind::BuryAnswer,
        }
    }
}
