//! Decides which keys need repair: those with a replica that lacks a write which no hint will bring.

use crate::api::health::RepairCounts;
use crate::base::blob::Key;
use crate::base::time::{Instant, Span};

/// During a fault, a coordinator may wait this long for replicas before it has a hint stored.
const HINT_DELAY: Span = Span::from_ms(1_000);

/// What is known of one replica of a key.
#[derive(Clone, Copy)]
pub struct Replica {
    pub is_up: bool,
    /// Whether it stores all the key's writes. Nobody can ask a real node that is down.
    pub has_writes: Option<bool>,
    /// Whether hinted handoff will bring every write that it lacks.
    pub is_hinted: bool,
}

/// What it takes to give a key all its replicas again. Among replicas, the later variant decides.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Need {
    Nothing,
    /// A replica is merely down.
    Restart,
    Handoff,
    Unknown,
    Copy,
    /// No write of the key is left to copy.
    Lost,
}

impl Need {
    pub fn of(replicas: impl Iterator<Item = Replica>) -> Need {
        let need = |Replica { is_up, has_writes, is_hinted }| match has_writes {
            Some(true) if is_up => Need::Nothing,
            Some(true) => Need::Restart,
            _ if is_hinted => Need::Handoff,
            Some(false) => Need::Copy,
            None => Need::Unknown,
        };
        replicas.map(need).max().unwrap_or(Need::Nothing)
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct RepairMeter {
    /// The keys that lack a copy, in order, each with the time from which it counts.
    lacking: Vec<(Key, Instant)>,
    updated_at: Instant,
    /// What an action has taken from a replica, as with a lost disk, counts at once.
    is_after_action: bool,
}

impl RepairMeter {
    pub fn on_action(&mut self) {
        self.is_after_action = true;
    }

    pub fn update(
        &mut self,
        counts: &mut RepairCounts,
        needs: &[(&Key, Need)],
        at: Instant,
        has_fault: bool,
    ) {
        let is_repaired = |(key, from): &&(Key, Instant)| {
            let found = needs.binary_search_by_key(&key, |it| it.0).ok();
            *from <= self.updated_at && found.is_none_or(|index| needs[index].1 <= Need::Restart)
        };
        counts.done += self.lacking.iter().filter(is_repaired).count() as u32;

        let latest = if has_fault && !self.is_after_action { at + HINT_DELAY } else { at };
        let with = |need| needs.iter().filter(move |it| it.1 == need);
        let lacking = with(Need::Copy).map(|&(key, _)| {
            let known = self.lacking.binary_search_by_key(&key, |it| &it.0);
            (key.clone(), known.map_or(latest, |index| self.lacking[index].1.min(latest)))
        });
        *self = RepairMeter { lacking: lacking.collect(), updated_at: at, is_after_action: false };
        counts.waiting = self.lacking.iter().filter(|it| it.1 <= at).count() as u32;
        counts.intact = with(Need::Restart).count() as u32;
        counts.is_complete = with(Need::Unknown).next().is_none();
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// Returns the keys that wait and that are done after each need of one key, 600 ms apart.
    fn counts(needs: &[Need], is_after_action: bool, has_fault: bool) -> Vec<(u32, u32)> {
        let mut meter = RepairMeter { is_after_action, ..RepairMeter::default() };
        let (mut counts, mut at) = (RepairCounts::default(), Instant::ZERO);
        Vec::from_iter(needs.iter().map(|&need| {
            at += Span::from_ms(600);
            meter.update(&mut counts, &[(&Key::new(b"cart"), need)], at, has_fault);
            assert_eq!(counts.is_complete, need != Need::Unknown);
            (counts.waiting, counts.done)
        }))
    }

    #[test]
    fn a_key_counts_once_no_hint_can_be_expected() {
        use Need::{Copy, Nothing};
        assert_eq!(counts(&[Copy, Copy, Nothing], false, true), [(0, 0); 3]);
        assert_eq!(counts(&[Copy, Copy, Copy, Nothing], false, true)[2..], [(1, 0), (0, 1)]);
        assert_eq!(counts(&[Copy, Nothing], false, false), [(1, 0), (0, 1)]);
    }

    #[test]
    fn a_key_that_is_hinted_lost_or_out_of_sight_was_not_repaired() {
        use Need::*;
        for (next, done) in [(Restart, 1), (Handoff, 0), (Unknown, 0), (Lost, 0)] {
            assert_eq!(counts(&[Copy, next], true, true), [(1, 0), (0, done)]);
        }
    }
}
