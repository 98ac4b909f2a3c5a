//! Checks whether every key of a real ring has its replicas. Like a node, it does no I/O: a driver
//! sends the probes of each round, and passes the responses back.
//!
//! ```text
//!   Layout ─▶ State ─▶ Roots ─▶ Children ─▶ Children ─▶ Leaves ─▶ Keys … ─▶ State
//!   one node  hints    └────── only where replicas differ ──────┘ repeated
//! ```
//!
//! A write that was acknowledged before the check is in a hint or in a replica. Hints are read
//! first, so a handoff cannot hide it. Where the replicas' hashes are equal, they all have it.
//! Elsewhere the check notes the versions that it sees first, and asks until every replica has
//! those or later ones. Further writes therefore cannot keep it from ending.

mod copies;
mod descent;
mod findings;
mod tally;
mod verdict;
mod zone_loss;

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::api::check::JournalDamage;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::data::ring::Ring;
use crate::data::version::Version;
use crate::data::view::View;
use crate::host::live::probe::ENTRIES_MAX;
use crate::wire::probe::{Finding, Layout, NodeState, Probe, Response};
use copies::Copies;
use descent::Descent;
pub use zone_loss::Location;

/// The pauses before each question about the keys that still lack a replica.
const PAUSES_MS: [u32; 5] = [0, 20, 80, 200, 400];
/// If the ring is known not to be healthy, only this many of those questions are asked.
const BRIEF_QUESTIONS: usize = 3;
/// The most keys that a picture shows one by one: the whiteboard's 1,200, and its visitor's own.
const LISTED_KEYS_MAX: usize = 1_500;
/// The most bytes of the keys in one probe.
const KEY_BYTES_MAX: usize = 256 << 10;

/// Why a node has not responded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Absence {
    Silent,
    /// Its host says that it cannot serve.
    Down,
    /// It is down, and its disk is known to be empty.
    Erased,
    /// It runs, but with a release or settings that keep it from connecting.
    Incompatible,
}

#[derive(Debug, Default)]
struct Witness {
    absence: Option<(Absence, String)>,
    /// The incarnation and the view digest of its first response.
    identity: Option<(u64, u64)>,
    first: NodeState,
    last: Option<NodeState>,
    damage: Option<JournalDamage>,
    location: Location,
}

/// What the caller knows of a key.
#[derive(Clone, Debug)]
pub enum Knowledge {
    /// This write was acknowledged. `may_be_lost` says whether a disk has been lost since.
    Write {
        outline: Version,
        may_be_lost: bool,
    },
    /// The key existed earlier.
    Existed,
    Lost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Start,
    Layout,
    FirstState,
    Roots,
    Children,
    Leaves,
    Keys(usize),
    LastState,
    Done,
}

pub struct Round {
    pub pause_ms: u32,
    pub probes: Vec<(NodeId, Probe)>,
}

#[derive(Debug)]
pub struct Check {
    /// The node whose view of the membership counts.
    entry: NodeId,
    /// Whether to examine every key, provided that there are few.
    lists_keys: bool,
    stage: Stage,
    layout: Option<Layout>,
    nodes: BTreeMap<NodeId, Witness>,
    asked: BTreeMap<NodeId, Probe>,
    findings: BTreeMap<NodeId, Finding>,
    descent: Descent,
    keys: BTreeMap<Key, Copies>,
    known: Vec<(Key, Knowledge)>,
    is_partitioned: bool,
    /// Whether a node has restarted, or has changed its view, during the check.
    has_changed: bool,
}

impl Check {
    pub fn new(entry: NodeId, lists_keys: bool) -> Check {
        Check {
            entry,
            lists_keys,
            stage: Stage::Start,
            layout: None,
            nodes: BTreeMap::new(),
            asked: BTreeMap::new(),
            findings: BTreeMap::new(),
            descent: Descent::default(),
            keys: BTreeMap::new(),
            known: Vec::new(),
            is_partitioned: false,
            has_changed: false,
        }
    }

    /// Adds what was true before the check. Call it before the first round.
    pub fn know(&mut self, key: Key, knowledge: Knowledge) {
        self.keys.entry(key.clone()).or_default();
        self.known.push((key, knowledge));
    }

