/** Draws a sample of the shop's requests, each from its coordinator to the nodes that it asked. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { SampledRequest } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { drawOutcome } from '../outcome-marks';
import { edgeCurve } from './activity';
import { type Geometry, nodeAt, pt } from './geometry';

/** A request fades during the last part of its time in the sample. */
const FADING = 0.35;

function drawRequest(
  g: Geometry,
  request: SampledRequest,
  isDown: (node: number) => boolean,
): SVGTemplateResult {
  const { node, outcome, age, is_read, replicas, fallbacks, unreached } = request;
  const isHinted = outcome === 'current' && !is_read && fallbacks.length > 0;
  const look = isHinted ? 'with-hint' : outcome === 'current' ? 'routine' : 'notable';
  const legs = (targets: readonly number[], kind: string) =>
    targets
      .filter((to) => to !== node)
      .map((to) => {
        const { a, c, b } = edgeCurve(g, node, to);
        const end = kind === 'unreached' ? 'm-4-4l8 8m0-8l-8 8' : 'h0.01';
        return svg`<g class="leg ${kind}"><path pathLength="1" d="M${pt(a)}Q${pt(c)} ${pt(b)}" />
        <path d="M${pt(b)}${end}" /></g>`;
      });
  // In a partition most writes leave hints, and their lines across it would hide the ring.
  const passed = isHinted ? unreached.filter(isDown) : [];
  const { x, y } = nodeAt(g, node);
  const corner = { x: x + g.disc * 0.8, y: y - g.disc * 0.8 };
  const badge = svg`<g transform="translate(${pt(corner)}) scale(${Math.max(0.9, g.disc / 17)})">
    <circle r="8" />${drawOutcome(outcome)}</g>`;
  return svg`<g class="sampled ${look} saw-${outcome}"
      opacity=${Math.min(1, (1 - age) / FADING).toFixed(1)}>
    ${legs(outcome === 'failed' ? unreached : passed, 'unreached')}
    ${legs(replicas, 'to-replica')} ${legs(fallbacks, 'to-fallback')}
    ${look === 'notable' ? badge : nothing}</g>`;
}

/** The panel gives a screen reader the same outcomes as counts. */
export function drawRequests(g: Geometry, run: RunView): SVGTemplateResult {
  const { answers, health } = run.snap ?? {};
  const isDown = (node: number) =>
    health?.health.outstanding.down.includes(run.nodeName(node)) ?? false;
  return svg`<g aria-hidden="true">${repeat(
    answers?.requestSample ?? [],
    ({ id }) => id,
    (request) => drawRequest(g, request, isDown),
  )}</g>`;
}
