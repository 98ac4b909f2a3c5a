//! The host itself: what comes in is decoded and handed to the node; what the node wants is
//! encoded, made durable, and handed out.

pub(super) mod conflicts;
mod disk;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
mod forced_removal;
mod handshake;
mod membership;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
mod observer;
mod operator;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
pub(super) mod probe;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
mod refusals;
pub(super) mod removal;
mod removal_checks;
pub(super) mod requests;
#[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
mod scrub;
mod settings;
mod zone;

use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;

use crate::base::id::NodeId;
use crate::base::time::{Instant, Now};
use crate::data::hash_space::LETTER_TOKENS;
use crate::data::view::View;
use crate::gossip_log::GossipLog;
use crate::host::changes;
use crate::host::commit::{Commit, Leaving};
use crate::host::founders::{Founder, founding_view};
use crate::host::keeping::Keeping;
use crate::host::scan::Scans;
use crate::host::start::{BadStart, Founding, Start, check_zone};
use crate::host::trace::Trace;
use crate::node::{Node, NodeView};
use crate::protocol::config::Config;
use crate::protocol::message::{Admin, Control, Input, Message, Notice, Outbox, Recovered, Write};
use crate::wire::journal::{self, JournalEnd};
use crate::wire::probe::Repairs;
use crate::wire::refusal::Fullness;
use crate::wire::{self, Body, ContextTag, Frame, RingId};

/// One node of a real ring.
#[derive(Debug)]
pub struct Host {
    start: Start,
    me: NodeId,
    ring: RingId,
    node: Node,
    commit: Commit,
    keeping: Keeping,
    /// Why the node refuses puts, if it does.
    fullness: Option<Fullness>,
    /// Whether the driver says that its disk is nearly full.
    is_disk_full: bool,
    /// Whether the node has written a record or a hint since it started.
    has_stored_records: bool,
    kept: usize,
    damaged_at: Option<usize>,
    scrub: scrub::Scrub,
    outbox: Outbox,
    writes: Vec<u8>,
    next_request: u64,
    notices: VecDeque<(u64, Instant, Notice)>,
    next_notice: u64,
    counts: Counts,
    context_tag: ContextTag,
    scans: Scans,
    removals: removal::Removals,
    removal_checks: removal_checks::RemovalChecks,
    conflicts: conflicts::Conflicts,
    requests: requests::Requests,
    forced: forced_removal::ForcedRemovals,
    membership: membership::OwnMembership,
    zone: zone::OwnZone,
    reports: refusals::Reports,
    /// Differs from start to start.
    incarnation: u64,
    repairs: Repairs,
    /// Present only while an observer watches.
    trace: Option<Box<Trace>>,
    gossip: GossipLog,
}

/// What was not taken, by reason. Each is a frame but for the last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub taken: u64,
    /// Not a frame of this format: mangled, too long, of another version.
    pub mangled: u64,
    /// Of another ring, or of one with another secret.
    pub alien: u64,
    /// For another node: what a channel that everybody hears is full of.
    pub for_others: u64,
    /// The disk, or the driver, did not keep up.
    pub overflowed: u64,
    pub sent: u64,
    /// More siblings than a frame holds: the message stays here, as if the network had lost it.
    pub too_long: u64,
    /// Hellos that were refused.
    pub unwelcome: u64,
}

/// Why somebody at the other end of a socket is not let in. Nothing it sent was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    NotAHello,
    /// A node of another release, whose messages mean something else.
    OtherRelease,
    /// Its ring has another name.
    OtherRing,
    /// N, R, W, the versioning, the quorum, read repair or the partitioning differ, or only one of
    /// the two nodes has a zone.
    OtherSettings,
    /// It says that it is this very node.
    Oneself,
}

impl fmt::Display for Refused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Refused::NotAHello => "the first message is not a valid handshake",
            Refused::OtherRelease => "incompatible release: update all nodes",
            Refused::OtherRing => "the ring name does not match",
            Refused::OtherSettings => "the settings differ from this ring's",
            Refused::Oneself => "a node of this name is here already",
        })
    }
}