    /// `is_partitioned` says whether an injected partition separates the node from a member.
    pub fn on_response(&mut self, from: NodeId, response: Response, is_partitioned: bool) {
        let Some(witness) = self.nodes.get_mut(&from) else { return };
        let identity = (response.incarnation, response.view);
        self.has_changed |= *witness.identity.get_or_insert(identity) != identity;
        self.is_partitioned |= is_partitioned;
        self.findings.insert(from, response.finding);
    }

    /// Records the journal damage that a node has reported with its response.
    pub fn on_damage(&mut self, node: NodeId, damage: JournalDamage) {
        if let Some(witness) = self.nodes.get_mut(&node) {
            witness.damage = Some(damage);
        }
    }

    pub fn on_absence(&mut self, node: NodeId, absence: Absence, problem: String) {
        if let Some(witness) = self.nodes.get_mut(&node) {
            witness.absence = Some((absence, problem));
        }
    }

    /// Returns false for a node that has left the ring, and is no longer a replica of anything.
    pub fn is_required(&self, node: NodeId) -> bool {
        self.layout.as_ref().is_none_or(|it| it.view.roster().index_of(node).is_some())
    }

    /// Takes in the responses to the last round, and returns the next. Nodes that were asked and
    /// have not responded are not asked again.
    pub fn next_round(&mut self) -> Option<Round> {
        loop {
            self.take_findings();
            let probes = self.probes();
            if self.stage == Stage::Done {
                return None;
            }
            if !probes.is_empty() {
                self.asked = probes.iter().cloned().collect();
                let pause_ms = if let Stage::Keys(nth) = self.stage { PAUSES_MS[nth] } else { 0 };
                return Some(Round { pause_ms, probes });
            }
        }
    }

    fn take_findings(&mut self) {
        let mut findings = std::mem::take(&mut self.findings);
        let mut responses = Vec::new();
        for (node, probe) in std::mem::take(&mut self.asked) {
            match findings.remove(&node).filter(|finding| responds_to(finding, &probe)) {
                Some(finding) => responses.push((node, probe, finding)),
                None => {
                    let silence = || (Absence::Silent, "it did not respond".into());
                    self.nodes.entry(node).or_default().absence.get_or_insert_with(silence);
                }
            }
        }
        if self.stage == Stage::Leaves {
            responses.iter().for_each(|(_, probe, finding)| self.descent.note_gaps(probe, finding));
        }
        for (node, probe, finding) in responses {
            self.take_finding(node, &probe, finding);
        }
        self.stage = self.next_stage();
    }

    fn take_finding(&mut self, node: NodeId, probe: &Probe, finding: Finding) {
        match (probe, finding) {
            (_, Finding::Layout(layout)) => self.layout = Some(layout),
            (_, Finding::State(state)) if self.stage == Stage::LastState => {
                self.nodes.entry(node).or_default().last = Some(state);
            }
            (_, Finding::State(state)) => {
                for hint in &state.hints {
                    self.keys.entry(hint.key.clone()).or_default().add(node, hint);
                }
                self.nodes.entry(node).or_default().first = state;
            }
            (_, Finding::Roots(roots)) => self.descent.add_roots(node, &roots),
            (Probe::Children(branches), Finding::Children(hashes)) => {
                self.descent.add_children(node, branches, &hashes);
            }
            (Probe::Keys(keys), Finding::Copies { copies, complete }) => {
                for key in keys.iter().take(complete as usize) {
                    self.keys.entry(key.clone()).or_default().forget(node);
                }
                for copy in &copies {
                    self.keys.entry(copy.key.clone()).or_default().add(node, copy);
                }
            }
            (_, Finding::Copies { copies, .. }) => {
                for copy in copies {
                    if self.descent.is_resolved(self.ring().partition_of(copy.key.position())) {
                        self.keys.entry(copy.key.clone()).or_default().add(node, &copy);
                    }
                }
            }
            (_, Finding::Children(_)) => {}
        }
    }

