// Generated from src/sim/scenario/schema.json by `npm run fix`. Do not edit.

/**
 * A named claim, or a predicate that must hold at `until_ms`.
 */
export type ClaimForm = 'fresh' | 'kept' | 'single' | 'writable' | 'linearizable' | PredicateForm;

/**
 * A scenario: a ring's settings, a script of commands, and the expected results.
 */
export interface Scenario {
  /**
   * The version of the scenario format: 1.
   */
  version: 1;
  /**
   * A short title that says what the scenario shows.
   */
  title?: string | null;
  /**
   * A longer explanation. It does not affect the run.
   */
  note?: string | null;
  /**
   * The random seed. The same seed and script always produce the same run.
   */
  seed?: string | number | null;
  config?: ConfigForm;
  /**
   * Commands and expectations, in any order. Entries with the same time run in the order
   * listed.
   *
   * @maxItems 100000
   */
  script?: EntryForm[];
  /**
   * When the run ends, in virtual milliseconds. Events at exactly this time still happen.
   */
  until_ms: number;
  /**
   * A step-by-step guide with explanations, questions and tasks. It does not affect the run.
   *
   * @minItems 1
   * @maxItems 30
   */
  guide?: StepForm[] | null;
  /**
   * The question for the counterexample search. It does not change the run.
   */
  search?: SearchForm | null;
  /**
   * The location of this JSON Schema, for editors. The simulator ignores it.
   */
  $schema?: string | null;
  /**
   * Whether a reader's fault or request outside a task of the guide is a detour, which the
   * page explains and then undoes. Default: false, so that it becomes part of the run.
   */
  detours?: boolean | null;
  /**
   * The numbers to show in place of positions of `hash_space`, such as {"512": "1/8"}.
   * They do not affect the run.
   */
  position_labels?: {
    [k: string]: string;
  } | null;
  /**
   * The state of the whiteboard from which the run was saved. The simulator ignores it.
   */
  board?: BoardForm | null;
}
/**
 * The ring's settings. Omitted settings take their defaults.
 */
