// Generated from src/api by every wasm build (`npm run wasm`). Do not edit.

/**
 * The partitions that the forced removal of the node `removed` has given up.
 */
export interface Abandoned {
    removed: number;
    /**
     * The names of the nodes that held their only complete replicas.
     */
    nodes: string[];
    partitions: number;
}

/**
 * `unknown` is a real node that does not report, and `left` may also be yet to join.
 */
export type Absence = "crashed" | "paused" | "left" | "unknown";

export type ActionKind = "kill" | "erase" | "restore" | "pause" | "slow" | "skew" | "full-disk" | "failing-disk" | "slow-disk" | "cut" | "clog" | "message" | "latency" | "loss" | "duplicates" | "damage" | "join" | "leave" | "restart" | "resume" | "repair-disk" | "reconnect" | "heal" | "workload" | "shop" | "traffic" | "switch";

/**
 * A replica's acknowledgement.
 */
export interface Answer {
    node: string;
    stands_in_for?: string;
    at_ms: number;
}

/**
 * A batch to write to the journal.
 */
export interface Append {
    batch: number;
    bytes: Bytes;
    /**
     * Whether the bytes replace the whole journal.
     */
    replace: boolean;
}

export interface Backlog {
    inputs: number;
    /**
     * How long they take to handle.
     */
    delay_ms: number;
    is_full: boolean;
}

/**
 * The progress of one such command.
 */
export interface BatchProgress {
    /**
     * The numbers of its first and its last key.
     */
    from: number;
    to: number;
    hot?: string;
    began_ms: number;
    requests: number;
    succeeded: number;
    failed: number;
}

export interface Batches {
    /**
     * Every `fill` so far, oldest first.
     */
    fills: BatchProgress[];
    /**
     * The latest `reads`.
     */
    reads: BatchProgress | null;
    /**
     * By node: how many of those reads it has answered from its own store.
     */
    answered: number[];
}

/**
 * Empty if the step is about the whole ring.
 */
export interface BeatSubject {
    key?: string;
    node?: number;
}

/**
 * One step of a run: a request, a fault or a change of belief.
 */
export interface BeatView {
    from_ms: number;
    to_ms: number;
    about: BeatSubject;
    /**
     * One caption for all events, if they repeat each other.
     */
    text: string | null;
    events: number[];
    /**
     * When each message was sent, and when it arrived or was lost.
     */
    messages: [number, number][];
}

/**
 * What the other nodes believe about one node.
 */
export interface Belief {
    about: number;
    truth: NodeState;
    /**
     * How many other nodes know it.
     */
    others: number;
    wrong: number;
    /**
     * All of them or, in a large ring, a few that are wrong.
     */
    by: Believer[];
}

export type BelievedState = "up" | "suspected";

export interface Believer {
    node: number;
    belief: Opinion;
    wrong: boolean;
}

export type Bytes = Uint8Array;

/**
 * A membership change (§4.8.1).
 */
export interface Change {
    node: string;
    version: number;
    change: ChangeKind;
    at_ms: number;
    /**
     * The node that recorded the change. `at_ms` is by its clock.
     */
    by: string;
}

export type ChangeKind = "joined" | "left";

/**
 * What has brought a version to a node, or taken it away.
 */
export type ChangeReason = "earlier" | "write" | "handoff" | "read_repair" | "anti_entropy" | "transfer" | "garbage_collection" | "crash" | "lost_disk" | "backup";

/**
 * What a check has found that is new.
 */
export interface CheckNews {
    lost: PageWrite[];
    /**
     * Null unless the check describes the present ring.
     */
    work: MemberWork | null;
}

/**
 * What the page draws of a check. Nodes are given by their ids.
 */
export interface CheckPicture {
    hints: HintGroup[];
    suspicions: Suspecting[];
    /**
     * Every key. Empty if there are too many, in which case `ranges` counts them.
     */
    keys: KeyMark[];
    ranges: KeyCounts[];
    has_handoff: boolean;
}

/**
 * The probes that a check sends next, after a pause.
 */
export interface CheckRound {
    pause_ms: number;
    probes: NodeProbe[];
}

/**
 * The present health of a live ring, with what its latest check leaves open.
 */
export interface CheckedHealth {
    report: HealthReport;
    n: number;
    has_handoff: boolean;
    /**
     * The members on each side of a network partition.
     */
    sides: string[][];
    problem: string | null;
    is_exact: boolean;
    /**
     * The partitions whose keys are not counted, because no replica responds.
     */
    uncounted: number;
}

export type CheckedState = "up" | "down" | "unknown";

/**
 * Two runs, compared up to the same time.
 */
export interface Comparison {
    ends: [RunEnd, RunEnd];
    parted?: Divergence;
}

/**
 * A node that cannot connect to this one, because its settings or its release differ.
 */
export interface Conflict {
    id: number;
    name: string;
    reason: string;
}

/**
 * A node's replica of a key, or its hint for another node, has changed other than by a write.
 */
export interface CopyChange {
    key: string;
    at_ms: number;
    node: number;
    hint_for: number | null;
    reason: ChangeReason;
    /**
     * The node that has sent the record, or whose acknowledgement lets it be dropped.
     */
    peer: number | null;
    is_removed: boolean;
    /**
     * Whether the node is refilling a lost disk.
     */
    is_refill: boolean;
    /**
     * Present for anti-entropy.
     */
    range: RangeRepair | null;
}

export interface Counterexample {
    /**
     * The node that each request is sent to, as one sentence.
     */
    requests: string;
    faults: SearchFault[];
    /**
     * How the claim is broken.
     */
    violation: string;
    /**
     * The run as an ordinary scenario, with a guide and an `expect` of the violation.
     */
    scenario: Record<string, unknown>;
    digest: string;
}

/**
 * A network partition.
 */
export interface Cut {
    from: number[];
    to: number[];
    one_way: boolean;
}

export type Decimal = number;

export interface Departure {
    node: string;
    at: number;
}

/**
 * A member that accepts connections.
 */
export interface Dial {
    node: number;
    name: string;
    address: string;
}

export interface DifferingKey {
    key: string;
    versions: [Version[], Version[]];
}

export type DiskHealth = "well" | "full" | "failing" | "slow";

export interface Divergence {
    at_ms: number;
    /**
     * The first event of each run that the other run lacks.
     */
    only: [UniqueEvent | null, UniqueEvent | null];
}

/**
 * The work that a driver must do next.
 */
export interface Effects {
    append: Append | null;
    packets: Packet[];
    replies: Reply[];
    wakeInMs: number | null;
}

export type Entries<V> = Record<string, V>;

/**
 * The type of a log event. The JSON spellings, such as `hint-stored`, are stable.
 */
export type EventKind = "send" | "deliver" | "lost" | "timer" | "client" | "answer" | "view" | "fault" | "idle" | "expect" | "buffer-lost" | "disk-failed" | "start" | "coordinates" | "forward" | "durable" | "acknowledged" | "stand-in" | "clock-cut" | "false-dominance" | "hint-stored" | "hint-delivered" | "read-repair" | "suspect" | "trust" | "gossip" | "joined" | "left" | "moved" | "partitions" | "received" | "compared" | "hashes" | "record-sent" | "mended" | "trees-rebuilt" | "reaped" | "overloaded" | "slices" | "rests";

/**
 * A request that a search has found.
 */
export interface Example {
    op: number;
    key: string;
    started_ms: number;
    /**
     * The count after this request.
     */
    ordinal: number;
    /**
     * The count before this request, which is the ordinal of the previous example.
     */
    earlier: number;
    /**
     * Among stale reads: the ordinals of the latest few that simply returned an older version.
     */
    plain: number[];
}

export interface Expectation {
    at_ms: Decimal;
    ok: boolean;
    why: string;
}

export interface FailedCheck {
    check: string;
    why: string;
    at_ms: number;
}

export interface FailedOp {
    op: string;
    at_ms: number;
}

export type FailureReason = "too few healthy" | "overloaded" | "too many siblings" | "disk full" | "bad quorum" | "too large" | "not a member" | "no primary" | "timeout";

export interface Fault {
    kind: string;
    text: string;
    from_ms: number;
    node?: string;
    /**
     * Absent while the end is unknown.
     */
    to_ms?: number;
}

/**
 * What is new in the reports of a real ring's members.
 */
export interface FaultChange {
    /**
     * The members that have just gone down, or fallen silent.
     */
    victims: string[];
    /**
     * Whether there are victims, or the network was whole and is partitioned.
     */
    begins_fault: boolean;
    has_departure: boolean;
    /**
     * Whether a member's state, the membership or the network has changed after the start.
     */
    has_other_states: boolean;
    /**
     * Whether that is an action. A move to another window is none.
     */
    is_action: boolean;
    /**
     * Whether a network partition has begun or ended.
     */
    has_other_cut: boolean;
    /**
     * Whether an incident has begun with a recovery of its own, and new counts of outcomes.
     */
    restarts_counts: boolean;
}

/**
 * The faults that a real ring's members have reported. A time of 0 means never.
 */
