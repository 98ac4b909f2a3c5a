//! The numbers of a ring with given tokens: its hash space, and each node's tokens in it.

use crate::base::id::NodeId;
use crate::data::hash_space::{Scale, address_of};

/// The hash space and the tokens that a scenario gives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Numbering {
    /// The lowest position. Indices count from here.
    pub(crate) low: i64,
    pub(crate) scale: Scale,
    /// The indices of each node's tokens, by node id.
    pub(crate) tokens: Vec<Vec<u32>>,
}

impl Numbering {
    pub(crate) fn high(&self) -> i64 {
        self.low + i64::from(self.scale.size()) - 1
    }

    pub(crate) fn address(&self, node: NodeId) -> String {
        address_of(&self.tokens[node.index()])
    }

    pub(crate) fn owner(&self, index: u32) -> Option<usize> {
        self.tokens.iter().position(|tokens| tokens.contains(&index))
    }

    /// Returns the middle of the widest range between two tokens, unless every index is taken.
    pub(crate) fn middle_of_widest_range(&self) -> Option<u32> {
        let size = self.scale.size();
        let mut is_taken = vec![false; size as usize];
        self.tokens.iter().flatten().for_each(|&index| is_taken[index as usize] = true);
        let taken: Vec<u32> = (0..size).filter(|&index| is_taken[index as usize]).collect();
        let ends = taken.iter().skip(1).copied().chain([taken.first()? + size]);
        let (start, end) = taken.iter().zip(ends).min_by_key(|&(start, end)| size + start - end)?;
        (end - start > 1).then_some((start + end) / 2 % size)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn a_default_token_is_as_far_from_all_other_tokens_as_possible() {
        const SIZE: u32 = 9;
        for set in 1..1u32 << SIZE {
            let taken: Vec<u32> = (0..SIZE).filter(|index| set >> index & 1 == 1).collect();
            let distance = |to: u32| {
                taken.iter().map(|&at| at.abs_diff(to).min(SIZE - at.abs_diff(to))).min().unwrap()
            };
            let farthest = (0..SIZE).map(distance).max().filter(|&distance| distance > 0);
            let ring = Numbering { low: 0, scale: Scale::new(SIZE), tokens: vec![taken.clone()] };
            let chosen = ring.middle_of_widest_range();
            assert!(chosen.is_none_or(|index| index < SIZE), "{taken:?}");
            assert_eq!(chosen.map(distance), farthest, "{taken:?}");
        }
    }
}