export interface ConfigForm {
  nodes?: number | NodeForm[] | null;
  /**
   * N, the number of replicas of each key. Default: 3.
   */
  n?: number | null;
  /**
   * R, the number of responses that a read waits for. Default: 2.
   */
  r?: number | null;
  /**
   * W, the number of acknowledgements that a write waits for. Default: 2.
   */
  w?: number | null;
  partitioning?: PartitioningForm | null;
  /**
   * The lowest and highest position of a ring with given numbers. Every node then has
   * `tokens`, and a request may give `key_at`.
   *
   * @minItems 2
   * @maxItems 2
   */
  hash_space?: number[] | null;
  /**
   * Which nodes count toward R and W. "sloppy" (default): the first N healthy nodes.
   * "strict": only the first N nodes. "primaries": like strict, and fallback nodes store no
   * hints.
   */
  quorum?: 'sloppy' | 'strict' | 'primaries' | null;
  /**
   * How versions are ordered. "vector-clock" (default): one vector clock per version, as in
   * the paper. "record-clock": one per record. "dotted": dotted version vectors.
   * "last-write-wins": timestamps.
   */
  versioning?: 'vector-clock' | 'record-clock' | 'dotted' | 'last-write-wins' | null;
  /**
   * The most entries in a vector clock. Adding another drops the oldest (§4.4). Default: 10.
   */
  clock_entries_max?: number | null;
  /**
   * Who chooses the coordinator (§6.4). "server" (default): a load balancer picks any node.
   * "client": the client picks a replica. A request's `via` overrides both.
   */
  coordination?: 'server' | 'client' | null;
  /**
   * With client coordination, how often a client refreshes its membership list. Default:
   * 10,000.
   */
  client_poll_ms?: number | null;
  /**
   * If true, a node that is not a replica of the key forwards a put to one that is. If
   * false, it coordinates the put itself. Default: true, but false in the production
   * profile and with blocking read repair.
   */
  forward_puts?: boolean | null;
  /**
   * True: a node never reuses a counter after its disk is restored from a backup, and does
   * not count toward "not found" while it refills a lost disk. Default: true only in the
   * production profile.
   */
  safe_recovery?: boolean | null;
  /**
   * "gossip" (default): heartbeats spread by gossip. "local": a node relies only on its own
   * requests, as in the paper (§4.8.3).
   */
  failure_detection?: 'gossip' | 'local' | null;
  /**
   * If true (default), a read updates the stale replicas that it finds (§5). With
   * "blocking", it replies only when they have acknowledged the update.
   */
  read_repair?: true | false | 'blocking' | null;
  /**
   * If false, hinted replicas are stored but never delivered (§4.6). Default: true.
   */
  hinted_handoff?: boolean | null;
  /**
   * If true (default), replicas compare Merkle trees and repair differences (§4.7).
   */
  anti_entropy?: boolean | null;
  /**
   * How often a node gossips. Default: 1,000.
   */
  gossip_interval_ms?: number | null;
  /**
   * How often a node tries to deliver its hints. Default: 1,000.
   */
  handoff_interval_ms?: number | null;
  /**
   * How often a node starts a Merkle tree comparison. Default: 10,000.
   */
  anti_entropy_interval_ms?: number | null;
  /**
   * The longest time that a client waits for a response. Default: 1,000.
   */
  request_timeout_ms?: number | null;
  /**
   * How long a coordinator waits for a replica before it tries a fallback node. Default:
   * 100.
   */
  replica_timeout_ms?: number | null;
  /**
   * A node is suspected when its latest heartbeat is older than this. Default: 10,000.
   */
  suspect_after_ms?: number | null;
  /**
   * The minimum age at which a tombstone is garbage-collected. It must exceed the longest
   * message delay. Default: 60,000. The production profile keeps tombstones unless this is
   * given, and real rings ignore it.
   */
  reap_after_ms?: number | null;
  /**
   * The threshold of a phi accrual failure detector, used instead of `suspect_after_ms`. 8
   * corresponds to about 18 mean heartbeat intervals of silence.
   */
  suspect_phi?: number | null;
  /**
   * How many acknowledged writes a node may hold in memory (§6.1). A crash loses them.
   * Default: 0, so a write is acknowledged only once it is on disk.
   */
  write_buffer?: number | null;
  /**
   * The longest time that a write stays in the buffer. Default: 1,000.
   */
  write_buffer_flush_ms?: number | null;
  /**
   * If true, one of the N replicas bypasses the write buffer and writes to disk before it
   * acknowledges. Default: false.
   */
  durable_replica?: boolean | null;
  /**
   * If true (default), handoff, anti-entropy and transfers slow down while client latency is
   * high (§6.5).
   */
  admission_control?: boolean | null;
  /**
   * Admission control starts when the 99th-percentile latency of the last minute exceeds
   * this. Default: 50.
   */
  admission_p99_ms?: number | null;
  /**
   * The duration of a disk flush, as [low, high] in milliseconds. Default: [0.1, 1].
   *
   * @minItems 2
   * @maxItems 2
   */
  disk_latency_ms?: number[] | null;
  /**
   * How long a machine takes to process each message or request. Others wait in its queue.
   * Default: 0.
   */
  service_ms?: number | null;
  /**
   * The length of each machine's queue. When it is full, messages are dropped and requests
   * are rejected. Default: 10,000.
   */
  queue_max?: number | null;
  network?: NetworkForm | null;
  /**
   * The rules that the nodes follow. "paper" (default): the paper's. "production": those of
   * real rings, with their defaults for `versioning`, `forward_puts` and `safe_recovery`.
   */
  profile?: 'paper' | 'production' | null;
  /**
   * Whether a machine refuses new requests while its queue stays slow, and drops work whose
   * timeout has passed. It has no effect without `service_ms`. Default: false.
   */
  load_shedding?: boolean | null;
  /**
   * Whether tokens move until the load is as even as the zones' sizes allow, as in real
   * rings. It applies to strategy 3 with equal weights. Default: false.
   */
  balance_zones?: boolean | null;
}
export interface NodeForm {
  /**
   * The name of the node.
   */
  name: string;
  /**
   * The node's relative share of the tokens: weight 2 gets twice as many as weight 1.
   * Default: 1.
   */
  weight?: number | null;
  /**
   * The node's data centre. A key's replicas are spread over as many zones as possible.
   */
  zone?: string | null;
  /**
   * Whether this is a seed node, which all nodes know from the start. Default: only the
   * first node.
   */
  seed_node?: boolean | null;
  /**
   * If false, the node starts outside the ring and knows only the seed nodes. Default: true.
   */
  member?: boolean | null;
  /**
   * The positions of the node's tokens in `hash_space`.
   *
   * @minItems 1
   * @maxItems 64
   */
  tokens?: number[] | null;
}
/**
 * How the ring is divided into partitions (§6.2).
 */
export interface PartitioningForm {
  /**
   * 1: random tokens, with one partition between each pair. 2: random tokens and equal-sized
   * partitions. 3 (default): equal-sized partitions with one token each.
   */
  strategy: number;
  /**
   * The number of tokens of a node with weight 1. Strategies 1 and 2 only. Default: 8.
   */
  tokens_per_node?: number | null;
  /**
   * The number of equal-sized partitions. Strategies 2 and 3 only.
   */
  partitions?: number | null;
}
/**
 * Network latency, loss, duplication and corruption. In a script, omitted fields keep their
 * current values.
 */
