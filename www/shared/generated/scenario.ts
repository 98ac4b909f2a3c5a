// Generated from src/sim/scenario/schema.json by `npm run fix`. Do not edit.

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
   * [low, high] in milliseconds, low not above high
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
 * One-way latency, loss, duplication and damage; in a script what is left out stays as it is.
 */
export interface NetworkForm {
  /**
   * [low, high] in milliseconds, low not above high
   *
   * @minItems 2
   * @maxItems 2
   */
  latency_ms?: number[] | null;
  /**
   * How long a put takes from its coordinator to a replica, in place of `latency_ms`: parts
   * whose shares add up to 1. An empty list takes that back.
   */
  put_ms?: PartForm[] | null;
  put_answer_ms?: PartForm[] | null;
  get_ms?: PartForm[] | null;
  get_answer_ms?: PartForm[] | null;
  /**
   * What a message takes longer from one zone to another.
   */
  between_zones_ms?: number | null;
  loss?: number | null;
  duplicate?: number | null;
  /**
   * Bytes of a message are damaged, or missing: its receiver refuses it.
   */
  corrupt?: number | null;
}
/**
 * A part of a distribution: its share, and either of the two laws.
 */
export interface PartForm {
  p: number;
  pareto?: ParetoForm | null;
  exponential?: ExponentialForm | null;
}
/**
 * Longer than x with the probability (xm / x)^alpha; xm, the shortest, in milliseconds.
 */
export interface ParetoForm {
  xm: number;
  alpha: number;
}
/**
 * Longer than x with the probability e^(-lambda x): the mean is 1 / lambda milliseconds.
 */
export interface ExponentialForm {
  lambda: number;
}
/**
 * A moment and exactly one of the others. Boxed, because a script may be long.
 */
export interface EntryForm {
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
  key?: string | null;
  key_for?: string[] | null;
  via?: string | null;
  /**
   * R for this one operation.
   */
  r?: number | null;
}
/**
 * A put of a tombstone by a client.
 */
export interface DeleteForm {
  /**
   * The name of the operation; d1, d2 … if left out.
   */
  as?: string | null;
  key?: string | null;
  key_for?: string[] | null;
  via?: string | null;
  /**
   * An earlier operation on the same key: the client gives its context back.
   */
  context?: string | null;
  /**
   * W for this one operation.
   */
  w?: number | null;
  /**
   * As of a put.
   */
  again_ms?: number | null;
}
/**
 * A node joins the ring: a new one, or one that is outside it.
 */
export interface JoinForm {
  name: string;
  /**
   * The member that the administrator tells. If left out, the new node itself is told. It
   * knows only the seeds.
   */
  via?: string | null;
  /**
   * How many tokens it gets, compared with the others: 2 means twice as many as 1.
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
 * Which node.
 */
export interface NodeOnly {
  node: string;
}
export interface CrashForm {
  node: string;
  /**
   * What happens to the disk. "keep", also if left out: it has what was durable. "lose": it
   * is empty. "torn": it also has the first part of the last flush. "old": it is as it was
   * at the last backup, or empty if there was none.
   */
  disk?: 'keep' | 'lose' | 'torn' | 'old' | null;
}
export interface DiskForm {
  node: string;
  /**
   * Full: the node reads from it, and it takes no more copies. Failing: the process ends
   * with the first flush, which fails, and starts again when the disk is well.
   */
  is: 'well' | 'full' | 'failing' | 'slow';
}
export interface SlowForm {
  node: string;
  /**
   * Everything takes this many times as long; 1 is normal.
   */
  factor: number;
}
export interface SkewForm {
  node: string;
  /**
   * By how much the node's clock is moved: forward, or back if negative.
   */
  ms: number;
}
export interface CutForm {
  from: string[];
  to: string[];
  one_way?: boolean | null;
}
/**
 * Messages are held for a while. They arrive in another order than they were sent.
 */
export interface ClogForm {
  from: string[];
  to: string[];
  /**
   * Messages that are sent in this time leave only at its end.
   */
  for_ms: number;
  one_way?: boolean | null;
}
/**
 * `{}`.
 */
export interface Nothing {}
/**
 * Clients that keep asking. Clients times keys are at most 1,000,000, of all loads together.
 */
export interface WorkloadForm {
  clients: number;
  /**
   * How many keys: key-0, key-1 and so on, the same in all loads; for carts cart-0 and so
   * on.
   */
  keys: number;
  /**
   * What part of the requests are gets; 0.5 if left out.
   */
  read_fraction?: number | null;
  /**
   * What part of the other requests are deletes; 0 if left out.
   */
  delete_fraction?: number | null;
  /**
   * Requests a second from all clients together, also while others wait for their answers.
   * If left out, each client waits for its answer before its next request.
   */
  ops_per_second?: number | null;
  /**
   * How long a client that waits for its answer then pauses before its next request.
   *
   * @minItems 2
   * @maxItems 2
   */
  think_ms?: number[] | null;
  /**
   * After this time the clients make no new requests.
   */
  for_ms: number;
  /**
   * The exponent of Zipf's law: some keys get more requests than others. 0: all get the
   * same.
   */
  zipf?: number | null;
  value_bytes?: number | null;
  /**
   * The node that all clients ask; any, by chance, for each request if left out.
   */
  via?: string | null;
  /**
   * Values are lists of items. Before a client writes, it reads, merges siblings, and adds
   * or deletes one item.
   */
  cart?: boolean | null;
  /**
   * A client that wrote a key reads it at once. Reads that miss the new value are counted.
   */
  read_back?: boolean | null;
}
/**
 * One message that is on its way, and what happens to it.
 */
export interface MessageForm {
  from: string;
  to: string;
  /**
   * As the log calls it.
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
   * Which one, if there are several: 1 is the oldest; 1 if left out.
   */
  nth?: number | null;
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
}
/**
 * What the page shows and what is selected there. What is left out is not selected.
 */
export interface LookForm {
  view?: 'ring' | 'sequence' | 'membership' | 'merkle' | 'versions' | 'charts' | 'compare' | null;
  node?: string | null;
  key?: string | null;
  op?: string | null;
  /**
   * Virtual milliseconds in a second on screen.
   */
  speed_ms?: number | null;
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
}
