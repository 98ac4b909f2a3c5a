/** Chooses the few recorded requests that the shop's ring draws, at the pace of Explore's sample. */

import type { SampledRequest } from '../../engine/types';
import type { Member } from './members';
import { eventsOf, KIND, type RecordedRequest } from './recorder';

/** The least time between two drawn requests of each kind. Each stays for 1.5 times as long. */
const SPACING_MS = { routine: 400, hinted: 1_100, notable: 900 };

type Kind = keyof typeof SPACING_MS;
/** Nodes are given by their ids. */
type Route = Omit<SampledRequest, 'age'>;

/** Returns whom a request's coordinator has asked, and who has responded. */
export function routeOf({ id, op, via, outcome, steps }: RecordedRequest): Route {
  const node = eventsOf(steps, 'quorum')[0]?.reporter ?? via;
  const own = steps.filter((step) => step.node === node);
  const responses = eventsOf(own, 'acknowledgement');
  const replicas = responses.flatMap((it) => (it.stands_in_for === null ? it.node : []));
  const fallbacks = responses.flatMap((it) => (it.stands_in_for === null ? [] : it.node));
  const asked = eventsOf(own, 'send').flatMap(({ message: { kind, peer, hint_for } }) =>
    Object.values(KIND).includes(kind) ? (hint_for ?? peer) : [],
  );
  const replaced = responses.flatMap(({ stands_in_for }) => stands_in_for ?? []);
  const missed = new Set([...replaced, ...(outcome === 'failed' ? asked : [])]);
  const unreached = [...missed].filter((replica) => !replicas.includes(replica));
  return { id, is_read: op === 'get', outcome, node, replicas, fallbacks, unreached };
}

function kindOf({ outcome, is_read, fallbacks }: Route): Kind {
  if (outcome !== 'current') return 'notable';
  return !is_read && fallbacks.length > 0 ? 'hinted' : 'routine';
}

export class Sample {
  #drawn: { route: Route; kind: Kind; beganAt: number; shownAt: number }[] = [];

  add(requests: readonly RecordedRequest[]): void {
    const now = performance.now();
    for (const request of requests) {
      const route = routeOf(request);
      const kind = kindOf(route);
      if (this.#drawn.some((it) => it.kind === kind && now < it.shownAt + SPACING_MS[kind]))
        continue;
      this.#drawn.push({ route, kind, beganAt: request.beganAt, shownAt: now });
    }
  }

  /** Requests are drawn late, so one from before `faultAt` could seem to reach a dead node. */
  current(members: readonly Member[], faultAt: number): SampledRequest[] {
    const ageOf = (kind: Kind, shownAt: number) =>
      (performance.now() - shownAt) / (1.5 * SPACING_MS[kind]);
    const indices = (ids: readonly number[]) =>
      members.flatMap(({ id }, index) => (ids.includes(id) ? index : []));
    this.#drawn = this.#drawn.filter(
      (it) => ageOf(it.kind, it.shownAt) < 1 && it.beganAt > faultAt,
    );
    return this.#drawn.flatMap(({ route, kind, shownAt }) =>
      indices([route.node]).map((node) => ({
        ...route,
        node,
        age: ageOf(kind, shownAt),
        replicas: indices(route.replicas),
        fallbacks: indices(route.fallbacks),
        unreached: indices(route.unreached),
      })),
    );
  }
}
