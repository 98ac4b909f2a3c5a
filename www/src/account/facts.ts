/** What an account is made from. This file is small enough for the first load. */

import type { ShownKey, Snapshot } from '../engine/protocol';
import type { LostWrite, OpView, RingNode, RunAction } from '../engine/types';
import type { Outlook } from '../state/outlook/outlook';
import type { RunView } from '../state/run-store';
import { shortened } from '../state/text';
import type { Versioning } from '../state/versions';

/** An account is about the request if there is one, else about the key, and else about the node. */
export interface Facts {
  snap: Pick<Snapshot, 'ring' | 'state' | 'actions'>;
  versioning: Versioning;
  /** The copies of the key, at the time of `snap`. */
  view: ShownKey | null;
  /** What people call the key. */
  keyName: string;
  request?: OpView;
  /** The known requests, for any key. They tell which write made which version. */
  requests: readonly OpView[];
  /** The acknowledged writes that the engine has found to be lost with disks or write buffers. */
  lost?: readonly LostWrite[];
  /** In a what-if: when its first move was made. */
  began_ms?: number;
  /** In a lesson's what-if: the faults that the lesson itself has caused since then. */
  planned?: readonly RunAction[];
  /** The node that the visitor has broken, or asked about. */
  node?: string;
  /** In a what-if: what has followed from the latest move, and what is still open. */
  outlook?: Outlook;
  /** The nodes that may store more than they have reported. Absent if the page reads every disk. */
  unreported?: readonly string[];
}

export const isCart = ({ keyName }: Facts): boolean => /^cart[:-]/.test(keyName);

export const keyText = (facts: Facts): string =>
  isCart(facts) ? 'the cart' : shortened(facts.keyName);

/** Returns the facts of the latest snapshot. A request counts only while its key is selected. */
export function factsOf(run: RunView, snap: Snapshot, more: Partial<Facts> = {}): Facts {
  const { view = snap.key } = more;
  const request = more.request?.key === view?.key ? more.request : undefined;
  const keyName = run.keyName(view?.key ?? '');
  const isUnreported = ({ index }: RingNode): boolean => view?.unreported?.includes(index) ?? false;
  const ofKey = snap.ring.nodes.filter(isUnreported).map(({ name }) => name);
  const unreported = snap.unreported && [...new Set([...ofKey, ...snap.unreported])].sort();
  const known = { requests: snap.ops, lost: snap.health?.lost, unreported };
  return { snap, versioning: run.versioning, keyName, ...known, ...more, view, request };
}
