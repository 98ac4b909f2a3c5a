//! Finds the requests and nodes that a guide names, but that neither its script nor a task creates.
//! Such a guide is still valid, because earlier releases have stored it.

use super::{Scenario, settings};
use crate::settings::bad_input::{BadInput, listed, quoted};
use crate::settings::form;
use crate::settings::json::Json;
use crate::settings::text::push_name;
use crate::sim::grammar::names::Names;

const REQUEST_FIELDS: [&str; 2] = ["op", "context"];
const NODE_FIELDS: [&str; 10] =
    ["node", "nodes", "holder", "for", "whom", "on", "via", "from", "to", "key_for"];
/// How many nodes a reader may add in a task that has neither controls nor a solution.
const ADDED_MAX: u64 = 3;

/// The names that a guide may use.
struct Known<'s> {
    nodes: Names,
    requests: Vec<&'s str>,
    /// Whether there is a task, whose requests get names such as `p1` and `g2`.
    has_task: bool,
}

impl Scenario {
    /// Returns each unknown name in the guide, with its path.
    pub(crate) fn unknown_names(&self) -> Vec<BadInput> {
        let Some(guide) = self.json.get("guide") else { return Vec::new() };
        let requests = self.ops.names(&|_| true);
        let mut known = Known { nodes: self.names.clone(), requests, has_task: false };
        for step in elements(Some(guide)) {
            known.add_from(step);
        }
        let mut found = Vec::new();
        known.check(guide, "guide", "guide", &mut found);
        found
    }
}

impl<'s> Known<'s> {
    /// Adds what a step's settings and its task create.
    fn add_from(&mut self, step: &'s Json) {
        if let Some(with) = field(step, "with").filter(|with| field(with, "nodes").is_some())
            && let Ok((_, names)) = form::read(with).and_then(|form| settings::nodes(&form))
        {
            self.add_nodes(&names);
        }
        let Some(task) = field(step, "do") else { return };
        self.has_task = true;
        if field(task, "solution").is_none() && field(task, "controls").is_none() {
            let count = self.nodes.iter().len() as u64;
            self.add_nodes(&Names::numbered(count + ADDED_MAX));
        }
        for entry in elements(task.get("solution")) {
            let request = ["put", "get", "delete"].iter().find_map(|verb| field(entry, verb));
            self.requests.extend(request.and_then(|request| request.get("as")?.as_str()));
            self.add_joining(entry.get("join"));
        }
        for control in elements(task.get("controls")) {
            if control.get("action").and_then(Json::as_str) == Some("join") {
                self.add_joining(Some(control));
            }
        }
    }

    fn add_joining(&mut self, join: Option<&Json>) {
        if let Some(name) = join.and_then(|join| join.get("name")?.as_str()) {
            // An invalid name stays unknown.
            let _ = self.nodes.add(name);
        }
    }

    fn add_nodes(&mut self, names: &Names) {
        for name in names.iter() {
            let _ = self.nodes.add(name);
        }
    }

    /// Checks the value of the field `name`, or an element of it, and everything within.
    fn check(&self, json: &Json, name: &str, path: &str, found: &mut Vec<BadInput>) {
        if let Json::Object(fields) = json {
            for (inner, value) in fields.iter().filter(|(inner, _)| inner != "with") {
                let mut path = path.to_owned();
                push_name(&mut path, inner);
                // In other predicates, `equals` is a value or a number.
                let role = if name == "members" { "node" } else { inner.as_str() };
                self.check(value, role, &path, found);
            }
        }
        for (index, element) in elements(Some(json)).iter().enumerate() {
            self.check(element, name, &format!("{path}[{index}]"), found);
        }
        let Some(text) = json.as_str() else { return };
        let (kind, allowed) = if REQUEST_FIELDS.contains(&name) && !self.has_request(text) {
            ("request", listed(self.requests.iter()))
        } else if NODE_FIELDS.contains(&name) && self.nodes.find(text).is_err() {
            ("node", listed(self.nodes.iter()))
        } else {
            return;
        };
        let unknown = format!("the unknown {kind} {}", quoted(text));
        let allowed = format!("a {kind} of the scenario or of a task: {allowed}");
        found.push(BadInput::new(path, unknown, allowed));
    }

    fn has_request(&self, name: &str) -> bool {
        let is_automatic =
            name.strip_prefix(['p', 'g', 'd']).is_some_and(|number| number.parse::<u64>().is_ok());
        (self.has_task && is_automatic) || self.requests.contains(&name)
    }
}

fn field<'j>(json: &'j Json, name: &str) -> Option<&'j Json> {
    json.get(name).filter(|value| !value.is_null())
}

fn elements(json: Option<&Json>) -> &[Json] {
    if let Some(Json::List(items)) = json { items } else { &[] }
}
