//! From text to one JSON value.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};

use super::bad_input::{BadInput, is_plain, quoted};
use super::hand::strict;
use super::json::Json;
use crate::base::map::Map;

/// The most entries of any list.
pub const LIST_MAX: usize = 100_000;
/// The most numbers, strings, lists and objects together: fifty for each entry of a full script.
const VALUES_MAX: usize = 50 * LIST_MAX;

/// The JSON that `text` is. A name that an object has twice is refused: readers of JSON differ in
/// which of the two they take.
pub fn parse(text: &str) -> Result<Json, BadInput> {
    if text.trim().is_empty() {
        return Err(BadInput::new("", "nothing", "one JSON object"));
    }
    let text = strict(text);
    let mut progress = Progress::default();
    let mut from = serde_json::Deserializer::from_str(&text);
    let json = Strict(&mut progress).deserialize(&mut from);
    let json = json.and_then(|json| from.end().map(|()| json));
    let json = json.map_err(|error| not_json(&error, &text))?;
    progress.refusal.map_or(Ok(json), Err)
}

fn twice(path: &str) -> BadInput {
    let name = path.rsplit(['.', '[']).next().unwrap_or(path).trim_end_matches(']');
    BadInput::new(path, format!("{name} twice"), format!("{name} once"))
}

fn not_json(error: &serde_json::Error, strict: &str) -> BadInput {
    let text = error.to_string();
    let (line, column) = (error.line(), error.column());
    let message = text.strip_suffix(&format!(" at line {line} column {column}")).unwrap_or(&text);
    // The parser's own words, but for the two that only programmers say.
    let found = match message.strip_prefix("EOF while parsing ") {
        Some(what) => format!("JSON that ends in the middle of {what}"),
        None if message == "trailing characters" => "extra text after the JSON".into(),
        None => format!("a JSON syntax error: {message}"),
    };
    let before: usize = strict.split('\n').take(line.saturating_sub(1)).map(|l| l.len() + 1).sum();
    // The parser counts bytes, people letters.
    let letters = strict.bytes().skip(before).take(column).filter(|byte| byte & 0xc0 != 0x80);
    let path = format!("line {line}, column {}", letters.count());
    let byte = before + column.saturating_sub(1);
    BadInput::new(&path, found, "one JSON object").at_byte(byte)
}

/// The path from here into the field `name`.
pub fn push_name(path: &mut String, name: &str) {
    match (is_plain(name), path.is_empty()) {
        (true, true) => path.push_str(name),
        (true, false) => path.extend([".", name]),
        (false, _) => path.extend(["[", &quoted(name), "]"]),
    }
}

/// Where a reader is.
#[derive(Default)]
struct Progress {
    /// The path of what it is reading.
    path: String,
    /// The first name that an object has twice, or the first limit exceeded. From then on, values
    /// are dropped as they are read. Noted, not thrown: an error of one's own would bring the
    /// parser's search for line and column in its text into the module.
    refusal: Option<BadInput>,
    values: usize,
}

impl Progress {
    /// Counts a value, and returns whether to keep it.
    fn keeps_value(&mut self) -> bool {
        self.values += 1;
        if self.values == VALUES_MAX {
            let found = format!("more than {VALUES_MAX} JSON values");
            self.refusal.get_or_insert(BadInput::new("", found, format!("up to {VALUES_MAX}")));
        }
        self.refusal.is_none()
    }
}

/// Reads a value, and knows where it is.
struct Strict<'p>(&'p mut Progress);

impl<'de> DeserializeSeed<'de> for Strict<'_> {
    type Value = Json;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Json, D::Error> {
        from.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Strict<'_> {
    type Value = Json;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON without duplicate field names")
    }

    fn visit_unit<E: Error>(self) -> Result<Json, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E: Error>(self, x: bool) -> Result<Json, E> {
        Ok(x.into())
    }

    fn visit_u64<E: Error>(self, x: u64) -> Result<Json, E> {
        Ok(x.into())
    }

    fn visit_i64<E: Error>(self, x: i64) -> Result<Json, E> {
        Ok(x.into())
    }

    fn visit_f64<E: Error>(self, x: f64) -> Result<Json, E> {
        Ok(x.into())
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Json, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut seq: A) -> Result<Json, A::Error> {
        let (mut list, length) = (Vec::new(), self.0.path.len());
        let mut count = 0;
        loop {
            self.0.path.push_str(&format!("[{count}]"));
            let Some(json) = seq.next_element_seed(Strict(self.0))? else { break };
            self.0.path.truncate(length);
            count += 1;
            if count <= LIST_MAX && self.0.keeps_value() {
                list.push(json);
            }
        }
        self.0.path.truncate(length);
        if count > LIST_MAX {
            let allowed = format!("a list of up to {LIST_MAX} entries");
            let refusal = BadInput::new(&self.0.path, format!("a list of {count}"), allowed);
            self.0.refusal.get_or_insert(refusal);
        }
        Ok(Json::List(list))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Json, A::Error> {
        let (mut object, length) = (Vec::new(), self.0.path.len());
        // Hostile objects have any number of names.
        let mut places = Map::default();
        while let Some(name) = map.next_key::<String>()? {
            push_name(&mut self.0.path, &name);
            if self.0.refusal.is_none() && places.insert(name.clone(), object.len()).is_some() {
                self.0.refusal = Some(twice(&self.0.path));
            }
            let json = map.next_value_seed(Strict(self.0))?;
            if self.0.keeps_value() {
                object.push((name, json));
            }
            self.0.path.truncate(length);
        }
        Ok(Json::Object(object))
    }
}
