//! A [`BTreeMap`] with a few extra methods.

use std::borrow::Borrow;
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

/// The rank of a key in a map, valid until the next insertion or removal.
#[derive(Clone, Copy, Debug)]
pub struct Slot(Option<usize>);

impl Slot {
    /// The slot of any key in an empty map.
    pub const FIRST: Slot = Slot(None);
}

/// Access by [`Slot`], kept for programs written against 0.3. It takes linear time: prefer
/// [`BTreeMap::entry`].
impl<K: Ord, V> Map<K, V> {
    pub fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Slot
    where
        K: Borrow<Q>,
    {
        Slot(self.0.keys().position(|known| known.borrow() == key))
    }

    pub fn at(&self, slot: Slot) -> Option<&V> {
        self.0.values().nth(slot.0?)
    }

    pub fn at_mut(&mut self, slot: Slot) -> Option<&mut V> {
        self.0.values_mut().nth(slot.0?)
    }

    pub fn put(&mut self, _: Slot, key: K, value: V) -> Option<V> {
        self.0.insert(key, value)
    }
}
