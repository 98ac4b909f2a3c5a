/** Draws the inside of the shop's ring: hints at their holders, a request, and the large number. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import type { HintGroup } from '../../engine/types';
import type { RunView } from '../../state/run-store';
import { count } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { drawMark } from '../marks';
import { drawArrow, drawEdge, drawQuorum } from './activity';
import { type Geometry, isNarrow, nodeAt, type Point } from './geometry';
import { drawHints, placeHints } from './hint-counts';
import type { LargeNumber } from './large-number';
import { drawFollowed, drawOutcome } from './requests';
import { route } from './routes';
import type { ShopPicture } from './shop-picture';

const textSize = (g: Geometry): number => Math.max(13, Math.min(34, g.orbit / 8.5));

/** The mean width of a character, relative to the font size. */
const CHARACTER = 0.54;

function drawNumber(
  g: Geometry,
  { value, words, brief, staleReads }: LargeNumber,
): SVGTemplateResult {
  const fitting = g.orbit / (CHARACTER * value.length);
  const large = Math.max(14, Math.min(g.orbit / 4.6, fitting));
  const small = Math.max(11, Math.min(16, g.orbit / 8.2), g.orbit / 11.5);
  const price = staleReads === undefined ? '' : count(staleReads, 'stale read');
  const mark = { x: (-small * CHARACTER * price.length) / 2, y: small * 2.45 };
  return svg`<g class="centre" role="img" aria-label="${value} ${words}${price && `, ${price}`}">
    <text class="figure" y="-2" .style=${`font-size:${large}px`}>${value}</text>
    <text y=${small * 1.35} .style=${`font-size:${small}px`}>${isNarrow(g) ? brief : words}</text>
    ${
      price
        ? svg`<text class="l stale-count" x=${mark.x + small * 0.8} y=${small * 2.8}
            .style=${`font-size:${small}px`}>${price}</text>${drawMark('stale', mark, small)}`
        : nothing
    }</g>`;
}

export function drawOverview(g: Geometry, picture: ShopPicture): SVGTemplateResult {
  const { number, followed, handoffs = [], ticks = [] } = picture;
  const hints = placeHints(g, picture.hints);
  const extra = number.staleReads === undefined ? 0 : g.orbit * 0.14;
  const centre = { x: 0, y: extra / 2, width: g.orbit * 0.9, height: g.orbit * 0.34 + extra };
  const obstacles = { hints, centre };
  const handoff = ({ holder, target }: HintGroup) =>
    drawArrow(
      route(g, obstacles, { node: holder, isHint: true }, { node: target }),
      'hinted flowing',
      g.k,
    );
  const arrows = () => [
    followed ? keyed(followed.id, drawFollowed(g, followed, obstacles)) : nothing,
    handoffs.map(handoff),
  ];
  const layout = [
    hints.map((it) => [it.holder, it.width]),
    handoffs.map((it) => [it.holder, it.target]),
  ].join(' ');
  return svg`<g class="overview">${drawHints(g, hints)} ${guard([g, followed, layout], arrows)}
    <g aria-hidden="true">${ticks.map((request) => drawOutcome(g, request))}</g>
    ${drawNumber(g, number)}</g>`;
}

/** Draws one step of a story. */
export function drawSpotlight(
  g: Geometry,
  run: RunView,
  { edges, quorum, marked = [] }: Spotlight,
) {
  const replies = quorum?.nodes.map((node) => ({ node, name: run.nodeName(node) })) ?? [];
  const outline = ({ x, y }: Point) =>
    svg`<circle class="in-focus" cx=${x} cy=${y} r=${g.disc + 5} />`;
  return svg`<g class="overview spotlight">${edges.map(({ from, to, look }) => drawEdge(g, from, to, look))}
    ${marked.map((node) => outline(nodeAt(g, node)))}
    ${quorum ? drawQuorum({ ...quorum, replies, tints: g.tints }, textSize(g) * 0.85) : nothing}</g>`;
}
