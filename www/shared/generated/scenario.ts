// Generated from src/sim/scenario/schema.json by `npm run fix`. Do not edit.

/**
 * A named claim, or a predicate that must hold at `until_ms`.
 */
export type ClaimForm = ('fresh' | 'kept' | 'single' | 'writable') | PredicateForm;

/**
 * A whole scenario: a ring, what happens to it, and what is expected of it.
 */
export interface Scenario {
  version: 1;
  /**
   * One sentence: what the scenario shows.
   */
  title?: string | null;
  /**
   * More about it, for people who have watched the run. It changes nothing.
   */
  note?: string | null;
  /**
   * The same seed and the same script give the same run, event by event.
   */
  seed?: (string | number) | null;
  config?: ConfigForm;
  /**
   * In any order. Entries of one moment happen in the order given.
   *
   * @maxItems 100000
   */
  script?: EntryForm[];
  /**
   * The run ends at this moment, after everything that happens then.
   */
  until_ms: number;
  /**
   * What to look at, to ask and to do, step by step. It does not change the run.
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
   * Where an editor finds this JSON Schema. The simulator ignores it.
   */
  $schema?: string | null;
}
/**
 * The ring and its settings. A setting that is left out has the paper's value.
 */
export interface ConfigForm {
  nodes?: (number | NodeForm[]) | null;
  n?: number | null;
  r?: number | null;
  w?: number | null;
  partitioning?: PartitioningForm | null;
  /**
   * Which nodes' answers count toward R and W. "sloppy": the first N healthy nodes.
   * "strict": the first N nodes. "primaries": the same, and no other node keeps hints for
   * them.
   */
  quorum?: 'sloppy' | 'strict' | 'primaries' | null;
  versioning?: 'vector-clock' | 'record-clock' | 'dotted' | 'last-write-wins' | null;
  /**
   * How many entries a plain clock may have. One more, and the oldest is dropped.
   */
  clock_entries_max?: number | null;
  /**
   * Who chooses the node that a client asks: a load balancer, which picks any node, or the
   * client, which knows the ring. `via` goes before both.
   */
  coordination?: 'server' | 'client' | null;
  /**
   * How often such a client asks a node for the members and tokens; 10,000 if left out.
   */
  client_poll_ms?: number | null;
  /**
   * True: a node that keeps no copy of a key passes a put on to one that does. False: the
   * node that is asked coordinates it. If left out: true in simulated rings, false in real
   * ones.
   */
  forward_puts?: boolean | null;
  /**
   * True: a node never reuses a counter after its disk is restored from a backup, and does
   * not count toward "not found" while it refills a lost disk. Default: false in simulated
   * rings, true in real ones.
   */
  safe_recovery?: boolean | null;
  failure_detection?: 'gossip' | 'local' | null;
  read_repair?: boolean | null;
  hinted_handoff?: boolean | null;
  anti_entropy?: boolean | null;
  gossip_interval_ms?: number | null;
  handoff_interval_ms?: number | null;
  anti_entropy_interval_ms?: number | null;
  request_timeout_ms?: number | null;
  replica_timeout_ms?: number | null;
  suspect_after_ms?: number | null;
  /**
   * A tombstone is kept at least this long. It must be longer than any message travels.
   */
  reap_after_ms?: number | null;
  /**
   * Instead of `suspect_after_ms`: a node whose heartbeat is late is suspected at this phi.
   * 8 means about 18 mean intervals.
   */
  suspect_phi?: number | null;
  /**
   * So many copies and hints may wait in a node's memory after their puts were answered. A
   * crash loses them. 0: a put is answered only when it is durable.
   */
  write_buffer?: number | null;
  /**
   * The buffer is flushed after this time at the latest.
   */
  write_buffer_flush_ms?: number | null;
  /**
   * With a write buffer: one of the N nodes answers a put only when it is on its disk.
   */
  durable_replica?: boolean | null;
  /**
   * Handoff, anti-entropy and transfers wait while clients wait too long.
   */
  admission_control?: boolean | null;
  /**
   * Too long means: the 99th percentile of the last minute's answers is above this; 50 if
   * left out.
   */
  admission_p99_ms?: number | null;
  /**
   * A range in milliseconds, as [low, high].
   *
   * @minItems 2
   * @maxItems 2
   */
  disk_latency_ms?: number[] | null;
  /**
   * How long a machine works on each message and request. The others wait in its queue.
   */
  service_ms?: number | null;
  /**
   * How many messages and requests may wait for one machine. When its queue is full, a
   * message is lost and a request is refused; 10,000 if left out.
   */
  queue_max?: number | null;
  network?: NetworkForm | null;
}
export interface NodeForm {
  name: string;
  /**
   * How many tokens it gets, compared with the others: 2 means twice as many as 1.
   */
  weight?: number | null;
  zone?: string | null;
  /**
   * A seed: every node knows it from the start. If no node is a seed, the first is.
   */
  seed_node?: boolean | null;
  /**
   * False: the node is no member yet. It knows only itself and the seeds.
   */
  member?: boolean | null;
}
/**
 * How the ring is divided (§6.2). 1: random tokens, partitions between them. 2: random
 * tokens, equal partitions. 3: equal partitions, one token for each.
 */
