//! The first view of a ring that several nodes found together.

use crate::data::partitioning::Partitioning;
use crate::data::view::{Member, View};
use crate::host::start::{BadStart, Start};
use crate::wire;

/// Returns the view in which each founder owns one contiguous range of equal partitions, as in the
/// paper's Figure 2. The first founder's range ends at the top of the ring, and the others follow
/// clockwise. Every node computes the same view from the same names.
///
/// Returns `None` if the ring must grow by joins instead: there are no founders, more founders
/// than partitions, or tokens at random positions.
pub(super) fn founding_view(start: &Start, founders: &[String]) -> Result<Option<View>, BadStart> {
    let is_valid =
        |(at, name): (usize, &String)| wire::is_node_name(name) && !founders[..at].contains(name);
    let lists_itself = founders.is_empty() || founders.contains(&start.name);
    if !lists_itself || !founders.iter().enumerate().all(is_valid) {
        let (found, allowed) = (founders.join(","), "distinct node names that include this node");
        return Err(BadStart::Field { field: "founders", found, allowed });
    }
    let Partitioning::Equal { partitions } = start.partitioning else { return Ok(None) };
    let (count, partitions) = (founders.len(), partitions as usize);
    if count == 0 || count > partitions {
        return Ok(None);
    }
    let member = |name: &String| Member {
        name: name.as_str().into(),
        ..Member::ordinary(wire::node_id(&start.ring, name))
    };
    let members: Vec<Member> = founders.iter().map(member).collect();
    let owner = |partition: usize| Some(members[(partition * count / partitions + 1) % count].node);
    let owners: Vec<_> = (0..partitions).map(owner).collect();
    Ok(Some(View::founded(start.partitioning, members, &owners, start.config.n)))
}
