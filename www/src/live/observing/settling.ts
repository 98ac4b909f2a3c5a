/** Decides when a ring's start is over. Until then, a silent or suspected member is no fault. */

import { separates } from '../../../shared/links/partition';
import { type Member, partitionOf } from './members';

/** The longest wait for the nodes to find each other, by the number that this browser runs. */
const SETTLE_MS = { least: 5_000, perNode: 800 };
/** Another tab starts its nodes in turns. The next one reports within this time, or is down. */
const NEXT_NODE_MS = { perNode: 400, most: 15_000 };

export class Settling {
  /** The time of the first check with members, since the latest progress. */
  #since: number | undefined;
  #mostReporting = 0;

  constructor(private readonly isPolled: (node: number) => boolean) {}

  /** Restarts the time limits. */
  onProgress(): void {
    this.#since = undefined;
  }

  /** Without a server, all members run in the tabs of this browser. */
  isOver(members: readonly Member[], hasServer: boolean): boolean {
    if (members.length === 0) return false;
    const inBrowser = members.filter(({ isLocal }) => isLocal || !hasServer);
    const reporting = inBrowser.filter(({ observed }) => observed?.report).length;
    if (reporting > this.#mostReporting) this.onProgress();
    this.#mostReporting = Math.max(reporting, this.#mostReporting);
    this.#since ??= performance.now();
    const waitedMs = performance.now() - this.#since;
    if (waitedMs > Math.max(SETTLE_MS.least, SETTLE_MS.perNode * inBrowser.length)) return true;
    const awaitsTab =
      !hasServer && waitedMs < Math.min(NEXT_NODE_MS.most, NEXT_NODE_MS.perNode * members.length);
    const isAwaited = ({ id, observed, absence, isLocal }: Member) =>
      !observed?.report &&
      !absence &&
      this.isPolled(id) &&
      (isLocal || awaitsTab || !observed?.isSilent);
    return !members.some(isAwaited) && !hasFalseSuspicion(members);
  }
}

/** A node that starts early suspects those that start late, until they answer its probes. */
function hasFalseSuspicion(members: readonly Member[]): boolean {
  const up = new Set(members.flatMap(({ id, state }) => (state === 'up' ? id : [])));
  const partition = partitionOf(members);
  return members.some(({ id, observed }) =>
    observed?.report?.node?.suspects.some(
      (other) => up.has(other) && !(partition && separates(partition, id, other)),
    ),
  );
}
