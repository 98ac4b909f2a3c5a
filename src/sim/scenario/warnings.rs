//! Finds what is valid in a scenario, but probably a typing error. A warning changes no run.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::data::zones::skeleton;
use crate::settings::bad_input::quoted;
use crate::settings::json::Json;

pub(super) const WARNINGS_MAX: usize = 10;

/// One way to write a zone's name.
struct Spelling<'j> {
    name: &'j str,
    /// Where it first appears.
    path: String,
    nodes: usize,
}

/// Names each zone that differs from a more common one only in case, spacing or Unicode form.
pub(crate) fn warnings(scenario: &Json) -> Vec<String> {
    let mut groups: BTreeMap<String, Vec<Spelling>> = BTreeMap::new();
    for (path, name) in zones_in(scenario) {
        let group = groups.entry(skeleton(name)).or_default();
        match group.iter_mut().find(|spelling| spelling.name == name) {
            Some(spelling) => spelling.nodes += 1,
            None => group.push(Spelling { name, path, nodes: 1 }),
        }
    }
    let mut warnings = Vec::new();
    for group in groups.values() {
        let Some(usual) = group.iter().min_by_key(|it| Reverse(it.nodes)) else { continue };
        for Spelling { name, path, .. } in group.iter().filter(|it| it.name != usual.name) {
            let (name, usual) = (quoted(name), quoted(usual.name));
            warnings.push(format!(
                "{path}: {name} differs from {usual} only in case, spacing, Unicode form or a full \
                 stop, but counts as a separate zone. If you mean the same zone, write {usual}"
            ));
        }
    }
    warnings.truncate(WARNINGS_MAX);
    warnings
}

/// Returns the zone of each node and of each join, with its path.
fn zones_in(scenario: &Json) -> impl Iterator<Item = (String, &str)> {
    fn elements(list: Option<&Json>) -> impl Iterator<Item = (usize, &Json)> {
        (0..).map_while(move |at| Some((at, list?.element(at)?)))
    }
    let nodes = elements(scenario.get("config").and_then(|config| config.get("nodes")));
    let nodes = nodes.filter_map(|(at, node)| {
        node.get("zone")?.as_str().map(|zone| (format!("config.nodes[{at}].zone"), zone))
    });
    nodes.chain(elements(scenario.get("script")).filter_map(|(at, entry)| {
        let zone = entry.get("join")?.get("zone")?.as_str()?;
        Some((format!("script[{at}].join.zone"), zone))
    }))
}
