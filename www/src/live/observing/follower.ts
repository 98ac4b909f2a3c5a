/** Follow one write: chooses a recorded write, and holds the step of it that is shown. */

import type { RecordedWrite } from '../../engine/types';
import { partitionOf } from './members';
import type { ObservedRing } from './observed-ring';
import { type Recording, tellWrite, type WriteStep } from './write-story';

const SEARCH_MS = 5_000;
const AGAIN_MS = 200;
const NONE_FOUND =
  'No write was recorded whole in the last few seconds. Try again while writes succeed.';

export interface FollowedWrite extends Recording {
  steps: WriteStep[];
  /** The index of the step that is shown. */
  at: number;
}

/** A write that ranks below this is worth showing without waiting for a better one. */
const CLEAR = 2;

/** Ranks a write as an example; the lowest is best. It should have fewer replicas than `wanted`. */
export function rankOf(write: RecordedWrite, wanted: number): number {
  const { node, replicas, fallbacks } = write.route;
  // Each flaw outweighs all those after it.
  const flaws = [
    write.route.is_failed,
    replicas.length >= wanted,
    !write.value,
    write.has_met_hint,
    fallbacks.includes(node),
    !replicas.includes(node),
  ];
  return flaws.reduce((rank, has) => 2 * rank + Number(has), 0);
}

export class Follower {
  story: FollowedWrite | null = null;
  /** Identifies the search in progress. */
  #search: object | null = null;

  constructor(private readonly ring: ObservedRing) {}

  get isSearching(): boolean {
    return this.#search !== null;
  }

  get step(): WriteStep | undefined {
    return this.story?.steps[this.story.at];
  }

  /** Shows a recent write other than the present one. During a fault, it waits for an affected one. */
  async follow(via?: readonly number[]): Promise<void> {
    const [{ ring }, search] = [this, {}];
    this.#search = search;
    ring.ui.changed();
    try {
      const write = await this.#find(via);
      const { members, reports } = ring;
      const view = reports?.view;
      const placement = await ring.placementOf(write.key);
      if (search !== this.#search || !reports || !view) return;
      const hasHandoff = ring.situation?.hasHandoff ?? false;
      const { observer } = reports;
      const recording = { write, ring: view.ring, members, placement, hasHandoff, observer };
      this.story = { ...recording, steps: tellWrite(recording), at: 0 };
    } catch (error) {
      if (search === this.#search) throw error;
    } finally {
      if (search === this.#search) this.#search = null;
      ring.update();
    }
  }

  move(by: number): void {
    const { story } = this;
    if (story) story.at = Math.max(0, Math.min(story.steps.length - 1, story.at + by));
    this.ring.update();
  }

  close(): void {
    [this.story, this.#search] = [null, null];
    this.ring.update();
  }

  async #find(via?: readonly number[]): Promise<RecordedWrite> {
    for (const end = performance.now() + SEARCH_MS; ;) {
      const { members, reports, faultAt, situation } = this.ring;
      // The story describes the ring as it is now.
      const since = Math.max(faultAt, situation?.actions.at(-1)?.from_ms ?? 0);
      const isMember = (node: number) => members.some(({ id }) => id === node);
      const writes = (reports?.observer.recordedWrites(reports.reportedAt) ?? [])
        .filter(({ route }) => route.began_ms > since && route.op !== this.story?.write.route.op)
        .filter((one) => via?.includes(one.via) ?? true)
        .filter(({ via, route, stored }) => [via, route.node, ...stored].every(isMember));
      const hasFault = members.some(({ state }) => state !== 'up') || partitionOf(members) !== null;
      const { n = 0, w = 0, quorum } = reports?.view?.ring ?? {};
      const apt = writes.filter((one) => one.route.replicas.length < n === hasFault);
      const isLate = performance.now() > end;
      // Just after a fault, the count of saved changes may still be about to rise.
      const isFresh = performance.now() < since + SEARCH_MS;
      const mayLackQuorum =
        members.filter(({ state }) => state !== 'up').length > n - w || partitionOf(members);
      const expectsSaved =
        !via &&
        quorum === 'sloppy' &&
        mayLackQuorum &&
        (isFresh || situation?.report.saved_changes !== 0);
      const rank = (one: RecordedWrite) => rankOf(one, expectsSaved ? w : Infinity);
      const best = apt.sort((one, other) => rank(other) - rank(one)).at(-1);
      const write = isLate ? (best ?? writes.at(-1)) : best && rank(best) < CLEAR && best;
      if (write) return write;
      if (isLate) throw new Error(NONE_FOUND);
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}
