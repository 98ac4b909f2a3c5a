//! Finds the types that the crate's documentation mentions, but has no page or no text for.

use std::collections::BTreeSet;

use serde_json::Value;

/// Takes rustdoc's output, with the hidden items.
pub fn gaps(json: &Value) -> BTreeSet<String> {
    let mut walk = Walk { json, exported: BTreeSet::new(), mentioned: BTreeSet::new() };
    walk.item(&json["root"]);
    assert!(walk.mentioned.len() > 100, "only {} types were found", walk.mentioned.len());
    let gap = |id: &String| {
        let path = &json["paths"][id]["path"];
        match (walk.exported.contains(id), json["index"][id]["docs"].is_string()) {
            (false, _) => Some(format!("{path} is not exported")),
            (true, false) => Some(format!("{path} has no doc comment")),
            (true, true) => None,
        }
    };
    walk.mentioned.union(&walk.exported).filter_map(gap).collect()
}

struct Walk<'j> {
    json: &'j Value,
    exported: BTreeSet<String>,
    mentioned: BTreeSet<String>,
}

impl Walk<'_> {
    fn item(&mut self, id: &Value) {
        let item = &self.json["index"][id.to_string()];
        let inner = &item["inner"];
        if item["attrs"].to_string().contains("hidden") || inner["impl"]["trait"].is_object() {
            return;
        }
        match inner.get("use") {
            Some(export) => {
                self.exported.insert(export["id"].to_string());
                self.item(&export["id"]);
            }
            None => self.part("", inner),
        }
    }

    fn part(&mut self, name: &str, value: &Value) {
        match (name, value) {
            (_, Value::Object(all)) => all.iter().for_each(|(name, one)| self.part(name, one)),
            (_, Value::Array(all)) => all.iter().for_each(|one| self.part(name, one)),
            ("fields" | "tuple" | "variants" | "impls" | "items", Value::Number(_)) => {
                self.item(value);
            }
            ("id", _) if self.json["paths"][value.to_string()]["crate_id"] == 0 => {
                self.mentioned.insert(value.to_string());
            }
            _ => {}
        }
    }
}
