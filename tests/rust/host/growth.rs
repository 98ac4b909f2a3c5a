//! A ring that grows from one node, and has fewer replicas than a quorum until partitions move.

use dynamo_playground::base::time::Span;
use dynamo_playground::data::version::Clock;
use dynamo_playground::host::Founding;
use dynamo_playground::protocol::message::Reply;

use super::loopback::{Loopback, start_with};

/// Returns a ring whose founder A has stored 40 keys alone and has just admitted the others.
fn growing(names: &[&str], config: &str, seed: u64) -> (Loopback, Vec<String>) {
    let alone = config.replacen('{', r#"{ "w": 1, "#, 1);
    let waiting = names[1..].iter().map(|name| start_with("demo", name, Founding::Wait, config));
    let starts = [start_with("demo", "A", Founding::Found, &alone)].into_iter().chain(waiting);
    let mut ring = Loopback::of(starts.map(|start| (start, Vec::new())).collect(), seed);
    let keys = ring.fill(40);
    *ring.options(0) = start_with("demo", "A", Founding::Found, config);
    ring.restart(0);
    ring.latency_max = Span::from_ms(60);
    for at in 1..names.len() {
        let (now, founder) = (ring.clock(), ring.host(0).id());
        ring.host(at).join(now, founder);
    }
    ring.run(150);
    (ring, keys)
}

#[test]
fn a_busy_ring_serves_every_request_while_it_grows_from_one_node_to_five() {
    let (mut ring, mut keys) = growing(&["A", "B", "C", "D", "E"], r#"{ "n": 3 }"#, 1);
    assert!((0..5).all(|at| ring.host(at).reachable_replicas() >= 2));
    let (mut reads, mut writes) = (Vec::new(), Vec::new());
    for round in 0..3_000 {
        let at = round % 5;
        reads.push((at, ring.get(at, &keys[round / 5 % 40])));
        if round % 11 == 0 {
            keys.push(format!("new-{round}"));
            writes.push((at, ring.put(at, &keys[keys.len() - 1], "new")));
        }
        ring.run(4);
    }
    ring.run(1_000);
    assert!(ring.host(0).view().admission().slices() < 16, "the load slows the transfers down");
    let is_found = |reply| matches!(reply, Some(&Reply::Got { siblings: Some(_), .. }));
    let missed = reads.iter().filter(|&&(at, read)| !is_found(ring.reply(at, read))).count();
    let is_stored = |reply| matches!(reply, Some(&Reply::Put { .. }));
    let failed = writes.iter().filter(|&&(at, write)| !is_stored(ring.reply(at, write))).count();
    assert_eq!((missed, failed), (0, 0));

    ring.latency_max = Span::from_ms(6);
    ring.run(90_000);
    let copies: usize = (0..5).map(|at| ring.host(at).view().store().len()).sum();
    assert_eq!(copies, 3 * keys.len());
}

#[test]
fn requests_succeed_when_the_only_replica_has_moved_and_the_coordinator_does_not_know() {
    for seed in 0..8 {
        let (mut ring, keys) = growing(&["A", "B", "C", "D", "E"], r#"{ "n": 3 }"#, seed);
        let mut requests = Vec::new();
        for round in 0..150 {
            let at = 1 + round % 4;
            requests.push((at, ring.get(at, &keys[round % 40])));
            requests.push((at, ring.put(at, &format!("new-{round}"), "new")));
            ring.run(20);
        }
        ring.run(1_000);
        for (at, request) in requests {
            let reply = ring.reply(at, request);
            let is_served =
                matches!(reply, Some(Reply::Got { siblings: Some(_), .. } | Reply::Put { .. }));
            assert!(is_served, "seed {seed}: {reply:?}");
        }
    }
}

#[test]
fn pending_replicas_and_fallback_nodes_do_not_answer_without_the_only_replica() {
    let (mut ring, keys) = growing(&["A", "B", "C", "D", "E"], r#"{ "n": 3 }"#, 1);
    ring.kill(0);
    // First the requests time out; later A is suspected, and they are refused.
    for _ in 0..2 {
        let mut requests: Vec<u64> = keys.iter().map(|key| ring.get(4, key)).collect();
        requests.extend(keys.iter().map(|key| ring.put_on(4, key, "new", Clock::default())));
        ring.run(15_000);
        for request in requests {
            assert!(matches!(ring.reply(4, request), Some(Reply::Failed(_))));
        }
    }
    assert!(ring.host(4).reachable_replicas() < 2);
}