impl std::error::Error for Refused {}

/// Notices kept for eyes.
const NOTICES_MAX: usize = 512;

impl Host {
    /// A node with what its journal holds. `seed` must differ from start to start.
    ///
    /// Start from the settings of [`Profile::Production`](crate::Profile::Production). The paper's
    /// profile is refused, because its defaults can lose writes. Tombstones are kept for good.
    pub fn open(start: Start, journal: &[u8], now: Now, seed: u64) -> Result<Host, BadStart> {
        Host::open_in_zone(start, "", journal, now, seed)
    }

    /// Like [`Host::open`], for a node that founds or joins its ring in a zone, such as a data
    /// centre. The replicas of each key are then spread over the zones (§4.6).
    ///
    /// All members of a ring have a zone, or none has. A member keeps the zone in which it joined,
    /// so it can restart with [`Host::open`]. Check [`Host::zone_error`] for a zone that does not
    /// fit the ring.
    pub fn open_in_zone(
        start: Start,
        zone: &str,
        journal: &[u8],
        now: Now,
        seed: u64,
    ) -> Result<Host, BadStart> {
        Host::open_with_founders(start, zone, journal, now, seed, &[], None)
    }

    /// Like [`Host::open_in_zone`]. A ring that this node founds has all `founders` as its first members.
    /// A journal that ends before `clean_stop` is damaged.
    pub(crate) fn open_with_founders(
        mut start: Start,
        zone: &str,
        journal: &[u8],
        now: Now,
        seed: u64,
        founders: &[Founder],
        clean_stop: Option<JournalEnd>,
    ) -> Result<Host, BadStart> {
        start.check()?;
        check_zone(zone)?;
        let me = wire::node_id(&start.ring, &start.name);
        let ring = RingId::of(&start.ring, &start.secret);
        let mut read = journal::recover(journal, ring, me).map_err(BadStart::Journal)?;
        if clean_stop.is_some_and(|end| end.is_missing_from(&read)) {
            read.damaged_at.get_or_insert(read.kept);
            read.kept = journal.len();
        }
        let (damaged_at, is_damaged) = (read.damaged_at, read.damaged_at.is_some());
        if read.kept == 0 {
            read.format = read.format.successor(seed, ring, me);
        }
        if is_damaged {
            // Counters that it has issued may be lost: it takes a new actor, as on an empty disk.
            read.stored.identity = None;
            read.stored.is_refilling = start.config.safe_recovery;
        }
        // A node that has not joined yet is not bound to the settings that it tried.
        read.stored.view.take_if(|view| !view.ring().is_known());
        if read.stored.view.as_ref().is_some_and(|it| it.entries().partitioning == LETTER_TOKENS) {
            start.partitioning = LETTER_TOKENS;
        }
        let mut stored = changes::apply(&start, read.stored, journal)?;
        changes::restore_tombstones(&mut stored, me);
        let blank = || Rc::new(View::blank(start.partitioning, start.config.n));
        let founds = start.founding == Founding::Found && stored.view.is_none();
        let founded = founding_view(&start, founders)?.filter(|_| founds).map(Rc::new);
        let view = stored.view.clone().or(founded.clone()).unwrap_or_else(blank);
        let was_member = view.member(me).is_some();
        let recovered = Recovered { stored: stored.clone(), ..Recovered::empty(view) };
        let config =
            Config { balance_zones: true, reap_after: None, ..Config::clone(&start.config) };
        let node = Node::new(me, config.into(), recovered, seed);
        let mut host = Host {
            me,
            ring,
            node,
            commit: Commit::default(),
            keeping: Keeping::new(stored, read.format, read.kept, is_damaged),
            fullness: None,
            is_disk_full: false,
            has_stored_records: false,
            kept: read.kept,
            damaged_at,
            scrub: scrub::Scrub::new(read.kept, damaged_at),
            outbox: Outbox::default(),
            writes: Vec::new(),
            next_request: 0,
            notices: VecDeque::new(),
            next_notice: 0,
            counts: Counts::default(),
            context_tag: ContextTag::of(&start.ring, &start.secret),
            scans: Scans::new(seed as u32),
            removals: removal::Removals::new(seed as u32),
            removal_checks: removal_checks::RemovalChecks::default(),
            conflicts: conflicts::Conflicts::default(),
            requests: requests::Requests::default(),
            forced: forced_removal::ForcedRemovals::new(seed as u32),
            membership: membership::OwnMembership::default(),
            zone: zone::OwnZone::new(zone),
            reports: refusals::Reports::default(),
            incarnation: seed,
            repairs: Repairs::default(),
            trace: None,
            gossip: GossipLog::new(me),
            start,
        };
        host.keeping.set_modes(journal::stored_modes(journal));
        host.control(now, Control::FullNodes(Vec::new()));
        host.outbox.writes.extend(founded.map(Write::View));
        host.give(now, Input::Wakeup);
        if !was_member && host.start.founding == Founding::Found {
            host.give(now, Input::Admin(Admin::Join(host.newcomer())));
        }
        Ok(host)
    }