export interface NetworkForm {
  /**
   * The one-way latency of a message, as [low, high] in milliseconds. Default: [1, 10].
   *
   * @minItems 2
   * @maxItems 2
   */
  latency_ms?: number[] | null;
  /**
   * The latency distribution of a write from coordinator to replica, overriding
   * `latency_ms`. The probabilities must add up to 1. An empty list removes the override.
   */
  put_ms?: PartForm[] | null;
  /**
   * Like `put_ms`, for write acknowledgements.
   */
  put_answer_ms?: PartForm[] | null;
  /**
   * Like `put_ms`, for read requests.
   */
  get_ms?: PartForm[] | null;
  /**
   * Like `put_ms`, for read responses.
   */
  get_answer_ms?: PartForm[] | null;
  /**
   * Extra latency for messages between zones. Default: 0.
   */
  between_zones_ms?: number | null;
  /**
   * The probability that a message is lost. Default: 0.
   */
  loss?: number | null;
  /**
   * The probability that a message arrives twice. Default: 0.
   */
  duplicate?: number | null;
  /**
   * The probability that a message is corrupted, so that its receiver discards it. Default:
   * 0.
   */
  corrupt?: number | null;
}
/**
 * One component of a latency distribution. Give either `pareto` or `exponential`.
 */
export interface PartForm {
  /**
   * The probability of this component.
   */
  p: number;
  pareto?: ParetoForm | null;
  exponential?: ExponentialForm | null;
}
/**
 * A Pareto distribution: the latency exceeds x ms with probability (xm / x)^alpha.
 */
export interface ParetoForm {
  /**
   * The minimum latency, in milliseconds.
   */
  xm: number;
  /**
   * The shape: smaller values give a longer tail.
   */
  alpha: number;
}
/**
 * An exponential distribution with a mean of 1 / lambda ms.
 */
export interface ExponentialForm {
  /**
   * The rate per millisecond.
   */
  lambda: number;
}
/**
 * A script entry: `at_ms` and exactly one command or `expect`.
 */
export interface EntryForm {
  /**
   * When the entry runs, in virtual milliseconds.
   */
  at_ms: number | null;
  put?: PutForm | null;
  get?: GetForm | null;
  delete?: DeleteForm | null;
  join?: JoinForm | null;
  /**
   * Removes a node from the ring. Its partitions move to the other members.
   */
  leave?: NodeOnly | null;
  crash?: CrashForm | null;
  /**
   * Restarts a crashed node from its disk.
   */
  restart?: NodeOnly | null;
  /**
   * Backs up a node's disk, for a later `crash` with `"disk": "old"`.
   */
  backup?: NodeOnly | null;
  disk?: DiskForm | null;
  /**
   * Freezes a node. Its incoming messages queue up until `resume`.
   */
  pause?: NodeOnly | null;
  /**
   * Resumes a paused node.
   */
  resume?: NodeOnly | null;
  slow?: SlowForm | null;
  skew?: SkewForm | null;
  cut?: CutForm | null;
  clog?: ClogForm | null;
  /**
   * Ends all faults and restarts all crashed nodes. Its value is `{}`.
   */
  heal?: Nothing | null;
  network?: NetworkForm | null;
  workload?: WorkloadForm | null;
  /**
   * Reseeds the run with this word. The same word at the same time gives the same run.
   */
  chance?: string | null;
  message?: MessageForm | null;
  shop?: ShopForm | null;
  reconnect?: ReconnectForm | null;
  traffic?: TrafficForm | null;
  fill?: FillForm | null;
  reads?: ReadsForm | null;
  switch?: SwitchForm | null;
  expect?: PredicateForm | null;
}
/**
 * Writes a key: the paper's `put(key, context, object)`.
 */
export interface PutForm {
  /**
   * The operation's name, for later references. Default: p1, p2 and so on.
   */
  as?: string | null;
  /**
   * The client's name in captions and on the ring, such as "Ann". For display only.
   */
  client?: string | null;
  /**
   * The key to write.
   */
  key?: string | null;
  /**
   * Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
   * replicas.
   */
  key_for?: string[] | null;
  /**
   * Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
   */
  key_at?: number | null;
  /**
   * Text, or binary data as `{ "base64": "…" }`.
   */
  value:
    | string
    | {
        base64: string;
      };
  /**
   * Named strings that are stored with the value.
   */
  metadata?: {
    [k: string]: string;
  } | null;
  /**
   * The node that the client contacts. Default: a random node.
   */
  via?: string | null;
  /**
   * The name of an earlier operation on the same key. The write supersedes the versions that
   * it saw. Without a context, this is a blind write.
   */
  context?: string | null;
  /**
   * Ignored: a put waits only for W acknowledgements.
   */
  r?: number | null;
  /**
   * The write quorum for this operation only.
   */
  w?: number | null;
  /**
   * The client retries the request after this time, as if it had received no response.
   */
  again_ms?: number | null;
}
/**
 * Reads a key: the paper's `get(key)`.
 */
