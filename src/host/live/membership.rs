//! Joins and leaves of a host's own node, and how it gets its membership back.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::Host;
use crate::base::id::NodeId;
use crate::base::time::{Instant, Now, Span};
use crate::data::view::{View, WEIGHT_ONE};
use crate::host::founders::{Founder, founding_view};
use crate::host::start::BadStart;
use crate::protocol::message::{Admin, Asks, Input, Message, Newcomer, Passes};
use crate::wire;

/// The least time between two rounds of asking the former members for their views.
const SURVEY_INTERVAL: Span = Span::from_ms(500);

#[derive(Debug, Default)]
pub(super) struct OwnMembership {
    /// Present from the loss of the disk until the node knows a ring again.
    survey: Option<Survey>,
    /// Whether the node undoes a removal that it did not ask for.
    resists_removal: bool,
    has_asked_to_leave: bool,
}

/// Finds out whether all members of a ring have lost their disks.
#[derive(Debug)]
struct Survey {
    members: Vec<Founder>,
    /// The other members that have not answered the current round with an empty view.
    silent: BTreeSet<NodeId>,
    next_round: Instant,
}

impl Host {
    /// Greets a node to which there is a new link, without waiting for a gossip round.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn on_linked(&mut self, now: Now, node: NodeId) {
        self.handle(now, Input::Linked { node });
        self.exchange_reports(now, node);
    }

    /// Returns the members that are not suspected, but have not responded since the start.
    pub(crate) fn unheard(&self) -> Vec<NodeId> {
        self.view().unheard_members()
    }

    /// Asks to be taken into the ring through a node that can be reached, until it is a member.
    /// A founder that is still alone and stores nothing asks once, and gives up its own ring.
    pub fn join(&mut self, now: Now, via: NodeId) {
        if !self.is_member() || self.view().membership().sole_founder().is_some() {
            let newcomer = self.newcomer();
            self.give(now, Input::Admin(Admin::JoinThrough { via, newcomer }));
        }
    }

    /// Returns whether the node knows of a ring, even if it is not a member.
    pub(crate) fn has_ring(&self) -> bool {
        !self.view().membership().entries().members.is_empty()
    }

    /// Founds a ring with `founders` as its first members, or alone if there are none. Does nothing
    /// if the node has a ring.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn found(&mut self, now: Now, founders: &[Founder]) -> Result<(), BadStart> {
        if self.has_ring() {
            return Ok(());
        }
        let Some(view) = founding_view(&self.start, founders)?.map(Rc::new) else {
            self.give(now, Input::Admin(Admin::Join(self.newcomer())));
            return Ok(());
        };
        let message = Message::View { view: view.clone(), asks: Asks::Nothing };
        self.give(now, Input::Receive { from: self.me, message: message.clone() });
        for founder in view.joined().filter(|founder| founder.node != self.me) {
            self.outbox.send(founder.node, message.clone());
        }
        self.empty_outbox(now);
        Ok(())
    }

    /// Returns the passes since the last call, for a checker. The first call begins to record them.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn take_passes(&mut self) -> Vec<Passes> {
        self.outbox.passes.replace(Vec::new()).unwrap_or_default()
    }

    /// Takes a member out of the ring. Its partitions move once a replica can send them.
    pub(super) fn begin_leave(&mut self, now: Now, node: NodeId) {
        self.membership.has_asked_to_leave |= node == self.me;
        self.give(now, Input::Admin(Admin::Leave { node }));
    }

    /// Names the members of the ring as they were before this node lost its disk. If all of them
    /// turn out to know no ring, the node founds it again with them.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn set_former_members(&mut self, mut members: Vec<Founder>) {
        members.sort();
        // A node without a zone cannot have been admitted to a ring with zones.
        if members.iter().any(|member| !member.zone.is_empty()) {
            members.retain(|member| !member.zone.is_empty());
        }
        let (silent, next_round) = (BTreeSet::new(), Instant::ZERO);
        let own = members.iter().find(|member| member.name == self.start.name);
        let is_listed = own.inspect(|own| self.zone.remember(&own.zone)).is_some();
        self.membership.survey = is_listed.then_some(Survey { members, silent, next_round });
    }

    /// Makes the node join again whenever another node removes it. It can still leave by itself.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn resist_removal(&mut self) {
        self.membership.resists_removal = true;
        self.membership.has_asked_to_leave = !self.is_member();
    }

    pub(super) fn undo_removal(&mut self, now: Now) {
        if !self.membership.resists_removal {
            return;
        }
        if self.is_member() {
            self.membership.has_asked_to_leave = false;
        } else if !self.membership.has_asked_to_leave {
            self.handle(now, Input::Admin(Admin::Join(self.newcomer())));
        }
    }

    /// Asks every former member for its view. The node adopts any view that has members.
    pub(super) fn survey_former_members(&mut self, now: Now) {
        let view = self.view().membership().clone();
        self.membership.survey.take_if(|_| !view.entries().members.is_empty());
        let Some(survey) = &mut self.membership.survey else { return };
        if now.monotonic < survey.next_round {
            return;
        }
        survey.next_round = now.monotonic + SURVEY_INTERVAL;
        survey.silent =
            survey.members.iter().map(|it| wire::node_id(&self.start.ring, &it.name)).collect();
        for &to in survey.silent.iter().filter(|&&to| to != self.me) {
            self.outbox.send(to, Message::View { view: view.clone(), asks: Asks::Receipt });
        }
        self.empty_outbox(now);
        self.on_surveyed_view(now, self.me, &view);
    }

    /// Founds the ring again once all former members have shown an empty view in one round. Nodes
    /// that do so at the same time compute the same view.
    pub(super) fn on_surveyed_view(&mut self, now: Now, from: NodeId, theirs: &View) {
        if !theirs.entries().members.is_empty() || self.has_ring() {
            return;
        }
        let is_last = |survey: &mut Survey| survey.silent.remove(&from) && survey.silent.is_empty();
        let Some(Survey { members, .. }) = self.membership.survey.take_if(is_last) else { return };
        if let Ok(Some(view)) = founding_view(&self.start, &members) {
            let message = Message::View { view: Rc::new(view), asks: Asks::Nothing };
            self.give(now, Input::Receive { from, message });
        } else if members[0].name == self.start.name {
            self.give(now, Input::Admin(Admin::Join(self.newcomer())));
        }
    }

    pub(super) fn newcomer(&self) -> Rc<Newcomer> {
        Rc::new(Newcomer {
            node: self.me,
            weight: WEIGHT_ONE,
            zone: self.zone_to_join(),
            name: self.start.name.as_str().into(),
            address: self.start.address.as_str().into(),
        })
    }
}
