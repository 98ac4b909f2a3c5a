//! The crate's public items, with their types, against the committed listing.
//!
//! Every commit on main is a release, so a line of the listing never changes. `API=write` adds the
//! lines of new items, which a review then sees.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

const LISTING: &str = "tests/fixtures/released/generated/signatures.txt";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

/// Returns one line for each public item, as rustdoc sees it.
fn current_listing() -> BTreeSet<String> {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let status = Command::new(env!("CARGO"))
        .args(["rustdoc", "--quiet", "--lib", "-Zunstable-options", "--output-format=json"])
        .arg("--target-dir")
        .arg(target)
        // The JSON format is unstable, but `rust-toolchain.toml` pins the compiler.
        .env("RUSTC_BOOTSTRAP", "1")
        .current_dir(root())
        .status()
        .expect("cargo starts");
    assert!(status.success(), "rustdoc failed");
    let api = public_api::Builder::from_rustdoc_json(target.join("doc/dynamo_playground.json"))
        .omit_blanket_impls(true)
        .omit_auto_trait_impls(true)
        .omit_auto_derived_impls(true)
        .build()
        .expect("public-api reads this compiler's JSON");
    api.items().map(|item| item.to_string().replace("dynamo_playground::", "")).collect()
}

#[test]
fn released_items_keep_their_signatures_and_new_items_are_listed() {
    let path = root().join(LISTING);
    let text = fs::read_to_string(&path).expect("the listing exists");
    let released: BTreeSet<String> = text.lines().map(str::to_owned).collect();
    let current = current_listing();

    let lost: Vec<_> = released.difference(&current).collect();
    assert!(lost.is_empty(), "these released items are gone or have changed: {lost:#?}");
    if env::var("API").is_ok_and(|mode| mode == "write") {
        let lines: String = current.iter().map(|line| format!("{line}\n")).collect();
        return fs::write(path, lines).expect("the listing is writable");
    }
    let added: Vec<_> = current.difference(&released).collect();
    assert!(
        added.is_empty(),
        "these items are newly public: {added:#?}\nMake them pub(crate). If users need them, mark \
         types #[non_exhaustive] and run: API=write npm test -- reference"
    );
}
