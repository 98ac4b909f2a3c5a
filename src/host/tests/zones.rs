//! Which zone a node gets, and which joins and links a ring with zones refuses.

use super::*;
use crate::describe::zones::zone_statuses;
use crate::host::{BadStart, Refused};

impl Ring {
    fn start_in(&mut self, at: usize, zone: &str, founding: Founding) {
        let (start, seed) = (options(at, founding), self.rng.next_u64());
        self.hosts[at] = Some(Host::open_in_zone(start, zone, &[], self.clock(), seed).unwrap());
    }

    /// Starts a node on empty storage, and lets it ask to join.
    fn join_in(&mut self, at: usize, zone: &str, via: usize) {
        self.start_in(at, zone, Founding::Wait);
        let now = self.clock();
        self.host(at).join(now, id(via));
        self.run(3_000);
    }

    /// Returns a ring that its nodes have joined one by one.
    fn in_zones(zones: &[&str]) -> Ring {
        let mut ring = Ring::founded(0, 1);
        ring.start_in(0, zones[0], Founding::Found);
        (1..zones.len()).for_each(|at| ring.join_in(at, zones[at], 0));
        ring
    }

    fn greet(&mut self, at: usize, caller: usize) -> Result<(), Refused> {
        let hello = self.host(caller).hello().encode();
        self.host(at).greet(&hello).map(drop)
    }
}

fn founders(zones: &[&str]) -> Vec<Founder> {
    let founder = |(&name, &zone): (&&str, &&str)| Founder { name: name.into(), zone: zone.into() };
    NAMES.iter().zip(zones).map(founder).collect()
}

#[test]
fn the_view_decides_the_zone_of_a_node_that_has_lost_its_disk() {
    for (given, is_reported) in [("", false), ("East", false), ("West", true)] {
        let mut ring = Ring::in_zones(&["West", "East", "West"]);
        ring.join_in(1, given, 0);
        assert_eq!(ring.host(1).zone(), Some("East"));
        let error = ring.host(1).zone_error();
        assert_eq!(error.is_some_and(|error| error.contains("ring remove B")), is_reported);
    }
}

#[test]
fn a_removed_node_returns_to_its_zone_unless_it_names_another() {
    for (given, expected) in [("", "East"), ("North", "North")] {
        let mut ring = Ring::in_zones(&["West", "West", "East"]);
        let now = ring.clock();
        ring.host(0).leave(now, id(2));
        ring.run(3_000);
        ring.join_in(2, given, 0);
        assert!(ring.host(2).is_member());
        assert_eq!(ring.host(2).zone(), Some(expected));
        assert_eq!(ring.host(2).zone_error(), None);
    }
}

#[test]
fn a_join_that_would_mix_or_misspell_zones_is_refused_with_what_to_do() {
    let cases = [
        (["West", "East"], "", "the ring has zones (East, West), but C has none. Start C with"),
        (["West", "East"], "east", "Start C with \"East\""),
        (["Z\u{fc}rich", "Bern"], "Zu\u{308}rich", "Start C with \"Z\u{fc}rich\""),
        (["", ""], "West", "C has a zone, but the ring has none. Start C without one"),
    ];
    for (zones, given, advice) in cases {
        for founding in [Founding::Wait, Founding::Found] {
            let mut ring = Ring::in_zones(&zones);
            let (before, now) = (ring.host(0).view().membership().clone(), ring.clock());
            ring.start_in(2, given, founding);
            ring.host(2).join(now, id(0));
            ring.run(3_000);
            assert_eq!(ring.host(0).view().membership(), &before);
            let error = ring.host(2).zone_error().unwrap();
            assert!(error.contains(advice), "{error}");
        }
    }
}

#[test]
fn a_ring_with_zones_accepts_a_node_without_one_once_it_knows_of_them() {
    let mut ring = Ring::in_zones(&["West", "East"]);
    ring.start_in(2, "", Founding::Wait);
    ring.start_in(3, "", Founding::Wait);
    assert_eq!(ring.greet(0, 2), Err(Refused::OtherSettings));
    assert_eq!(ring.host(0).conflicts().count(), 0);
    // It learns from a member's hello that the ring has zones, and can then connect.
    assert_eq!([ring.greet(2, 3), ring.greet(2, 0), ring.greet(0, 2)], [Ok(()); 3]);
    assert!(ring.host(2).take_unzoned_links().is_empty());

    ring.start_in(1, "", Founding::Wait);
    assert_eq!([ring.greet(1, 3), ring.greet(1, 0)], [Ok(()); 2]);
    ring.run(3_000);
    assert_eq!(Vec::from_iter(ring.host(1).take_unzoned_links()), [id(3)]);
    assert_eq!(ring.greet(1, 3), Err(Refused::OtherSettings));
}

