//! Where its text has what: a mistake is shown at its place, and time beside the script's lines.

use std::ops::Range;

use super::Scenario;
use crate::api::{ScenarioCheck, ScenarioError, ValidScenario};
use crate::settings::bad_input::BadInput;
use crate::settings::hand::strict;
use crate::settings::text::push_name;

/// Locating a name reads the whole text again.
const LOCATED_MAX: usize = 300;

/// Parses a scenario for the editor, and locates its script entries or its first error.
pub fn check(written: &str) -> ScenarioCheck {
    let text = strict(written);
    // Places are asked for from the first to the last.
    let (mut at, mut units) = (0, 0usize);
    let mut unit = |byte: usize| {
        for sign in written.bytes().take(byte).skip(at) {
            units += units_of(sign);
        }
        at = byte;
        units
    };
    let mut place = |bytes: Range<usize>| [unit(bytes.start), unit(bytes.end)];
    match Scenario::from_json(written) {
        Ok(scenario) => {
            let mut lines = Vec::new();
            walk(&text, &mut |path, bytes| {
                if path.starts_with("script[") && path.find(']') == Some(path.len() - 1) {
                    lines.push(place(bytes));
                }
            });
            ScenarioCheck::Valid(ValidScenario { scenario: scenario.to_json(), lines })
        }
        Err(refusal) => {
            ScenarioCheck::Invalid(error_at(&refusal, place(place_of(&refusal, &text))))
        }
    }
}

fn error_at(refusal: &BadInput, place: [usize; 2]) -> ScenarioError {
    ScenarioError {
        path: refusal.path.clone(),
        found: refusal.found.clone(),
        allowed: refusal.allowed.clone(),
        place,
        nearest: refusal.nearest().map(str::to_owned),
    }
}

/// Locates each unknown request or node in the guide of a scenario that `check` accepts.
pub fn unknown_names(written: &str) -> Vec<ScenarioError> {
    let unknown = Scenario::from_json(written).map_or(Vec::new(), |it| it.unknown_names());
    let text = strict(written);
    let units = |byte: usize| written.bytes().take(byte).map(units_of).sum::<usize>();
    let locate = |name: BadInput| {
        let bytes = place_of(&name, &text);
        error_at(&name, [units(bytes.start), units(bytes.end)])
    };
    unknown.into_iter().take(LOCATED_MAX).map(locate).collect()
}

/// Returns how many UTF-16 code units a byte of UTF-8 begins.
fn units_of(byte: u8) -> usize {
    usize::from(byte & 0xc0 != 0x80) + usize::from(byte >= 0xf0)
}

/// Of what is not there, the place of what it is missing in.
fn place_of(refusal: &BadInput, text: &str) -> Range<usize> {
    if let Some(byte) = refusal.byte {
        return byte..byte + 1;
    }
    let (mut longest, mut place) = (0, 0..0);
    if !refusal.path.is_empty() {
        walk(text, &mut |outer, bytes| {
            let rest = refusal.path.strip_prefix(outer);
            let is_in = rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
            if is_in && outer.len() >= longest {
                (longest, place) = (outer.len(), bytes);
            }
        });
    }
    place
}

/// Tells of each value of strict JSON its path and its bytes, and of what is in it before.
fn walk(text: &str, found: &mut dyn FnMut(&str, Range<usize>)) {
    Walk { text: text.as_bytes(), at: 0, path: String::new(), found }.value();
}

struct Walk<'t> {
    text: &'t [u8],
    at: usize,
    path: String,
    found: &'t mut dyn FnMut(&str, Range<usize>),
}

