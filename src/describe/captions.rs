//! The table of event captions. A script command's own caption is in its file under `sim::verbs`.
//!
//! Counts arrive with their noun (`2 replicas`) and durations with their unit (`13.4 ms`).

use std::fmt::Display;

/// Defines one function per row, which fills in the row's template.
macro_rules! captions {
    ($($name:ident($($part:ident),*) = $text:literal;)+) => {$(
        pub fn $name($($part: &dyn Display),*) -> String {
            std::fmt::format(format_args!($text, $($part = $part),*))
        }
    )+};
}

captions! {
    // Requests. `client` is "Ann" or "A client", and `context` is one of the clauses below.
    reads(client, key, via) = "{client} reads {key}{via}.";
    writes(client, key, via, context) = "{client} writes to {key}{via}{context}.";
    writes_value(client, value, key, via, context) =
        "{client} writes \"{value}\" to {key}{via}{context}.";
    deletes(client, key, via, context) = "{client} deletes {key}{via}{context}.";
    with_context(kind, op) = ", with the context of an earlier {kind} ({op})";
    with_own_context() = ", with the context of its read";
    without_context() = ", without a context";
    forgotten() = "This workload request is too old to show in detail.";

    // Results. `request` is "Ann's write" or "The write to cart:ann".
    pending(request) = "{request} is waiting for a response.";
    rejected(request, reason) = "{request} was rejected: {reason}.";
    timed_out(request, reason) = "{request} timed out: {reason}.";
    written(request, replicas, w) = "{request} succeeded: {replicas} acknowledged it (W = {w}).";
    written_to_fallback(request, fallbacks, replicas, w) =
        "{request} succeeded: {fallbacks} acknowledged it in place of {replicas} (W = {w}).";
    read_nothing(request) = "{request} found nothing.";
    read_value(request, value) = "{request} returned \"{value}\".";
    read_one(request) = "{request} returned one version.";
    read_siblings(request, n) = "{request} returned {n} concurrent versions.";
    read_stale(request) = "{request} is stale: it missed an acknowledged write.";
    read_stale_nothing(request) =
        "{request} found nothing, although an earlier write was acknowledged.";

    // Clients that choose their own coordinator (§6.4).
    polls(node) = "A client downloads the membership list from {node}.";
    polls_after_silence(asked, node) =
        "{asked} did not respond, so a client refreshes its membership list from {node}.";
    polls_after_leave(asked, node) =
        "{asked} is not a member, so a client refreshes its membership list from {node}.";
    polls_after_move(asked, node) =
        "{asked} is not a replica of the key, so a client refreshes its membership list from \
         {node}.";

    // Coordination (§4.5).
    coordinates(node, key, responses) =
        "{node} coordinates a request for {key} and waits for {responses}.";
    forwards(node, to) = "{node} is not a replica of the key, so it forwards the write to {to}.";
    durable(node) = "{node} must write to disk before it acknowledges; the others may buffer.";
    acknowledged(node, replica) = "{node} has a response from {replica}.";
    retries(node, failed, next) = "{failed} is unavailable, so {node} tries {next}.";
    falls_back(node, failed, next) = "{failed} is unavailable, so {node} falls back to {next}.";
    falls_back_again(node, failed, next, replica) =
        "{failed} is unavailable too, so {node} falls back to {next} in place of {replica}.";
    overloaded(node, key) = "{node} is out of capacity and rejects a write to {key}.";

    // Versions (§4.4).
    clock_truncated(node, key) =
        "The vector clock of {key} is full, so {node} drops its oldest entry.";
    overwrites_unseen(node, key) =
        "A write to {key} via {node} overwrote a version that the client had never read.";
    tombstone_collected(key) =
        "The tombstone of {key} was garbage-collected: no node has an older version.";

    // Hinted handoff and repair (§4.6, §4.7, §5).
    hint_stored(node, key, target) =
        "{node} stores a hinted replica of {key} until {target} recovers.";
    hint_delivered(node, key, target) = "{node} handed {key} off to {target} and deleted its hint.";
    repairs(node, key, stale) =
        "Read repair: {node} sends the latest {key} to {stale}, which was stale.";
    repairs_itself(node, key) = "Read repair: {node} updates its own stale replica of {key}.";
    roots_equal(node, peer, partitions) =
        "The Merkle roots of {node} and {peer} match in {partitions}.";
    roots_differ(node, peer, n, partitions) =
        "The Merkle roots of {node} and {peer} differ in {n} of {partitions}.";
    hashes_sent(node, peer, hashes) = "{node} sends {peer} {hashes} to compare.";
    record_sent(node, peer, key) = "{node} sends {key} to {peer}, whose replica differs.";
    record_repaired(node, key, peer) = "Anti-entropy: {node} updates {key} from {peer}.";
    trees_rebuilt(node, trees) = "The partitions changed, so {node} rebuilds {trees}.";

    // Failure detection and membership (§4.8, §4.9).
    started(node, incarnation) = "{node} starts (incarnation {incarnation}).";
    suspects_silent(node, peer) = "{node} suspects {peer}: two requests in a row went unanswered.";
    suspects_stale(node, peer, time) = "{node} suspects {peer}: no new heartbeat for {time}.";
    suspects_phi(node, peer, phi) =
        "{node} suspects {peer}: its heartbeat is overdue (phi reached {phi}).";
    trusts(node, peer) = "{node} learns that {peer} is up again.";
    gossips(node, peer) = "{node} gossips with {peer}.";
    joined(node, peer) = "{node} learns that {peer} has joined the ring.";
    joined_itself(node) = "{node} is now a member of the ring.";
    left_itself(node) = "{node} learns that it has been removed from the ring.";
    left(node, peer) = "{node} learns that {peer} has left the ring.";
    moved(partition, from, to) = "Partition {partition} moves from {from} to {to}.";
    replica_added(partition, to) = "{to} becomes a replica of partition {partition}.";
    replica_removed(partition, from) = "{from} is no longer a replica of partition {partition}.";
    repartitioned(node, partitions) =
        "{node} learns of new tokens, which divide the ring into {partitions}.";
    received(node, records, partition) = "{node} receives {records} of partition {partition}.";

    // Disks and admission control (§6.1, §6.5).
    buffer_lost(node, writes) = "{node} lost {writes} from its write buffer.";
    disk_failed(node) =
        "{node} stopped after a disk error, and will restart when the disk recovers. Its \
         unanswered requests may have taken effect.";
    throttles(node, slices, all, late, tasks, bound) =
        "{node} now gives background work {slices} of {all} time slices: in the last minute, \
         {late} of {tasks} took longer than {bound}.";
    rests(node, time) = "{node} pauses its background work until {time}.";

    // Messages. `message` comes from `words::messages`.
    timer(node) = "A timer fires on {node}.";
    sent(from, to, message) = "{from} sends {to} {message}.";
    delivered(from, to, message) = "{to} receives {message} from {from}.";
    lost(from, to, message, reason) = "{from} sent {to} {message}, but {reason}.";

    // The script's expectations.
    expected() = "The scenario's expectation holds.";
    unexpected() = "The scenario expected a different result here.";

    // Several events of one step.
    many_trust(n, node) = "{n} nodes learn that {node} is up again.";
    many_suspect(n, node) = "{n} more nodes suspect {node}.";
    and_more(first, n) = "{first} (and {n} more like this).";
}
