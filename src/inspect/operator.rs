//! Describes a real node's status and scans for its operator.

use std::collections::BTreeSet;

use crate::api::{self, Bytes, Membership};
use crate::base::id::NodeId;
use crate::data::view::{Member, Status};
use crate::describe::notice::Names;
use crate::host::{Page, RemovalError, ScanError};
use crate::inspect::failures::{cannot_connect, cut_off};
use crate::inspect::peer::PeerView;
use crate::wire::refusal::Fullness;

impl PeerView<'_> {
    /// Returns the ring's settings and members, and whether this node can serve.
    pub fn status(&self) -> api::RingStatus {
        let (start, node) = (self.host.start(), self.host.view());
        let (config, ring) = (&start.config, node.ring());
        let all = node.membership().entries().members.iter();
        let mut members: Vec<_> = all.map(|member| self.member_status(member)).collect();
        members.sort_by(|a, b| a.name.cmp(&b.name));
        let own = members.iter().find(|member| member.id == self.host.id().0);
        let membership = own.map_or(Membership::Joining, |own| own.membership);
        let reachable_replicas = self.host.reachable_replicas();
        let moving = ring.partitions().filter(|&p| ring.homes(p) != ring.targets(p));
        api::RingStatus {
            ring: start.ring.clone(),
            n: config.n,
            r: config.r,
            w: config.w,
            versioning: config.versioning.to_string(),
            members,
            moving_partitions: moving.count(),
            waiting_for: self.waiting_for(),
            node: start.name.clone(),
            membership,
            keys: node.store().len() - node.store().deleted(),
            deleted_keys: node.store().deleted(),
            hints: node.hints().len(),
            is_refilling: node.is_refilling(),
            reachable_replicas,
            problem: self.problem(membership, reachable_replicas),
        }
    }

    fn waiting_for(&self) -> Vec<String> {
        let node = self.host.view();
        let (view, ring) = (node.membership(), node.ring());
        let is_down = |other: &NodeId| *other != self.host.id() && node.is_suspected(*other);
        let (mut senders, mut receivers) = (BTreeSet::new(), BTreeSet::new());
        for partition in ring.partitions().filter(|&p| ring.homes(p) != ring.targets(p)) {
            let (homes, targets) = (ring.homes(partition), ring.targets(partition));
            receivers.extend(targets.iter().filter(|target| !homes.contains(target)).copied());
            // Any replica can send in place of a removed node, but not in place of a member.
            let is_needed = |home: &NodeId| {
                view.has_joined(*home) && !targets.contains(home) || homes.iter().all(is_down)
            };
            senders.extend(homes.iter().copied().filter(is_needed));
        }
        let down: Vec<NodeId> = senders.union(&receivers).copied().filter(is_down).collect();
        self.names(&if down.is_empty() { Vec::from_iter(receivers) } else { down })
    }

    /// Says why a member was not removed, and what to do.
    #[cfg_attr(not(all(target_arch = "wasm32", feature = "peer")), allow(dead_code))]
    pub(crate) fn removal_error(&self, error: RemovalError) -> String {
        let (r, w) = (self.config().r, self.config().w);
        let refusal = match error {
            RemovalError::NotJoined => return "the node has not joined the ring yet".into(),
            RemovalError::LastMember => return "it is the last member of the ring".into(),
            RemovalError::NoReplica(down) => {
                self.scan_error(&ScanError::NoReplica(down))
                    + ", or force the removal and lose those keys"
            }
            RemovalError::BelowQuorum => format!(
                "too few nodes would remain for R = {r} and W = {w}. Add a node first, or force \
                 the removal"
            ),
            RemovalError::NoMajority { responded, members } => format!(
                "only {responded} of {members} members responded, and the others may be removing \
                 nodes too. Restart or reconnect them, or force the removal"
            ),
            RemovalError::WaitsFor(node) => format!(
                "{} has not finished another removal. Try again when it responds, or force the \
                 removal",
                self.name(node)
            ),
            RemovalError::NotAMember => return self.scan_error(&ScanError::NotAMember),
            RemovalError::Busy => return "the node is running too many removals; try again".into(),
        };
        // Nodes that run, but cannot connect, are no reason to use force.
        match &self.host.conflicting_members()[..] {
            [] => refusal,
            conflicts => format!("{}, so {refusal}", cannot_connect(conflicts)),
        }
    }

    fn problem(&self, membership: Membership, reachable: usize) -> Option<String> {
        let (r, w) = (self.config().r, self.config().w);
        match membership {
            Membership::Joining => Some("the node has not joined the ring yet".into()),
            Membership::Leaving => Some(
                "the node is leaving the ring, and must keep running until it has handed over its data"
                    .into(),
            ),
            Membership::Removed => Some("the node was removed from the ring".into()),
            Membership::Member if self.host.is_cut_off() => {
                Some(cut_off(&self.host.conflicting_members()))
            }
            Membership::Member if reachable < r.max(w) => {
                let problem =
                    format!("too few replicas are reachable ({reachable}) for R = {r}, W = {w}");
                Some(match self.names(&self.host.unheard()).join(", ").as_str() {
                    "" => problem,
                    names => format!("{problem}; it has not heard from {names} since it started"),
                })
            }
            Membership::Member if self.host.is_full() => {
                Some(match self.host.fullness() {
                    Some(Fullness::Limit { mib, .. }) => {
                        format!("the node has reached its storage limit of {mib} MiB")
                    }
                    _ => "the disk is full".into(),
                })
            }
            Membership::Member => {
                let full = self.names(&self.host.full_nodes()).join(", ");
                let is_short = !full.is_empty() && self.host.writable_replicas() < w;
                is_short.then(|| {
                    format!("too few replicas have room for W = {w}; the store is full on {full}")
                })
            }
        }
    }

    fn member_status(&self, member: &Member) -> api::MemberStatus {
        let (node, is_own) = (self.host.view(), member.node == self.host.id());
        let ring = node.ring();
        let partitions = ring.partitions().filter(|&p| ring.is_home(p, member.node)).count();
        let is_gone = if is_own { node.is_gone() } else { partitions == 0 };
        api::MemberStatus {
            name: member.name.to_string(),
            id: member.node.0,
            address: member.address.to_string(),
            membership: match member.status {
                Status::Joined => Membership::Member,
                Status::Left if is_gone => Membership::Removed,
                Status::Left => Membership::Leaving,
            },
            is_up: is_own || !node.is_suspected(member.node),
            partitions,
        }
    }

    /// Converts the result of a scan.
    pub fn scan_page<'p>(&self, id: u32, result: &'p Result<Page, ScanError>) -> api::ScanPage<'p> {
        let page = match result {
            Ok(page) => page,
            Err(error) => {
                return api::ScanPage {
                    id,
                    error: Some(self.scan_error(error)),
                    lacks_replica: matches!(error, ScanError::NoReplica(_)),
                    is_rebalancing: *error == ScanError::Rebalancing,
                    ..api::ScanPage::default()
                };
            }
        };
        let records = page.records.iter().map(|(key, record)| api::ScanRecord {
            key: Bytes(key.bytes()),
            versions: record.versions().iter().map(|version| self.raw_version(version)).collect(),
        });
        let next = page.next.as_ref();
        api::ScanPage {
            id,
            error: None,
            lacks_replica: false,
            is_rebalancing: false,
            records: records.collect(),
            tombstones: page.tombstones.iter().map(|key| Bytes(key.bytes())).collect(),
            next: next.map(|key| Bytes(key.bytes())),
            progress: next.map_or(1.0, |key| key.position().0 as f64 / u128::MAX as f64),
            skipped: self.names(&page.skipped),
        }
    }

    /// Says why a scan failed, and what to do.
    pub fn scan_error(&self, error: &ScanError) -> String {
        match error {
            ScanError::Down(nodes) => format!(
                "{} did not respond, and may hold writes that no other node has. Restart or remove \
                 nodes that are down, or skip them with --allow-down (allow_down=true over HTTP)",
                self.names(nodes).join(", ")
            ),
            ScanError::NoReplica(nodes) => format!(
                "{} did not respond, and some keys have no other replica. Restart or reconnect \
                 those nodes",
                self.names(nodes).join(", ")
            ),
            ScanError::Rebalancing => "the ring is rebalancing; try again when it is done".into(),
            ScanError::NotAMember => "the node is not a member of the ring; ask another".into(),
            ScanError::Busy => "the node is running too many scans; try again".into(),
        }
    }

    pub(super) fn names(&self, nodes: &[NodeId]) -> Vec<String> {
        let mut names: Vec<String> = nodes.iter().map(|&node| self.name(node)).collect();
        names.sort();
        names
    }
}
