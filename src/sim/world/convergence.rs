//! Decides whether the nodes that are up agree: each holds exactly the records whose first N
//! include it, all alike, no hints, and one view of membership.

use std::cell::RefCell;
use std::collections::BTreeSet;

use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::protocol::message::Write;
use crate::sim::world::World;

/// What the previous question about convergence has left open, so that the next one examines only
/// the keys that differed then or were written since. Empty until somebody asks.
#[derive(Clone, Debug, Default)]
pub(super) struct Unsettled(RefCell<Option<OpenKeys>>);

#[derive(Clone, Debug)]
struct OpenKeys {
    /// The nodes that agreed on all other keys.
    up: Vec<NodeId>,
    /// The digest of the true view at that time.
    view: u64,
    keys: BTreeSet<Key>,
}

impl Unsettled {
    /// Call it when any record in a node's memory may have changed.
    pub fn reset(&mut self) {
        *self.0.get_mut() = None;
    }

    /// Call it with the writes that a node has just issued.
    pub fn on_writes(&mut self, writes: &[Write]) {
        let Some(open) = self.0.get_mut() else { return };
        for write in writes {
            match write {
                Write::Record { key, .. } | Write::RecordGone { key } => {
                    open.keys.insert(key.clone());
                }
                Write::View(_) => return self.reset(),
                _ => {}
            }
        }
    }
}

impl World {
    /// Returns the first thing on which the nodes that are up differ, if there is one.
    pub fn convergence(&self) -> Result<(), String> {
        self.converge(&mut None)
    }

    /// Like [`Self::convergence`], for a question that is asked again and again.
    pub(super) fn convergence_again(&self) -> Result<(), String> {
        self.converge(&mut self.seen.unsettled.0.borrow_mut())
    }

    fn converge(&self, open: &mut Option<OpenKeys>) -> Result<(), String> {
        let is_current =
            |&node: &NodeId| self.machine(node).is_up() && self.truth().has_joined(node);
        let up: Vec<NodeId> = self.nodes().filter(is_current).collect();
        self.agreement_on_ring(&up)?;
        let view = self.truth().digest();
        open.take_if(|open| open.up != up || open.view != view);
        let OpenKeys { up, keys, .. } = open.get_or_insert_with(|| {
            let mut keys = BTreeSet::new();
            for node in up.iter().filter_map(|&node| self.view(node)) {
                keys.extend(node.store().records().map(|(key, _)| key.clone()));
            }
            OpenKeys { up, view, keys }
        });
        while let Some(key) = keys.first().cloned() {
            self.agreement_on(&key, up)?;
            keys.remove(&key);
        }
        Ok(())
    }

    fn agreement_on_ring(&self, up: &[NodeId]) -> Result<(), String> {
        for &node in up {
            let mut targets = self.hint_store(node).targets();
            if let Some((target, key)) =
                targets.find_map(|(target, hints)| Some((target, hints.keys().next()?)))
            {
                let (holder, target) = (self.setup.name(node), self.setup.name(target));
                return Err(format!(
                    "{holder} still holds a hinted replica of {key:?} for {target}"
                ));
            }
            let (one, other) = (self.setup.name(up[0]), self.setup.name(node));
            if self.members(node) != self.members(up[0]) {
                return Err(format!("{one} and {other} disagree on the membership"));
            }
            let digest = |node| self.view(node).map(|view| view.membership().digest());
            if digest(node) != digest(up[0]) {
                return Err(format!("{one} and {other} disagree on the token map"));
            }
        }
        match self.ring().is_moving() {
            true => Err("partitions are still moving to their new replicas".into()),
            false => Ok(()),
        }
    }

    fn agreement_on(&self, key: &Key, up: &[NodeId]) -> Result<(), String> {
        let mut copies = up.iter().filter_map(|&node| self.replica(node, key));
        let Some(mut merged) = copies.next().map(|first| (**first).clone()) else { return Ok(()) };
        copies.for_each(|copy| _ = merged.merge(copy));
        let partition = self.ring().partition_of(key.position());
        for &node in up {
            let name = self.setup.name(node);
            let held = self.view(node).and_then(|view| view.store().get(partition, key));
            match (self.ring().is_home(partition, node), held) {
                (true, Some(held)) if **held == merged => {}
                (true, Some(_)) => return Err(format!("{name} holds a stale replica of {key:?}")),
                (true, None) => {
                    return Err(format!("{name} is a replica of {key:?} but does not store it"));
                }
                (false, None) => {}
                (false, Some(_)) => {
                    return Err(format!("{name} stores {key:?} but is not one of its replicas"));
                }
            }
        }
        Ok(())
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use crate::sim::scenario::Scenario;
    use crate::sim::world::World;

    #[test]
    fn asking_again_gives_the_answer_of_asking_anew_after_every_event() {
        let text = r#"{ "version": 1, "seed": 1, "until_ms": 60000,
          "config": { "nodes": 5, "network": { "loss": 0.05 } }, "script": [
            { "at_ms": 0, "workload":
              { "clients": 2, "keys": 20, "ops_per_second": 5, "for_ms": 30000 } },
            { "at_ms": 4000, "crash": { "node": "B", "disk": "lose" } },
            { "at_ms": 4001, "restart": { "node": "B" } },
            { "at_ms": 9000, "put": { "key": "k", "value": "v" } },
            { "at_ms": 12000, "delete": { "key": "k" } },
            { "at_ms": 20000, "join": { "name": "F" } },
            { "at_ms": 40000, "pause": { "node": "C" } } ] }"#;
        let scenario = Scenario::from_json(text).expect("the scenario is valid");
        let mut world = World::without_log(scenario.setup());
        let mut answers = [0, 0];
        while !world.run_to(scenario.until(), 1) {
            assert_eq!(world.convergence_again(), world.convergence(), "at {}", world.now());
            answers[usize::from(world.convergence_again().is_ok())] += 1;
        }
        assert!(answers.iter().all(|&count| count > 100), "{answers:?}");
    }
}
