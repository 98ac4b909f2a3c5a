//! The questions of [`RingObserver`](super::RingObserver) about gossip.

#[derive(Default)]
pub(super) struct State {}
