//! Finds what the loss of a zone would break although the replicas are spread well.

use std::collections::BTreeSet;

use super::Check;
use crate::api::zones::{MisplacedNode, ZoneLoss, ZoneRelay};
use crate::base::id::NodeId;
use crate::data::view::Member;

/// How many of its sockets the link layer tries for a node to which it has no link. It must
/// equal `RELAYS_MAX` in `www/shared/links/links.ts`.
const RELAYS_MAX: usize = 4;

/// Where a node is, according to its host.
#[derive(Debug, Default)]
pub struct Location {
    /// The zone with which it was started, or an empty name.
    pub zone: String,
    pub links: Vec<NodeId>,
    /// The linked nodes that can relay for it, in the order in which it tries them.
    pub sockets: Vec<NodeId>,
}

type Located<'c> = (&'c Member, &'c Location);

impl Check {
    /// Records the location that a node has reported with its response.
    pub fn on_location(&mut self, node: NodeId, location: Location) {
        if let Some(witness) = self.nodes.get_mut(&node) {
            witness.location = location;
        }
    }

    /// `survives` says whether the replicas are complete, and spread over the zones.
    pub(super) fn zone_loss(&self, survives: Option<bool>) -> ZoneLoss {
        let present = self.layout().view.joined().filter(|it| self.is_present(it.node));
        let located: Vec<Located> =
            present.map(|it| (it, &self.nodes[&it.node].location)).collect();
        let (mut relayed, mut unchecked) = (Vec::new(), Vec::new());
        for (at, &one) in located.iter().enumerate() {
            for &other in located[..at].iter().filter(|it| !one.1.links.contains(&it.0.node)) {
                if one.1.sockets.iter().any(|&via| self.relays(via, other)) {
                    relayed.push([one, other]);
                } else {
                    unchecked.extend([one.0.node, other.0.node]);
                }
            }
        }
        let zones: BTreeSet<&str> = self.layout().view.joined().map(|it| &*it.zone).collect();
        let relays: Vec<_> = zones.iter().filter_map(|it| self.zone_relay(it, &relayed)).collect();
        let misplaced: Vec<_> = located.into_iter().filter_map(misplaced).collect();
        let is_tolerated = match survives {
            _ if !relays.is_empty() || !misplaced.is_empty() => Some(false),
            Some(true) if !unchecked.is_empty() => None,
            known => known,
        };
        ZoneLoss { is_tolerated, relays, misplaced, unchecked: self.names(unchecked.into_iter()) }
    }

    /// Returns the members outside a zone that need it to reach each other, if there are any.
    fn zone_relay(&self, zone: &str, relayed: &[[Located; 2]]) -> Option<ZoneRelay> {
        let remains = |node| self.layout().view.member(node).is_none_or(|it| *it.zone != *zone);
        let first_relay = |from: Located, to: Located| {
            let mut sockets = from.1.sockets.iter().filter(|&&via| remains(via));
            sockets.position(|&via| self.relays(via, to))
        };
        let is_cut = |&&[one, other]: &&[Located; 2]| {
            // Once either has found a relay, the other responds through it.
            let found = first_relay(one, other).zip(first_relay(other, one));
            remains(one.0.node)
                && remains(other.0.node)
                && found.is_none_or(|(there, back)| there.min(back) >= RELAYS_MAX)
        };
        let cut: Vec<&Member> = relayed.iter().filter(is_cut).flatten().map(|it| it.0).collect();
        let advertising = cut.iter().filter(|member| !member.address.is_empty());
        (!cut.is_empty()).then(|| ZoneRelay {
            zone: zone.into(),
            nodes: self.names(cut.iter().map(|member| member.node)),
            undialled: self.names(advertising.map(|member| member.node)),
        })
    }

    /// A packet is relayed only once. A removed node does not count, as it is about to be stopped.
    fn relays(&self, via: NodeId, to: Located) -> bool {
        self.layout().view.has_joined(via) && to.1.links.contains(&via)
    }
}

fn misplaced((member, Location { zone, .. }): Located) -> Option<MisplacedNode> {
    (!zone.is_empty() && **zone != *member.zone).then(|| MisplacedNode {
        name: member.name.to_string(),
        zone: member.zone.to_string(),
        started_in: zone.clone(),
    })
}