export interface FaultHistory {
    /**
     * Oldest first, as are the incidents.
     */
    actions: RunAction[];
    incidents: Incident[];
    /**
     * When a node last went down, fell silent or came back, or the network last changed.
     */
    fault_ms: number;
    /**
     * Until when the reports show that no node knew of the latest join or removal.
     */
    former_members_ms: number;
    /**
     * The member that left last.
     */
    departure?: Departure;
}

/**
 * What a trace has established. A story may rule something out only with such evidence.
 */
export type Finding = { is: "no_fault" } | { is: "overlapping_visits"; writes: [number, number] } | { is: "repeated_write"; op: number; coordinators: number[] } | { is: "complete_read"; op: number };

export type FlagOrWord = boolean | string;

/**
 * Frames accepted, sent and dropped, by reason.
 */
export interface FrameCounts {
    taken: number;
    mangled: number;
    alien: number;
    for_others: number;
    overflowed: number;
    sent: number;
    too_long: number;
    unwelcome: number;
}

/**
 * Why a node is full.
 */
export type FullCause = "limit" | "low-space" | "no-space";

export interface FullNode {
    id: number;
    name: string;
    cause: FullCause;
    /**
     * The storage limit, if that is the cause.
     */
    limit_mib: number | null;
    /**
     * Whether deleting its keys would free at least half of what it stores.
     */
    deleting_helps: boolean;
}

/**
 * Identifies an exchange without a clock, by the node that began it and its heartbeat then.
 */
export interface GossipCall {
    caller: number;
    heartbeat: Heartbeat;
}

export type GossipEntry = GossipEvent | GossipFaults;

export interface GossipEvent {
    at_ms: number;
    node: number;
    kind: GossipEventKind;
    about: number;
    /**
     * The newest heartbeat of `about` that the node has afterwards.
     */
    heartbeat: Heartbeat;
    /**
     * Absent for a heartbeat that the node had before it was watched.
     */
    by?: LearnedBy;
    /**
     * The sender of the message that carried the news.
     */
    from?: number;
    /**
     * The exchange of that message, or the one that a greeting begins.
     */
    call?: GossipCall;
    /**
     * The key of a delivery.
     */
    key?: string;
    /**
     * The observer adds it, because only the caller knows a greeting from gossip.
     */
    means?: Means;
}

export type GossipEventKind = "heartbeat" | "greeting" | "delivery" | "join" | "leave" | "suspect" | "trust";

/**
 * An exchange that a node has begun, in a gossip round or as a greeting.
 */
export interface GossipExchange {
    from: number;
    to: number;
    age_ms: number;
    /**
     * By the clock of `from`. It tells an exchange from the others of one incarnation.
     */
    began_ms?: number;
    is_greeting: boolean;
}

/**
 * The faults in effect from a time on.
 */
export interface GossipFaults {
    kind: 'faults';
    at_ms: number;
    /**
     * By the node's number.
     */
    down: Record<number, Absence>;
    cuts: Cut[];
}

/**
 * What an observer asks of one real node.
 */
export interface GossipQuery {
    /**
     * The nodes whose heartbeats it is to record.
     */
    about: number[];
    incarnation: number;
    fromEvent: number;
    hasTables: boolean;
    /**
     * Without the tables: asks for the node's latest rounds of gossip that were answered.
     */
    hasExchanges: boolean;
}

/**
 * What one node has recorded. Ages are measured by its own clock, which a hold stops.
 */
export interface GossipReport {
    rules: GossipRules;
    heartbeat: Heartbeat;
    events: GossipEvent[];
    next_event: number;
    /**
     * These two are empty unless the query asks for them.
     */
    heartbeats: HeartbeatRow[];
    exchanges: GossipExchange[];
}

export interface GossipRules {
    interval_ms: number;
    /**
     * Whether an old heartbeat causes a suspicion.
     */
    judges_age: boolean;
    /**
     * Whether a phi threshold replaces `suspect_after_ms`.
     */
    is_adaptive: boolean;
    suspect_after_ms: number;
}

/**
 * The next part of the record about one node. A cause comes before its effect.
 */
export interface GossipTrace {
    entries: GossipEntry[];
    /**
     * The time up to which the record is now complete.
     */
    to_ms: number;
    /**
     * Absent until a node has reported them.
     */
    rules?: GossipRules;
    /**
     * Each change of an opinion, in a simulated run that follows a key.
     */
    opinions: NodeOpinion[];
}

/**
 * The throughput of a ring of one size.
 */
export interface Growth {
    machines: number;
    clients: number;
    ops_per_second: number;
    per_machine: number;
    mean_ms: number;
    p999_ms: number;
    /**
     * Messages and requests handled per operation.
     */
    inputs_per_op: number;
    /**
     * Mean utilisation, from 0 to 1.
     */
    busy: number;
}

/**
 * Numbered positions, evenly spaced around the circle.
 */
export interface HashSpace {
    low: number;
    high: number;
    /**
     * Where `low` is, as a fraction of the circle.
     */
    start: number;
}

/**
 * All that the page shows of a ring's health. A shop's keys do not include a visitor's own.
 */
export interface HealthReport {
    health: RingHealth;
    /**
     * The latest one, which may have ended.
     */
    recovery: RingRecovery | null;
    /**
     * The latest one within `recovery`. Only the simulator knows it.
     */
    partial_recovery?: PartialRecovery;
    hints: HintGroup[];
    suspicions: Suspecting[];
    /**
     * The newest writes that were lost with a disk or a write buffer, one for each key.
     */
    lost: LostWrite[];
    /**
     * The newest writes that the versioning has discarded.
     */
    discarded: LostWrite[];
    /**
     * Every key. Empty if there are too many, in which case `ranges` counts them.
     */
    keys: KeyMark[];
    /**
     * Equal ranges of the circle, clockwise from the top.
     */
    ranges: KeyCounts[];
    /**
     * The positions of the keys that have siblings, as fractions of the circle.
     */
    siblings: number[];
    /**
     * For `from` and `to` of the oldest network partition. Empty if there is none.
     */
    sides: SideOutcomes[];
    /**
     * Since the recovery's first incident. A read is also stale if the versioning hides that.
     */
    outcomes: Outcomes;
    stale_trend?: StaleTrend;
    /**
     * The accepted changes among `outcomes` whose node reached fewer than R or W replicas.
     * Absent unless the quorum is sloppy, and reachability was known for each change.
     */
    saved_changes?: number;
    /**
     * Present if the machines have a service time.
     */
    load?: RingLoad;
    /**
     * Present after a join or a removal, on a real ring only if its keys are listed.
     */
    rebalancing?: Rebalancing;
}

export interface HealthSample {
    requests: OutcomeCounts;
    /**
     * The most keys in the state `hinted` during the interval.
     */
    hinted: number;
    /**
     * The keys that were under-replicated or offline at the same time.
     */
    short: number;
}

/**
 * Requests and unrepaired keys over time, in consecutive intervals.
 */
export interface HealthSeries {
    from_ms: number;
    width_ms: number;
    samples: HealthSample[];
}

export type HealthStatus = "healthy" | "degraded" | "recovering" | "unknown";

/**
 * Both are zero if none is known. The number starts again in each incarnation.
 */
export interface Heartbeat {
    incarnation: number;
    number: number;
}

/**
 * A row of a node's table of heartbeats.
 */
export interface HeartbeatRow {
    node: number;
    heartbeat: Heartbeat;
    /**
     * The time since a newer heartbeat or a response arrived.
     */
    age_ms: number;
    is_suspected: boolean;
}

export interface HintCounts {
    target: number;
    delivered: number;
    waiting: number;
    /**
     * Those that were lost with their holder's disk, or readdressed to the key's new replicas.
     */
    dropped: number;
}

/**
 * The hints that one node stores for another.
 */
export interface HintGroup {
    holder: number;
    target: number;
    count: number;
}

export interface History {
    key: string;
    /**
     * How many requests the key has had so far.
     */
    total: number;
    /**
     * The index of the first of `requests` among those.
     */
    first: number;
    requests: HistoryRequest[];
    /**
     * The key's replicas, then the other nodes that stored it during `requests`.
     */
    nodes: HistoryNode[];
    /**
     * The indices of the nearest violations before and after the request in focus.
     */
    previous: number | null;
    next: number | null;
    /**
     * How many reads break each guarantee.
     */
    broken: HistoryCounts;
    /**
     * How many reads could not be checked against each guarantee.
     */
    unchecked: HistoryCounts;
    /**
     * Whether any client has a name, which the session guarantees need.
     */
    has_sessions: boolean;
    /**
     * Why the check did not reach the end of the history.
     */
    undecided: string | null;
}

/**
 * A number of reads for each guarantee.
 */
export interface HistoryCounts {
    linearizability: number;
    acknowledged_writes: number;
    read_your_writes: number;
    monotonic_reads: number;
}

/**
 * What has happened to the disk of a node since it went down.
 */
export type HistoryDisk = "intact" | "lost" | "restored";

