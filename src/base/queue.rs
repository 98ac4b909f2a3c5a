//! An alias of the standard queue, kept for programs written against 0.3.

pub type Queue<T> = std::collections::VecDeque<T>;
