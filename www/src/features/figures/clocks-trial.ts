/** Runs a series of writes to one key, each with the coordinator and context that the reader chose. */

import type { Clock } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { valueText } from '../../state/text';
import type { RunTrial } from './trial';

export const COORDINATORS = ['A', 'B', 'C'];

export interface Write {
  via: string;
  /** The `id` of one of the contexts that the earlier writes have made available. */
  context: string;
}

/** Something that a client may have read before it writes. */
export interface Context {
  id: string;
  /** The names of its versions. */
  names: string[];
}

export interface MadeVersion extends Write {
  name: string;
  clock: Clock;
  /** The versions that its client had read. */
  read: string[];
  /** The indexes of the versions that it directly supersedes. */
  supersedes: number[];
  /** The stored versions that it superseded, although its client had not seen them. */
  lost: string[];
}

export interface Clocks {
  versions: MadeVersion[];
  contexts: Context[];
  /** What a read returns now. It is one of `contexts`. */
  latest: Context;
}

export const versionName = (index: number): string => `D${index + 1}`;
/** The context of a read that follows the write with this index. */
export const readAfter = (index: number): string => `read after ${versionName(index)}`;

const NOTHING: Context = { id: '', names: [] };
const STEP_MS = 200;

function scenarioOf(writes: readonly Write[]) {
  const script = writes.flatMap(({ via, context }, i) => {
    const name = versionName(i);
    const put = { as: name, key: CART, value: name, via, context: context || undefined };
    return [
      { at_ms: STEP_MS * i, put },
      { at_ms: STEP_MS * (i + 0.5), get: { as: readAfter(i), key: CART, via } },
    ];
  });
  return { config: { nodes: 3, r: 3, w: 3 }, script, until_ms: STEP_MS * writes.length };
}

export async function runClocks(trial: RunTrial, writes: readonly Write[]): Promise<Clocks> {
  const [{ made }, ops] = await trial(scenarioOf(writes), [['lineage', CART], ['ops']]);
  const contexts = new Map([['', NOTHING]]);
  const namesIn = (id: string): string[] =>
    (ops.find((op) => op.id === id)?.versions ?? []).map(({ value }) => valueText(value)).sort();
  const seenBy = new Map<string, Set<string>>();
  const versions = made.map(({ op: name, via, context, version: [{ clock }], covers }, i) => {
    const read = namesIn(context ?? '');
    const seen = new Set(read.flatMap((one) => [one, ...(seenBy.get(one) ?? [])]));
    seenBy.set(name, seen);
    for (const id of [name, readAfter(i)]) {
      const names = namesIn(id);
      if (!contexts.has(`${names}`)) contexts.set(`${names}`, { id, names });
    }
    const kept = namesIn(readAfter(i));
    const lost = namesIn(readAfter(i - 1)).filter((one) => !kept.includes(one) && !seen.has(one));
    return { name, via: via ?? '', context: context ?? '', clock, read, supersedes: covers, lost };
  });
  const latest = contexts.get(`${namesIn(readAfter(writes.length - 1))}`) ?? NOTHING;
  return { versions, contexts: [...contexts.values()], latest };
}