export interface GetForm {
  /**
   * The operation's name, for later references. Default: g1, g2 and so on.
   */
  as?: string | null;
  /**
   * The client's name in captions and on the ring, such as "Ann". For display only.
   */
  client?: string | null;
  /**
   * The key to read.
   */
  key?: string | null;
  /**
   * Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
   * replicas.
   */
  key_for?: string[] | null;
  /**
   * Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
   */
  key_at?: number | null;
  /**
   * The node that the client contacts. Default: a random node.
   */
  via?: string | null;
  /**
   * The read quorum for this operation only.
   */
  r?: number | null;
}
/**
 * Deletes a key by writing a tombstone.
 */
export interface DeleteForm {
  /**
   * The operation's name, for later references. Default: d1, d2 and so on.
   */
  as?: string | null;
  /**
   * The client's name in captions and on the ring, such as "Ann". For display only.
   */
  client?: string | null;
  /**
   * The key to delete.
   */
  key?: string | null;
  /**
   * Instead of `key`: a list of nodes. The simulator picks a key that has all of them as
   * replicas.
   */
  key_for?: string[] | null;
  /**
   * Instead of `key`: a position in `hash_space`. The simulator picks a key that is there.
   */
  key_at?: number | null;
  /**
   * The node that the client contacts. Default: a random node.
   */
  via?: string | null;
  /**
   * The name of an earlier operation on the same key. The delete supersedes the versions
   * that it saw.
   */
  context?: string | null;
  /**
   * The write quorum for this operation only.
   */
  w?: number | null;
  /**
   * The client retries the request after this time, as if it had received no response.
   */
  again_ms?: number | null;
}
/**
 * Adds a node to the ring: a new node, or an existing one that is not a member.
 */
export interface JoinForm {
  /**
   * The name of the node.
   */
  name: string;
  /**
   * The member that records the join. Default: the new node itself, which knows only the
   * seed nodes.
   */
  via?: string | null;
  /**
   * The node's relative share of the tokens: weight 2 gets twice as many as weight 1.
   * Default: 1.
   */
  weight?: number | null;
  /**
   * The data centre of a new node.
   */
  zone?: string | null;
  /**
   * Whether the new node is a seed for nodes that start after it.
   */
  seed_node?: boolean | null;
  /**
   * The positions of a new node's tokens in `hash_space`. Default: the middle of the widest
   * range.
   *
   * @minItems 1
   * @maxItems 64
   */
  tokens?: number[] | null;
}
/**
 * A command that applies to one node.
 */
export interface NodeOnly {
  /**
   * The name of the node.
   */
  node: string;
}
/**
 * Crashes a node, which loses everything in its memory.
 */
export interface CrashForm {
  /**
   * The name of the node.
   */
  node: string;
  /**
   * What happens to the disk. "keep" (default): flushed data survives. "lose": the disk is
   * wiped. "torn": part of the last flush survives too. "old": the disk is restored from its
   * last backup, or wiped if there is none.
   */
  disk?: 'keep' | 'lose' | 'torn' | 'old' | null;
}
/**
 * Changes the health of a node's disk.
 */
export interface DiskForm {
  /**
   * The name of the node.
   */
  node: string;
  /**
   * The disk's new state. "well": healthy. "slow": flushes take longer. "full": the node
   * serves reads but rejects writes. "failing": the node stops at its next flush, and
   * restarts when the disk is well.
   */
  is: 'well' | 'full' | 'failing' | 'slow';
  /**
   * If true, a full disk rejects deletes too. Default: false.
   */
  read_only?: boolean | null;
  /**
   * If true, all nodes learn that the disk is full, as real nodes do. Default: false.
   */
  reported?: boolean | null;
}
/**
 * Slows a node down.
 */
export interface SlowForm {
  /**
   * The name of the node.
   */
  node: string;
  /**
   * The slowdown: 2 means that everything takes twice as long, and 1 is normal speed.
   */
  factor: number;
}
/**
 * Skews a node's wall clock. Its timers are not affected.
 */
export interface SkewForm {
  /**
   * The name of the node.
   */
  node: string;
  /**
   * How far the wall clock jumps: forward if positive, back if negative.
   */
  ms: number;
}
/**
 * Starts a network partition between two groups of nodes. `reconnect` or `heal` ends it.
 */