export interface PartitioningForm {
  strategy: number;
  /**
   * For a node with weight 1. Only with strategies 1 and 2.
   */
  tokens_per_node?: number | null;
  /**
   * Only with strategies 2 and 3.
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
  leave?: NodeOnly | null;
  crash?: CrashForm | null;
  restart?: NodeOnly | null;
  backup?: NodeOnly | null;
  disk?: DiskForm | null;
  pause?: NodeOnly | null;
  resume?: NodeOnly | null;
  slow?: SlowForm | null;
  skew?: SkewForm | null;
  cut?: CutForm | null;
  clog?: ClogForm | null;
  heal?: Nothing | null;
  network?: NetworkForm | null;
  workload?: WorkloadForm | null;
  chance?: string | null;
  message?: MessageForm | null;
  expect?: PredicateForm | null;
}
/**
 * `put(key, context, object)` by a client.
 */
export interface PutForm {
  /**
   * The name of the operation; p1, p2 … if left out.
   */
  as?: string | null;
  /**
   * The client's name in captions and on the ring, such as "Ann". For display only.
   */
  client?: string | null;
  key?: string | null;
  /**
   * Instead of `key`: nodes that are all among the first N of the key's preference list.
   */
  key_for?: string[] | null;
  value:
    | string
    | {
        base64: string;
      };
  metadata?: {
    [k: string]: string;
  } | null;
  /**
   * The node that the client asks; any, by chance, if left out.
   */
  via?: string | null;
  /**
   * An earlier operation on the same key: the client gives its context back.
   */
  context?: string | null;
  /**
   * Has no effect: a put waits for W answers only.
   */
  r?: number | null;
  /**
   * W for this one operation.
   */
  w?: number | null;
  /**
   * The client repeats the request after this time, as if no answer had come.
   */
  again_ms?: number | null;
}
/**
 * `get(key)` by a client.
 */
export interface GetForm {
  /**
   * The name of the operation; g1, g2 … if left out.
   */
  as?: string | null;
  /**
   * The client's name in captions and on the ring, such as "Ann". For display only.
   */
  client?: string | null;
  key?: string | null;
  key_for?: string[] | null;
  via?: string | null;
  /**
   * R for this one operation.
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
 * Starts a network partition between two groups of nodes. `heal` ends it.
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
export interface Nothing {}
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
 * A question to the world: exactly one of these.
 */
export interface PredicateForm {
  all?: PredicateForm[] | null;
  any?: PredicateForm[] | null;
  not?: PredicateForm | null;
  outcome?: OutcomeForm | null;
  value?: ValueForm | null;
  siblings?: SiblingsForm | null;
  hints?: HintsForm | null;
  replicas?: ReplicasForm | null;
  converged?: Nothing | null;
  members?: MembersForm | null;
  suspects?: SuspectsForm | null;
  keys?: KeysForm | null;
  kept?: KeptForm | null;
  counter?: CounterForm | null;
  latency?: LatencyForm | null;
  invariants?: InvariantsForm | null;
}
export interface OutcomeForm {
  op: string | NewestForm;
  is: 'ok' | 'refused' | 'timeout';
}
/**
 * The newest operation of this kind; in a guide: since its step began.
 */
export interface NewestForm {
  last: 'put' | 'get' | 'delete';
  key?: string | null;
}
/**
 * A get returned exactly this; a put carried it.
 */
export interface ValueForm {
  op: string | NewestForm;
  equals:
    | string
    | {
        base64: string;
      };
}
/**
 * How many versions of a key live nodes hold, or how many an operation returned.
 */
export interface SiblingsForm {
  key?: string | null;
  op?: (string | NewestForm) | null;
  count: number;
}
export interface HintsForm {
  holder?: string | null;
  for?: string | null;
  count: number;
}
/**
 * Exactly these live nodes hold the key in their replica stores.
 */
export interface ReplicasForm {
  key: string;
  on: string[];
}
/**
 * Who is a member: as one node believes, or as every live node does.
 */
export interface MembersForm {
  node?: string | null;
  equals: string[];
}
export interface SuspectsForm {
  node: string;
  whom: string;
  is?: boolean | null;
}
/**
 * How many keys a node, or each live node, keeps as a replica.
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
export interface CounterForm {
  name: string;
  at_least?: number | null;
  at_most?: number | null;
  equals?: number | null;
}
/**
 * How long loads waited for their answers so far: the mean, the 99th or 99.9th percentile.
 */
export interface LatencyForm {
  of: 'reads' | 'writes';
  is: 'mean' | 'p99' | 'p999';
  at_least_ms?: number | null;
  at_most_ms?: number | null;
}
export interface InvariantsForm {
  ok: boolean;
}
export interface StepForm {
  /**
   * The text of the step, in the guide and on the wall in a lecture.
   */
  say: string;
  /**
   * The section of the paper.
   */
  paper?: string | null;
  look?: LookForm | null;
  /**
   * The page goes to this moment at once, then plays. If left out: where the last step
   * ended.
   */
  from_ms?: number | null;
  /**
   * The run begins again with these settings. They stay for the steps that follow.
   */
  with?: ConfigForm | null;
  /**
   * The step ends there at the latest.
   */
  at_ms?: number | null;
  /**
   * The step ends after the first event at which this holds.
   */
  until?: PredicateForm | null;
  ask?: AskForm | null;
  do?: TaskForm | null;
  /**
   * How many new seeds the task is given with.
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
}
/**
 * What the page shows and what is selected there. What is left out is not selected.
 */
export interface LookForm {
  view?:
    | 'ring'
    | 'sequence'
    | 'membership'
    | 'merkle'
    | 'versions'
    | 'charts'
    | 'compare'
    | 'placement'
    | 'growth'
    | null;
  node?: string | null;
  key?: string | null;
  op?: string | null;
  /**
   * Virtual milliseconds in a second on screen.
   */
  speed_ms?: number | null;
  /**
   * How far the Merkle view descends: 0 root, 1 branches, 2 leaves, 3 keys.
   */
  depth?: number | null;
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
}
export interface ChoiceForm {
  /**
   * 1 to 30 words
   */
  text: string;
  when: PredicateForm1;
}
/**
 * A question to the world: exactly one of these.
 */
export interface PredicateForm1 {
  all?: PredicateForm[] | null;
  any?: PredicateForm[] | null;
  not?: PredicateForm | null;
  outcome?: OutcomeForm | null;
  value?: ValueForm | null;
  siblings?: SiblingsForm | null;
  hints?: HintsForm | null;
  replicas?: ReplicasForm | null;
  converged?: Nothing | null;
  members?: MembersForm | null;
  suspects?: SuspectsForm | null;
  keys?: KeysForm | null;
  kept?: KeptForm | null;
  counter?: CounterForm | null;
  latency?: LatencyForm | null;
  invariants?: InvariantsForm | null;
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
export interface SearchForm {
  /**
   * What the search tries to break; "fresh" if left out.
   */
  claim?: ClaimForm | null;
  /**
   * The kinds of fault to try; crashes if left out.
   */
  faults?: ('crash' | 'wipe' | 'cut' | 'drop')[] | null;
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
