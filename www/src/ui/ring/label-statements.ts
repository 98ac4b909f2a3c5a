/**
 * What the ring's cards claim about each copy of a key, and about each client. A test can check
 * these statements against the nodes. `labels.ts` puts them into words.
 */

import type { ShownKey } from '../../engine/protocol';
import type { Holder, KeyView, OpView, Version } from '../../engine/types';
import { hasLostBuffer, latestCrash, lostWrite, wasErasedSince } from '../../state/losses';
import type { RunView } from '../../state/run-store';
import { descendsFrom, hasMade, includes, wasDeleted } from '../../state/versions';
import { stateWord } from '../names';

export interface CopyStatement {
  node: number;
  role:
    | { is: 'replica'; place: number }
    /** The card shows the hints for `owners`. The node also keeps an older version for each of `older`. */
    | { is: 'hint'; owners: string[]; older: string[] }
    | { is: 'copy' | 'fallback node' };
  state: 'unknown' | 'missing' | 'stale' | 'concurrent' | 'current';
  versions: Version[];
  isDown: boolean;
  /** Where the copy is, in a ring with write buffers. */
  medium?: 'memory' | 'disk';
  hasLostDisk: boolean;
  isRestored: boolean;
  /** Whether it stores a current version that an acknowledged delete had superseded. */
  isResurrected: boolean;
  /** The write that this node acknowledged and has lost, or that its write buffer held. */
  loss?: { is: 'buffer' } | { is: 'write'; write: OpView };
}

export type ClientRemark =
  /** The client's read returned a value that was written without seeing its own. */
  | { is: 'overwritten'; own: Version }
  | { is: 'changed-read'; before: Version[] }
  | { is: 'missed-write' };

export interface ClientStatement {
  client: string;
  /** Its latest request. */
  op?: OpView;
  /** Its oldest request that is still listed. */
  first?: OpView;
  /** What it last wrote or read. Absent while it has had no response. */
  sees?: Pick<Version, 'value'>[];
  isLost: boolean;
  remarks: ClientRemark[];
}

const CLIENTS_MAX = 2;

function freshness(versions: readonly Version[], { alive }: KeyView): CopyStatement['state'] {
  if (versions.length === 0) return 'missing';
  if (!versions.every((version) => includes(alive, version))) return 'stale';
  return alive.length > 1 ? 'concurrent' : 'current';
}

/** A fallback node with a current hint is not stale, although it keeps an older one for another node. */
function withoutOlderHints(held: Holder[], view: KeyView): Holder[] {
  const current = held.filter(({ versions }) => freshness(versions, view) === 'current');
  return current.length > 0 && held.every(({ kind }) => kind === 'hint') ? current : held;
}

/** Returns a statement for each node that stores the key, or should, or was asked for it. */
export function copyStatements(
  run: RunView,
  view: ShownKey,
  asked: readonly number[] = [],
): CopyStatement[] {
  const n = run.snap?.ring.n ?? 0;
  const byNode = new Map<number, Holder[]>();
  for (const { node, place } of view.walk) {
    if (place && place <= n) byNode.set(node, []);
  }
  for (const one of view.holders) byNode.set(one.node, [...(byNode.get(one.node) ?? []), one]);
  const hasBuffer = run.settings.write_buffer > 0;
  const write = lostWrite(run, view);
  const losers = new Set(write?.answers.map(({ node }) => run.nodeIndex(node)));
  // A node that has left the ring has no index.
  for (const node of [...losers, ...asked])
    if (node >= 0 && !byNode.has(node)) byNode.set(node, []);
  return [...byNode].map(([node, all]) => {
    const held = withoutOlderHints(all, view);
    const distinct = new Map(held.flatMap((one) => one.versions).map((v) => [v.id, v]));
    const versions = [...distinct.values()];
    const ownersOf = (copies: Holder[]): string[] =>
      copies.flatMap((one) => one.hint_for ?? []).map((i) => run.nodeName(i) || 'a former member');
    const owners = ownersOf(held);
    const older = ownersOf(all.filter((one) => !held.includes(one)));
    const place = view.walk.find((step) => step.node === node)?.place ?? Infinity;
    const other = { is: held.length > 0 ? 'copy' : 'fallback node' } as const;
    const replica = place <= n ? ({ is: 'replica', place } as const) : other;
    const isOnDisk = hasBuffer && versions.length > 0 && owners.length === 0;
    const lost = write && losers.has(node) ? ({ is: 'write', write } as const) : undefined;
    const [isDown, crash] = [
      stateWord(run.frame.nodeState(node)) === 'crashed',
      latestCrash(run, node),
    ];
    return {
      node,
      role: owners.length > 0 ? { is: 'hint', owners, older } : replica,
      state: view.unreported?.includes(node) ? 'unknown' : freshness(versions, view),
      versions,
      isDown,
      medium: run.snap?.buffering?.includes(node) ? 'memory' : isOnDisk ? 'disk' : undefined,
      hasLostDisk:
        (isDown && crash === 'erase') || Boolean(lost && wasErasedSince(run, lost.write, node)),
      isRestored: crash === 'restore',
      isResurrected:
        freshness(versions, view) === 'current' &&
        wasDeleted(run.snap?.ops ?? [], view.key, versions[0]),
      loss: versions.length === 0 && hasLostBuffer(run, view, node) ? { is: 'buffer' } : lost,
    };
  });
}