    /// One packet: frames, one after another. What cannot be taken is dropped and counted, as a
    /// network may lose it too; after a mangled frame nothing of its packet can be trusted.
    pub fn receive(&mut self, now: Now, packet: &[u8]) {
        let mut rest = packet;
        while !rest.is_empty() {
            let Ok((header, body, after)) = wire::split(rest) else {
                self.counts.mangled += 1;
                return;
            };
            if header.ring != self.ring {
                self.counts.alien += 1;
            } else if header.to != self.me {
                self.counts.for_others += 1;
            } else if self.commit.is_full() {
                self.counts.overflowed += 1;
            } else {
                match wire::decode_body(body) {
                    Ok(body) if header.from != self.me => self.dispatch(now, header.from, body),
                    _ => self.counts.mangled += 1,
                }
            }
            rest = after;
        }
        self.finish_removal_checks(now);
        self.finish_forced_removals(now);
    }

    /// The moment that [`Host::next_wakeup`] named has come.
    pub fn wake(&mut self, now: Now) {
        self.control(now, Control::PruneDeadlines);
        if self.next_wakeup().is_some_and(|at| at <= now.monotonic) {
            self.give(now, Input::Wakeup);
            self.resend_removal_messages(now.monotonic);
            self.survey_former_members(now);
            self.finish_removal_checks(now);
            self.finish_forced_removals(now);
        }
    }

    pub fn next_wakeup(&self) -> Option<Instant> {
        self.node.next_wakeup()
    }

    pub fn id(&self) -> NodeId {
        self.me
    }

    pub fn start(&self) -> &Start {
        &self.start
    }

    /// Bytes of the journal without its torn end.
    pub fn kept(&self) -> usize {
        self.kept
    }

    /// Where the journal had its first damage. The first append then replaces it.
    pub fn damaged_at(&self) -> Option<usize> {
        self.damaged_at
    }

    pub fn is_member(&self) -> bool {
        self.view().is_member()
    }

