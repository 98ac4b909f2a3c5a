//! Finds the items that come back to a cart after their checkout (§4.4).
//!
//! A cart's value only names products, so it cannot tell soap that a merge has restored from soap
//! that was added again. This history numbers each addition, and remembers which additions each
//! version contains.

use std::collections::VecDeque;

use smallvec::SmallVec;

use crate::base::digest::Digest;
use crate::base::time::Instant;

/// The items of an older version count as new additions, so they are never said to have come back.
const VERSIONS_MAX: usize = 32;
const BOUGHT_MAX: usize = 32;
/// A shopper's cart is far smaller, but any client may write its key.
const PRODUCTS_MAX: usize = 16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Item {
    /// A hash of the product's name.
    product: u32,
    addition: u32,
}

impl Item {
    /// Returns the name of its product, given the values of some carts that contain it.
    pub fn name_in<'v>(self, values: impl Iterator<Item = &'v [u8]>) -> String {
        let mut names = values.flat_map(|value| value.split(|&byte| byte == b','));
        let name = names.find(|name| hash(name) == self.product).unwrap_or_default();
        String::from_utf8_lossy(name).into_owned()
    }
}

pub type Items = SmallVec<Item, 4>;

/// What one write does to the items that its shopper has read.
#[derive(Clone, Debug, Default)]
pub struct Edit {
    kept: Items,
    bought: Items,
}

/// `Id` identifies a version of the cart.
#[derive(Clone, Debug)]
pub struct CartHistory<Id> {
    additions: u32,
    versions: VecDeque<(Id, Items)>,
    /// Each with the time at which its checkout was acknowledged.
    bought: VecDeque<(Item, Instant)>,
}

impl<Id> Default for CartHistory<Id> {
    fn default() -> CartHistory<Id> {
        CartHistory { additions: 0, versions: VecDeque::new(), bought: VecDeque::new() }
    }
}

impl<Id: PartialEq> CartHistory<Id> {
    /// Returns the union of the items of some versions, each given with its value.
    pub fn merge<'v>(&mut self, versions: impl Iterator<Item = (Id, &'v [u8])>) -> Items {
        let mut merged = Items::new();
        for (id, value) in versions {
            let items = match self.versions.iter().rfind(|(other, _)| *other == id) {
                Some((_, items)) => items.clone(),
                None => {
                    let edit = self.edit(&[], value);
                    self.on_version(id, &edit);
                    edit.kept
                }
            };
            for item in items {
                if !merged.contains(&item) {
                    merged.push(item);
                }
            }
        }
        merged
    }

    /// Describes a write of `value` by a shopper who has read the items `read`.
    pub fn edit(&mut self, read: &[Item], value: &[u8]) -> Edit {
        let mut edit = Edit { kept: Items::new(), bought: read.into() };
        let names = value.split(|&byte| byte == b',').filter(|name| !name.is_empty());
        for product in names.take(PRODUCTS_MAX).map(hash) {
            let before = edit.kept.len();
            edit.kept.extend(read.iter().copied().filter(|item| item.product == product));
            edit.bought.retain(|item| item.product != product);
            if edit.kept.len() == before {
                self.additions += 1;
                edit.kept.push(Item { product, addition: self.additions });
            }
        }
        edit
    }

    /// Records the version that a write has made.
    pub fn on_version(&mut self, id: Id, edit: &Edit) {
        push_bounded(&mut self.versions, (id, edit.kept.clone()), VERSIONS_MAX);
    }

    pub fn on_acknowledged(&mut self, edit: &Edit, at: Instant) {
        for &item in &edit.bought {
            push_bounded(&mut self.bought, (item, at), BOUGHT_MAX);
        }
    }

    /// Returns the products that a read has found only because bought items have come back, each
    /// with the time of its checkout. The read must lack no due write. Such a product is returned
    /// again only after another checkout.
    pub fn take_returned(&mut self, found: &[Item], began: Instant) -> Vec<(Item, Instant)> {
        let mut returned = Vec::new();
        for item in found {
            let purchase = |item| self.bought.iter().find(|(it, at)| it == item && *at < began);
            let Some(&bought) = purchase(item) else { continue };
            if found.iter().all(|it| it.product != item.product || purchase(it).is_some()) {
                self.bought.retain(|(it, _)| it.product != item.product || !found.contains(it));
                returned.push(bought);
            }
        }
        returned
    }

    /// Returns about how much memory a copy takes.
    pub fn bytes(&self) -> usize {
        self.versions.capacity() * size_of::<(Id, Items)>()
            + self.bought.capacity() * size_of::<(Item, Instant)>()
    }
}

fn hash(name: &[u8]) -> u32 {
    let mut digest = Digest::default();
    digest.bytes(name);
    digest.value() as u32
}

fn push_bounded<T>(queue: &mut VecDeque<T>, new: T, max: usize) {
    if queue.len() >= max {
        queue.pop_front();
    }
    queue.push_back(new);
}
