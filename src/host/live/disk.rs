//! The host's side of the journal: what to append next, and what to do when there is no room.

use super::Host;
use crate::base::time::Now;
use crate::host::commit::Append;
use crate::protocol::message::{Control, Input};
use crate::wire::journal::Format;
use crate::wire::refusal::Fullness;

impl Host {
    /// Says whether the disk is nearly full. The node then refuses puts, and accepts deletes.
    pub fn disk(&mut self, is_full: bool) {
        self.is_disk_full = is_full;
    }

    /// Says that a batch is durable, which releases the messages and replies that waited for it.
    pub fn durable(&mut self, batch: u32) {
        self.commit.on_durable(batch);
        if !self.commit.is_under_way() {
            self.scrub.on_durable(self.keeping.journal_bytes());
        }
    }

    /// Returns the next batch to make durable, unless one is under way.
    pub fn next_append(&mut self) -> Option<Append> {
        let format = self.keeping.format();
        // A full disk may have no room for a second file, and the node must still accept deletes.
        let migrates = format == Format::Unstamped && !self.is_disk_full;
        let is_due = self.keeping.is_due_anew() || self.scrub.needs_repair() || migrates;
        if is_due && !self.commit.is_under_way() {
            let format = format.successor(self.incarnation, self.ring, self.me);
            let mut whole = format.header(self.ring, self.me);
            self.keeping.write_anew(format, &mut whole);
            self.scrub.on_replacing();
            return self.commit.replace(whole);
        }
        let mut append = self.commit.next_append()?;
        if self.keeping.journal_bytes() == 0 {
            let mut with_header = format.header(self.ring, self.me);
            with_header.append(&mut append.bytes);
            append.bytes = with_header;
        }
        self.keeping.on_append(append.bytes.len());
        Some(append)
    }

    /// Makes the node serve only reads until the batch under way is durable. Returns false if the
    /// node must restart from its journal instead.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn suspend_writes(&mut self, now: Now) -> bool {
        // Blocking read repair takes every response to a read for a durable copy.
        let may_break_reads = self.start.config.is_repair_blocking() && self.has_stored_records;
        if !self.start.config.safe_recovery || may_break_reads {
            return false;
        }
        self.commit.suspend();
        self.update_fullness(now);
        self.publish_refusals(now.monotonic);
        true
    }

    /// Tells the node when it has run out of room, or has room again.
    pub(super) fn update_fullness(&mut self, now: Now) {
        let (was_full, limit) = (self.is_full(), self.start.kept_bytes_max);
        let was_read_only = self.fullness == Some(Fullness::NoSpace);
        let deleting_helps = self.keeping.is_half_freeable();
        self.fullness = if self.commit.is_suspended() {
            Some(Fullness::NoSpace)
        } else if self.is_disk_full {
            Some(Fullness::LowSpace { deleting_helps })
        } else {
            let mib = u32::try_from(limit.div_ceil(1 << 20)).unwrap_or(u32::MAX);
            (self.keeping.held_bytes() >= limit).then_some(Fullness::Limit { mib, deleting_helps })
        };
        if self.commit.is_suspended() != was_read_only {
            self.control(now, Control::ReadOnly(!was_read_only));
        }
        if self.is_full() != was_full {
            self.handle(now, Input::Disk { is_full: !was_full });
        }
    }
}
