//! Suggests the field, command or keyword that an unknown name probably means.

/// Common names for what the format calls something else.
const SYNONYMS: &[(&str, &[&str])] = &[
    ("crash", &["kill", "stop", "fail", "down", "shutdown"]),
    ("restart", &["start", "recover", "revive", "reboot", "up"]),
    ("cut", &["partition", "split", "isolate", "disconnect"]),
    ("heal", &["reconnect", "repair"]),
    ("pause", &["freeze", "suspend"]),
    ("resume", &["unpause", "continue"]),
    ("put", &["write", "set", "insert", "update"]),
    ("get", &["read", "fetch"]),
    ("join", &["add", "add_node"]),
    ("leave", &["remove_node", "decommission"]),
    ("expect", &["assert", "check"]),
    ("workload", &["load"]),
    ("script", &["steps", "events", "commands"]),
    ("config", &["settings", "options"]),
    ("at_ms", &["time", "time_ms", "when"]),
    ("until_ms", &["duration", "duration_ms", "end_ms"]),
    ("for_ms", &["duration", "duration_ms"]),
    ("n", &["replicas", "replication_factor"]),
    ("ops_per_second", &["rate"]),
    ("via", &["node", "coordinator"]),
];

/// Longer names resemble nothing in the format and are not compared.
const NAME_BYTES_MAX: usize = 64;

/// Returns a question to append to an error message, or nothing if no known name is close.
pub fn did_you_mean(name: &str, known: &[&str]) -> String {
    nearest(name, known).map_or_else(String::new, |name| format!(". Did you mean \"{name}\"?"))
}

fn nearest<'k>(name: &str, known: &[&'k str]) -> Option<&'k str> {
    if name.len() > NAME_BYTES_MAX {
        return None;
    }
    let name = &*name.to_ascii_lowercase();
    let known = || known.iter().copied();
    let synonym = known().find(|known| {
        SYNONYMS.iter().any(|(term, others)| term == known && others.contains(&name))
    });
    let typo = known()
        .map(|known| (strsim::osa_distance(name, known), known))
        .filter(|&(distance, _)| distance <= name.len() / 3)
        .min_by_key(|&(distance, _)| distance);
    // Some words are left out, as in `gossip_ms` for `gossip_interval_ms`.
    let words = |name: &'k str| name.split(['_', '-']);
    let longer =
        known().find(|known| name.split(['_', '-']).all(|word| words(known).any(|it| it == word)));
    synonym.or(typo.map(|(_, known)| known)).or(longer)
}
