//! The page's short names for the actors of a real ring: `B`, `B~2`, `B~3`.
//!
//! Nodes give an actor's full name, such as `B~5f0c93e1`. Epochs are random, so only a table can
//! number them. Every vector clock on the page passes through this one.

use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::data::version::Actor;
use crate::describe::versions::full_actor_name;
use crate::wire::is_node_name;

/// Later actors keep their full names, because a number must never be used twice.
const ACTORS_MAX: usize = 4_096;

#[derive(Default)]
pub(crate) struct ActorNames {
    nodes: Map<NodeId, String>,
    /// The epochs of each node, by its name, in the order of their numbers.
    epochs: Map<String, Vec<u32>>,
    count: usize,
}

impl ActorNames {
    /// Numbers the new actors of an [`Observation`](crate::observer::event::Observation), oldest
    /// first.
    pub fn on_report(&mut self, mut actors: Vec<(Actor, String, usize)>) {
        actors.sort_unstable_by_key(|&(.., rank)| rank);
        for (Actor { node, epoch }, name, _) in actors {
            // A node that has not heard of a new member yet calls it by its id.
            let is_name = is_node_name(&name) && parse_hex(&name) != Some(node.0);
            if is_name && self.nodes.len() < ACTORS_MAX {
                self.nodes.insert(node, name);
            }
            self.add(&self.node_name(node), epoch);
        }
    }

    /// Returns the short name of an actor that a report has listed.
    pub fn name(&self, actor: Actor) -> String {
        self.short_name(&self.node_name(actor.node), actor.epoch)
    }

    /// Returns the short name for a full one, and numbers the actor if it is new. Any other text
    /// is returned unchanged.
    pub fn shorten(&mut self, full_name: &str) -> String {
        let Some((node, epoch)) = parse(full_name) else { return full_name.to_owned() };
        let known = parse_hex(node).and_then(|id| self.nodes.get(&NodeId(id)));
        let node = known.map_or(node, String::as_str).to_owned();
        self.add(&node, epoch);
        self.short_name(&node, epoch)
    }

    /// Returns how many actors have a number.
    pub fn count(&self) -> usize {
        self.count
    }

    /// Returns the full names. Shortening them in this order restores the table.
    pub fn full_names(&self) -> Vec<String> {
        let nodes = self.epochs.iter();
        nodes.flat_map(|(node, all)| all.iter().map(|&it| full_actor_name(node, it))).collect()
    }

    fn node_name(&self, node: NodeId) -> String {
        self.nodes.get(&node).cloned().unwrap_or_else(|| format!("{:08x}", node.0))
    }

    fn index(&self, node: &str, epoch: u32) -> Option<usize> {
        self.epochs.get(node)?.iter().position(|&known| known == epoch)
    }

    fn add(&mut self, node: &str, epoch: u32) {
        if self.count < ACTORS_MAX && self.index(node, epoch).is_none() {
            self.epochs.or_insert_with(node.to_owned(), Vec::new).push(epoch);
            self.count += 1;
        }
    }

    fn short_name(&self, node: &str, epoch: u32) -> String {
        match self.index(node, epoch) {
            Some(0) => node.to_owned(),
            Some(index) => format!("{node}~{}", index + 1),
            None => full_actor_name(node, epoch),
        }
    }
}

/// Splits a full name into its node and its epoch.
fn parse(full_name: &str) -> Option<(&str, u32)> {
    let (node, epoch) = full_name.split_once('~').filter(|(node, _)| is_node_name(node))?;
    Some((node, parse_hex(epoch)?))
}

fn parse_hex(text: &str) -> Option<u32> {
    u32::from_str_radix(text, 16).ok().filter(|_| text.len() == 8)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::base::rng::Rng;

    fn actor(node: u32, epoch: u32) -> Actor {
        Actor { node: NodeId(node), epoch }
    }

    fn restored(names: &ActorNames) -> ActorNames {
        let mut restored = ActorNames::default();
        names.full_names().iter().for_each(|name| _ = restored.shorten(name));
        restored
    }

    #[test]
    fn an_actor_keeps_a_name_of_its_own_through_reports_responses_and_reloads() {
        let mut rng = Rng::from_u64(1);
        let mut names = ActorNames::default();
        let mut first_names = Map::default();
        for _ in 0..2_000 {
            let (node, epoch) = (rng.index(3), rng.index(40) as u32);
            let (actor, node_name) = (actor(node as u32, epoch), ["A", "B", "deadbeef"][node]);
            let name = if rng.index(2) == 0 {
                names.on_report(vec![(actor, node_name.to_owned(), 1)]);
                names.name(actor)
            } else {
                names.shorten(&full_actor_name(node_name, epoch))
            };
            assert_eq!(name.split('~').next(), Some(node_name));
            assert_eq!(*first_names.or_insert_with(actor, || name.clone()), name);
            if rng.index(10) == 0 {
                names = restored(&names);
            }
        }
        assert_eq!(first_names.values().collect::<BTreeSet<_>>().len(), 120);
    }

    #[test]
    fn the_older_actor_of_a_report_gets_the_lower_number() {
        let mut names = ActorNames::default();
        names.on_report(vec![(actor(0, 5), "A".into(), 2), (actor(0, 9), "A".into(), 1)]);
        assert_eq!([names.name(actor(0, 9)), names.name(actor(0, 5))], ["A", "A~2"]);
    }

    #[test]
    fn a_node_that_knows_a_member_only_by_its_id_changes_no_name() {
        let mut names = ActorNames::default();
        names.on_report(vec![(actor(0xab, 7), "G".into(), 1)]);
        names.on_report(vec![(actor(0xab, 7), "000000ab".into(), 1)]);
        assert_eq!([names.name(actor(0xab, 7)), names.shorten("000000ab~00000007")], ["G", "G"]);
    }

    #[test]
    fn a_full_table_leaves_further_actors_their_full_names() {
        let mut names = ActorNames::default();
        let all = (0..ACTORS_MAX as u32 + 2).map(|epoch| full_actor_name("A", epoch));
        let short: Vec<_> = all.map(|name| names.shorten(&name)).collect();
        assert_eq!(short[ACTORS_MAX - 1..], ["A~4096", "A~00001000", "A~00001001"]);
        assert_eq!(names.full_names().len(), ACTORS_MAX);
    }

    #[test]
    fn other_texts_are_not_numbered() {
        let mut names = ActorNames::default();
        for text in ["", "A", "A~2", "~00000001", "a b~00000001", "A~0000000g"] {
            assert_eq!(names.shorten(text), text);
        }
        assert_eq!(names.count(), 0);
    }
}