    fn next_stage(&mut self) -> Stage {
        let Some(view) = self.layout.as_ref().map(|layout| layout.view.clone()) else {
            return if self.stage == Stage::Start { Stage::Layout } else { Stage::Done };
        };
        let present: Vec<NodeId> = self.present().collect();
        match self.stage {
            Stage::Layout if view.has_joined(self.entry) => {
                for member in &view.entries().members {
                    self.nodes.entry(member.node).or_default();
                }
                Stage::FirstState
            }
            Stage::FirstState => Stage::Roots,
            Stage::Roots if self.lists_keys && self.descent.keys() <= LISTED_KEYS_MAX => {
                self.descent.open_all();
                Stage::Leaves
            }
            Stage::Roots | Stage::Children => {
                self.lists_keys = false;
                self.descent.compare(view.ring(), &present);
                if self.descent.is_at_leaves() { Stage::Leaves } else { Stage::Children }
            }
            Stage::Leaves => {
                for (key, copies) in &mut self.keys {
                    if self.descent.has_listed(view.ring(), key) {
                        copies.close();
                    }
                }
                Stage::Keys(0)
            }
            Stage::Keys(nth) => {
                self.keys.values_mut().for_each(Copies::close);
                let questions =
                    if self.may_be_healthy() { PAUSES_MS.len() } else { BRIEF_QUESTIONS };
                if nth + 1 < questions { Stage::Keys(nth + 1) } else { Stage::LastState }
            }
            Stage::Start | Stage::Layout | Stage::LastState | Stage::Done => Stage::Done,
        }
    }

    fn probes(&mut self) -> Vec<(NodeId, Probe)> {
        if self.stage == Stage::Layout {
            self.nodes.entry(self.entry).or_default();
            return vec![(self.entry, Probe::Layout)];
        }
        let probe = |node| match self.stage {
            Stage::FirstState | Stage::LastState => Some(Probe::State),
            Stage::Roots => Some(Probe::Roots),
            Stage::Children => self.descent.children_probe(self.ring(), node),
            Stage::Leaves => self.descent.leaves_probe(self.ring(), node),
            Stage::Keys(_) => self.keys_probe(node),
            Stage::Start | Stage::Layout | Stage::Done => None,
        };
        self.present().filter_map(|node| Some((node, probe(node)?))).collect()
    }

    /// Asks about the keys that a replica lacks, or that no replica has been asked about.
    fn keys_probe(&self, node: NodeId) -> Option<Probe> {
        let mut bytes = 0;
        let open = self.keys.iter().filter(|(key, copies)| {
            let replicas = self.replicas(key);
            let lacks = |&other: &NodeId| self.is_present(other) && !copies.has(other, false);
            (replicas.contains(&node) || copies.is_on(node))
                && (!copies.is_closed() || replicas.iter().any(lacks))
        });
        let keys = open.map(|(key, _)| key.clone()).take(ENTRIES_MAX).take_while(|key| {
            bytes += key.bytes().len();
            bytes <= KEY_BYTES_MAX
        });
        Some(keys.collect::<Vec<_>>()).filter(|keys| !keys.is_empty()).map(Probe::Keys)
    }

    fn layout(&self) -> &Layout {
        self.layout.as_ref().expect("the stages after the first have a layout")
    }

    /// Returns the entry node's view of the membership, once that has responded.
    pub fn view(&self) -> Option<&Rc<View>> {
        self.layout.as_ref().map(|layout| &layout.view)
    }

    fn ring(&self) -> &Ring {
        self.layout().view.ring()
    }

    pub fn replicas(&self, key: &Key) -> &[NodeId] {
        self.ring().homes(self.ring().partition_of(key.position()))
    }

    fn is_present(&self, node: NodeId) -> bool {
        self.nodes.get(&node).is_some_and(|witness| witness.absence.is_none())
    }

    fn present(&self) -> impl Iterator<Item = NodeId> + '_ {
        self.nodes.keys().copied().filter(|&node| self.is_present(node))
    }
}

impl Witness {
    fn state(&self) -> &NodeState {
        self.last.as_ref().unwrap_or(&self.first)
    }
}

fn responds_to(finding: &Finding, probe: &Probe) -> bool {
    matches!(
        (probe, finding),
        (Probe::Layout, Finding::Layout(_))
            | (Probe::State, Finding::State(_))
            | (Probe::Roots, Finding::Roots(_))
            | (Probe::Children(_), Finding::Children(_))
            | (Probe::Leaves(_) | Probe::Keys(_), Finding::Copies { .. })
    )
}
