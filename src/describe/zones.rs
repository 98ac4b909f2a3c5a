//! Describes the zones of a view for an operator.

use crate::api::zones::ZoneStatus;
use crate::data::view::View;
use crate::data::zones::{Share, Zone, has_zones, look_alike, zones_of};

/// A zone is overloaded if its nodes store more than this percentage of what another zone's do.
const OVERLOAD_PERCENT: u64 = 150;

/// Returns the zones in the order of their names. Replicas count where they are now.
pub(crate) fn zone_statuses(view: &View) -> Vec<ZoneStatus> {
    let zones = if has_zones(view) { zones_of(view) } else { Vec::new() };
    let status = |(at, zone): (usize, &Zone)| {
        let names = zone.members.iter().filter_map(|&node| view.member(node));
        let mut members: Vec<String> = names.map(|member| member.name.to_string()).collect();
        members.sort();
        let is_elsewhere = |node| view.member(node).is_some_and(|it| *it.zone != *zone.name);
        let elsewhere = view.ring().partitions().map(|partition| {
            view.ring().homes(partition).iter().filter(|&&node| is_elsewhere(node)).count() as u32
        });
        let elsewhere: Vec<u32> = elsewhere.collect();
        let Share { replicas, nodes } = zone.share;
        let exceeds = |Zone { share, .. }: &Zone| {
            100 * replicas * share.nodes > OVERLOAD_PERCENT * share.replicas * nodes
        };
        let alike = zones[..at].iter().find(|other| look_alike(zone.name, other.name));
        ZoneStatus {
            name: zone.name.into(),
            members,
            partitions_per_node: ((replicas + nodes / 2) / nodes) as u32,
            is_overloaded: zones.iter().any(exceeds),
            sole_partitions: elsewhere.iter().filter(|&&count| count == 0).count() as u32,
            replicas_elsewhere: elsewhere.into_iter().min().unwrap_or(0),
            resembles: alike.map(|other| other.name.into()),
        }
    };
    zones.iter().enumerate().map(status).collect()
}
