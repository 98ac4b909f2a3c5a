/** What a scenario expects of its run, in the words in which people talk about it. */

import type { ScenarioJson } from '../state/content/scenarios';
import { count } from '../state/text';

type Question = Record<string, unknown>;

interface Bounds {
  equals?: number;
  at_least?: number;
  at_most?: number;
}

/** One and many of what is counted, with what it means where the words alone do not say it. */
const COUNTED: Record<string, readonly [string, string, string?]> = {
  merkle_keys_mended: ['record repaired by anti-entropy', 'records repaired by anti-entropy'],
  merkle_keys_moved: ['record sent by anti-entropy', 'records sent by anti-entropy'],
  merkle_hashes_exchanged: ['hash compared', 'hashes compared'],
  merkle_trees_rebuilt: ['Merkle tree rebuilt', 'Merkle trees rebuilt'],
  read_repairs: ['read repair', 'read repairs'],
  hints_stored: ['hint stored', 'hints stored'],
  hints_delivered: ['hint handed off', 'hints handed off'],
  forwards: ['forwarded write', 'forwarded writes'],
  puts_acknowledged: ['acknowledged write', 'acknowledged writes'],
  false_dominance: ['lost update', 'lost updates', 'a version was overwritten unread'],
  false_siblings: ['false sibling', 'false siblings', 'a superseded version kept as a sibling'],
  siblings_seen: ['read with siblings', 'reads with siblings'],
  stale_reads: ['stale read', 'stale reads', 'one that misses an acknowledged write'],
  suspicions: ['suspicion', 'suspicions'],
  false_suspicions: ['false suspicion', 'false suspicions', 'the node was up'],
  clocks_cut: ['truncated vector clock', 'truncated vector clocks'],
  tombstones_reaped: ['tombstone garbage-collected', 'tombstones garbage-collected'],
  background_rests: ['pause in background work', 'pauses in background work'],
  view_polls: ['membership poll by a client', 'membership polls by clients'],
  view_refreshes: ['client with a stale view', 'clients with a stale view'],
  writes_lost_in_buffer: ['buffered write lost', 'buffered writes lost'],
  flushes_failed: ['failed disk write', 'failed disk writes'],
  homes_passed: ['partition moved to a new replica', 'partitions moved to a new replica'],
  records_transferred: ['record moved', 'records moved'],
  partitions_changed: ['partition with a new range', 'partitions with a new range'],
  disks_lost: ['disk lost', 'disks lost'],
  disks_rolled_back: ['disk restored from a backup', 'disks restored from a backup'],
  messages_lost: ['message lost', 'messages lost'],
  messages_duplicated: ['message duplicated', 'messages duplicated'],
  replacements: ['switch to a fallback node', 'switches to a fallback node'],
};

const FIGURES: Record<string, string> = {
  mean: 'on average',
  p99: 'at the 99th percentile',
  p999: 'at the 99.9th percentile',
};

const listed = (names: readonly string[]): string =>
  names.length > 1
    ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
    : (names[0] ?? 'nobody');

function bound({ equals, at_least, at_most }: Bounds): [string, number] {
  if (equals !== undefined) return ['', equals];
  return at_least === undefined ? ['at most ', at_most ?? 0] : ['at least ', at_least];
}

function counted(counter: Bounds & { name: string }): string {
  const plain = counter.name.replaceAll('_', ' ');
  const [one, many, meaning] = COUNTED[counter.name] ?? [plain, plain];
  const [how, n] = bound(counter);
  const what = n ? `${how}${count(n, one, many)}` : `no ${one}`;
  return meaning ? `${what} (${meaning})` : what;
}

/** A request that was given a name may be called like any word. */
const named = (op: string): string => `request ${/^[a-z]\d+$/.test(op) ? op : `“${op}”`}`;

/** One part of an expectation; those of several parts are a list. */
const TOLD: Record<string, (asked: never) => string> = {
  counter: counted,
  outcome: ({ op, is }: { op: string; is: string }) =>
    ({ ok: `${named(op)} succeeds`, refused: `${named(op)} is refused` })[is] ??
    `${named(op)} times out`,
  value: ({ op, equals }: { op: string; equals: string }) => `${named(op)} returns “${equals}”`,
  siblings: ({ op, key, count: n }: { op?: string; key?: string; count: number }) =>
    `${op ? `${named(op)} returns` : `${key} has`} ${n ? count(n, 'version') : 'nothing'}`,
  hints: (asked: { holder?: string; for?: string; count: number }) => {
    const owner = asked.for ? ` for ${asked.for}` : '';
    const hints = asked.count ? count(asked.count, 'hint') : 'no hint';
    return `${asked.holder ?? 'the ring'} stores ${hints}${owner}`;
  },
  replicas: ({ key, on }: { key: string; on: string[] }) => `${key} is on ${listed(on)}`,
  converged: () => 'all replicas agree',
  status: (status: string) => `the ring is ${status}`,
  kept: () => 'every acknowledged write is still stored',
  linearizable: ({ key, is = true }: { key: string; is?: boolean }) =>
    `the requests for ${key} are ${is ? '' : 'not '}linearizable`,
  invariants: () => 'no guarantee is violated',
  members: ({ node, equals }: { node?: string; equals: string[] }) =>
    `${node ?? 'every node'} lists ${listed(equals)} as members`,
  suspects: ({ node, whom, is }: { node: string; whom: string; is: boolean }) =>
    `${node} ${is ? 'suspects' : 'does not suspect'} ${whom}`,
  latency: (asked: { of: string; is: string; at_most_ms?: number; at_least_ms?: number }) => {
    const [how, ms] = bound({ at_most: asked.at_most_ms, at_least: asked.at_least_ms });
    return `the ${asked.of} take ${how}${ms} ms ${FIGURES[asked.is] ?? ''}`.trim();
  },
  all: (parts: Question[]) => parts.map(part).join('; '),
  any: (parts: Question[]) => parts.map(part).join(', or '),
  not: (asked: Question) =>
    'converged' in asked ? 'the replicas do not agree yet' : `it is false that ${part(asked)}`,
};

function part(question: Question): string {
  const [[kind, asked] = ['', null]] = Object.entries(question);
  return TOLD[kind]?.(asked as never) ?? kind.replaceAll('_', ' ');
}

/** As a sentence begins, unless it begins with a name. */
function sentence(question: Question): string {
  const text = part(question);
  const isName = JSON.stringify(question).includes(`"${text.split(' ')[0]}"`);
  return `${isName ? text.charAt(0) : text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** A sentence for each thing that is expected at once. */
export const expectation = (question: Question): string[] =>
  ((question.all as Question[] | undefined) ?? [question]).map(sentence);

/** The questions of a run in the order in which they are asked. */
export function questionsOf({ script = [] }: ScenarioJson): Question[] {
  const inTime = [...script].sort((one, other) => one.at_ms - other.at_ms);
  return inTime.flatMap(({ expect }) => (expect ? [expect as Question] : []));
}

let known = { scenario: '', told: [] as readonly string[][] };

/** What a run's scenario expects, in sentences. It is asked at each render and seldom another. */
export function expectationsOf(scenario: string): readonly string[][] {
  if (known.scenario !== scenario) {
    known = { scenario, told: questionsOf(JSON.parse(scenario)).map(expectation) };
  }
  return known.told;
}
