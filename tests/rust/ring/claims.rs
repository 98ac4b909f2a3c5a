//! One claim of the design in each function, with N = 3, R = 2 and W = 2.
//!
//! Anti-entropy and read repair are off unless a test turns them on, so that they cannot do the
//! work of the mechanism under test.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::link::Transport;
use crate::node::{Reply, State};
use crate::ring::Ring;

const NODES: [char; 6] = ['A', 'B', 'C', 'D', 'E', 'F'];
const CART: &str = "cart:ann";

/// §4.8.1
pub async fn gossip_makes_a_new_member_known_to_all_although_it_reaches_only_its_seed(
    transport: Transport,
) {
    let mut ring = Ring::found(transport, &['A', 'B', 'C', 'D', 'E'], json!({})).await;
    // Founders greet each other when they start, which must not be what carries the news.
    assert_succeeded(&ring.put('A', CART, "milk", "").await);
    ring.cut(&['F'], &['B', 'C', 'D', 'E']);

    ring.join('F', 'A').await;

    ring.until("every node knows all six members", |ring| {
        ring.states().all(|(_, state)| state.members == NODES.into())
    })
    .await;
}

/// §4.8.3
pub async fn every_node_suspects_a_killed_node_and_no_running_one(transport: Transport) {
    // The nodes share a thread, so they would all suspect each other after a pause of this length.
    let mut ring = Ring::found(transport, &NODES, json!({ "suspect_after_ms": 3_000 })).await;
    assert_succeeded(&ring.put('D', CART, "milk", "").await);

    ring.kill('D');

    ring.until("every node suspects D", |ring| {
        let suspects: Vec<_> = ring.states().map(|(name, state)| (name, state.suspects)).collect();
        for (name, suspects) in &suspects {
            assert!(suspects.is_subset(&['D'].into()), "{name} suspects {suspects:?}");
        }
        suspects.iter().all(|(_, suspects)| suspects.contains(&'D'))
    })
    .await;
}

/// §4.2, §4.3
pub async fn a_put_with_metadata_reaches_the_three_replicas_of_its_md5_hash_and_a_get_returns_it(
    transport: Transport,
) {
    let mut ring = Ring::found(transport, &NODES, json!({})).await;
    let metadata = BTreeMap::from([("content-type".to_owned(), "text/plain".to_owned())]);
    for owner in NODES {
        let mut keys = (0..).map(|number| format!("cart:{number}"));
        let key = keys.find(|key| preference_list(key)[0] == owner).unwrap();

        let put = ring.put_with_metadata('A', &key, "milk", &json!(metadata).to_string(), "").await;

        assert_succeeded(&put);
        until_only_replicas_store(&mut ring, &key, &["milk"]).await;
        let got = ring.get('D', &key).await;
        assert_eq!(values(&got), ["milk"]);
        assert_eq!(got.versions[0].metadata, metadata);
    }
}

/// §4.6
pub async fn with_two_replicas_killed_a_sloppy_quorum_accepts_a_write_that_a_strict_one_refuses(
    transport: Transport,
) {
    let [first, second, third, ..] = preference_list(CART);
    for (quorum, failure) in [("sloppy", None), ("strict", Some("too few healthy"))] {
        let mut ring = Ring::found(transport, &NODES, json!({ "quorum": quorum })).await;
        let milk = ring.put(first, CART, "milk", "").await;
        assert_succeeded(&milk);
        ring.kill(second);
        ring.kill(third);

        let eggs = ring.put(first, CART, "milk, eggs", &milk.context).await;

        assert_eq!(eggs.reason.as_deref(), failure, "with a {quorum} quorum");
    }
}

/// §4.6
pub async fn hints_reach_both_replicas_after_they_restart_from_their_journals(
    transport: Transport,
) {
    let mut ring = Ring::found(transport, &NODES, json!({ "anti_entropy": false })).await;
    let [first, second, third, fourth, fifth, _] = preference_list(CART);
    let milk = ring.put(first, CART, "milk", "").await;
    until_only_replicas_store(&mut ring, CART, &["milk"]).await;
    ring.kill(second);
    ring.kill(third);
    assert_succeeded(&ring.put(first, CART, "milk, eggs", &milk.context).await);
    ring.until("the next two nodes store a hint each", |ring| {
        hints(ring) == [(fourth, second), (fifth, third)].into()
    })
    .await;

    for replica in [second, third] {
        ring.restart(replica).await;
        assert_eq!(ring.state(replica).keys[CART][0].value, "milk", "from {replica}'s journal");
    }

    until_only_replicas_store(&mut ring, CART, &["milk, eggs"]).await;
}

