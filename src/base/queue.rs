//! Queues.

use std::collections::VecDeque;

/// Appends an item, and drops the oldest one if the queue is full.
pub(crate) fn push_bounded<T>(queue: &mut VecDeque<T>, item: T, limit: usize) {
    if queue.len() == limit {
        queue.pop_front();
    }
    queue.push_back(item);
}
