//! Generates the table in `docs/contributing/invariants.md` from the invariants themselves.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use dynamo_playground::sim::oracle::{RULES, Rule};
use dynamo_playground::sim::swarm::judge::END_CHECKS;

const BEGIN: &str =
    "<!-- invariants: made by INVARIANTS=write cargo test --test native simulation:: -->\n";
const END: &str = "<!-- invariants end -->\n";

fn table() -> String {
    let end_rules = END_CHECKS.iter().map(|check| check.rule).collect::<Vec<_>>();
    let mut text = String::new();
    for (when, rules) in [("throughout", RULES), ("at the end", &end_rules[..])] {
        let _ = writeln!(text, "\n| checked {when} | § | what holds | when |\n|---|---|---|---|");
        for Rule { name, paper, says, promised, .. } in rules {
            let _ = writeln!(text, "| `{name}` | {paper} | {says} | {promised} |");
        }
    }
    text
}

#[test]
fn the_table_of_invariants_says_what_the_checks_say() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/contributing/invariants.md");
    let document = fs::read_to_string(&path).expect("it is there");
    let (before, rest) = document.split_once(BEGIN).expect("the table has its place");
    let (written, after) = rest.split_once(END).expect("the table has an end");
    if std::env::var_os("INVARIANTS").is_some_and(|word| word == "write") {
        let document = format!("{before}{BEGIN}{}{END}{after}", table());
        return fs::write(&path, document).expect("it can be written");
    }
    assert_eq!(written, table(), "to regenerate it, set the variable INVARIANTS to `write`");
}
