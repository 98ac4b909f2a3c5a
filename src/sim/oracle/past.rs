//! What was asked of a ring and what befell it: on that depends what is promised.

use std::collections::VecDeque;

use crate::base::time::Instant;
use crate::data::version::Versioning;
use crate::protocol::config::{Config, N_MAX, QuorumRule};
use crate::protocol::profile::Rule;

#[derive(Clone, Debug, Default)]
pub struct Past {
    pub versioning: Versioning,
    pub quorum: QuorumRule,
    pub n: usize,
    /// Whether writes may be answered before they are durable (§6.1).
    pub has_buffer: bool,
    /// Whether reads omit the tombstones beside a value (D11).
    pub omits_tombstones: bool,
    /// Whether some clock has lost entries: then a record's clock no longer tells what it covers.
    pub is_cut: bool,
    /// A place passed on to another node.
    pub is_place_moved: bool,
    /// A disk was lost, and with it what its node knew of places that had moved.
    pub is_view_lost: bool,
    /// A place of one who has left was filled by another than the one who had it (D9): what was
    /// acknowledged at that place may stand elsewhere alone.
    pub is_place_filled_for_another: bool,
    /// The fewest that ever belonged to the ring, or were homes of a partition when a place of it
    /// passed to nobody: who gives that up goes by those it knows of, and has not heard yet of who
    /// was told to join elsewhere.
    pub homes_min: Option<usize>,
    /// The wall clock of a node was moved.
    pub is_clock_moved: bool,
    /// When disks were lost, or with a crash what a write buffer held: the newest [`N_MAX`], as no
    /// write has more copies.
    pub disks_lost: VecDeque<Instant>,
    /// Whether a disk was restored from a backup, which may hold values that were deleted since.
    pub is_rolled_back: bool,
    /// Whether every restart takes a new actor, so that a restored disk only loses its own copies.
    pub is_restore_safe: bool,
}

impl Past {
    pub fn of(config: &Config) -> Past {
        let &Config { versioning, quorum, n, write_buffer, .. } = config;
        let is_restore_safe = config.safe_recovery && versioning == Versioning::Dotted;
        let has_buffer = write_buffer > 0;
        let omits_tombstones = config.follows(Rule::HideTombstones);
        Past {
            versioning,
            quorum,
            n,
            has_buffer,
            omits_tombstones,
            is_restore_safe,
            ..Past::default()
        }
    }

    /// Returns whether a node may have issued a counter twice.
    pub fn may_reuse_counters(&self) -> bool {
        self.is_rolled_back && !self.is_restore_safe
    }

    /// Records a restore. It counts as a lost disk for the writes before it.
    pub fn on_rolled_back(&mut self, at: Instant) {
        self.is_rolled_back = true;
        self.on_disk_lost(at);
    }

    /// Somebody joins or leaves, and so many stay; or a place passes to nobody, and so many homes
    /// are left.
    pub fn on_left(&mut self, left: usize) {
        let fewest = self.homes_min.unwrap_or(left).min(left);
        self.homes_min = Some(fewest.max(1));
    }

    pub fn on_disk_lost(&mut self, at: Instant) {
        self.is_view_lost = true;
        self.on_buffer_lost(at);
    }

    /// To what was written on it a disk is as good as lost; what its node knows of others was never
    /// buffered.
    pub fn on_buffer_lost(&mut self, at: Instant) {
        if self.disks_lost.len() >= N_MAX {
            self.disks_lost.pop_front();
        }
        self.disks_lost.push_back(at);
    }

    /// How many disks were lost since then.
    pub fn disks_lost_since(&self, at: Instant) -> usize {
        self.disks_lost.iter().filter(|&&lost| lost >= at).count()
    }
}
