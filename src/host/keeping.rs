//! What a node keeps in its journal, how much that is, and when the journal is written anew.
//!
//! A journal grows with every write, also where a value takes the place of another. What it adds up
//! to grows only with what is new. So the journal is held against that, and not against how long it
//! was when the node started: a node that starts often would never write it anew.

use crate::base::blob::Key;
use crate::protocol::message::{Replication, Stored, Write};
use crate::protocol::modes::Modes;
use crate::wire::journal::{self, Format, Writer};

/// What a journal adds up to, and the sizes of both, in bytes.
#[derive(Debug, Default)]
pub struct Keeping {
    stored: Stored,
    /// `None` until the journal has a record of them.
    modes: Option<Modes>,
    held: usize,
    journal: usize,
    /// Of `held`, what the floors take.
    floors: usize,
    /// Of `held`, what deleting every key would free.
    freeable: usize,
    /// The journal is damaged, or holds what was dropped: it must be written anew.
    is_stale: bool,
    writer: Writer,
    /// The offset from which the view and the settings are due to be written a second time.
    repeat_at: Option<usize>,
}

/// A journal is written anew once it is longer than twice what it adds up to, and this.
const GROWTH_BYTES: usize = 1 << 20;
/// What an entry of the journal takes at most, beside its key and its versions.
const ENTRY_BYTES: usize = 32;
/// The least distance between the two copies of the view and the settings: a disk's block.
const COPY_DISTANCE: usize = 4_096;

impl Keeping {
    /// What a journal of so many bytes adds up to.
    pub fn new(stored: Stored, format: Format, journal: usize, is_stale: bool) -> Keeping {
        let held = stored.writes().map(|write| bytes_of(&write)).sum();
        let floors = stored.floors.keys().map(floor_bytes).sum();
        let freeable = stored.writes().map(|write| freeable_bytes(&write)).sum();
        let writer = Writer { format, at: journal.max(format.header_bytes()) };
        let repeat_at = Some(writer.at + COPY_DISTANCE);
        Keeping {
            stored,
            modes: None,
            held,
            journal,
            floors,
            freeable,
            is_stale,
            writer,
            repeat_at,
        }
    }

    /// Applies a write, and adds its record to the bytes for the next append.
    pub fn apply(&mut self, write: Write, into: &mut Vec<u8>) {
        self.repeat_settings(into);
        self.writer.append(&write, into);
        if matches!(write, Write::View(_) | Write::Replication(_)) {
            self.repeat_at = Some(self.writer.at + COPY_DISTANCE);
        }
        let old = self.replaced_by(&write);
        self.freeable =
            self.freeable + freeable_bytes(&write) - old.as_ref().map_or(0, freeable_bytes);
        let replaced = old.as_ref().map_or(0, bytes_of);
        self.held = self.held + bytes_of(&write) - replaced;
        if let Write::Floor { key, .. } = &write {
            self.floors += floor_bytes(key) - replaced;
        }
        self.stored.apply(write);
    }

    /// Like [`Keeping::apply`], for the ring's modes.
    pub fn apply_modes(&mut self, modes: Modes, into: &mut Vec<u8>) {
        self.writer.append_modes(modes, into);
        self.modes = Some(modes);
        self.repeat_at = Some(self.writer.at + COPY_DISTANCE);
    }

    /// Other replicas can restore a key, but a node needs its view and settings to reach them.
    fn repeat_settings(&mut self, into: &mut Vec<u8>) {
        if self.repeat_at.take_if(|at| *at <= self.writer.at).is_some() {
            self.write_settings(into);
        }
    }

    fn write_settings(&mut self, into: &mut Vec<u8>) {
        if let Some(view) = &self.stored.view {
            self.writer.append(&Write::View(view.clone()), into);
        }
        if let Some(replication) = self.stored.replication {
            self.writer.append(&Write::Replication(replication), into);
        }
        if let Some(modes) = self.modes {
            self.writer.append_modes(modes, into);
        }
    }

    pub fn format(&self) -> Format {
        self.writer.format
    }

    /// Whether there are so many floors, or floors of so many bytes.
    pub fn has_floors(&self, count: usize, bytes: usize) -> bool {
        self.stored.floors.len() >= count || self.floors > bytes
    }

    pub fn forget_floors(&mut self) {
        self.stored.floors = Default::default();
        self.held -= std::mem::take(&mut self.floors);
        self.is_stale = true;
    }

    /// So many bytes are appended to the journal.
    pub fn on_append(&mut self, bytes: usize) {
        self.journal += bytes;
    }

    /// Returns what the journal adds up to.
    pub fn stored(&self) -> &Stored {
        &self.stored
    }

    /// Returns the stored N, R and W.
    pub fn replication(&self) -> Option<Replication> {
        self.stored.replication
    }

    pub fn modes(&self) -> Option<Modes> {
        self.modes
    }

    pub fn set_modes(&mut self, modes: Option<Modes>) {
        self.modes = modes;
    }

    pub fn journal_bytes(&self) -> usize {
        self.journal
    }

    /// About what the journal would take if it were written anew; never less.
    pub fn held_bytes(&self) -> usize {
        self.held
    }

    /// Returns whether deleting every key would free at least half of what is stored.
    pub fn is_half_freeable(&self) -> bool {
        self.freeable >= self.held / 2
    }

    pub fn is_due_anew(&self) -> bool {
        self.is_stale || self.journal > 2 * self.held + GROWTH_BYTES
    }

