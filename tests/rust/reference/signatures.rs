//! The crate's public API must include everything that the last release had.
//!
//! Both APIs are listed from rustdoc's output, one fact per line. A released line may not go.
//! cargo-semver-checks does not compare the types of parameters, results or fields.

mod front;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use serde_json::Value;

const RELEASED_COMMIT: &str = "906b4919";
/// The module `wasm` is compiled only for this target.
const WASM: &str = "wasm32-unknown-unknown";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn run(command: &mut Command, advice: &str) {
    assert!(command.status().is_ok_and(|it| it.success()), "{command:?} failed. {advice}");
}

fn released_sources() -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(RELEASED_COMMIT);
    let archive = folder.join("sources.tar");
    fs::create_dir_all(&folder).expect("the target folder is writable");
    let mut export = Command::new("git");
    export.args(["archive", RELEASED_COMMIT, "--output"]).arg(&archive).current_dir(root());
    run(&mut export, "This test needs the history: run `git fetch --unshallow`.");
    run(Command::new("tar").args(["-xf", "sources.tar"]).current_dir(&folder), "");
    folder
}

/// Rustdoc's output for one target.
struct Apis {
    released: Value,
    current: Value,
}

/// For this machine and for wasm. All are built in one folder, so in turn.
static APIS: LazyLock<[Apis; 2]> = LazyLock::new(|| {
    let sources = released_sources();
    [None, Some(WASM)].map(|triple| Apis {
        released: documented(&sources, triple),
        current: documented(&root(), triple),
    })
});

fn documented(sources: &Path, triple: Option<&str>) -> Value {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let path = target.join(triple.unwrap_or_default()).join("doc/dynamo_playground.json");
    // Both versions write this file, and Cargo documents the crate again if it is missing.
    _ = fs::remove_file(&path);
    let mut rustdoc = Command::new(env!("CARGO"));
    rustdoc.args(["rustdoc", "--quiet", "--lib", "-Zunstable-options", "--output-format=json"]);
    rustdoc.args(triple.map(|triple| format!("--target={triple}")));
    // The JSON format is unstable, but `rust-toolchain.toml` pins the compiler.
    rustdoc.arg("--target-dir").arg(target).env("RUSTC_BOOTSTRAP", "1").current_dir(sources);
    run(rustdoc.args(["--", "--document-hidden-items"]), "");
    serde_json::from_slice(&fs::read(path).unwrap()).unwrap()
}

/// Returns the id and the name of each item at the crate's root.
fn root_items(json: &Value) -> impl Iterator<Item = (&Value, &Value)> {
    let ids = json["index"][json["root"].to_string()]["inner"]["module"]["items"].as_array();
    ids.expect("the root is a module").iter().map(|id| {
        let item = &json["index"][id.to_string()];
        (id, &item["inner"].get("use").unwrap_or(item)["name"])
    })
}

/// Lists what the released names at the root lead to. A type is printed under its shortest path,
/// so a new export would look like a change to every signature that has it.
fn listing(whole: &Value, release: &Value) -> BTreeSet<String> {
    let is_released = |name| root_items(release).any(|(_, released)| released == name);
    let ids = root_items(whole).filter(|&(_, name)| is_released(name)).map(|(id, _)| id.clone());
    let mut json = whole.clone();
    json["index"][whole["root"].to_string()]["inner"]["module"]["items"] = ids.collect();
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("listed.json");
    fs::write(&path, json.to_string()).expect("the target folder is writable");

    let api = public_api::Builder::from_rustdoc_json(&path).omit_blanket_impls(true).build();
    let api = api.expect("public-api reads this compiler's JSON");
    let signatures = api.items().map(|item| item.to_string().replace("dynamo_playground::", ""));
    let items = json["index"].as_object().expect("rustdoc lists its items").values();
    // A type may gain an auto trait, so lines such as `impl !Send for T` are not promised.
    let promised = signatures.filter(|line| !line.contains(" !core::"));
    promised.chain(items.filter_map(|item| closed_list(&json, item))).collect()
}

/// Describes what a program may list completely: the fields or variants of an exhaustive type, or
/// the required items of a trait.
fn closed_list(json: &Value, item: &Value) -> Option<String> {
    let (kind, inner) = item["inner"].as_object()?.iter().next()?;
    let fields = inner["kind"].get("plain").or(inner["kind"].get("struct"));
    let members = match (kind.as_str(), fields) {
        ("struct" | "variant", Some(it)) if it["has_stripped_fields"] == false => &it["fields"],
        ("struct" | "variant", None) => inner["kind"].get("tuple")?,
        ("enum", _) => &inner["variants"],
        ("trait", _) => &inner["items"],
        _ => return None,
    };
    if item["crate_id"] != 0 || item["attrs"].to_string().contains("non_exhaustive") {
        return None;
    }
    let members = members.as_array()?.iter().map(|id| &json["index"][id.to_string()]);
    let required = members.filter(|member| member["inner"]["function"]["has_body"] != true);
    // A private field of a tuple has no name, and makes the type open.
    let names: Option<BTreeSet<&str>> = required.map(|member| member["name"].as_str()).collect();
    let path = json["paths"][item["id"].to_string()]["path"].as_array();
    let path: Vec<_> = path.expect("a type has a path").iter().filter_map(Value::as_str).collect();
    Some(format!("exhaustive {kind} {} has exactly {:?}", path.join("::"), names?))
}

#[test]
fn everything_that_was_released_is_still_there() {
    let mut lost = BTreeSet::new();
    for (apis, sample) in APIS.iter().zip(["sim::world::World", "wasm::peer::Peer::node"]) {
        let [released, current] =
            [&apis.released, &apis.current].map(|api| listing(api, &apis.released));
        assert!(released.len() > 5_000, "only {} lines were listed", released.len());
        assert!(released.iter().any(|line| line.contains(sample)), "{sample} was not listed");
        lost.extend(released.difference(&current).cloned());
    }
    assert!(
        lost.is_empty(),
        "this change breaks programs written for {RELEASED_COMMIT}: {lost:#?}"
    );
}

#[test]
fn every_type_in_the_documented_signatures_is_exported_and_documented() {
    assert_eq!(front::gaps(&APIS[0].current), BTreeSet::new(), "see the exports in src/lib.rs");
}