#[test]
fn a_ring_without_zones_accepts_no_hello_of_a_node_with_one() {
    let mut ring = Ring::in_zones(&["", ""]);
    ring.start_in(2, "West", Founding::Wait);
    assert_eq!([ring.greet(0, 2), ring.greet(2, 0)], [Err(Refused::OtherSettings); 2]);
    let reason = &ring.host(0).conflicts().next().unwrap().reason;
    assert!(reason.starts_with("C has a zone, but the ring has none"), "{reason}");
}

#[test]
fn a_founder_that_forgets_its_disk_and_its_zone_returns_to_its_ring() {
    let mut ring = Ring::in_zones(&["West", "East", "West"]);
    ring.start_in(0, "", Founding::Found);
    assert_eq!([ring.greet(0, 1), ring.greet(1, 0)], [Ok(()); 2]);
    ring.run(5_000);
    assert_eq!(ring.host(0).zone(), Some("West"));
    assert_eq!(ring.host(0).view().members().len(), 3);
}

#[test]
fn a_ring_that_has_lost_every_disk_is_founded_again_with_its_zones() {
    let zones = ["West", "West", "West", "East", "East"];
    let mut ring = Ring::founded(0, 1);
    for at in 0..5 {
        ring.start_in(at, "", Founding::Wait);
        ring.host(at).set_former_members(founders(&zones));
    }
    ring.run(2_000);
    let first = ring.host(0).view().membership().clone();
    ring.run(5_000);
    for (at, zone) in zones.into_iter().enumerate() {
        assert_eq!(ring.host(at).zone(), Some(zone));
        assert_eq!(ring.host(at).view().membership(), &first, "no token has moved");
    }
}

#[test]
fn a_status_names_the_zones_that_hold_every_replica_or_carry_too_much() {
    let of = |zones: &[&str]| {
        let mut ring = Ring::in_zones(zones);
        let statuses = zone_statuses(ring.host(0).view().membership()).into_iter();
        let figures = statuses.map(|it| {
            (it.partitions_per_node, it.is_overloaded, it.sole_partitions, it.replicas_elsewhere)
        });
        figures.collect::<Vec<_>>()
    };
    assert_eq!(of(&["", ""]), []);
    assert_eq!(of(&["a", "a", "a", "a"]), [(12, false, 16, 0)]);
    assert_eq!(of(&["a", "a", "a", "a", "b"]), [(8, false, 0, 1), (16, true, 0, 2)]);
    assert_eq!(of(&["a", "b", "c"]), [(16, false, 0, 2); 3]);
}

#[test]
fn invalid_zones_are_refused_at_the_start() {
    let open = |zone: &str, zones: &[&str]| {
        let (start, now) = (options(0, Founding::Found), Ring::founded(0, 1).clock());
        match Host::open_with_founders(start, zone, &[], now, 1, &founders(zones), None) {
            Err(BadStart::Field { field, .. }) => field,
            other => other.map(|_| "").unwrap(),
        }
    };
    for zone in [" West", "West ", "a,b", "a\nb", "\u{200b}", &"x".repeat(65)] {
        assert_eq!(open(zone, &[]), "zone", "{zone:?}");
    }
    assert_eq!([open("a", &["a", ""]), open("a", &["a", "A"])], ["zones"; 2]);
    assert_eq!(open("US East", &["US East", "\u{6771}\u{4eac}"]), "");
}

#[test]
fn only_a_journal_with_zones_has_a_record_that_earlier_releases_refuse() {
    for zone in ["", "West"] {
        let (start, now) = (options(0, Founding::Found), Ring::founded(0, 1).clock());
        let mut host = Host::open_in_zone(start.clone(), zone, &[], now, 1).unwrap();
        let journal = host.next_append().unwrap().bytes;
        // The length and the checksum precede a body of 13 bytes: the stamp, and the byte 102.
        let is_marker = |record: &[u8]| record[..4] == [13, 0, 0, 0] && record[20] == 102;
        assert_eq!(journal.windows(21).any(is_marker), !zone.is_empty());
        assert_eq!(Host::open(start, &journal, now, 2).unwrap().zone().unwrap_or(""), zone);
    }
}
