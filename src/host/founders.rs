//! The first view of a ring that several nodes found together.

use crate::data::hash_space::LETTER_TOKENS;
use crate::data::partitioning::Partitioning;
use crate::data::view::{Member, View};
use crate::data::zones::{has_zones, look_alike};
use crate::host::start::{BadStart, Start, check_zone};
use crate::protocol::membership::Planner;
use crate::wire;

/// One of the first members of a ring.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Founder {
    pub name: String,
    /// Empty in a ring without zones.
    pub zone: String,
}

/// Returns the view in which each founder owns one contiguous range of equal partitions, as in the
/// paper's Figure 2. The first founder's range ends at the top of the ring, and the others follow
/// clockwise. If their zones make that uneven, the planner places the tokens. Every node computes
/// the same view from the same founders. With letter tokens, their names decide the ranges.
///
/// Returns `None` if the ring must grow by joins instead: there are no founders, more founders
/// than partitions, or tokens at random positions.
pub(super) fn founding_view(start: &Start, founders: &[Founder]) -> Result<Option<View>, BadStart> {
    check(start, founders)?;
    let member = |Founder { name, zone }: &Founder| Member {
        name: name.as_str().into(),
        zone: zone.as_str().into(),
        ..Member::ordinary(wire::node_id(&start.ring, name))
    };
    let members: Vec<Member> = founders.iter().map(member).collect();
    if start.partitioning == LETTER_TOKENS && !members.is_empty() {
        return Ok(Some(View::founded(LETTER_TOKENS, members, &[], start.config.n)));
    }
    let Partitioning::Equal { partitions } = start.partitioning else { return Ok(None) };
    let (count, partitions) = (founders.len(), partitions as usize);
    if count == 0 || count > partitions {
        return Ok(None);
    }
    let owner = |partition: usize| Some(members[(partition * count / partitions + 1) % count].node);
    let owners: Vec<_> = (0..partitions).map(owner).collect();
    let view = View::founded(start.partitioning, members, &owners, start.config.n);
    Ok(Some(if has_zones(&view) { Planner::ACROSS_ZONES.founded(view) } else { view }))
}

fn check(start: &Start, founders: &[Founder]) -> Result<(), BadStart> {
    let names: Vec<&str> = founders.iter().map(|founder| &*founder.name).collect();
    let is_valid =
        |(at, name): (usize, &&str)| wire::is_node_name(name) && !names[..at].contains(name);
    let lists_itself = names.is_empty() || names.contains(&&*start.name);
    if !lists_itself || !names.iter().enumerate().all(is_valid) {
        let (found, allowed) = (names.join(","), "distinct node names that include this node");
        return Err(BadStart::Field { field: "founders", found, allowed });
    }
    let zones: Vec<&str> = founders.iter().map(|founder| &*founder.zone).collect();
    for zone in &zones {
        check_zone(zone)?;
        if zones.iter().any(|other| other.is_empty() != zone.is_empty() || look_alike(zone, other))
        {
            let allowed = "a zone for every founder or for none, and no two zones that differ \
                           only in case, spacing, Unicode form or a full stop";
            return Err(BadStart::Field { field: "zones", found: zones.join(","), allowed });
        }
    }
    Ok(())
}
