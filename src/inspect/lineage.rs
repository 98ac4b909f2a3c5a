//! Where the versions of a key come from: each that a client made, which older ones it covers, and
//! who holds it now.

use crate::api;
use crate::base::blob::Key;
use crate::data::version::{Causality, Version, Versioning};
use crate::describe::versions;
use crate::inspect::views::{Holder, holders};
use crate::sim::op::{OpKind, OpRecord, Outcome};
use crate::sim::world::World;

/// Nobody follows more arrows; what was made before is counted.
const SHOWN: usize = 24;

/// A request that made a version, and that version.
type Made<'w> = (&'w OpRecord, &'w Version);

/// Returns the version graph of a key.
pub fn lineage(world: &World, name: &str) -> api::Lineage {
    let key = Key::new(name.as_bytes());
    let is_write = |op: &&OpRecord| op.key == key && op.kind != OpKind::Get;
    let mut writes: Vec<&OpRecord> = world.ops().iter().filter(is_write).collect();
    for op in world.load().newest().filter(is_write) {
        writes.insert(writes.partition_point(|other| other.asked < op.asked), op);
    }
    let mut made: Vec<Made<'_>> = Vec::new();
    let holders = holders(world, &key, world.ring().partition_of(key.position()));
    for &op in &writes {
        let version = op.versions.first().or_else(|| unacknowledged(&writes, op, &holders, &made));
        made.extend(version.map(|version| (op, version)));
    }
    let earlier = made.len().saturating_sub(SHOWN);
    let made = &made[earlier..];
    let one = |(at, (op, version)): (usize, &Made<'_>)| {
        let via = op.via.map(|node| world.setup().name(node));
        api::LineageEntry {
            op: op.name.clone(),
            at_ms: op.started.as_ms_f64(),
            outcome: (&op.outcome).into(),
            via: via.map(str::to_owned),
            context: op.context_of.clone(),
            version: [versions::version(world, version)],
            dot: format!("{}:{}", world.actor_name(version.dot.actor), version.dot.counter),
            covers: parents(world, made, &holders, at),
            holders: holding(&holders, version),
        }
    };
    api::Lineage { made: made.iter().enumerate().map(one).collect(), earlier }
}

/// Finds the stored version of a write that is pending or has timed out. No reply names it, so it
/// is recognised by its value, among the versions that no other write has made.
fn unacknowledged<'w>(
    writes: &[&OpRecord],
    op: &OpRecord,
    holders: &[Holder<'w>],
    earlier: &[Made<'_>],
) -> Option<&'w Version> {
    if matches!(op.outcome, Outcome::Refused(_)) {
        return None;
    }
    let known =
        writes.iter().flat_map(|one| &one.versions).chain(earlier.iter().map(|(_, one)| *one));
    let mut stored = holders.iter().flat_map(|holder| holder.siblings.versions());
    stored.find(|version| {
        version.content.is_tombstone == (op.kind == OpKind::Delete)
            && version.content.value.as_ref() == op.value.as_deref().unwrap_or_default()
            && !known.clone().any(|one| one.dot == version.dot)
    })
}

/// Those that this one covers, without those that one of them covers.
fn parents(world: &World, made: &[Made<'_>], holders: &[Holder<'_>], at: usize) -> Vec<usize> {
    let covers = |new, old| covers(world, made, holders, new, old);
    let covered: Vec<usize> = (0..made.len()).filter(|&old| covers(at, old)).collect();
    let is_next = |&&old: &&usize| !covered.iter().any(|&other| covers(other, old));
    covered.iter().filter(is_next).copied().collect()
}

fn covers(
    world: &World,
    made: &[Made<'_>],
    holders: &[Holder<'_>],
    new: usize,
    old: usize,
) -> bool {
    let versioning = world.setup().config.versioning;
    let ((op, version), (_, other)) = (made[new], made[old]);
    if versioning != Versioning::RecordClock {
        return versioning.compare(version, other) == Causality::After;
    }
    // One clock stands for all siblings: a put replaced what its client had seen, if it is gone.
    if holders.iter().any(|holder| has(holder, other)) {
        return false;
    }
    // A shopper writes a cart at the instant at which its read returns.
    let is_its_read = |read: &&OpRecord| read.finished == Some(op.started) && read.key == op.key;
    let seen = match &op.context_of {
        Some(name) => world.op(name),
        None => world.load().newest().find(is_its_read),
    };
    new > old && seen.is_some_and(|seen| seen.versions.iter().any(|one| one.dot == other.dot))
}

fn has(holder: &Holder<'_>, version: &Version) -> bool {
    holder.siblings.versions().iter().any(|held| held.dot == version.dot)
}

fn holding(holders: &[Holder<'_>], version: &Version) -> Vec<api::LineageHolder> {
    let holder = |holder: &Holder<'_>| api::LineageHolder {
        node: holder.node.0,
        place: holder.place,
        hint_for: holder.hint_for.map(|node| node.0),
    };
    holders.iter().filter(|one| has(one, version)).map(holder).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::sim::scenario::Scenario;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn lineage_of(text: &str) -> Value {
        let scenario = Scenario::from_json(text).expect("the scenario is good");
        let mut world = World::from_scenario(&scenario);
        world.run_to(scenario.setup().until, u64::MAX);
        serde_json::to_value(lineage(&world, "cart:ann")).expect("it is JSON")
    }

    #[test]
    fn a_merge_covers_both_siblings_and_not_what_they_came_from() {
        let told = lineage_of(include_str!("../../www/content/scenarios/figure-3.json"));
        let made = told["made"].as_array().expect("a list");
        let covers: Vec<&Value> = made.iter().map(|one| &one["covers"]).collect();
        assert_eq!(covers, [&json!([]), &json!([0]), &json!([1]), &json!([1]), &json!([2, 3])]);
        assert_eq!(made[0]["holders"], json!([]), "nobody holds what is covered");
        assert_eq!(made[4]["holders"].as_array().map(Vec::len), Some(3));
    }

    #[test]
    fn a_write_that_timed_out_is_listed_while_a_node_stores_it() {
        let lineage = lineage_of(include_str!("../../www/content/scenarios/refused.json"));
        let made = lineage["made"].as_array().expect("a list");
        assert_eq!(made.len(), 1, "the rejected write made no version: {lineage}");
        assert_eq!(made[0]["outcome"], "timeout");
        assert_eq!(made[0]["holders"][0]["node"], 0);
    }

    #[test]
    fn under_one_clock_for_the_record_nothing_is_covered_while_it_is_held() {
        let text = include_str!("../../www/content/scenarios/ninety-nine-record-clock.json");
        let told = lineage_of(text);
        assert_eq!(told["earlier"], json!(99 - SHOWN));
        let newest = &told["made"][SHOWN - 1];
        assert!(newest["holders"][0].is_object(), "the newest is held");
        assert_eq!(newest["covers"], json!([]), "and so is all that came before it");
    }
}