export interface CutForm {
  /**
   * The nodes on one side.
   */
  from: string[];
  /**
   * The nodes on the other side.
   */
  to: string[];
  /**
   * If true, only messages from `from` to `to` are affected. Default: false.
   */
  one_way?: boolean | null;
}
/**
 * Holds up the messages between two groups of nodes. They then arrive out of order.
 */
export interface ClogForm {
  /**
   * The nodes on one side.
   */
  from: string[];
  /**
   * The nodes on the other side.
   */
  to: string[];
  /**
   * How long the link is clogged. Messages sent during this time are released at its end.
   */
  for_ms: number;
  /**
   * If true, only messages from `from` to `to` are affected. Default: false.
   */
  one_way?: boolean | null;
}
/**
 * `{}`.
 */
export interface Nothing {
  [k: string]: never;
}
/**
 * Starts clients that send requests continuously. Clients × keys, summed over all workloads,
 * must not exceed 1,000,000.
 */
export interface WorkloadForm {
  /**
   * The number of clients.
   */
  clients: number;
  /**
   * The number of keys. All workloads share the names key-0, key-1 and so on (cart-0 and so
   * on with `cart`).
   */
  keys: number;
  /**
   * The fraction of requests that are reads. Default: 0.5.
   */
  read_fraction?: number | null;
  /**
   * The fraction of writes that are deletes. Default: 0.
   */
  delete_fraction?: number | null;
  /**
   * The total request rate, regardless of pending responses. If omitted, each client waits
   * for a response before it sends its next request.
   */
  ops_per_second?: number | null;
  /**
   * The range of a client's pause between a response and its next request.
   *
   * @minItems 2
   * @maxItems 2
   */
  think_ms?: number[] | null;
  /**
   * How long the clients keep sending requests.
   */
  for_ms: number;
  /**
   * The exponent of a Zipf distribution of key popularity. Default: 0, which is uniform.
   */
  zipf?: number | null;
  /**
   * The size of each value. Default: 16.
   */
  value_bytes?: number | null;
  /**
   * The node that all clients contact. Default: a random node for each request.
   */
  via?: string | null;
  /**
   * If true, values are shopping carts: a client reads one, merges its siblings, adds or
   * removes an item, and writes it back.
   */
  cart?: boolean | null;
  /**
   * If true, a client reads each key right after writing it. Reads that miss the write are
   * counted.
   */
  read_back?: boolean | null;
}
/**
 * Drops, holds, delivers or duplicates one message that is in flight.
 */
export interface MessageForm {
  /**
   * The sender.
   */
  from: string;
  /**
   * The receiver.
   */
  to: string;
  /**
   * The type of the message.
   */
  kind:
    | 'put'
    | 'put-accepted'
    | 'put-refused'
    | 'get'
    | 'get-found'
    | 'get-nothing'
    | 'read-repair'
    | 'hint'
    | 'handoff'
    | 'handoff-answer'
    | 'gossip-digest'
    | 'gossip-news'
    | 'probe'
    | 'probe-answer'
    | 'compare'
    | 'forward'
    | 'forward-answer'
    | 'read-repair-answer'
    | 'view'
    | 'join'
    | 'not-home'
    | 'offer'
    | 'offer-answer'
    | 'transfer'
    | 'transfer-answer'
    | 'compare-answer'
    | 'keys'
    | 'keys-answer'
    | 'mend'
    | 'mend-answer'
    | 'bury'
    | 'bury-answer';
  /**
   * Which message, if several match: 1 is the oldest. Default: 1.
   */
  nth?: number | null;
  /**
   * What to do with the message.
   */
  do: 'drop' | 'hold' | 'deliver' | 'duplicate';
}
/**
 * Starts shoppers, who put an item into every cart, and then read carts, add items and check
 * out until the run ends. They replace any shoppers that were started before.
 */
export interface ShopForm {
  /**
   * The number of carts. Their keys are cart-0, cart-1 and so on.
   */
  carts: number;
  /**
   * The mean rate of reads and writes together. 0 stops the shoppers.
   */
  requests_per_second: number;
  /**
   * Gives each cart a home zone. This share of its visits comes through another zone, as from
   * a second device. If omitted, each request goes to a random node.
   */
  away?: number | null;
  /**
   * Fills the carts at once: machines need no service time until every cart has an item.
   */
  prefill?: boolean | null;
}
/**
 * Ends network partitions, and no other fault. `{}` ends all of them.
 */
export interface ReconnectForm {
  /**
   * Ends only the cuts of which exactly these nodes were one side. A link that another cut
   * covers stays cut.
   */
  nodes?: string[] | null;
  /**
   * If true, the first 100 nodes of each side greet those of the other at once, as real
   * nodes do over a new link. Default: false.
   */
  greet?: boolean | null;
}
/**
 * Changes the rate of the latest `shop`. Its carts and shoppers stay the same.
 */
