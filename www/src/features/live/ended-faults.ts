/** A tab's nodes start anew with each visit, which ends their faults. The next visit says so. */

import { type Member, partitionOf } from '../../live/observing/members';
import { formerNames } from '../../state/rings';
import { groupOf } from '../../ui/node-groups';

const keyOf = (ring: string): string => `dynamo.ended.${ring}`;

const PARTITION = 'the network partition';
const ENDED = 'That ended';

function noticeOf(members: readonly Member[]): string {
  const killed = members.flatMap((it) => (it.isLocal && it.state === 'killed' ? it.name : []));
  // A node elsewhere remembers the partition.
  const isHealed = partitionOf(members) && members.every(({ isLocal }) => isLocal);
  const faults = [
    ...(killed.length > 0 ? [`the outage of ${groupOf(killed)}`] : []),
    ...(isHealed ? [PARTITION] : []),
  ].join(', and ');
  return (
    faults &&
    `This tab’s nodes stopped when you left the page, and have restarted. ${ENDED} ${faults}.`
  );
}

export function storeEndedFaults(ring: string, members: readonly Member[]): void {
  try {
    sessionStorage.setItem(keyOf(ring), noticeOf(members));
  } catch {
    // Leaving must not fail because the storage is unavailable or full.
  }
}

/** Returns the notice for the previous visit, or '' if that left no fault. */
export function endedFaults(ring: string): string {
  try {
    return sessionStorage.getItem(keyOf(ring)) ?? '';
  } catch {
    return '';
  }
}

/**
 * Returns the page's notice without the claim that a partition has ended, if there is one now.
 * Another page that watches the ring remembers a partition, and imposes it on restarted nodes.
 */
export function withoutLastingPartition(notice: string, members: readonly Member[]): string {
  if (!notice.includes(ENDED) || !partitionOf(members)) return notice;
  return notice.endsWith(`${ENDED} ${PARTITION}.`) ? '' : notice.replace(`, and ${PARTITION}`, '');
}

let hasCheckedDiscard = false;

/**
 * Returns a notice if Chrome has discarded this tab while it ran nodes, which their Web Locks do not
 * prevent. Only the document's first visit gets it.
 */
export function discardNotice(ring: string): string {
  const { wasDiscarded } = document as Document & { wasDiscarded?: boolean };
  const isNews = wasDiscarded && !hasCheckedDiscard && formerNames(ring).some(Boolean);
  hasCheckedDiscard = true;
  return isNews
    ? 'The browser stopped this tab’s nodes in the background, to save memory. They have restarted. Pin the tab to keep them running.'
    : '';
}
