/** Connects versions with the operations that wrote them. The engine compares their clocks. */

import type { KeyView, OpView, Version } from '../engine/types';

/** How versions are held against each other; the paper's is the first. */
export type Versioning = 'vector-clock' | 'record-clock' | 'dotted' | 'last-write-wins';

export const includes = (versions: readonly Version[], { id }: Pick<Version, 'id'>): boolean =>
  versions.some((one) => one.id === id);

/** Whether a write has made a version. A real node may name that only in its acknowledgement. */
export const hasMade = (write: OpView, version: Pick<Version, 'id'>): boolean =>
  write.kind !== 'get' && (write.made?.includes(version.id) || includes(write.versions, version));

/** The put or delete that made a version, when it is among the newest requests. */
export const makerOf = (version: Version, ops: readonly OpView[]): OpView | undefined =>
  ops.find((op) => hasMade(op, version));

export interface Covered {
  version: Version;
  op: OpView;
}

/** Returns the newest `most` superseded writes, oldest first, with concurrent ones grouped. */
export function history(view: KeyView, ops: readonly OpView[], most: number): Covered[][] {
  const shown = view.superseded.flat().slice(-most);
  const write = (id: string): Covered[] => {
    const op = ops.find((one) => one.id === id);
    return op?.versions[0] && shown.includes(id) ? [{ op, version: op.versions[0] }] : [];
  };
  return view.superseded.map((ids) => ids.flatMap(write)).filter((group) => group.length > 0);
}

/** Whether no counter of `older` exceeds that of `newer`. A missing counter is zero. */
export const descendsFrom = (newer: Version['clock'], older: Version['clock']): boolean =>
  Object.entries(older).every(([actor, counter]) => counter <= (newer[actor] ?? 0));

/** Counters alone cannot order dotted versions, so this asks what a delete's client had seen. */
export function wasDeleted(requests: readonly OpView[], key: string, version?: Version): boolean {
  const ops = requests.filter((op) => op.key === key && op.outcome === 'ok');
  const deletes = ops.filter(({ kind }) => kind === 'delete');
  const seen = ops.filter(({ id }) => deletes.some(({ context }) => context === id));
  if (!version || version.deleted) return false;
  return seen.some(({ versions }) => includes(versions, version));
}
