//! What a node may send while its disk has no room for the batch that is under way.
//!
//! The node then refuses all writes, and its messages no longer wait for the disk. Only those that
//! promise a durable copy are dropped. If it crashes, it loses what others may have read from it,
//! like a node that is restored from a backup (D23).

use crate::host::commit::Leaving;
use crate::protocol::message::{Failure, FailureReason, Message, Reply};
use crate::wire::{self, Body};

/// Drops the frames that promise a durable copy, and turns successful puts into timeouts.
pub(super) fn without_promises(leaving: Leaving) -> Leaving {
    let mut kept = Leaving::default();
    for (to, frame) in leaving.frames {
        let body = wire::decode_body(&frame[wire::HEADER_BYTES..]);
        if !matches!(body, Ok(Body::Node(message)) if is_promise(&message)) {
            kept.push_frame(to, frame);
        }
    }
    kept.replies = leaving.replies;
    for one in kept.replies.iter_mut().filter(|one| matches!(*one.reply, Reply::Put { .. })) {
        let failure = Failure { reason: FailureReason::Timeout, needed: 0, reached: 0 };
        one.reply = Reply::Failed(failure).into();
    }
    kept
}

fn is_promise(message: &Message) -> bool {
    match message {
        Message::Stored { refused, .. } => refused.is_none(),
        Message::Forwarded { reply, .. } => matches!(**reply, Reply::Put { .. }),
        Message::HandedOver { accepted, .. } | Message::Transferred { accepted, .. } => *accepted,
        _ => false,
    }
}
