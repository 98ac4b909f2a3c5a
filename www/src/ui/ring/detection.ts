/** Draws failure detection beside Ann's cart: gossip, the age of each node's news, and suspicions. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import { listed } from '../../../shared/prose.ts';
import { type Detection, type Ends, EXCHANGE_MS } from '../../state/detection';
import type { RunView } from '../../state/run-store';
import { drawMark } from '../marks';
import { drawArrow, drawCount, drawEdge, edgeCurve } from './activity';
import { centreRoom, centreSize } from './annotations';
import { type Badge, marksOf, type WordedArrow } from './detection-marks';
import {
  type Curve,
  clockwise,
  type Geometry,
  nodeAt,
  nodeTurn,
  type Point,
  polar,
  pt,
  shifted,
  split,
} from './geometry';
import { boxAround, nearestIn, type Size } from './placement';
import { type Box, overlap } from './words';

export interface DetectionLayer {
  /** The room of the marks and words, which the cards leave free. */
  boxes: Box[];
  drawing: SVGTemplateResult;
}

interface BadgeStyle {
  /** A mark with more suspects counts them. */
  namesMax?: number;
  /** Whether the count is written "?×5" instead of "suspects 5". */
  isBrief?: boolean;
}

/** A longer name does not fit into a mark. */
const NAME_MAX = 2;
const FONT_MIN_PX = 11;
/** In multiples of the font size. An age keeps its width, so that the cards stand still. */
const WIDTHS = { letter: 0.62, padding: 0.55, age: 5.3 };
const LOOKS: Partial<Record<WordedArrow['word'], string>> = {
  timeout: 'blocked',
  gossip: 'gossiped',
};

const fontOf = (g: Geometry): number => Math.max(FONT_MIN_PX, g.disc * 0.58);
const brief = (name: string): string => (name.length <= NAME_MAX ? name : '');

function textOf(badge: Badge, { namesMax = Infinity, isBrief }: BadgeStyle): string {
  if (badge.is === 'age') return `${brief(badge.about) && `${badge.about}: `}${badge.seconds} s`;
  const { length } = badge.suspects;
  if (length > namesMax) return isBrief ? `?×${length}` : `suspects ${length}`;
  return [...new Set(badge.suspects.map((name) => `${brief(name)}?`))].join(' ');
}

/**
 * The mark stands on top of its disc, or at an upper corner near the ring's top and bottom. That
 * leaves the inside to the arrows, the sides to the cards, and the lower right corner to a hint.
 * If it would cover a neighbour there, it stands on the outer side of its disc.
 */
function boxOf(g: Geometry, node: number, ems: number): Box {
  const px = fontOf(g);
  const size = { width: px * ems, height: px * 1.4 };
  const outwards = polar(nodeTurn(g, node), 1);
  const side = outwards.x > 0.25 ? 1 : -1;
  const isAtCorner = outwards.y > 0.6 || outwards.y < -0.9;
  const offset: Point = isAtCorner
    ? { x: side * (g.disc * 0.45 + size.width / 2), y: -0.75 * g.disc }
    : { x: side * Math.max(0, size.width / 2 - g.disc * 0.4), y: -g.disc - size.height * 0.3 };
  const outer: Point = {
    x: outwards.x * (g.disc * 0.8 + size.width / 2),
    y: outwards.y * (g.disc * 0.8 + size.height / 2),
  };
  const usual = boxAround(shifted(nodeAt(g, node), offset), size);
  const covers = (other: number): boolean => {
    const centre = nodeAt(g, other);
    const { x, y } = nearestIn(usual, centre);
    return other !== node && Math.hypot(x - centre.x, y - centre.y) < g.disc;
  };
  return clockwise(g).some(covers) ? boxAround(shifted(nodeAt(g, node), outer), size) : usual;
}

export function drawBadge(
  g: Geometry,
  node: number,
  badge: Badge,
  style: BadgeStyle = {},
): DetectionLayer {
  const px = fontOf(g);
  const text = textOf(badge, style);
  const ems = badge.is === 'age' ? WIDTHS.age : WIDTHS.padding + WIDTHS.letter * text.length;
  const box = boxOf(g, node, ems);
  const at = `translate(${pt({ x: box.left, y: box.top })})`;
  const plate = (indent: number) =>
    svg`<rect width=${px * ems} height=${box.bottom - box.top} rx=${px * 0.4} />
      <text translate="no" x=${(px * (ems + indent)) / 2} y=${px * 1.05} .style=${`font-size:${px}px`}>${text}</text>`;
  const drawing =
    badge.is === 'suspicion'
      ? svg`<g class="suspicion" transform=${at} role="img"
          aria-label="${badge.node} suspects ${listed(badge.suspects)}">${plate(0)}</g>`
      : svg`<circle class="news-timer" r=${g.disc + 3} pathLength="1" stroke-dasharray="${1 - badge.share} 1"
          transform="translate(${pt(nodeAt(g, node))}) rotate(-90)" />
        <g class="news-age" transform=${at} role="img"
          aria-label="${badge.node}’s news of ${badge.about} is ${badge.seconds} s old">${plate(1)}
          ${drawMark('heartbeat', { x: px * 0.68, y: px * 0.7 }, px * 0.8)}</g>`;
  return { boxes: [box], drawing };
}

