//! Checks the layers of the crate, which the compiler does not enforce within one crate.
//!
//! Each check maps sources to complaints, and has a test with a planted fault.

use std::path::Path;

mod circles;
mod entrance;
mod layers;
mod paths;
mod source;

use source::{Source, read_tree};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(3).expect("this is tests/rust/tidy")
}

fn rust_sources() -> Vec<Source> {
    let sources = read_tree(root(), &["src"], &[".rs"]);
    assert!(!sources.is_empty(), "no source was found, so nothing would be checked");
    sources
}

#[track_caller]
fn assert_none(complaints: Vec<String>) {
    assert!(complaints.is_empty(), "\n  {}\n", complaints.join("\n  "));
}

#[test]
fn every_use_line_points_downwards_as_the_architecture_page_says() {
    let page = "docs/contributing/architecture.md";
    let text = std::fs::read_to_string(root().join(page)).expect("it holds the table of layers");
    let table = layers::Table::parse(&text).unwrap_or_else(|why| panic!("{page}: {why}"));
    assert_none(table.complaints(&rust_sources()));
}

#[test]
fn no_two_parts_of_the_simulation_import_each_other() {
    assert_none(circles::within("sim", &rust_sources()));
}

#[test]
fn hosts_can_change_a_node_only_through_handle() {
    assert_none(entrance::others(&rust_sources()));
}

/// The queries and bindings of real nodes. `host` is kept from `sim` by its layer.
const OF_REAL_NODES: [&str; 9] = [
    "src/inspect/observer",
    "src/inspect/operator",
    "src/inspect/peer",
    "src/inspect/stranded",
    "src/wasm/channel",
    "src/wasm/inbox",
    "src/wasm/peer",
    "src/wasm/socket",
    "src/wasm/traffic",
];

#[test]
fn real_nodes_use_nothing_of_the_simulator() {
    let sources = rust_sources();
    for start in OF_REAL_NODES {
        let mut own = sources.iter().filter(|source| source.path.starts_with(start)).peekable();
        assert!(own.peek().is_some(), "{start} has moved");
        let paths = own.flat_map(paths::found_in).map(|found| found.path.join("::"));
        let is_barred = |path: &String| path.starts_with("sim::");
        assert_none(paths.filter(is_barred).map(|path| format!("{start}: {path}")).collect());
    }
}
