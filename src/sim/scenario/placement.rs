//! `key_for` and `key_at`: a key that lives where the scenario needs it.
//!
//! Candidates are `key-0`, `key-1` and so on; the first whose home nodes include all that are
//! named is taken. Placement depends on seed, nodes and partitioning alone, and so does the key.

use super::tokens::{index_of, without_hash_space};
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::data::ring::Ring;
use crate::settings::bad_input::{BadInput, joined};
use crate::settings::positions::PositionForm;
use crate::sim::grammar::names::Names;
use crate::sim::numbering::Numbering;

/// Among so many keys even one partition of 4,096 is met.
const CANDIDATES: u32 = 200_000;

/// Finds keys and remembers them: a script may ask for the same place often.
pub struct Placement<'r> {
    ring: &'r Ring,
    names: &'r Names,
    /// In the order of nodes.
    known: Vec<(Vec<NodeId>, Key)>,
    numbering: Option<&'r Numbering>,
    /// For each index of the hash space, the number of the first candidate found there.
    first_at: Vec<Option<u32>>,
    /// How many candidates `first_at` covers.
    scanned: u32,
}

impl<'r> Placement<'r> {
    pub fn new(
        ring: &'r Ring,
        names: &'r Names,
        numbering: Option<&'r Numbering>,
    ) -> Placement<'r> {
        let first_at = vec![None; numbering.map_or(0, |given| given.scale.size() as usize)];
        Placement { ring, names, known: Vec::new(), numbering, first_at, scanned: 0 }
    }

    /// Returns the first candidate at a position of the hash space.
    pub fn key_at(&mut self, position: PositionForm) -> Result<Key, BadInput> {
        let numbering = self.numbering.ok_or_else(|| without_hash_space("key_at"))?;
        let index = index_of(numbering, position).map_err(|refusal| refusal.under("key_at"))?;
        // Each candidate has a chance of at least 1 in 8,192, so the loop ends soon.
        loop {
            if let Some(number) = self.first_at[index as usize] {
                return Ok(candidate(number));
            }
            let top = (candidate(self.scanned).position().0 >> 64) as u64;
            if let Some(found) = numbering.scale.index_of_key(top) {
                self.first_at[found as usize].get_or_insert(self.scanned);
            }
            self.scanned += 1;
        }
    }

    /// The key for these nodes, in any order.
    pub fn key_for(&mut self, mut nodes: Vec<NodeId>) -> Result<Key, BadInput> {
        nodes.sort_unstable();
        let known = match self.known.binary_search_by(|(other, _)| other.cmp(&nodes)) {
            Ok(known) => return Ok(self.known[known].1.clone()),
            Err(place) => place,
        };
        let fits = |homes: &[NodeId]| nodes.iter().all(|node| homes.contains(node));
        if !self.ring.partitions().any(|partition| fits(self.ring.homes(partition))) {
            return Err(self.nowhere(&nodes));
        }
        let key = (0..CANDIDATES)
            .map(candidate)
            .find(|key| fits(self.ring.homes(self.ring.partition_of(key.position()))))
            .ok_or_else(|| self.nowhere(&nodes))?;
        self.known.insert(known, (nodes, key.clone()));
        Ok(key)
    }

    fn nowhere(&self, wanted: &[NodeId]) -> BadInput {
        let shared = |list: &[NodeId]| list.iter().filter(|node| wanted.contains(node)).count();
        let mut lists: Vec<&[NodeId]> =
            self.ring.partitions().map(|partition| self.ring.homes(partition)).collect();
        lists.sort_by_key(|list| (usize::MAX - shared(list), *list));
        lists.dedup();
        let nearest: Vec<String> =
            lists.iter().take(3).map(|list| format!("[{}]", self.names.of(list))).collect();
        BadInput::new(
            "",
            format!("[{}], which are not replicas of any one key", self.names.of(wanted)),
            format!(
                "nodes that share a preference list; the closest matches are {}",
                joined(&nearest, ", ")
            ),
        )
    }
}

fn candidate(number: u32) -> Key {
    Key::new(format!("key-{number}").as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names() -> Names {
        Names::numbered(5)
    }

    /// Partitions whose owners are A, B, C, D, E in order, N = 2.
    fn ring() -> Ring {
        Ring::new((0..5).map(NodeId).collect(), 2)
    }

    #[test]
    fn the_key_found_has_all_the_nodes_among_its_homes_in_any_order() {
        let (ring, names) = (ring(), names());
        let mut placement = Placement::new(&ring, &names, None);
        let key = placement.key_for(vec![NodeId(3), NodeId(2)]).unwrap();
        let homes = ring.homes(ring.partition_of(key.position()));
        assert_eq!(homes, [NodeId(2), NodeId(3)]);
        assert_eq!(placement.key_for(vec![NodeId(2), NodeId(3)]).unwrap(), key);
    }

    #[test]
    fn where_no_list_fits_the_nearest_are_named() {
        let (ring, names) = (ring(), names());
        let refusal = Placement::new(&ring, &names, None).key_for(vec![NodeId(0), NodeId(2)]);
        let text = refusal.unwrap_err().to_string();
        assert!(
            text.contains("[A, C]") && text.contains("the closest matches are [A, B]"),
            "{text}"
        );
    }
}
