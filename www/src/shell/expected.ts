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
  merkle_keys_mended: ['record mended by anti-entropy', 'records mended by anti-entropy'],
  merkle_keys_moved: ['record sent by anti-entropy', 'records sent by anti-entropy'],
  merkle_hashes_exchanged: ['hash compared', 'hashes compared'],
  merkle_trees_rebuilt: ['Merkle tree built anew', 'Merkle trees built anew'],
  read_repairs: ['read repair', 'read repairs'],
  hints_stored: ['hint kept', 'hints kept'],
  hints_delivered: ['hint come home', 'hints come home'],
  forwards: ['put passed on to another node', 'puts passed on to another node'],
  puts_acknowledged: ['put accepted', 'puts accepted'],
  false_dominance: ['version lost unseen', 'versions lost unseen', 'no client had read it'],
  false_siblings: [
    'false sibling',
    'false siblings',
    'an old version beside the one that was made from it',
  ],
  siblings_seen: ['get with siblings', 'gets with siblings'],
  stale_reads: ['stale read', 'stale reads', 'it misses a put that was accepted before'],
  suspicions: ['suspicion', 'suspicions'],
  false_suspicions: ['false suspicion', 'false suspicions', 'the node was up'],
  clocks_cut: ['clock cut short', 'clocks cut short'],
  tombstones_reaped: ['tombstone forgotten', 'tombstones forgotten'],
  background_rests: ['rest of background work', 'rests of background work'],
  view_polls: ['regular look at the ring by a client', 'regular looks at the ring by clients'],
  view_refreshes: ['client with a stale view', 'clients with a stale view'],
  writes_lost_in_buffer: ['buffered write lost', 'buffered writes lost'],
  flushes_failed: ['failed write to a disk', 'failed writes to a disk'],
  homes_passed: ['partition with a new home', 'partitions with a new home'],
  records_transferred: ['record moved', 'records moved'],
  partitions_changed: ['partition cut anew', 'partitions cut anew'],
  disks_lost: ['disk lost', 'disks lost'],
  disks_rolled_back: ['disk set back', 'disks set back'],
  messages_lost: ['message lost', 'messages lost'],
  messages_duplicated: ['message doubled', 'messages doubled'],
  replacements: ['silent node stood in for', 'silent nodes stood in for'],
};

const FIGURES: Record<string, string> = {
  mean: 'on average',
  p99: 'for 99 of 100',
  p999: 'for 999 of 1,000',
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
const named = (op: string): string => (/^[a-z]\d+$/.test(op) ? op : `“${op}”`);

/** One part of an expectation; those of several parts are a list. */
const TOLD: Record<string, (asked: never) => string> = {
  counter: counted,
  outcome: ({ op, is }: { op: string; is: string }) =>
    ({ ok: `${named(op)} is answered`, refused: `${named(op)} is refused` })[is] ??
    `${named(op)} gets no answer in time`,
  value: ({ op, equals }: { op: string; equals: string }) => `${named(op)} returns “${equals}”`,
  siblings: ({ op, key, count: n }: { op?: string; key?: string; count: number }) =>
    `${op ? `${named(op)} returns` : `${key} has`} ${n ? count(n, 'version') : 'nothing'}`,
  hints: (asked: { holder?: string; for?: string; count: number }) => {
    const owner = asked.for ? ` for ${asked.for}` : '';
    const hints = asked.count ? count(asked.count, 'hint') : 'no hint';
    return `${asked.holder ?? 'the ring'} keeps ${hints}${owner}`;
  },
  replicas: ({ key, on }: { key: string; on: string[] }) => `${key} is on ${listed(on)}`,
  converged: () => 'all copies agree again',
  invariants: () => 'nothing that is promised was broken',
  members: ({ node, equals }: { node?: string; equals: string[] }) =>
    `${node ?? 'everybody'} knows ${listed(equals)}`,
  suspects: ({ node, whom, is }: { node: string; whom: string; is: boolean }) =>
    `${node} ${is ? 'suspects' : 'trusts'} ${whom}`,
  latency: (asked: { of: string; is: string; at_most_ms?: number; at_least_ms?: number }) => {
    const [how, ms] = bound({ at_most: asked.at_most_ms, at_least: asked.at_least_ms });
    return `the ${asked.of} take ${how}${ms} ms ${FIGURES[asked.is] ?? ''}`.trim();
  },
  all: (parts: Question[]) => parts.map(part).join('; '),
  any: (parts: Question[]) => parts.map(part).join(', or '),
  not: (asked: Question) =>
    'converged' in asked ? 'the copies do not agree yet' : `it is not so that ${part(asked)}`,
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

/** What was found instead, from the engine's sentence for testers. */
export const found = (why: string): string =>
  why
    .replace(/,? wanted .*$/, '')
    .replace(/^(\w+) is (\d+)$/, (_, name: string, n: string) =>
      counted({ name, equals: Number(n) }),
    );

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