export interface HistoryMoment {
    ms: number;
    /**
     * Orders the moments, also those that have the same time.
     */
    event: number;
}

export interface HistoryNode {
    node: number;
    /**
     * Oldest first. Before the first, the node stored nothing.
     */
    states: HistoryState[];
}

export interface HistoryRequest {
    op: string | null;
    client: string | null;
    kind: string;
    outcome: Outcome;
    start: HistoryMoment;
    end: HistoryMoment | null;
    /**
     * When the client sent a write again.
     */
    resent: HistoryMoment | null;
    /**
     * What a write carried, or a read returned. Null stands for no value.
     */
    values: (string | null)[];
    /**
     * The ids of the versions that a read returned. A write has those of its own that were read.
     */
    versions: string[];
    /**
     * The nodes whose responses formed a read's quorum.
     */
    replicas: HistoryResponse[];
    violation: HistoryViolation | null;
}

export interface HistoryResponse {
    node: number;
    /**
     * When the node read its copy.
     */
    at: HistoryMoment;
}

export interface HistoryState {
    from: HistoryMoment;
    /**
     * Null stands for a tombstone.
     */
    values: (string | null)[];
    is_hint: boolean;
    is_down: boolean;
    disk: HistoryDisk;
}

export interface HistoryViolation {
    text: string;
    /**
     * The index of a request that had written or read a newer value before this one started.
     */
    newer: number | null;
    /**
     * The guarantees that the read breaks.
     */
    linearizability: boolean;
    acknowledged_writes: boolean;
    read_your_writes: boolean;
    monotonic_reads: boolean;
}

export interface Holder {
    node: number;
    place?: number;
    kind: HolderKind;
    hint_for?: number;
    state: NodeState;
    versions: Version[];
}

export type HolderKind = "replica" | "hint";

export interface Hop {
    /**
     * The event that sent the message.
     */
    id: number;
    from: number;
    to: number;
    kind: number;
    sent_ms: number;
    ends_ms: number;
    end: HopEnd;
    /**
     * The fraction of the distance that it travelled.
     */
    part: number;
    text: string;
    for?: number;
}

export type HopEnd = "due" | "arrived" | "lost" | "held";

export interface IgnoredCommand {
    at_ms: Decimal;
    why: string;
}

/**
 * Faults, rushes, joins and removals that overlap in time.
 */
export interface Incident {
    from_ms: number;
    /**
     * Absent while one of them lasts.
     */
    to_ms?: number;
    /**
     * Its faults, joins, removals and lost disks, in the order in which they began. A node's
     * fault ends with the node's removal.
     */
    causes: RunAction[];
    rushes: Rush[];
}

export interface Invariant {
    name: string;
    class: string;
    paper: string;
    ok: boolean;
    /**
     * Absent if the run never exercised the invariant.
     */
    armed_since_ms?: Decimal;
    count?: number;
    broken?: Violation;
}

/**
 * The damage that a node has found in its journal since it started.
 */
export interface JournalDamage {
    /**
     * The offset of the latest, in bytes.
     */
    at: number;
    count: number;
    /**
     * Damage at the start loses the records in it. Later damage is repaired from memory.
     */
    was_found_at_start: boolean;
    /**
     * Whether a sound journal has replaced the damaged one.
     */
    is_repaired: boolean;
}

/**
 * The outcome of a read on a real ring.
 */
export interface JudgedRead {
    outcome: RequestOutcome;
    /**
     * The values of the due writes that it lacks.
     */
    lacks: string[];
    /**
     * Whether all of those are lost.
     */
    is_after_loss: boolean;
    /**
     * The bought items that have come back.
     */
    returned: string[];
}

/**
 * What some nodes store of a key.
 */
export interface KeyCopies {
    copies: NodeCopy[];
    /**
     * The versions that no stored version supersedes.
     */
    newest: Version[];
    /**
     * The dot of each version by its id, if the ring uses dots.
     */
    dots: Entries<string>;
    /**
     * The nodes that may store more, or less, than they have reported.
     */
    unreported: number[];
}

export interface KeyCounts {
    replicated: number;
    hinted: number;
    under_replicated: number;
    offline: number;
    lost: number;
}

export interface KeyMark {
    key: string;
    /**
     * The key's position as a fraction of the circle.
     */
    angle: number;
    state: KeyState;
}

/**
 * Some of a node's keys, in the order of the ring.
 */
export interface KeyPage {
    keys: PagedKey[];
    /**
     * Pass it for the next page. Null on the last.
     */
    cursor: string | null;
}

/**
 * Where a node places a key, and what it stores of it.
 */
export interface KeyReport {
    key: string;
    /**
     * The key's position as a fraction of the circle.
     */
    angle: number;
    partition: number;
    /**
     * The first N nodes of the preference list.
     */
    replicas: number[];
    copies: ReportedCopy[];
}

/**
 * A node has a key if it stores every acknowledged write of it, or versions that supersede
 * them.
 */
export type KeyState = "replicated" | "hinted" | "under_replicated" | "offline" | "lost";

/**
 * Everything that happened to one key during some time.
 */
export interface KeyTrace {
    key: string;
    from_ms: number;
    to_ms: number;
    /**
     * Whether it ends early, because it has reached its size limit.
     */
    is_truncated: boolean;
    versions: TracedVersion[];
    placements: TracedPlacement[];
    /**
     * In the order of time.
     */
    changes: TracedChange[];
    /**
     * The requests that began during this time.
     */
    requests: TracedRequest[];
    /**
     * The acknowledged writes that no other supersedes, at the end.
     */
    due: number[];
    findings: Finding[];
}

/**
 * Where a key belongs, and which nodes store it.
 */
export interface KeyView {
    key: string;
    /**
     * The key's MD5 hash in hex.
     */
    position: string;
    /**
     * The position as a fraction of the circle, clockwise from the top.
     */
    angle: number;
    partition: number;
    walk: Walk[];
    /**
     * The versions that remain when all the holders' records are merged.
     */
    alive: Version[];
    holders: Holder[];
    /**
     * Recent writes that `alive` supersedes, oldest first. Concurrent ones share a list.
     */
    superseded: string[][];
}

/**
 * The times are null if `count` is 0.
 */
export interface Latencies {
    count: number;
    mean_ms: number | null;
    p99_ms: number | null;
    p999_ms: number | null;
    max_ms: number | null;
}

/**
 * The latency of the requests that succeeded. Each figure is at most 1% too high.
 */
export interface LatencyPercentiles {
    median_ms: number;
    p99_ms: number;
}

/**
 * Workload latencies over time.
 */
export interface LatencySeries {
    width_ms: number;
    slices: LatencySlice[];
}

export interface LatencySlice {
    at_ms: number;
    reads: Latencies;
    writes: Latencies;
}

export type LazyEntries<V> = Record<string, V>;

export type LearnedBy = "gossip" | "old_heartbeat" | "timeout" | "probe" | "traffic" | "command";

export interface Learning {
    at_ms: number;
    node: number;
    kind: NewsKind;
    about: number;
    by: LearnedBy;
    /**
     * The teller. Only gossip has one.
     */
    from?: number;
    /**
     * Whether a greeting has begun the teller's exchange, and not a round of gossip.
     */
    is_greeting: boolean;
}

/**
 * The version graph of a key.
 */
export interface Lineage {
    /**
     * Oldest first.
     */
    made: LineageEntry[];
    /**
     * How many older versions are omitted.
     */
    earlier: number;
}

export interface LineageEntry {
    op: string;
    at_ms: number;
    outcome: Outcome;
    via: string | null;
    context: string | null;
    version: [Version];
    /**
     * The write's own identifier, such as `C:99`.
     */
    dot: string;
    /**
     * The indices in `made` of the versions that this one directly supersedes.
     */
    covers: number[];
    holders: LineageHolder[];
}

export interface LineageHolder {
    node: number;
    place: number | null;
    hint_for: number | null;
}

/**
 * What the workloads measured.
 */
export interface LoadView {
    reads: Latencies;
    writes: Latencies;
    refused: number;
    timed_out: number;
    /**
     * Requests that were never sent because too many were in flight.
     */
    dropped: number;
    ops_per_second: number;
    /**
     * How many reads returned one, two, three and more versions.
     */
    versions: number[];
    own_writes_missed: number;
    items_returned: number;
    items_lost: number;
}

export interface LogEvent {
    id: number;
    at_ms: number;
    cause: number | null;
    kind: EventKind;
    node?: number;
    peer?: number;
    op?: string;
    key?: Value;
    /**
     * How many concurrent versions an up-to-date read returned, if more than one.
     */
    siblings?: number;
    notable: boolean;
    /**
     * A caption. Its wording may change.
     */
    text: string;
}

/**
 * An acknowledged write that no longer exists.
 */
export interface LostWrite {
    /**
     * The id of its version.
     */
    id: string;
    key: string;
    /**
     * Null for a delete.
     */
    value: Value | null;
    at_ms: number;
    /**
     * Only a live ring names the client.
     */
    client?: string;
}

