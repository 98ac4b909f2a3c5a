//! What the names in one entry of a script mean.

use super::names::Names;
use crate::base::blob::Key;
use crate::base::id::NodeId;
use crate::base::map::Map;
use crate::base::time::Instant;
use crate::settings::bad_input::{BadInput, listed, quoted};
use crate::settings::scalar::Text;
use crate::settings::terms::{KeyText, Name, Quorum};

/// What the script has said of an operation.
#[derive(Clone, Debug)]
pub struct OpInfo {
    pub key: Key,
    pub at: Instant,
    /// Where in the script; operations of one moment start in this order.
    pub line: usize,
}

/// Every operation by its name.
#[derive(Clone, Debug, Default)]
pub struct Ops {
    indexes: Map<String, usize>,
    infos: Vec<OpInfo>,
    /// For each letter, a number below which all names are taken.
    first_free: Map<char, u64>,
}

impl Ops {
    pub fn insert(&mut self, name: String, info: OpInfo) {
        self.indexes.insert(name, self.infos.len());
        self.infos.push(info);
    }

    /// Undoes the latest [`Self::insert`], which added `name`.
    pub(crate) fn remove_last(&mut self, name: &str) {
        self.indexes.remove(name);
        self.infos.pop();
    }

    /// Returns the first of `p1`, `p2` and so on that no operation has.
    pub(crate) fn free_name(&mut self, letter: char) -> String {
        let number = self.first_free.or_insert_with(letter, || 1);
        loop {
            let name = format!("{letter}{number}");
            if !self.indexes.contains_key(&name) {
                return name;
            }
            *number += 1;
        }
    }

    pub fn get(&self, name: &str) -> Option<&OpInfo> {
        self.indexes.get(name).map(|&index| &self.infos[index])
    }

    /// The names of those that fit, in order.
    pub fn names(&self, fits: &dyn Fn(&OpInfo) -> bool) -> Vec<&str> {
        let mut names = Vec::new();
        for (name, &index) in self.indexes.iter() {
            if fits(&self.infos[index]) {
                names.push(name.as_str());
            }
        }
        names
    }

    fn of(&self, name: &str) -> &OpInfo {
        self.get(name).expect("every put and get of the script is here")
    }
}

/// What the names in one entry mean: those of nodes and those of operations.
pub struct Resolver<'s> {
    pub names: &'s Names,
    pub ops: &'s Ops,
    pub n: usize,
    /// What the entry's own request is called, where it is one.
    pub name: Option<&'s str>,
}

impl Resolver<'_> {
    fn own(&self) -> &OpInfo {
        self.ops.of(self.name.unwrap_or_default())
    }

    /// What the entry's own request is called, and its key.
    pub fn request(&self) -> (String, Key) {
        (self.name.unwrap_or_default().to_owned(), self.own().key.clone())
    }

    /// Returns the name of the request's client. If none is given, operations named `ann` or
    /// `ann-…` are Ann's, and likewise Bob's.
    pub fn client(&self, given: &Option<Name>) -> Option<String> {
        match (given, self.name.and_then(|name| name.split('-').next())) {
            (Some(Text(client)), _) => Some(client.clone()),
            (None, Some("ann")) => Some("Ann".into()),
            (None, Some("bob")) => Some("Bob".into()),
            _ => None,
        }
    }

    /// The node that `field` names.
    pub fn node(&self, field: &str, Text(name): &Name) -> Result<NodeId, BadInput> {
        self.names.find(name).map_err(|refusal| refusal.under(field))
    }

    pub fn via(&self, given: &Option<Name>) -> Result<Option<NodeId>, BadInput> {
        given.as_ref().map(|name| self.node("via", name)).transpose()
    }

    pub fn quorum(&self, field: &str, given: Option<Quorum>) -> Result<Option<u32>, BadInput> {
        match given {
            Some(given) if given.0 as usize > self.n => {
                let allowed = format!("1 to {} (N is {})", self.n, self.n);
                Err(BadInput::new(field, given.0.to_string(), allowed).with_nearest(self.n as f64))
            }
            given => Ok(given.map(|given| given.0 as u32)),
        }
    }

    /// A context comes from an operation that starts before, on the same key.
    pub fn context(&self, given: &Option<Name>) -> Result<Option<String>, BadInput> {
        let Some(Text(of)) = given else { return Ok(None) };
        let me = self.own();
        let is_earlier = |other: &OpInfo| (other.at, other.line) < (me.at, me.line);
        match self.ops.get(of) {
            Some(other) if is_earlier(other) && other.key == me.key => Ok(Some(of.clone())),
            other => {
                let what = match other {
                    None => String::new(),
                    Some(other) if !is_earlier(other) => ", which does not start earlier".into(),
                    Some(other) => format!(", whose key is {}", quoted(&key_text(&other.key))),
                };
                let fits = |other: &OpInfo| is_earlier(other) && other.key == me.key;
                let fitting = self.ops.names(&fits);
                let key = quoted(&key_text(&me.key));
                let allowed =
                    format!("an earlier operation on {key}: {}", listed(fitting.into_iter()));
                Err(BadInput::new("context", format!("{}{what}", quoted(of)), allowed))
            }
        }
    }

    /// The nodes on either side of a link; nobody is on both.
    pub fn sides(
        &self,
        from: &[Name],
        to: &[Name],
    ) -> Result<(Vec<NodeId>, Vec<NodeId>), BadInput> {
        let side = |field: &str, given: &[Name]| {
            let found = self.names.find_all(given).map_err(|refusal| refusal.under(field))?;
            match found.is_empty() {
                true => Err(BadInput::new(field, "an empty list", "at least one node")),
                false => Ok(found),
            }
        };
        let (from, others) = (side("from", from)?, side("to", to)?);
        if let Some(both) = others.iter().position(|node| from.contains(node)) {
            let found = format!("{}, which is also listed in \"from\"", quoted(&to[both].0));
            let allowed = "only nodes that are not in \"from\"";
            return Err(BadInput::new(&format!("to[{both}]"), found, allowed));
        }
        Ok((from, others))
    }
}

fn key_text(key: &Key) -> String {
    String::from_utf8_lossy(key.bytes()).into_owned()
}

/// A key as the format has it.
pub fn key(Text(text): &KeyText) -> Key {
    Key::new(text.as_bytes())
}