export interface TrafficForm {
  /**
   * The mean rate of reads and writes together, if no read fails. 0 stops the shoppers.
   */
  requests_per_second: number;
}
/**
 * Writes the keys `cart:FROM` to `cart:TO` once each, one every 4 ms, through random nodes.
 */
export interface FillForm {
  /**
   * The number of the first key.
   */
  from: number;
  /**
   * The number of the last key. One command writes up to 10,000 keys.
   */
  to: number;
}
/**
 * Reads the keys `cart:FROM` to `cart:TO` in turn, through random nodes. It ends any earlier
 * `reads`.
 */
export interface ReadsForm {
  /**
   * The number of the first key.
   */
  from: number;
  /**
   * The number of the last key. One command reads up to 10,000 keys.
   */
  to: number;
  /**
   * The number of reads.
   */
  requests: number;
  /**
   * The time over which the reads are spread evenly.
   */
  for_ms: number;
  /**
   * A key that gets every second read. It may be any key.
   */
  hot?: string | null;
}
/**
 * Switches repair mechanisms off or on, also for nodes that restart or join later. It is no
 * fault, so `heal` leaves it alone. It cannot enable what `config` disables.
 */
export interface SwitchForm {
  /**
   * While it is off, fallback nodes keep their hints. Switching it on starts it now.
   */
  hinted_handoff?: boolean | null;
  /**
   * Whether a coordinator updates stale replicas after its reply.
   */
  read_repair?: boolean | null;
  /**
   * Refills go on while it is off. Switching it on makes each node compare with all its peers.
   */
  anti_entropy?: boolean | null;
}
/**
 * A condition on the state of the run. Give exactly one field.
 */
export interface PredicateForm {
  /**
   * True if all of these conditions hold.
   */
  all?: PredicateForm[] | null;
  /**
   * True if at least one of these conditions holds.
   */
  any?: PredicateForm[] | null;
  /**
   * True if this condition does not hold.
   */
  not?: PredicateForm | null;
  outcome?: OutcomeForm | null;
  value?: ValueForm | null;
  siblings?: SiblingsForm | null;
  hints?: HintsForm | null;
  replicas?: ReplicasForm | null;
  /**
   * True if all replicas and membership views agree, and no hints remain.
   */
  converged?: Nothing | null;
  members?: MembersForm | null;
  suspects?: SuspectsForm | null;
  keys?: KeysForm | null;
  kept?: KeptForm | null;
  linearizable?: LinearizableForm | null;
  counter?: CounterForm | null;
  latency?: LatencyForm | null;
  invariants?: InvariantsForm | null;
  /**
   * The ring's status. "degraded": a member is down or cut off, or no enabled mechanism will
   * repair what is outstanding. "recovering": views differ, or hints, transfers or repairs
   * are outstanding. "healthy": nothing is.
   */
  status?: 'healthy' | 'degraded' | 'recovering' | null;
}
/**
 * True if an operation ended with this outcome.
 */
export interface OutcomeForm {
  /**
   * The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
   */
  op: string | NewestForm;
  is: 'ok' | 'refused' | 'timeout';
}
/**
 * The latest operation of this kind. In a guide, only operations since the step began count.
 */
export interface NewestForm {
  last: 'put' | 'get' | 'delete';
  key?: string | null;
}
/**
 * True if a get returned exactly this value, or a put wrote it.
 */
export interface ValueForm {
  /**
   * The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
   */
  op: string | NewestForm;
  equals:
    | string
    | {
        base64: string;
      };
}
/**
 * The number of versions of a key on live nodes, or in an operation's result.
 */
export interface SiblingsForm {
  key?: string | null;
  /**
   * The name of an operation, or `{ "last": "put" }` for the latest one of a kind.
   */
  op?: string | NewestForm | null;
  count: number;
}
/**
 * The number of hinted replicas.
 */
export interface HintsForm {
  /**
   * Count only hints stored on this node.
   */
  holder?: string | null;
  /**
   * Count only hints intended for this node.
   */
  for?: string | null;
  count: number;
}
/**
 * True if exactly these live nodes store a replica of the key.
 */
export interface ReplicasForm {
  key: string;
  on: string[];
}
/**
 * The membership list of one node, or of every live node.
 */
export interface MembersForm {
  node?: string | null;
  equals: string[];
}
/**
 * Whether `node` suspects that `whom` has failed.
 */
export interface SuspectsForm {
  node: string;
  whom: string;
  is?: boolean | null;
}
/**
 * Bounds on the number of keys that one node, or each live node, stores.
 */