/**
 * How news has reached a node. `message` is any other, or one whose sender has not reported it.
 */
export type Means = "gossip" | "greeting" | "probe" | "message" | "command" | "unrecorded";

/**
 * One node of a ring, as another sees it.
 */
export interface MemberStatus {
    name: string;
    id: number;
    address: string;
    membership: Membership;
    is_up: boolean;
    /**
     * The partitions that it replicates.
     */
    partitions: number;
}

/**
 * What the members have done for a recovery. They are given by their indices.
 */
export interface MemberWork {
    /**
     * The hints that were delivered since the previous check, of those that a check had seen.
     */
    delivered: HintGroup[];
    /**
     * The records that each has received as a range's new replica, since the latest action.
     */
    transferred: number[];
}

/**
 * Whether a node belongs to its ring.
 */
export type Membership = "joining" | "member" | "leaving" | "removed";

export type MessageRole = "write" | "read" | "forward" | "hint" | "handoff" | "read_repair" | "acknowledgement" | "refusal" | "response" | "other";

export type MessageState = "flying" | "held" | "lost";

/**
 * A message that has not arrived.
 */
export interface MessageView {
    from: number;
    to: number;
    /**
     * The kind as a scenario names it.
     */
    kind: string;
    /**
     * Its position among messages of this kind on this link, from 1.
     */
    nth?: number;
    sent_ms: number;
    arrives_ms?: number;
    versions?: Version[];
    /**
     * The event that sent it.
     */
    id: number;
    is: MessageState;
    held_ms?: number;
    text?: string;
}

/**
 * A member that was started with another zone than the ring has for it.
 */
export interface MisplacedNode {
    name: string;
    zone: string;
    started_in: string;
}

export interface Move {
    /**
     * The partition's number after the change.
     */
    partition: number;
    from: string;
    to: string;
    keys: number;
    bytes: number;
}

export type NewsKind = "join" | "leave" | "failure" | "recovery";

/**
 * Which of the running nodes know one piece of news.
 */
export interface NewsSpread {
    kind: NewsKind;
    /**
     * The same thing has happened to all of these.
     */
    about: number[];
    /**
     * For each node that knows it: when and how it has learned it. Oldest first.
     */
    informed: Learning[];
    uninformed: number[];
}

export interface NodeCheck {
    name: string;
    membership: Membership;
    state: CheckedState;
    /**
     * Why the node is not `up`.
     */
    problem: string | null;
    keys: number;
    deleted_keys: number;
    /**
     * The keys of which it is a replica, and lacks a version.
     */
    lacks: number;
    /**
     * The hinted replicas that it stores for others.
     */
    hints: number;
    /**
     * The members that it suspects, or has not heard from since it started.
     */
    suspects: string[];
    has_other_view: boolean;
    is_refilling: boolean;
    is_full: boolean;
    /**
     * Its release or its settings keep it from connecting, so a restart alone does not help.
     */
    is_incompatible: boolean;
    journal_damage: JournalDamage | null;
}

export interface NodeCopy {
    node: number;
    hint_for: number | null;
    versions: Version[];
}

export interface NodeMoves {
    node: number;
    /**
     * How many keys it owns before the join.
     */
    keys: number;
    /**
     * How many of them move to the new node, and how many to another old one.
     */
    to_new: number;
    to_old: number;
}

/**
 * What one node thinks of a followed node at a time.
 */
export interface NodeOpinion {
    node: number;
    at_ms: number;
    /**
     * False until the node has reported its opinion, and the caller any exchange that changed it.
     */
    is_reported: boolean;
    /**
     * How old its news of that node is, if it has any.
     */
    age_ms: number | null;
    /**
     * The event that began its suspicion.
     */
    suspicion: GossipEvent | null;
    /**
     * The event that ended its suspicion after the failure.
     */
    trust: GossipEvent | null;
    /**
     * When it last delivered a hinted replica of the followed key to that node.
     */
    delivered_ms: number | null;
}

export interface NodeProbe {
    node: number;
    probe: string;
    /**
     * False for a removed node, which is worth asking only if there is a link to it.
     */
    is_required: boolean;
}

/**
 * The records that handoffs and transfers have moved at a node since it started.
 */
export interface NodeRepairs {
    node: number;
    /**
     * Differs for each node, and for each of its starts.
     */
    incarnation: string;
    handoff: number;
    transfer: number;
}

/**
 * The state of a running node, and its events since the observer's previous request.
 */
export interface NodeReport {
    /**
     * By the node's own clock, like the times of its events.
     */
    now_ms: number;
    membership: Membership;
    is_refilling: boolean;
    keys: number;
    deleted_keys: number;
    hints: number;
    /**
     * Client requests since the node started.
     */
    requests: number;
    suspects: number[];
    /**
     * Nodes with different wire versions do not connect.
     */
    wire_version: number;
    stranded: Stranded | null;
    view_digest: string;
    /**
     * Null if the observer has this view already.
     */
    view: ReportedView | null;
    /**
     * The keys that the observer has named, in its order.
     */
    named: KeyReport[];
    /**
     * The events and those keys, encoded for `RingObserver`.
     */
    observation: string;
    /**
     * When each event happened.
     */
    events_ms: number[];
    /**
     * The id from which to request events next time.
     */
    next_event: number;
}

export type NodeState = "up" | "crashed" | "paused" | "left";

/**
 * The simulator knows each node's state. A real node has only its failure detector.
 */
export type NodeStatus = NodeState | BelievedState;

/**
 * What a node stores and believes. A real node reports empty lists for other nodes.
 */
export interface NodeView {
    name: string;
    index: number;
    state: NodeStatus;
    /**
     * Whether a real node is describing itself.
     */
    own?: boolean;
    disk_lost: boolean;
    disk?: DiskHealth;
    /**
     * Null while the node is down.
     */
    incarnation: number | null;
    partitions: number;
    zone?: string;
    /**
     * Newest first.
     */
    history?: Change[];
    slow_factor?: number;
    queue?: number;
    /**
     * Writes that are acknowledged but not yet durable (§6.1).
     */
    buffered?: number;
    keys: StoredKey[];
    hints: StoredHint[];
    suspects: Suspicion[];
    suspected_by: string[];
    /**
     * The pending operations that this node coordinates.
     */
    coordinating: string[];
    /**
     * The suspicion level of each other node, under the phi accrual detector.
     */
    phi?: Entries<Decimal>;
    yields?: Throttle;
}

export interface Noticed {
    /**
     * The running members that suspect all members that are down or, if none is, a running one.
     */
    aware: number;
    /**
     * Zero if no member was asked during a fault.
     */
    running: number;
}

export type OpKind = "put" | "get" | "delete";

/**
 * A client's operation.
 */
export interface OpView {
    id: string;
    /**
     * The name of the client that made the request, if it has one.
     */
    client?: string;
    kind: OpKind;
    key: string;
    /**
     * Null if no node was up.
     */
    via: string | null;
    coordinator?: string;
    /**
     * The earlier operation whose context was passed.
     */
    context?: string;
    value?: string;
    started_ms: number;
    latency_ms?: number;
    outcome: Outcome;
    error?: string;
    /**
     * Whether a failed operation certainly had no effect.
     */
    definite?: boolean;
    /**
     * Set if it has failed without a word from `via`, which was down or did not respond in time.
     */
    is_unanswered?: boolean;
    /**
     * Set if a real node's response has exceeded a packet.
     */
    is_too_large?: boolean;
    need: number;
    got: number;
    answers: Answer[];
    versions: Version[];
    /**
     * The ids of the versions that a write has made, acknowledged or not: one for each of its
     * coordinators. Absent for a get, and if real nodes have not reported it.
     */
    made?: string[];
    /**
     * The read missed a write that was acknowledged before it began.
     */
    stale?: boolean;
}

export type Opinion = "up" | "suspect";

export type Outcome = "pending" | "ok" | "refused" | "timeout";

export interface OutcomeCounts {
    current: number;
    siblings: number;
    stale: number;
    missing: number;
    failed: number;
}

/**
 * The outcomes of the requests that have finished since `from_ms`.
 */
export interface Outcomes {
    from_ms: number;
    reads: OutcomeCounts;
    /**
     * Puts and deletes.
     */
    writes: WriteCounts;
    /**
     * The visits that meant to change a cart. One fails if its read or its write does.
     */
    changes: WriteCounts;
    /**
     * The stale and missing reads that lack only lost writes, so that no repair can help.
     */
    reads_after_loss: number;
    /**
     * The reads that lack a due write which the writers of their versions never saw, and which
     * some node still stores. Unlike `reads`, this judges every versioning alike.
     */
    reads_lacking_stored_write: number;
    /**
     * The items that were in a cart again after their checkout or removal.
     */
    items_returned: number;
    /**
     * The acknowledged writes that were lost with disks, or discarded by the versioning.
     */
    writes_lost: number;
    read_latency: LatencyPercentiles | null;
    write_latency: LatencyPercentiles | null;
}

/**
 * The reasons for a ring's status.
 */
