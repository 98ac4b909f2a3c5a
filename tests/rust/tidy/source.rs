//! A file of the project.

use std::fs;
use std::path::Path;

#[derive(Clone, Debug)]
pub struct Source {
    /// Relative to the root, with `/`.
    pub path: String,
    pub text: String,
}

impl Source {
    #[cfg(test)]
    pub fn planted(path: &str, text: &str) -> Source {
        Source { path: path.to_owned(), text: text.to_owned() }
    }

    /// `src/data/ring.rs` is `["data", "ring"]`; the roots are `["lib"]` and `["main"]`.
    pub fn module(&self) -> Vec<&str> {
        let inner = self.path.trim_start_matches("src/").trim_end_matches(".rs");
        let mut parts: Vec<&str> = inner.split('/').collect();
        if parts.last() == Some(&"mod") {
            parts.pop();
        }
        parts
    }
}

/// What a tool wrote is not held to what people write.
const GENERATED: [&str; 4] = ["node_modules", "pkg", "generated", "target"];

pub fn read_tree(root: &Path, folders: &[&str], endings: &[&str]) -> Vec<Source> {
    let mut found = Vec::new();
    for folder in folders {
        walk(root, folder, endings, &mut found);
    }
    found
}

fn walk(root: &Path, folder: &str, endings: &[&str], found: &mut Vec<Source>) {
    let Ok(entries) = fs::read_dir(root.join(folder)) else { return };
    let mut names: Vec<String> = entries
        .map(|entry| entry.expect("a readable folder").file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    for name in names {
        let path = format!("{folder}/{name}");
        if root.join(&path).is_dir() {
            if !GENERATED.contains(&name.as_str()) {
                walk(root, &path, endings, found);
            }
        } else if endings.iter().any(|ending| name.ends_with(ending)) {
            let text = fs::read_to_string(root.join(&path)).expect("a readable text");
            found.push(Source { path, text });
        }
    }
}

#[test]
fn the_module_of_a_file_is_read_from_its_path() {
    let module = |path| Source::planted(path, "").module().join("::");
    assert_eq!(module("src/data/ring.rs"), "data::ring");
    assert_eq!(module("src/data/mod.rs"), "data");
    assert_eq!(module("src/lib.rs"), "lib");
}
