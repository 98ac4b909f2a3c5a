//! JSON as people write it by hand: with comments, commas after the last of a list, and the marks
//! and curly quotes that other programs put in.

/// The same as strict JSON. Each byte stays in its place, so that a mistake that the parser finds
/// is there in what was written too. What could be read in two ways stays, for the parser to
/// refuse.
pub fn strict(written: &str) -> String {
    let mut text = written.as_bytes().to_vec();
    // The last sign that says something, and where the last comma is that may be one too many.
    let (mut at, mut last, mut comma) = (0, b'[', None);
    while let Some(&sign) = text.get(at) {
        let blank = match &text[at..] {
            // Three backquotes set it off where it was copied from.
            [b'/', b'/', ..] | [b'`', b'`', b'`', ..] => length_to(&text[at..], b"\n"),
            [b'/', b'*', inside @ ..] => 4 + length_to(inside, b"*/"),
            [0xef, 0xbb, 0xbf, ..] => 3,
            [0xc2, 0xa0, ..] => 2,
            _ => 0,
        };
        if blank > 0 {
            let end = text.len().min(at + blank);
            text[at..end].iter_mut().filter(|sign| **sign != b'\n').for_each(|sign| *sign = b' ');
            at = end;
            continue;
        }
        if let (b']' | b'}', Some(comma)) = (sign, comma) {
            text[comma] = b' ';
        }
        if !sign.is_ascii_whitespace() {
            comma = (sign == b',' && !b"[{,:".contains(&last)).then_some(at);
            last = sign;
        }
        at = if sign == b'"' || is_curly(&text[at..]) { after(&mut text, at) } else { at + 1 };
    }
    String::from_utf8(text).unwrap_or_default()
}

/// How far it is to where `end` begins; all of it where that never comes.
fn length_to(rest: &[u8], end: &[u8]) -> usize {
    rest.windows(end.len()).position(|signs| signs == end).unwrap_or(rest.len())
}

/// One of “ ” „.
fn is_curly(rest: &[u8]) -> bool {
    matches!(rest, [0xe2, 0x80, 0x9c..=0x9e, ..])
}

/// The place after a text that begins here. A curly quote is ended by the next quote of any kind,
/// a straight one by a straight one alone: all else may be meant.
fn after(text: &mut [u8], mut at: usize) -> usize {
    let began_curly = is_curly(&text[at..]);
    if began_curly {
        text[at..at + 3].copy_from_slice(b"  \"");
        at += 2;
    }
    at += 1;
    while let Some(&sign) = text.get(at) {
        if began_curly && is_curly(&text[at..]) {
            text[at..at + 3].copy_from_slice(b"\"  ");
            return at + 3;
        }
        at += if sign == b'\\' { 2 } else { 1 };
        if sign == b'"' {
            break;
        }
    }
    at
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn what_people_add_is_blank_and_all_else_stays_in_its_place() {
        let rows = [
            ("{ \"a\": 1 } // so", "{ \"a\": 1 }      "),
            ("[1, /* , ] \n */ 2]", "[1,        \n    2]"),
            ("[] /* no end", "[]          "),
            ("[1,\r\n]", "[1 \r\n]"),
            ("```json\n[]\n```", "       \n[]\n   "),
            ("{ \"a\": [1, 2, ], // b\n }", "{ \"a\": [1, 2  ]      \n }"),
            ("\u{feff}{“a”:\u{a0}„b“}", "   {  \"a\"  :    \"b\"  }"),
            ("[“a\", \"b\"]", "[  \"a\", \"b\"]"),
        ];
        for (written, wanted) in rows {
            assert_eq!(strict(written), wanted);
            assert_eq!(strict(written).len(), written.len());
        }
    }

    #[test]
    fn a_text_keeps_all_that_it_says() {
        let text = r#"["// no , ] comment", "\\", "\"/*", "“curly”, ", "é */"]"#;
        assert_eq!(strict(text), text);
    }

    #[test]
    fn what_is_no_slip_stays_for_the_parser_to_refuse() {
        let commas = ["[,]", "{,}", "[1,,]", "[1,,2]", "{\"a\":,}"];
        for text in commas.into_iter().chain(["/", "`1`", "\"no end", "'a'"]) {
            assert_eq!(strict(text), text);
        }
    }
}
