//! The Merkle trees of two homes of a partition, side by side (§4.7): where they are equal, and the
//! path down to the keys that differ.

use crate::api;
use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::data::merkle::{NO_LEAVES, Trees, add_leaves, below, hangs_on};
use crate::data::store::Records;
use crate::describe::versions::versions;
use crate::inspect::views::text;
use crate::sim::world::World;

/// Nobody reads more keys of one leaf.
const SHOWN: usize = 8;

/// One of the two nodes, with what it holds of the partition.
struct Side {
    node: NodeId,
    records: Records,
    trees: Trees,
}

impl Side {
    /// A crashed node is read from its disk.
    fn new(world: &World, node: NodeId, partition: PartitionId) -> Side {
        let records = match world.view(node) {
            Some(view) => view.store().partition(partition).cloned().unwrap_or_default(),
            None => {
                let mut records = Records::default();
                for (key, record) in world.machine(node).disk.stored.records.iter() {
                    if world.ring().partition_of(key.position()) == partition {
                        records.insert(key.clone(), record.clone());
                    }
                }
                records
            }
        };
        Side { node, records, trees: Trees::default() }
    }

    fn hash(&mut self, branch: usize) -> u64 {
        self.trees.hash(PartitionId(0), Some(&self.records), branch)
    }

    fn view(&self) -> api::TreeSide {
        let bytes = self.records.iter().map(|(key, record)| key.bytes().len() + record.bytes());
        api::TreeSide { node: self.node.0, keys: self.records.len(), bytes: bytes.sum() }
    }
}

/// Compares the trees of two replicas of a key, with `node` first if it is a replica. Returns
/// `None` if the key has only one replica.
pub fn trees(world: &World, name: &str, node: Option<NodeId>) -> Option<api::Trees> {
    let key = Key::new(name.as_bytes());
    let partition = world.ring().partition_of(key.position());
    let [mut left, mut right] = pair(world, partition, node)?;
    let mut levels = Vec::new();
    let (mut shown, mut all) = (0..1, vec![0]);
    let (mut compared, mut leaf, mut leaves) = (0, None, NO_LEAVES);
    while !all.is_empty() {
        compared += all.len();
        leaves = NO_LEAVES;
        let mut differs = |branch: &usize| left.hash(*branch) != right.hash(*branch);
        all.retain(&mut differs);
        let differing: Vec<usize> = shown.clone().filter(differs).collect();
        // The key's own way is shown, if there is anything to see.
        let own = differing.iter().find(|&&branch| is_below(&key, branch));
        leaf = own.or(differing.first()).copied();
        levels.push(level(&mut left, &mut right, shown.clone(), leaf));
        all.iter().for_each(|&branch| add_leaves(&mut leaves, branch));
        all = all.into_iter().flat_map(below).collect();
        shown = leaf.map_or(0..0, below);
    }
    compared += left.records.keys().filter(|key| hangs_on(key, &leaves)).count();
    let differing = differing(&left.records, &right.records);
    let on_leaf = differing.iter().filter(|key| leaf.is_some_and(|leaf| is_below(key, leaf)));
    let of = |side: &Side, key: &Key| match side.records.get(key) {
        Some(record) => versions(world, record.versions()),
        None => Vec::new(),
    };
    let both = |key: &&Key| api::DifferingKey {
        key: text(key),
        versions: [of(&left, key), of(&right, key)],
    };
    Some(api::Trees {
        partition: partition.0,
        sides: [left.view(), right.view()],
        levels,
        compared,
        differing: differing.len(),
        keys: on_leaf.take(SHOWN).map(both).collect(),
    })
}

/// The next key after this one, by their places on the ring, whose homes do not hold the same; from
/// the last it goes on with the first.
pub fn next_difference(world: &World, name: &str) -> Option<String> {
    let here = Key::new(name.as_bytes()).position();
    let mut found = Vec::new();
    for partition in world.ring().partitions() {
        if let Some([left, right]) = pair(world, partition, None) {
            let keys = differing(&left.records, &right.records);
            found.extend(keys.into_iter().map(|key| (key.position(), text(key))));
        }
    }
    let after = found.iter().filter(|(position, _)| *position > here);
    after.min().or(found.iter().min()).map(|(_, name)| name.clone())
}