export interface Outstanding {
    /**
     * The members that have crashed or are paused.
     */
    down: string[];
    /**
     * Whether some member cannot reach another.
     */
    is_partitioned: boolean;
    /**
     * How many more members it takes to have N.
     */
    missing_members: number;
    /**
     * The members that have no room for more records.
     */
    full: string[];
    /**
     * Some keys whose records a replica refuses, because they have too many siblings.
     */
    refused: string[];
    /**
     * The keys that lack a replica, or block a transfer, until hinted handoff is enabled.
     */
    need_handoff: number;
    /**
     * The keys that lack a replica until anti-entropy is enabled.
     */
    need_anti_entropy: number;
    /**
     * The running members that suspect another running member.
     */
    suspicious: number;
    /**
     * The running members whose view of the membership is out of date.
     */
    stale_views: number;
    /**
     * The partitions that are moving to other replicas.
     */
    moving: number;
}

export interface Packet {
    to: number;
    bytes: Bytes;
}

/**
 * A message of a request or a handoff, inside a packet.
 */
export interface PacketMessage {
    /**
     * The same id as in the events that it causes.
     */
    exchange: string;
    message: TracedMessage;
}

/**
 * The page's writes that no longer exist, as in a `HealthReport`.
 */
export interface PageLosses {
    lost: LostWrite[];
    discarded: LostWrite[];
}

/**
 * An acknowledged put of the page.
 */
export interface PageWrite {
    key: string;
    value: string;
    client: string | null;
    context: string;
}

export interface PagedKey {
    key: Value;
    copies: ReportedCopy[];
}

/**
 * A point in one of the paper's figures.
 */
export interface PaperPoint {
    series: string;
    at: string;
    measured: number;
    published?: number;
}

/**
 * The catching up after a restart or a reconnection, as far as the lasting faults allow it.
 */
export interface PartialRecovery {
    from_ms: number;
    /**
     * Null while hints or copies can still arrive.
     */
    to_ms: number | null;
}

/**
 * As a scenario's `config` writes it.
 */
export interface PartitioningSetting {
    strategy: number;
    tokens_per_node?: number;
    partitions?: number;
}

/**
 * The ring as one real node knows it.
 */
export interface PeerRing extends Ring {
    /**
     * This node's index. Null while it is not a member.
     */
    self: number | null;
    name: string;
}

/**
 * What a real node stores and believes.
 */
export interface PeerState {
    now_ms: number;
    name: string;
    is_member: boolean;
    keys: Entries<Version[]>;
    hints: StoredHint[];
    members: string[];
    suspects: string[];
    partitions: number;
    /**
     * How many partitions it replicates. 0 once it has left and transferred them all.
     */
    homes: number;
}

/**
 * How many keys change their first replica when one node joins (§4.2).
 */
export interface PlacementComparison {
    keys: number;
    /**
     * The run stores too few keys, so sample keys were hashed instead.
     */
    is_sample: boolean;
    /**
     * One entry for each current member, under `hash mod n` and under consistent hashing.
     */
    modulo: NodeMoves[];
    consistent: NodeMoves[];
}

/**
 * What a join or a leave would move.
 */
export interface Plan {
    /**
     * Identifies the membership view for which the plan is valid.
     */
    digest: string;
    moves: Move[];
    keys: number;
    bytes: number;
}

export type Pumped = Effects & { dials: Dial[] };

export type Quorum = "sloppy" | "strict" | "primaries";

/**
 * How many records of a range an exchange has sent to a node, which now has `keys` in it.
 */
export interface RangeRepair {
    sent: number;
    keys: number;
}

/**
 * A version with its value as bytes.
 */
export interface RawVersion {
    value: Bytes;
    metadata: Entries<string>;
    deleted: boolean;
    clock: Entries<number>;
    /**
     * As in [`Version::id`].
     */
    id: string;
}

/**
 * The replicas of keys that the latest joins and removals give to other nodes.
 */
export interface Rebalancing {
    moved: number;
    waiting: number;
    /**
     * The replicas that earlier rebalancings of the same incident have moved.
     */
    moved_earlier: number;
    /**
     * The replicas of all keys, including those that stay.
     */
    replicas: number;
    routes: ReplicaMoves[];
}

/**
 * What the coordinator knows of a write that it has just acknowledged.
 */
export interface Receipt {
    /**
     * The nodes whose acknowledgements made up the quorum. Empty if that is no longer known.
     */
    nodes: string[];
    /**
     * The latest timestamp in the write's vector clock, in milliseconds since 1970.
     */
    timestamp_ms: number;
}

/**
 * A put that all its nodes have recorded.
 */
export interface RecordedWrite {
    route: Route;
    key: string;
    value: string;
    via: number;
    need: number;
    latency_ms: number;
    /**
     * Whether the page has sent it without a client's name.
     */
    is_shoppers: boolean;
    steps: RequestStep[];
    /**
     * The nodes whose acknowledgements have counted toward W.
     */
    quorum: number[];
    /**
     * The nodes that have stored it, and whether one of them had a hint for the key before.
     */
    stored: number[];
    has_met_hint: boolean;
}

/**
 * Records have reached the node `to`.
 */
export interface RecoveryEvent {
    at_ms: number;
    work: RecoveryWork;
    from: number;
    to: number;
    /**
     * Always 1, except for a transfer.
     */
    records: number;
    /**
     * Where a transferred range starts and ends, as fractions of the circle.
     */
    range?: [number, number];
}

export interface RecoveryTrace {
    from_ms: number;
    events: RecoveryEvent[];
    /**
     * When the ring was healthy again, which ends the trace.
     */
    ended_ms: number | null;
}

export type RecoveryWork = "handoff" | "repair" | "transfer";

/**
 * A node forwarded the request, or replaced a silent replica with a fallback node.
 */
export interface Redirect {
    id: number;
    at_ms: number;
    node: number;
    to: number;
    silent: number | null;
}

/**
 * A key whose siblings together exceed the limits, and the nodes that refuse some of them.
 */
export interface RefusedKey {
    key: Bytes;
    nodes: string[];
}

/**
 * The decision about a member's removal.
 */
export interface RemovalResult {
    node: number;
    refusal: string | null;
}

/**
 * A replica has received a version by read repair, anti-entropy or a transfer.
 */
export interface Repair {
    at_ms: number;
    reason: ChangeReason;
    node: number;
    source: number | null;
    was_empty: boolean;
    /**
     * Whether it had lost its copy with its disk.
     */
    is_refill: boolean;
    exchange: string | null;
}

/**
 * A key needs repair if a replica lacks one of its writes, and no hint will bring that.
 */
export interface RepairCounts {
    waiting: number;
    /**
     * The keys that needed repair, and that a copy or a new write has completed.
     */
    done: number;
    /**
     * The keys with a replica that is down, but has all their writes.
     */
    intact: number;
    /**
     * False if more keys may need repair, because a real node could not be asked.
     */
    is_complete: boolean;
}

/**
 * The replicas that one node takes over from another.
 */
export interface ReplicaMoves {
    /**
     * Null if the keys had fewer than N replicas.
     */
    from: string | null;
    to: string;
    /**
     * How many of them have arrived.
     */
    moved: number;
}

/**
 * The response to a client's request.
 */
export interface Reply {
    request: number;
    outcome: ReplyKind;
    context?: string;
    coordinator?: string;
    versions?: RawVersion[];
    /**
     * An entity tag for `versions`, the same on every node.
     */
    tag?: string;
    reason?: FailureReason;
    error?: string;
    definite?: boolean;
    needed?: number;
    reached?: number;
}

export type ReplyKind = "put" | "got" | "failed" | "view";

/**
 * A replica, or a hinted replica.
 */
export interface ReportedCopy {
    hint_for: number | null;
    versions: ReportedVersion[];
    /**
     * How many further siblings there are.
     */
    omitted: number;
}

/**
 * A version whose value is cut to 200 bytes.
 */
export interface ReportedVersion {
    /**
     * Identifies the version on every node. `newestVersions` compares these.
     */
    stamp: string;
    version: Version;
}

/**
 * A node's members and token map.
 */
export interface ReportedView {
    ring: PeerRing;
    /**
     * A view that supersedes another has a higher revision.
     */
    revision: number;
    /**
     * The names of all nodes that have ever been members.
     */
    used_names: string[];
    settings: RingSettings;
    /**
     * Whether each node has one token, at a position that follows from its name.
     */
    has_letter_tokens: boolean;
}

/**
 * What the nodes have reported of a request's effect.
 */
export interface RequestFate {
    /**
     * The ids of the versions that a write has made. Null if that has not been reported.
     */
    made: string[] | null;
    /**
     * Whether a read lacks a write that was acknowledged before it began.
     */
    is_stale: boolean;
}

/**
 * The outcome of a finished request. A write is *due* if it was acknowledged before the read
 * began.
 */
export type RequestOutcome = "current" | "siblings" | "stale" | "missing" | "failed";

/**
 * A coordinator calls a node, or counts its acknowledgement.
 */
