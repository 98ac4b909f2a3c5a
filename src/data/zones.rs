//! The zones of a ring's members (§4.6): their names, and the load that each must carry.

use std::collections::BTreeMap;

use crate::base::id::NodeId;
use crate::data::view::View;

/// A zone that has members.
#[derive(Clone, Debug)]
pub(crate) struct Zone<'v> {
    pub name: &'v str,
    pub members: Vec<NodeId>,
    pub share: Share,
}

/// The load of a zone's nodes in the most even ring: `nodes` of them store `replicas` together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Share {
    pub replicas: u64,
    pub nodes: u64,
}

/// Returns whether any member, past or present, has a zone.
pub(crate) fn has_zones(view: &View) -> bool {
    view.entries().members.iter().any(|member| !member.zone.is_empty())
}

/// Returns the members by zone, in the order of the zones' names. Members without a zone form one
/// with an empty name, as they do in preference lists.
pub(crate) fn zones_of(view: &View) -> Vec<Zone<'_>> {
    let mut groups: BTreeMap<&str, Vec<NodeId>> = BTreeMap::new();
    for member in view.joined() {
        groups.entry(&member.zone).or_default().push(member.node);
    }
    let sizes: Vec<u64> = groups.values().map(|members| members.len() as u64).collect();
    let shares = shares(&sizes, view.n() as u64, view.ring().partition_count() as u64);
    let zone = |((name, members), share)| Zone { name, members, share };
    groups.into_iter().zip(shares).map(zone).collect()
}

/// With N zones or more, a zone stores at most one replica of a partition. With fewer, it stores at
/// least one. The zones that reach this bound store exactly one, and the others share the rest.
fn shares(sizes: &[u64], n: u64, partitions: u64) -> Vec<Share> {
    let mut nodes: u64 = sizes.iter().sum();
    let (mut copies, has_enough_zones) = (n.min(nodes), sizes.len() as u64 >= n);
    let mut bound: Vec<Option<Share>> = vec![None; sizes.len()];
    let exceeds = |size: u64, copies: u64, nodes: u64| match has_enough_zones {
        true => size * copies > nodes,
        false => size * copies < nodes,
    };
    while let Some(zone) =
        (0..sizes.len()).find(|&zone| bound[zone].is_none() && exceeds(sizes[zone], copies, nodes))
    {
        bound[zone] = Some(Share { replicas: partitions, nodes: sizes[zone] });
        (copies, nodes) = (copies - 1, nodes - sizes[zone]);
    }
    let rest = Share { replicas: copies * partitions, nodes };
    bound.into_iter().map(|share| share.unwrap_or(rest)).collect()
}

/// Returns whether two names differ, but only in case, spacing, Unicode form or a final full stop.
pub(crate) fn look_alike(one: &str, other: &str) -> bool {
    one != other && skeleton(one) == skeleton(other)
}

/// Returns what remains of a name without the differences that [`look_alike`] ignores.
pub(crate) fn skeleton(name: &str) -> String {
    // The round trip through upper case equates "ß" with "ss", and the two forms of sigma.
    let mut letters = decomposed(&decomposed(name).to_uppercase().to_lowercase());
    letters.retain(|letter| !letter.is_whitespace() && !is_invisible(letter));
    letters.trim_end_matches('.').into()
}

/// The soft hyphen, zero-width characters, marks of direction and the byte order mark.
fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
}

/// Returns the text in Unicode's form NFKD.
#[cfg(not(target_arch = "wasm32"))]
fn decomposed(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfkd(text).collect()
}

/// JavaScript has Unicode's tables already, so the modules need not contain them.
#[cfg(target_arch = "wasm32")]
fn decomposed(text: &str) -> String {
    match text.is_ascii() {
        true => text.into(),
        false => js_sys::JsString::from(text).normalize("NFKD").into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn a_zone_stores_in_proportion_to_its_size_unless_the_spread_of_replicas_forbids_it() {
        let loads = |sizes: &[u64], n| -> Vec<u64> {
            shares(sizes, n, 120).iter().map(|share| share.replicas / share.nodes).collect()
        };
        assert_eq!(loads(&[6], 3), [60]);
        assert_eq!(loads(&[4, 2, 1], 3), [30, 60, 120]);
        assert_eq!(loads(&[6, 1], 3), [40, 120]);
        assert_eq!(loads(&[3, 2], 3), [72, 72]);
        assert_eq!(loads(&[1, 3, 8, 1], 3), [60, 40, 15, 60]);
        assert_eq!(loads(&[1, 1], 3), [120, 120]);
    }

    #[test]
    fn names_look_alike_if_they_differ_only_in_case_spacing_or_unicode_form() {
        let alike = [
            ("West", "west"),
            ("West", "West "),
            ("West", "West."),
            ("West", "We\u{200b}st"),
            ("West", "\u{ff37}est"),
            ("US East", "US\u{a0}East"),
            ("US East", "USEast"),
            ("Z\u{fc}rich", "ZU\u{308}RICH"),
            ("Gie\u{df}en", "GIESSEN"),
        ];
        for (one, other) in alike {
            assert!(look_alike(one, other), "{one} and {other}");
        }
        for (one, other) in [("West", "West"), ("10.1.11", "10.11.1"), ("Z\u{fc}rich", "Zurich")] {
            assert!(!look_alike(one, other), "{one} and {other}");
        }
    }
}