const clientOf = (op: OpView): string => op.client ?? 'Client';

/** Returns a statement for each of the most recent clients. `ops` are newest first. */
export function clientStatements(
  ops: readonly OpView[],
  knowsContexts: boolean,
  lost?: OpView,
): ClientStatement[] {
  const names = [...new Set(ops.map(clientOf))].slice(0, CLIENTS_MAX).sort();
  return names.map((client) => {
    const own = ops.filter((one) => clientOf(one) === client);
    const [op] = own;
    const seen = own.find(({ outcome }) => outcome === 'ok')?.versions;
    const isUnseen = knowsContexts && hasMissedWrite(op, ops);
    const remarks = [
      overwritten(own) ?? changedRead(own),
      isUnseen && { is: 'missed-write' as const },
    ];
    return {
      client,
      op,
      first: own.at(-1),
      sees: op?.value === undefined ? seen : [{ value: op.value }],
      isLost: lost !== undefined && (op === lost || Boolean(op?.stale)),
      remarks: remarks.flatMap((remark) => remark || []),
    };
  });
}

function overwritten([read, ...earlier]: readonly OpView[]): ClientRemark | undefined {
  const write = earlier.find(({ kind, outcome }) => kind === 'put' && outcome === 'ok');
  const [own] = write?.versions ?? [];
  const isFresh = read?.kind === 'get' && read.outcome === 'ok' && !read.stale;
  if (!own || !isFresh || !read.versions.length) return undefined;
  const isKept = read.versions.some(({ clock }) => descendsFrom(clock, own.clock));
  return isKept ? undefined : { is: 'overwritten', own };
}

/** A client's previous read returned other values, and nothing but another read has followed it. */
function changedRead([read, before]: readonly OpView[]): ClientRemark | undefined {
  if (!before || ![read, before].every((op) => op?.kind === 'get' && op.outcome === 'ok'))
    return undefined;
  const [now, then] = [read, before].map((op) => JSON.stringify(op?.versions.map((v) => v.value)));
  return now === then ? undefined : { is: 'changed-read', before: before.versions };
}

/** Whether a write was made without seeing the latest write of another client. */
function hasMissedWrite(write: OpView | undefined, all: readonly OpView[]): boolean {
  if (write?.kind !== 'put') return false;
  const earlier = all.filter((op) => op.started_ms < write.started_ms);
  const other = earlier.find((op) => op.kind === 'put' && op.outcome === 'ok');
  const source = earlier.find(({ id }) => id === write.context);
  if (!other || clientOf(other) === clientOf(write) || (write.context && !source)) return false;
  const [version] = other.versions;
  return !source?.versions.some(
    (one) => hasMade(other, one) || descendsFrom(one.clock, version?.clock ?? {}),
  );
}
