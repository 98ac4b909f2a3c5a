/** Says what a strict quorum would have done with a write that a sloppy quorum has accepted. */

import { count } from './text';

export interface SloppyWrite {
  w: number;
  /** How many replicas have acknowledged it. */
  acknowledged: number;
  /** How many replicas its coordinator could reach at most. Undefined if that is unknown. */
  reachable: number | undefined;
  hints: number;
  /** The names of the replicas that the hints are for, as a phrase. */
  absent: string;
  hasHandoff: boolean;
}

/** Returns '' if the write has left no hint, or if a replica that was only slow might have decided. */
export function strictVerdict(write: SloppyWrite): string {
  const { w, acknowledged, reachable = w, hints, absent, hasHandoff } = write;
  if (hints === 0) return '';
  if (acknowledged >= w) {
    const copies =
      hints > 1
        ? 'The hints still matter: they are extra copies'
        : 'The hint still matters: it is an extra copy';
    const use = hasHandoff ? `, from which ${absent} will catch up` : '';
    return `With ${count(acknowledged, 'replica')}, a strict quorum would have accepted this write too. ${copies}${use}.`;
  }
  if (reachable >= w) return '';
  const few = reachable > 0 ? `only ${count(reachable, 'replica')}` : 'no replica';
  return `A strict quorum would have refused this write: W = ${w}, but ${few} could be reached. The sloppy quorum saved it.`;
}
