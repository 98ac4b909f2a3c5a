//! The laws, held against drawn values.

mod absurd;
mod antientropy;
mod clocks;
mod draw;
mod journal;
mod membership;
mod merkle;
mod placement;
mod pruned_merges;
mod siblings;
mod told;
mod versionings;
mod wire;
