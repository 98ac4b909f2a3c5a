/** Decides what the ring's labels say: each replica's value, each client's view, and the load. */

import type { Holder, KeyView, OpView, Version } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { clockText, count, duration, valueText } from '../../state/text';
import { nameOf } from '../../state/versions';
import { stateWord } from '../names';
import { tintOf } from '../tint';
import type { Label, Line } from './label';

export type NodeLabel = Label & { node: number };
export type ClientLabel = Label & { op?: OpView };

const UNKNOWN: Line = { kind: 'datum', text: 'unknown' };
const VERSIONS_MAX = 2;
const CLIENTS_MAX = 2;
/** Load bars appear once a node stores this many keys. */
const MANY_KEYS = 10;

/** A generated load writes bytes, which arrive as base64 or with unprintable characters. */
const readable = (value: Version['value']): string =>
  typeof value === 'object' || /(?!\s)\p{Cc}|\ufffd/u.test(value ?? '')
    ? '(binary)'
    : valueText(value);

function valueLines(versions: readonly Version[], hasClocks: boolean): Line[] {
  if (versions.length === 0) return [{ kind: 'datum', text: 'empty' }];
  if (versions.length > VERSIONS_MAX)
    return [{ kind: 'datum', text: `${versions.length} versions` }];
  return versions.flatMap(({ value, clock }): Line[] => {
    const line: Line = { kind: 'datum', text: readable(value) };
    return hasClocks ? [line, { kind: 'detail', text: `[${clockText(clock)}]` }] : [line];
  });
}

function freshness(versions: readonly Version[], { alive }: KeyView) {
  if (versions.length === 0) return 'missing';
  const newest = new Set(alive.map(nameOf));
  if (!versions.every((version) => newest.has(nameOf(version)))) return 'stale';
  return alive.length > 1 ? 'concurrent' : 'current';
}

export interface ReplicaDetail {
  hasClocks: boolean;
  /** Only nodes at their true positions are numbered, so that the numbers run clockwise. */
  isNumbered: boolean;
  /** Whether to say where a live node runs. */
  hasPlaces: boolean;
}

/** One label for each node that stores the key, or should. */
export function replicaLabels(run: RunView, view: KeyView, detail: ReplicaDetail): NodeLabel[] {
  const n = run.snap?.ring.n ?? 0;
  const live = run.snap?.live;
  const byNode = new Map<number, Holder[]>();
  for (const { node, place } of view.walk) {
    if (place && place <= n) byNode.set(node, []);
  }
  for (const one of view.holders) byNode.set(one.node, [...(byNode.get(one.node) ?? []), one]);
  return [...byNode].map(([node, held]) => {
    const distinct = new Map(held.flatMap((one) => one.versions).map((v) => [nameOf(v), v]));
    const versions = [...distinct.values()];
    const state = live?.unreported.includes(node) ? 'unknown' : freshness(versions, view);
    const owners = held.flatMap((one) => one.hint_for ?? []).map((i) => run.nodeName(i));
    const place = view.walk.find((step) => step.node === node)?.place ?? Infinity;
    const numbered = detail.isNumbered ? `replica ${place}` : 'replica';
    const replica = place <= n ? numbered : 'copy';
    const role = owners.length ? `hint for ${owners.join(', ')}` : replica;
    const isDown = stateWord(run.frame.nodeState(node)) === 'crashed';
    const notes = [
      isDown && (live ? 'killed' : 'down'),
      (state === 'stale' || state === 'concurrent') && state,
    ];
    const note = notes.filter(Boolean).join(', ');
    const short = role.replace(/^replica ?/, '');
    const status = note ? [short, note] : [role];
    const text = [...status, detail.hasPlaces && live?.places[node]].filter(Boolean).join(' · ');
    const values = state === 'unknown' ? [UNKNOWN] : valueLines(versions, detail.hasClocks);
    return {
      node,
      of: run.nodeName(node),
      look: `stored is-${state} ${tintOf(node)} ${owners.length ? 'is-hint' : ''}`,
      lines: [{ kind: 'role', text }, ...values],
    };
  });
}

export function loadLabels(run: RunView): NodeLabel[] {
  const keys = (run.snap?.ring.nodes ?? []).map((_, node) => run.frame.nodeKeys(node));
  const most = Math.max(0, ...keys);
  if (run.snap?.live || most < MANY_KEYS) return [];
  return keys.map((stored, node) => ({
    node,
    of: run.nodeName(node),
    look: tintOf(node),
    lines: [{ kind: 'role', text: count(stored, 'key') }],
    bar: stored / most,
  }));
}

const clientOf = (op: OpView): string => op.client ?? 'Client';

function resultOf({ kind, outcome, stale, latency_ms = 0 }: OpView, hasLatency: boolean): string {
  if (outcome === 'pending') return kind === 'get' ? 'Reading…' : 'Saving…';
  if (outcome !== 'ok') return outcome === 'timeout' ? '✕ Timed out' : '✕ Rejected';
  if (stale) return '! Stale read';
  return `✓ ${kind === 'get' ? 'Read' : 'Saved'}${hasLatency ? ` in ${duration(latency_ms)}` : ''}`;
}

/** `ops` are the client's operations, newest first. */
export function clientLabel(name: string, ops: readonly OpView[], hasLatency = false): ClientLabel {
  const [op] = ops;
  const seen = ops.find(({ outcome }) => outcome === 'ok');
  const written = op?.value ?? (op && !seen ? '…' : undefined);
  const values: Line[] =
    written === undefined
      ? valueLines(seen?.versions ?? [], false)
      : [{ kind: 'datum', text: readable(written) }];
  return {
    op,
    of: name,
    look: `client is-${op?.stale ? 'stale' : (op?.outcome ?? 'idle')}`,
    lines: [
      { kind: 'role', text: name },
      ...values,
      { kind: 'result', text: op ? resultOf(op, hasLatency) : 'Shopping cart' },
    ],
  };
}

/** The most recent clients, each with the value that it last wrote or read. */
export function clientLabels(ops: readonly OpView[], hasLatency: boolean): ClientLabel[] {
  const names = [...new Set(ops.map(clientOf))].slice(0, CLIENTS_MAX).sort();
  return names.map((name) =>
    clientLabel(
      name,
      ops.filter((op) => clientOf(op) === name),
      hasLatency,
    ),
  );
}
