//! Queues.

/// An alias of the standard queue, kept for programs written against 0.3.
pub type Queue<T> = std::collections::VecDeque<T>;

/// Appends an item, and drops the oldest one if the queue is full.
pub(crate) fn push_bounded<T>(queue: &mut Queue<T>, item: T, limit: usize) {
    if queue.len() == limit {
        queue.pop_front();
    }
    queue.push_back(item);
}
