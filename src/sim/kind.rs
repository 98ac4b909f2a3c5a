//! What a message is to the eye.

use crate::describe::kind::MessageKind;
use crate::describe::kind::{KINDS, WORDS};
use crate::protocol::message::Message;
use crate::settings::word::{Word, word_form};

impl Word for MessageKind {
    const WORDS: &'static [&'static str] = WORDS;
    const MEANINGS: &'static [Self] = KINDS;

    fn word(self) -> &'static str {
        WORDS[self as usize]
    }
}

word_form!(MessageKind);

/// Whether a message is an answer that says no.
pub fn is_refusal(message: &Message) -> bool {
    match message {
        Message::Stored { refused, .. } => refused.is_some(),
        Message::HandedOver { accepted, .. }
        | Message::Confirm { accepted, .. }
        | Message::Transferred { accepted, .. }
        | Message::Mended { accepted, .. }
        | Message::Buried { accepted, .. } => !accepted,
        Message::Differing { is_comparable, .. } => !is_comparable,
        _ => false,
    }
}