/// §4.4
pub async fn writes_on_both_sides_of_a_partition_are_siblings_until_a_put_with_their_context(
    transport: Transport,
) {
    let mut ring = Ring::found(transport, &NODES, json!({})).await;
    let [first, second, third, fourth, fifth, sixth] = preference_list(CART);
    let milk = ring.put(first, CART, "milk", "").await;
    until_only_replicas_store(&mut ring, CART, &["milk"]).await;
    ring.cut(&[first, third, fifth], &[second, fourth, sixth]);
    assert_succeeded(&ring.put(first, CART, "milk, eggs", &milk.context).await);
    assert_succeeded(&ring.put(second, CART, "milk, tea", &milk.context).await);

    ring.heal();

    until_only_replicas_store(&mut ring, CART, &["milk, eggs", "milk, tea"]).await;
    let siblings = ring.get(sixth, CART).await;
    assert_eq!(values(&siblings), ["milk, eggs", "milk, tea"]);

    assert_succeeded(&ring.put(sixth, CART, "milk, eggs, tea", &siblings.context).await);

    until_only_replicas_store(&mut ring, CART, &["milk, eggs, tea"]).await;
    assert_eq!(values(&ring.get(first, CART).await), ["milk, eggs, tea"]);
}

/// §4.7
pub async fn an_erased_node_is_refilled_without_any_request(transport: Transport) {
    let settings = json!({ "anti_entropy": true, "anti_entropy_interval_ms": 400 });
    let mut ring = Ring::found(transport, &NODES, settings).await;
    let keys: Vec<String> = (0..12).map(|number| format!("cart:{number}")).collect();
    for key in &keys {
        assert_succeeded(&ring.put('A', key, key, "").await);
        until_only_replicas_store(&mut ring, key, &[key]).await;
    }
    assert!(!ring.state('C').keys.is_empty());
    ring.kill('C');
    ring.erase('C');

    ring.restart('C').await;

    assert!(ring.state('C').keys.is_empty());
    for key in &keys {
        until_only_replicas_store(&mut ring, key, &[key]).await;
    }
}

/// Returns the nodes clockwise from a key's MD5 hash, without asking the ring. Each founder owns a
/// sixth of the hashes: B the lowest, and A the highest.
fn preference_list(key: &str) -> [char; 6] {
    let hash = u128::from_be_bytes(md5::compute(key).0);
    let sixth = (hash / (u128::MAX / 6 + 1)) as usize;
    std::array::from_fn(|place| NODES[(sixth + 1 + place) % 6])
}

/// Waits until the key's three replicas store exactly these values, given in alphabetical order,
/// and no other node stores the key or a hint.
async fn until_only_replicas_store(ring: &mut Ring, key: &str, values: &[&str]) {
    let replicas = &preference_list(key)[..3];
    ring.until(&format!("only {replicas:?} store {key}, as {values:?}"), |ring| {
        ring.states().all(|(name, state)| {
            let versions = state.keys.get(key).into_iter().flatten();
            let mut stored: Vec<&str> = versions.map(|version| &*version.value).collect();
            stored.sort_unstable();
            state.hints.is_empty() && stored == if replicas.contains(&name) { values } else { &[] }
        })
    })
    .await;
}

/// Returns each node that stores a hint, with the replica that the hint is for.
fn hints(ring: &Ring) -> BTreeSet<(char, char)> {
    let of_node =
        |(name, state): (char, State)| state.hints.into_iter().map(move |hint| (name, hint.target));
    ring.states().flat_map(of_node).collect()
}

/// Returns the values that a successful get returned, in alphabetical order.
#[track_caller]
fn values(reply: &Reply) -> Vec<&str> {
    assert_succeeded(reply);
    let texts = reply.versions.iter().map(|version| str::from_utf8(&version.value).unwrap());
    let mut values: Vec<&str> = texts.collect();
    values.sort_unstable();
    values
}

#[track_caller]
fn assert_succeeded(reply: &Reply) {
    assert_eq!(reply.reason, None, "the request failed");
}
