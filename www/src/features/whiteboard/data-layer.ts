/** What the whiteboard's ring shows of many keys: a dot for each, and the replicas that travel. */

import { type SVGTemplateResult, svg } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Ring } from '../../engine/types';
import { isUnderWay } from '../../state/added-keys';
import { count, figure } from '../../state/text';
import { edgeCurve } from '../../ui/ring/activity';
import { type Geometry, pt } from '../../ui/ring/geometry';
import { routesOf, type Transfers, transfersOfMoves } from '../../ui/ring/transfers';
import { tintOf } from '../../ui/tint';
import type { Board } from './board';

/** So many of the latest dots travel along each arrow. */
const TRAVELLERS_MAX = 10;
const STAGGER_S = 0.12;

/** Returns the first replica of the keys at an angle. */
export function ownerAt({ owners, ends, partitions }: Ring, angle: number): number {
  let low = ends ? 0 : Math.floor(angle * partitions);
  for (let high = ends?.length ?? 0; ends && low < high;) {
    const middle = (low + high) >> 1;
    if ((ends[middle] ?? 1) < angle) low = middle + 1;
    else high = middle;
  }
  // A range has no owner while its token is being removed.
  for (let i = 0; i < partitions; i++) {
    const owner = owners[(low + i) % partitions];
    if (typeof owner === 'number') return owner;
  }
  return 0;
}

/** Returns the arrows and the count that go with the caption, if that is about many keys. */
export function transfersOfBoard(board: Board): Transfers | null {
  const { statement, moves, ring } = board;
  const { run } = ring;
  if (moves && moves.moved > 0) return transfersOfMoves(run, moves);
  const at_ms = run.frame.now;
  if (statement?.is === 'recovery' && statement.refill?.stored) {
    const { routes, stored } = statement.refill;
    const total: Transfers['total'] = [count(stored, 'replica'), `refilled on ${statement.node}`];
    return { routes: routesOf(run, routes), total, at_ms };
  }
  if (statement?.is !== 'reads' || !isUnderWay(statement.batch)) return null;
  const { succeeded, requests } = statement.batch;
  return {
    routes: [],
    total: [`${figure(succeeded)} of ${figure(requests)}`, 'reads answered'],
    at_ms,
  };
}

/** Each replica that arrives sends a dot along its arrow, once. */
export function drawTravellers(g: Geometry, { routes }: Transfers): SVGTemplateResult {
  const dots = routes.flatMap(({ from, to, cargo }) => {
    const { a, c, b } = edgeCurve(g, from, to);
    const moved = Number(cargo[0]);
    return Array.from({ length: Math.min(moved, TRAVELLERS_MAX) }, (_, i) => ({
      id: `${from} ${to} ${moved - i}`,
      tint: tintOf(from, g.tints),
      style: `offset-path:path("M${pt(a)}Q${pt(c)} ${pt(b)}");animation-delay:${((moved - i) % TRAVELLERS_MAX) * STAGGER_S}s`,
    }));
  });
  const draw = ({ tint, style }: (typeof dots)[number]) =>
    svg`<circle class=${tint} r=${4.5 * g.k} .style=${style} />`;
  return svg`<g class="board-travellers" aria-hidden="true">${repeat(dots, ({ id }) => id, draw)}</g>`;
}
