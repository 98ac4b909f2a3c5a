/** The keys that moved between nodes during a lesson's step or on the whiteboard: arrows that stay, with a count. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { Rebalancing, ReplicaMoves } from '../../engine/types';
import type { Trace } from '../../state/guide/reading';
import type { RunView } from '../../state/run-store';
import { count, figure, valueText } from '../../state/text';
import { drawCount, drawEdge, edgeCurve } from './activity';
import { type Geometry, pt, split } from './geometry';
import { boxAround } from './placement';
import type { Box } from './words';

interface Route {
  from: number;
  to: number;
  /** What travelled: the names of keys, or their number. */
  cargo: string[];
  /** Where along the arrow a count stands, from 0 to 1: away from where the arrows meet. */
  countAt?: number;
}

export interface Transfers {
  routes: Route[];
  at_ms: number;
  /** The two lines in the centre. Without them, the request stays in view. */
  total?: [figure: string, words: string];
  /** Those of a join or a leave. */
  moves?: readonly ReplicaMoves[];
}

const NAMES_MAX = 3;

/** In a what-if, `moved_ms` is the time of the latest move. Its account names only the repairs since. */
export function transfersOf(run: RunView, since: Trace, moved_ms?: number): Transfers | null {
  const from_ms = moved_ms ?? since.start_ms;
  const repairs = antiEntropy(run, from_ms, moved_ms === undefined);
  return rebalancing(run, since.start_ms) ?? repairs ?? readRepair(run, from_ms);
}

/** Returns how many replicas a node has received, less those that it has given away. */
export const gainOf = (moves: readonly ReplicaMoves[], node: string): number =>
  moves.reduce(
    (sum, it) => sum + it.moved * (Number(it.to === node) - Number(it.from === node)),
    0,
  );

/** A node that is down sends nothing, although its replicas move. */
export function routesOf(run: RunView, moves: readonly ReplicaMoves[]): Route[] {
  const isToOne = moves.every(({ to }) => to === moves[0]?.to);
  return moves.flatMap(({ from, to, moved }) => {
    const ends = { from: run.nodeIndex(from ?? ''), to: run.nodeIndex(to) };
    const isDrawn =
      ends.from >= 0 && ends.to >= 0 && run.snap?.state.nodes[from ?? '']?.state !== 'crashed';
    return isDrawn && moved > 0
      ? { ...ends, cargo: [String(moved)], countAt: isToOne ? 0.2 : 0.7 }
      : [];
  });
}

export const transfersOfMoves = (
  run: RunView,
  { moved, replicas, routes }: Rebalancing,
): Transfers => ({
  routes: routesOf(run, routes),
  total: [`${figure(moved)} of ${figure(replicas)}`, 'replicas moved'],
  moves: routes,
  at_ms: run.frame.now,
});

function rebalancing(run: RunView, start_ms: number): Transfers | null {
  const hasChanged = run.snap?.ring.changes?.some(({ at_ms }) => at_ms >= start_ms);
  // An erased disk may have taken the replicas that have moved.
  if (run.actions.some(({ kind, from_ms }) => kind === 'erase' && from_ms >= start_ms)) return null;
  const moves = hasChanged && run.snap?.health?.rebalancing;
  return moves && moves.moved > 0 ? transfersOfMoves(run, moves) : null;
}

function antiEntropy(run: RunView, start_ms: number, hasTotal: boolean): Transfers | null {
  const events = run.marks.filter(({ kind, at_ms }) => kind === 'mended' && at_ms >= start_ms);
  const last = events.at(-1);
  if (!last) return null;
  const routes = new Map<string, Route>();
  for (const { node: to = 0, peer: from = 0, key = '' } of events) {
    const route = routes.get(`${from} ${to}`) ?? { from, to, cargo: [] };
    route.cargo.push(run.keyName(valueText(key)));
    routes.set(`${from} ${to}`, route);
  }
  const receivers = new Set(events.map(({ node }) => node));
  const outOf = hasTotal && receivers.size === 1 ? ` of ${run.frame.nodeKeys(last.node ?? 0)}` : '';
  const isOneKey = receivers.size > 1 && new Set(events.map(({ key }) => key)).size === 1;
  const total: Transfers['total'] = [
    `${events.length}${outOf}`,
    `${isOneKey ? 'replicas' : 'keys'} repaired`,
  ];
  return { routes: [...routes.values()], total, at_ms: last.at_ms };
}

function readRepair(run: RunView, start_ms: number): Transfers | null {
  const key = run.snap?.key?.key;
  const events = run.marks.filter(
    (one) => one.kind === 'read-repair' && one.at_ms >= start_ms && one.key === key,
  );
  const routes = events.flatMap(({ node: from = 0, peer: to = 0 }) =>
    from === to ? [] : { from, to, cargo: ['read repair'] },
  );
  return routes.length ? { routes: routes.slice(-NAMES_MAX), at_ms: events[0]?.at_ms ?? 0 } : null;
}

/** Appends the room that the names of keys take to `taken`. */
export function drawTransfers(
  g: Geometry,
  { routes, total }: Transfers,
  size: number,
  taken: Box[],
) {
  const small = Math.max(11, size * 0.75);
  // With many tokens, the nodes stand inside the ring.
  const hasRoom = g.onCircle || g.orbit - g.disc > 4 * size;
  return svg`${routes.map(({ from, to }) => drawEdge(g, from, to, 'transfer'))}
    ${routes.map((route) => drawCargo(g, route, small, taken))}
    ${total && hasRoom ? drawCount(...total, size) : nothing}`;
}

function drawCargo(g: Geometry, route: Route, size: number, taken: Box[]): SVGTemplateResult[] {
  const { from, to, countAt } = route;
  const isLong = route.cargo.length > (g.phone ? 1 : NAMES_MAX);
  const cargo = isLong ? [count(route.cargo.length, 'key')] : route.cargo;
  const { a, c, b } = edgeCurve(g, from, to);
  const path = `offset-path:path("M${pt(a)}Q${pt(c)} ${pt(b)}")`;
  return cargo.map((text, i) => {
    const [width, height] = [size * (text.length * 0.58 + 0.9), size * 1.5];
    const distance = 100 * (countAt ?? (isLong ? 0.25 : 1 - (i + 1) / (cargo.length + 1)));
    if (!countAt && !g.phone)
      taken.push(boxAround(split({ a, c, b }, distance / 100).at, { width, height }));
    return svg`<g class="cargo" .style=${`${path};offset-distance:${distance}%`}>
      <rect x=${-width / 2} y=${-height / 2} width=${width} height=${height} rx=${height / 3} />
      <text y=${size * 0.35} .style=${`font-size:${size}px`}>${text}</text></g>`;
  });
}
