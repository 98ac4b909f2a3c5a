//! Numbers each node's actors in the order that a host meets them, for names such as `B~2`.

use std::collections::BTreeMap;

use crate::base::id::NodeId;
use crate::data::version::Actor;
use crate::protocol::message::Write;

/// The most actors that get a number of their own. Later actors of a node share one.
const ACTORS_MAX: usize = 100_000;

#[derive(Debug, Default)]
pub(super) struct ActorNumbers {
    numbers: BTreeMap<Actor, usize>,
    counts: BTreeMap<NodeId, usize>,
}

impl ActorNumbers {
    /// Numbers the new actors in a write's clocks, oldest first.
    pub fn add(&mut self, write: &Write) {
        let (Write::Record { siblings, .. } | Write::Hint { siblings, .. }) = write else { return };
        let entries = siblings.versions().iter().flat_map(|version| version.clock.entries());
        let mut new: Vec<_> = entries.filter(|e| !self.numbers.contains_key(&e.actor)).collect();
        new.sort_by_key(|entry| entry.stamp);
        for entry in new.into_iter().take(ACTORS_MAX - self.numbers.len()) {
            self.numbers.entry(entry.actor).or_insert_with(|| {
                *self.counts.entry(entry.actor.node).and_modify(|count| *count += 1).or_insert(1)
            });
        }
    }

    /// Returns the actor's number among those of its node, from 1.
    pub fn get(&self, actor: Actor) -> usize {
        let next = || self.counts.get(&actor.node).map_or(1, |count| count + 1);
        self.numbers.get(&actor).copied().unwrap_or_else(next)
    }
}