/** Moves a point towards the centre of the ring, or away from it by a negative distance. */
function inwards({ x, y }: Point, distance: number): Point {
  const share = 1 - distance / (Math.hypot(x, y) || 1);
  return { x: x * share, y: y * share };
}

/** Returns a place beside an arrow that is clear of the nodes, the count and other words, or else its middle. */
function wordSpot(g: Geometry, curve: Curve, size: Size, words: readonly Box[]): Point {
  const disc = { width: 2 * g.disc, height: 2 * g.disc };
  const discs = Array.from({ length: g.nodes }, (_, node) => boxAround(nodeAt(g, node), disc));
  const taken = [centreRoom(g), ...discs, ...words];
  const spots = [0.5, 0.35, 0.65, 0.2, 0.8].flatMap((part) => {
    const { at } = split(curve, part);
    // A word is wider than high, so it needs more distance beside an arrow than above one.
    const sideways = Math.abs(at.x) / (Math.hypot(at.x, at.y) || 1);
    const distance = 0.65 * size.height + 0.4 * size.width * sideways ** 2;
    return [inwards(at, distance), inwards(at, -distance), at];
  });
  const isClear = (at: Point): boolean =>
    taken.every((box) => overlap(boxAround(at, size), box) === 0);
  return spots.find(isClear) ?? split(curve, 0.5).at;
}

/**
 * A hint's arrow may connect the same two nodes, so the news that released it runs beside that.
 * `words` is the room of the words so far. Without it, the arrow gets no word.
 */
function drawWorded(
  g: Geometry,
  run: RunView,
  arrow: WordedArrow,
  words: readonly Box[] | undefined,
): DetectionLayer {
  const { from, to, word, about, isForHint } = arrow;
  const px = fontOf(g);
  const edge = edgeCurve(g, run.nodeIndex(from), run.nodeIndex(to));
  const apex = split(edge, 0.5).at;
  const side = Math.hypot(apex.x, apex.y) > g.orbit * 0.6 ? 1 : -1;
  const gap = isForHint && from === about ? px * 0.7 : 0;
  const curve = {
    a: inwards(edge.a, gap),
    c: inwards(edge.c, 2 * side * gap),
    b: inwards(edge.b, gap),
  };
  const size = { width: px * WIDTHS.letter * word.length, height: px * 1.3 };
  const at = wordSpot(g, curve, size, words ?? []);
  const label = svg`<text x=${at.x} y=${at.y + px * 0.3} .style=${`font-size:${px}px`}>${word}</text>`;
  return {
    boxes: words ? [boxAround(at, size)] : [],
    drawing: svg`<g class="telling" role="img" aria-label="From ${from} to ${to}: ${word}"
      >${drawArrow(curve, LOOKS[word] ?? 'told', g.k)}${words ? label : nothing}</g>`,
  };
}

/** Names the exchanges' arrows, below the count. They change too quickly to carry a word. */
function drawGossipKey(g: Geometry): SVGTemplateResult {
  const px = Math.max(FONT_MIN_PX, centreSize(g) * 0.75);
  const y = 2.9 * px;
  return svg`<g class="gossip-key" aria-hidden="true">${drawMark('gossip', { x: -2.1 * px, y: y - 0.3 * px }, px)}
    <text x=${0.6 * px} y=${y} .style=${`font-size:${px}px`}>gossip</text></g>`;
}

export function detectionLayer(g: Geometry, run: RunView, detection: Detection): DetectionLayer {
  const { badges, count, exchanges, arrows, deliveries } = marksOf(run, detection);
  const isOnRing = ({ from, to }: Ends): boolean =>
    run.nodeIndex(from) >= 0 && run.nodeIndex(to) >= 0;
  const edge = ({ from, to }: Ends, look: string) =>
    drawEdge(g, run.nodeIndex(from), run.nodeIndex(to), look);
  const worded = arrows.filter(isOnRing);
  const parts: DetectionLayer[] = [];
  for (const arrow of worded) {
    // Arrows with the same word look alike, so the first one has it for all.
    const isFirst = arrow === worded.find(({ word }) => word === arrow.word);
    parts.push(
      drawWorded(g, run, arrow, isFirst ? parts.flatMap(({ boxes }) => boxes) : undefined),
    );
  }
  for (const badge of g.dots ? [] : badges)
    parts.push(drawBadge(g, run.nodeIndex(badge.node), badge));
  const gossip = exchanges.filter(isOnRing).map(
    (one) => svg`<g class="exchange" opacity=${(1 - (0.8 * one.age_ms) / EXCHANGE_MS).toFixed(2)}
      >${edge(one, one.isLost ? 'blocked' : 'gossiped')}</g>`,
  );
  const centre =
    count &&
    drawCount(
      `${count.suspecters} of ${count.running}`,
      `nodes suspect ${count.about}`,
      centreSize(g),
    );
  return {
    boxes: parts.flatMap(({ boxes }) => boxes),
    drawing: svg`<g class="detection">${gossip}${deliveries.filter(isOnRing).map((one) => edge(one, 'hinted'))}
      ${centre}${count && detection.silent ? drawGossipKey(g) : nothing}${parts.map(({ drawing }) => drawing)}</g>`,
  };
}
