use std::rc::Rc;

use super::*;
use crate::base::time::{Instant, WallTime};
use crate::data::partitioning::Partitioning;
use crate::data::version::Versioning;
use crate::host::{Founding, Refused, Start};
use crate::protocol::config::{Config, Profile, QuorumRule};
use crate::wire::Secret;
use crate::wire::journal;
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const NOW: Now = Now { monotonic: Instant(1), wall: WallTime(1) };

fn start(name: &str, Replication { n, r, w }: Replication, modes: Modes) -> Start {
    let [n, r, w] = [n, r, w].map(usize::from);
    let Modes { versioning, quorum, read_repair } = modes;
    Start {
        ring: "demo".into(),
        secret: Secret::new([7; 16]),
        name: name.into(),
        address: String::new(),
        config: Rc::new(Config {
            n,
            r,
            w,
            versioning,
            quorum,
            read_repair,
            ..Profile::Production.config()
        }),
        partitioning: Partitioning::Equal { partitions: 128 },
        founding: Founding::Found,
        kept_bytes_max: 1 << 20,
    }
}

const USUAL: Replication = Replication { n: 3, r: 2, w: 2 };

fn open(start: Start, journal: &[u8]) -> Host {
    let mut host = Host::open(start, journal, NOW, 1).expect("the settings are valid");
    host.give(NOW, Input::Wakeup);
    host
}

fn founder(name: &str, replication: Replication, modes: Modes) -> Host {
    open(start(name, replication, modes), &[])
}

fn appended(host: &mut Host) -> Vec<u8> {
    host.next_append().expect("the host has written").bytes
}

#[test]
fn every_combination_of_modes_survives_a_restart_and_a_compaction() {
    assert_eq!(Modes::all().count(), 4 * 3 * 3);
    for modes in Modes::all() {
        let mut founded = founder("A", USUAL, modes);
        let first = founded.next_append().expect("the host has written");
        founded.durable(first.batch);
        assert_eq!(journal::modes(&first.bytes), modes);
        let restarted = Host::open(start("A", USUAL, modes), &first.bytes, NOW, 2).unwrap();
        assert_eq!(restarted.modes(), modes);
        for mut host in [founded, restarted] {
            host.keeping.forget_floors();
            let compacted = host.next_append().expect("the journal is stale");
            assert!(compacted.replace);
            assert_eq!(journal::modes(&compacted.bytes), modes);
            assert_eq!(journal::replication(&compacted.bytes), Some(USUAL));
        }
    }
}

#[test]
fn a_return_to_the_defaults_is_stored_too() {
    let strict = Modes { quorum: QuorumRule::Strict, ..Modes::default() };
    let mut bytes = appended(&mut founder("A", USUAL, strict));
    let usual = Modes::default();
    bytes.extend(appended(&mut open(start("A", USUAL, usual), &bytes)));
    assert_eq!(journal::modes(&bytes), usual);
}

#[test]
fn nodes_agree_only_on_equal_modes_and_a_refusal_names_each_difference() {
    for ours in Modes::all().step_by(5) {
        let mut host = founder("A", USUAL, ours);
        for theirs in Modes::all() {
            let hello = founder("B", USUAL, theirs).hello();
            let refusal = host.greet(&hello.encode()).err();
            assert_eq!(refusal, (ours != theirs).then_some(Refused::OtherSettings));
            let text = host.disagreement(&hello);
            assert_eq!(text.contains("versioning is"), ours.versioning != theirs.versioning);
            assert_eq!(text.contains("quorum is"), ours.quorum != theirs.quorum);
            assert_eq!(text.contains("read_repair is"), ours.read_repair != theirs.read_repair);
        }
    }
}

#[test]
fn a_refusal_gives_both_values() {
    let host = founder("A", USUAL, Modes::default());
    let modes = Modes { versioning: Versioning::LastWriteWins, ..Modes::default() };
    let other = founder("N", Replication { n: 16, r: 2, w: 2 }, modes);
    assert_eq!(
        host.disagreement(&other.hello()),
        "the settings differ: n is 3 on A, but 16 on N; \
         versioning is dotted on A, but last-write-wins on N"
    );
    let partitioning = Partitioning::Equal { partitions: 64 };
    let other = open(Start { partitioning, ..start("N", USUAL, modes) }, &[]);
    assert_eq!(host.disagreement(&other.hello()), "the partitioning differs between A and N");
}
