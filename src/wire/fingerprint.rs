//! Ties the encoding of all messages to [`FORMAT_VERSION`].

use std::rc::Rc;

use super::frame::Body;
use super::refusal::{Fullness, RefusalReport};
use super::removal::{Abandoned, RemovalMessage};
use super::scan::{LocalPage, PagePart, ScanMessage};
use super::vectors::PACKETS;
use super::{FORMAT_VERSION, HEADER_BYTES, Hello, RingId, decode_body};
use crate::base::blob::Key;
use crate::base::digest::Digest;
use crate::base::id::{NodeId, RequestId};
use crate::data::partitioning::Partitioning;
use crate::data::view::View;
use crate::protocol::message::PartialChunk;

/// The fingerprint of each version. Never edit the row of a version that has been released.
const FINGERPRINTS: &[(u16, u64)] = &[(7, 0x8151_f991_0dc8_e5da), (8, 0x8463_f5bc_b3e0_e2bf)];

/// Returns the body of one message of every kind.
fn samples() -> Vec<Vec<u8>> {
    let (node, round) = (NodeId(2), 3);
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
    let scans = [
        ScanMessage::Request { scan: 7, after: Some(Key::new(b"k")), limit: 8 },
        ScanMessage::Response { scan: 7, page },
        ScanMessage::Part { scan: 7, part },
    ];
    let causes = [
        Fullness::Limit { mib: 512, deleting_helps: true },
        Fullness::LowSpace { deleting_helps: false },
        Fullness::NoSpace,
    ];
    let report =
        |cause| RefusalReport { fullness: Some(cause), keys: keys.clone(), has_more: false };
    let mut of_hosts = Vec::from(causes.map(report).map(Body::Refusals));
    of_hosts.extend(removals.map(Body::Removal));
    of_hosts.extend(scans.map(Body::Scan));
    let request = RequestId { life: 1, sequence: 2 };
    of_hosts.push(Body::PartialChunk(PartialChunk { request, refused: keys }));
    let of_hosts = of_hosts.iter().map(|body| postcard::to_vec(body).unwrap());
    let of_nodes = PACKETS.iter().filter(|(name, _)| name.starts_with("good-"));
    of_hosts.chain(of_nodes.map(|(_, frame)| frame[HEADER_BYTES..].to_vec())).collect()
}

/// Returns why a body is no message, if it is none.
fn verdict(body: &[u8]) -> String {
    format!("{:?}", decode_body(body).err())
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