    pub fn view(&self) -> NodeView<'_> {
        self.node.view()
    }

    pub fn counts(&self) -> Counts {
        self.counts
    }

    /// The number that the next notice will have.
    pub fn next_notice(&self) -> u64 {
        self.next_notice
    }

    /// Notices from this number on that are still kept, oldest first.
    pub fn notices(&self, from: u64) -> impl Iterator<Item = &(u64, Instant, Notice)> {
        self.notices.iter().filter(move |&&(number, ..)| number >= from)
    }

    fn dispatch(&mut self, now: Now, from: NodeId, body: Body) {
        match body {
            Body::Node(message) => self.on_node_message(now, from, message),
            Body::Scan(message) => self.on_scan_message(from, message),
            Body::Removal(message) => self.on_removal_message(now, from, message),
            Body::Refusals(report) => self.on_refusal_report(now, from, report),
            Body::PartialChunk(chunk) => self.control(now, Control::PartialChunk { from, chunk }),
        }
    }

    fn on_node_message(&mut self, now: Now, from: NodeId, message: Message) {
        self.counts.taken += 1;
        self.note_sender(from);
        if let Message::View { view, .. } = &message {
            self.on_surveyed_view(now, from, view);
        }
        match self.screen_zones(from, message) {
            Some(message) => self.give(now, Input::Receive { from, message }),
            None => self.empty_outbox(now),
        }
    }

    /// Sends a frame of the host's own, once all earlier writes are durable.
    fn send(&mut self, to: NodeId, body: Body) {
        let mut leaving = Leaving::default();
        if leaving.push(&Frame { ring: self.ring, from: self.me, to, body }).is_err() {
            self.counts.too_long += 1;
        }
        self.commit.call(&[], leaving);
    }

    fn give(&mut self, now: Now, input: Input) {
        self.expire_conflicts(now);
        self.update_fullness(now);
        self.share_full_nodes(now);
        self.handle(now, input);
        self.undo_removal(now);
        self.bound_floors(now);
        self.publish_settings(now);
        self.publish_refusals(now.monotonic);
    }

    /// Each key that it coordinates without a copy leaves a floor. They would fill the node in the end, and no delete helps.
    fn bound_floors(&mut self, now: Now) {
        let Start { config, kept_bytes_max, .. } = &self.start;
        if self.keeping.has_floors(config.limits.floors_max, kept_bytes_max / 4) {
            self.keeping.forget_floors();
            self.handle(now, Input::Admin(Admin::ForgetFloors));
        }
    }

    fn handle(&mut self, now: Now, input: Input) {
        self.trace.take_if(|trace| trace.has_expired(now.monotonic));
        self.outbox.is_watched = self.trace.is_some();
        if let Some(trace) = &mut self.trace {
            trace.on_input(&input);
        }
        self.gossip.on_input(&input);
        self.node.handle(now, input, &mut self.outbox);
        if let Some((sender, chunk)) = self.outbox.partial_chunk.take() {
            self.send(sender, Body::PartialChunk(chunk));
        }
        self.empty_outbox(now);
    }

    /// A control input has no output, so there is nothing to trace, store or send.
    fn control(&mut self, now: Now, control: Control) {
        self.node.handle(now, Input::Control(control), &mut self.outbox);
    }

    fn empty_outbox(&mut self, now: Now) {
        let out = &mut self.outbox;
        if let Some(trace) = &mut self.trace {
            trace.on_output(now.monotonic, out, self.keeping.stored());
        }
        self.gossip.on_output(now.monotonic, out, self.node.view());
        out.drop_details();
        self.writes.clear();
        for write in out.writes.drain(..) {
            self.has_stored_records |= matches!(write, Write::Record { .. } | Write::Hint { .. });
            self.keeping.apply(write, &mut self.writes);
        }
        let mut leaving = Leaving::default();
        leaving.replies.append(&mut out.replies);
        for (to, message) in out.sends.drain(..) {
            let frame = Frame { ring: self.ring, from: self.me, to, body: Body::Node(message) };
            match leaving.push(&frame) {
                Ok(()) => self.counts.sent += 1,
                Err(_) => self.counts.too_long += 1,
            }
        }
        for notice in out.notices.drain(..) {
            probe::count_repair(&mut self.repairs, &notice);
            if self.notices.len() == NOTICES_MAX {
                self.notices.pop_front();
            }
            self.notices.push_back((self.next_notice, now.monotonic, notice));
            self.next_notice += 1;
        }
        self.commit.call(&self.writes, leaving);
    }

    /// Returns the tag that this ring's contexts carry.
    pub(crate) fn context_tag(&self) -> ContextTag {
        self.context_tag
    }
}
