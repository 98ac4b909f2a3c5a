/** Draws the inside of the shop's ring: hints at their holders, a request, and the large number. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { keyed } from 'lit/directives/keyed.js';
import type { RunView } from '../../state/run-store';
import { count } from '../../state/text';
import type { Spotlight } from '../../state/ui-state';
import { drawMark } from '../marks';
import { drawArrow, drawQuorum, onRingOf } from './activity';
import { isCrowded, type Label } from './beside';
import { type Geometry, isNarrow, nodeAt, pt } from './geometry';
import { drawHints, placeHints } from './hint-counts';
import type { LargeNumber } from './large-number';
import { outlineOf } from './nodes';
import { drawGain, type Flights } from './recovery';
import { drawFollowed, drawOutcome } from './requests';
import { loop } from './routes';
import type { ShopPicture } from './shop-picture';
import { isOverSocket } from './sockets';

const textSize = (g: Geometry): number =>
  Math.max(g.split?.isStacked === false ? 20 : 13, Math.min(34, g.orbit / 8.5));

/** The mean width of a character, relative to the font size. */
const CHARACTER = 0.54;

function drawNumber(
  g: Geometry,
  { title, value, words, brief, staleReads }: LargeNumber,
): SVGTemplateResult {
  const fitting = g.orbit / (CHARACTER * value.length);
  const large = Math.max(14, Math.min(g.orbit / 4.6, fitting));
  const small = Math.max(11, Math.min(16, g.orbit / 8.2), g.orbit / 11.5);
  const price = staleReads === undefined ? '' : count(staleReads, 'stale read');
  const mark = { x: (-small * CHARACTER * price.length) / 2, y: small * 2.45 };
  return svg`<g class="centre" role="img" aria-label="${title ? `${title}: ` : ''}${value} ${words}${price && `, ${price}`}">
    ${title ? svg`<text class="figure" y=${-large - 4} .style=${`font-size:${small}px`}>${title}</text>` : nothing}
    <text class="figure" y="-2" .style=${`font-size:${large}px`}>${value}</text>
    <text y=${small * 1.35} .style=${`font-size:${small}px`}>${isNarrow(g) ? brief : words}</text>
    ${
      price
        ? svg`<text class="l stale-count" x=${mark.x + small * 0.8} y=${small * 2.8}
            .style=${`font-size:${small}px`}>${price}</text>${drawMark('stale', mark, small)}`
        : nothing
    }</g>`;
}

/** The width of a side's figures. */
const SIDE_PX = 160;

/** Draws the figures of a partition's sides: in the corners above the ring, or else briefly inside it. */
function drawSides(g: Geometry, numbers: readonly LargeNumber[]): SVGTemplateResult[] {
  return numbers.map((number, i) => {
    if (g.width - g.height >= 1.3 * SIDE_PX)
      return svg`<g transform="translate(${(i - 0.5) * (g.width - SIDE_PX)} ${-g.height * 0.3})">${drawNumber(g, number)}</g>`;
    const words = `failed in ${number.title}`;
    const brief = drawNumber(g, { value: number.value, words, brief: words });
    return svg`<g transform="translate(0 ${(i - 0.5) * Math.max(34, g.orbit * 0.42)})">${brief}</g>`;
  });
}

interface Drawing {
  flights: Flights;
  nameOf(node: number): string;
  /** Whether a node stands on this ring. */
  isHere(node: number): boolean;
  labels: readonly Label[];
  /** Whether this is one of a partition's two rings, whose hints are counted inside it. */
  isSide: boolean;
}

export function drawOverview(
  g: Geometry,
  picture: ShopPicture,
  { flights, nameOf, isHere, labels, isSide }: Drawing,
): SVGTemplateResult {
  const { number, sideNumbers, sides, recovery, ticks = [] } = picture;
  const followed = picture.followed && isHere(picture.followed.node) ? picture.followed : undefined;
  const hints = placeHints(
    g,
    picture.hints.filter(({ holder, target }) => isHere(holder) && isHere(target)),
    { nameOf, namesTarget: picture.isRecovering, taken: isSide ? undefined : labels },
  );
  const gains = recovery?.gains.filter(({ node }) => isHere(node)) ?? [];
  const plates = placeHints(
    g,
    gains.map(({ node, count }) => ({ holder: node, count })),
    { taken: isSide ? undefined : [...labels, ...hints] },
  ).filter(({ holder }) => hints.every((it) => it.holder !== holder));
  const extra = number.staleReads === undefined ? 0 : g.orbit * 0.14;
  const centre = { x: 0, y: extra / 2, width: g.orbit * 0.9, height: g.orbit * 0.34 + extra };
  if (sides || sideNumbers) Object.assign(centre, { y: 0, height: g.orbit * 0.6 });
  const obstacles = { hints: [...hints, ...plates], centre };
  const arrows = () =>
    followed ? keyed(followed.id, drawFollowed(g, followed, obstacles)) : nothing;
  const layout = hints.map((it) => [it.holder, it.width]).join(' ');
  const flying = recovery?.flights.filter(({ from }) => isHere(from)) ?? [];
  const now = picture.hasMotion ? recovery?.clock() : undefined;
  const stored = hints.filter(({ count }) => count > 0);
  const plateOf = (node: number) => plates.find(({ holder }) => holder === node);
  return svg`<g class="overview ${isCrowded(g) ? 'is-crowded' : ''}">${recovery ? flights.draw(g, flying, obstacles, now) : nothing}
    ${drawHints(g, stored)} ${guard([g, followed, layout], arrows)}
    <g aria-hidden="true">${ticks.map((request) => (isHere(request.node) ? drawOutcome(g, request) : nothing))}</g>
    ${gains.map((gain) => drawGain(g, gain, nameOf(gain.node), plateOf(gain.node)))}
    ${sides ? nothing : sideNumbers ? drawSides(g, sideNumbers) : drawNumber(g, number)}</g>`;
}

/** Draws one step of a story. */
export function drawSpotlight(
  g: Geometry,
  run: RunView,
  { edges, quorum, marked = [] }: Spotlight,
) {
  const replies = quorum?.nodes.map((node) => ({ node, name: run.nodeName(node) })) ?? [];
  const boxes = quorum
    ? drawQuorum({ ...quorum, replies, tints: g.tints }, textSize(g) * 0.85)
    : nothing;
  const arrow = ({ from, to, look }: Spotlight['edges'][number]) =>
    drawArrow(loop(g, from, to), look, g.dots ? 0.7 : g.k, isOverSocket(g, from, to));
  const outline = (node: number) =>
    svg`<path class="in-focus" transform="translate(${pt(nodeAt(g, node))})" d=${outlineOf(g, node, 5)} />`;
  return svg`<g class="overview spotlight">${edges.map(arrow)}
    ${marked.map(outline)}
    ${onRingOf(g, quorum?.nodes[0] ?? edges[0]?.from ?? marked[0] ?? 0, boxes)}</g>`;
}
