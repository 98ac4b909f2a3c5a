//! What a shopper does with a cart: add a product, or check out and leave the cart empty.

use super::cart::GOODS;
use crate::base::rng::Rng;
use crate::base::time::Span;

/// The interval between the first writes, which give every cart an item.
pub const FILL_INTERVAL: Span = Span::from_ms(1);
/// The width of a slice in the chart of latencies.
pub const CHART_SLICE: Span = Span::from_ms(1_000);
const CHECKOUT_ITEMS: usize = 3;

pub fn change(items: &mut Vec<String>, rng: &mut Rng) {
    if items.len() >= CHECKOUT_ITEMS {
        return items.clear();
    }
    let others = GOODS.iter().filter(|good| !items.iter().any(|item| item == *good));
    let others: Vec<&str> = others.copied().collect();
    items.push(others[rng.index(others.len())].to_owned());
}
