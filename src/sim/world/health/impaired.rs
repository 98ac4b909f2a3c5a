//! The keys that are not replicated. Most of them only wait for a node or a hint, and are counted,
//! so that a check does not have to visit them.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::key::KeyHealth;
use crate::api::health::{KeyCounts, KeyState};
use crate::base::blob::Key;
use crate::base::map::Map;
use crate::incidents::repairs::Need;

#[derive(Clone, Debug, Default)]
pub(super) struct Impaired {
    all: Rc<Map<Key, KeyHealth>>,
    /// The keys that need more than to wait, or did so at the previous check.
    notable: BTreeSet<Key>,
    pub totals: Totals,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    pub keys: u32,
    pub by_state: KeyCounts,
    /// The keys of which some replica lacks a write that still exists.
    pub lacking: u32,
    pub offline: u32,
    /// The keys that need only a restart, except those of a shop's visitors.
    pub intact: u32,
}

impl Totals {
    /// `change` is 1 or -1.
    fn add(&mut self, health: &KeyHealth, change: i32) {
        for (count, applies) in [
            (&mut self.keys, true),
            (self.by_state.of(health.state), true),
            (&mut self.lacking, health.state != KeyState::Lost || !health.lacking.is_empty()),
            (&mut self.offline, health.is_offline),
            (&mut self.intact, health.need == Need::Restart && !health.is_visitors),
        ] {
            *count = count.wrapping_add_signed(change * i32::from(applies));
        }
    }
}

fn is_notable(health: &KeyHealth) -> bool {
    health.obstacle.is_some() || health.need > Need::Handoff
}

impl Impaired {
    pub fn all(&self) -> &Map<Key, KeyHealth> {
        &self.all
    }

    /// Returns, in order, at least the keys that have an obstacle or need more than a handoff, now
    /// or at the previous check.
    pub fn notable(&self) -> impl Iterator<Item = (&Key, &KeyHealth)> {
        self.notable.iter().filter_map(|key| self.all.get_key_value(key))
    }

    pub fn begin_check(&mut self) {
        let was_notable = |(key, health): (&Key, _)| is_notable(health).then(|| key.clone());
        let notable: Vec<Key> = self.notable().filter_map(was_notable).collect();
        if notable.len() < self.notable.len() {
            self.notable.clear();
            self.notable.extend(notable);
        }
    }

    /// Records a key's health, which is `None` if it is replicated. Returns whether it was impaired.
    pub fn set(&mut self, key: &Key, health: Option<KeyHealth>) -> bool {
        let before = match health {
            Some(health) => {
                self.totals.add(&health, 1);
                if is_notable(&health) {
                    self.notable.insert(key.clone());
                }
                Rc::make_mut(&mut self.all).insert(key.clone(), health)
            }
            None if self.all.contains_key(key) => Rc::make_mut(&mut self.all).remove(key),
            None => None,
        };
        before.inspect(|health| self.totals.add(health, -1)).is_some()
    }

    /// Keeps the totals, but only the notable keys and `keys`. No other key may be set afterwards.
    pub fn narrow_to<'k>(&mut self, keys: impl Iterator<Item = &'k Key>) {
        let mut some = Map::default();
        for (key, health) in
            keys.filter_map(|key| self.all.get_key_value(key)).chain(self.notable())
        {
            some.insert(key.clone(), health.clone());
        }
        self.all = Rc::new(some);
    }
}
