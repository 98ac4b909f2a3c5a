//! Counts a checked ring's keys by state, and what each replica lacks.

use std::collections::BTreeMap;

use super::copies::Copies;
use super::{Absence, Check, Knowledge};
use crate::api::check::WriteFate;
use crate::api::health::{KeyCounts, KeyMark, KeyState};
use crate::base::blob::Key;
use crate::base::id::{NodeId, PartitionId};
use crate::data::version::Version;
use crate::wire::probe::Role;

/// The number of equal ranges of the circle in which keys are counted.
const RANGES: usize = 128;

#[derive(Default)]
pub(super) struct Tally {
    pub keys: KeyCounts,
    pub deleted_keys: u32,
    pub ranges: Vec<KeyCounts>,
    /// The keys that were examined one by one.
    pub marks: Vec<KeyMark>,
    /// The number of keys that each present replica lacks.
    pub lacks: BTreeMap<NodeId, u32>,
    pub offline_partitions: u32,
    pub need_handoff: u32,
    pub need_anti_entropy: u32,
}

impl Tally {
    fn count(&mut self, angle: f64, state: KeyState, keys: u32) {
        *self.keys.of(state) += keys;
        *self.ranges[(angle * RANGES as f64) as usize % RANGES].of(state) += keys;
    }
}

impl Check {
    pub(super) fn tally(&self) -> Tally {
        let mut tally = Tally { ranges: vec![KeyCounts::default(); RANGES], ..Tally::default() };
        let known = self.known_states();
        let mut examined = BTreeMap::<PartitionId, u32>::new();
        let mut examined_deleted = BTreeMap::<PartitionId, u32>::new();
        for (key, copies) in &self.keys {
            let partition = self.ring().partition_of(key.position());
            *examined.entry(partition).or_default() += u32::from(copies.has_role(Role::Replica));
            if self.descent.fullest(partition).is_some_and(|(node, _)| copies.is_deleted_on(node)) {
                *examined_deleted.entry(partition).or_default() += 1;
            }
            let found = copies.exists().then(|| self.examine(key, copies, &mut tally));
            if copies.is_deleted() && !known.contains_key(key) {
                tally.deleted_keys += 1;
                continue;
            }
            let Some(state) = known.get(key).copied().or(found) else { continue };
            let angle = key.position().turn();
            tally.count(angle, state, 1);
            let key = String::from_utf8_lossy(key.bytes()).into_owned();
            tally.marks.push(KeyMark { key, angle, state });
        }
        for partition in self.ring().partitions() {
            let examined = examined.get(&partition).copied().unwrap_or(0);
            let rest = self.descent.size(partition).saturating_sub(examined);
            let deleted = self.descent.fullest(partition).map_or(0, |(_, deleted)| deleted);
            let deleted = deleted.saturating_sub(*examined_deleted.entry(partition).or_default());
            self.count_rest(partition, rest, deleted.min(rest), &mut tally);
        }
        tally
    }

    fn examine(&self, key: &Key, copies: &Copies, tally: &mut Tally) -> KeyState {
        let (replicas, n) = (self.replicas(key), self.layout().view.n());
        let present = replicas.iter().copied().filter(|&node| self.is_present(node));
        let lacking: Vec<NodeId> = present.clone().filter(|&it| !copies.has(it, false)).collect();
        lacking.iter().for_each(|&node| *tally.lacks.entry(node).or_default() += 1);
        let (has_handoff, is_still) = (self.layout().has_handoff, !self.ring().is_moving());
        let is_hinted_for = |node| copies.has_role(Role::HintFor(node));
        let is_stuck =
            |&&node: &&NodeId| !(self.compares(node) || has_handoff && is_hinted_for(node));
        let stuck = lacking.iter().find(is_stuck).filter(|_| is_still);
        let is_only_in_hints = !lacking.is_empty() && is_still && !copies.is_on_replicas();
        if !has_handoff && (is_only_in_hints || stuck.is_some_and(|&node| is_hinted_for(node))) {
            tally.need_handoff += 1;
        } else if stuck.is_some() {
            tally.need_anti_entropy += 1;
        }
        if present.count() - lacking.len() >= n {
            KeyState::Replicated
        } else if self.present().filter(|&node| copies.has(node, true)).count() >= n {
            KeyState::Hinted
        } else {
            KeyState::UnderReplicated
        }
    }

