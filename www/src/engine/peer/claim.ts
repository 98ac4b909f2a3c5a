/**
 * Decides which tab runs which node. A page holds a node's *tab lock* for as long as it supervises
 * the node, also while that is killed. A worker holds the *journal lock* while it uses the journal.
 */

import type { RingLink } from '../link';
import type { Claim, Locks } from './locks';
import { letters, syllables } from './names';

export interface Identity {
  name: string;
  claim: Claim;
}

/** A reloaded page may start before the browser has released its old locks. */
const RELOAD_MS = 1500;
/** The most nodes of one ring in one browser. */
const TRIES = 64;
const RETRY_MS = 200;

/** The lease of a tab that died has to expire, whereas a lock is released when the tab ends. */
const patienceOf = (locks: Locks): number =>
  locks.kind === 'lease' ? 2 * RELOAD_MS + 5000 : RELOAD_MS;

/** The node that a link asks for belongs to another tab. */
export class RunningElsewhere extends Error {
  readonly node: string;

  constructor(node: string) {
    super(`Node ${node} is already running in another tab. Close that tab to run it here.`);
    this.node = node;
  }
}

const tabLock = (ring: string, name: string): string => `dynamo/${ring}/${name}/tab`;

const journalLock = (ring: string, name: string): string => `dynamo/${ring}/${name}`;

/** A browser slows the timers of a hidden tab, whose lease then expires, but not its workers'. */
const hasWorker = async (ring: string, name: string, locks: Locks): Promise<boolean> =>
  locks.kind === 'lease' && (await locks.isHeld(journalLock(ring, name)));

/** Whether any tab supervises the node. */
export const isClaimed = async (ring: string, name: string, locks: Locks): Promise<boolean> =>
  (await locks.isHeld(tabLock(ring, name))) || hasWorker(ring, name, locks);

export async function claimJournal(ring: string, name: string, locks: Locks): Promise<Claim> {
  // A terminated worker also takes a moment to release its lock.
  const claim = await locks.claim(journalLock(ring, name), 5000 + patienceOf(locks));
  if (!claim) throw new RunningElsewhere(name);
  return claim;
}

/** Returns null if another tab has the node. `waits` allows for this tab's own earlier page. */
export async function claimNode(
  ring: string,
  name: string,
  locks: Locks,
  waits: boolean,
): Promise<Identity | null> {
  const until = Date.now() + (waits ? patienceOf(locks) : 0);
  while (await hasWorker(ring, name, locks)) {
    if (Date.now() >= until) return null;
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
  const claim = await locks.claim(tabLock(ring, name), waits ? patienceOf(locks) : 0);
  return claim && { name, claim };
}

/** Claims the first of these names that no tab has, and that is not `taken`. */
export async function claimNew(
  ring: string,
  names: Iterable<string>,
  taken: readonly string[],
  locks: Locks,
): Promise<Identity> {
  let tries = 0;
  for (const name of names) {
    if (taken.includes(name)) continue;
    if (tries++ === TRIES) break;
    const mine = await claimNode(ring, name, locks, false);
    if (mine) return mine;
  }
  throw new Error(`This browser already runs ${TRIES} nodes of this ring, which is the limit.`);
}

/**
 * Chooses the node of a tab that joins a ring: the one that the link names, else `prefer`, which
 * this tab was before a reload, else one of the `known` nodes with a journal, else a new one
 * whose name is not `taken`.
 */
export async function identify(
  { ring, via, as }: RingLink,
  prefer: string,
  locks: Locks,
  known: readonly string[],
  taken = known,
): Promise<Identity> {
  if (as) {
    const mine = await claimNode(ring, as, locks, true);
    if (!mine) throw new RunningElsewhere(as);
    return mine;
  }
  for (const name of known.includes(prefer) ? [prefer, ...known] : known) {
    const mine = await claimNode(ring, name, locks, name === prefer);
    if (mine) return mine;
  }
  return claimNew(ring, via ? syllables() : letters(), taken, locks);
}

/** Runs `work` while no other tab founds this ring or creates one of its nodes. */
export async function exclusively<T>(
  ring: string,
  locks: Locks,
  work: () => Promise<T>,
): Promise<T> {
  const claim = await locks.claim(`dynamo/${ring}/founding`, 60_000);
  if (!claim) throw new Error('Another tab is still starting this ring. Reload to try again.');
  return work().finally(claim.release);
}
