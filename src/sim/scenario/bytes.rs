//! A file's bytes as text: UTF-8, or UTF-16 as PowerShell's `>` writes it.

use crate::settings::bad_input::BadInput;

/// What the bytes of `name` say, without the byte-order mark that some programs write first.
pub fn decode(name: &str, bytes: &[u8]) -> Result<String, BadInput> {
    match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => utf_8(name, rest),
        [0xff, 0xfe, rest @ ..] => utf_16(name, rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf_16(name, rest, u16::from_be_bytes),
        // JSON begins with ASCII: the zero beside it tells that, and how, it is UTF-16.
        [1..=255, 0, ..] => utf_16(name, bytes, u16::from_le_bytes),
        [0, 1..=255, ..] => utf_16(name, bytes, u16::from_be_bytes),
        _ => utf_8(name, bytes),
    }
}

fn utf_8(name: &str, bytes: &[u8]) -> Result<String, BadInput> {
    std::str::from_utf8(bytes).map(String::from).map_err(|error| {
        let (good, rest) = bytes.split_at(error.valid_up_to());
        let found = format!("the byte 0x{:02X}, which is not valid UTF-8", rest[0]);
        refusal(name, &String::from_utf8_lossy(good), &found)
    })
}

fn utf_16(name: &str, bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, BadInput> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    for char in char::decode_utf16(pairs.iter().map(|&pair| unit(pair))) {
        match char {
            Ok(char) => text.push(char),
            Err(_) => return Err(refusal(name, &text, "an unpaired UTF-16 surrogate")),
        }
    }
    match rest {
        [] => Ok(text),
        _ => Err(refusal(name, &text, "an incomplete UTF-16 character at the end")),
    }
}

/// `good` is the text before the fault.
fn refusal(name: &str, good: &str, found: &str) -> BadInput {
    let line = good.split('\n').count();
    let column = good.chars().rev().take_while(|&char| char != '\n').count() + 1;
    let place = format!("{name}, line {line}, column {column}");
    BadInput::new(&place, found, "JSON in UTF-8 or UTF-16")
}
