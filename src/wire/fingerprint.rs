//! Ties the encoding of all messages to [`FORMAT_VERSION`].

use std::rc::Rc;

use super::refusal::{PagePart, RefusalMessage, RefusalReport};
use super::removal::{Abandoned, RemovalMessage};
use super::scan::{LocalPage, ScanMessage};
use super::vectors::PACKETS;
use super::{FORMAT_VERSION, HEADER_BYTES, Hello, RingId, decode_body};
use crate::base::blob::Key;
use crate::base::digest::Digest;
use crate::base::id::{NodeId, RequestId};
use crate::data::partitioning::Partitioning;
use crate::data::view::View;

/// The fingerprint of each version. Never edit the row of a version that has been released.
const FINGERPRINTS: &[(u16, u64)] = &[(7, 0x8151_f991_0dc8_e5da), (8, 0x756d_418c_271f_64d4)];

/// Returns the body of one message of every kind.
fn samples() -> Vec<Vec<u8>> {
    let (ring, node, round) = (RingId([1; 16]), NodeId(2), 3);
    let view = Rc::new(View::blank(Partitioning::Equal { partitions: 1 }, 1));
    let removals = [
        RemovalMessage::Request { round },
        RemovalMessage::Defer { round },
        RemovalMessage::Grant { round, view: view.clone(), permitted: vec![node] },
        RemovalMessage::Query { round },
        RemovalMessage::End { round, view },
        RemovalMessage::Abandoned(Abandoned {
            removed: node,
            nodes: vec![NodeId(4)],
            partitions: 5,
        }),
    ];
    let page = LocalPage { records: Vec::new(), has_more: true, view: 6, is_refilling: false };
    let keys = vec![Key::new(b"k")];
    let part = PagePart { hash: 9, index: 1, count: 2, page: page.clone() };
    let refusals = [
        RefusalMessage::Report(RefusalReport {
            is_full: true,
            keys: keys.clone(),
            has_more: false,
        }),
        RefusalMessage::PartialChunk { request: RequestId { life: 1, sequence: 2 }, refused: keys },
        RefusalMessage::PagePart { scan: 7, part },
    ];
    let scans = [
        ScanMessage::Request { scan: 7, after: Some(Key::new(b"k")), limit: 8 },
        ScanMessage::Response { scan: 7, page },
    ];
    let of_hosts = removals.iter().map(|message| message.encode(ring, node, node));
    let of_hosts = of_hosts.chain(scans.iter().map(|message| message.encode(ring, node, node)));
    let of_hosts = of_hosts.chain(refusals.iter().map(|message| message.encode(ring, node, node)));
    let of_nodes = PACKETS.iter().filter(|(name, _)| name.starts_with("good-"));
    let frames = of_hosts.map(Result::unwrap).chain(of_nodes.map(|(_, frame)| frame.to_vec()));
    frames.map(|frame| frame[HEADER_BYTES..].to_vec()).collect()
}

/// Returns why a body is no message, if it is none.
fn verdict(body: &[u8]) -> String {
    let of_host = RemovalMessage::decode(body).map(Result::err);
    let of_host = of_host.or_else(|| ScanMessage::decode(body).map(Result::err));
    let of_host = of_host.or_else(|| RefusalMessage::decode(body).map(Result::err));
    format!("{:?}", of_host.unwrap_or_else(|| decode_body(body).err()))
}

/// Digests the samples, and how the decoder responds when one byte changes. So a new variant of an
/// enum shows even if no sample has it.
fn fingerprint() -> u64 {
    const VARIANTS_MAX: u8 = 48;
    let mut digest = Digest::default();
    for sample in samples() {
        digest.bytes(&sample);
        for at in (0..sample.len()).filter(|&at| sample[at] < VARIANTS_MAX) {
            let mut body = sample.clone();
            for byte in 0..VARIANTS_MAX {
                body[at] = byte;
                digest.bytes(verdict(&body).as_bytes());
            }
        }
    }
    let (name, address) = ("A".into(), "ws://a".into());
    let hello = Hello { ring: RingId([1; 16]), node: NodeId(3), name, address, settings: 4 };
    digest.bytes(&hello.encode()[6..]);
    digest.value()
}

#[test]
fn the_wire_version_rises_when_a_message_changes() {
    assert!(FINGERPRINTS.is_sorted_by(|older, newer| older.0 < newer.0));
    assert_eq!(
        FINGERPRINTS.last(),
        Some(&(FORMAT_VERSION, fingerprint())),
        "a message has changed: raise FORMAT_VERSION, and add a row to FINGERPRINTS"
    );
}
