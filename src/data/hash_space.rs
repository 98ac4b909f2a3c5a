//! A small hash space of numbered positions, as exercises use, scaled onto the MD5 ring.
//!
//! Random tokens follow from a node's id, so views do not list them. Given tokens must travel with
//! the membership. Only simulated nodes have them, and those have no network address, so a member's
//! `address` lists them, as in `tokens:5,9`. Views and messages keep their released form.
//!
//! A real ring can have [`LETTER_TOKENS`] instead: the position of a node follows from its name.

use crate::data::limits::POSITIONS_MAX;
use crate::data::partitioning::Partitioning;

/// The most given tokens of one node. Their list must fit in a member's address.
pub(crate) const GIVEN_TOKENS_MAX: usize = 64;
const PREFIX: &str = "tokens:";

/// Strategy 1 with one token for each node. A node whose name is a capital letter stands at that
/// letter's position, and any other at random.
pub(crate) const LETTER_TOKENS: Partitioning = LETTER_SCALE.partitioning();
const LETTER_SCALE: Scale = Scale { size: 4_096 };
/// A to F stand where they do on the simulated whiteboard, and each later letter halves the widest
/// range. Stored rings depend on these positions, so they must never change.
const LETTER_INDICES: [u16; 26] = [
    78, 622, 1535, 2355, 2810, 3284, 1078, 3729, 1945, 350, 3047, 1306, 850, 2582, 3506, 3951,
    1740, 2150, 214, 486, 2928, 3165, 1420, 736, 964, 1192,
];

/// Maps the indices `0..size` to evenly spaced positions on the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Scale {
    size: u32,
}

impl Scale {
    pub fn new(size: u32) -> Scale {
        Scale { size: size.clamp(2, POSITIONS_MAX) }
    }

    pub fn size(self) -> u32 {
        self.size
    }

    /// Strategy 1 without random tokens. The salt, which it does not need, holds the size.
    pub const fn partitioning(self) -> Partitioning {
        Partitioning::ByToken { tokens_per_node: 0, salt: self.size as u64 }
    }

    fn of(partitioning: Partitioning) -> Option<Scale> {
        match partitioning {
            Partitioning::ByToken { tokens_per_node: 0, salt } => {
                salt.try_into().ok().map(Scale::new)
            }
            _ => None,
        }
    }

    fn step(self) -> u64 {
        u64::MAX / u64::from(self.size)
    }

    /// A key is at an index if it is less than this before the index's position. The margin is too
    /// narrow to see in a drawing, and wide enough that a short search finds such a key.
    fn margin(self) -> u64 {
        (self.step() / 2).min(u64::MAX / 1_024)
    }

    /// Returns the top 64 bits of the position of an index.
    pub fn position(self, index: u32) -> u64 {
        u64::from(index % self.size) * self.step() + self.margin()
    }

    /// Returns the index that a key is at, given the top 64 bits of its hash.
    pub fn index_of_key(self, top: u64) -> Option<u32> {
        let (index, rest) = (top / self.step(), top % self.step());
        (rest < self.margin() && index < u64::from(self.size)).then_some(index as u32)
    }
}

/// Writes the indices of a member's tokens as its address.
pub(crate) fn address_of(tokens: &[u32]) -> String {
    let mut address = PREFIX.to_owned();
    for token in tokens {
        address.push_str(&format!("{token},"));
    }
    address.pop();
    address
}

/// Returns the positions of the tokens that an address lists, if the ring has given tokens.
pub(crate) fn given_positions(partitioning: Partitioning, address: &str) -> Option<Vec<u64>> {
    let scale = Scale::of(partitioning)?;
    let indices = address.strip_prefix(PREFIX)?.split(',');
    indices.map(|index| index.parse().ok().map(|index| scale.position(index))).collect()
}

/// Returns the position of a node's token, if the ring has letter tokens and the name is a letter.
pub(crate) fn letter_position(partitioning: Partitioning, name: &str) -> Option<u64> {
    let (LETTER_TOKENS, &[letter]) = (partitioning, name.as_bytes()) else { return None };
    let index = LETTER_INDICES.get(usize::from(letter.wrapping_sub(b'A')))?;
    Some(LETTER_SCALE.position((*index).into()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data::view::TEXT_BYTES_MAX;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn a_key_is_at_an_index_only_just_before_its_position() {
        for size in [2, 3, 16, 100, 1_000, POSITIONS_MAX] {
            let scale = Scale::new(size);
            for index in 0..size {
                let position = scale.position(index);
                assert_eq!(scale.index_of_key(position - 1), Some(index));
                assert_eq!(scale.index_of_key(position), None);
            }
            assert_eq!(scale.index_of_key(u64::MAX), None);
        }
    }

    #[test]
    fn the_longest_list_of_tokens_fits_in_an_address_and_is_read_back() {
        let scale = Scale::new(POSITIONS_MAX);
        let address = address_of(&[4_095; GIVEN_TOKENS_MAX]);
        assert!(address.len() <= TEXT_BYTES_MAX);
        let positions = vec![scale.position(4_095); GIVEN_TOKENS_MAX];
        assert_eq!(given_positions(scale.partitioning(), &address), Some(positions));
    }

    #[test]
    fn an_address_lists_no_tokens_in_a_ring_with_random_ones() {
        let random = Partitioning::ByToken { tokens_per_node: 1, salt: 16 };
        assert_eq!(given_positions(random, "tokens:1"), None);
    }
}
