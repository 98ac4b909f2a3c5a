//! The zone of a host's node (§4.6), and the rules that keep a ring's zones consistent.
//!
//! All members of a ring have a zone, or none has. Two checks ensure that:
//!
//! - Whether the ring has zones is part of the settings in the hello.
//! - A member admits only a node whose zone fits its view.
//!
//! A node that has lost its disk, and was given no zone, cannot know which kind its ring is. It
//! accepts both kinds of hello, and sends the kind that it has last met.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::Host;
use crate::base::id::NodeId;
use crate::data::view::View;
use crate::data::zones::{has_zones, look_alike};
use crate::protocol::message::{Asks, Message, Newcomer};

const GAIN_ZONES: &str = "To give a ring zones, start a new ring with them, and copy the data \
                          with `ring export` and `ring import`";
/// A node has no more links than this.
const UNZONED_LINKS_MAX: usize = 256;

#[derive(Debug, Default)]
pub(super) struct OwnZone {
    /// The zone with which the node was started. Empty if there is none.
    given: Rc<str>,
    /// The node's zone before it lost its disk, if its driver remembers that.
    former: Rc<str>,
    /// Whether other nodes say that the ring has zones. It counts only while the node is unsure.
    is_expected: bool,
    /// Why the last view of a ring that does not list this node has no place for its zone.
    refusal: Option<String>,
    /// The nodes that were greeted as nodes without zones, while this one was unsure.
    unzoned_links: BTreeSet<NodeId>,
}

impl OwnZone {
    pub fn new(given: &str) -> OwnZone {
        OwnZone { given: given.into(), ..OwnZone::default() }
    }

    pub fn remember(&mut self, former: &str) {
        self.former = former.into();
        self.is_expected |= !former.is_empty();
    }
}

impl Host {
    /// Returns the node's zone according to the ring's view, which alone decides it.
    pub fn zone(&self) -> Option<&str> {
        let member = self.view().membership().member(self.me)?;
        Some(&*member.zone).filter(|zone| !zone.is_empty())
    }

    /// Says why the ring does not admit this node with its zone, or why it ignores the zone that
    /// the node was started with, and what to do.
    pub fn zone_error(&self) -> Option<String> {
        let (view, name, given) = (self.view().membership(), &self.start.name, &self.zone.given);
        if self.zone.refusal.is_some() && self.is_outside_any_ring() {
            return self.zone.refusal.clone();
        }
        if !self.is_member() {
            return refusal(view, &self.newcomer());
        }
        match self.zone() {
            _ if given.is_empty() => None,
            Some(zone) if zone == &**given => None,
            Some(zone) => Some(format!(
                "the zone \"{given}\" is ignored, because the ring has {name} in \"{zone}\". To \
                 move {name}, run `ring remove {name}`, wait until it has transferred its data, \
                 and start it again with --join and the new zone"
            )),
            None => Some(format!(
                "the zone \"{given}\" is ignored, because the ring has no zones. {GAIN_ZONES}"
            )),
        }
    }

