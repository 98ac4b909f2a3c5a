//! A [`BTreeMap`] with a few extra methods.

use std::collections::BTreeMap;
use std::ops::{Bound, Deref, DerefMut};

/// An ordered map. It dereferences to the [`BTreeMap`] that it wraps.
#[derive(Clone, Debug)]
pub struct Map<K, V>(BTreeMap<K, V>);

impl<K, V> Default for Map<K, V> {
    fn default() -> Map<K, V> {
        Map(BTreeMap::new())
    }
}

impl<K, V> Deref for Map<K, V> {
    type Target = BTreeMap<K, V>;

    fn deref(&self) -> &BTreeMap<K, V> {
        &self.0
    }
}

impl<K, V> DerefMut for Map<K, V> {
    fn deref_mut(&mut self) -> &mut BTreeMap<K, V> {
        &mut self.0
    }
}

impl<K: Ord, V> Map<K, V> {
    /// Returns the key's value, inserting `make()` first if there is none.
    pub fn or_insert_with(&mut self, key: K, make: impl FnOnce() -> V) -> &mut V {
        self.0.entry(key).or_insert_with(make)
    }

    /// Returns the entries after `key` in order, or all entries if there is no key.
    pub fn after(&self, key: Option<&K>) -> impl Iterator<Item = (&K, &V)> + Clone {
        self.0.range((key.map_or(Bound::Unbounded, Bound::Excluded), Bound::Unbounded))
    }
}
