/** Chooses the few recorded requests that the shop's ring draws, at the pace of Explore's sample. */

import type { RequestOutcome, Route, SampledRequest } from '../../engine/types';
import type { Member } from './members';

/** The least time between two drawn requests of each kind. Each stays for 1.5 times as long. */
const SPACING_MS = { routine: 400, hinted: 1_100, notable: 900 };
const VERDICTS_MAX = 1_000;

type Kind = keyof typeof SPACING_MS;

export class Sample {
  #drawn: { route: Route; outcome: RequestOutcome; kind: Kind; shownAt: number }[] = [];
  /** By tag. The nodes report only a sample of the writes, so the shoppers' ledger judges the reads. */
  readonly #verdicts = new Map<Route['tag'] | undefined, RequestOutcome>();

  onVerdict(tag: number | undefined, outcome: RequestOutcome): void {
    const [oldest] = this.#verdicts.set(tag, outcome).keys();
    if (this.#verdicts.size > VERDICTS_MAX) this.#verdicts.delete(oldest);
  }

  add(routes: readonly Route[]): void {
    const now = performance.now();
    for (const route of routes) {
      const outcome = route.is_failed ? 'failed' : (this.#verdicts.get(route.tag) ?? 'current');
      const isHinted = !route.is_read && route.fallbacks.length > 0;
      const kind = outcome !== 'current' ? 'notable' : isHinted ? 'hinted' : 'routine';
      if (!this.#drawn.some((it) => it.kind === kind && now < it.shownAt + SPACING_MS[kind]))
        this.#drawn.push({ route, outcome, kind, shownAt: now });
    }
  }

  /** Requests are drawn late, so one from before `faultAt` could seem to reach a dead node. */
  current(members: readonly Member[], faultAt: number): SampledRequest[] {
    const ageOf = (kind: Kind, shownAt: number) =>
      (performance.now() - shownAt) / (1.5 * SPACING_MS[kind]);
    const indices = (ids: readonly number[]) =>
      members.flatMap(({ id }, index) => (ids.includes(id) ? index : []));
    this.#drawn = this.#drawn.filter(
      (it) => ageOf(it.kind, it.shownAt) < 1 && it.route.began_ms > faultAt,
    );
    return this.#drawn.flatMap(({ route, outcome, kind, shownAt }) =>
      indices([route.node]).map((node) => ({
        id: String(route.op),
        is_read: route.is_read,
        outcome,
        node,
        age: ageOf(kind, shownAt),
        replicas: indices(route.replicas),
        fallbacks: indices(route.fallbacks),
        unreached: indices(route.unreached),
      })),
    );
  }
}
