/** Tells the engine's count of saved changes which replicas each accepted change could reach. */

import { SavedChangeCount } from '../../../pkg/dynamo_peer.js';
import { separates } from '../../../shared/links/partition';
import { type Member, partitionOf } from './members';
import type { ObservedRing } from './observed-ring';

type Source = Pick<ObservedRing, 'members' | 'reports' | 'placementOf'>;

/** Returns whether one node gets a response from another, if that is known. */
function reaches(members: readonly Member[], from: number, to: number): boolean | undefined {
  const partition = partitionOf(members);
  const state = members.find(({ id }) => id === to)?.state;
  if (state === 'killed' || (partition && separates(partition, from, to))) return false;
  return state === 'up' ? true : undefined;
}

/** Counts the replicas that a node can reach. Returns nothing if the state of one is unknown. */
export function reachableReplicas(
  members: readonly Member[],
  via: number,
  replicas: readonly number[],
): number | undefined {
  const answers = replicas.map((replica) => reaches(members, via, replica));
  return answers.includes(undefined) ? undefined : answers.filter(Boolean).length;
}

export class SavedChanges {
  #opened: SavedChangeCount | undefined;
  /** The replicas of each cart in one revision of the ring. */
  #placements = { revision: -1, byKey: new Map<string, number[]>() };

  constructor(private readonly ring: Source) {}

  /** The engine loads after the page. */
  get #tally(): SavedChangeCount {
    this.#opened ??= new SavedChangeCount();
    return this.#opened;
  }

  /** Undefined unless the quorum is sloppy, and reachability was known for every change. */
  get count(): number | undefined {
    const isSloppy = this.ring.reports?.view?.ring.quorum === 'sloppy';
    return isSloppy ? this.#tally.count() : undefined;
  }

  restart(): void {
    this.#opened = undefined;
  }

  /** Call it when the node `via` has acknowledged a shopper's write. */
  async onAccepted(key: string, via: number): Promise<void> {
    const [{ members, reports }, tally] = [this.ring, this.#tally];
    if (!reports?.view || this.count === undefined) return;
    const { ring, revision } = reports.view;
    if (members.every(({ state }) => state === 'up') && !partitionOf(members)) return;
    const replicas = await this.#replicasOf(key, revision).catch(() => undefined);
    if (!replicas) return tally.onUnknown();
    const rowOf = (from: number) => replicas.map((to) => reaches(members, from, to));
    tally.onAccepted(ring.r, ring.w, [...replicas, via].map(rowOf));
  }

  async #replicasOf(key: string, revision: number): Promise<number[]> {
    if (revision !== this.#placements.revision) this.#placements = { revision, byKey: new Map() };
    const { byKey } = this.#placements;
    const replicas = byKey.get(key) ?? (await this.ring.placementOf(key)).replicas;
    byKey.set(key, replicas);
    return replicas;
  }
}
