/** Chooses the key that a view shows: in the shop, the selected cart or one that a fault affected. */

import { nodeOf } from '../engine/actions';
import type { KeyState, WorldState } from '../engine/types';
import type { App } from './app';
import { CART } from './content/scenarios';
import type { RunView } from './run-store';
import { isShop } from './shop/scenario';

type Deps = Pick<App, 'run' | 'ui'>;

/** How much a cart has to show of a fault. */
const RANK = { touched: 1, short: 2, hinted: 3, siblings: 4, offline: 5, lost: 6 };
/** Within a rank, replicas that differ come first: their Merkle trees show something. */
const DIFFERS = 0.5;
const RANK_OF_STATE: Record<KeyState, number> = {
  replicated: 0,
  under_replicated: RANK.short,
  hinted: RANK.hinted,
  offline: RANK.offline,
  lost: RANK.lost,
};

export const BY_NUMBER = new Intl.Collator('en', { numeric: true }).compare;

export const cartCount = (run: RunView): number =>
  Math.max(0, ...run.scheduled.map(({ shop }) => shop?.carts ?? 0));

/** Returns the carts that the latest incident has affected, each with its rank. */
export function affectedCarts(run: RunView): Map<string, number> {
  const ranks = new Map<string, number>();
  const { health: report, state, failed = [] } = run.snap ?? {};
  if (!report || !run.incident || !state) return ranks;
  const began_ms = run.incident.from_ms;
  const isDuring = ({ at_ms }: { at_ms: number }) => at_ms >= began_ms;
  const raise = (key: unknown, rank: number) => {
    if (typeof key === 'string' && rank > (ranks.get(key) ?? 0)) ranks.set(key, rank);
  };
  // The report lists no keys of a large ring, and knows nothing of those that have recovered.
  const nodes = run.incident.causes.filter(({ kind }) => kind !== 'leave').map(nodeOf);
  for (const node of new Set(nodes)) {
    for (const key in state.nodes[node]?.keys) raise(key, RANK.touched);
  }
  for (const { hints } of Object.values(state.nodes)) {
    for (const { key } of hints) raise(key, RANK.hinted);
  }
  for (const { kind, key } of run.marks.filter(isDuring)) {
    if (kind === 'hint-delivered') raise(key, RANK.short);
  }
  for (const { key, started_ms } of failed) if (started_ms >= began_ms) raise(key, RANK.hinted);
  for (const { key, angle, state } of report.keys) {
    raise(key, RANK_OF_STATE[state]);
    // Two shoppers at once make siblings too, without any fault.
    if (ranks.has(key) && report.siblings.includes(angle)) raise(key, RANK.siblings);
  }
  for (const { key } of [...report.lost, ...report.discarded].filter(isDuring))
    raise(key, RANK.lost);
  for (const key of differingKeys(state)) {
    const rank = ranks.get(key);
    if (rank) raise(key, rank + DIFFERS);
  }
  return ranks;
}

/** Returns the keys of which two nodes store different versions. */
function differingKeys({ nodes }: WorldState): Set<string> {
  const [stored, differing] = [new Map<string, string>(), new Set<string>()];
  for (const [key, versions] of Object.values(nodes).flatMap(({ keys }) => Object.entries(keys))) {
    const ids = versions
      .map(({ id }) => id)
      .sort()
      .join();
    if ((stored.get(key) ?? ids) !== ids) differing.add(key);
    stored.set(key, ids);
  }
  return differing;
}

/** Returns the busiest of the most affected carts, or `before` if that is affected too. */
function bestCart(run: RunView, before = ''): string {
  const ranks = affectedCarts(run);
  const top = Math.max(0, ...new Set(ranks.values()));
  if (before && (ranks.get(before) ?? 0) >= Math.min(top, RANK.short)) return before;
  const requests = new Map<string, number>();
  for (const { kind, key } of run.marks) {
    if (kind === 'answer' && typeof key === 'string')
      requests.set(key, (requests.get(key) ?? 0) + 1);
  }
  const carts = top
    ? [...ranks.keys()].filter((key) => ranks.get(key) === top)
    : [...requests.keys()];
  return carts.sort((a, b) => (requests.get(b) ?? 0) - (requests.get(a) ?? 0))[0] ?? 'cart-0';
}

/** The cart that a run's views have shown last, so that the next view continues with it until the next fault. */
const lastShown = new WeakMap<RunView['source'], { key: string; fault_ms?: number }>();

/** A view keeps its cart while it is open. The selection stays empty, so the ring keeps its overview. */
export class CartChoice {
  #source: RunView['source'] | undefined;
  #key = '';

  constructor(private readonly app: Deps) {}

  get key(): string {
    const { run, ui } = this.app;
    if (!isShop(run)) return ui.selection.key || CART;
    // A run that has just been opened has no snapshot of its own yet.
    if (run.marksFrom === 0) return ui.selection.key || 'cart-0';
    const { key } = ui.selection;
    if (this.#source !== run.source || (key && key !== this.#key)) {
      const [last, fault_ms] = [lastShown.get(run.source), run.incident?.causes.at(-1)?.from_ms];
      this.#key = key || bestCart(run, last?.fault_ms === fault_ms ? last?.key : '');
      this.#source = run.source;
      lastShown.set(run.source, { key: this.#key, fault_ms });
    }
    return this.#key;
  }
}
