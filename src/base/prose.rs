//! Formats counts, lists and durations for sentences that people read.

use std::fmt::Display;

use crate::base::time::Span;

/// Returns the number with a regular noun that agrees with it: `1 node`, `2 nodes`.
pub fn count(number: impl Display, noun: &str) -> String {
    let number = number.to_string();
    let ending = match noun.ends_with("sh") {
        _ if number == "1" => "",
        true => "es",
        false => "s",
    };
    format!("{number} {noun}{ending}")
}

/// Joins names as `A`, `A and B` or `A, B and C`.
pub fn list(names: &[String]) -> String {
    let mut text = String::new();
    for (index, name) in names.iter().enumerate() {
        text.push_str(match index {
            0 => "",
            _ if index + 1 == names.len() => " and ",
            _ => ", ",
        });
        text.push_str(name);
    }
    text
}

/// Rounds a duration to about three digits: `0.25 ms`, `13.4 ms`, `250 ms`, `12.9 s`.
pub fn duration(span: Span) -> String {
    let (unit, nanoseconds, decimals) = match span.0 {
        0..1_000_000 => ("ms", 1_000_000, 3),
        1_000_000..10_000_000 => ("ms", 1_000_000, 2),
        10_000_000..100_000_000 => ("ms", 1_000_000, 1),
        100_000_000..999_500_000 => ("ms", 1_000_000, 0),
        999_500_000..10_000_000_000 => ("s", 1_000_000_000, 2),
        _ => ("s", 1_000_000_000, 1),
    };
    let scale = 10_u64.pow(decimals);
    let step = nanoseconds / scale;
    let steps = span.0.saturating_add(step / 2) / step;
    // A span prints its millionths as a decimal without trailing zeros.
    format!("{} {unit}", Span(steps * (1_000_000 / scale)))
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn nouns_agree_with_their_number() {
        let counted = [count(0, "node"), count(1, "node"), count(11, "node"), count(2, "hash")];
        assert_eq!(counted, ["0 nodes", "1 node", "11 nodes", "2 hashes"]);
    }

    #[test]
    fn the_last_name_of_a_list_follows_and() {
        let names = ["A", "B", "C"].map(String::from);
        assert_eq!([0, 1, 2, 3].map(|n| list(&names[..n])), ["", "A", "A and B", "A, B and C"]);
    }

    #[test]
    fn durations_are_rounded_to_about_three_digits() {
        let rows = [
            (0.0, "0 ms"),
            (0.25, "0.25 ms"),
            (3.333_333, "3.33 ms"),
            (13.371_204, "13.4 ms"),
            (250.4, "250 ms"),
            (999.7, "1 s"),
            (1_500.0, "1.5 s"),
            (12_918.3, "12.9 s"),
            (3_600_000.0, "3600 s"),
        ];
        for (ms, text) in rows {
            assert_eq!(duration(Span::from_ms_f64(ms)), text);
        }
    }
}
