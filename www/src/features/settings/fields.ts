/**
 * The fields of the settings form. The scenario schema supplies their names, types, choices and
 * bounds; a row here adds the label and says when the field applies.
 */

import { $defs } from '../../../../src/sim/scenario/schema.json';
import { withDefaults } from '../../state/settings';
import { typedNumber } from '../../state/typed-number';

const CONFIG = $defs.ConfigForm.properties;
const SETTINGS = { ...CONFIG, away: $defs.ShopForm.properties.away };
const PARTITIONING = $defs.PartitioningForm.properties;

/** A setting's place in a scenario's `config`. `detector` exists only in the form, and `away` in the script. */
export type Path =
  keyof typeof CONFIG | `partitioning.${keyof typeof PARTITIONING}` | 'detector' | 'away';
/** The form's values as typed. An empty value stands for the engine's default. */
export type Draft = Partial<Record<Path, string>>;

interface Row {
  help?: string;
  /** A field that does not apply is hidden and left out of the scenario. */
  when?: (draft: Draft) => boolean;
  /** The value to show if the scenario has none. */
  preset?: string;
  /** Scenario units per form unit: 1000 shows milliseconds as seconds. */
  scale?: number;
  /** The labels of its choices, by value. */
  labels?: Record<string, string>;
}

interface Schema {
  type?: string | string[];
  enum?: (string | boolean | null)[];
  minimum?: number;
  maximum?: number;
  anyOf?: Schema[];
}

export type Field = ReturnType<typeof field>;

function field(path: Path, label: string, row: Row = {}) {
  const { scale = 1, labels = {}, when = () => true } = row;
  const [name = '', inner] = path.split('.');
  let schema = ((inner ? PARTITIONING : SETTINGS) as Record<string, Schema>)[inner ?? name] ?? {};
  while (schema.anyOf?.[0]) schema = schema.anyOf[0];
  const { type, minimum = 0, maximum } = schema;
  const values = schema.enum?.filter((value) => value !== null).map(String) ?? Object.keys(labels);
  const choices = values.map((value) => ({ value, label: labels[value] ?? value }));
  const bounds = maximum === undefined ? '' : `${minimum / scale} to ${maximum / scale}`;
  const isFlag = type?.includes('boolean');
  // A choice or a flag cannot be left empty.
  const usual = isFlag || choices.length > 0 ? withDefaults()[path]?.toString() : undefined;
  return {
    preset: usual,
    ...row,
    path,
    label,
    scale,
    when,
    choices,
    bounds,
    isFlag,
    maximum: maximum ?? Infinity,
  };
}

const is =
  (path: Path, ...values: string[]) =>
  (draft: Draft) =>
    values.includes(draft[path] ?? '');
const isBuffered = (draft: Draft) => typedNumber(draft.write_buffer?.trim() || '0') !== 0;
const hasCapacity = (draft: Draft) => typedNumber(draft.service_ms?.trim() || '0') !== 0;
const hasRandomTokens = (draft: Draft) => draft.hash_space === undefined;
const STRATEGY = 'partitioning.strategy';

/** The fields by the legend of their group, in the form's order. */
export const GROUPS: Record<string, Field[]> = {
  Quorum: [
    field('quorum', 'quorum type', {
      labels: {
        sloppy: 'sloppy: first N healthy nodes',
        strict: 'strict: only primary replicas count',
        primaries: 'primaries: no fallback nodes',
      },
    }),
  ],
  Versions: [
    field('versioning', 'versioning', {
      labels: {
        'vector-clock': 'a vector clock per version (the paper)',
        'record-clock': 'a vector clock per record',
        dotted: 'dotted version vectors',
        'last-write-wins': 'last write wins',
      },
    }),
    field('clock_entries_max', 'max clock entries', {
      when: is('versioning', 'vector-clock', 'record-clock'),
    }),
  ],
  'Failure detection': [
    field('detector', 'detector', {
      labels: {
        stale: 'gossip: heartbeat timeout',
        phi: 'gossip: phi accrual',
        local: 'local: request timeouts only',
      },
    }),
    field('suspect_after_ms', 'timeout, s', { scale: 1000, when: is('detector', 'stale') }),
    field('suspect_phi', 'phi threshold', { when: is('detector', 'phi') }),
  ],
  'Nodes and quorum': [
    field('nodes', 'nodes', { when: (draft) => draft.hash_space !== 'given' }),
    field('n', 'N', { help: 'replicas of each key' }),
    field('r', 'R', { help: 'replies that a read waits for' }),
    field('w', 'W', { help: 'acknowledgements that a write waits for' }),
  ],
  Shoppers: [
    field('away', 'away, 0 to 1', {
      help: 'the share of visits that come through another data centre',
      when: (draft) => draft.away !== undefined,
    }),
  ],
  Rules: [
    field('profile', 'profile', {
      labels: { paper: 'paper: as published', production: 'production: as on real nodes' },
    }),
  ],
  Clients: [
    field('coordination', 'routing', {
      labels: { server: 'server: any node that is up', client: 'client: straight to a replica' },
    }),
    field('client_poll_ms', 'poll every, s', {
      help: 'how often clients refresh the membership',
      scale: 1000,
      when: is('coordination', 'client'),
    }),
  ],
  Partitioning: [
    field(STRATEGY, 'strategy', {
      when: hasRandomTokens,
      preset: '3',
      labels: {
        '1': '1: tokens bound the partitions',
        '2': '2: tokens, equal partitions',
        '3': '3: equal partitions as tokens',
      },
    }),
    field('partitioning.tokens_per_node', 'tokens per node', { when: is(STRATEGY, '1', '2') }),
    field('partitioning.partitions', 'partitions', { when: is(STRATEGY, '2', '3') }),
  ],
  Repair: [
    field('read_repair', 'read repair', {
      labels: { true: 'after the reply', false: 'off', blocking: 'blocking: before the reply' },
    }),
    field('hinted_handoff', 'hinted handoff'),
    field('anti_entropy', 'anti-entropy'),
    field('anti_entropy_interval_ms', 'interval, s', {
      scale: 1000,
      when: is('anti_entropy', 'true'),
    }),
    field('admission_control', 'admission control'),
    field('admission_p99_ms', 'latency limit, ms', {
      help: 'for the 99th percentile over one minute',
      when: is('admission_control', 'true'),
    }),
  ],
};

/** The groups that tune queues and disks, which the form folds. */
export const FOLDED_GROUPS: Record<string, Field[]> = {
  Machines: [
    field('service_ms', 'service time, ms', { help: 'per message or request' }),
    field('queue_max', 'queue limit', { help: 'further arrivals are dropped or refused' }),
    field('load_shedding', 'load shedding', {
      help: 'refuse requests while the queue stays slow',
      when: hasCapacity,
    }),
  ],
  Disks: [
    field('write_buffer', 'write buffer', {
      help: 'writes acknowledged before they reach the disk',
    }),
    field('write_buffer_flush_ms', 'flush delay, ms', {
      help: 'the longest that a write stays in the buffer',
      when: isBuffered,
    }),
    field('durable_replica', 'one replica writes to its disk first', { when: isBuffered }),
  ],
};

export const FIELDS = Object.values({ ...GROUPS, ...FOLDED_GROUPS }).flat();