/// Two homes: the first that differ, or the first two.
fn pair(world: &World, partition: PartitionId, first: Option<NodeId>) -> Option<[Side; 2]> {
    let mut homes = world.ring().homes(partition).to_vec();
    if let Some(at) = homes.iter().position(|&home| Some(home) == first) {
        homes[..=at].rotate_right(1);
    }
    let mut sides: Vec<Side> =
        homes.iter().map(|&home| Side::new(world, home, partition)).collect();
    let roots: Vec<u64> = sides.iter_mut().map(|side| side.hash(0)).collect();
    let other = roots.iter().position(|&root| root != roots[0]).unwrap_or(1);
    (other < sides.len()).then(|| {
        let right = sides.swap_remove(other);
        [sides.swap_remove(0), right]
    })
}

fn is_below(key: &Key, branch: usize) -> bool {
    let mut leaves = NO_LEAVES;
    add_leaves(&mut leaves, branch);
    hangs_on(key, &leaves)
}

fn level(
    left: &mut Side,
    right: &mut Side,
    shown: std::ops::Range<usize>,
    open: Option<usize>,
) -> api::TreeLevel {
    // The first digits are enough to see that two are not equal.
    let short = |hash: u64| (hash != 0).then(|| format!("{:04x}", hash >> 48));
    let mut equal = NO_LEAVES;
    let mut hashes = Vec::new();
    for branch in shown.clone() {
        let both = [left.hash(branch), right.hash(branch)];
        if both[0] == both[1] {
            add_leaves(&mut equal, branch);
        }
        hashes.push((short(both[0]), short(both[1]), both[0] == both[1]));
    }
    let equal_keys = left.records.keys().filter(|key| hangs_on(key, &equal)).count();
    api::TreeLevel { hashes, open: open.map(|branch| branch - shown.start), equal_keys }
}

/// The keys whose records are not the same in both.
fn differing<'r>(left: &'r Records, right: &'r Records) -> Vec<&'r Key> {
    let here = left.iter().filter(|&(key, record)| right.get(key) != Some(record));
    let there = right.keys().filter(|key| left.get(key).is_none());
    here.map(|(key, _)| key).chain(there).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::base::time::{Instant, Span};
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// A hundred carts in three partitions; one of them changes while C is dead.
    fn world(ms: u64) -> World {
        let text = include_str!("../../www/content/scenarios/merkle-descent.json");
        let mut world =
            World::from_scenario(&Scenario::from_json(text).expect("the scenario is good"));
        world.run_to(Instant::ZERO + Span::from_ms(ms), u64::MAX);
        world
    }

    fn told(world: &World, key: &str, node: Option<NodeId>) -> Value {
        serde_json::to_value(trees(world, key, node)).expect("it is JSON")
    }

    #[test]
    fn the_path_leads_to_the_one_key_that_differs() {
        let world = world(5_500);
        let key = next_difference(&world, "").expect("C slept");
        assert_eq!(next_difference(&world, &key), Some(key.clone()), "there is one alone");
        let told = told(&world, &key, Some(NodeId(2)));
        assert_eq!(told["sides"][0]["node"], 2, "who is asked for stands left: {told}");
        assert_eq!(told["differing"], json!(1));
        let compared = told["compared"].as_u64().expect("a count");
        assert!((34..38).contains(&compared), "1 + 16 + 16, and the keys on the leaf: {told}");
        assert_eq!(told["keys"][0]["key"], json!(key));
        let sizes: Vec<usize> = (0..3)
            .map(|level| told["levels"][level]["hashes"].as_array().map_or(0, Vec::len))
            .collect();
        assert_eq!(sizes, [1, 16, 16]);
        let equal: u64 = (0..3).filter_map(|n| told["levels"][n]["equal_keys"].as_u64()).sum();
        let keys = told["sides"][0]["keys"].as_u64().expect("a count");
        assert!(equal < keys && equal + 3 > keys, "all others are equal, but for its leaf: {told}");
    }

    #[test]
    fn equal_roots_end_it() {
        let world = world(3_500);
        let told = told(&world, "cart:1", None);
        assert_eq!((&told["differing"], &told["compared"]), (&json!(0), &json!(1)));
        assert_eq!(told["levels"][0]["open"], Value::Null);
        assert_eq!(told["levels"][1], Value::Null);
        assert_eq!(next_difference(&world, "cart:1"), None);
    }
}