export interface RequestStep {
    is_acknowledgement: boolean;
    node: number;
    fallback_for: number | null;
    /**
     * Whether the node is called in place of one that has timed out or refused.
     */
    is_replacement: boolean;
}

/**
 * The keys that have regained all their replicas in a recovery, by what supplied the last.
 */
export interface Restored {
    /**
     * The replica came back with its disk.
     */
    restart: number;
    handoff: number;
    read_repair: number;
    anti_entropy: number;
    transfer: number;
    /**
     * A client wrote the key again.
     */
    write: number;
}

/**
 * An item that is in a cart again.
 */
export interface ReturnedItem {
    name: string;
    /**
     * When its checkout was acknowledged.
     */
    bought_ms: number;
}

/**
 * The settings, members and token map of a simulated or real ring.
 */
export interface Ring {
    title: string;
    seed: string;
    n: number;
    r: number;
    w: number;
    quorum: Quorum;
    /**
     * The partitioning strategy (§6.2). Simulated rings only.
     */
    strategy?: number;
    /**
     * Present if the scenario gives the tokens.
     */
    hash_space?: HashSpace;
    partitions: number;
    /**
     * Where each partition ends, as a fraction of the circle. Null if all are the same size.
     */
    ends: number[] | null;
    /**
     * The owner of each partition.
     */
    owners: (number | null)[];
    /**
     * The fewest replicas that any key has. Real rings only.
     */
    homes_min?: number;
    nodes: RingNode[];
    /**
     * Joins and leaves, newest first. Simulated rings only.
     */
    changes?: Change[];
    cuts: Cut[];
    /**
     * Links that are holding messages back. Simulated rings only.
     */
    clogs?: Cut[];
    /**
     * The mechanisms that a `switch` has turned off, by its fields. Absent if there are none.
     */
    switched_off?: ("hinted_handoff" | "read_repair" | "anti_entropy")[];
    until_ms: number;
    /**
     * The time of the script's last entry.
     */
    scenario_end_ms: number;
}

export interface RingCheck {
    status: HealthStatus;
    /**
     * Why no check was possible, or why the reports do not suffice.
     */
    problem: string | null;
    n: number;
    members: number;
    /**
     * The keys that have a value.
     */
    keys: KeyCounts;
    /**
     * The keys that have only tombstones.
     */
    deleted_keys: number;
    /**
     * The hinted replicas that were there when the check began, and when it ended.
     */
    hints: number;
    /**
     * The partitions without a replica that responded. Their keys are not counted.
     */
    offline_partitions: number;
    /**
     * False if too much differed, or the ring changed. The counts are then estimates.
     */
    is_exact: boolean;
    outstanding: Outstanding;
    /**
     * The members, and the removed nodes that still store data.
     */
    nodes: NodeCheck[];
    /**
     * Empty in a ring without zones.
     */
    zones: ZoneStatus[];
    /**
     * Whether every key would survive the loss of any one zone. Null without zones, or if the
     * replicas are spread well but the ring is not healthy, so that some may lack a write.
     */
    survives_zone_loss: boolean | null;
    /**
     * Null without zones.
     */
    zone_loss: ZoneLoss | null;
}

export interface RingHealth {
    status: HealthStatus;
    keys: KeyCounts;
    /**
     * The number of hinted replicas that members store.
     */
    hints: number;
    /**
     * The number of acknowledged writes that the versioning has discarded.
     */
    discarded: number;
    outstanding: Outstanding;
}

/**
 * Shares and rates are averages over about the last two seconds.
 */
export interface RingLoad {
    /**
     * By node: the share of the time in which its machine was working.
     */
    busy: number[];
    /**
     * Set while more than a few requests fail at nodes whose queues are slow or full.
     */
    overloaded_since_ms: number | null;
    /**
     * The share of the requests that clients asked for, as in [`SizeResult`], that was served.
     */
    served_share: number;
    /**
     * Since the traffic last changed, in the order of time.
     */
    sizes: SizeResult[];
}

export interface RingNode {
    name: string;
    index: number;
    zone: string;
    weight: number;
    /**
     * The positions of its tokens, if the scenario gives them.
     */
    tokens?: number[];
    /**
     * Where a real node accepts connections. Empty if it accepts none.
     */
    address?: string;
    /**
     * A real node's id.
     */
    id?: number;
}

/**
 * The ring's way back to health. An incident begins a new one if the last has ended.
 */
export interface RingRecovery {
    /**
     * When the ring was first found unwell.
     */
    began_ms: number;
    /**
     * When the last fault ended. Null while one lasts.
     */
    recovery_ms: number | null;
    /**
     * When the members' views last came to agree. Null if they have not differed.
     */
    agreed_ms: number | null;
    ended_ms: number | null;
    hints_delivered: number;
    /**
     * The same hints and all others, for each node that they were meant for.
     */
    hints: HintCounts[];
    /**
     * The records that have moved to a new replica after a join or a removal.
     */
    transferred: number;
    restored: Restored;
    /**
     * Whether no action explains it. It is then forgotten when it ends.
     */
    is_passing: boolean;
    /**
     * For a passing recovery: the one that has ended before it.
     */
    previous?: RingRecovery;
    /**
     * At present or, once the faults have ended, at the end of the worst of them.
     */
    noticed: Noticed;
    /**
     * The nodes that have stored hints.
     */
    hint_holders: number[];
    repairs: RepairCounts;
}

/**
 * What the nodes of a ring refuse to store, as far as one of them knows.
 */
export interface RingRefusals {
    full: FullNode[];
    keys: RefusedKey[];
    /**
     * Whether another node refuses more keys than it has reported.
     */
    has_more: boolean;
}

/**
 * What all nodes of a ring must agree on, as a scenario's `config` writes it.
 */
export interface RingSettings {
    n: number;
    r: number;
    w: number;
    versioning: string;
    quorum: string;
    read_repair: FlagOrWord;
}

/**
 * The settings and members of a ring, and the state of the node that reports them.
 */
export interface RingStatus {
    ring: string;
    n: number;
    r: number;
    w: number;
    versioning: string;
    /**
     * Sorted by name. Includes the nodes that were removed.
     */
    members: MemberStatus[];
    moving_partitions: number;
    /**
     * The nodes that moving partitions wait for: those that are down, or else the receivers.
     */
    waiting_for: string[];
    /**
     * The reporting node. The remaining fields describe it.
     */
    node: string;
    membership: Membership;
    /**
     * The stored keys that have a value.
     */
    keys: number;
    /**
     * The stored keys that have only tombstones.
     */
    deleted_keys: number;
    hints: number;
    is_refilling: boolean;
    /**
     * The smallest number of nodes that a request for any key can count on.
     */
    reachable_replicas: number;
    /**
     * Why the node cannot serve every read and write.
     */
    problem: string | null;
}

/**
 * The path of a finished request, as in [`SampledRequest`](super::outcomes::SampledRequest).
 */
export interface Route {
    op: number;
    tag: number | null;
    began_ms: number;
    is_read: boolean;
    is_failed: boolean;
    node: number;
    replicas: number[];
    fallbacks: number[];
    unreached: number[];
}

/**
 * The effect of a command other than a request. A command without an effect has none.
 */
export interface RunAction {
    kind: ActionKind;
    /**
     * Its node, or one side of the links that it affects. Empty if it affects the whole ring.
     */
    nodes: string[];
    /**
     * The other side of those links.
     */
    others: string[];
    from_ms: number;
    /**
     * Absent while the end is unknown. Equal to `from_ms` for an action without a duration.
     */
    to_ms?: number;
    /**
     * If the node was removed during its fault: when the fault stopped mattering to the ring.
     */
    removed_ms?: number;
    /**
     * Whether the user issued it. Otherwise it came with the scenario.
     */
    is_own: boolean;
    /**
     * If it begins a fault: a label, such as "E crashed".
     */
    fault?: string;
    /**
     * For a shop or a change of traffic: the shoppers' settings from then on.
     */
    shop?: ShopSettings;
}

/**
 * The newest operations of a run, and their keys.
 */
export interface RunEnd {
    ops: OpView[];
    keys: KeyView[];
}

/**
 * The settings in force, with the names and values of a scenario's `config`.
 */
export interface RunSettings {
    profile: "paper" | "production";
    n: number;
    r: number;
    w: number;
    quorum: Quorum;
    versioning: "vector-clock" | "record-clock" | "dotted" | "last-write-wins";
    clock_entries_max: number;
    coordination: "server" | "client";
    client_poll_ms: number | null;
    forward_puts: boolean;
    safe_recovery: boolean;
    failure_detection: "gossip" | "local";
    read_repair: boolean | "blocking";
    hinted_handoff: boolean;
    anti_entropy: boolean;
    gossip_interval_ms: number;
    handoff_interval_ms: number;
    anti_entropy_interval_ms: number;
    request_timeout_ms: number;
    replica_timeout_ms: number;
    suspect_after_ms: number;
    /**
     * Null if tombstones are kept for good.
     */
    reap_after_ms: number | null;
    suspect_phi: number | null;
    write_buffer: number;
    write_buffer_flush_ms: number;
    durable_replica: boolean;
    admission_control: boolean;
    admission_p99_ms: number;
    service_ms: number;
    queue_max: number;
    load_shedding: boolean;
    balance_zones: boolean;
}

