//! The responding side of an anti-entropy exchange (§4.7). It keeps no state.

use super::{Bounds, Here, point_of};
use crate::base::id::NodeId;
use crate::base::pool::Pooled;
use crate::data::merkle::{Trees, hangs_on, record_hash};
use crate::data::store::Records;
use crate::protocol::message::{BranchHash, Branches, Different, Hashes, Keys};

/// The branches whose hash is different here; nothing where this node knows other ranges. It leaves
/// out partitions that it does not share with the asker.
pub fn differing(
    here: Here<'_>,
    trees: &mut Trees,
    from: NodeId,
    hashes: &Hashes,
    ranges: u64,
) -> Option<Pooled<Branches>> {
    if here.ranges(hashes) != ranges {
        return None;
    }
    let branches = Pooled::build(|branches: &mut Branches| {
        for &BranchHash { branch, hash } in hashes {
            if here.shares(branch.partition, from) && here.hash(trees, branch) != hash {
                branches.push(branch);
            }
        }
    });
    Some(branches)
}

/// The answer to [`Keys`]: as many records as fit that are different here, and which records of the
/// asker this node wants. It is empty for a partition that the two do not share, and for a list
/// that is too long or in no order.
pub fn different(here: Here<'_>, from: NodeId, keys: &Keys, bounds: Bounds) -> Different {
    let mut different = Different { last: keys.last, ..Different::default() };
    let (listed, mut bytes) = (&keys.records, 0);
    let shared = here.ring.partition_named(keys.range).filter(|&p| here.shares(p, from));
    let Some(partition) = shared else { return different };
    let is_sound =
        listed.len() <= bounds.hashes_max && listed.is_sorted_by_key(|&(point, _)| point);
    if !is_sound {
        return different;
    }
    let mut is_known = vec![false; listed.len()];
    for (key, record) in here.records(partition).into_iter().flat_map(Records::iter) {
        let point = point_of(key);
        if !(keys.first..=keys.last).contains(&point) || !hangs_on(key, &keys.leaves) {
            continue;
        }
        let hash = record_hash(key, record);
        let first = listed.partition_point(|&(other, _)| other < point);
        let same_point = listed[first..].iter().take_while(|&&(other, _)| other == point);
        if let Some(at) = same_point.clone().position(|&(_, other)| other == hash) {
            is_known[first + at] = true;
            continue;
        }
        bytes += key.bytes().len() + record.bytes();
        let count = different.records.len();
        if count > 0 && (count >= bounds.records_max || bytes > bounds.bytes_max) {
            // Keys of one point may be several: those that do not fit wait for the next exchange.
            different.last = point.saturating_sub(1).max(keys.first);
            break;
        }
        different.records.push((key.clone(), record.clone()));
    }
    let is_answered = |&(at, &(point, _)): &(usize, &(u64, u64))| {
        bounds.wants_records && !is_known[at] && (keys.first..=different.last).contains(&point)
    };
    let wanted = listed.iter().enumerate().filter(is_answered);
    different.wanted = wanted.map(|(at, _)| at as u32).collect();
    different
}