    /// Returns the zone with which the node was started, or an empty name.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn given_zone(&self) -> &str {
        &self.zone.given
    }

    /// Returns whether the node's hello says that the ring has zones.
    pub(crate) fn claims_zones(&self) -> bool {
        let view = self.view().membership();
        match self.is_unsure_of_zones() {
            true => self.zone.is_expected,
            false => has_zones(view) || !view.ring().is_known(),
        }
    }

    /// Records what another node says about the ring's zones. Returns whether this node believes
    /// it, and so has a hello that the other accepts.
    pub(crate) fn expect_zones(&mut self, has_zones: bool) -> bool {
        self.zone.is_expected = has_zones;
        self.is_unsure_of_zones()
    }

    /// A sole founder without a zone may have lost its disk, and belong to a ring with zones.
    pub(super) fn is_unsure_of_zones(&self) -> bool {
        let view = self.view().membership();
        let is_told = !self.zone.given.is_empty() && !view.ring().is_known();
        self.is_outside_any_ring() && !has_zones(view) && !is_told
    }

    fn is_outside_any_ring(&self) -> bool {
        let view = self.view().membership();
        !view.ring().is_known() || view.sole_founder() == Some(self.me)
    }

    /// Takes over the kind of an accepted hello, if this node is unsure.
    pub(super) fn on_greeted(&mut self, node: NodeId, has_zones: bool) {
        let is_unsure = self.expect_zones(has_zones);
        let links = &mut self.zone.unzoned_links;
        if has_zones {
            links.remove(&node);
        } else if is_unsure && links.len() < UNZONED_LINKS_MAX {
            links.insert(node);
        }
    }

    /// Returns the nodes whose links must close, now that the ring is known to have zones. Those
    /// that know zones too then connect again.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn take_unzoned_links(&mut self) -> BTreeSet<NodeId> {
        match has_zones(self.view().membership()) {
            true => std::mem::take(&mut self.zone.unzoned_links),
            false => BTreeSet::new(),
        }
    }

    /// Describes a hello that differs from this node's only in whether the ring has zones.
    pub(super) fn zone_disagreement(&self, other: &str) -> String {
        match self.claims_zones() {
            true if self.view().ring().is_known() => {
                format!("the ring has zones, but {other} has none. Start {other} with --zone")
            }
            true => needless_zone(&self.start.name),
            false => needless_zone(other),
        }
    }

    /// Returns the zone with which this node asks to join.
    pub(super) fn zone_to_join(&self) -> Rc<str> {
        let zones = [&self.zone.given, self.zone().unwrap_or(""), &self.zone.former];
        let zone = zones.into_iter().find(|zone| !zone.is_empty());
        zone.filter(|_| self.claims_zones()).unwrap_or("").into()
    }

    /// Returns the message for the node, unless it would break the rules for zones.
    pub(super) fn screen_zones(&mut self, from: NodeId, mut message: Message) -> Option<Message> {
        match &mut message {
            Message::Join { newcomer, .. } => {
                let view = self.view().membership().clone();
                Rc::make_mut(newcomer).zone = zone_in(&view, newcomer);
                if refusal(&view, newcomer).is_some() {
                    // The newcomer finds the reason in this view.
                    self.outbox.send(from, Message::View { view, asks: Asks::Nothing });
                    return None;
                }
            }
            // A sole founder that merged this view would become a member without being admitted.
            Message::View { view, .. } if view.ring().is_known() && self.is_outside_any_ring() => {
                let is_listed = view.member(self.me).is_some();
                self.zone.refusal = refusal(view, &self.newcomer()).filter(|_| !is_listed);
                if self.zone.refusal.is_some() {
                    return None;
                }
            }
            _ => {}
        }
        Some(message)
    }
}

/// A former member that names no zone returns to its old one.
fn zone_in(view: &View, newcomer: &Newcomer) -> Rc<str> {
    let former = view.member(newcomer.node).filter(|_| newcomer.zone.is_empty());
    former.map_or(&newcomer.zone, |member| &member.zone).clone()
}

/// Says why a ring cannot admit a node with its zone, and what to do.
fn refusal(view: &View, newcomer: &Newcomer) -> Option<String> {
    if view.has_joined(newcomer.node) || !view.ring().is_known() {
        return None;
    }
    let (name, zone) = (&newcomer.name, &*zone_in(view, newcomer));
    let zones: BTreeSet<&str> = view.joined().map(|member| &*member.zone).collect();
    match (has_zones(view), zone.is_empty()) {
        (false, true) => None,
        (false, false) => Some(needless_zone(name)),
        (true, true) => Some(format!(
            "the ring has zones ({}), but {name} has none. Start {name} with --zone and one of \
             them, or a new one",
            Vec::from_iter(zones).join(", ")
        )),
        (true, false) if zones.contains(zone) => None,
        (true, false) => zones.iter().find(|other| look_alike(zone, other)).map(|other| {
            format!(
                "the zone \"{zone}\" differs from the ring’s \"{other}\" only in case, spacing, \
                 Unicode form or a full stop. Start {name} with \"{other}\", copied exactly, or \
                 with a distinct name for a new zone"
            )
        }),
    }
}

fn needless_zone(name: &str) -> String {
    format!("{name} has a zone, but the ring has none. Start {name} without one. {GAIN_ZONES}")
}