export interface KeysForm {
  node?: string | null;
  at_least?: number | null;
  at_most?: number | null;
}
/**
 * Every acknowledged write, or a version that supersedes it, is on a disk or in a write
 * buffer. Hinted replicas and the disks of crashed nodes count.
 */
export interface KeptForm {
  /**
   * Every key if left out.
   */
  key?: string | null;
}
/**
 * Whether the requests for a key so far could have been served by a single copy of it. If the
 * check exceeds its bounds, the condition fails, and so does its negation.
 */
export interface LinearizableForm {
  key: string;
  /**
   * Default: true.
   */
  is?: boolean | null;
}
/**
 * Bounds on one of the run's counters, such as `read_repairs`.
 */
export interface CounterForm {
  name: string;
  at_least?: number | null;
  at_most?: number | null;
  equals?: number | null;
}
/**
 * Bounds on the latency of workload requests so far.
 */
export interface LatencyForm {
  of: 'reads' | 'writes';
  is: 'mean' | 'p99' | 'p999';
  at_least_ms?: number | null;
  at_most_ms?: number | null;
}
/**
 * Whether all invariants have held so far.
 */
export interface InvariantsForm {
  ok: boolean;
}
export interface StepForm {
  /**
   * The text of the step, in the guide and on the presenter screen.
   */
  say: string;
  /**
   * The section of the paper.
   */
  paper?: string | null;
  look?: LookForm | null;
  /**
   * The step jumps to this time before it runs. Default: where the previous step ended.
   */
  from_ms?: number | null;
  /**
   * Restarts the run with these settings, which also apply to later steps.
   */
  with?: ConfigForm | null;
  /**
   * The latest time at which the step ends.
   */
  at_ms?: number | null;
  /**
   * The step ends after the first event at which this holds.
   */
  until?: PredicateForm | null;
  ask?: AskForm | null;
  do?: TaskForm | null;
  /**
   * How many times the task can be repeated with a new seed.
   */
  try_again?: number | null;
  quiz?: QuizForm | null;
  /**
   * The main points of the lesson, one per line.
   *
   * @minItems 2
   * @maxItems 5
   */
  recap?: string[] | null;
  table?: TableForm | null;
  /**
   * What a reader can try here. A presentation omits it.
   */
  prompt?: string | null;
  /**
   * Screens that come before `say`, while the run waits at the step's start.
   *
   * @minItems 1
   * @maxItems 8
   */
  before?: ScreenForm[] | null;
  /**
   * Screens that follow once the step has ended.
   *
   * @minItems 1
   * @maxItems 8
   */
  after?: ScreenForm[] | null;
}
/**
 * The view to show, and the node, key or operation to select in it.
 */
export interface LookForm {
  view?:
    | 'ring'
    | 'sequence'
    | 'membership'
    | 'merkle'
    | 'tree'
    | 'versions'
    | 'charts'
    | 'compare'
    | 'placement'
    | 'growth'
    | 'history'
    | 'hashing'
    | 'overlap'
    | 'clocks'
    | 'tail'
    | 'gossip'
    | 'detector'
    | 'difference'
    | null;
  node?: string | null;
  key?: string | null;
  op?: string | null;
  /**
   * The playback speed, in virtual milliseconds per second.
   */
  speed_ms?: number | null;
  /**
   * The stage of a figure, or how far the Merkle view descends: 0 root to 3 keys.
   */
  depth?: number | null;
  /**
   * Compares the vector clocks of the key's latest writes, column by column.
   */
  clocks?: boolean | null;
}
/**
 * A prediction, before the run shows what happens.
 */
export interface AskForm {
  /**
   * 1 to 30 words
   */
  question: string;
  /**
   * @minItems 2
   * @maxItems 4
   */
  choices: ChoiceForm[];
  /**
   * 1 to 30 words
   */
  right: string;
  /**
   * 1 to 30 words
   */
  wrong: string;
  /**
   * What the stage shows while the question is open. Default: the step's own `look`.
   */
  look?: LookForm | null;
}
export interface ChoiceForm {
  /**
   * 1 to 30 words
   */
  text: string;
  /**
   * At the end of the step this holds for exactly one of the choices.
   */
  when: PredicateForm;
  /**
   * Why this choice is wrong. A reader who chose it sees this before `wrong`.
   */
  why?: string | null;
}
export interface TaskForm {
  /**
   * 1 to 30 words
   */
  task: string;
  /**
   * 1 to 30 words
   */
  hint: string;
  /**
   * Script entries that solve the task. "Show me" runs them.
   *
   * @minItems 1
   * @maxItems 50
   */
  solution?: EntryForm[] | null;
  /**
   * The parts of the task, shown as a checklist.
   *
   * @minItems 1
   * @maxItems 6
   */
  progress?: ProgressForm[] | null;
  /**
   * After an attempt that did not solve the task, the first entry that holds is shown.
   *
   * @minItems 1
   * @maxItems 4
   */
  feedback?: FeedbackForm[] | null;
  /**
   * Sentences with the controls that the task needs. They replace the request form.
   *
   * @minItems 0
   * @maxItems 4
   */
  controls?: ControlForm[] | null;
  /**
   * What the solved task has shown.
   */
  done?: string | null;
}
export interface ProgressForm {
  /**
   * 1 to 30 words
   */
  text: string;
  when: PredicateForm;
}
export interface FeedbackForm {
  when: PredicateForm;
  /**
   * 1 to 40 words
   */
  say: string;
}
/**
 * One command as a sentence. A `{field}` in it becomes a control for the reader's choice.
 */
