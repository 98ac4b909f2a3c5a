//! The questions of [`RingObserver`](super::RingObserver) about faults.

#[derive(Default)]
pub(super) struct State {}
