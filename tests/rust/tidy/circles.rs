//! Arrows point down within a layer too: the parts of a module import each other in no circle.
//!
//! A part is a file or folder right below the module, with all that is in it. Unit tests may look
//! up: they play whole scenarios.

use std::collections::{BTreeMap, BTreeSet};

use crate::paths::found_in;
use crate::source::Source;

type Uses = BTreeMap<String, BTreeSet<String>>;

/// Each circle once, by its parts in order.
pub fn within(module: &str, sources: &[Source]) -> Vec<String> {
    let uses = uses(module, sources);
    let mut circles = BTreeSet::new();
    for part in uses.keys() {
        let used = reached(part, &uses);
        if used.contains(part) {
            let is_in = |other: &&String| reached(other, &uses).contains(part);
            let circle: Vec<&str> = used.iter().filter(is_in).map(String::as_str).collect();
            circles.insert(format!("{module}: these import each other: {}", circle.join(", ")));
        }
    }
    circles.into_iter().collect()
}

fn uses(module: &str, sources: &[Source]) -> Uses {
    let mut uses = Uses::new();
    for source in sources {
        let path = source.module();
        let (Some(&top), Some(&part)) = (path.first(), path.get(1)) else { continue };
        if top != module || path.last() == Some(&"tests") {
            continue;
        }
        let shipped = source.text.split("\nmod tests {").next().unwrap_or_default().lines().count();
        let used = uses.entry(part.to_owned()).or_default();
        let inside =
            found_in(source).into_iter().filter(|it| it.line <= shipped && it.path[0] == module);
        used.extend(inside.filter_map(|found| found.path.get(1).cloned()).filter(|it| it != part));
    }
    uses
}

/// All that a part uses, and what that uses, and so on.
fn reached(part: &str, uses: &Uses) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut open = vec![part.to_owned()];
    while let Some(next) = open.pop() {
        for used in uses.get(&next).into_iter().flatten() {
            if found.insert(used.clone()) {
                open.push(used.clone());
            }
        }
    }
    found
}

#[cfg(test)]
fn planted(files: &[(&str, &str)]) -> Vec<String> {
    let sources: Vec<Source> =
        files.iter().map(|(path, text)| Source::planted(path, text)).collect();
    within("sim", &sources)
}

#[test]
fn arrows_that_point_down_are_fine() {
    let files = [
        ("src/sim/world/mod.rs", "use crate::sim::log::Log; use super::disk::Disk;"),
        ("src/sim/world/look.rs", "use crate::sim::world::World;"),
        ("src/sim/log.rs", "#[cfg(test)]\nmod tests {\n    use crate::sim::world::World;\n}"),
        ("src/node/mod.rs", "use crate::sim::world::World;"),
    ];
    assert!(planted(&files).is_empty());
}

#[test]
fn a_circle_is_told_once_also_when_it_goes_by_others() {
    let files = [
        ("src/sim/world/mod.rs", "use crate::sim::log::Log;"),
        ("src/sim/log.rs", "use crate::sim::verbs::Command;"),
        ("src/sim/verbs/put.rs", "use crate::sim::world::World;"),
        ("src/sim/why.rs", "use crate::sim::world::World;"),
    ];
    assert_eq!(planted(&files), ["sim: these import each other: log, verbs, world"]);
}