/**
 * A time during which the traffic stays above the shop's usual rate, however often it changes.
 */
export interface Rush {
    from_ms: number;
    /**
     * Absent while it lasts.
     */
    to_ms?: number;
    /**
     * The highest rate, in requests a second.
     */
    peak: number;
    /**
     * The first rate of the shop that was not zero.
     */
    usual: number;
    /**
     * Whether the user began it. Otherwise it came with the scenario.
     */
    is_own: boolean;
}

/**
 * The path of a request that has just finished. Nodes are given by their index.
 */
export interface SampledRequest {
    id: string;
    is_read: boolean;
    outcome: RequestOutcome;
    /**
     * Rises from 0 to 1 while the request is in the sample.
     */
    age: number;
    /**
     * The coordinator or, if there was none, the node that the client contacted.
     */
    node: number;
    /**
     * The replicas and the fallback nodes that responded.
     */
    replicas: number[];
    fallbacks: number[];
    /**
     * The replicas that a fallback node replaced, or that a failed request did not hear from.
     */
    unreached: number[];
}

/**
 * The result of a scan: consecutive keys of the ring, or an error.
 */
export interface ScanPage {
    id: number;
    error: string | null;
    /**
     * Whether the error is that no replica of some partition responded.
     */
    lacks_replica: boolean;
    /**
     * Whether the error is that the nodes have different views of the membership.
     */
    is_rebalancing: boolean;
    records: ScanRecord[];
    /**
     * The keys that have only tombstones.
     */
    tombstones: Bytes[];
    /**
     * The key after which the next page begins.
     */
    next: Bytes | null;
    /**
     * The share of the ring up to the end of this page, from 0 to 1.
     */
    progress: number;
    /**
     * The names of the nodes that were down.
     */
    skipped: string[];
}

/**
 * A key with its siblings.
 */
export interface ScanRecord {
    key: Bytes;
    versions: RawVersion[];
}

/**
 * The result of checking a scenario's text. Ranges count UTF-16 code units.
 */
export type ScenarioCheck = ValidScenario | ScenarioError;

export interface ScenarioError {
    path: string;
    found: string;
    allowed: string;
    place: [number, number];
    /**
     * The nearest allowed value, if a number is out of range.
     */
    nearest?: string;
}

/**
 * What was searched. A verdict says nothing about runs outside these bounds.
 */
export interface SearchBounds {
    faults: string[];
    at_most: number;
    from_ms: number;
    until_ms: number;
    nodes: number;
    requests: number;
    runs_max: number;
}

/**
 * One fault of a counterexample.
 */
export interface SearchFault {
    kind: string;
    at_ms: number;
    text: string;
}

export interface SearchProgress {
    /**
     * The number of faults in the runs that are being tried.
     */
    faults: number;
    /**
     * Units of work with this number of faults.
     */
    done: number;
    total: number;
    /**
     * With any number of faults.
     */
    runs: number;
    is_finished: boolean;
    text: string;
}

export type SearchResult = { verdict: SearchVerdict; summary: string; claim: string | Record<string, unknown>; bounds: SearchBounds; complete_up_to: number | null; runs_by_faults: number[]; runs_tested: number; runs_with_failed_request: number; runs_broken: number } & (Counterexample | {});

export type SearchVerdict = "none" | "found" | "stopped" | "untested";

export interface Sentence {
    event: number;
    at_ms: number;
    text: string;
}

/**
 * The sequence diagram of one operation.
 */
export interface Sequence {
    op: OpView;
    hops: Hop[];
    notes: Redirect[];
    /**
     * The first messages are no longer in the log.
     */
    cut_short: boolean;
}

/**
 * The fields of a `shop` command.
 */
export interface ShopSettings {
    carts: number;
    requests_per_second: number;
    away?: number;
}

/**
 * The requests that arrived on one side of a network partition, and finished during it.
 */
export interface SideOutcomes {
    changes: WriteCounts;
    /**
     * As in [`Outcomes::reads_lacking_stored_write`].
     */
    stale_reads: number;
    /**
     * In a simulated run: the latest few, by their ordinals among all its stale reads.
     */
    stale_examples: number[];
    /**
     * The same for the failed changes, among all failed requests.
     */
    failed_examples: number[];
}

/**
 * The requests during a time without faults and transfers.
 */
export interface SizeResult {
    nodes: number;
    for_ms: number;
    served: number;
    /**
     * Includes the write that a shopper did not send, because the read before it had failed.
     */
    asked: number;
}

export type SkipReason = "already-listed" | "same-zone";

export interface StaleFigures {
    get_p999_ms: number;
    put_p999_ms: number;
    /**
     * The delay after which 99.9% of reads are up to date.
     */
    fresh_after_ms: number;
}

/**
 * Staleness predicted by the WARS model.
 */
export interface StaleModel extends StaleFigures {
    step_ms: number;
    /**
     * The probability of a stale read, at every quarter of a step.
     */
    stale: number[];
    published?: StaleFigures;
}

/**
 * Staleness measured in the simulator.
 */
export interface StalePlayed {
    /**
     * For each delay after a write: the number of reads, and how many were stale.
     */
    gets: [number, number][];
    get_ms: number[];
    put_ms: number[];
}

export interface StaleShare {
    /**
     * As in [`Outcomes::reads_lacking_stored_write`].
     */
    stale: number;
    /**
     * The reads that were answered.
     */
    reads: number;
}

/**
 * The stale reads in the first 20 seconds after the latest action, and in the latest 20.
 */
export interface StaleTrend {
    first: StaleShare;
    latest: StaleShare;
}

/**
 * The part of a node's status that [`RingStatus`](super::RingStatus) lacks.
 */
export interface StatusDetails {
    quorum: string;
    read_repair: FlagOrWord;
    partitioning: PartitioningSetting;
    wire_version: number;
    stranded: Stranded | null;
    /**
     * The members that are not suspected, but have not responded since this node started.
     */
    unheard: string[];
    journal_damage: JournalDamage | null;
    conflicts: Conflict[];
    /**
     * Whether the node refuses requests because of those conflicts.
     */
    is_cut_off: boolean;
    /**
     * Empty in a ring without zones.
     */
    zones: ZoneStatus[];
    /**
     * Why the ring refuses or ignores the zone that this node was started with.
     */
    zone_error: string | null;
}

/**
 * An event of a node, for the page's animation.
 */
export interface Step {
    /**
     * Orders the events of one node.
     */
    id: number;
    node: number;
    /**
     * By the page's clock.
     */
    at: number;
    /**
     * The same on all nodes for the events of one request, handoff or repair.
     */
    exchange: string | null;
    detail: StepDetail;
}

export type StepDetail = { type: "request"; op: OpKind; key: Value; value: Value | null; client: string | null; tag: number | null } | { type: "quorum"; need: number } | { type: "acknowledgement"; node: number; stands_in_for: number | null } | { type: "timeout"; node: number } | { type: "response"; outcome: Outcome; latency_ms: number; error: string | null; versions: Version[] } | { type: "send"; message: TracedMessage } | { type: "receive"; message: TracedMessage } | { type: "change"; key: Value; hint_for: number | null; reason: ChangeReason; peer: number | null } | { type: "news"; kind: NewsKind; about: number; by: LearnedBy };

export interface StoredHint {
    for: string;
    key: Value;
    versions: Version[];
}

export interface StoredKey {
    key: Value;
    versions: Version[];
}

/**
 * Partitions whose only replicas are on leaving nodes that are down.
 */
export interface Stranded {
    nodes: StrandedNode[];
    partitions: number;
}

export interface StrandedNode {
    id: number;
    name: string;
}

/**
 * A node suspects that another has failed.
 */
export interface Suspecting {
    node: number;
    whom: number;
    /**
     * True if its own requests have timed out, false if the other's heartbeat is too old.
     */
    is_timeout: boolean;
}

export interface Suspicion {
    node: string;
    why: SuspicionReason;
    since_ms: number;
}

export type SuspicionReason = "silent" | "stale heartbeat";

/**
 * The time slices that admission control leaves to background work (§6.5).
 */
export interface Throttle {
    slices: number;
    of: number;
    /**
     * Requests in the last minute.
     */
    requests: number;
    late: number;
}

/**
 * A message that asks a node to read, store or coordinate.
 */
export interface TracedCall {
    from: number;
    node: number;
    fallback_for: number | null;
    sent_ms: number;
    lost_ms: number | null;
    /**
     * When the response was counted, or when a forwarded write arrived.
     */
    answered_ms: number | null;
    /**
     * When a response without a version arrived. It may be counted later, or never.
     */
    empty_ms: number | null;
    /**
     * When the caller gave up waiting for a response.
     */
    timed_out_ms?: number;
    is_refused: boolean;
    /**
     * The node's response to a read.
     */
    versions: number[];
}

