//! Gossip (§4.8.1): once a second, a node reconciles heartbeats and membership with a random peer.
//!
//! ```text
//!   node                  peer
//!     │── Digest ──────────▶│   its heartbeats, and a hash of its view
//!     │◀───────────── News ─│   the newer heartbeats, and which it wants
//!     │── Rest ────────────▶│   the wanted ones
//!     │◀───────────── View ─│   only if the hashes differ
//! ```
//!
//! `members` merges views, and `failure_detection` judges the age of heartbeats.

use std::iter;

use crate::base::id::NodeId;
use crate::base::pool::Pooled;
use crate::base::time::{CoarseInstant, Instant};
use crate::node::Node;
use crate::protocol::message::{Asks, Beat, Beats, Evidence, Message, Notice, Outbox, Wanted};

impl Node {
    /// Once a second with one member drawn at random, suspected or not, so that a healed cut
    /// heals (§4.8.1). Suspects are probed in the same round (§4.8.3).
    pub(super) fn gossip_round(&mut self, now: Instant, out: &mut Outbox) {
        self.membership.raise_own();
        self.suspect_stale(now, out);
        if let Some(peer) = self.draw_peer() {
            let view = self.membership.view().digest();
            out.notice(|| Notice::GossipRound { with: peer });
            out.send(peer, Message::Digest { beats: self.membership.digest(), view });
        }
        self.probe_suspects(out);
        self.refill_round(out);
        self.ask_to_join(out);
        self.repair_tokens(now, out);
        self.refusals.on_round();
    }

    /// Sends a member this node's heartbeat, and then a probe. Its response shows that it has seen
    /// the heartbeat, and so knows that this node is back.
    pub(super) fn introduce(&mut self, to: NodeId, out: &mut Outbox) {
        if self.is_fellow_member(to) {
            let beats = self.membership.digest();
            self.send_introduction(to, beats, out);
        }
    }

    /// Like [`Node::introduce`], over a new link. A node that starts gets a link to every member,
    /// so the digest has only the heartbeats of the link's two ends. With all of them, each pair
    /// would reconcile the whole ring in three further messages.
    pub(super) fn introduce_on_link(&mut self, to: NodeId, out: &mut Outbox) {
        if self.is_fellow_member(to) {
            // From its own heartbeat, a node that has lost its disk learns its last incarnation.
            let age = self.membership.known_age(to);
            let theirs = (age > 0).then(|| Beat::of_age(to, age));
            let beats: Beats = iter::once(self.membership.own_beat()).chain(theirs).collect();
            self.send_introduction(to, beats.into(), out);
            self.arrival.on_introduced(to);
        }
    }

    fn is_fellow_member(&self, node: NodeId) -> bool {
        self.membership.own_row().is_some() && self.membership.roster().index_of(node).is_some()
    }

    fn send_introduction(&mut self, to: NodeId, beats: Pooled<Beats>, out: &mut Outbox) {
        out.notice(|| Notice::Greets { to });
        out.send(to, Message::Digest { beats, view: self.membership.view().digest() });
        self.probe(to, out);
    }

    /// Any other member, or a seed that is none by what is known here.
    fn draw_peer(&mut self) -> Option<NodeId> {
        let (roster, own) = (self.membership.roster(), self.id);
        let is_apart = |seed: &&NodeId| **seed != own && roster.index_of(**seed).is_none();
        let others = roster.len() - usize::from(self.membership.own_row().is_some());
        let seeds = self.seeds.iter().filter(is_apart).count();
        if others + seeds == 0 {
            return None;
        }
        let drawn = self.rng.index(others + seeds);
        let (roster, own_row) = (self.membership.roster(), self.membership.own_row());
        if drawn < others {
            let row = drawn + usize::from(own_row.is_some_and(|own_row| drawn >= own_row));
            return Some(roster.nodes()[row]);
        }
        let is_apart = |seed: &NodeId| *seed != own && roster.index_of(*seed).is_none();
        self.seeds.iter().copied().filter(is_apart).nth(drawn - others)
    }

    /// The sender's own beat is news at first hand and counts at once, so that a node that hears
    /// others and is not heard does not take them for dead. The rest is asked for.
    pub(super) fn on_digest(
        &mut self,
        now: Instant,
        from: NodeId,
        beats: &Beats,
        view: u64,
        out: &mut Outbox,
    ) {
        self.remember(self.membership.forgotten_life(beats), out);
        if let Some(own) = self.membership.beat_of(from, beats) {
            self.on_beat(now, own, Evidence::Gossip(from), out);
        }
        let (newer, wanted) = self.membership.compare(beats);
        if !newer.is_empty() || !wanted.is_empty() {
            out.send(from, Message::News { newer, wanted });
        }
        let is_same = self.membership.view().digest() == view;
        let mine = self.membership.view();
        // Who has left, and waits to be sure that all it knows is known, hears that it is.
        let is_leaver = self.membership.roster().index_of(from).is_none();
        if !is_same || is_leaver && mine.member(from).is_some() {
            let asks = if is_same { Asks::Nothing } else { Asks::News };
            out.send(from, Message::View { view: mine.clone(), asks });
        }
    }

    pub(super) fn on_news(
        &mut self,
        now: Instant,
        from: NodeId,
        newer: &Beats,
        wanted: &Wanted,
        out: &mut Outbox,
    ) {
        self.on_beats(now, from, newer, out);
        let rest = self.membership.select(wanted);
        if !rest.is_empty() {
            out.send(from, Message::Rest { newer: rest });
        }
    }

    pub(super) fn on_beats(&mut self, now: Instant, from: NodeId, beats: &Beats, out: &mut Outbox) {
        let by = Evidence::Gossip(from);
        let (membership, detector) = (&mut self.membership, &mut self.detector);
        if !membership.is_alike(beats) || detector.measures() {
            return self.on_each_beat(now, beats.iter(), by, out);
        }
        // A busy ring is told of every node once a second, so all rows are taken in at once, and
        // only what speaks against somebody is looked at by itself.
        let news_in = |row| membership.news_in(row, beats).map(|is_new| (row, is_new));
        let doubted = detector.doubted().filter_map(news_in).collect::<Vec<_>>();
        let forgotten = membership.raise(beats, detector.moments_mut(), CoarseInstant::of(now));
        for (row, is_new_incarnation) in doubted {
            if detector.on_heartbeat(row, now, is_new_incarnation) {
                out.notice(|| Notice::Trusts { node: membership.roster().nodes()[row], by });
            }
        }
        self.remember(forgotten, out);
    }

    /// One, at first hand.
    pub(super) fn on_beat(&mut self, now: Instant, beat: Beat, by: Evidence, out: &mut Outbox) {
        self.on_each_beat(now, iter::once(beat), by, out);
    }

    fn on_each_beat(
        &mut self,
        now: Instant,
        beats: impl Iterator<Item = Beat>,
        by: Evidence,
        out: &mut Outbox,
    ) {
        let (membership, detector) = (&mut self.membership, &mut self.detector);
        let roster = membership.roster().clone();
        let forgotten = membership.merge(beats, |row, is_new_incarnation| {
            if detector.on_heartbeat(row, now, is_new_incarnation) {
                out.notice(|| Notice::Trusts { node: roster.nodes()[row], by });
            }
        });
        self.remember(forgotten, out);
    }
}
