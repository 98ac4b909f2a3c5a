//! The members of a real ring as they have last reported, and who can reach whom.

use std::collections::BTreeMap;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum State {
    Up,
    Killed,
    #[default]
    NotReported,
}

#[derive(Clone, Default)]
pub struct Member {
    pub id: u32,
    pub name: String,
    pub state: State,
    /// Changes whenever the node starts. Absent without a report.
    pub incarnation: Option<f64>,
    pub reported_ms: f64,
    pub suspects: Vec<u32>,
    pub is_polled: bool,
    /// Whether a poll has timed out since its last report.
    pub is_silent: bool,
    /// Whether it moves between windows, or its window was closed.
    pub is_absent: bool,
    /// Whether the observer's own tab runs it.
    pub is_local: bool,
    /// Other hosts restart routinely: a Durable Object after its sleep, and a worker with its tab.
    pub is_process: bool,
    /// Whether it was killed, and its host has yet to finish erasing its disk.
    pub is_erasing: bool,
    pub is_erased: bool,
    pub is_refilling: bool,
    /// When it appeared, or 0 for a member from the start.
    pub joined_ms: f64,
    /// Its incarnation when it last ran.
    pub ran_as: Option<f64>,
}

impl Member {
    pub fn is_up(&self) -> bool {
        self.state == State::Up
    }

    pub fn seems_down(&self) -> bool {
        self.state == State::Killed || self.is_silent
    }
}

#[derive(Default)]
pub struct Members {
    pub all: Vec<Member>,
    /// The ids on either side of a network partition. Any other node reaches both sides.
    pub partition: Option<[Vec<u32>; 2]>,
    indices: BTreeMap<u32, u32>,
}

impl Members {
    pub fn new(all: Vec<Member>, partition: Option<[Vec<u32>; 2]>) -> Members {
        let indices = all.iter().map(|member| member.id).zip(0..).collect();
        Members { all, partition, indices }
    }

    /// Takes over what only earlier reports have shown.
    pub(super) fn follow(&mut self, before: &Members, now: f64) {
        let joined_ms = if before.all.is_empty() { 0.0 } else { now };
        for member in &mut self.all {
            let earlier = before.get(member.id);
            member.joined_ms = earlier.map_or(joined_ms, |it| it.joined_ms);
            let running = member.incarnation.filter(|_| member.is_up());
            member.ran_as = running.or(earlier.and_then(|it| it.ran_as));
        }
    }

    pub fn index(&self, id: u32) -> Option<u32> {
        self.indices.get(&id).copied()
    }

    pub fn get(&self, id: u32) -> Option<&Member> {
        self.all.get(self.index(id)? as usize)
    }

    pub fn names(&self, matches: impl Fn(&Member) -> bool) -> impl Iterator<Item = String> {
        self.all.iter().filter(move |it| matches(it)).map(|it| it.name.clone())
    }

    pub fn side_of(&self, id: u32) -> Option<usize> {
        self.partition.as_ref()?.iter().position(|side| side.contains(&id))
    }

    /// Returns the members on each side of the partition that has any.
    pub fn sides(&self) -> Vec<Vec<String>> {
        let names = |side: &Vec<u32>| Vec::from_iter(self.names(|it| side.contains(&it.id)));
        self.partition.iter().flatten().map(names).filter(|names| !names.is_empty()).collect()
    }

    /// Returns whether one node gets a response from another, or nothing if that is not reported.
    pub fn reaches(&self, from: u32, to: u32) -> Option<bool> {
        let is_cut = self.side_of(from).zip(self.side_of(to)).is_some_and(|(a, b)| a != b);
        let state = self.get(to).map_or(State::NotReported, |it| it.state);
        (is_cut || state != State::NotReported).then_some(!is_cut && state == State::Up)
    }

    /// Returns whether a member responds neither to the observer nor, as they say, to other nodes.
    pub fn is_unresponsive(&self, member: &Member) -> bool {
        member.state == State::NotReported
            && member.is_silent
            && !(member.is_absent || member.is_local)
            && self.all.iter().any(|other| other.suspects.contains(&member.id))
    }
}