export interface ControlForm {
  action: 'put' | 'get' | 'join' | 'cut' | 'pause' | 'delete';
  /**
   * 1 to 30 words
   */
  say: string;
  /**
   * The client that sends a request, or the node that joins.
   */
  name?: string | null;
  /**
   * The choices for `{key}`. Default: the key of the step's `look`.
   *
   * @minItems 1
   * @maxItems 8
   */
  keys?: string[] | null;
  /**
   * The choices for `{value}`; a put needs at least one.
   *
   * @minItems 1
   * @maxItems 8
   */
  values?: string[] | null;
  /**
   * The choices for `{via}`. Default: all nodes.
   *
   * @minItems 1
   * @maxItems 12
   */
  via?: string[] | null;
}
/**
 * An exam-style question, whose answer does not depend on the run.
 */
export interface QuizForm {
  /**
   * 1 to 60 words
   */
  question: string;
  /**
   * @minItems 2
   * @maxItems 4
   */
  choices: QuizChoiceForm[];
}
export interface QuizChoiceForm {
  /**
   * 1 to 30 words
   */
  text: string;
  /**
   * Why this choice is right or wrong.
   */
  why: string;
  /**
   * True for exactly one of the choices.
   */
  right?: boolean | null;
}
/**
 * A table that is shown in place of the view.
 */
export interface TableForm {
  /**
   * @minItems 1
   * @maxItems 4
   *
   * Items: 1 to 30 words
   */
  columns: string[];
  /**
   * @minItems 1
   * @maxItems 8
   */
  rows: RowForm[];
}
export interface RowForm {
  /**
   * One for each column.
   *
   * @minItems 1
   * @maxItems 4
   *
   * Items: 1 to 30 words
   */
  cells: string[];
  /**
   * The number of a built-in lesson to link to.
   */
  lesson?: number | null;
}
/**
 * A further text of a step, with a picture of its own or that of its step.
 */
export interface ScreenForm {
  /**
   * 1 to 40 words
   */
  say: string;
  /**
   * What a reader can try here. A presentation omits it.
   */
  prompt?: string | null;
  /**
   * The section of the paper.
   */
  paper?: string | null;
  /**
   * Replaces the step's `look` on this screen.
   */
  look?: LookForm | null;
  table?: TableForm | null;
}
export interface SearchForm {
  /**
   * What the search tries to break; "fresh" if left out.
   */
  claim?: ClaimForm | null;
  /**
   * The kinds of fault to try; crashes if left out.
   */
  faults?: ('crash' | 'wipe' | 'cut' | 'drop' | 'delay')[] | null;
  /**
   * The most faults in one run; 2 if left out.
   */
  at_most?: number | null;
  /**
   * Faults start at this time; 1 ms before the first request if left out.
   */
  from_ms?: number | null;
  puzzle?: PuzzleForm | null;
}
/**
 * The texts with which the page presents the question as a puzzle.
 */
export interface PuzzleForm {
  goal: string;
  hint: string;
  /**
   * Shown once the puzzle is solved.
   */
  explanation: string;
  /**
   * Which setting defends the ring, and what it costs.
   */
  defence?: string | null;
}
export interface BoardForm {
  /**
   * The moment at which the board opens.
   */
  at_ms: number;
  /**
   * The R of the next read, if it is not the ring's.
   */
  r?: number | null;
  /**
   * The W of the next write, if it is not the ring's.
   */
  w?: number | null;
  /**
   * The selected key.
   */
  key?: string | null;
  cards?: CardForm[] | null;
  /**
   * The entries of the script at which a step of Undo begins, counted from 0. By default,
   * each entry is one.
   */
  gestures?: number[] | null;
}
/**
 * The fields of one client's card.
 */
export interface CardForm {
  client: string;
  key: string;
  value: string;
  /**
   * Empty for the card's usual node.
   */
  via: string;
}