impl Walk<'_> {
    /// On to the next sign that is no blank.
    fn sign(&mut self) -> u8 {
        loop {
            match self.text.get(self.at) {
                Some(b' ' | b'\n' | b'\r' | b'\t') => self.at += 1,
                sign => return sign.copied().unwrap_or_default(),
            }
        }
    }

    fn value(&mut self) {
        let sign = self.sign();
        let from = self.at;
        match sign {
            b'{' | b'[' => self.inside(sign == b'{'),
            b'"' => self.quoted(),
            _ => {
                let is_over = |sign: &&u8| !b" \n\r\t,]}".contains(sign);
                self.at += self.text[from..].iter().take_while(is_over).count();
            }
        }
        (self.found)(&self.path, from..self.at);
    }

    fn inside(&mut self, is_object: bool) {
        self.at += 1;
        let length = self.path.len();
        for index in 0.. {
            match self.sign() {
                b',' => self.at += 1,
                b'}' | b']' | 0 => break,
                _ => {}
            }
            if is_object {
                self.sign();
                let from = self.at + 1;
                self.quoted();
                let name = String::from_utf8_lossy(&self.text[from..self.at - 1]);
                push_name(&mut self.path, &name);
                self.sign();
                self.at += 1;
            } else {
                self.path.push_str(&format!("[{index}]"));
            }
            self.value();
            self.path.truncate(length);
        }
        self.at += 1;
    }

    fn quoted(&mut self) {
        self.at += 1;
        while let Some(sign) = self.text.get(self.at)
            && *sign != b'"'
        {
            self.at += if *sign == b'\\' { 2 } else { 1 };
        }
        self.at += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::json::Json;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    /// What `told` points at, as JavaScript would cut it out.
    fn cut(written: &str, place: &Json) -> String {
        let at = |index| place.element(index).and_then(Json::as_f64).expect("a number") as usize;
        let units: Vec<u16> = written.encode_utf16().collect();
        String::from_utf16_lossy(&units[at(0)..at(1).min(units.len())])
    }

    #[test]
    fn a_mistake_is_shown_at_its_place() {
        let rows = [
            (r#"{ "version": 1, /* 🧀 */ "config": { "w": 4 }, "until_ms": 1 }"#, "config.w", "4"),
            (r#"{ "version": 1, "until_ms": 1, “title”: [“ä”, 2] }"#, "title", "[“ä”, 2]"),
            (r#"{ "version": 1, "until_ms": 1, "a b": {"c": 0} }"#, r#"["a b"]"#, r#"{"c": 0}"#),
            ("{ \"version\": 1,\n \"ä\" 7 }", "line 2, column 6", "7"),
            (r#"{ "version": 1, "version": 2 }"#, "version", "2"),
            (
                r#"{ "version": 1, "until_ms": 1, "script": [{"at_ms": 1, "put": {"key": "k"}}] }"#,
                "script[0].put.value",
                r#"{"key": "k"}"#,
            ),
            // What is no JSON has no other places.
            (r#"{ "a": 1, "a": }"#, "line 1, column 16", "}"),
            ("", "", ""),
            ("{", "line 1, column 1", "{"),
        ];
        for (written, path, wanted) in rows {
            let told = Json::of(&check(written));
            let place = told.get("place").expect("a mistake");
            assert_eq!(told.get("path").and_then(Json::as_str), Some(path));
            assert_eq!(cut(written, place), wanted, "{written}");
        }
    }

    #[test]
    fn each_entry_of_the_script_has_its_place() {
        let written = r#"{ "version": 1, "until_ms": 9, “script”: [ // 🧀
            { "at_ms": 1, "heal": {} },
            { "at_ms": 2, "cut": { "from": ["A"], "to": ["B"] } }, ] }"#;
        let told = Json::of(&check(written));
        let lines = told.get("lines").expect("no mistake");
        let cuts = [0, 1].map(|index| cut(written, lines.element(index).expect("a place")));
        assert_eq!(cuts[0], r#"{ "at_ms": 1, "heal": {} }"#);
        assert_eq!(cuts[1], r#"{ "at_ms": 2, "cut": { "from": ["A"], "to": ["B"] } }"#);
        assert!(lines.element(2).is_none());
    }
}
