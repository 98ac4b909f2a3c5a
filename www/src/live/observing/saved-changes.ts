/** Counts the accepted cart changes that a strict quorum would have refused, as the simulator does. */

import { separates } from '../../../shared/links/partition';
import { type Member, partitionOf } from './members';
import type { ObservedRing } from './observed-ring';

type Source = Pick<ObservedRing, 'members' | 'reports' | 'placementOf'>;

/** Counts the replicas that a node can reach. Returns nothing if the state of one is unknown. */
export function reachableReplicas(
  members: readonly Member[],
  via: number,
  replicas: readonly number[],
): number | undefined {
  const partition = partitionOf(members);
  const near = replicas.filter((replica) => !partition || !separates(partition, via, replica));
  const states = near.map((replica) => members.find(({ id }) => id === replica)?.state);
  const isKnown = states.every((state) => state === 'up' || state === 'killed');
  return isKnown ? states.filter((state) => state === 'up').length : undefined;
}

export class SavedChanges {
  #tally = { count: 0, isKnown: true };
  /** The replicas of each cart in one revision of the ring. */
  #placements = { revision: -1, byKey: new Map<string, number[]>() };

  constructor(private readonly ring: Source) {}

  /** Undefined unless the quorum is sloppy, and reachability was known for every change. */
  get count(): number | undefined {
    const isSloppy = this.ring.reports?.view?.ring.quorum === 'sloppy';
    return isSloppy && this.#tally.isKnown ? this.#tally.count : undefined;
  }

  restart(): void {
    this.#tally = { count: 0, isKnown: true };
  }

  /** Call it when the node `via` has acknowledged a shopper's write. */
  async onAccepted(key: string, via: number): Promise<void> {
    const [{ members, reports }, tally] = [this.ring, this.#tally];
    if (!reports?.view || this.count === undefined) return;
    const { ring, revision } = reports.view;
    const need = Math.max(ring.r, ring.w);
    const absent = members.filter(({ state }) => state !== 'up');
    if (absent.length <= ring.n - need && !partitionOf(members)) return;
    const replicas = await this.#replicasOf(key, revision).catch(() => undefined);
    const reachable = replicas && reachableReplicas(members, via, replicas);
    if (reachable === undefined) tally.isKnown = false;
    else if (reachable < need) tally.count += 1;
  }

  async #replicasOf(key: string, revision: number): Promise<number[]> {
    if (revision !== this.#placements.revision) this.#placements = { revision, byKey: new Map() };
    const { byKey } = this.#placements;
    const replicas = byKey.get(key) ?? (await this.ring.placementOf(key)).replicas;
    byKey.set(key, replicas);
    return replicas;
  }
}