/**
 * What a node stores from now on: as its own replica, or as a hint for another node.
 */
export interface TracedChange {
    at_ms: number;
    node: number;
    hint_for: number | null;
    versions: number[];
    reason: ChangeReason;
    /**
     * The other node that took part, if there was one.
     */
    peer: number | null;
    /**
     * That node or, if it has only passed on a read's response, the replica that had the version.
     */
    source: number | null;
}

export interface TracedMessage {
    /**
     * The receiver of a sent message, or the sender of a received one.
     */
    peer: number;
    /**
     * What an animation frame draws it as.
     */
    kind: number;
    role: MessageRole;
    key: Value | null;
    hint_for: number | null;
}

export interface TracedPlacement {
    at_ms: number;
    replicas: number[];
}

export interface TracedRequest {
    /**
     * The number that its messages carry in a frame.
     */
    op: number;
    /**
     * Null for a request of a workload.
     */
    name: string | null;
    client: string | null;
    is_read: boolean;
    /**
     * The beginning of a put's value.
     */
    value: string | null;
    /**
     * The request whose context a write passes, if that is known.
     */
    context_of: number | null;
    /**
     * R or W.
     */
    need: number;
    started_ms: number;
    /**
     * The node that the client contacted. Null if none was up.
     */
    via: number | null;
    coordinator: number | null;
    forwards: TracedCall[];
    /**
     * A coordinator that reads or stores its own copy calls itself.
     */
    calls: TracedCall[];
    /**
     * The replicas that were suspected by a node that handled it. For a refusal, any nodes.
     */
    suspicions: TracedSuspicion[];
    finished_ms: number | null;
    outcome: RequestOutcome | null;
    /**
     * Why it has failed. Empty if it has not.
     */
    error: string;
    /**
     * Whether it has failed and certainly had no effect.
     */
    is_refused: boolean;
    /**
     * As in [`OpView::is_unanswered`](super::OpView::is_unanswered).
     */
    is_unanswered: boolean;
    /**
     * The queue of the node `via`, if that was slow or full when the request failed.
     */
    backlog: Backlog | null;
    /**
     * The nodes whose responses counted toward R or W.
     */
    quorum: number[];
    /**
     * What a read has returned, or a write has made.
     */
    versions: number[];
    /**
     * The due writes that a read lacks.
     */
    lacks: number[];
    /**
     * A stored version that no writer of the read's versions saw. It is a due write, or descends
     * from one, although the versioning may take it for superseded.
     */
    unseen: number | null;
    returned: ReturnedItem[];
}

export interface TracedSuspicion {
    node: number;
    whom: number;
    since_ms: number;
}

export interface TracedVersion {
    /**
     * As in [`Version::id`](super::Version::id).
     */
    id: string;
    /**
     * The beginning of its value. Null for a tombstone.
     */
    value: string | null;
    /**
     * When it was written, by its coordinator's clock.
     */
    stamp_ms: number;
    /**
     * The highest counter of each actor. It omits the gaps of a dotted clock.
     */
    clock: Entries<number>;
    /**
     * The event that made it, such as `B:3`.
     */
    dot: string;
    /**
     * It supersedes these versions, and whatever they supersede.
     */
    supersedes: number[];
}

export interface TreeLevel {
    /**
     * For each branch, a prefix of both hashes (null if empty), and whether they are equal.
     */
    hashes: [string | null, string | null, boolean][];
    /**
     * The branch that the next level expands.
     */
    open: number | null;
    equal_keys: number;
}

export interface TreeSide {
    node: number;
    keys: number;
    bytes: number;
}

/**
 * A comparison of two replicas' Merkle trees for one partition (§4.7).
 */
export interface Trees {
    partition: number;
    sides: [TreeSide, TreeSide];
    /**
     * One path from the root towards a leaf that differs.
     */
    levels: TreeLevel[];
    /**
     * How many hashes must be compared to find every differing key.
     */
    compared: number;
    differing: number;
    /**
     * The differing keys in the leaf at the end of the path.
     */
    keys: DifferingKey[];
}

/**
 * The result of one run with random faults.
 */
export interface Tried {
    seed: number;
    events: number;
    /**
     * The number of client requests.
     */
    asked: number;
    refused: number;
    unanswered: number;
    /**
     * The first request that failed.
     */
    first?: FailedOp;
    broken?: FailedCheck;
}

export interface UniqueEvent {
    at_ms: number;
    text: string;
    node: number | null;
}

export interface ValidScenario {
    /**
     * The scenario as strict JSON.
     */
    scenario: string;
    /**
     * The range of each script entry in the original text.
     */
    lines: [number, number][];
}

/**
 * Bytes: as text if they are UTF-8, otherwise in base64.
 */
export type Value = string | { base64: string };

/**
 * One version of a key: a value or a tombstone.
 */
export interface Version {
    value?: Value;
    deleted?: boolean;
    /**
     * The highest counter of each actor, for display. It omits the gaps of a dotted clock.
     */
    clock: Entries<number>;
    metadata?: Entries<string>;
    /**
     * Only under last write wins: when it was written, by its coordinator's clock.
     */
    timestamp_ms?: number;
    /**
     * Identifies the version on every node, as 16 hex digits. No merge changes it.
     */
    id: string;
}

export interface Violation {
    at_ms: Decimal;
    event: number;
    what: string;
}

/**
 * One token on the walk that builds a preference list (§4.3).
 */
export interface Walk {
    partition: number;
    node: number;
    /**
     * The node's position in the list, from 1. Absent if the token is skipped.
     */
    place?: number;
    /**
     * A caption for `skip_reason`.
     */
    skipped?: string;
    skip_reason?: SkipReason;
}

/**
 * A chain of causes, oldest first.
 */
export interface Why {
    sentences: Sentence[];
    /**
     * Earlier causes are no longer in the log.
     */
    cut_short: boolean;
}

export interface WorldHint {
    for: string;
    /**
     * Always text in a scenario.
     */
    key: string;
}

/**
 * A node. The page omits `members`, `suspects` and `phi` in large rings.
 */
export interface WorldNode {
    state: NodeState;
    keys: Entries<Version[]>;
    hints: WorldHint[];
    members?: string[];
    suspects?: string[];
    partitions: number;
    merkle_root?: string;
    queue?: number;
    phi?: Entries<Decimal>;
}

/**
 * An operation. Only simulated rings report `started_ms` and `replicas`.
 */
export interface WorldOp {
    outcome: Outcome;
    /**
     * Always text in a scenario.
     */
    key: string;
    coordinator?: string;
    started_ms?: number;
    latency_ms?: number;
    versions?: Version[];
    replicas?: WorldReplica[];
    error?: string;
    definite?: boolean;
}

export interface WorldReplica {
    node: string;
    stands_in_for?: string;
}

/**
 * What `run --json` prints and the element's `state()` returns.
 */
export interface WorldState {
    digest: string;
    now_ms: Decimal;
    events: number;
    ops: LazyEntries<WorldOp>;
    nodes: LazyEntries<WorldNode>;
    counters: Entries<number>;
    load?: LoadView;
    without_effect?: IgnoredCommand[];
    invariants: Invariant[];
    expects: Expectation[];
}

export interface WriteCounts {
    acknowledged: number;
    failed: number;
}

export type WriteFate = "stored" | "superseded" | "offline" | "missing" | "unknown";

/**
 * Why replicas did not store a write.
 */
export type WriteRefusal = { kind: "full-disks"; nodes: string[] } | { kind: "refused-key"; key: Bytes; nodes: string[] };

/**
 * What the loss of a zone depends on, besides the placement of replicas.
 */
export interface ZoneLoss {
    /**
     * Whether every key would survive the loss of any one zone, the remaining members would
     * reach each other, and none was started in another zone. Null if that is not known.
     */
    is_tolerated: boolean | null;
    relays: ZoneRelay[];
    misplaced: MisplacedNode[];
    /**
     * The running members that reach another only through a node outside the ring.
     */
    unchecked: string[];
}

/**
 * A zone without which some members of other zones cannot reach each other.
 */
export interface ZoneRelay {
    zone: string;
    nodes: string[];
    /**
     * Those of them that advertise an address. Browser tabs have none, and need a relay.
     */
    undialled: string[];
}

export interface ZoneStatus {
    name: string;
    /**
     * The names of its members, sorted.
     */
    members: string[];
    /**
     * The partitions that each of its nodes replicates, if the ring is as even as it can be.
     */
    partitions_per_node: number;
    /**
     * Whether that is over 1.5 times as many as in another zone, because it has few nodes.
     */
    is_overloaded: boolean;
    /**
     * The partitions that have no replica in another zone.
     */
    sole_partitions: number;
    /**
     * The fewest replicas that any partition has in other zones.
     */
    replicas_elsewhere: number;
    /**
     * An earlier zone whose name differs only in case, spacing or Unicode form. Concurrent
     * joins can create one.
     */
    resembles: string | null;
}