    /// Appends all that is stored to the header of a journal that will replace the old one.
    pub fn write_anew(&mut self, format: Format, journal: &mut Vec<u8>) {
        self.writer = Writer::new(format);
        self.write_settings(journal);
        self.repeat_at = Some(self.writer.at + COPY_DISTANCE);
        journal.reserve_exact(self.held + journal.len());
        for write in self.stored.writes() {
            if !matches!(write, Write::View(_) | Write::Replication(_)) {
                self.writer.append(&write, journal);
            }
        }
        self.repeat_settings(journal);
        self.journal = journal.len();
        self.is_stale = false;
    }

    /// What is kept where this write goes.
    fn replaced_by(&self, write: &Write) -> Option<Write> {
        let Stored { identity, records, hints, graves, floors, view, .. } = &self.stored;
        Some(match write {
            Write::Identity(_) => Write::Identity((*identity)?),
            Write::Refilling(_) | Write::Replication(_) => return None,
            Write::View(_) => Write::View(view.clone()?),
            Write::Record { key, .. } | Write::RecordGone { key } => {
                Write::Record { key: key.clone(), siblings: records.get(key)?.clone() }
            }
            Write::Hint { target, key, .. } | Write::HintGone { target, key } => {
                let siblings = hints.get(*target, key)?.clone();
                Write::Hint { target: *target, key: key.clone(), siblings }
            }
            Write::Floor { key, .. } => {
                Write::Floor { key: key.clone(), counter: *floors.get(key)? }
            }
            Write::Grave { key, .. } | Write::GraveGone { key } => {
                Write::Grave { key: key.clone(), tombstone: graves.get(key)?.clone() }
            }
        })
    }
}

fn floor_bytes(key: &Key) -> usize {
    ENTRY_BYTES + key.bytes().len()
}

/// Returns what a delete of the record would free. Its tombstone keeps the key and the clock, to
/// which the deleting node may add an entry.
fn freeable_bytes(write: &Write) -> usize {
    let Write::Record { siblings, .. } = write else { return 0 };
    let contents: usize = siblings.versions().iter().map(|version| version.content.bytes()).sum();
    contents.saturating_sub(ENTRY_BYTES)
}

/// About what a write takes in a journal for as long as it stands; never less.
fn bytes_of(write: &Write) -> usize {
    match write {
        Write::Record { key, siblings: record }
        | Write::Hint { key, siblings: record, .. }
        | Write::Grave { key, tombstone: record } => {
            ENTRY_BYTES + key.bytes().len() + record.bytes()
        }
        Write::Floor { key, .. } => floor_bytes(key),
        Write::Identity(_) | Write::View(_) => {
            let mut bytes = Vec::new();
            journal::append(write, &mut bytes);
            bytes.len()
        }
        Write::Refilling(_) | Write::Replication(_) => 0,
        Write::RecordGone { .. } | Write::HintGone { .. } | Write::GraveGone { .. } => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn the_settings_survive_the_loss_of_any_block_before_and_after_a_compaction() {
        let (ring, node) = (crate::wire::RingId([7; 16]), crate::base::id::NodeId(9));
        let format = Format::Unstamped.successor(1, ring, node);
        let replication = Replication { n: 5, r: 1, w: 4 };
        let mut keeping = Keeping::new(Stored::default(), format, 0, false);
        let [mut grown, mut compacted] = [(); 2].map(|()| format.header(ring, node));
        keeping.apply(Write::Replication(replication), &mut grown);
        keeping.apply_modes(Modes::default(), &mut grown);
        for key in 0..=255 {
            keeping.apply(Write::Floor { key: Key::new(&[key]), counter: 1 }, &mut grown);
        }
        keeping.write_anew(format, &mut compacted);
        for (mut bytes, block) in
            [grown, compacted].into_iter().flat_map(|it| [(it.clone(), 0), (it, 1)])
        {
            bytes.chunks_mut(4_096).nth(block).unwrap().fill(0);
            assert_eq!(journal::replication(&bytes), Some(replication));
            assert_eq!(journal::stored_modes(&bytes), Some(Modes::default()));
        }
    }

    #[test]
    fn deleting_helps_only_if_values_are_larger_than_their_tombstones() {
        use crate::data::version::{Actor, Clock, Content, Siblings, Version};
        let record = |key: u8, content: Content| {
            let version = Version::new(Clock::new([(Actor::default(), 1)]), content.into());
            Write::Record { key: Key::new(&[key; 20]), siblings: Siblings::record(version) }
        };
        let value = |bytes| Content { value: vec![0; bytes].into(), ..Content::default() };
        // A tombstone takes 124 bytes, or 160 if another node has deleted the key.
        for (bytes, helps) in [(0, false), (150, false), (250, true)] {
            let mut keeping = Keeping::new(Stored::default(), Format::Unstamped, 0, false);
            (0..10).for_each(|key| keeping.apply(record(key, value(bytes)), &mut Vec::new()));
            let restarted = Keeping::new(keeping.stored.clone(), Format::Unstamped, 0, false);
            assert_eq!([keeping.is_half_freeable(), restarted.is_half_freeable()], [helps; 2]);
            (0..5)
                .for_each(|key| keeping.apply(record(key, Content::tombstone()), &mut Vec::new()));
            assert!(!keeping.is_half_freeable(), "{bytes} bytes");
        }
    }

    #[test]
    fn a_compaction_is_due_only_until_it_is_done() {
        for (bytes, is_damaged) in [(2 * GROWTH_BYTES, false), (10, true)] {
            let mut keeping = Keeping::new(Stored::default(), Format::Unstamped, bytes, is_damaged);
            keeping.apply(Write::Floor { key: Key::new(b"k"), counter: 1 }, &mut Vec::new());
            assert!(keeping.is_due_anew());
            let mut compacted = Vec::new();
            keeping.write_anew(Format::Unstamped, &mut compacted);
            assert_eq!((keeping.is_due_anew(), keeping.journal_bytes()), (false, compacted.len()));
        }
    }
}
