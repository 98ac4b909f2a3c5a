/** Two pictures of a cart that was changed on both sides of a partition: its siblings, and their merge. */

import type { TracedRequest } from '../../engine/types';
import { comparisonOf, whyConcurrent } from './clocks';
import { endOf, type Facts } from './facts';
import { type Comparison, type Story, step } from './story';
import { list, wordsOf } from './words';

type Row = Comparison['rows'][number];

/** Returns whether two writes arrived on different sides of one partition while it lasted. */
function wereApart({ moment }: Facts, writes: readonly TracedRequest[]): boolean {
  return moment.actions.some(({ kind, nodes, from_ms, to_ms }) => {
    const during = writes.filter((it) => from_ms <= it.started_ms && endOf(it) <= to_ms);
    const sides = new Set(during.map(({ via }) => nodes.includes(via ?? -1)));
    return kind === 'cut' && sides.size === 2;
  });
}

function mergedRow(facts: Facts, version: number): Row {
  const clock = Object.entries(facts.trace.versions[version]?.clock ?? {}).sort();
  return {
    value: `Merged: ${wordsOf(facts).contents([version])}`,
    entries: clock.map(([actor, counter]) => ({ text: `${actor}:${counter}`, isAhead: false })),
  };
}

/** Returns the cart to which both siblings have only added items, if there is one. */
function ancestorOf(facts: Facts, siblings: readonly number[]): number | undefined {
  const ancestor = facts.trace.versions.findLastIndex((_, version) =>
    siblings.every((one) => facts.has([one], version)),
  );
  const items = facts.itemsOf([ancestor]);
  const isKept = siblings.every((one) => items.every((it) => facts.itemsOf([one]).includes(it)));
  return ancestor >= 0 && isKept ? ancestor : undefined;
}

/** Lists the ancestor's counters under the actors of the siblings' rows. */
function ancestorRow(facts: Facts, version: number, { rows }: Comparison): Row {
  const clock = facts.trace.versions[version]?.clock ?? {};
  const actors = rows[0]?.entries.map(({ text }) => text.slice(0, text.lastIndexOf(':'))) ?? [];
  return {
    value: `Ancestor: ${wordsOf(facts).contents([version])}`,
    entries: actors.map((actor) => ({ text: `${actor}:${clock[actor] ?? 0}`, isAhead: false })),
  };
}

export interface MergeStory extends Story {
  /** Whether the siblings have a visible ancestor, and their clocks name only replicas. */
  isTypical: boolean;
}

/** Returns null unless each side has added an item of its own, and the reader has kept them all. */
export function mergeStory(facts: Facts, op: number): MergeStory | null {
  const read = facts.request(op);
  const write = facts.trace.requests.find((it) => it.context_of === op && it.outcome !== 'failed');
  const [merged] = write?.versions ?? [];
  if (read?.versions.length !== 2 || !write || merged === undefined) return null;
  const union = facts.itemsOf(read.versions);
  const added = facts.itemsOf([merged]).filter((item) => !union.includes(item));
  const isPlain =
    read.versions.every((one) => facts.itemsOf([one]).length < union.length) &&
    facts.itemsOf([merged]).length === union.length + added.length;
  if (!isPlain) return null;
  const writes = read.versions
    .flatMap((one) => facts.writeOf(one) ?? [])
    .sort((one, other) => one.started_ms - other.started_ms);
  const clocks = comparisonOf(facts, read.versions);
  if (!clocks || !wereApart(facts, writes)) return null;

  const zoneOf = (i: number) => facts.moment.entryZones[writes[i]?.via ?? -1] ?? 'one side';
  const ancestor = ancestorOf(facts, read.versions);
  const rows = [
    ...(ancestor === undefined ? [] : [ancestorRow(facts, ancestor, clocks)]),
    ...clocks.rows.map((row, i) => ({ ...row, value: `From ${zoneOf(i)}: ${row.value}` })),
  ];
  const stored_ms = Math.max(endOf(write), ...write.calls.map((it) => it.answered_ms ?? 0));
  const cast = facts.replicasAt(stored_ms);
  const steps = [
    {
      ...step(endOf(read), `They are siblings: ${whyConcurrent(clocks)}. A read returns both.`, {
        cast,
      }),
      comparison: { title: `${clocks.title} (marked: ahead)`, rows },
    },
    {
      ...step(
        stored_ms,
        `The shopper’s next write merges them${added.length > 0 ? `, and adds ${list(added)}` : ''}. Its clock supersedes both.`,
        { cast },
      ),
      comparison: { ...clocks, rows: [...rows, mergedRow(facts, merged)] },
    },
  ];
  const replicas = cast.map((node) => facts.moment.names[node]);
  const actors = Object.keys(facts.trace.versions[merged]?.clock ?? {});
  const isTypical = ancestor !== undefined && actors.every((actor) => replicas.includes(actor));
  return { title: 'Siblings and their merge', key: facts.trace.key, steps, isTypical };
}
