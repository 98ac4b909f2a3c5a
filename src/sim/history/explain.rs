//! Turns a finding about a read into a sentence.

use super::{Finding, Request, Status, Value};
use crate::base::prose::list;
use crate::sim::op::OpKind;

impl Finding {
    /// Says what is wrong with the read, without a capital letter or a full stop.
    pub fn clause(&self, requests: &[Request]) -> String {
        let read = &requests[self.read];
        let (subject, returned) = (request_of(read, "read"), quoted(&read.values[0]));
        if self.has_siblings(requests) {
            let values: Vec<String> = read.values.iter().take(3).map(quoted).collect();
            let values = match read.values.len() {
                ..=3 => list(&values),
                many => format!("{many} values"),
            };
            return format!("{subject} returned {values} as siblings, but one copy has one value");
        }
        if !self.breaks_linearizability && self.newer.is_none() {
            return format!("{subject} returned {returned}, and missed an acknowledged write");
        }
        let Some(newer) = self.newer.map(|index| &requests[index]) else {
            return format!("no order of the requests lets {subject} return {returned}");
        };
        let older = match read.values[0] {
            Value::Empty => returned,
            Value::Bytes { .. } => format!("the older {returned}"),
        };
        let value = quoted(&newer.values[self.newer_value]);
        if let Some(client) = read.client.as_ref().filter(|_| read.client == newer.client) {
            return match newer.kind {
                OpKind::Put => format!("{client} wrote {value}, and then read {older}"),
                OpKind::Get => format!("{client} read {value}, and then read {older}"),
                OpKind::Delete => format!("{client} deleted the key, and then read {older}"),
            };
        }
        let earlier = match newer.kind {
            OpKind::Put => format!("{} of {value} was acknowledged", request_of(newer, "write")),
            OpKind::Get => format!("{} had returned {value}", request_of(newer, "read")),
            OpKind::Delete => format!("{} was acknowledged", request_of(newer, "delete")),
        };
        format!("{subject} started after {earlier}, but returned {older}")
    }

    fn has_siblings(&self, requests: &[Request]) -> bool {
        self.breaks_linearizability && requests[self.read].values.len() > 1
    }

    pub fn sentence(&self, requests: &[Request]) -> String {
        let mut text = self.clause(requests) + ".";
        match self.newer.map(|index| &requests[index]) {
            Some(newer) if self.has_siblings(requests) => {
                let earlier = match newer.kind {
                    OpKind::Put => format!("{} of", request_of(newer, "write")),
                    OpKind::Get => format!("what {} had returned:", request_of(newer, "read")),
                    OpKind::Delete => request_of(newer, "delete"),
                };
                text += &match newer.kind {
                    OpKind::Delete => format!(" It also missed {earlier}."),
                    _ => format!(
                        " It also missed {earlier} {}.",
                        quoted(&newer.values[self.newer_value])
                    ),
                };
            }
            None if self.breaks_linearizability && self.no_stale_reads == Status::Broken => {
                text += " It also missed an acknowledged write.";
            }
            _ => {}
        }
        let is_name = |name: &std::rc::Rc<str>| text.starts_with(&**name);
        if !requests[self.read].client.as_ref().is_some_and(is_name) {
            text[..1].make_ascii_uppercase();
        }
        text
    }
}

fn request_of(request: &Request, noun: &str) -> String {
    request.client.as_ref().map_or_else(|| format!("a {noun}"), |name| format!("{name}'s {noun}"))
}

fn quoted(value: &Value) -> String {
    value.label().map_or_else(|| "nothing".into(), |label| format!("\"{label}\""))
}
