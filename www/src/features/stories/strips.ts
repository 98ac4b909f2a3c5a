/** Turns the trace of a key into one strip for each node, and into a list of what happened. */

import type { ChangeReason, TracedChange } from '../../engine/types';
import { groupsOf } from '../../state/groups';
import { OUTAGES } from './actions';
import { distinct, type Facts } from './facts';
import { wordsOf } from './words';

export interface Span {
  from_ms: number;
  to_ms: number;
}

/** What a copy is: `stale` lacks a version that another node has, and `siblings` has several. */
export type CopyState = 'current' | 'stale' | 'siblings' | 'hint';

export interface Strip {
  node: number;
  copies: (Span & { state: CopyState })[];
  outages: Span[];
  changes: TracedChange[];
}

export interface KeyHistory {
  strips: Strip[];
  /** The times during which the ring had several concurrent versions. */
  conflicts: (Span & { state: number })[];
  partitions: Span[];
}

/** Ends the open span of a list at a time, and begins one in another state. */
function extend<S>(spans: (Span & { state: S })[], state: S | undefined, at_ms: number): void {
  const open = spans.at(-1)?.to_ms === Infinity ? spans.at(-1) : undefined;
  if (open?.state === state) return;
  if (open) open.to_ms = at_ms;
  if (state !== undefined) spans.push({ from_ms: at_ms, to_ms: Infinity, state });
}

export function historyOf(facts: Facts): KeyHistory {
  const [{ changes, placements, to_ms }, { actions }] = [facts.trace, facts.moment];
  const nodes = distinct([
    ...facts.replicasAt(to_ms),
    ...placements.flatMap(({ replicas }) => replicas),
    ...changes.map(({ node }) => node),
  ]);
  const strips = nodes.map(
    (node): Strip => ({
      node,
      copies: [],
      outages: actions.filter((one) => OUTAGES.includes(one.kind) && one.nodes.includes(node)),
      changes: changes.filter((one) => one.node === node && one.reason !== 'earlier'),
    }),
  );
  const conflicts: KeyHistory['conflicts'] = [];
  const latest = new Map<string, TracedChange>();
  for (const change of changes) {
    latest.set(`${change.node} ${change.hint_for}`, change);
    const copies = [...latest.values()].filter(({ versions }) => versions.length > 0);
    const stored = distinct(copies.flatMap(({ versions }) => versions));
    // Siblings that share a record's clock seem to supersede each other, so copies are compared.
    const newest = stored.filter(
      (one) => !copies.some(({ versions }) => !versions.includes(one) && facts.has(versions, one)),
    );
    extend(conflicts, newest.length > 1 ? newest.length : undefined, change.at_ms);
    for (const strip of strips) {
      const all = copies.filter(({ node }) => node === strip.node);
      const own = all.find(({ hint_for }) => hint_for === null)?.versions;
      const isStale = newest.some((one) => !own?.includes(one));
      const state = own && (own.length > 1 ? 'siblings' : isStale ? 'stale' : 'current');
      extend(strip.copies, state ?? (all.length > 0 ? 'hint' : undefined), change.at_ms);
    }
  }
  return { strips, conflicts, partitions: actions.filter(({ kind }) => kind === 'cut') };
}

/** The sign and the name of each reason. */
export const REASONS: Record<ChangeReason, [sign: string, name: string]> = {
  earlier: ['', ''],
  write: ['', 'write'],
  handoff: ['H', 'handoff'],
  read_repair: ['R', 'read repair'],
  anti_entropy: ['A', 'anti-entropy'],
  transfer: ['T', 'transfer'],
  garbage_collection: ['G', 'garbage collection'],
  crash: ['×', 'crash before a flush'],
  lost_disk: ['×', 'lost disk'],
  backup: ['B', 'backup'],
};

/** Describes changes that have the same reason and the same result. */
export function changeText(facts: Facts, changes: readonly TracedChange[]): string {
  const { subject, contents, names, noun } = wordsOf(facts);
  const [{ reason, versions, hint_for, peer }] = changes as [TracedChange];
  const nodes = changes.map(({ node }) => node);
  const hint = hint_for === null ? '' : `hint for ${names(hint_for)}`;
  const source =
    versions.length > 0 && peer !== null && reason !== 'write' ? ` from ${names(peer)}` : '';
  const result =
    versions.length > 0
      ? `${subject(nodes, 'stores', 'store')} ${contents(versions)}${hint && ` as a ${hint}`}`
      : `${subject(nodes, 'no longer has', 'no longer have')} the ${hint || noun}`;
  return `${result} (${REASONS[reason][1]}${source}).`;
}

/** Returns the changes up to a time in groups that one sentence can tell, newest first. */
export function entriesOf({ trace }: Facts, to_ms: number): TracedChange[][] {
  const past = trace.changes.filter(({ at_ms, reason }) => at_ms <= to_ms && reason !== 'earlier');
  const groups = groupsOf(past, (one) =>
    one.reason === 'write' ? `${one.versions} ${one.hint_for}` : one,
  );
  return groups.map(([, group]) => group).reverse();
}
