/** Follow one write: chooses a recorded write, and holds the step of it that is shown. */

import type { Ring } from '../../engine/types';
import { partitionOf } from './members';
import type { ObservedRing } from './observed-ring';
import type { RecordedRequest } from './recorder';
import { routeOf } from './sample';
import { isTellable, tellWrite, type WriteStep } from './write-story';

const SEARCH_MS = 5_000;
const AGAIN_MS = 200;
const NONE_FOUND =
  'No write was recorded whole in the last few seconds. Try again while writes succeed.';

export interface FollowedWrite {
  write: RecordedRequest;
  ring: Ring;
  steps: WriteStep[];
  /** The index of the step that is shown. */
  at: number;
}

/** A story is plainest if the write succeeds, and a fallback node is not also its coordinator. */
function plainestOf(writes: readonly RecordedRequest[]): RecordedRequest | undefined {
  const isCoordinatedBy = (role: 'replicas' | 'fallbacks', write: RecordedRequest) => {
    const route = routeOf(write);
    return route[role].includes(route.node);
  };
  const plain = writes.filter((it) => it.outcome !== 'failed' && !isCoordinatedBy('fallbacks', it));
  return plain.findLast((it) => isCoordinatedBy('replicas', it)) ?? plain.at(-1);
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
  async follow(): Promise<void> {
    const [{ ring }, search] = [this, {}];
    this.#search = search;
    ring.ui.changed();
    try {
      const write = await this.#find();
      const [members, view] = [ring.members, ring.reports?.view];
      const placement = await ring.placementOf(write.key);
      if (search !== this.#search || !view) return;
      const steps = tellWrite(write, { ring: view.ring, members, placement });
      this.story = { write, ring: view.ring, steps, at: 0 };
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

  async #find(): Promise<RecordedRequest> {
    for (const end = performance.now() + SEARCH_MS; ; ) {
      const { members, recorder, reports, faultAt, situation } = this.ring;
      // The story describes the ring as it is now.
      const since = Math.max(faultAt, situation?.actions.at(-1)?.from_ms ?? 0);
      const isMember = (node: number) => members.some(({ id }) => id === node);
      const writes = recorder.requests
        .filter((one) => one.beganAt > since && one !== this.story?.write && isTellable(one))
        .filter(({ steps }) => steps.every(({ node }) => isMember(node)));
      const hasFault = members.some(({ state }) => state !== 'up') || partitionOf(members) !== null;
      const n = reports?.view?.ring.n ?? 0;
      const apt = writes.filter((one) => routeOf(one).replicas.length < n === hasFault);
      const isLate = performance.now() > end;
      const write = plainestOf(apt) ?? (isLate && (apt.at(-1) ?? writes.at(-1)));
      if (write) return write;
      if (isLate) throw new Error(NONE_FOUND);
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}
