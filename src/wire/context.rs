//! A context as text: what a get hands out and a put hands back, in a header or a file.

use std::fmt;

use base64ct::{Base64UrlUnpadded, Encoding};
use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::data::version::{Clock, Context};
use crate::wire::body::{append, read};
use crate::wire::frame::array;
use crate::wire::names::Secret;

/// Servers commonly take 16 KiB of headers, all together.
pub const CONTEXT_TEXT_MAX: usize = 13 << 10;

/// Rises when the encoding of what it holds changes.
const VERSION: u8 = 4;
/// The format of the simulator's contexts, and of those that clients kept from earlier releases.
const UNTAGGED_VERSION: u8 = 3;

/// Identifies the real ring that issued a context. In any other ring, the context's clock would
/// supersede nothing, so a delete with it would succeed and delete nothing.
///
/// Clients log and share contexts, so the tag reveals neither the secret nor the
/// [`RingId`](super::RingId), by which nodes accept frames.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ContextTag([u8; 4]);

impl ContextTag {
    /// Returns the tag of the ring with this name and secret.
    pub fn of(ring: &str, secret: &Secret) -> ContextTag {
        let mut mac = Hmac::<Sha256>::new_from_slice(secret.bytes()).expect("HMAC takes any key");
        mac.update(b"dynamo context ");
        mac.update(ring.as_bytes());
        ContextTag(array(&mac.finalize().into_bytes()[..4]))
    }
}

/// Why a text is no context of the key. A put with it never began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ContextError {
    TooLong {
        found: usize,
    },
    /// No context at all, or a damaged one.
    Mangled,
    OtherVersion {
        found: u8,
    },
    /// A good context, of another key.
    OtherKey,
    /// A valid context that another ring has issued.
    OtherRing,
}

impl fmt::Display for ContextError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ContextError::TooLong { found } => {
                write!(f, "the context has {found} characters; the limit is {CONTEXT_TEXT_MAX}")
            }
            ContextError::Mangled => f.write_str(
                "the context is not valid; pass the one from a read or write response, \
                     unchanged",
            ),
            ContextError::OtherVersion { found } => write!(
                f,
                "the context has format version {found}; this node reads versions \
                 {UNTAGGED_VERSION} and {VERSION}"
            ),
            ContextError::OtherKey => f.write_str("the context belongs to a different key"),
            ContextError::OtherRing => f.write_str(
                "the context belongs to a different ring; read the key from this ring, and pass \
                 the context of that response",
            ),
        }
    }
}

impl std::error::Error for ContextError {}

/// Base64url without padding: a version, the ring's tag, the key's position, the clock and the
/// reader. A simulated ring has no tag.
pub fn context_to_text(context: &Context, ring: Option<ContextTag>) -> String {
    let mut bytes = match ring {
        Some(ContextTag(tag)) => [&[VERSION][..], &tag].concat(),
        None => vec![UNTAGGED_VERSION],
    };
    bytes.extend_from_slice(&context.key.position().0.to_be_bytes());
    append(&(&context.clock, context.reader), &mut bytes, usize::MAX)
        .expect("without a limit nothing is too long");
    Base64UrlUnpadded::encode_string(&bytes)
}

/// Reads a context. Without `ring`, it accepts that of any ring, so a node must pass its own.
///
/// # Errors
/// When the text is no context of this key, or has the tag of another ring.
pub fn context_from_text(
    text: &str,
    key: &Key,
    ring: Option<ContextTag>,
) -> Result<Context, ContextError> {
    if text.len() > CONTEXT_TEXT_MAX {
        return Err(ContextError::TooLong { found: text.len() });
    }
    let bytes = Base64UrlUnpadded::decode_vec(text).map_err(|_| ContextError::Mangled)?;
    let (&version, rest) = bytes.split_first().ok_or(ContextError::Mangled)?;
    let (issuer, rest) = match version {
        VERSION => {
            let (&tag, rest) = rest.split_first_chunk().ok_or(ContextError::Mangled)?;
            (Some(ContextTag(tag)), rest)
        }
        UNTAGGED_VERSION => (None, rest),
        found => return Err(ContextError::OtherVersion { found }),
    };
    let (position, held) = rest.split_at_checked(16).ok_or(ContextError::Mangled)?;
    let (clock, reader): (Clock, Option<NodeId>) = read(held).map_err(|_| ContextError::Mangled)?;
    if u128::from_be_bytes(array(position)) != key.position().0 {
        return Err(ContextError::OtherKey);
    }
    if issuer.zip(ring).is_some_and(|(issuer, ring)| issuer != ring) {
        return Err(ContextError::OtherRing);
    }
    Ok(Context { key: key.clone(), clock, reader })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::time::WallTime;
    use crate::data::version::{Actor, Dot};
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn tag(ring: &str, secret: u8) -> Option<ContextTag> {
        Some(ContextTag::of(ring, &Secret::new([secret; 16])))
    }

    fn text(key: &Key, entries: u32) -> String {
        let actor = |n| Actor { node: NodeId(u32::MAX - n), epoch: u32::MAX };
        let mut clock = Clock::default();
        for n in 0..entries {
            let dot = Dot { actor: actor(n), counter: Clock::COUNTER_MAX };
            clock.add(dot, WallTime(i64::MAX));
        }
        let context = Context { key: key.clone(), clock, reader: Some(NodeId(u32::MAX)) };
        context_to_text(&context, tag("tea", 1))
    }

    #[test]
    fn a_context_comes_back_for_its_own_key_alone() {
        let (ann, bob) = (Key::new(b"cart:ann"), Key::new(b"cart:bob"));
        let text = text(&ann, 2);
        let back = context_from_text(&text, &ann, tag("tea", 1)).expect("it is as it was given");
        assert_eq!(context_to_text(&back, tag("tea", 1)), text);
        assert_eq!(context_from_text(&text, &bob, tag("tea", 1)), Err(ContextError::OtherKey));
    }

    #[test]
    fn a_ring_with_another_secret_or_name_refuses_a_context() {
        let key = Key::new(b"k");
        for other in [tag("tea", 2), tag("coffee", 1)] {
            let read = context_from_text(&text(&key, 1), &key, other);
            assert_eq!(read, Err(ContextError::OtherRing));
        }
    }

    #[test]
    fn the_longest_clock_that_is_stored_makes_a_context_that_is_read() {
        let key = Key::new(b"k");
        let text = text(&key, Clock::ENTRIES_MAX as u32);
        assert!(text.len() <= CONTEXT_TEXT_MAX, "{}", text.len());
        assert!(context_from_text(&text, &key, tag("tea", 1)).is_ok());
    }

    #[test]
    fn what_is_no_context_is_refused_and_the_reason_is_told_apart() {
        let key = Key::new(b"k");
        let good = text(&key, 1);
        let of = |text: &str| context_from_text(text, &key, None).expect_err("it is no context");
        assert_eq!(of(""), ContextError::Mangled);
        assert_eq!(of("no context"), ContextError::Mangled);
        assert_eq!(of(&good[..good.len() - 1]), ContextError::Mangled);
        assert_eq!(of(&(good.clone() + "AAAA")), ContextError::Mangled);
        assert_eq!(of("BAAA"), ContextError::Mangled);
        assert_eq!(of("BQAA"), ContextError::OtherVersion { found: 5 });
        let long = "A".repeat(CONTEXT_TEXT_MAX + 1);
        assert_eq!(of(&long), ContextError::TooLong { found: CONTEXT_TEXT_MAX + 1 });
    }
}