    /// Counts the keys of a partition that were not examined one by one, of which some are `deleted`.
    fn count_rest(&self, partition: PartitionId, all: u32, deleted: u32, tally: &mut Tally) {
        let mut keys = all - deleted;
        let range = self.ring().range(partition);
        let angle = (range.last().turn() - range.share() / 2.0 + 1.0) % 1.0;
        let replicas = self.ring().homes(partition).iter().copied();
        let present: Vec<NodeId> = replicas.filter(|&node| self.is_present(node)).collect();
        tally.offline_partitions += u32::from(present.is_empty());
        if !self.descent.is_resolved(partition) {
            let deficit = |node| self.descent.deficit(partition, node);
            present.iter().for_each(|&node| *tally.lacks.entry(node).or_default() += deficit(node));
            let short =
                present.iter().map(|&node| deficit(node)).max().unwrap_or(0).max(1).min(all);
            tally.count(angle, KeyState::UnderReplicated, short.min(keys));
            keys -= short.min(keys);
            let is_stuck = present.iter().all(|&it| !self.compares(it)) && !self.ring().is_moving();
            let has_hints = self.layout().has_handoff && self.hint_groups().next().is_some();
            tally.need_anti_entropy += if is_stuck && !has_hints { short } else { 0 };
        }
        // A listing is complete, so any remaining keys were deleted while it was made.
        if !self.lists_keys || !self.descent.is_resolved(partition) {
            let is_whole = present.len() >= self.layout().view.n();
            let state = if is_whole { KeyState::Replicated } else { KeyState::UnderReplicated };
            tally.count(angle, state, keys);
            tally.deleted_keys += deleted;
        }
    }

    /// Returns whether the node compares its Merkle trees with the other replicas.
    fn compares(&self, node: NodeId) -> bool {
        self.layout().has_anti_entropy || self.nodes[&node].state().is_refilling
    }

    /// Returns what has become of each known write. Call it only if the check was possible.
    pub fn fates(&self) -> Vec<WriteFate> {
        let mut fates = Vec::new();
        for (key, knowledge) in &self.known {
            if let Knowledge::Write { outline, .. } = knowledge {
                fates.push(self.fate_of(key, outline));
            }
        }
        fates
    }

    /// Returns the keys that are offline or lost, by what the caller knows.
    fn known_states(&self) -> BTreeMap<&Key, KeyState> {
        let mut states = BTreeMap::new();
        for (key, knowledge) in &self.known {
            let state = match knowledge {
                Knowledge::Lost => Some(KeyState::Lost),
                Knowledge::Existed => {
                    let is_hidden = self.replicas(key).iter().any(|&node| self.may_hide_data(node));
                    (is_hidden && !self.keys[key].exists()).then_some(KeyState::Offline)
                }
                Knowledge::Write { outline, may_be_lost } => match self.fate_of(key, outline) {
                    WriteFate::Offline => Some(KeyState::Offline),
                    WriteFate::Missing if *may_be_lost => Some(KeyState::Lost),
                    _ => None,
                },
            };
            if let Some(state) = state.filter(|_| states.get(key) != Some(&KeyState::Lost)) {
                states.insert(key, state);
            }
        }
        states
    }

    fn fate_of(&self, key: &Key, write: &Version) -> WriteFate {
        // Only a listing of all keys finds the records that are not on their replicas.
        let has_strays = self.present().any(|node| self.nodes[&node].first.strays > 0);
        match self.keys[key].fate_of(write) {
            Some(fate) => fate,
            None if !self.is_exact() || has_strays && !self.lists_keys => WriteFate::Unknown,
            None if self.nodes.keys().any(|&node| self.may_hide_data(node)) => WriteFate::Offline,
            None => WriteFate::Missing,
        }
    }

    pub(super) fn may_hide_data(&self, node: NodeId) -> bool {
        match self.nodes.get(&node).and_then(|witness| witness.absence.as_ref()) {
            Some((Absence::Down, _)) => true,
            Some((Absence::Silent | Absence::Incompatible, _)) => self.is_required(node),
            Some((Absence::Erased, _)) | None => false,
        }
    }
}
